import { h, useEffect, useState } from "../../lib/preact.js";
import { textOf } from "../answer/table.ts";
import { changesBetween, deleteNode, fieldName, fieldsOf, type NodeData, readNode, rebase, saveNode } from "../state/edit.ts";
import { ServerError } from "../server/http.ts";
import { canWrite, may } from "../server/permissions.ts";
import { type Predicate, schema } from "../server/schema.ts";
import { NodeSearch } from "./node_search.tsx";

interface Properties {
  initial: NodeData;
  saved: (uid: string) => void;
  deleted: () => void;
}

/** NodeForm edits all values and edges of a node. They are saved in one transaction. */
export function NodeForm({ initial, saved, deleted }: Properties) {
  const [old, setOld] = useState(initial);
  const [node, setNode] = useState(initial);
  const [conflicts, setConflicts] = useState<Record<string, string[]>>({});
  const [message, setMessage] = useState("");
  const [added, setAdded] = useState<string[]>([]);
  useEffect(() => {
    setOld(initial);
    setNode(initial);
    setConflicts({});
  }, [initial]);
  const { remove, set } = changesBetween(old, node);
  const changed = new Set([...remove, ...set].map((fact) => fact.split(" ")[1])).size;
  const fields = [...new Set([...fieldsOf(node), ...schema.value.predicates.filter((p) => added.includes(p.predicate))])];
  const others = schema.value.predicates.filter((p) => !fields.includes(p) && p.type !== "password");

  /** save reads the node again if someone else has changed it, and shows both values. */
  const save = async () => {
    setMessage("");
    try {
      const uid = await saveNode(old, node);
      setConflicts({});
      saved(uid);
    } catch (error) {
      const isConflict = error instanceof ServerError && ["aborted", "conflict"].includes(error.class);
      if (!isConflict || node.uid === "_:new") {
        setMessage((error as Error).message);
        return;
      }
      const current = await readNode(node.uid);
      const theirs = Object.keys({ ...old.values, ...current.values }).filter((f) => String(old.values[f]) !== String(current.values[f]));
      setConflicts(Object.fromEntries(theirs.map((f) => [f, current.values[f] ?? []])));
      setOld(current);
      setNode(rebase(old, node, current));
      setMessage("Someone else has changed this node. Check the marked values, and save again.");
    }
  };
  const setValues = (field: string, values: string[]) => setNode({ ...node, values: { ...node.values, [field]: values } });
  const setEdges = (name: string, list: NodeData["edges"][string]) => setNode({ ...node, edges: { ...node.edges, [name]: list } });
  const remove_ = () => void deleteNode(old).then(deleted, (e: Error) => setMessage(e.message));

  return (
    <form class="node-form" onSubmit={(e) => (e.preventDefault(), void save())}>
      <div class="scroll fields">
        <label>
          <span>type</span>
          <input
            value={node.types.join(" ")}
            list="types"
            onChange={(e) => setNode({ ...node, types: e.currentTarget.value.split(/\s+/).filter(Boolean) })}
          />
        </label>
        <datalist id="types">
          {schema.value.types.map((t) => (
            <option>{t.name}</option>
          ))}
        </datalist>
        {fields.map((p) =>
          p.type === "uid" ? (
            <Edges
              key={p.predicate}
              name={p.predicate}
              nodes={node.edges[p.predicate] ?? []}
              isList={p.list === true}
              change={(list) => setEdges(p.predicate, list)}
            />
          ) : (
            variantsOf(p, node).map((field) => (
              <Value
                key={field}
                field={field}
                predicate={p}
                values={node.values[field] ?? []}
                theirs={conflicts[field]}
                change={(v) => setValues(field, v)}
              />
            ))
          ),
        )}
        {others.length > 0 && (
          <select aria-label="Add a field" value="" onChange={(e) => setAdded([...added, e.currentTarget.value])}>
            <option value="">Add a field…</option>
            {others.map((p) => (
              <option>{p.predicate}</option>
            ))}
          </select>
        )}
      </div>
      {message && (
        <p class="notice bad" role="alert">
          {message}
        </p>
      )}
      <div class="bar">
        <button class="run" disabled={changed === 0}>
          Save{changed > 0 && ` ${changed} ${changed === 1 ? "change" : "changes"}`}
        </button>
        <button type="button" disabled={changed === 0} onClick={() => setNode(old)}>
          Undo
        </button>
        <span class="fill" />
        {node.uid !== "_:new" && (
          <button type="button" class="danger" onClick={() => confirm(`Delete all values and edges of ${node.uid}?`) && remove_()}>
            Delete…
          </button>
        )}
      </div>
    </form>
  );
}

