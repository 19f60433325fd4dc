// What the page and the worker that draws the graph send to each other.

export interface DrawnNode {
  id: string;
  label: string;
  group: number; // index of its colour
  weight?: number; // from 0 to 1; without it, the number of its edges decides its size
}

export interface DrawnEdge {
  from: string;
  to: string;
  name: string;
}

export interface Colours {
  panel: string;
  ink: string;
  dim: string;
  edge: string;
  go: string;
  groups: string[];
}

/** Box is a part of the canvas, in pixels from its upper left corner. */
export interface Box {
  left: number;
  top: number;
  right: number;
  bottom: number;
}

export type ToWorker =
  | { kind: "canvas"; canvas: OffscreenCanvas; font: string }
  | { kind: "size"; width: number; height: number; ratio: number }
  | { kind: "graph"; nodes: DrawnNode[]; edges: DrawnEdge[] }
  | { kind: "colours"; colours: Colours }
  | { kind: "panels"; boxes: Box[]; reserved: Box[] } // parts of the canvas that something covers, and those that it may cover later
  | { kind: "select"; ids: string[] }
  | { kind: "down" | "move" | "up"; x: number; y: number }
  | { kind: "release" } // ends what "down" has begun, without a selection
  | { kind: "wheel"; x: number; y: number; factor: number } // zooms around a point
  | { kind: "zoom"; factor: number }
  | { kind: "fit" }
  | { kind: "walk"; x: number; y: number } // selects the neighbour in a direction
  | { kind: "report" };

export type FromWorker =
  | { kind: "picked"; id?: string; again: boolean } // again: the second click on the same node
  | { kind: "pointing"; id?: string }
  | { kind: "report"; frames: number[]; isMoving: boolean; places: Record<string, [number, number]> };
