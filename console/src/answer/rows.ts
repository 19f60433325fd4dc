// Turns the rows of a Cypher statement into a table and a graph.
import { quoteName } from "../cypher/read.ts";
import type { Rows } from "../server/cypher.ts";
import type { Node } from "../server/query.ts";
import type { Graph, GraphEdge, GraphNode } from "./graph.ts";
import { isNumber, type Table, withColumns } from "./table.ts";
import { numbersIn } from "./sizes.ts";

type Entries = Record<string, unknown>;
type NodeValue = { $type: "node"; id: string; labels: string[]; properties: Entries };
type Relationship = { $type: "relationship"; type: string; start: string; end: string; properties: Entries };

/** Typed is a value that JSON lacks, or a map. */
type Typed =
  | NodeValue
  | Relationship
  | { $type: "path"; nodes: NodeValue[]; relationships: Relationship[] }
  | { $type: "map"; value: Entries }
  | { $type: "point" }
  | { $type: "float" | "bytes" | "date" | "time" | "localtime" | "datetime" | "localdatetime" | "duration"; value: string };

function typedOf(value: unknown): Typed | undefined {
  if (typeof value !== "object" || value === null || Array.isArray(value) || isNumber(value)) return undefined;
  return "$type" in value ? (value as Typed) : { $type: "map", value: value as Entries };
}

/** tableOfRows returns a table with texts as they are, and other values as in a statement. */
export function tableOfRows({ columns, rows }: Rows): Table {
  const cellOf = (value: unknown) => {
    const typed = typedOf(value);
    if (typed && "value" in typed && typed.$type !== "map") return typed.value;
    return typed || Array.isArray(value) ? literalOf(value) : value;
  };
  return withColumns(
    columns,
    rows.map((row) => row.map(cellOf)),
  );
}

function literalOf(value: unknown): string {
  if (typeof value === "string") return `'${value.replace(/['\\]/g, "\\$&")}'`;
  if (Array.isArray(value)) return `[${value.map(literalOf).join(", ")}]`;
  const typed = typedOf(value);
  switch (typed?.$type) {
    case undefined:
      return String(value);
    case "map":
      return mapLiteral(typed.value);
    case "node":
      return `(${entityLiteral(typed.labels, typed.properties)})`;
    case "relationship":
      return `[${entityLiteral([typed.type], typed.properties)}]`;
    case "path": {
      const arrow = (r: Relationship | undefined, from: string) =>
        !r ? "" : r.start === from ? `-${literalOf(r)}->` : `<-${literalOf(r)}-`;
      return typed.nodes.map((node, i) => literalOf(node) + arrow(typed.relationships[i], node.id)).join("");
    }
    case "point":
      return `point(${mapLiteral({ ...typed, $type: undefined })})`;
    case "float":
      return typed.value;
    default:
      return `${typed!.$type}(${literalOf((typed as { value: string }).value)})`;
  }
}

function mapLiteral(entries: Entries): string {
  const texts = Object.entries(entries).flatMap(([key, value]) => (value === undefined ? [] : [`${quoteName(key)}: ${literalOf(value)}`]));
  return `{${texts.join(", ")}}`;
}

function entityLiteral(names: string[], properties: Entries): string {
  return `${names.map((name) => `:${quoteName(name)}`).join("")} ${Object.keys(properties).length > 0 ? mapLiteral(properties) : ""}`.trim();
}

/** graphOfRows returns the nodes and relationships in the rows, also those in lists, maps and paths. It omits loops, like merge. */
export function graphOfRows({ columns, rows }: Rows, labelOf: (node: Node) => string): Graph {
  const nodes = new Map<string, GraphNode>();
  const edges = new Map<string, GraphEdge>();
  const visit = (value: unknown): void => {
    if (Array.isArray(value)) return value.forEach(visit);
    const typed = typedOf(value);
    if (typed?.$type === "map") visit(Object.values(typed.value));
    if (typed?.$type === "path") visit([typed.nodes, typed.relationships]);
    if (typed?.$type === "node") {
      const uid = typed.id;
      const numbers = numbersIn(Object.entries(typed.properties));
      nodes.set(uid, { uid, label: labelOf({ ...typed.properties, uid }), type: typed.labels[0] ?? "", edge: "", numbers });
    }
    if (typed?.$type === "relationship") {
      const { start: from, end: to, type: name } = typed;
      for (const uid of [from, to]) if (!nodes.has(uid)) nodes.set(uid, { uid, label: uid, type: "", edge: "" });
      if (from !== to) edges.set(`${from} ${name} ${to}`, { from, to, name });
    }
  };
  visit(rows);
  for (const row of rows) {
    const first = row.map(typedOf).find((typed) => typed?.$type === "node"); // the numbers of a row belong to its first node
    if (first) Object.assign(nodes.get(first.id)!.numbers!, numbersIn(row.map((value, i) => [columns[i]!, value])));
  }
  return { nodes, edges };
}
