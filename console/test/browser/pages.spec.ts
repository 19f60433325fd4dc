import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import type { Browser } from "playwright-core";
import { Visitor, phone, startBrowser } from "./browser.ts";

let browser: Browser;
before(async () => {
  browser = await startBrowser();
});
after(() => browser.close());

test("a query is written and run with keys only", async () => {
  const visitor = await Visitor.open(browser);
  const { page } = visitor;
  await page.getByRole("button", { name: "Which nodes have the most" }).waitFor();
  await visitor.check("start");
  await page.locator(".cm-content").focus();
  await page.keyboard.type('{ film(func: eq(name@en, "Oni no uta")) { name@en directed_by { name@en');
  await page.keyboard.press("Control+Enter");
  await page.getByRole("option", { name: /Tetsutaro Murano/ }).waitFor({ state: "attached" });
  await visitor.check("graph");
  await page.getByRole("tab", { name: "Table" }).click();
  await page.getByRole("cell", { name: "Oni no uta" }).waitFor();
  await visitor.check("table");
  await page.getByRole("tab", { name: "JSON" }).click();
  await page.getByText('"Tetsutaro Murano"').waitFor();
  assert.equal(await page.getByText("0x").count(), 0, "the uids that the query did not request");
  await page.reload(); // the text stays
  await page.locator(".cm-content").getByText("Oni no uta").waitFor();
  await visitor.close();
});

test("errors show their place, words are suggested, and changes are shown before they are saved", async () => {
  const visitor = await Visitor.open(browser);
  const { page } = visitor;
  const editor = page.locator(".cm-content");
  const write = async (text: string) => {
    await editor.focus();
    await page.keyboard.press("Control+a");
    await page.keyboard.insertText(text);
  };
  await write('{\n  film(func: eq(name@en, "Oni no uta")) {\n    name@en name@en\n  }\n}');
  await page.keyboard.press("Control+Enter");
  await page.getByRole("alert").filter({ hasText: "name@en not allowed multiple times" }).waitFor();
  await page.getByRole("button", { name: "Go to line 3" }).waitFor();
  await visitor.check("error");
  await write("{ film(func: allofterm");
  await page.keyboard.press("Control+Space");
  await page.getByRole("option", { name: /allofterms/ }).click();
  await page.getByRole("option", { name: /^name/ }).waitFor();
  await page.keyboard.press("Escape");
  await write('{ set { _:you <name> "You"@en . } }');
  await page.keyboard.press("Control+Enter");
  await page.getByText("This changes 1 value or edge of name, and adds 1 node.").waitFor();
  await page.getByRole("button", { name: "Discard" }).click();
  await page.getByText("Nothing was changed.").waitFor();
  await write('query you($who: string = "Nobody At All") { you(func: eq(name@en, $who)) { name@en } }');
  await page.keyboard.press("Control+Enter");
  await page.getByText("Nothing found", { exact: true }).waitFor();
  await page.getByRole("textbox", { name: "$who" }).fill("Oni no uta");
  await page.keyboard.press("Enter");
  await page.getByRole("tab", { name: "Plan" }).click();
  await page.getByText("slowest").waitFor();
  await visitor.check("plan");
  await visitor.close();
});

test("which actors played in films of both directors is answered by clicking", async () => {
  const visitor = await Visitor.open(browser, "#explore");
  const { page } = visitor;
  await page.getByRole("button", { name: /^Film/ }).waitFor();
  await visitor.check("explore-start");
  for (const name of ["Sergio Leone", "John Sturges"]) {
    await page.getByRole("combobox", { name: "Find a node" }).fill(name);
    await page.getByRole("option", { name: new RegExp(name) }).click();
    await page.getByRole("heading", { name }).waitFor();
  }
  await page.getByRole("button", { name: "How is it connected to Sergio Leone?" }).click();
  await page.getByRole("status").filter({ hasText: "Person: Charles Bronson, Clint Eastwood, Eli Wallach, James Coburn" }).waitFor();
  await visitor.check("explore");
  await page.getByRole("button", { name: "Show as query" }).click();
  await page.getByRole("button", { name: "Run" }).click();
  await page.getByRole("listbox", { name: /Graph of 14 nodes/ }).waitFor();
  await visitor.close();
});

