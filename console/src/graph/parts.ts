// Finds the separate parts of a graph, and places them next to each other.
import type { PlacedEdge, PlacedNode } from "./layout.ts";

/** Part contains nodes that edges connect, directly or not. */
export interface Part {
  nodes: PlacedNode[];
  edges: PlacedEdge[];
  x: number; // the point to which its nodes are pulled
  y: number;
}

/** partsOf returns the parts of a graph, the largest first. It places the nodes of a part as a tree if none of them has a place yet. */
export function partsOf(nodes: PlacedNode[], edges: PlacedEdge[]): Part[] {
  const neighbours = new Map(nodes.map((n) => [n, [] as PlacedNode[]]));
  for (const { source, target } of edges) {
    neighbours.get(source)!.push(target);
    neighbours.get(target)!.push(source);
  }
  const partOf = new Map<PlacedNode, Part>();
  const parts: Part[] = [];
  for (const root of [...nodes].sort((a, b) => b.degree - a.degree)) {
    if (partOf.has(root)) continue;
    const part: Part = { nodes: [root], edges: [], x: 0, y: 0 };
    const parents = [-1]; // indexes in part.nodes
    partOf.set(root, part);
    for (const [i, node] of part.nodes.entries()) {
      for (const next of neighbours.get(node)!) {
        if (partOf.has(next)) continue;
        partOf.set(next, part);
        part.nodes.push(next);
        parents.push(i);
      }
    }
    placeNew(part.nodes, parents);
    for (const n of part.nodes) [part.x, part.y] = [part.x + n.x / part.nodes.length, part.y + n.y / part.nodes.length];
    parts.push(part);
  }
  for (const edge of edges) if (edge.source !== edge.target) partOf.get(edge.source)!.edges.push(edge);
  return parts.sort((a, b) => b.nodes.length - a.nodes.length);
}

/** placeNew gives each node without a place one next to its parent. Each branch has its own sector, so that branches do not cross. */
function placeNew(nodes: PlacedNode[], parents: number[]): void {
  const sizes = nodes.map(() => 1);
  for (let i = nodes.length - 1; i > 0; i--) sizes[parents[i]!]! += sizes[i]!;
  const starts = [0]; // where the unused rest of each node's sector begins
  const placed = nodes.find((n) => !isNaN(n.x));
  if (isNaN(nodes[0]!.x)) Object.assign(nodes[0]!, { x: (placed?.x ?? 0) + 30, y: (placed?.y ?? 0) + 30 });
  for (let i = 1; i < nodes.length; i++) {
    const parent = nodes[parents[i]!]!;
    starts[i] = starts[parents[i]!]!;
    starts[parents[i]!]! += sizes[i]!;
    const angle = (2 * Math.PI * (starts[i]! + sizes[i]! / 2)) / nodes.length;
    if (isNaN(nodes[i]!.x)) Object.assign(nodes[i]!, { x: parent.x + 50 * Math.cos(angle), y: parent.y + 50 * Math.sin(angle) });
  }
}

/** pack moves the parts into rows, with a gap between them. Together they have about a given ratio of width to height. */
export function pack(parts: Part[], ratio: number, gap: number): void {
  const boxes = parts.map((part) => {
    const [xs, ys] = [part.nodes.map((n) => n.x), part.nodes.map((n) => n.y)];
    const [left, top] = [Math.min(...xs), Math.min(...ys)];
    return { part, left, top, width: Math.max(...xs) - left + gap, height: Math.max(...ys) - top + gap };
  });
  const first = boxes[0]!;
  const width = Math.max(first.width, Math.sqrt(1.2 * ratio * boxes.reduce((area, b) => area + b.width * b.height, 0)));
  let [x, y, bottom] = [0, 0, 0];
  for (const box of boxes) {
    if (x > 0 && x + box.width > width) [x, y] = [bottom < first.height ? first.width : 0, Math.max(bottom, y)];
    if (x + box.width > width && x > 0) [x, y] = [0, Math.max(bottom, first.height)];
    for (const point of [box.part, ...box.part.nodes]) [point.x, point.y] = [point.x + x - box.left, point.y + y - box.top];
    x += box.width;
    if (box !== first) bottom = Math.max(bottom, y + box.height); // several rows fit next to the largest part
  }
}
