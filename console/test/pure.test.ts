// Tests of code that needs no browser.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { edgeOf, graphOf, merge } from "../src/answer/graph.ts";
import { linesOf, withoutUids } from "../src/answer/json.ts";
import { csvOf, tableOf, usualPath } from "../src/answer/table.ts";
import { countsByLine } from "../src/answer/plan.ts";
import { graphOfRows, tableOfRows } from "../src/answer/rows.ts";
import { isCypher } from "../src/cypher/read.ts";
import { check, untaggedSearches } from "../src/dql/check.ts";
import { suggest } from "../src/dql/complete.ts";
import { definitionOf, typeText } from "../src/dql/definition.ts";
import { bareName, isMutation, parametersOf, read, titleOf } from "../src/dql/read.ts";
import { Layout } from "../src/graph/layout.ts";
import type { Schema } from "../src/server/schema.ts";
import { measuresOf, weightsOf } from "../src/answer/sizes.ts";

/** words returns the words of a text with a role. */
const words = (text: string, role: string) =>
  read(text)
    .tokens.filter((t) => t.role === role)
    .map((t) => t.text);

test("read knows what each word of a query means", () => {
  const text = `query since($from: string!, $n: int = 10) {
    old as var(func: ge(initial_release_date, $from), orderdesc: name@en) @filter(has(<größe>) and not type(Film)) { year as date }
    q(func: uid(old), first: $n) { key: ~director.film (orderasc: title) { count(starring) val(year) ...names uid } }
  }
  fragment names { name@en }`;
  assert.deepEqual(words(text, "predicate").map(bareName), [
    "initial_release_date",
    "name",
    "größe",
    "date",
    "director.film",
    "title",
    "starring",
    "name",
  ]);
  assert.deepEqual(words(text, "function"), ["ge", "has", "type", "uid", "count", "val"]);
  assert.deepEqual(words(text, "type"), ["Film"]);
  assert.deepEqual(words(text, "alias"), ["year", "key"]);
});

test("read understands all examples of the documentation", () => {
  const page = ["dql", "schema-and-mutations"].map((name) => readFileSync(`../docs/${name}.md`, "utf8")).join("");
  const examples = [...page.matchAll(/^```dql(?: --.*)?\n([\s\S]*?)^```/gm)].map((m) => m[1]!);
  assert.ok(examples.length > 30);
  const known = new Set([...page.matchAll(/^<?([\w.]+)>?: (?:\[?\w+\]?|float32vector)\b.*\.$/gm)].map((m) => m[1]!));
  for (const name of ["name", "initial_release_date", "directed_by", "director.film", "dgraph.type"]) known.add(name);
  const wrong = examples.flatMap((text) => {
    const unknown = words(text, "predicate")
      .map(bareName)
      .filter((name) => !known.has(name));
    return unknown.length > 0 || read(text).frames.length !== 1 ? [`${unknown} in ${text}`] : [];
  });
  assert.deepEqual(wrong, []);
});

test("the parameters of a query have types and initial values", () => {
  assert.deepEqual(parametersOf('query q($a: string = "x, y", $b: int = 3, $c: bool!) { q(func: eq(name, $a)) { uid } }'), [
    { name: "$a", type: "string", initial: "x, y", required: false },
    { name: "$b", type: "int", initial: "3", required: false },
    { name: "$c", type: "bool", initial: "", required: true },
  ]);
});

test("titles and kinds of texts", () => {
  assert.equal(titleOf("# Who?\n{ q(func: uid(1)) { uid } }"), "Who?");
  assert.equal(titleOf("{ films(func: uid(1)) { uid } }"), "films");
  assert.equal(titleOf("{ q(func: has(name), first: 3) { uid } }"), "has(name)");
  assert.equal(isMutation('# x\n{ set { <1> <name> "a" . } }'), true);
  assert.equal(isMutation("{ set(func: uid(1)) { uid } }"), false);
});

const answer = {
  director: [
    {
      uid: "0x1",
      name: "Ada",
      films: [
        { uid: "0x2", name: "A, b", year: 1950 },
        { uid: "0x3", name: "C", "~films": [{ uid: "0x1", name: "Ada" }] },
      ],
    },
  ],
};

test("a result becomes a table", () => {
  assert.deepEqual(usualPath(answer), ["director", "films"]);
  const table = tableOf(answer, ["director", "films"], false, (n) => String(n.name));
  assert.equal(csvOf(table), 'name,year,~films\n"A, b",1950,\nC,,Ada');
  assert.equal(table.columns[1]!.isNumber, true);
});

