// Reads DQL far enough to know what each word means. It accepts unfinished text, because the user is still typing.
import { algorithms } from "./help.ts";

/** Place is the part of a text that determines which words may follow. */
export type Place =
  | "top" // outside all braces
  | "parameters" // query name( … )
  | "blocks" // the outermost braces, which contain the blocks
  | "options" // the parentheses after a block or an edge, with func, first and others
  | "function" // the value of func
  | "filter" // the parentheses of @filter
  | "arguments" // the parentheses of a function
  | "group" // the parentheses of @groupby
  | "directive" // the parentheses of other directives
  | "body" // the braces after a block or an edge
  | "schema" // the parentheses and braces of a schema query
  | "quads"; // the facts of a mutation

export type Kind = "word" | "variable" | "string" | "number" | "pattern" | "comment" | "directive" | "language" | "spread" | "mark";

/** Role is what a word names. */
export type Role = "predicate" | "function" | "alias" | "block" | "type" | "keyword" | "";

export interface Token {
  kind: Kind;
  text: string;
  from: number;
  to: number;
  place: Place;
  role: Role;
}

/** Frame is an open bracket. */
export interface Frame {
  place: Place;
  owner: string; // the word before the bracket: a function, a block or an edge
  argument: number; // the index of the current argument
  key: string; // the option whose value is being written, for example "orderasc"
}

export interface Reading {
  tokens: Token[];
  frames: Frame[]; // the brackets that are open at the end, the innermost last
}

const patterns: [Kind, RegExp][] = [
  ["comment", /#[^\n]*/y],
  ["string", /"(?:[^"\\\n]|\\.)*"?/y],
  ["variable", /\$\w*/y],
  ["spread", /\.\.\.\s*\w*/y],
  ["directive", /@(?=filter|cascade|normalize|recurse|groupby|facets|ignorereflex|if|lang|index|reverse|count|upsert)\w+/y],
  ["language", /@[\w:.*-]*/y],
  ["number", /-?\d+(?:\.\d+)?(?![\w.])/y],
  ["word", /<~?[^>\n]*>?|~?<[^>\n]*>?|~?[\p{L}_][\p{L}\p{N}_.-]*|~|0x[0-9a-fA-F]+|\d[\w-]*/uy],
];

/** functionsWithPredicate are the functions whose first argument is a predicate. */
export const functionsWithPredicate = new Set([
  "has",
  "eq",
  "lt",
  "le",
  "gt",
  "ge",
  "between",
  "anyofterms",
  "allofterms",
  "anyoftext",
  "alloftext",
  "ngram",
  "regexp",
  "match",
  "near",
  "within",
  "contains",
  "intersects",
  "uid_in",
  "checkpwd",
  "count",
  "similar_to",
  "nearest",
  "search",
  "highlight",
]);
const functionsWithoutPredicate = new Set([
  "uid",
  "type",
  "val",
  "math",
  "min",
  "max",
  "sum",
  "avg",
  "expand",
  "len",
  "distance",
  "score",
  "cursor",
  "fuse",
]);

/** read returns the words of a text. */
export function read(text: string): Reading {
  const tokens: Token[] = [];
  const frames: Frame[] = [{ place: "top", owner: "", argument: 0, key: "" }];
  for (let at = 0; at < text.length;) {
    if (/\s/.test(text[at]!)) {
      at++;
      continue;
    }
    const frame = frames.at(-1)!;
    const [kind, word] = match(text, at, frame);
    const token: Token = { kind, text: word, from: at, to: at + word.length, place: frame.place, role: "" };
    at = token.to;
    if (kind === "mark") bracket(token, tokens, frames);
    else if (kind === "word") token.role = roleOf(token, frame, text);
    if (kind !== "comment") tokens.push(token);
  }
  return { tokens, frames };
}

function match(text: string, at: number, frame: Frame): [Kind, string] {
  if (text[at] === "/" && frame.owner === "regexp") {
    const found = /\/(?:[^/\\\n]|\\.)*\/?\w*/y;
    found.lastIndex = at;
    return ["pattern", found.exec(text)![0]];
  }
  for (const [kind, pattern] of patterns) {
    pattern.lastIndex = at;
    const found = pattern.exec(text);
    if (found?.[0]) return [kind, found[0]];
  }
  return ["mark", text[at]!];
}

/** bracket updates the open brackets after a mark. */
function bracket(mark: Token, before: Token[], frames: Frame[]): void {
  const frame = frames.at(-1)!;
  switch (mark.text) {
    case "(":
    case "{":
      frames.push(openFrame(mark.text, before, frame));
      break;
    case ")":
    case "}":
      if (frames.length > 1) frames.pop();
      break;
    case ",":
      frame.argument++;
      frame.key = "";
      break;
    case ":":
      frame.key = before.at(-1)?.text ?? "";
  }
}

