import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import type { Browser } from "playwright-core";
import { Visitor, phone, post, startBrowser } from "./browser.ts";

let browser: Browser;
before(async () => {
  browser = await startBrowser();
});
after(() => browser.close());

test("the schema page tells what an index costs, builds it, and refuses what does not fit", async () => {
  const visitor = await Visitor.open(browser, "#schema");
  const { page } = visitor;
  await page.getByRole("button", { name: "New predicate" }).click();
  await page.getByRole("textbox", { name: "Name", exact: true }).fill("country");
  await page.getByRole("checkbox", { name: "exact" }).check();
  await page.getByText("This takes effect immediately.").waitFor();
  await page.getByRole("button", { name: "Apply" }).click();
  await page.getByRole("button", { name: "initial_release_date", exact: true }).click();
  await page.getByRole("checkbox", { name: "month" }).check();
  await page.getByText(/Reads 1,\d\d\d values to build month, in .*Queries and changes continue\./).waitFor();
  await visitor.check("schema");
  await page.getByRole("button", { name: "Apply" }).click();
  await page.getByRole("cell", { name: "month", exact: true }).waitFor();
  await page.getByRole("button", { name: "name", exact: true }).click();
  await page.getByRole("combobox", { name: "Type" }).selectOption("int");
  await page.getByRole("link", { name: "Show the node" }).waitFor();
  assert.ok(await page.getByRole("button", { name: "Apply" }).isDisabled());
  await page.getByRole("button", { name: "Close" }).click();
  await page.getByRole("button", { name: "country" }).click();
  await page.getByRole("button", { name: "Drop…" }).click();
  await page.getByRole("textbox", { name: /Type country to delete it/ }).fill("country");
  await page.getByRole("button", { name: "Drop it with all data" }).click();
  await page.getByRole("button", { name: "country" }).waitFor({ state: "detached" });
  await visitor.close();
});

test("a node is edited in one transaction, and a conflict shows both values", async () => {
  const visitor = await Visitor.open(browser, "#data?type=Film");
  const { page } = visitor;
  await page.getByRole("textbox", { name: /^name@en/ }).fill("A Film for Tests");
  await page.getByRole("combobox", { name: "Add to directed_by" }).fill("Christine Shin");
  await page.getByRole("option", { name: /Christine Shin/ }).click();
  await page.getByRole("button", { name: "Save 3 changes" }).click();
  await page.getByRole("heading", { name: "A Film for Tests" }).waitFor();
  const uid = new URL(page.url()).hash.replace("#data?node=", "");
  await visitor.check("data");
  const facts = ['<initial_release_date> "2001-01-01"', "<starring> <0x1>", '<dgraph.type> "Tested"'].map((f) => `<${uid}> ${f} .`);
  await post("mutate?commitNow=true", "application/rdf", `{ set {\n${facts.join("\n")}\n} }`);
  await page.getByRole("textbox", { name: /^initial_release_date/ }).fill("2002-02-02");
  await page.getByRole("button", { name: "Remove Christine Shin" }).click();
  await page.getByRole("button", { name: "Save 2 changes" }).click();
  await page.getByText("Now: 2001-01-01").waitFor();
  await page.getByRole("button", { name: "Save 2 changes" }).click();
  await page.getByText(`Saved ${uid}.`).waitFor();
  const query = `{ q(func: uid(${uid})) { initial_release_date starring { uid } directed_by { uid } dgraph.type } }`;
  assert.deepEqual(await post("query", "application/dql", query), {
    q: [{ initial_release_date: "2002-02-02T00:00:00Z", starring: [{ uid: "0x1" }], "dgraph.type": ["Tested", "Film"] }],
  });
  page.once("dialog", (dialog) => void dialog.accept());
  await page.getByRole("button", { name: "Delete…" }).click();
  await page.getByText(`Deleted ${uid}.`).waitFor();
  await visitor.close();
});

test("texts with several lines stay whole when they are edited", async () => {
  await post("alter", "application/dql", "test.text: string .\ntest.texts: [string] .");
  const node = { uid: "_:n", "test.text": "one\ntwo", "test.texts": ["a\nb", "c"] };
  const { uids } = (await post("mutate?commitNow=true", "application/json", JSON.stringify({ set: node }))) as {
    uids: { n: string };
  };
  const visitor = await Visitor.open(browser, `#data?node=${uids.n}`);
  const { page } = visitor;
  await page.getByRole("textbox", { name: /^test.text string/ }).press("Control+End");
  await page.keyboard.type("!");
  const texts = page.getByRole("group", { name: "test.texts" }).getByRole("textbox");
  await texts.nth((await texts.first().inputValue()) === "c" ? 0 : 1).fill("d");
  await texts.last().fill("e\nf");
  await visitor.check("texts");
  await page.getByRole("button", { name: "Save 2 changes" }).click();
  await page.getByText(`Saved ${uids.n}.`).waitFor();
  const query = `{ q(func: uid(${uids.n})) { test.text test.texts } }`;
  const { q } = (await post("query", "application/dql", query)) as { q: { [name: string]: unknown }[] };
  assert.equal(q[0]!["test.text"], "one\ntwo!");
  assert.deepEqual((q[0]!["test.texts"] as string[]).sort(), ["a\nb", "d", "e\nf"]);
  for (const name of ["test.text", "test.texts"]) await post("alter", "application/json", `{"dropAttr": "${name}"}`);
  await visitor.close();
});

