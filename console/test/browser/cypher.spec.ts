import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import type { Browser } from "playwright-core";
import { Visitor, startBrowser } from "./browser.ts";

let browser: Browser;
before(async () => {
  browser = await startBrowser();
});
after(() => browser.close());

test("Cypher is completed and run, and gives a graph, a table, a plan or a marked error", async () => {
  const visitor = await Visitor.open(browser);
  const { page } = visitor;
  const write = async (text: string) => {
    await page.locator(".cm-content").focus();
    await page.keyboard.press("Control+a");
    await page.keyboard.insertText(text);
  };
  const choose = async (typed: string, name: RegExp) => {
    await page.keyboard.type(typed);
    await page.getByRole("option", { name }).click();
  };
  await page.getByRole("button", { name: "with Cypher" }).waitFor();
  const lists = ["FUNCTIONS", "PROCEDURES"].map((name) => page.waitForResponse((r) => r.request().postData()?.includes(name) ?? false));
  await write("MATCH path = (d)-[");
  for (const list of lists) await (await list).finished();
  await choose(":dir", /^director\.film/);
  await page.keyboard.insertText("]->(f");
  await choose(":", /^Film/);
  await page.keyboard.insertText(")\nWHERE d");
  await page.keyboard.type(".");
  await page.getByRole("option", { name: /^name@en/ }).waitFor();
  await visitor.picture("cypher-words");
  await choose("", /^name@en/);
  await page.keyboard.insertText(" = $who // a director\nRETURN f.`name@en` AS film, 9007199254740993 AS big, 2.0 AS float, path, ");
  await choose("toUp", /^toUpper/);
  await page.keyboard.insertText("'a'");
  await page.getByRole("textbox", { name: "$who" }).fill("Akira Kurosawa");
  await page.keyboard.press("Control+Enter");
  await page.getByRole("option", { name: /Yojimbo/ }).waitFor({ state: "attached" });
  await visitor.picture("cypher-graph");
  await page.getByRole("tab", { name: "Table" }).click();
  for (const name of ["9007199254740993", "2.0"]) await page.getByRole("cell", { name, exact: true }).first().waitFor();
  await visitor.picture("cypher-table");
  await page.getByRole("tab", { name: "JSON" }).click();
  await page.getByText("2.0,", { exact: true }).first().waitFor();
  await visitor.picture("cypher-json");
  await page.getByRole("tab", { name: "Plan" }).click();
  await page.getByRole("columnheader", { name: "Lists read" }).waitFor();
  await visitor.picture("cypher-plan");

  await write("MATCH (f:Film)\nRETURN '🎬' + flim.name");
  await page.keyboard.press("Control+Enter");
  await page.getByRole("button", { name: "Go to line 2" }).waitFor();
  assert.equal(await page.locator(".cm-lintRange-error").innerText(), "flim");
  await visitor.picture("cypher-error");

  await write("CREATE (n:Note {text: 'draft'}) RETURN n");
  for (const [button, message] of [
    ["Discard", "Nothing was changed."],
    ["Change data", "Saved."],
  ] as const) {
    await page.getByRole("button", { name: /^Preview/ }).click();
    await page.getByText("nodes created: 1").waitFor();
    await visitor.picture("cypher-write");
    await page.getByRole("button", { name: button }).click();
    await page.getByText(message).waitFor();
  }
  await write("MATCH (n:Note) CALL (n) { DELETE n } IN TRANSACTIONS");
  await page.keyboard.press("Control+Enter");
  await page.getByText("Saved (nodes deleted: 1).").waitFor();
  await visitor.close();
});
