// The API for operators.
import { send } from "./http.ts";
import { outageOf } from "./outages.ts";

export interface ClusterNode {
  id: number;
  kind: "zero" | "alpha";
  group: number;
  address: string;
  leader: boolean;
  learner: boolean;
  unresponsive: boolean;
  draining: boolean;
  joining: boolean;
  version?: string;
}

export interface NodeList {
  nodes: ClusterNode[];
  removed: ClusterNode[];
}

export const rolesOf = (node: ClusterNode) =>
  [node.leader && "leads", node.joining ? "receiving the data" : node.learner && "learner", node.draining && "draining"]
    .filter(Boolean)
    .join(", ");

/** withOutages marks the nodes of groups without a majority, whose failure the Zeros notice only after some seconds. */
export const withOutages = (nodes: ClusterNode[]) =>
  nodes.map((n) => {
    const outage = outageOf(n.group);
    return outage ? { ...n, leader: false, unresponsive: n.learner ? n.unresponsive : outage.unresponsive.includes(n.id) } : n;
  });

/** isDown reports whether a group can change nothing. */
export const isDown = (group: Group) => group.leader === 0 || outageOf(group.id) !== undefined;

export interface Group {
  id: number;
  leader: number;
  voters: number[];
  learners: number[];
  tablets: number;
  bytes: number;
  unknown_sizes?: number; // tablets that bytes omits
}

export interface Tablet {
  namespace: number;
  predicate: string;
  group: number;
  moving_to: number;
  pinned_to: number; // 0 if it is not pinned
  bytes: number | null;
  load: number | null; // reads and writes per second
}

export interface Move {
  id: number;
  predicate: string;
  from: number;
  to: number;
  phase: string;
  step: string;
  bytes: number;
}

export interface Operation {
  id: string;
  kind: "move" | "drain" | "join";
  state: "running" | "done" | "failed";
  reason: string;
  predicate: string;
  from: number;
  to: number;
  node: number;
  ended_at: string;
}

export interface Site {
  id: number;
  name: string;
  address: string[];
  leaving?: boolean;
  removed?: boolean;
}

export interface SiteProgress {
  site: string;
  received?: string;
  merged: number;
  lost: number;
  error?: string;
}

export interface Sites {
  site?: string;
  topology: { sites: Site[] | null };
  progress?: SiteProgress[];
}

export interface Plan {
  blocked: string[];
  notes: string[];
  waiting: string[];
  moves: { predicate: string; from: number; to: number; reason: string }[];
}

/** RunningQuery is a query on the node that serves the page. */
export interface RunningQuery {
  id: number;
  user: string;
  age_ms: number;
  text: string;
  memory_bytes: number;
}

export interface ClusterState {
  queries: RunningQuery[]; // empty for users who may not see them
  nodes: ClusterNode[];
  groups: Group[];
  tablets: Tablet[];
  moves: Move[];
  operations: Operation[];
  plan: Plan;
  sites: Sites;
}

export const fetchNodeList = () => send<NodeList>("/v1/nodes");
export const fetchTablets = async () => (await send<{ tablets: Tablet[] }>("/v1/tablets")).tablets;

export async function fetchCluster(): Promise<ClusterState> {
  const running = send<{ queries: RunningQuery[] }>("/v1/queries").catch(() => ({ queries: [] }));
  const [nodes, groups, tablets, moves, operations, plan, sites] = await Promise.all([
    fetchNodeList(),
    send<{ groups: Group[] }>("/v1/groups"),
    fetchTablets(),
    send<{ moves: Move[] }>("/v1/moves"),
    send<{ operations: Operation[] }>("/v1/operations"),
    send<Plan>("/v1/rebalance/plan"),
    send<Sites>("/v1/topology"),
  ]);
  return {
    queries: (await running).queries,
    nodes: nodes.nodes,
    groups: groups.groups,
    tablets,
    moves: moves.moves,
    operations: operations.operations,
    plan,
    sites,
  };
}

export const change = (method: string, path: string, body: object = {}) =>
  send<object>(`/v1/${path}`, { method, type: "application/json", body: JSON.stringify(body) });

export const drain = (node: number, on: boolean) => change("POST", `nodes/${node}/${on ? "drain" : "undrain"}`);
export const makeLeader = (group: number, node: number) => change("POST", `groups/${group}/leader`, { node });
export const moveTablet = (t: Tablet, group: number) =>
  change("POST", `tablets/${encodeURIComponent(t.predicate)}/move`, { group, namespace: t.namespace });
export function pinTablet(t: Tablet, on: boolean) {
  const path = `tablets/${encodeURIComponent(t.predicate)}/pin`;
  return on ? change("PUT", path, { group: t.group, namespace: t.namespace }) : change("DELETE", `${path}?namespace=${t.namespace}`);
}
export const joinParts = (t: Tablet) => change("POST", `tablets/${encodeURIComponent(t.predicate)}/join`, { namespace: t.namespace });
export const removeNode = (node: ClusterNode) => change("DELETE", `nodes/${node.id}?kind=${node.kind}`);
export const cancelMove = (id: number) => change("DELETE", `moves/${id}`);
export const cancelQuery = (id: number) => change("DELETE", `queries/${id}`);
export const rebalance = () => change("POST", "rebalance/run");
export const commandToAdd = async (node = {}) => (await change("POST", "nodes", node)) as { command: string; note: string };
