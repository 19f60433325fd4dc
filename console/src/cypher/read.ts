// Understands the text of Cypher statements. Only the server parses them.

export interface Token {
  kind: "word" | "name" | "string" | "number" | "parameter" | "comment" | "symbol"; // a name is in backticks
  text: string;
  from: number;
  to: number;
}

export const keywords: ReadonlySet<string> = new Set(
  `MATCH RETURN WHERE WITH OPTIONAL UNWIND ORDER BY LIMIT SKIP AS AND OR NOT XOR IN IS NULL TRUE FALSE DISTINCT DESC ASC DESCENDING
  ASCENDING STARTS ENDS CONTAINS CASE WHEN THEN ELSE END CALL YIELD UNION ALL ANY EXISTS COUNT COLLECT SHORTEST EXPLAIN PROFILE SHOW
  FUNCTIONS PROCEDURES CREATE MERGE SET REMOVE DELETE DETACH FOREACH`.split(/\s+/),
);

const patterns: [Token["kind"], RegExp][] = [
  ["comment", /\/\/.*|\/\*[^]*?(?:\*\/|$)/],
  ["string", /"(?:[^"\\]|\\[^])*"?|'(?:[^'\\]|\\[^])*'?/],
  ["name", /(?:`[^`]*`?)+/],
  ["parameter", /\$(?:(?:`[^`]*`?)+|[\p{L}\p{N}_]*)/u],
  ["word", /[\p{L}_][\p{L}\p{N}\p{M}_]*/u],
  ["number", /\d\w*(?:\.\d\w*)?/],
  ["symbol", /\S/],
];
const token = new RegExp(patterns.map(([, pattern]) => `(${pattern.source})`).join("|"), "gu");

/** tokensOf returns the words and symbols of a text, and its comments. */
export const tokensOf = (text: string): Token[] =>
  [...text.matchAll(token)].map((m) => ({
    kind: patterns[m.findIndex((group, i) => i > 0 && group !== undefined) - 1]![0],
    text: m[0],
    from: m.index,
    to: m.index + m[0].length,
  }));

const dqlStarts = ["query", "schema", "fragment", "upsert", "mutation"];

/** isCypher reports whether a text is meant as Cypher and not as DQL, even if its first word is incomplete or misspelled. */
export function isCypher(text: string): boolean {
  if (/^\s*\/[/*]/.test(text)) return true;
  const word = /^\s*([a-z]+)/i.exec(text)?.[1];
  if (!word || dqlStarts.some((start) => start.startsWith(word))) return false;
  return keywords.has(word.toUpperCase()) || !/^[^(]*\{|\(\s*func\s*:/.test(text);
}

/** isExplained reports whether a statement asks only for its plan. */
export const isExplained = (text: string) =>
  tokensOf(text)
    .find((t) => t.kind !== "comment")
    ?.text.toUpperCase() === "EXPLAIN";

/** effectOf tells whether a statement "reads", "writes" in a transaction that can wait for its commit, or "commits" by itself. */
export function effectOf(text: string): "reads" | "writes" | "commits" {
  const code = tokensOf(text)
    .map((t) => (t.kind === "word" || t.kind === "symbol" ? t.text : t.kind === "comment" ? "" : "x"))
    .join(" ");
  if (isExplained(text)) return "reads";
  if (/^\s*(CREATE|DROP) (\w+ )?(INDEX|CONSTRAINT)\b|} IN .*TRANSACTIONS/i.test(code)) return "commits";
  const clause = /(?<![.:] |AS )\b(CREATE|INSERT|MERGE|SET|REMOVE|DELETE) (?!:)|CALL \w+ \. (create|merge|refactor) /i;
  return clause.test(code) ? "writes" : "reads";
}

/** quoteName returns a name as it is written in Cypher. */
export const quoteName = (name: string) => (/^[\p{L}_][\p{L}\p{Nd}_]*$/u.test(name) ? name : `\`${name.replaceAll("`", "``")}\``);

/** bareName returns a name without its backticks. */
export const bareName = (text: string) => text.replace(/^`|`$/g, "").replaceAll("``", "`");

/** parameterNames returns the parameters of a statement, each once and with "$". */
export const parameterNames = (text: string): string[] => [
  ...new Set(tokensOf(text).flatMap((t) => (t.kind === "parameter" && t.text.length > 1 ? [`$${bareName(t.text.slice(1))}`] : []))),
];

/** titleOf returns the comment at the beginning of a statement, or else its beginning. */
export function titleOf(text: string): string {
  return (/^\s*\/\/[ \t]*(\S.*)/.exec(text)?.[1] ?? text.trim().replace(/\s+/g, " ")).slice(0, 60);
}

/** tokenAt returns the place of the word at a line and column of the server, or of the last word before it. */
export function tokenAt(text: string, line: number, column: number): { from: number; to: number } {
  const lines = text.split("\n");
  const before = [...(lines[line - 1] ?? "")].slice(0, column - 1).join(""); // the server counts characters, not units of UTF-16
  const at = lines.slice(0, line - 1).reduce((n, l) => n + l.length + 1, before.length);
  const { from, to } = tokensOf(text).findLast((t) => t.from <= at) ?? { from: 0, to: 1 };
  return { from, to };
}
