// Draws a graph on a canvas.
import type { Eye, Layout, PlacedEdge, PlacedNode } from "./layout.ts";
import type { Box, Colours } from "./messages.ts";

export interface Scene {
  layout: Layout;
  eye: Eye;
  width: number;
  height: number;
  ratio: number; // canvas pixels of a pixel
  panels: Box[];
  selected: ReadonlySet<string>;
  main?: string; // the selected node whose edges are highlighted
  pointed?: string;
  colours: Colours;
  font: string; // font family; it changes when the font is loaded, because a canvas does not resolve the same name again
  isStill: boolean; // nothing moves, so there is time to draw all names
}

type Pen = OffscreenCanvasRenderingContext2D;

/** maxDetailed is the number of edges up to which each one has an arrow. */
const maxDetailed = 1500;
/** maxNamed is the number of edges up to which each one has its name, if that fits. */
const maxNamed = 150;
const maxLabels = 150;
const tau = 2 * Math.PI;

/** radiusOf returns the radius of a node on the canvas. Nodes shrink less than the space between them. */
export const radiusOf = (node: PlacedNode, eye: Eye) => Math.max(1.5, node.radius * Math.min(1.4, Math.sqrt(eye.scale)));

/** isLarge reports whether a graph has too many edges to draw them in detail. */
export const isLarge = (layout: Layout) => layout.edges.length > maxDetailed;

export function draw(pen: Pen, scene: Scene): void {
  const { width, height, ratio, colours, layout, selected } = scene;
  pen.setTransform(ratio, 0, 0, ratio, 0, 0);
  pen.fillStyle = colours.panel;
  pen.fillRect(0, 0, width, height);
  const near = new Set<PlacedNode>();
  for (const id of selected) if (layout.find(id)) near.add(layout.find(id)!);
  const chosen = scene.main ? layout.edges.filter((e) => e.source.id === scene.main || e.target.id === scene.main) : [];
  for (const e of chosen) near.add(e.source).add(e.target);

  if (isLarge(layout) || scene.eye.scale < 0.4) drawLines(pen, scene);
  else for (const e of layout.edges) if (!chosen.includes(e)) drawEdge(pen, scene, e, false);
  for (const e of chosen) drawEdge(pen, scene, e, true);
  drawNodes(pen, scene);
  const taken: Box[] = [...scene.panels];
  const named = layout.edges.length <= maxNamed ? layout.edges : layout.edges.filter((e) => e.isStory);
  const isSmall = layout.edges.length <= maxNamed / 4; // the names of its nodes find other places around the names of its edges
  if (!isSmall) drawLabels(pen, scene, near, taken);
  if (!isLarge(layout) && scene.isStill)
    for (const e of new Set([...chosen, ...named])) drawEdgeName(pen, scene, e, chosen.includes(e), taken);
  if (isSmall) drawLabels(pen, scene, near, taken);
}

/** drawLines draws many or tiny edges as thin lines. Short paths are faster than a single long one. */
function drawLines(pen: Pen, { layout, eye, colours, width, height, isStill }: Scene): void {
  pen.strokeStyle = colours.edge;
  pen.globalAlpha = isLarge(layout) ? 0.35 : 1;
  pen.lineWidth = 0.8;
  const { scale, x, y } = eye;
  const step = isStill ? 1 : Math.ceil(layout.edges.length / 6000); // while nodes move, a part of the edges is enough
  for (let i = 0; i < layout.edges.length; i += 200 * step) {
    pen.beginPath();
    for (let j = i; j < i + 200 * step && j < layout.edges.length; j += step) {
      const { source, target } = layout.edges[j]!;
      const [ax, ay, bx, by] = [source.x * scale + x, source.y * scale + y, target.x * scale + x, target.y * scale + y];
      if ((ax < 0 && bx < 0) || (ay < 0 && by < 0) || (ax > width && bx > width) || (ay > height && by > height)) continue;
      pen.moveTo(ax, ay);
      pen.lineTo(bx, by);
    }
    pen.stroke();
  }
  pen.globalAlpha = 1;
}

