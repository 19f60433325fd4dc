// Finds nodes by their name.
import { type Node, runOwnQuery } from "./query.ts";
import { labelOf, labelPredicates, predicates, quoteName } from "./schema.ts";

export interface Found {
  uid: string;
  label: string;
  type: string;
}

/** findNodes returns nodes whose name resembles a text. It uses the indexes that the schema has. */
export async function findNodes(text: string, limit = 10, signal?: AbortSignal): Promise<Found[]> {
  const wanted = text.trim();
  if (/^0x[0-9a-f]+$/i.test(wanted)) return [{ uid: wanted, label: wanted, type: "uid" }];
  const blocks = labelPredicates.value
    .slice(0, 4)
    .flatMap((name, i) =>
      functionsFor(name, wanted).map((find, n) => `q${i}_${n}(func: ${find}, first: ${limit}) { uid dgraph.type label: ${fieldOf(name)} }`),
    );
  if (wanted === "" || blocks.length === 0) return [];
  const { data } = await runOwnQuery(`{ ${blocks.join("\n")} }`, { signal });
  const found = new Map<string, Found>();
  for (const node of Object.values(data).flat()) found.set(String(node.uid), foundOf(node));
  const rank = (f: Found) =>
    f.label.toLowerCase() === wanted.toLowerCase() ? 0 : f.label.toLowerCase().startsWith(wanted.toLowerCase()) ? 1 : 2;
  return [...found.values()].sort((a, b) => rank(a) - rank(b) || a.label.localeCompare(b.label)).slice(0, limit);
}

export function foundOf(node: Node): Found {
  const label = node.label ?? labelOf(node);
  return { uid: String(node.uid), label: String(Array.isArray(label) ? label[0] : label), type: typeOf(node) };
}

/** typeOf returns the first type of a node, or "". */
export const typeOf = (node: Node) => String((node["dgraph.type"] as string[] | undefined)?.[0] ?? "");

/** fieldOf returns the field that reads a predicate: with languages, in any language, preferably English. */
export const fieldOf = (name: string) => quoteName(name) + (predicates.value.get(name)?.lang ? "@en:." : "");

/** nameFields returns the field that names a node, as the text of a query. */
export function nameFields(): string {
  const label = labelPredicates.value[0];
  return label ? `name: ${fieldOf(label)}` : "uid";
}

/** functionsFor returns the functions that find a text: the same name first, because similar ones may be many. */
function functionsFor(name: string, text: string): string[] {
  const { lang, tokenizer = [] } = predicates.value.get(name)!;
  const field = quoteName(name) + (lang ? "@." : "");
  const value = JSON.stringify(text);
  const exact = tokenizer.some((t) => t !== "trigram") ? [`eq(${field}, ${value})`] : [];
  if (tokenizer.includes("trigram") && text.length >= 3)
    return [...exact, `regexp(${field}, /${text.replace(/[^\p{L}\p{N}\s]/gu, "\\$&")}/i)`];
  if (tokenizer.includes("term")) return [...exact, `allofterms(${field}, ${value})`];
  if (tokenizer.includes("fulltext")) return [...exact, `alloftext(${field}, ${value})`];
  return exact;
}
