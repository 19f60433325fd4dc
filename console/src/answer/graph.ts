// The graph that a result contains, or that the user has explored.
import type { Node, Result } from "../server/query.ts";
import { graphOfRows } from "./rows.ts";
import { numbersIn } from "./sizes.ts";
import { nodesOf } from "./table.ts";

export interface GraphNode {
  uid: string;
  label: string;
  type: string; // dgraph.type; "" if unknown
  edge: string; // the edge that led to the node, which replaces an unknown type
  numbers?: Record<string, number>; // the numeric values in the result, by their names
}

export interface GraphEdge {
  from: string;
  to: string;
  name: string;
}

export interface Graph {
  nodes: ReadonlyMap<string, GraphNode>;
  edges: ReadonlyMap<string, GraphEdge>;
}

export const emptyGraph: Graph = { nodes: new Map(), edges: new Map() };

/** groupOf returns the group of a node, which determines its colour. */
export const groupOf = (node: GraphNode) => node.type || node.edge || "node";

/** edgeOf returns an edge in the direction of the data. A name with a tilde follows it backwards. */
export function edgeOf(from: string, name: string, to: string): GraphEdge {
  return name.startsWith("~") ? { from: to, to: from, name: name.slice(1) } : { from, to, name };
}

/**
 * merge returns a graph with more nodes and edges. Of two edges with different names and opposite directions between the same nodes, it
 * keeps the first. It omits edges from a node to itself.
 */
export function merge(graph: Graph, nodes: GraphNode[], edges: GraphEdge[]): Graph {
  const allNodes = new Map(graph.nodes);
  const allEdges = new Map(graph.edges);
  for (const node of nodes) {
    const old = allNodes.get(node.uid);
    const label = node.label !== node.uid ? node.label : (old?.label ?? node.label);
    allNodes.set(node.uid, { ...old, ...node, label, type: node.type || (old?.type ?? ""), edge: old?.edge || node.edge });
  }
  const directions = new Map<string, GraphEdge>();
  for (const e of allEdges.values()) directions.set(`${e.from} ${e.to}`, e);
  for (const e of edges) {
    const opposite = directions.get(`${e.to} ${e.from}`);
    if ((opposite && opposite.name !== e.name) || e.from === e.to) continue;
    allEdges.set(`${e.from} ${e.name} ${e.to}`, e);
    directions.set(`${e.from} ${e.to}`, e);
  }
  return { nodes: allNodes, edges: allEdges };
}

/** graphOf returns the nodes and edges of a result. Each object needs its uid. */
export function graphOf(data: Record<string, Node[]>, labelOf: (node: Node) => string): Graph {
  const nodes = new Map<string, GraphNode>();
  const edges: GraphEdge[] = [];
  const visit = (node: Node, edge: string) => {
    const uid = String(node.uid ?? "");
    if (uid) {
      const label = labelOf(node);
      const old = nodes.get(uid);
      const type = (node["dgraph.type"] as string[] | undefined)?.[0] ?? "";
      nodes.set(uid, {
        uid,
        label: label === uid && old ? old.label : label,
        type: type || (old?.type ?? ""),
        edge: old?.edge || edge,
        numbers: { ...old?.numbers, ...numbersIn(Object.entries(node)) },
      });
    }
    for (const [key, value] of Object.entries(node)) {
      for (const child of value === null ? [] : nodesOf(value)) {
        visit(child, key.replace(/^~/, ""));
        if (uid && child.uid) edges.push(edgeOf(uid, key, String(child.uid)));
      }
    }
  };
  for (const [name, list] of Object.entries(data)) for (const node of nodesOf(list)) visit(node, name);
  return merge(emptyGraph, [...nodes.values()], edges);
}

/** graphOfResult returns the graph of a result in either language. */
export const graphOfResult = (result: Result | undefined, labelOf: (node: Node) => string): Graph =>
  result?.rows ? graphOfRows(result.rows, labelOf) : graphOf(result?.data ?? {}, labelOf);

/** without returns a graph without a node and its edges. */
export function without(graph: Graph, uid: string): Graph {
  return {
    nodes: new Map([...graph.nodes].filter(([id]) => id !== uid)),
    edges: new Map([...graph.edges].filter(([, e]) => e.from !== uid && e.to !== uid)),
  };
}

/** sample returns a part of a graph: the nodes with the most edges, and the edges between them. */
export function sample(graph: Graph, maxNodes: number, maxEdges: number): Graph {
  const degrees = new Map<string, number>();
  for (const { from, to } of graph.edges.values()) for (const uid of [from, to]) degrees.set(uid, (degrees.get(uid) ?? 0) + 1);
  const best = [...graph.nodes.values()].sort((a, b) => (degrees.get(b.uid) ?? 0) - (degrees.get(a.uid) ?? 0)).slice(0, maxNodes);
  const nodes = new Map(best.map((n) => [n.uid, n]));
  const edges = [...graph.edges].filter(([, e]) => nodes.has(e.from) && nodes.has(e.to)).slice(0, maxEdges);
  return { nodes, edges: new Map(edges) };
}

/** groupsOf returns the groups of a graph with their sizes, the largest first. */
export function groupsOf(graph: Graph): [string, number][] {
  const sizes = new Map<string, number>();
  for (const node of graph.nodes.values()) sizes.set(groupOf(node), (sizes.get(groupOf(node)) ?? 0) + 1);
  return [...sizes].sort((a, b) => b[1] - a[1]);
}
