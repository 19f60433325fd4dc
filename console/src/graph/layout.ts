// Places the nodes of a graph, with forces between them.
import { type Simulation, forceCollide, forceLink, forceManyBody, forceSimulation } from "../../lib/d3-force.js";
import type { Box, DrawnEdge, DrawnNode } from "./messages.ts";
import { type Part, pack, partsOf } from "./parts.ts";

export interface PlacedNode extends DrawnNode {
  x: number;
  y: number;
  vx?: number; // set by the simulation
  vy?: number;
  fx?: number | null; // set while the user holds the node
  fy?: number | null;
  degree: number;
  radius: number;
}

export interface PlacedEdge {
  source: PlacedNode;
  target: PlacedNode;
  name: string;
  isStory: boolean; // connects nodes of one group
}

/** Eye maps the layout to the canvas. */
export interface Eye {
  scale: number;
  x: number;
  y: number;
}

/** maxSettled is the number of nodes up to which the layout of a new graph is complete before the graph is drawn. */
const maxSettled = 400;
const settleMilliseconds = 250;
const restingAlpha = 0.02;

export class Layout {
  nodes: PlacedNode[] = [];
  edges: PlacedEdge[] = [];
  private byID = new Map<string, PlacedNode>();
  private parts: (Part & { simulation?: Simulation<PlacedNode, undefined> })[] = []; // a single node has no simulation
  private ratio = 1.5; // of the width to the height of the canvas
  private isArranged = false; // the user has moved a node, so the parts stay where they are

  /** set replaces the graph. Nodes that remain keep their place in their part. It returns whether the graph is a new one. */
  set(nodes: DrawnNode[], edges: DrawnEdge[]): boolean {
    const old = this.byID;
    const isNew = !nodes.some((n) => old.has(n.id));
    this.byID = new Map(
      nodes.map((n) => [n.id, { ...(old.get(n.id) ?? { x: NaN, y: NaN }), ...n, weight: n.weight, degree: 0, radius: 0 }]),
    );
    this.nodes = [...this.byID.values()];
    this.edges = edges.map(({ from, to, name }) => {
      const [source, target] = [this.byID.get(from)!, this.byID.get(to)!];
      source.degree++;
      target.degree++;
      return { source, target, name, isStory: source.group === target.group };
    });
    for (const n of this.nodes) n.radius = this.radiusOf(n);
    this.parts = partsOf(this.nodes, this.edges);
    for (const part of this.parts) if (part.nodes.length > 1) part.simulation = this.simulate(part).alpha(isNew ? 1 : 0.4);
    this.isArranged = false;
    this.step(this.nodes.length <= maxSettled && isNew ? settleMilliseconds : 0);
    return isNew;
  }

  private get isLarge(): boolean {
    return this.nodes.length > 1000;
  }

  private radiusOf({ degree, weight }: PlacedNode): number {
    if (weight !== undefined) return (this.isLarge ? 2 : 4) + 14 * Math.sqrt(weight);
    return this.isLarge ? 2 + Math.sqrt(degree) : 5 + Math.min(9, Math.sqrt(degree) * 1.7);
  }

  /** simulate returns the forces within one part. Parts do not act on each other. */
  private simulate(part: Part): Simulation<PlacedNode, undefined> {
    const { isLarge } = this;
    const lengthOf = (e: PlacedEdge) => Math.max(e.isStory ? 110 : 74, 40 + 5 * Math.min(40, e.name.length)); // its name must fit
    const link = forceLink<PlacedNode, PlacedEdge>(part.edges).distance((e) => (isLarge ? 40 : lengthOf(e)));
    if (isLarge && part.edges.length > 1.5 * part.nodes.length) link.strength(0.15);
    const charge = forceManyBody()
      .strength(isLarge ? -60 : -380)
      .distanceMax(isLarge ? Infinity : 420)
      .theta(isLarge ? 1.2 : 0.9);
    const pull = (alpha: number) => {
      for (const n of part.nodes) [n.vx, n.vy] = [n.vx! + (part.x - n.x) * 0.045 * alpha, n.vy! + (part.y - n.y) * 0.07 * alpha];
    };
    return forceSimulation(part.nodes)
      .stop()
      .force("links", link)
      .force("charge", charge)
      .force("centre", pull)
      .force("room", isLarge ? null : forceCollide<PlacedNode>((n) => n.radius + 13))
      .alphaDecay(isLarge ? 0.06 : 0.0228);
  }

