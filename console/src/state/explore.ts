// Queries about single nodes, which the user need not write.
import { edgeOf, type GraphEdge, type GraphNode } from "../answer/graph.ts";
import { fieldOf, type Found, foundOf, nameFields, typeOf } from "../server/find.ts";
import { fetchNodes, type Node, runOwnQuery } from "../server/query.ts";
import { type Predicate, labelOf, labelPredicates, quoteName, schema } from "../server/schema.ts";

/** pageSize is the number of neighbours that one request adds. */
export const pageSize = 25;

/** Details are everything that the database has about a node. */
export interface Details {
  node: GraphNode;
  types: string[];
  values: [string, unknown][]; // by predicate, with its language
  edges: [string, number][]; // the number of neighbours, by edge
}

/** nodeFields are the fields that name a node and its type. */
export const nodeFields = () =>
  `uid dgraph.type ${labelPredicates.value
    .slice(0, 3)
    .map((p, i) => `label${i}: ${fieldOf(p)}`)
    .join(" ")}`;

/** graphNodeOf returns a node that was read with nodeFields. */
export function graphNodeOf(node: Node, edge = ""): GraphNode {
  const label = node.label0 ?? node.label1 ?? node.label2 ?? labelOf(node);
  return {
    uid: String(node.uid),
    label: String(Array.isArray(label) ? label[0] : label),
    type: typeOf(node),
    edge: edge.replace(/^~/, ""),
  };
}

/** edgesOf returns the edges of the schema, also those that can be followed backwards. */
export function edgesOf(predicates: Predicate[]): string[] {
  return predicates.filter((p) => p.type === "uid").flatMap((p) => (p.reverse ? [p.predicate, `~${p.predicate}`] : [p.predicate]));
}

/** fetchDetails reads all predicates of a node in one query. */
export async function fetchDetails(uid: string): Promise<Details> {
  const all = schema.value.predicates.filter((p) => p.type !== "password");
  const values = all.filter((p) => p.type !== "uid").map((p) => `${quoteName(p.predicate)}${p.lang ? "@*" : ""}`);
  const edges = edgesOf(all);
  const counts = edges.map((name, i) => `e${i}: count(${quoteName(name)})`);
  const [found] = await fetchNodes(`{ node(func: uid(${uid})) { uid dgraph.type ${[...values, ...counts].join("\n")} } }`);
  const node = found ?? { uid };
  const isValue = (key: string) => key !== "uid" && key !== "dgraph.type" && !/^e\d+$/.test(key);
  return {
    node: { ...graphNodeOf(node), label: foundOf(node).label },
    types: (node["dgraph.type"] as string[] | undefined) ?? [],
    values: Object.entries(node).filter(([key]) => isValue(key)),
    edges: edges.flatMap((name, i) => (Number(node[`e${i}`] ?? 0) > 0 ? [[name, Number(node[`e${i}`])] as [string, number]] : [])),
  };
}

export interface Neighbours {
  nodes: GraphNode[];
  edges: GraphEdge[];
}

/** Connection contains the nodes and edges on all shortest paths between two nodes. It is empty if there is none. */
export interface Connection extends Neighbours {
  text: string; // the query that finds it
}

/** fetchNeighbours returns the next neighbours of a node over each of some edges. */
export async function fetchNeighbours(uid: string, names: string[], offset = 0): Promise<Neighbours> {
  if (names.length === 0) return { nodes: [], edges: [] };
  const fields = names.map((name, i) => `e${i}: ${quoteName(name)} (first: ${pageSize}, offset: ${offset}) { ${nodeFields()} }`);
  const [node] = await fetchNodes(`{ node(func: uid(${uid})) { ${fields.join("\n")} } }`);
  const found = names.flatMap((name, i) => [node?.[`e${i}`] ?? []].flat().map((n) => ({ name, node: n as Node })));
  return {
    nodes: found.map(({ name, node }) => graphNodeOf(node, name)),
    edges: found.map(({ name, node }) => edgeOf(uid, name, String(node.uid))),
  };
}