test("a result becomes a graph, in which inverse edges are one line", () => {
  const graph = graphOf(answer, (n) => String(n.name));
  assert.deepEqual([...graph.nodes.keys()].sort(), ["0x1", "0x2", "0x3"]);
  assert.deepEqual(
    [...graph.edges.values()],
    [
      { from: "0x1", to: "0x2", name: "films" },
      { from: "0x1", to: "0x3", name: "films" },
    ],
  );
  assert.equal(merge(graph, [], [edgeOf("0x2", "directed_by", "0x1")]).edges.size, 2);
});

test("JSON is folded by line", () => {
  const value = withoutUids(answer);
  assert.doesNotMatch(JSON.stringify(value), /uid/);
  const all = linesOf(value, new Set());
  assert.equal(JSON.stringify(JSON.parse(all.map((l) => (l.key ? `"${l.key}":` : "") + l.text).join(""))), JSON.stringify(value));
  assert.equal(linesOf(value, new Set(["/director"])).length, 3);
});

const schema: Schema = {
  predicates: [
    { predicate: "name", type: "string", lang: true, index: true, tokenizer: ["term", "exact"] },
    { predicate: "date", type: "datetime", index: true, tokenizer: ["year"] },
    { predicate: "films", type: "uid", list: true, reverse: true, count: true },
  ],
  types: [{ name: "Film", fields: [] }],
};
const labels = (text: string) => suggest(text, text.length, schema)?.suggestions.map((s) => s.label);

test("suggestions fit their place", () => {
  assert.deepEqual(labels("{ q(func: allofterms("), ["name"]);
  assert.deepEqual(labels("{ q(func: ge("), ["name", "date"]);
  assert.deepEqual(labels("{ q(func: type("), ["Film"]);
  assert.deepEqual(labels("{ q(func: has(fi"), ["films", "~films"]);
  assert.ok(labels("{ q(func: ")!.includes("eq"));
  assert.ok(labels("{ q(func: has(name)) { ")!.includes("name"));
  assert.ok(labels("{ q(func: has(name)) @")!.includes("@filter"));
  assert.ok(labels("{ q(func: has(name)) { name@")!.includes("@en"));
  assert.deepEqual(labels("{ q(func: has(name), orderasc: d"), ["date"]);
  assert.equal(labels('{ q(func: eq(name, "na'), undefined);
  assert.deepEqual(labels("query q($who: string) { q(func: eq(name, $"), ["$who"]);
});

test("algorithms have their edges and options, and predicates can have their names", () => {
  assert.deepEqual(labels("{ q(func: page"), ["pagerank"]);
  assert.deepEqual(labels("{ q(func: has(name)) @filter(page"), []);
  assert.deepEqual(labels("{ q(func: pagerank("), ["films"]);
  assert.deepEqual(labels("{ q(func: betweenness(films, "), ["nodes", "directed", "samples", "films"]);
  assert.deepEqual(labels("{ q(func: louvain(films, nodes: type("), ["Film"]);
  const text = "{ q(func: pagerank(films, flms, weight: w, nodes: has(name))) @groupby(score()) { count(uid) } }";
  assert.deepEqual(
    check(text, schema).map((m) => m.message),
    ["The schema has no predicate flms. Did you mean films?"],
  );
  assert.match(check("{ q(func: has(name)) { triangles (first: 1) } }", schema)[0]!.message, /no predicate triangles/);
});

test("check finds unknown predicates and missing indexes", () => {
  assert.deepEqual(
    check("{ q(func: eq(nme, 1)) { films { name@en } } }", schema).map((m) => m.message),
    ["The schema has no predicate nme. Did you mean name?"],
  );
  assert.match(check("{ q(func: regexp(name, /a/)) { uid } }", schema)[0]!.message, /needs an index on name: trigram/);
  assert.deepEqual(check("{ q(func: has(name)) @filter(regexp(name, /a/)) { uid } }", schema), []);
});

test("each line of a query has its number of results", () => {
  const cost = { rows: 9, lists: 1, cache_hits: 0, rounds: 1, time_ns: 1 };
  const name = { name: "name", operation: "", line: 5, column: 3, cost };
  const plan = [
    {
      name: "director",
      operation: "",
      line: 1,
      column: 3,
      cost,
      steps: [{ name: "films", operation: "", filter: "x", line: 2, column: 5, cost, steps: [name] }, name],
    },
  ];
  assert.deepEqual(
    [...countsByLine(plan, answer)],
    [
      [1, 1],
      [2, 2],
      [5, 3],
    ],
  );
});

