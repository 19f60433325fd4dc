// Changes of the schema.
import { signal } from "../../lib/preact.js";
import { send } from "./http.ts";
import { runOwnQuery } from "./query.ts";
import { loadSchema, type Predicate, quoteName } from "./schema.ts";

/** Preview is the effect of a change that has not been made. */
export interface Preview {
  predicates: { predicate: string; old?: string; new: string; builds?: string[]; values: number; refusal?: string; node?: string }[];
  types: string[];
  seconds: number;
}

export async function previewAlter(text: string, signal?: AbortSignal): Promise<Preview> {
  return (await send<{ data: Preview }>("/alter?dryRun=true", { type: "application/dql", body: text, signal })).data;
}

/** alter changes the schema. Indexes are built in the background. */
export async function alter(text: string): Promise<void> {
  await send("/alter?runInBackground=true", { type: "application/dql", body: text });
  await loadSchema();
  void watchBuilds();
}

/** drop deletes a predicate or a type. */
export async function drop(kind: "dropAttr" | "dropType", name: string): Promise<void> {
  const operation = kind === "dropAttr" ? { dropAttr: name } : { dropOp: "TYPE", dropValue: name };
  await send("/alter", { type: "application/json", body: JSON.stringify(operation) });
  await loadSchema();
}

/** builds contains the progress of index builds on this node, from 0 to 1, by predicate. */
export const builds = signal<ReadonlyMap<string, number>>(new Map());

/** watchBuilds updates builds until all indexes are complete. */
export async function watchBuilds(): Promise<void> {
  for (;;) {
    const [own] = await send<{ indexing?: string[]; builds?: { predicate: string; done: number }[] }[]>("/health").catch(() => []);
    const progress = new Map((own?.indexing ?? []).map((name) => [name, 0]));
    for (const b of own?.builds ?? []) progress.set(b.predicate, b.done);
    builds.value = progress;
    if (progress.size === 0) return;
    await new Promise((resolve) => setTimeout(resolve, 500));
  }
}

/** countValues returns the number of nodes with each predicate, except for those of which 50 cannot be counted within two seconds. */
export async function countValues(predicates: Predicate[]): Promise<Map<string, number>> {
  const counts = new Map<string, number>();
  for (let i = 0; i < predicates.length; i += 50) {
    const some = predicates.slice(i, i + 50);
    const blocks = some.map((p, n) => `p${n}(func: has(${quoteName(p.predicate)}${p.lang ? "@." : ""})) { count(uid) }`);
    const found = await runOwnQuery(`{ ${blocks.join("\n")} }`, { timeout: "2s" }).catch(() => undefined);
    if (found) some.forEach((p, n) => counts.set(p.predicate, Number(found.data[`p${n}`]?.[0]?.count ?? 0)));
  }
  return counts;
}