function openFrame(mark: string, before: Token[], frame: Frame): Frame {
  const last = before.at(-1);
  const owner = last?.kind === "word" || last?.kind === "directive" ? last.text.toLowerCase() : last?.kind === "language" ? "" : "";
  const open = (place: Place): Frame => ({ place, owner, argument: 0, key: "" });
  if (mark === "(") {
    if (frame.place === "top") return open(owner === "schema" ? "schema" : "parameters");
    if (owner === "@filter") return open("filter");
    if (owner === "@groupby") return open("group");
    if (last?.kind === "directive" || frame.place === "directive") return open("directive");
    if (frame.place === "blocks") return open("options");
    if (frame.place === "filter" && last?.text === "(") return open("filter");
    if (frame.place === "filter" && /^(and|or|not)$/.test(owner)) return open("filter");
    if (frame.place === "body" && !functionsWithPredicate.has(owner) && !functionsWithoutPredicate.has(owner)) return open("options");
    return open("arguments");
  }
  if (/^(set|delete)$/.test(owner) && (frame.place === "blocks" || frame.place === "quads")) return open("quads");
  if (frame.place === "quads" || frame.place === "schema") return open(frame.place);
  if (frame.place !== "top")
    return open(owner === "query" && frame.owner === "upsert" ? "blocks" : owner === "mutation" ? "blocks" : "body");
  const start = before.findLast((t) => t.place === "top" && (t.role === "keyword" || t.text === "}"))?.text.toLowerCase();
  return open(start === "fragment" ? "body" : start === "schema" ? "schema" : "blocks");
}

function roleOf(token: Token, frame: Frame, text: string): Role {
  const next = /^\s*(\bas\b|[:({@]|)/.exec(text.slice(token.to, token.to + 40))?.[1];
  const word = token.text.toLowerCase();
  switch (frame.place) {
    case "top":
      return /^(query|fragment|schema|upsert|mutation)$/.test(word) ? "keyword" : "block";
    case "blocks":
      return /^(as|var|shortest|set|delete|query|mutation)$/.test(word) ? "keyword" : "block";
    case "options":
      if (next === ":") return "keyword";
      if (frame.key === "func" || (word === "score" && next === "(")) return "function";
      return /^order(asc|desc)$/.test(frame.key) && next !== "(" ? "predicate" : "";
    case "filter":
      return /^(and|or|not)$/.test(word) ? "keyword" : "function";
    case "arguments":
      if (frame.owner === "type") return "type";
      if (next === "(") return "function";
      if (Object.hasOwn(algorithms, frame.owner)) return next === ":" ? "keyword" : frame.key ? "" : "predicate";
      return frame.argument === 0 && functionsWithPredicate.has(frame.owner) && word !== "uid" ? "predicate" : "";
    case "group":
      return next === "(" ? "function" : "predicate";
    case "body":
      if (next === ":" || next === "as") return "alias";
      if (word === "as") return "keyword";
      if (next === "(" && (functionsWithPredicate.has(word) || functionsWithoutPredicate.has(word))) return "function";
      return word === "uid" ? "keyword" : "predicate";
    default:
      return "";
  }
}

/** bareName returns a name without brackets and tilde, as it is in the schema. */
export const bareName = (text: string) => text.replace(/^[<~]+|>$/g, "");

/** Parameter is a variable that a query declares. */
export interface Parameter {
  name: string; // with "$"
  type: string;
  initial: string;
  required: boolean;
}

/** parametersOf returns the variables that the query declares. */
export function parametersOf(text: string): Parameter[] {
  const declared = /^[^{]*?\bquery\b[^({]*\(([^)]*)\)/s.exec(text.replace(/#[^\n]*/g, ""))?.[1] ?? "";
  return [...declared.matchAll(/(\$\w+)\s*:\s*(\w+)(!?)\s*(?:=\s*("(?:[^"\\]|\\.)*"|[^\s,]+))?/g)].map(([, name, type, mark, initial]) => ({
    name: name!,
    type: type!,
    required: mark === "!",
    initial: initial?.startsWith('"') ? JSON.parse(initial) : (initial ?? ""),
  }));
}

/** isMutation reports whether a text changes data. */
export const isMutation = (text: string) => /^\s*(upsert\b|mutation\b|\{\s*(set|delete)\s*\{)/.test(text.replace(/#[^\n]*/g, ""));

/** titleOf returns a short name for a text: its first comment, its own name, or its first block. */
export function titleOf(text: string): string {
  const comment = /^\s*#\s*(\S[^\n]*)/.exec(text)?.[1];
  if (comment) return comment.trim();
  if (isMutation(text)) return "Change";
  const name = /\bquery\s+(\w+)/.exec(text)?.[1];
  if (name && name.length > 1) return name;
  const block = read(text).tokens.find((t) => t.place === "blocks" && t.role === "block")?.text;
  if (block && block.length > 1) return block;
  return /\bfunc\s*:\s*(\w+\([^)]*\))/.exec(text)?.[1] ?? name ?? block ?? "Untitled"; // most queries are called q
}