/** fetchTypes returns the names and types of nodes, for results that lack them. */
export async function fetchTypes(uids: string[]): Promise<GraphNode[]> {
  const nodes = await fetchNodes(`{ nodes(func: uid(${uids.join(", ")})) { ${nodeFields()} } }`);
  return nodes.map((n) => graphNodeOf(n));
}

/** maxPaths is the maximum number of paths that a search returns. The server counts a path again for each edge with an inverse. */
const maxPaths = 200;
const maxSteps = 12; // of a path

/** connectionQuery returns the text that finds the shortest paths between two nodes. */
function connectionQuery(from: string, to: string, paths: number, depth: number): string {
  const edges = edgesOf(schema.value.predicates).map(quoteName).join("\n    ");
  return `{
  path as shortest(from: ${from}, to: ${to}, numpaths: ${paths}, depth: ${depth}) {
    ${edges}
  }
  nodes(func: uid(path)) { ${nameFields()} }
}`;
}

/** fetchConnection first finds the length of the shortest path, and then all paths of this length. */
export async function fetchConnection(from: string, to: string): Promise<Connection> {
  const shortest = (await runOwnQuery(connectionQuery(from, to, 1, maxSteps))).data._path_?.[0];
  const depth = Number(shortest?._weight_ ?? maxSteps);
  const text = connectionQuery(from, to, maxPaths, depth);
  if (!shortest) return { nodes: [], edges: [], text };
  const edges = ((await runOwnQuery(text)).data._path_ ?? []).flatMap(edgesOfPath);
  const uids = [...new Set(edges.flatMap((e) => [e.from, e.to]))];
  return { nodes: await fetchTypes(uids), edges, text };
}

/** edgesOfPath returns the edges of a path, which is nested: each node contains the next one under the name of the edge. */
function edgesOfPath(path: Node): GraphEdge[] {
  const edges: GraphEdge[] = [];
  for (let node: Node | undefined = path; node;) {
    const next: [string, unknown] | undefined = Object.entries(node).find(([, value]) => typeof value === "object" && value !== null);
    if (!next) break;
    edges.push(edgeOf(String(node.uid), next[0], String((next[1] as Node).uid)));
    node = next[1] as Node;
  }
  return edges;
}

/** countNodes returns the number of nodes of each type, the largest first. */
export async function countNodes(): Promise<[string, number][]> {
  const types = schema.value.types.map((t) => t.name);
  if (types.length === 0) return [];
  const { data } = await runOwnQuery(`{ ${types.map((name, i) => `t${i}(func: type(${quoteName(name)})) { count(uid) }`).join("\n")} }`);
  const counts = types.map((name, i) => [name, Number(data[`t${i}`]?.[0]?.count ?? 0)] as [string, number]);
  return counts.filter(([, count]) => count > 0).sort((a, b) => b[1] - a[1]);
}

/** fetchSome returns a few nodes of a type: those with the most neighbours, because they lead furthest. */
export async function fetchSome(type: string): Promise<Found[]> {
  const edges = edgesOf(schema.value.predicates).slice(0, 20);
  const counts = edges.map((name, i) => `c${i} as count(${quoteName(name)})`).join("\n");
  const sum = edges.map((_, i) => `c${i}`).join(" + ");
  const order = edges.length > 0 ? "orderdesc: val(n), " : "";
  const nodes = await fetchNodes(`{
  ${edges.length > 0 ? `var(func: type(${quoteName(type)})) { ${counts} n as math(${sum}) }` : ""}
  nodes(func: ${edges.length > 0 ? "uid(n)" : `type(${quoteName(type)})`}, ${order}first: 12) { ${nodeFields()} }
}`);
  return nodes.map((n) => ({ uid: String(n.uid), label: graphNodeOf(n).label, type }));
}