/** variantsOf returns the fields of a predicate: one, or one for each language. */
function variantsOf(p: Predicate, node: NodeData): string[] {
  const existing = Object.keys(node.values).filter((field) => fieldName(field) === p.predicate);
  return existing.length > 0 ? existing : [p.lang ? `${p.predicate}@en` : p.predicate];
}

interface ValueProperties {
  field: string;
  predicate: Predicate;
  values: string[];
  theirs?: string[];
  change: (values: string[]) => void;
}

function Value({ field, predicate, values, theirs, change }: ValueProperties) {
  const isFixed = !may(canWrite, predicate.predicate);
  const title = isFixed ? `You may read ${predicate.predicate}, but not change it.` : undefined;
  const control = (i: number, label?: string) => (
    <Control
      label={label}
      type={predicate.type}
      isFixed={isFixed}
      value={values[i] ?? ""}
      change={(text) => change(Object.assign([...values], { [i]: text }))}
    />
  );
  const name = (
    <span>
      {field} <i class="small dim">{predicate.type}</i>
    </span>
  );
  const conflict = theirs && <em class="warn">Now: {theirs.join(", ") || "deleted"}</em>;
  if (!predicate.list)
    return (
      <label title={title}>
        {name}
        {control(0)}
        {conflict}
      </label>
    );
  return (
    <div class="edges" role="group" aria-label={field} title={title}>
      {name}
      <ul>
        {[...values, ""].map((_, i) => (
          <li key={i}>{control(i, i < values.length ? `${field} ${i + 1}` : `Add to ${field}`)}</li>
        ))}
      </ul>
      {conflict}
    </div>
  );
}

interface ControlProperties {
  label?: string; // if no label element contains the control
  type: string;
  isFixed: boolean;
  value: string;
  change: (value: string) => void;
}

/** Control edits one value. Only a textarea keeps the lines of a text. */
function Control({ label, type, isFixed, value, change }: ControlProperties) {
  if (type === "bool")
    return (
      <select disabled={isFixed} value={value} onChange={(e) => change(e.currentTarget.value)}>
        <option value="">–</option>
        <option>true</option>
        <option>false</option>
      </select>
    );
  if (type === "string" || type === "default")
    return (
      <textarea
        aria-label={label}
        disabled={isFixed}
        rows={Math.min(6, value.split("\n").length)}
        value={value}
        onInput={(e) => change(e.currentTarget.value)}
      />
    );
  return (
    <input
      aria-label={label}
      disabled={isFixed}
      value={textOf(value)}
      inputMode={["int", "float", "bigfloat"].includes(type) ? "decimal" : undefined}
      onInput={(e) => change(e.currentTarget.value)}
    />
  );
}

interface EdgesProperties {
  name: string;
  nodes: NodeData["edges"][string];
  isList: boolean;
  change: (nodes: NodeData["edges"][string]) => void;
}

function Edges({ name, nodes, isList, change }: EdgesProperties) {
  const isFixed = !may(canWrite, name);
  return (
    <div class="edges" role="group" aria-label={name}>
      <span>{name}</span>
      <ul>
        {nodes.map((n) => (
          <li key={n.uid}>
            <a href={`#data?node=${n.uid}`}>{n.label}</a>
            <button type="button" disabled={isFixed} aria-label={`Remove ${n.label}`} onClick={() => change(nodes.filter((o) => o !== n))}>
              ×
            </button>
          </li>
        ))}
        {!isFixed && (
          <li>
            <NodeSearch label={`Add to ${name}`} choose={(n) => change(isList ? [...nodes.filter((o) => o.uid !== n.uid), n] : [n])} />
          </li>
        )}
      </ul>
    </div>
  );
}
