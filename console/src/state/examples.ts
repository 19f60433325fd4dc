// Queries that fit the schema of the database, for those who do not know yet what to ask.
import { quoteName as quoteCypher } from "../cypher/read.ts";
import { fieldOf, nameFields } from "../server/find.ts";
import { type Schema, labelPredicates, predicates, quoteName } from "../server/schema.ts";

export interface Example {
  title: string;
  text: string;
}

/** examplesOf returns up to three queries in DQL, and one in Cypher. */
export function examplesOf(schema: Schema): Example[] {
  const name = nameFields();
  const edges = schema.predicates.filter((p) => p.type === "uid");
  const most = edges.findLast((p) => p.count && p.list) ?? edges[0];
  const date = schema.predicates.find((p) => p.type === "datetime");
  const text = schema.predicates.find((p) => p.tokenizer?.includes("term"));
  const examples: Example[] = [];
  const add = (title: string, body: string) => examples.push({ title, text: `# ${title}\n{\n${body}\n}\n` });
  if (most) {
    const edge = quoteName(most.predicate);
    add(
      `Which nodes have the most ${most.predicate}?`,
      `  var(func: has(${edge})) { n as count(${edge}) }
  most(func: uid(n), orderdesc: val(n), first: 3) {
    ${name}
    count(${edge})
    ${edge} (first: 20) { ${name} }
  }`,
    );
  }
  if (date) {
    const field = quoteName(date.predicate);
    add(
      `What has the latest ${date.predicate}?`,
      `  latest(func: has(${field}), orderdesc: ${field}, first: 10) {
    ${name}
    ${field}
  }`,
    );
  }
  if (text) {
    const field = quoteName(text.predicate);
    add(
      `Search the words of ${text.predicate}`,
      `  found(func: anyofterms(${field}${text.lang ? "@." : ""}, "moon star"), first: 20) {
    ${name}
  }`,
    );
  }
  if (examples.length === 0 && schema.predicates[0]) {
    const { predicate } = schema.predicates[0];
    examples.push({ title: `Ten nodes with ${predicate}`, text: sampleOf(predicate) });
  }
  if (most) {
    const title = `Follow ${most.predicate} with Cypher`;
    examples.push({ title, text: `// ${title}\nMATCH path = ()-[:${quoteCypher(most.predicate)}]->()\nRETURN path\nLIMIT 25\n` });
  }
  return examples;
}

/** sampleOf returns a query for some nodes with a predicate. */
export function sampleOf(name: string): string {
  const isEdge = predicates.value.get(name)?.type === "uid";
  const field = isEdge ? `${quoteName(name)} (first: 10) { ${nameFields()} }` : fieldOf(name);
  const label = labelPredicates.value[0] === name ? "uid" : nameFields();
  return `# Ten nodes with ${name}\n{\n  nodes(func: has(${quoteName(name)}), first: 10) {\n    ${label}\n    ${field}\n  }\n}\n`;
}