/** ends returns the visible part of an edge, between the circles of its nodes. */
function ends({ source, target }: PlacedEdge, eye: Eye): { ax: number; ay: number; bx: number; by: number; length: number; angle: number } {
  const [sx, sy, tx, ty] = [
    source.x * eye.scale + eye.x,
    source.y * eye.scale + eye.y,
    target.x * eye.scale + eye.x,
    target.y * eye.scale + eye.y,
  ];
  const distance = Math.hypot(tx - sx, ty - sy) || 1;
  const [ux, uy] = [(tx - sx) / distance, (ty - sy) / distance];
  const [a, b] = [radiusOf(source, eye) + 2, radiusOf(target, eye) + 4];
  return { ax: sx + ux * a, ay: sy + uy * a, bx: tx - ux * b, by: ty - uy * b, length: distance - a - b, angle: Math.atan2(uy, ux) };
}

function drawEdge(pen: Pen, { eye, colours }: Scene, edge: PlacedEdge, isChosen: boolean): void {
  const { ax, ay, bx, by, length, angle } = ends(edge, eye);
  pen.strokeStyle = isChosen ? colours.go : edge.isStory ? colours.dim : colours.edge;
  if (edge.source === edge.target) {
    pen.lineWidth = 1;
    pen.beginPath();
    pen.arc(ax, ay - radiusOf(edge.source, eye) - 8, 13, 0, tau);
    pen.stroke();
  }
  if (length < 2) return;
  pen.lineWidth = isChosen ? 1.7 : edge.isStory ? 1.5 : 1;
  if (edge.isStory && !isChosen) pen.setLineDash([4, 3]);
  pen.beginPath();
  pen.moveTo(ax, ay);
  pen.lineTo(bx, by);
  pen.stroke();
  pen.setLineDash([]);
  pen.fillStyle = pen.strokeStyle;
  pen.beginPath();
  pen.moveTo(bx + Math.cos(angle) * 1.5, by + Math.sin(angle) * 1.5);
  pen.lineTo(bx - 5.5 * Math.cos(angle - 0.42), by - 5.5 * Math.sin(angle - 0.42));
  pen.lineTo(bx - 5.5 * Math.cos(angle + 0.42), by - 5.5 * Math.sin(angle + 0.42));
  pen.fill();
}

function drawNodes(pen: Pen, scene: Scene): void {
  const { layout, eye, colours, width, height, selected, pointed } = scene;
  const byGroup = new Map<number, PlacedNode[]>();
  for (const n of layout.nodes) {
    const [x, y] = [n.x * eye.scale + eye.x, n.y * eye.scale + eye.y];
    if (x < -20 || y < -20 || x > width + 20 || y > height + 20) continue;
    const list = byGroup.get(n.group);
    if (list) list.push(n);
    else byGroup.set(n.group, [n]);
  }
  for (const [group, nodes] of byGroup) {
    pen.fillStyle = colours.groups[group % colours.groups.length]!;
    pen.beginPath();
    for (const n of nodes) {
      const [x, y, r] = [n.x * eye.scale + eye.x, n.y * eye.scale + eye.y, radiusOf(n, eye)];
      pen.moveTo(x + r, y);
      pen.arc(x, y, r, 0, tau);
    }
    pen.fill();
    if (isLarge(layout)) continue;
    pen.strokeStyle = colours.panel;
    pen.lineWidth = 1.5;
    pen.stroke();
  }
  for (const id of new Set([...selected, pointed])) {
    const n = id ? layout.find(id) : undefined;
    if (!n) continue;
    pen.strokeStyle = colours.go;
    pen.lineWidth = selected.has(n.id) ? 2 : 1;
    pen.beginPath();
    pen.arc(n.x * eye.scale + eye.x, n.y * eye.scale + eye.y, radiusOf(n, eye) + 4, 0, tau);
    pen.stroke();
  }
}

