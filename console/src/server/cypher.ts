// Statements in Cypher.
import { signal } from "../../lib/preact.js";
import { send, ServerError } from "./http.ts";
import { maxResponseBytes, type PendingChange, type QueryOptions, type Result, type Step } from "./query.ts";

/** Rows is the result of a statement. A value that JSON lacks is an object with the key "$type". */
export interface Rows {
  columns: string[];
  rows: unknown[][];
}

interface Operator {
  operator: string;
  details: string;
  estimated_rows?: number;
  cost?: Step["cost"];
  plans?: Operator[][];
}

interface Response {
  data: Rows;
  extensions: {
    server_latency?: { total_ns?: number };
    profile?: Operator[];
    explain?: Operator[];
    warnings?: string[];
    counters?: Record<string, number>;
    txn: { start_ts: number; hash?: string };
  };
}

/** runCypher runs a statement. The values of its parameters are JSON or texts. If it writes, the result has its pending change. */
export async function runCypher(text: string, options: QueryOptions = {}): Promise<Result & { pending?: PendingChange }> {
  const parameters = Object.entries(options.values ?? {}).map(([name, v]) => `${JSON.stringify(name.slice(1))}:${parameterJSON(name, v)}`);
  const effect = options.explain ? "reads" : (options.effect ?? "reads");
  const mode = { reads: "ro=true", writes: "commitNow=false", commits: "commitNow=true" }[effect];
  const { data, extensions } = await send<Response>(
    `/cypher?${mode}&${options.explain ? "explain" : "profile"}=true&response-size=${maxResponseBytes}`,
    { type: "application/json", body: `{"query":${JSON.stringify(text)},"parameters":{${parameters.join()}}}`, signal: options.signal },
  ).catch(withoutExcerpt);
  const { txn, counters, warnings = [] } = extensions;
  const changes =
    counters &&
    (Object.entries(counters)
      .map(([name, n]) => `${name.replace("-", " ")}: ${n}`)
      .join(", ") ||
      "no changes");
  return {
    data: {},
    rows: data,
    milliseconds: (extensions.server_latency?.total_ns ?? 0) / 1e6,
    plan: stepsOf(extensions.profile ?? extensions.explain ?? []),
    unknownPredicates: [],
    warnings,
    changes,
    pending:
      effect === "writes"
        ? { startTs: txn.start_ts, hash: txn.hash ?? "", keys: [], preds: [], predicates: [], edges: 0, uids: {}, warnings, changes }
        : undefined,
  };
}

/** parameterJSON returns the JSON for a typed value. Other text is a string, unless it begins like a list, a map or a string of JSON. */
function parameterJSON(name: string, text: string): string {
  try {
    JSON.parse(text);
    return text; // not the parsed value, which would lose digits and the point of 1.0
  } catch {
    if (/^\s*["[{]/.test(text))
      throw new Error(`${name} is not JSON: write strings and keys in double quotes, as in ["a", "b"] or {"a": 1}`);
    return JSON.stringify(/^\s*'(.*)'\s*$/.exec(text)?.[1]?.replace(/\\(['\\])/g, "$1") ?? text);
  }
}

/** withoutExcerpt throws an error without the line of the statement, because the editor marks the place. */
function withoutExcerpt(error: Error): never {
  if (error instanceof ServerError) error.message = error.message.replace(/ \(offset: \d+\)\)\n"[^\n]*"\n *\^$/, ")");
  throw error;
}

const stepsOf = (plan: Operator[]): Step[] =>
  plan.map(({ operator, details, estimated_rows, cost, plans = [] }) => ({
    name: operator,
    operation: details,
    estimate: estimated_rows,
    cost,
    steps:
      plans.length === 1 ? stepsOf(plans[0]!) : plans.map((inner, i) => ({ name: `Part ${i + 1}`, operation: "", steps: stepsOf(inner) })),
  }));

/** Callable is a function or a procedure. */
export interface Callable {
  name: string;
  description: string;
  isProcedure: boolean;
}

/** callables contains the functions and procedures of the server, after loadCallables. */
export const callables = signal<Callable[]>([]);

export async function loadCallables(): Promise<void> {
  const show = async (isProcedure: boolean) => {
    const body = `SHOW ${isProcedure ? "PROCEDURES" : "FUNCTIONS"} YIELD name, description`;
    const { data } = await send<Response>("/cypher?ro=true", { type: "text/plain", body });
    return data.rows.map(([name, description]) => ({ name: String(name), description: String(description), isProcedure }));
  };
  if (callables.value.length === 0) callables.value = (await Promise.all([show(false), show(true)])).flat();
}
