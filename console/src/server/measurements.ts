// The measurements of the nodes, which the Zeros keep for an hour.
import { send } from "./http.ts";

/** Report is the last one of a node. */
export interface Report {
  id: number;
  kind: string;
  version: string;
  started_at: string;
  reported_at: string;
  memory_bytes: number;
  memory_limit_bytes: number;
  processors_used: number;
  processors: number;
  disk_free_bytes: number;
  disk_bytes: number;
  lag_ms: number;
  unapplied_entries: number;
}

/** Point describes ten seconds. Requests are sums over the nodes, per second. Resources are maxima. */
export interface Point {
  time: string;
  queries: number;
  changes: number;
  failures: number;
  p99_ms: number;
  processors_used: number;
  memory_bytes: number;
  lag_ms: number;
}

export interface Measurements {
  time: string; // of the server
  nodes: Report[];
  points: Point[];
}

export const fetchMeasurements = (kind = "", node = "") => send<Measurements>(`/v1/measurements?${new URLSearchParams({ kind, node })}`);

export const reportOf = (all: Measurements | undefined, node: { kind: string; id: number }) =>
  all?.nodes.find((r) => r.kind === node.kind && r.id === node.id);