test("a number of the result sizes the nodes of its graph", async () => {
  const visitor = await Visitor.open(browser);
  const { page } = visitor;
  await page.locator(".cm-content").press("Control+a");
  await page.keyboard.insertText("{ q(func: has(starring), first: 12) { name@en score: count(starring) directed_by { name@en } } }");
  await page.keyboard.press("Control+Enter");
  await page.getByRole("tab", { name: "Graph", exact: true }).click();
  await page.getByRole("combobox", { name: "Size by" }).selectOption("score");
  await visitor.check("graph-sizes");
  await visitor.close();
});

test("a GraphQL schema is uploaded, and its API described and asked", async () => {
  const visitor = await Visitor.open(browser, "#graphql");
  const { page } = visitor;
  const schema = page.locator('.cm-content[aria-label="GraphQL schema"]');
  await page.getByRole("button", { name: "Propose from the data" }).click();
  await page.getByText("This is a proposal.").waitFor();
  await schema.locator("span", { hasText: /^type$/ }).first().waitFor(); // a highlighted word
  await schema.press("Control+a");
  await page.keyboard.insertText("type Boat { name: String! @id  built: Int @search }");
  await visitor.check("graphql-schema");
  await page.getByRole("button", { name: "Apply" }).click();
  await page.getByText("The API has this schema now.").waitFor();
  await page.getByRole("tab", { name: "Types" }).click();
  await page.getByRole("combobox", { name: "Type" }).selectOption("Mutation");
  await page.getByRole("button", { name: "AddBoatPayload" }).click();
  await page.getByRole("cell", { name: "numUids" }).waitFor();
  await visitor.check("graphql-types");
  const editor = page.locator(".cm-content");
  await editor.focus();
  await page.keyboard.insertText("mutation ($name: String!) { addBoat(input: [{ name: $name }]) { boat { na");
  await page.keyboard.press("Control+Space");
  await page.getByRole("option", { name: /^name/ }).click();
  await page.keyboard.insertText(" } } }");
  await page.getByRole("textbox", { name: "Variables" }).fill('{"name": "Aurora"}');
  await page.getByRole("button", { name: /^Run/ }).click();
  await page.getByText('"Aurora"').waitFor();
  await visitor.check("graphql");
  await visitor.close();
});

test("films are shown with their directors, and the schema as a graph", async () => {
  const text = "{ q(func: type(Film)) { name@en directed_by { name@en } starring { name@en } } }";
  const visitor = await Visitor.open(browser, `#query?text=${encodeURIComponent(text)}`);
  const { page } = visitor;
  await page.getByRole("button", { name: /^Run/ }).click();
  await page.getByRole("button", { name: "Draw all" }).click();
  await visitor.picture("parts");
  await page.getByRole("tab", { name: "Table" }).click();
  await page.getByRole("searchbox", { name: "Filter rows" }).fill("Oni no uta");
  await page.getByRole("cell", { name: "Tetsutaro Murano" }).waitFor();
  await page.getByRole("link", { name: "Schema" }).click();
  await page.getByRole("tab", { name: "Graph" }).click();
  await page.getByRole("option", { name: "Film, Film" }).waitFor({ state: "attached" });
  await page.getByRole("listbox", { name: /Graph of/ }).press("ArrowRight");
  await page.getByRole("complementary", { name: "Selected type" }).getByText("→ Person").first().waitFor();
  await visitor.check("schema-graph");
  await visitor.close();
});

test("the pages fit a phone", async () => {
  const visitor = await Visitor.open(browser, "", phone);
  const { page } = visitor;
  await page.getByRole("button", { name: "Which nodes have the most" }).click();
  await page.getByRole("listbox", { name: /Graph of/ }).waitFor();
  await visitor.check("phone-query");
  await page.getByRole("link", { name: "Explore" }).click();
  await page.getByRole("combobox", { name: "Find a node" }).waitFor();
  await visitor.check("phone-explore");
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), "the page is wider than the phone");
  await visitor.close();
});