  get isMoving(): boolean {
    return this.parts.some((p) => p.simulation && p.simulation.alpha() > restingAlpha);
  }

  /** step moves the nodes for some milliseconds, or until they rest. Then it separates the parts. */
  step(milliseconds: number): void {
    const end = performance.now() + milliseconds;
    while (this.isMoving && performance.now() < end)
      for (const { simulation } of this.parts) if (simulation && simulation.alpha() > restingAlpha) simulation.tick();
    if (this.parts.length > 1 && !this.isArranged) pack(this.parts, this.ratio, this.isLarge ? 45 : 110);
  }

  /** hold fixes a node at a place, until x is null. */
  hold(node: PlacedNode, x: number | null, y: number | null): void {
    node.fx = x;
    node.fy = y;
    if (x === null || y === null) return;
    [node.x, node.y, this.isArranged] = [x, y, true];
    const simulation = this.parts.find((p) => p.nodes.includes(node))?.simulation;
    simulation?.alpha(Math.max(simulation.alpha(), 0.15));
  }

  find(id: string): PlacedNode | undefined {
    return this.byID.get(id);
  }

  /** turn rotates, mirrors and stretches a small graph, so that it fills the canvas and few nodes are below a panel. Parts are only packed. */
  turn(width: number, height: number, panels: Box[]): void {
    if (width > 0) this.ratio = width / height;
    this.step(0);
    if (this.parts.length > 1 || this.nodes.length < 2 || this.nodes.length > maxSettled) return;
    const points = this.nodes.map((n) => [n.x, n.y] as const);
    let best = { cost: Infinity, places: points as readonly (readonly [number, number])[] };
    for (const mirror of [1, -1]) {
      for (let degrees = 0; degrees < 360; degrees += 15) {
        const [c, s] = [Math.cos((degrees * Math.PI) / 180), Math.sin((degrees * Math.PI) / 180)];
        const turned = stretch(
          points.map(([x, y]) => [(x * c - y * s) * mirror, x * s + y * c] as const),
          width / height,
        );
        const box = boundsOf(turned);
        const eye = fitTo(box, width, height);
        const covered = turned.filter(([x, y]) => panels.some((p) => isWithin(p, x * eye.scale + eye.x, y * eye.scale + eye.y))).length;
        // A small graph has the largest scale at any angle. The flattest one then wins, because names are read along the edges.
        const cost = covered * 0.15 - eye.scale + (box.bottom - box.top) / 1e5;
        if (cost < best.cost) best = { cost, places: turned };
      }
    }
    this.nodes.forEach((n, i) => ([n.x, n.y] = [best.places[i]![0], best.places[i]![1]]));
  }

  /** fit returns the eye that sees the whole graph. */
  fit(width: number, height: number): Eye {
    return fitTo(boundsOf(this.nodes.map((n) => [n.x, n.y])), width, height);
  }
}

/** stretch makes points wider or higher, so that they better fill a box with a given ratio of width to height. */
function stretch(points: (readonly [number, number])[], ratio: number): (readonly [number, number])[] {
  const box = boundsOf(points);
  const missing = (ratio * (box.bottom - box.top + 1)) / (box.right - box.left + 1);
  const factor = Math.sqrt(Math.min(1.7, Math.max(1 / 1.7, missing)));
  return points.map(([x, y]) => [x * factor, y / factor] as const);
}

function boundsOf(points: readonly (readonly [number, number])[]): Box {
  const box = { left: Infinity, top: Infinity, right: -Infinity, bottom: -Infinity };
  for (const [x, y] of points) {
    box.left = Math.min(box.left, x);
    box.right = Math.max(box.right, x);
    box.top = Math.min(box.top, y);
    box.bottom = Math.max(box.bottom, y);
  }
  return box;
}

function fitTo(box: Box, width: number, height: number): Eye {
  if (box.left === Infinity) return { scale: 1, x: width / 2, y: height / 2 };
  const margin = { side: Math.min(64, width / 8), top: 32, bottom: 56 };
  const scale = Math.min(
    3,
    (width - 2 * margin.side) / (box.right - box.left + 1),
    (height - margin.top - margin.bottom) / (box.bottom - box.top + 1),
  );
  return {
    scale,
    x: width / 2 - (scale * (box.left + box.right)) / 2,
    y: (height + margin.top - margin.bottom) / 2 - (scale * (box.top + box.bottom)) / 2,
  };
}

export const isWithin = (box: Box, x: number, y: number) => x > box.left && x < box.right && y > box.top && y < box.bottom;
