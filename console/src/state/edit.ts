// Reads and writes all values of a node.
import { graphNodeOf, nodeFields } from "./explore.ts";
import type { Found } from "../server/find.ts";
import { send } from "../server/http.ts";
import { type Node, ownName } from "../server/query.ts";
import { type Predicate, predicates, quoteName, schema } from "../server/schema.ts";

/** NodeData contains the values and edges of a node, as text. */
export interface NodeData {
  uid: string; // "_:new" for a new node
  startTs: number; // of the transaction that has read it
  types: string[];
  values: { [field: string]: string[] }; // by predicate and language, such as name@en
  edges: { [name: string]: Found[] };
}

/** newNode returns an empty node. */
export const newNode = (type: string): NodeData => ({ uid: "_:new", startTs: 0, types: type ? [type] : [], values: {}, edges: {} });

/** fieldName returns the predicate of a field, without its language. */
export const fieldName = (field: string) => field.replace(/@[\w-]*$/, "");

const maxEdges = 200; // that are shown of each predicate

export async function readNode(uid: string): Promise<NodeData> {
  const all = schema.value.predicates.filter((p) => p.type !== "password");
  const fields = all.map((p, i) =>
    p.type === "uid"
      ? `e${i}: ${quoteName(p.predicate)} (first: ${maxEdges}) { ${nodeFields()} }`
      : quoteName(p.predicate) + (p.lang ? "@*" : ""),
  );
  const { data, extensions } = await send<{ data: { node: Node[] }; extensions: { txn: { start_ts: number } } }>("/query", {
    type: "application/dql",
    body: `${ownName} { node(func: uid(${uid})) { dgraph.type ${fields.join("\n")} } }`,
  });
  const node: NodeData = { uid, startTs: extensions.txn.start_ts, types: [], values: {}, edges: {} };
  for (const [key, value] of Object.entries(data.node[0] ?? {})) {
    const edge = /^e(\d+)$/.exec(key);
    if (key === "dgraph.type") node.types = value as string[];
    else if (edge)
      node.edges[all[Number(edge[1])]!.predicate] = ([value].flat() as Node[]).map((n) => ({
        uid: String(n.uid),
        label: graphNodeOf(n).label,
        type: graphNodeOf(n).type,
      }));
    else node.values[key] = [value].flat().map((v) => (typeof v === "object" ? JSON.stringify(v) : String(v)));
  }
  return node;
}

/** fieldsOf returns the predicates that a form shows: those of the node's types, and those with a value. */
export function fieldsOf(node: NodeData): Predicate[] {
  const names = new Set([...Object.keys(node.values).map(fieldName), ...Object.keys(node.edges)]);
  for (const type of schema.value.types) if (node.types.includes(type.name)) for (const { name } of type.fields) names.add(name);
  return [...names].flatMap((name) => predicates.value.get(name) ?? []).sort((a, b) => Number(a.type === "uid") - Number(b.type === "uid"));
}

/** changesBetween returns the facts to delete and to set. */
export function changesBetween(old: NodeData, next: NodeData): { remove: string[]; set: string[] } {
  const subject = next.uid.startsWith("_:") ? next.uid : `<${next.uid}>`;
  const remove: string[] = [];
  const set: string[] = [];
  for (const field of new Set([...Object.keys(old.values), ...Object.keys(next.values)])) {
    const [before, after] = [old.values[field] ?? [], (next.values[field] ?? []).filter((v) => v !== "")];
    const name = fieldName(field);
    const language = field.slice(name.length);
    const isList = predicates.value.get(name)?.list;
    if (isList) for (const v of before) if (!after.includes(v)) remove.push(`${subject} <${name}> ${JSON.stringify(v)} .`);
    if (!isList && before.length > 0 && after.length === 0) remove.push(`${subject} <${field}> * .`);
    for (const v of after) if (!before.includes(v)) set.push(`${subject} <${name}> ${JSON.stringify(v)}${language} .`);
  }
  for (const name of new Set([...Object.keys(old.edges), ...Object.keys(next.edges)])) {
    const [before, after] = [old.edges[name] ?? [], next.edges[name] ?? []].map((list) => list.map((n) => n.uid)) as [string[], string[]];
    for (const uid of before) if (!after.includes(uid)) remove.push(`${subject} <${name}> <${uid}> .`);
    for (const uid of after) if (!before.includes(uid)) set.push(`${subject} <${name}> <${uid}> .`);
  }
  for (const type of next.types)
    if (!old.types.includes(type) || next.uid.startsWith("_:")) set.push(`${subject} <dgraph.type> ${JSON.stringify(type)} .`);
  for (const type of old.types) if (!next.types.includes(type)) remove.push(`${subject} <dgraph.type> ${JSON.stringify(type)} .`);
  return { remove, set };
}

/** rebase applies the changes between old and next to current, which contains the changes of someone else. */
export function rebase(old: NodeData, next: NodeData, current: NodeData): NodeData {
  const rebased: NodeData = { ...current, values: {}, edges: {}, types: merge(true, String, old.types, next.types, current.types) };
  for (const field of Object.keys({ ...current.values, ...next.values })) {
    const isList = predicates.value.get(fieldName(field))?.list === true;
    rebased.values[field] = merge(isList, String, old.values[field], next.values[field], current.values[field]);
  }
  for (const name of Object.keys({ ...current.edges, ...next.edges })) {
    const isList = predicates.value.get(name)?.list === true;
    rebased.edges[name] = merge(isList, (n) => n.uid, old.edges[name], next.edges[name], current.edges[name]);
  }
  return rebased;
}

/** merge adds the new items of next to current, and removes the missing ones. Without isList, a new item replaces the current one. */
function merge<T>(isList: boolean, keyOf: (item: T) => string, old: T[] = [], next: T[] = [], current: T[] = []): T[] {
  const [before, after] = [new Set(old.map(keyOf)), new Set(next.map(keyOf))];
  const added = next.filter((item) => !before.has(keyOf(item)));
  if (!isList && added.length > 0) return added;
  const addedKeys = new Set(added.map(keyOf));
  const kept = current.filter((item) => !addedKeys.has(keyOf(item)) && (after.has(keyOf(item)) || !before.has(keyOf(item))));
  return [...kept, ...added];
}

/** saveNode writes the changes in the transaction that has read the node, so that a change by someone else makes it fail. */
export async function saveNode(old: NodeData, next: NodeData): Promise<string> {
  const { remove, set } = changesBetween(old, next);
  const start = old.startTs > 0 ? `&startTs=${old.startTs}` : "";
  const { data } = await send<{ data: { uids: { [name: string]: string } } }>(`/mutate?commitNow=true${start}`, {
    type: "application/rdf",
    body: `{ delete {\n${remove.join("\n")}\n} set {\n${set.join("\n")}\n} }`,
  });
  return data.uids.new ?? next.uid;
}

/** deleteNode deletes the values and edges of a node, but not the edges that lead to it. */
export async function deleteNode(node: NodeData): Promise<void> {
  const facts = [...Object.keys(node.values).map(fieldName), ...Object.keys(node.edges), "dgraph.type"].map(
    (name) => `<${node.uid}> <${name}> * .`,
  );
  await send("/mutate?commitNow=true", { type: "application/rdf", body: `{ delete {\n${[...new Set(facts)].join("\n")}\n} }` });
}
