// Suggests words that can follow the cursor.
import type { Suggestion } from "../widgets/editor.ts";
import type { Predicate, Schema } from "../server/schema.ts";
import { type Help, algorithms, directives, fields, functions, missingIndex, options, optionsOf } from "./help.ts";
import { type Frame, type Reading, bareName, functionsWithPredicate, read } from "./read.ts";

const maxSuggestions = 50;

/** describe returns the type and the indexes of a predicate. */
export function describe(p: Predicate): string {
  const type = p.type === "uid" ? "edge" : p.type + (p.lang ? "@" : "");
  return [p.list && p.type !== "uid" ? `[${type}]` : type, ...(p.tokenizer ?? []), p.count ? "count" : ""].filter(Boolean).join(" ");
}

/** suggest returns the words that can complete a text at a position. */
export function suggest(text: string, at: number, schema: Schema): { from: number; suggestions: Suggestion[] } | undefined {
  const before = text.slice(0, at);
  const typed = /(?:\.\.\.|[$@~]|<)?[\p{L}\p{N}_.]*$/u.exec(before)![0];
  const from = at - typed.length;
  const reading = read(before.slice(0, from));
  const last = reading.tokens.at(-1);
  const insideString = last?.kind === "string" && last.to === from && !/[^\\]"$/.test(last.text);
  if (insideString || /#[^\n]*$/.test(before)) return undefined;
  const touches = last !== undefined && last.to === from;
  const words = typed.startsWith("@")
    ? touches && last.kind === "word"
      ? languages(text)
      : helpFor(directives)
    : wordsAt(reading, text, schema, typed);
  const wanted = typed.toLowerCase();
  const matching = words.filter((w) => w.label.toLowerCase().includes(wanted) || w.label.toLowerCase().startsWith(wanted));
  matching.sort((a, b) => Number(b.label.toLowerCase().startsWith(wanted)) - Number(a.label.toLowerCase().startsWith(wanted)));
  return { from, suggestions: matching.slice(0, maxSuggestions) };
}

function wordsAt({ tokens, frames }: Reading, text: string, schema: Schema, typed: string): Suggestion[] {
  const frame = frames.at(-1)!;
  const isRoot = !frames.some((f) => f.place === "filter" || f.place === "body");
  if (typed.startsWith("$")) return [...new Set(text.match(/\$\w+/g))].filter((name) => name !== typed).map((label) => ({ label }));
  if (typed.startsWith("...")) return fragments(text);
  switch (frame.place) {
    case "top":
      return [
        { label: "query", detail: "with variables", apply: "query name($a: string) {\n  \n}" },
        { label: "fragment", detail: "named fields", apply: "fragment name {\n  \n}" },
      ];
    case "blocks":
      return [
        { label: "q(func: …)", apply: "q(func: " },
        { label: "var(func: …)", apply: "var(func: ", info: "A block that does not appear in the result." },
      ];
    case "options":
      if (frame.key === "func") return helpFor({ ...functions, ...algorithms }, "(").filter((s) => s.label !== "uid_in");
      if (frame.key.startsWith("order")) return schema.predicates.filter((p) => p.type !== "uid").map(wordFor);
      if (frame.key) return [];
      return [
        ...(frames.at(-2)?.place === "blocks" && frame.argument === 0 ? [{ label: "func", apply: "func: " }] : []),
        ...helpFor(options, ": "),
      ];
    case "filter":
      return tokens.at(-1)?.text === ")" ? [{ label: "and" }, { label: "or" }] : [...helpFor(functions, "("), { label: "not" }];
    case "arguments":
      return argumentsOf(frame, isRoot, text, schema);
    case "group":
      return schema.predicates.map(wordFor);
    case "body":
      return [...fieldWords(schema), ...helpFor(fields), ...fragments(text)];
    default:
      return [];
  }
}

function argumentsOf(frame: Frame, isRoot: boolean, text: string, schema: Schema): Suggestion[] {
  if (frame.owner === "type" || frame.owner === "expand") {
    return [...(frame.owner === "expand" ? [{ label: "_all_" }] : []), ...schema.types.map((t) => ({ label: t.name, detail: "type" }))];
  }
  if (Object.hasOwn(algorithms, frame.owner)) return algorithmArguments(frame, schema);
  if (frame.argument > 0) return [];
  if (!functionsWithPredicate.has(frame.owner))
    return [...new Set([...text.matchAll(/([\w]+)\s+as\b/g)].map((m) => m[1]!))].map((label) => ({ label, detail: "variable" }));
  const fitting = schema.predicates.filter((p) => !isRoot || !missingIndex(frame.owner, p.tokenizer ?? []));
  return frame.owner === "has" || frame.owner === "count"
    ? fieldWords({ ...schema, predicates: fitting })
    : fitting.filter((p) => p.type !== "uid").map(wordFor);
}

function algorithmArguments(frame: Frame, schema: Schema): Suggestion[] {
  if (frame.key === "nodes") return helpFor(functions, "(").filter((s) => !/^(uid_in|search|nearest|fuse)$/.test(s.label));
  if (frame.key) return [];
  const edges = schema.predicates.filter((p) => p.type === "uid").map(wordFor);
  return frame.argument === 0 ? edges : [...helpFor(optionsOf(frame.owner), ": "), ...edges];
}

const quote = (name: string) => (/^~?[\w.-]+$/.test(name) ? name : `<${name}>`);
const wordFor = (p: Predicate): Suggestion => ({ label: quote(p.predicate), detail: describe(p) });

/** fieldWords returns the predicates, and the edges that can be followed backwards. */
function fieldWords(schema: Schema): Suggestion[] {
  const backwards = schema.predicates.filter((p) => p.reverse).map((p) => ({ label: `~${quote(p.predicate)}`, detail: "edge backwards" }));
  return [...schema.predicates.map(wordFor), ...backwards, { label: "dgraph.type", detail: "[string]" }];
}

const fragments = (text: string): Suggestion[] =>
  [...text.matchAll(/\bfragment\s+(\w+)/g)].map((m) => ({ label: `...${m[1]}`, detail: "fragment" }));

function languages(text: string): Suggestion[] {
  const own = [...new Set(["en", ...[...text.matchAll(/@([a-z]{2})\b/g)].map((m) => m[1])])]; // and those that the text uses
  return [...own.map((l) => ({ label: `@${l}` })), { label: "@.", detail: "any language" }, { label: "@*", detail: "all languages" }];
}

const helpFor = (words: Record<string, Help>, end = ""): Suggestion[] =>
  Object.entries(words).map(([label, { form, text }]) => ({
    label,
    detail: form,
    info: text,
    apply: form.startsWith(`${label}(`) ? `${label}(` : label + (end === ": " ? end : ""),
  }));

/** explain returns the meaning of the word at a position. */
export function explain(text: string, at: number, schema: Schema): { from: number; to: number; text: string } | undefined {
  const token = read(text).tokens.find((t) => t.from <= at && at < t.to);
  if (!token) return undefined;
  const word = token.text.toLowerCase();
  const found =
    token.role === "predicate"
      ? undefined
      : (directives[word] ??
        (token.role === "function" ? (functions[word] ?? algorithms[word]) : undefined) ??
        fields[word] ??
        options[word]);
  const predicate = schema.predicates.find((p) => p.predicate === bareName(token.text));
  if (found) return { from: token.from, to: token.to, text: `${found.form}\n${found.text}` };
  return predicate && token.role === "predicate"
    ? { from: token.from, to: token.to, text: `${predicate.predicate}: ${describe(predicate)}` }
    : undefined;
}
