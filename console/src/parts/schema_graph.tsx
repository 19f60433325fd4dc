import { h, useEffect, useState } from "../../lib/preact.js";
import type { Graph, GraphEdge } from "../answer/graph.ts";
import { nodesOf } from "../answer/table.ts";
import { runOwnQuery } from "../server/query.ts";
import { predicates, quoteName, schema, type Type } from "../server/schema.ts";
import { GraphView } from "./graph_view.tsx";

const untyped = "no type";

/** fetchGraph returns the types and the edges between them. The schema lacks the targets of edges, so it reads samples of the data. */
async function fetchGraph(types: Type[]): Promise<Graph> {
  const fields = types.flatMap((t) =>
    t.fields.filter((f) => predicates.value.get(f.name)?.type === "uid").map((f) => [t.name, f.name] as const),
  );
  const blocks = fields.map(([type, field], i) => {
    const [name, first] = [quoteName(field), predicates.value.get(field)!.list ? "(first: 5)" : ""];
    return `e${i}(func: type(${quoteName(type)}), first: 50) @filter(has(${name})) { to: ${name} ${first} { uid dgraph.type } }`;
  });
  const data = blocks.length > 0 ? (await runOwnQuery(`{ ${blocks.join("\n")} }`, { timeout: "10s" })).data : {};
  const edges = new Map<string, GraphEdge>();
  for (const [i, [from, name]] of fields.entries()) {
    const targets = (data[`e${i}`] ?? []).flatMap((n) => nodesOf(n.to));
    for (const to of new Set(targets.flatMap((n) => (n["dgraph.type"] as string[] | undefined) ?? [untyped]))) {
      const old = edges.get(`${from} ${to}`);
      edges.set(`${from} ${to}`, { from, to, name: old ? `${old.name}, ${name}` : name });
    }
  }
  const names = [...types.map((t) => t.name), ...[...edges.values()].map((e) => e.to)];
  return { nodes: new Map(names.map((name) => [name, { uid: name, label: name, type: name, edge: "" }])), edges };
}

/** SchemaGraph draws the types, and the edges that lead from one to another. */
export function SchemaGraph({ edit }: { edit: (type: Type) => void }) {
  const { types } = schema.value;
  const [graph, setGraph] = useState<Graph>();
  const [error, setError] = useState("");
  const [selected, select] = useState<string>();
  useEffect(() => void fetchGraph(types).then(setGraph, (e: Error) => setError(e.message)), [types]);
  if (!graph || types.length === 0) return <p class="empty dim">{error || (graph ? "The schema has no types to draw." : "Loading…")}</p>;
  const type = types.find((t) => t.name === selected);
  const panel = type && (
    <aside class="node" aria-label="Selected type">
      <h2 class="cut">{type.name}</h2>
      <dl>
        {type.fields.map(({ name }) => (
          <div>
            <dt>{name}</dt>
            <dd>
              {[...graph.edges.values()]
                .filter((e) => e.from === type.name && e.name.split(", ").includes(name))
                .map((e) => `→ ${e.to}`)
                .join(" ") || predicates.value.get(name)?.type}
            </dd>
          </div>
        ))}
      </dl>
    </aside>
  );
  return <GraphView graph={graph} selected={selected ? [selected] : []} select={select} expand={() => type && edit(type)} panel={panel} />;
}
