// Suggests words that can follow the cursor in a Cypher statement.
import type { Suggestion } from "../widgets/editor.ts";
import type { Callable } from "../server/cypher.ts";
import type { Schema } from "../server/schema.ts";
import { type Token, bareName, keywords, parameterNames, quoteName, tokensOf } from "./read.ts";

const maxSuggestions = 50;

const phrases: Record<string, string> = { OPTIONAL: "OPTIONAL MATCH", ORDER: "ORDER BY", STARTS: "STARTS WITH", ENDS: "ENDS WITH" };

/** suggest returns the words that can complete a text at a position. */
export function suggest(
  text: string,
  at: number,
  schema: Schema,
  callables: Callable[],
): { from: number; suggestions: Suggestion[] } | undefined {
  const all = tokensOf(text.slice(0, at));
  const last = all.at(-1)?.to === at ? all.at(-1) : undefined;
  if (last && /string|comment|number/.test(last.kind)) return undefined;
  if (last?.kind === "name" && last.text.split("`").length % 2 === 1) return undefined; // it is complete
  const from = last && last.kind !== "symbol" ? last.from : at;
  const typed = text.slice(from, at);
  const before = all.filter((t) => t.to <= from && t.kind !== "comment");

  const dotted = /[\p{L}\p{N}_.]*$/u.exec(text.slice(0, at))![0];
  const isCall = /\bCALL\s+$/i.test(text.slice(0, at - dotted.length));
  const calls = callables
    .filter((c) => c.isProcedure === isCall)
    .map((c) => ({ label: c.name, apply: `${c.name}(`, detail: isCall ? "procedure" : "function", info: c.description }));
  const namespace = dotted.slice(0, dotted.lastIndexOf(".") + 1);
  if (isCall || (namespace.length > 2 && calls.some((c) => c.label.startsWith(namespace))))
    return { from: at - dotted.length, suggestions: matching(calls, dotted) };
  if (typed.startsWith("$")) {
    const others = parameterNames(text).filter((name) => name !== typed);
    return { from, suggestions: matching(others.map(word), typed) };
  }
  const names = namesAt(before, schema);
  if (names) return { from, suggestions: matching(names, bareName(typed)) };
  const variables = variablesOf(before).map((name) => ({ label: name, detail: "variable" }));
  if (variables.some((v) => v.label === typed) || (typed === "" && before.at(-1)?.text === "(")) return undefined; // so Enter ends the line
  const isNewName = before.at(-1)?.text.toUpperCase() === "AS";
  if (keywords.has(typed.toUpperCase()) && !(typed.toUpperCase() in phrases) && !/^co/i.test(typed)) return undefined;
  const words = isNewName ? [] : [...variables, ...[...keywords].map((k) => word(phrases[k] ?? k)), ...(before.length > 0 ? calls : [])];
  return { from, suggestions: matching(words, typed).filter((w) => w.label.toLowerCase().startsWith(typed.toLowerCase())) };
}

const word = (label: string): Suggestion => ({ label });

/** matching returns the words that contain a text, first those that begin with it. */
function matching(words: Suggestion[], typed: string): Suggestion[] {
  const wanted = typed.toLowerCase();
  const starts = (w: Suggestion) => Number(w.label.toLowerCase().startsWith(wanted)) + Number(w.label === typed);
  return words
    .filter((w) => w.label.toLowerCase().includes(wanted))
    .sort((a, b) => starts(b) - starts(a))
    .slice(0, maxSuggestions);
}

/** namesAt returns the labels, relationship types or properties that can follow some tokens, or undefined if an expression can. */
function namesAt(before: Token[], schema: Schema): Suggestion[] | undefined {
  const open: number[] = [];
  before.forEach((t, i) => {
    if (/^[([{]$/.test(t.text)) open.push(i);
    else if (/^[)\]}]$/.test(t.text)) open.pop();
  });
  const start = open.at(-1) ?? -1;
  const [opener, bracket, previous] = [before[start - 1]?.text ?? "", before[start]?.text, before.at(-1)?.text];
  const isMap = bracket === "{" && !keywords.has(opener.toUpperCase()) && opener !== ")";
  const name = (label: string, detail: string): Suggestion => ({ label, apply: quoteName(label), detail });
  const isInLabels = previous === ":" || (/^[|&!]$/.test(previous ?? "") && before.slice(start + 1).some((t) => t.text === ":"));
  if (isInLabels && bracket === "[" && opener === "-")
    return schema.predicates.filter((p) => p.type === "uid").map((p) => name(p.predicate, "relationship type"));
  if (isInLabels && !isMap && (previous === ":" || bracket !== "[")) return schema.types.map((t) => name(t.name, "label"));
  if (previous !== "." && !(isMap && (previous === "{" || previous === ","))) return undefined;

  // The properties of the label come first.
  const variable = before.at(-2)?.text;
  const label = previous === "." ? before.find((_, i) => before[i - 2]?.text === variable && before[i - 1]!.text === ":")?.text : opener;
  const own = new Set(schema.types.find((t) => t.name === bareName(label ?? ""))?.fields.map((f) => f.name));
  return schema.predicates
    .filter((p) => p.type !== "uid" && p.type !== "password")
    .sort((a, b) => Number(own.has(b.predicate)) - Number(own.has(a.predicate)))
    .flatMap((p) => (p.lang ? [`${p.predicate}@en`, p.predicate] : [p.predicate]).map((n) => name(n, p.list ? `[${p.type}]` : p.type)));
}

/** variablesOf returns the names that patterns and AS define. */
function variablesOf(tokens: Token[]): string[] {
  const isDefined = (t: Token, i: number) =>
    t.kind === "word" &&
    (tokens[i - 1]?.text.toUpperCase() === "AS" ||
      (/^[([]$/.test(tokens[i - 1]?.text ?? "") && /^[):\]{*]$/.test(tokens[i + 1]?.text ?? "")));
  return [...new Set(tokens.filter(isDefined).map((t) => t.text))];
}

/** explain returns the description of the function or procedure at a position. */
export function explain(text: string, at: number, callables: Callable[]): { from: number; to: number; text: string } | undefined {
  const from = at - /[\w.]*$/.exec(text.slice(0, at))![0].length;
  const name = /^[\w.]+(?=\s*\()/.exec(text.slice(from))?.[0];
  const found = name ? callables.find((c) => c.name.toLowerCase() === name.toLowerCase()) : undefined;
  return found && { from, to: from + found.name.length, text: found.description };
}