/** drawLabels writes the names of nodes where they cover nothing: first those of the selected nodes, then the largest. */
function drawLabels(pen: Pen, scene: Scene, near: Set<PlacedNode>, taken: Box[]): void {
  const { layout, eye, colours, width, height, selected, pointed, isStill } = scene;
  const visible = layout.nodes.filter((n) => {
    const [x, y] = [n.x * eye.scale + eye.x, n.y * eye.scale + eye.y];
    return x > 0 && y > 0 && x < width && y < height;
  });
  const importance = (n: PlacedNode) => (n.weight === undefined ? n.degree : 1000 * n.weight);
  const rank = (n: PlacedNode) => (n.id === pointed ? 4e6 : 0) + (selected.has(n.id) ? 2e6 : 0) + (near.has(n) ? 1e6 : 0) + importance(n);
  const ranked = visible.length > 3000 && !isStill ? visible.filter((n) => rank(n) > 30) : visible;
  const first = ranked.sort((a, b) => rank(b) - rank(a)).slice(0, isStill && visible.length <= 1000 ? maxLabels : 40);
  if (visible.length <= 400) {
    for (const n of visible) {
      const [x, y, r] = [n.x * eye.scale + eye.x, n.y * eye.scale + eye.y, radiusOf(n, eye) + 1];
      taken.push({ left: x - r, right: x + r, top: y - r, bottom: y + r });
    }
  }
  const median = first.map(importance)[Math.floor(first.length / 3)] ?? 0;
  pen.lineJoin = "round";
  pen.lineWidth = 3;
  pen.strokeStyle = colours.panel;
  pen.textBaseline = "alphabetic";
  for (const n of first) {
    const isMain = selected.has(n.id) || n.id === pointed || importance(n) > Math.max(2, median);
    pen.font = `${isMain ? 600 : 400} ${selected.has(n.id) ? 12 : 11}px ${scene.font}`;
    const text = n.label.length > 32 ? `${n.label.slice(0, 30)}…` : n.label;
    const spot = freeSpot(
      pen.measureText(text).width,
      n,
      scene,
      taken,
      selected.has(n.id) || n.id === pointed || layout.nodes.length <= 20,
    );
    if (!spot) continue;
    pen.fillStyle = isMain || near.has(n) ? colours.ink : colours.dim;
    pen.strokeText(text, spot.left, spot.bottom - 3);
    pen.fillText(text, spot.left, spot.bottom - 3);
  }
}

/** freeSpot returns the first place around a node at which its name covers nothing, and marks it as taken. */
function freeSpot(length: number, n: PlacedNode, { eye, width, height }: Scene, taken: Box[], always: boolean): Box | undefined {
  const [x, y, r] = [n.x * eye.scale + eye.x, n.y * eye.scale + eye.y, radiusOf(n, eye)];
  const spots = [
    [x - length / 2, y + r + 15],
    [x - length / 2, y - r - 2],
    [x + r + 5, y + 7],
    [x - r - 5 - length, y + 7],
    [x + r, y + r + 12],
    [x - r - length, y + r + 12],
  ];
  for (const [left, bottom] of spots as [number, number][]) {
    const box = { left, right: left + length, top: bottom - 13, bottom };
    const isFree = left > 4 && box.right < width - 4 && bottom < height - 2 && !taken.some((t) => overlap(t, box));
    if (!isFree) continue;
    taken.push(box);
    return box;
  }
  const [left, bottom] = spots[0] as [number, number];
  return always ? { left, right: left + length, top: bottom - 13, bottom } : undefined;
}

const overlap = (a: Box, b: Box) => a.left < b.right && a.right > b.left && a.top < b.bottom && a.bottom > b.top;

/** drawEdgeName writes the name of an edge along it, on the first side that is free. The name of a loop is above it. */
function drawEdgeName(pen: Pen, { eye, colours, font }: Scene, edge: PlacedEdge, isChosen: boolean, taken: Box[]): void {
  const { ax, ay, bx, by, length, angle } = ends(edge, eye);
  pen.font = `400 10px ${font}`;
  const width = pen.measureText(edge.name).width;
  const isLoop = edge.source === edge.target;
  if (length < width - 6 && !isLoop) return;
  const [x, y] = [(ax + bx) / 2, (ay + by) / 2 - (isLoop ? radiusOf(edge.source, eye) + 22 : 0)];
  const turn = Math.abs(angle) > Math.PI / 2 ? angle + Math.PI : angle;
  const [c, s] = [Math.cos(turn), Math.sin(turn)];
  const boxesAt = (offset: number) =>
    Array.from({ length: Math.ceil(width / 8) }, (_, i) => {
      const along = 8 * i + 4 - width / 2;
      const [bx, by] = [x + along * c - offset * s, y + along * s + offset * c];
      return { left: bx - 4, right: bx + 4, top: by - 4, bottom: by + 4 };
    });
  const offset = [-7, 7].find((o) => !boxesAt(o).some((box) => taken.some((t) => overlap(t, box))));
  if (offset === undefined) return;
  taken.push(...boxesAt(offset));
  pen.save();
  pen.translate(x, y);
  pen.rotate(turn);
  pen.lineWidth = 3;
  pen.strokeStyle = colours.panel;
  pen.fillStyle = isChosen ? colours.go : colours.dim;
  pen.strokeText(edge.name, -width / 2, offset + 3);
  pen.fillText(edge.name, -width / 2, offset + 3);
  pen.restore();
}
