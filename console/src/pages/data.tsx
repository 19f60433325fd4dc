import { h, useEffect, useState } from "../../lib/preact.js";
import { ImportView } from "../parts/import_view.tsx";
import { NodeForm } from "../parts/node_form.tsx";
import { NodeSearch } from "../parts/node_search.tsx";
import { goTo, route } from "../state/route.ts";
import { newNode, type NodeData, readNode } from "../state/edit.ts";
import { labelOf, schema, schemaLoaded } from "../server/schema.ts";

/** DataPage edits a node, and imports files. */
export function DataPage() {
  const uid = route.value.parameters.get("node");
  const type = route.value.parameters.get("type");
  const [node, setNode] = useState<NodeData>();
  const [message, setMessage] = useState("");
  useEffect(() => {
    if (uid && schemaLoaded.value) void readNode(uid).then(setNode, (e: Error) => setMessage(e.message));
    else setNode(type === null ? undefined : newNode(type));
  }, [uid, type, schemaLoaded.value]);

  const saved = (savedUID: string) => {
    setMessage(`Saved ${savedUID}.`);
    if (savedUID === uid) void readNode(savedUID).then(setNode);
    else goTo("data", { node: savedUID });
  };
  return (
    <main class="data">
      <section class="panel" aria-label="Edit">
        <div class="head">
          <h1 class="cut">{node ? (uid ? labelOf({ ...node.values, uid }) : "New node") : "Edit a node"}</h1>
          <NodeSearch label="Find a node" choose={(found) => (setMessage(""), goTo("data", { node: found.uid }))} />
          <span class="fill" />
          {uid && <a href={`#explore?node=${uid}`}>Explore</a>}
          <select
            aria-label="New node"
            value=""
            onChange={(e) => goTo("data", { type: e.currentTarget.value === "-" ? "" : e.currentTarget.value })}
          >
            <option value="">New node…</option>
            {schema.value.types.map((t) => (
              <option>{t.name}</option>
            ))}
            <option value="-">without a type</option>
          </select>
        </div>
        {message && (
          <p class="notice" role="status">
            {message}
          </p>
        )}
        {node ? (
          <NodeForm initial={node} saved={saved} deleted={() => (setMessage(`Deleted ${uid}.`), goTo("data"))} />
        ) : (
          <div class="empty">
            <h2>Change values and edges</h2>
            <p class="dim">Find a node by its name or uid, or add a new one. Nothing is saved until you say so.</p>
          </div>
        )}
      </section>
      <section class="panel" aria-label="Import">
        <div class="head">
          <h2>Import</h2>
        </div>
        <ImportView />
      </section>
    </main>
  );
}