test("a file is imported with the same nodes in all requests, and wrong lines are skipped", async () => {
  const visitor = await Visitor.open(browser, "#data");
  const { page } = visitor;
  const lines = Array.from({ length: 1500 }, (_, i) => `_:p${i} <nick> "person ${i}" .\n_:p${i} <knows> _:p0 .`);
  lines.splice(700, 0, '_:p0 <initial_release_date> "never" .');
  await page.getByLabel("File").setInputFiles({ name: "people.rdf", mimeType: "text/plain", buffer: Buffer.from(lines.join("\n")) });
  await page.getByText("knows: [uid] . nick: default .").waitFor();
  await page.getByRole("button", { name: "Import", exact: true }).click();
  await page.getByText("3,000 facts imported").waitFor();
  await page.getByText(/1 skipped. The first: .*never/).waitFor();
  await visitor.check("import");
  const known = await page.evaluate(async () => {
    const body = "{ q(func: has(knows)) { knows { nick } } }";
    const response = await fetch("/query", { method: "POST", headers: { "Content-Type": "application/dql" }, body });
    const { data } = (await response.json()) as { data: { q: { knows: { nick: string }[] }[] } };
    return { people: data.q.length, of: [...new Set(data.q.flatMap((p) => p.knows.map((k) => k.nick)))] };
  });
  assert.deepEqual(known, { people: 1500, of: ["person 0"] });
  await page.evaluate(() =>
    Promise.all(["nick", "knows"].map((name) => fetch("/alter", { method: "POST", body: JSON.stringify({ dropAttr: name }) }))),
  );
  await visitor.close();
});

test("an import creates each node once, also if responses are lost", async () => {
  const shape = { type: "Point", coordinates: [1, 2] };
  const files = {
    "parts.csv": "test.part\nbolt\nnut",
    "parts.json": JSON.stringify([
      {
        "test.part": "pump",
        "test.has": [
          { "test.part": "valve", "test.at": shape },
          { uid: "_:n", "test.part": "pipe" },
        ],
      },
    ]),
    "parts.rdf": '_:a <test.part> "tank" .\n_:a <test.has> _:b .\n_:b <test.part> "lid" .',
  };
  const visitor = await Visitor.open(browser, "#data");
  const { page, context } = visitor;
  await context.route(/\/import\?.*dryRun=false/, async (route) => {
    const { name } = Object.fromEntries(new URL(route.request().url()).searchParams);
    await route.fetch({ postData: files[name as keyof typeof files] }); // the server executes the request
    return route.abort();
  });
  for (const [name, text] of Object.entries(files)) {
    await page.getByLabel("File").setInputFiles({ name, mimeType: "text/plain", buffer: Buffer.from(text) });
    await page.getByRole("button", { name: "Import", exact: true }).click();
    await page.getByText("A part of the file may be loaded").waitFor();
    await page.getByRole("button", { name: "Import another file" }).click();
  }
  visitor.expect(/ERR_FAILED/); // the browser itself writes this
  await visitor.close();
  const query = "{ q(func: has(test.part), orderasc: test.part) { test.part test.at test.has (orderasc: test.part) { test.part } } }";
  assert.deepEqual(await post("query", "application/dql", query), {
    q: [
      { "test.part": "bolt" },
      { "test.part": "lid" },
      { "test.part": "nut" },
      { "test.part": "pipe" },
      { "test.part": "pump", "test.has": [{ "test.part": "pipe" }, { "test.part": "valve" }] },
      { "test.part": "tank", "test.has": [{ "test.part": "lid" }] },
      { "test.part": "valve", "test.at": shape },
    ],
  });
  await post("alter", "application/json", '{"dropOp": "TYPE", "dropValue": "parts"}');
  for (const name of ["test.part", "test.has", "test.at"]) await post("alter", "application/json", `{"dropAttr": "${name}"}`);
});

test("an import shows the sheets of a workbook, and names edges by a column", async () => {
  const visitor = await Visitor.open(browser, "#data");
  const { page } = visitor;
  await page.getByLabel("File").setInputFiles("../load/live/testdata/produced/openpyxl.xlsx");
  await page.getByText("openpyxl.xlsx/knows: table in a workbook: edges knows from openpyxl/People to openpyxl/People").waitFor();
  await page.getByLabel("File").setInputFiles("../load/live/testdata/produced/duckdb-edges.parquet");
  await page.getByText("facet type: string").waitFor();
  await page.getByLabel("Name each edge by its type").check();
  await page.getByLabel("New predicates").filter({ hasText: "KNOWS: [uid]" }).waitFor();
  await visitor.close();
});

test("the cluster page shows nodes, tablets and live charts", async () => {
  const visitor = await Visitor.open(browser, "#cluster");
  const { page } = visitor;
  await page.getByText("All nodes respond").waitFor();
  await page.getByRole("cell", { name: "director.film" }).waitFor();
  await page.getByRole("button", { name: "Add a node…" }).click();
  await page.getByText("dragg alpha --zero").waitFor();
  await page
    .locator("figcaption")
    .filter({ hasText: /^Queries \d/ })
    .waitFor();
  await visitor.check("cluster");
  await page.setViewportSize(phone);
  await visitor.check("phone-cluster");
  await visitor.close();
});
