// The schema of the database, which most pages need.
import { computed, signal } from "../../lib/preact.js";
import { send } from "./http.ts";

export interface Predicate {
  predicate: string;
  type: string;
  list?: boolean;
  lang?: boolean;
  index?: boolean;
  tokenizer?: string[];
  reverse?: boolean;
  count?: boolean;
  upsert?: boolean;
  unique?: boolean;
  no_conflict?: boolean;
  owns?: boolean;
  crdt?: string;
}

export interface Type {
  name: string;
  fields: { name: string }[];
  unique?: string[][];
}

export interface Schema {
  predicates: Predicate[];
  types: Type[];
}

/** schema contains the predicates and types of the user, without those of the server itself. */
export const schema = signal<Schema>({ predicates: [], types: [] });

/** schemaLoaded reports whether schema was loaded from the server. */
export const schemaLoaded = signal(false);

/** predicates finds a predicate by its name. */
export const predicates = computed(() => new Map(schema.value.predicates.map((p) => [p.predicate, p])));

/** isReserved reports whether the server defines a predicate or type. */
export const isReserved = (name: string) => name.startsWith("dgraph.");

export async function loadSchema(): Promise<void> {
  const { data } = await send<{ data: { schema?: Predicate[]; types?: Type[] } }>("/query", { type: "application/dql", body: "schema {}" });
  schema.value = {
    predicates: (data.schema ?? []).filter((p) => !isReserved(p.predicate)),
    types: (data.types ?? []).filter((t) => !isReserved(t.name)),
  };
  schemaLoaded.value = true;
}

/** quoteName returns a name as it is written in DQL. */
export function quoteName(name: string): string {
  const [, tilde, bare] = /^(~?)(.*)$/s.exec(name)!;
  return /^[\w.-]+$/.test(bare!) ? name : `${tilde}<${bare}>`;
}

/** labelPredicates returns the predicates that name a node, the best first. */
export const labelPredicates = computed(() => {
  const rank = (p: Predicate) => {
    const last = p.predicate.split(/[./]/).at(-1)!;
    const position = ["name", "title", "label"].indexOf(last);
    return position >= 0 ? position + (last === p.predicate ? 0 : 3) : p.unique ? 6 : 7;
  };
  const text = schema.value.predicates.filter((p) => (p.type === "string" || p.type === "default") && rank(p) < 7);
  return text.sort((a, b) => rank(a) - rank(b)).map((p) => p.predicate);
});

/** labelOf returns the name of a node: a label in the language of the user, or any other one. */
export function labelOf(node: Record<string, unknown>): string {
  for (const name of labelPredicates.value) {
    const keys = Object.keys(node).filter((k) => k === name || k.startsWith(`${name}@`));
    const languages = [...navigator.languages.map((l) => l.slice(0, 2)), "en"];
    const best = keys.find((k) => k === name) ?? keys.find((k) => languages.some((l) => k.includes(`@${l}`))) ?? keys[0];
    const value = best && node[best];
    if (value) return String(Array.isArray(value) ? value[0] : value);
  }
  return String(node.uid ?? "");
}
