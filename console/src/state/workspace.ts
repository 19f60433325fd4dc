// The open queries, their results, and how they are kept.
import { computed, signal } from "../../lib/preact.js";
import { effectOf, isCypher, isExplained } from "../cypher/read.ts";
import { runCypher } from "../server/cypher.ts";
import { isMutation, parametersOf, titleOf } from "./language.ts";
import { remember } from "./history.ts";
import { endChange, type PendingChange, prepareChange, type Result, runQuery, type Step } from "../server/query.ts";
import { loadSchema } from "../server/schema.ts";

/** OpenQuery is a query in a tab. */
export interface OpenQuery {
  id: number;
  text: string;
  values: Record<string, string>; // of the variables, by name with "$"
}

/** Run is the latest execution of an open query. */
export interface Run {
  started?: number; // time at which a running execution began
  abort?: AbortController;
  result?: Result; // the last good one
  plan?: Step[]; // of the result, or of a query that was only explained
  pending?: PendingChange; // a mutation that waits for the user's decision
  message?: string; // what a mutation has done
  error?: Error;
  text: string; // that was executed
}

const key = "dragg.queries";
const stored = JSON.parse(localStorage.getItem(key) ?? "[]") as OpenQuery[];

/** openQueries are the tabs, in order. Each keystroke is kept in the browser. */
export const openQueries = signal<OpenQuery[]>(stored.length > 0 ? stored : [{ id: 1, text: "", values: {} }]);
export const currentID = signal(Number(sessionStorage.getItem(key)) || openQueries.value[0]!.id);
export const current = computed(() => openQueries.value.find((q) => q.id === currentID.value) ?? openQueries.value[0]!);

/** runs contains the latest run of each open query. */
export const runs = signal<Record<number, Run>>({});
export const currentRun = computed<Run>(() => runs.value[current.value.id] ?? { text: "" });

openQueries.subscribe((all) => localStorage.setItem(key, JSON.stringify(all)));
currentID.subscribe((id) => sessionStorage.setItem(key, String(id)));

export function edit(change: Partial<OpenQuery>): void {
  const { id } = current.value;
  openQueries.value = openQueries.value.map((q) => (q.id === id ? { ...q, ...change } : q));
}

/** openText shows a text in a tab: the one that already has it, an empty one, or a new one. */
export function openText(text: string, values: Record<string, string> = {}): void {
  const existing =
    openQueries.value.find((q) => q.text === text) ?? (text ? openQueries.value.find((q) => q.text.trim() === "") : undefined);
  if (existing) {
    currentID.value = existing.id;
    edit({ text, values });
    return;
  }
  const id = 1 + Math.max(...openQueries.value.map((q) => q.id));
  openQueries.value = [...openQueries.value, { id, text, values }];
  currentID.value = id;
}

export function closeQuery(id: number): void {
  runs.value[id]?.abort?.abort();
  const rest = openQueries.value.filter((q) => q.id !== id);
  const index = openQueries.value.findIndex((q) => q.id === id);
  openQueries.value = rest.length > 0 ? rest : [{ id: id + 1, text: "", values: {} }];
  if (currentID.value === id) currentID.value = (openQueries.value[index] ?? openQueries.value.at(-1)!).id;
}

/** nameOf returns the title of a tab. */
export const nameOf = (query: OpenQuery) => titleOf(query.text);

/** run executes the current query. It stops an earlier execution. */
export async function run(explain = false): Promise<void> {
  const { id, text } = current.value;
  if (text.trim() === "") return;
  const values = valuesOf(current.value);
  const abort = new AbortController();
  const last = runs.value[id];
  last?.abort?.abort();
  const set = (next: Partial<Run>) => {
    if (runs.value[id]?.abort === abort)
      runs.value = { ...runs.value, [id]: { ...runs.value[id]!, abort: undefined, started: undefined, ...next } };
  };
  if (last?.pending) void endChange(last.pending, false).catch(() => {}); // the server discards it after a while
  runs.value = { ...runs.value, [id]: { text, result: last?.result, plan: last?.plan, started: Date.now(), abort } };
  const execute = isCypher(text) ? runCypher : runQuery;
  try {
    if (!isCypher(text) && isMutation(text)) {
      set({ pending: await prepareChange(text, abort.signal) });
    } else if (isCypher(text) && isExplained(text)) {
      set({ result: undefined, plan: (await execute(text, { values, explain: true, signal: abort.signal })).plan });
    } else if (explain) {
      set({ plan: (await execute(text, { values, explain, signal: abort.signal })).plan });
    } else {
      const result: Result & Pick<Run, "pending"> = await execute(text, { values, effect: effectOf(text), signal: abort.signal });
      const isSaved = result.changes && !result.pending;
      set({ result, plan: result.plan, pending: result.pending, message: isSaved ? `Saved (${result.changes}).` : undefined });
      if (isSaved) void loadSchema();
      void remember({ text, values, milliseconds: result.milliseconds });
    }
  } catch (error) {
    if (abort.signal.aborted) {
      set({});
      return;
    }
    set({ error: error as Error });
    void remember({ text, values, error: (error as Error).message });
  }
}

/** decide commits or discards the pending change of the current query. */
export async function decide(commit: boolean): Promise<void> {
  const { id } = current.value;
  const { pending, ...rest } = currentRun.value;
  if (!pending) return;
  const set = (next: Partial<Run>) => (runs.value = { ...runs.value, [id]: { ...rest, ...next } });
  try {
    await endChange(pending, commit);
    const created = Object.values(pending.uids);
    set({
      message: !commit
        ? "Nothing was changed."
        : created.length > 0
          ? `Saved. New nodes: ${created.slice(0, 5).join(", ")}${created.length > 5 ? " …" : ""}`
          : "Saved.",
    });
    if (commit) await loadSchema();
  } catch (error) {
    set({ error: error as Error });
  }
}

export const cancel = () => currentRun.value.abort?.abort();

/** valuesOf returns the values of the declared variables. The server uses its own default for those that are omitted. */
function valuesOf(query: OpenQuery): Record<string, string> {
  return Object.fromEntries(parametersOf(query.text).flatMap(({ name }) => (query.values[name] ? [[name, query.values[name]]] : [])));
}

/** linkTo returns an address that opens a query. */
export function linkTo(query: OpenQuery): string {
  const values = Object.keys(query.values).length > 0 ? `&values=${encodeURIComponent(JSON.stringify(query.values))}` : "";
  return `${location.origin}/#query?text=${encodeURIComponent(query.text)}${values}`;
}