test("a saved table has no formulas, and keeps all digits", () => {
  const rows = [
    ["=1+1", 9007199254740993n],
    ["one\rtwo", -5],
  ];
  const columns = ["@a", "n"].map((name) => ({ name, isNumber: false }));
  assert.equal(csvOf({ columns, rows }), `'@a,n\n'=1+1,9007199254740993\n"one\rtwo",-5`);
});

test("a cell has the values that the query requests at an edge", () => {
  assert.deepEqual(tableOf(answer, ["director"], false, String).rows, [["Ada", "A, b (1950), C (Ada)"]]);
  assert.deepEqual(tableOf({ q: [{ films: [{ count: 7 }], boss: { uid: "0x1" } }] }, ["q"], false, String).rows, [[7, "0x1"]]);
});

test("a search without a language is noticed", () => {
  assert.deepEqual(untaggedSearches('{ q(func: anyofterms(name, "a")) { uid } }', schema), ["name"]);
  assert.deepEqual(untaggedSearches('{ q(func: eq(name@en, "a")) @filter(has(name) and eq(date, 1)) { name } }', schema), []);
});

test("the separate parts of a graph do not overlap", () => {
  for (const sizes of [
    [1, 1],
    [5, 3, 1],
    [300, 2, 40, 1, ...Array.from({ length: 200 }, (_, i) => 1 + (i % 7))],
  ]) {
    const nodes = sizes.flatMap((size, group) => Array.from({ length: size }, (_, i) => ({ id: `${group} ${i}`, label: "", group, i })));
    const edges = nodes.filter((n) => n.i > 0).map((n) => ({ from: `${n.group} ${Math.floor(n.i / 3)}`, to: n.id, name: "e" }));
    const layout = new Layout();
    layout.set(nodes, edges);
    layout.step(Infinity);
    const ranges = (axis: "x" | "y") =>
      sizes
        .map((_, group) => layout.nodes.filter((n) => n.group === group).map((n) => n[axis]))
        .map((v) => [Math.min(...v), Math.max(...v)]);
    const axes = [ranges("x"), ranges("y")];
    for (const a of sizes.keys())
      for (let b = 0; b < a; b++)
        assert.ok(
          axes.some((r) => r[a]![0]! > r[b]![1]! + 40 || r[b]![0]! > r[a]![1]! + 40),
          `parts ${a} and ${b}`,
        );
  }
});

test("a rewritten definition keeps its directives", () => {
  assert.equal(definitionOf({ predicate: "p", type: "uid", list: true, owns: true, crdt: "orset" }), "p: [uid] @owns @crdt(orset) .");
  const type = { name: "T", fields: [{ name: "a" }, { name: "b:c" }], unique: [["a", "b:c"], ["a"]] };
  assert.equal(typeText(type), "type T @unique(a, <b:c>) @unique(a) {\n  a\n  <b:c>\n}");
});

test("the language of a query is known from its beginning", () => {
  for (const text of ["ma", "MATCH (n {a: 1})", " // a\n", "return {a: 1}", "MTACH (n)"]) assert.ok(isCypher(text), text);
  for (const text of ["", "{ q(func: has(a)) { a } }", "# match\n{", "que", "schema {}", "qurey q($a: int) { q(func: uid($a))", "upsert {"])
    assert.ok(!isCypher(text), text);
});

test("a map in the rows of Cypher is never taken for a node", () => {
  const node = { $type: "node", id: "0x1", labels: ["A b"], properties: { n: "it's" } };
  const edge = { $type: "relationship", type: "T", start: "0x2", end: "0x1", properties: {} };
  const rows = { columns: ["a", "b"], rows: [[{ $type: "map", value: { $type: "node", id: "0x9" } }, [{ node, edge }]]] };
  assert.deepEqual([...graphOfRows(rows, () => "").nodes.keys()], ["0x1", "0x2"]);
  assert.deepEqual(tableOfRows(rows).rows, [["{`$type`: 'node', id: '0x9'}", "[{node: (:`A b` {n: 'it\\'s'}), edge: [:T]}]"]]);
});

test("the numbers of a result give its nodes weights from 0 to 1", () => {
  const nodes = [{ uid: "0x1", score: -2 }, { uid: "0x2", score: 6, age: 1 }, { uid: "0x3", score: 0 }, { uid: "0x4" }];
  const graph = graphOf({ q: nodes }, String);
  assert.deepEqual(measuresOf(graph), ["age", "score"]);
  assert.deepEqual([...weightsOf(graph, "score").values()], [0, 1, 0.25, 0]);
});
