// Queries, and changes of data.
import type { Rows } from "./cypher.ts";
import { send } from "./http.ts";

/** Node is an object of a result: values, edges to other nodes, and the uid that debug=true adds. */
export interface Node {
  [key: string]: unknown;
}

/** Step is a part of the plan of a query, with what it has cost. */
export interface Step {
  name: string;
  operation: string;
  filter?: string;
  after?: string[];
  notes?: string[];
  estimate?: number; // of the rows
  line?: number;
  column?: number;
  cost?: { rows: number; lists: number; cache_hits: number; rounds: number; time_ns: number };
  steps?: Step[];
}

export interface Result {
  data: Record<string, Node[]>;
  rows?: Rows; // replaces data for Cypher
  changes?: string; // the counters of Cypher
  milliseconds: number; // on the server
  plan: Step[];
  unknownPredicates: string[];
  warnings: string[];
}

interface Response {
  data: Record<string, Node[]>;
  extensions?: {
    server_latency?: { total_ns?: number };
    profile?: Step[];
    explain?: Step[];
    unknown_predicates?: string[];
    warnings?: string[];
    txn?: { start_ts?: number; hash?: string; keys?: string[]; preds?: string[] };
  };
}

/** maxResponseBytes limits responses, so that the page stays usable. */
export const maxResponseBytes = 16 << 20;

export interface QueryOptions {
  effect?: "reads" | "writes" | "commits"; // of a Cypher statement; the default permits no write
  values?: Record<string, string>; // of the variables, by name with "$"
  explain?: boolean; // returns only the plan
  timeout?: string; // such as "2s"
  signal?: AbortSignal;
}

/** runQuery runs a query. Each node of the result has its uid. */
export async function runQuery(text: string, options: QueryOptions = {}): Promise<Result> {
  const mode = options.explain ? "explain=true" : "debug=true&profile=true";
  const response = await send<Response>(
    `/query?${mode}&response-size=${maxResponseBytes}${options.timeout ? `&query-timeout=${options.timeout}` : ""}`,
    {
      type: "application/json",
      body: JSON.stringify({ query: text, variables: options.values ?? {} }),
      signal: options.signal,
    },
  );
  const more = response.extensions ?? {};
  return {
    data: response.data ?? {},
    milliseconds: (more.server_latency?.total_ns ?? 0) / 1e6,
    plan: more.profile ?? more.explain ?? [],
    unknownPredicates: more.unknown_predicates ?? [],
    warnings: more.warnings ?? [],
  };
}

/** ownName begins the queries that the console sends for its pages, so that they can be told from those of users. */
export const ownName = "query console";

/** runOwnQuery runs a query of the console itself. Its text must begin with the brace. */
export const runOwnQuery = (text: string, options: QueryOptions = {}): Promise<Result> => runQuery(`${ownName} ${text}`, options);

/** fetchNodes returns the first block of a query of the console itself. */
export async function fetchNodes(text: string): Promise<Node[]> {
  const { data } = await runOwnQuery(text);
  return Object.values(data)[0] ?? [];
}

/** PendingChange is a mutation that was executed in a transaction, and is neither committed nor discarded. */
export interface PendingChange {
  startTs: number;
  hash: string;
  keys: string[];
  preds: string[];
  predicates: string[]; // that it changes
  edges: number; // values and edges that it changes
  changes?: string; // replaces predicates, edges and uids for Cypher
  uids: Record<string, string>; // of new nodes, by name
  warnings: string[];
}

/** prepareChange executes a mutation or upsert, without committing it. */
export async function prepareChange(text: string, signal?: AbortSignal): Promise<PendingChange> {
  const { data, extensions } = await send<ChangeResponse>("/mutate", {
    type: text.trimStart().startsWith("[") ? "application/json" : "application/rdf",
    body: text,
    signal,
  });
  const txn = extensions?.txn ?? {};
  const preds = txn.preds ?? [];
  return {
    startTs: txn.start_ts ?? 0,
    hash: txn.hash ?? "",
    keys: txn.keys ?? [],
    preds,
    predicates: [...new Set(preds.map((p) => p.replace(/^\d+-\d+-/, "")))].sort(), // without group and namespace
    edges: extensions?.metrics?.num_uids?.mutation_cost ?? 0,
    uids: data.uids ?? {},
    warnings: extensions?.warnings ?? [],
  };
}

interface ChangeResponse {
  data: { uids?: Record<string, string> };
  extensions?: Response["extensions"] & { metrics?: { num_uids?: { mutation_cost?: number } } };
}

/** endChange commits or discards a change. */
export async function endChange(change: PendingChange, commit: boolean): Promise<void> {
  const hash = change.hash ? `&hash=${encodeURIComponent(change.hash)}` : "";
  const body = JSON.stringify({ keys: change.keys, preds: change.preds });
  await send(`/commit?startTs=${change.startTs}${hash}${commit ? "" : "&abort=true"}`, { type: "application/json", body });
}
