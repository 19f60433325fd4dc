// Finds mistakes that the server does not report, or only when the query runs.
import type { Mark } from "../widgets/editor.ts";
import type { Schema } from "../server/schema.ts";
import { missingIndex } from "./help.ts";
import { bareName, read } from "./read.ts";

/** check returns a mark for each predicate that does not exist, and for each function at the root that lacks its index. */
export function check(text: string, schema: Schema): Mark[] {
  const known = new Map(schema.predicates.map((p) => [p.predicate, p]));
  const { tokens } = read(text);
  return tokens.flatMap((token, i): Mark[] => {
    const name = bareName(token.text);
    if (token.role !== "predicate" || name === "" || name.startsWith("dgraph.")) return [];
    const at = { from: token.from, to: token.to, severity: "warning" as const };
    const predicate = known.get(name);
    if (!predicate) {
      const similar = closest(name, [...known.keys()]);
      return [{ ...at, message: `The schema has no predicate ${name}.${similar ? ` Did you mean ${similar}?` : ""}` }];
    }
    const isRoot =
      token.place === "arguments" && tokens[i - 1]?.text === "(" && tokens[i - 3]?.text === ":" && tokens[i - 4]?.text === "func";
    const missing = isRoot ? missingIndex(tokens[i - 2]!.text.toLowerCase(), predicate.tokenizer ?? []) : undefined;
    return missing
      ? [{ ...at, message: `${tokens[i - 2]!.text} at the root needs an index on ${name}: ${missing.slice(0, 4).join(", ")}.` }]
      : [];
  });
}

/** untaggedSearches returns the predicates with languages that a text compares without a language. It then finds only untagged values. */
export function untaggedSearches(text: string, schema: Schema): string[] {
  const { tokens } = read(text);
  const compared = tokens.filter((t, i) => t.role === "predicate" && tokens[i - 2]?.role === "function" && tokens[i + 1]?.text === ",");
  const names = compared.filter((t) => !t.text.includes("@")).map((t) => bareName(t.text));
  return schema.predicates.filter((p) => p.lang && names.includes(p.predicate)).map((p) => p.predicate);
}

/** closest returns the name with the fewest differences, if there are at most two. */
function closest(name: string, names: string[]): string | undefined {
  const found = names.map((n) => [distance(name.toLowerCase(), n.toLowerCase()), n] as const).sort((a, b) => a[0] - b[0])[0];
  return found && found[0] <= 2 ? found[1] : undefined;
}

/** distance returns the number of letters to insert, delete or replace. If the lengths differ by more than 2, it returns 3. */
export function distance(a: string, b: string): number {
  if (Math.abs(a.length - b.length) > 2) return 3;
  let row = Array.from({ length: b.length + 1 }, (_, i) => i);
  for (let i = 1; i <= a.length; i++) {
    const next = [i];
    for (let j = 1; j <= b.length; j++) next.push(Math.min(next[j - 1]! + 1, row[j]! + 1, row[j - 1]! + Number(a[i - 1] !== b[j - 1])));
    row = next;
  }
  return row[b.length]!;
}
