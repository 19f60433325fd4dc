import { h, signal, useEffect, useMemo, useState } from "../../lib/preact.js";
import { typeText } from "../dql/definition.ts";
import { formatBytes } from "../parts/format.ts";
import { type Edited, SchemaEditor } from "../parts/schema_editor.tsx";
import { SchemaGraph } from "../parts/schema_graph.tsx";
import { builds, countValues, watchBuilds } from "../server/alter.ts";
import { fetchTablets } from "../server/cluster.ts";
import { type Predicate, schema, type Type } from "../server/schema.ts";

const edited = signal<Edited | undefined>(undefined);

const newPredicate: Edited = { predicate: { predicate: "", type: "string" }, isNew: true };

const editType = (type: Type) => (edited.value = { title: `Type ${type.name}`, text: typeText(type) });

/** close closes the editor, unless it shows something else by now. */
const close = (old: Edited) => {
  if (edited.value === old) edited.value = undefined;
};

/** SchemaPage lists the predicates and types, and changes them. */
export function SchemaPage() {
  const [wanted, setWanted] = useState("");
  const [view, setView] = useState("List");
  const [counts, setCounts] = useState<Map<string, number>>(new Map());
  const [sizes, setSizes] = useState<Map<string, number>>(new Map());
  const { predicates, types } = schema.value;
  useEffect(() => void watchBuilds(), []);
  useEffect(() => {
    void countValues(predicates).then(setCounts, () => {}); // the column stays empty
    void fetchTablets().then(
      (all) => setSizes(new Map(all.map((t) => [t.predicate, t.bytes ?? 0]))),
      () => {},
    );
  }, [predicates]);
  const shown = useMemo(() => predicates.filter((p) => p.predicate.toLowerCase().includes(wanted.toLowerCase())), [predicates, wanted]);
  return (
    <main class={`schema ${edited.value ? "editing" : ""}`}>
      <section class="panel" aria-label="Predicates">
        <div class="head">
          <h1>Schema</h1>
          <div class="views" role="tablist" aria-label="View">
            {["List", "Graph"].map((name) => (
              <button role="tab" aria-selected={view === name} onClick={() => setView(name)}>
                {name}
              </button>
            ))}
          </div>
          <input
            type="search"
            hidden={view !== "List"}
            aria-label="Find a predicate"
            placeholder="Find a predicate"
            value={wanted}
            onInput={(e) => setWanted(e.currentTarget.value)}
          />
          <span class="dim">{predicates.length} predicates</span>
          <span class="fill" />
          <button class="framed" onClick={() => (edited.value = newPredicate)}>
            New predicate
          </button>
        </div>
        {view === "Graph" && <SchemaGraph edit={editType} />}
        <div class="scroll" hidden={view !== "List"} tabIndex={0} role="region" aria-label="List of predicates">
          <table class="list">
            <thead>
              <tr>
                <th>Predicate</th>
                <th>Type</th>
                <th>Index</th>
                <th>Other</th>
                <th class="number">Nodes</th>
                <th class="number">Size</th>
              </tr>
            </thead>
            <tbody>
              {shown.map((p) => (
                <Row key={p.predicate} predicate={p} count={counts.get(p.predicate)} bytes={sizes.get(p.predicate)} />
              ))}
            </tbody>
          </table>
          {predicates.length === 0 && (
            <p class="empty dim">The database has no predicates yet. The first write defines them, or a new one here.</p>
          )}
        </div>
      </section>
      <section class="panel types" aria-label="Types">
        <div class="head">
          <h2>Types</h2>
          <span class="fill" />
          <button onClick={() => (edited.value = { title: "New type", text: "type Name {\n  \n}" })}>New type</button>
        </div>
        <ul class="scroll">
          {types.map((type) => (
            <li key={type.name}>
              <button onClick={() => editType(type)}>{type.name}</button>
              <ul>
                {type.fields.map((f) => (
                  <li class="mono">{f.name}</li>
                ))}
              </ul>
            </li>
          ))}
          {types.length === 0 && (
            <li class="dim">A type is a list of predicates. It gives nodes a colour, and expand(_all_) its meaning.</li>
          )}
        </ul>
      </section>
      {edited.value && <SchemaEditor key={JSON.stringify(edited.value)} edited={edited.value} close={close} />}
    </main>
  );
}

function Row({ predicate: p, count, bytes }: { predicate: Predicate; count?: number; bytes?: number }) {
  const done = builds.value.get(p.predicate);
  const isEdited = edited.value && "predicate" in edited.value && edited.value.predicate === p;
  const other = [
    p.reverse && "reverse",
    p.count && "count",
    p.unique ? "unique" : p.upsert && "upsert",
    p.no_conflict && "noconflict",
    p.owns && "owns",
  ].filter(Boolean);
  return (
    <tr class={isEdited ? "on" : ""}>
      <td>
        <button class="mono" onClick={() => (edited.value = { predicate: p, isNew: false })}>
          {p.predicate}
        </button>
      </td>
      <td>
        {p.list ? `[${p.type}]` : p.type}
        {p.lang && "@"}
      </td>
      <td>
        {p.tokenizer?.join(" ")}
        {done !== undefined && <progress aria-label={`Index of ${p.predicate}`} value={done} />}
      </td>
      <td class="dim">{other.join(" ")}</td>
      <td class="number">{count?.toLocaleString("en")}</td>
      <td class="number">{bytes ? formatBytes(bytes) : ""}</td>
    </tr>
  );
}
