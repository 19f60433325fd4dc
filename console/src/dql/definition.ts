// Writes definitions of the schema.
import type { Predicate, Type } from "../server/schema.ts";

export const valueTypes = ["string", "int", "float", "bigfloat", "bool", "datetime", "geo", "password", "float32vector", "default", "uid"];

/** tokenizersOf returns the indexes that a type can have. */
export function tokenizersOf(type: string): string[] {
  const texts = ["exact", "hash", "term", "fulltext", "search", "trigram", "ngram", "sha256"];
  const own: Record<string, string[]> = { string: texts, default: texts, datetime: ["year", "month", "day", "hour"] };
  return own[type] ?? (["int", "float", "bigfloat", "bool", "geo"].includes(type) ? [type] : []);
}

/** quoteName returns a name as it is written in a schema. */
const quoteName = (name: string) => (/^[\w.-]+$/.test(name) ? name : `<${name}>`);

/** definitionOf returns the line of the schema that defines a predicate. */
export function definitionOf(p: Predicate): string {
  const directives = [
    p.tokenizer?.length ? `@index(${p.tokenizer.join(", ")})` : "",
    p.reverse && "@reverse",
    p.count && "@count",
    p.lang && "@lang",
    p.unique ? "@unique" : p.upsert && "@upsert",
    p.no_conflict && "@noconflict",
    p.owns && "@owns",
    p.crdt && `@crdt(${p.crdt})`,
  ].filter(Boolean);
  return `${quoteName(p.predicate)}: ${p.list ? `[${p.type}]` : p.type} ${directives.map((d) => `${d} `).join("")}.`;
}

/** typeText returns the text that defines a type. */
export function typeText(t: Type): string {
  const unique = (t.unique ?? []).map((fields) => `@unique(${fields.map(quoteName).join(", ")}) `).join("");
  return `type ${quoteName(t.name)} ${unique}{\n${t.fields.map((f) => `  ${quoteName(f.name)}\n`).join("")}}`;
}
