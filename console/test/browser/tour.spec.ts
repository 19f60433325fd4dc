import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import type { Browser, Locator, Page } from "playwright-core";
import { Visitor, startBrowser } from "./browser.ts";

let browser: Browser;
before(async () => {
  browser = await startBrowser();
});
after(() => browser.close());

/** finish waits until the tour has noticed a task. */
const finish = (page: Page, task: RegExp) =>
  page.getByRole("listitem").filter({ hasText: task }).getByRole("img", { name: "Done" }).waitFor();

const hasFocus = (target: Locator) => target.evaluate((element) => element.matches(":focus"));
const focused = (page: Page, target: Locator) => target.and(page.locator(":focus")).waitFor();

/** reach presses a key, by default Tab, until an element has the focus. */
async function reach(page: Page, target: Locator, key = "Tab"): Promise<void> {
  for (let i = 0; !(await hasFocus(target)); i++) {
    assert.ok(i < 100, `${key} does not reach ${target}`);
    await page.keyboard.press(key);
  }
}

test("the tour is completed word for word with the keyboard alone", async () => {
  const visitor = await Visitor.open(browser, "#tour");
  const { page } = visitor;
  const { keyboard } = page;
  const press = async (name: string, role: "button" | "tab" | "link" = "button", key = "Tab") => {
    await reach(page, page.getByRole(role, { name, exact: true }), key);
    await keyboard.press("Enter");
  };
  const [editor, graph] = [page.locator(".cm-content"), page.getByRole("listbox", { name: /Graph of/ })];
  const write = async (button: string) => {
    await press(button);
    await focused(page, editor);
  };
  const choose = async (name: string) => {
    await keyboard.type(name);
    await page.getByRole("option", { name: new RegExp(`^${name} [A-Z]`), selected: true }).waitFor();
    await keyboard.press("Enter");
    await page.getByRole("heading", { name, exact: true }).waitFor();
    await focused(page, graph);
  };
  const find = async (name: string) => {
    await reach(page, page.getByRole("combobox", { name: "Find a node", exact: true }), "Shift+Tab");
    await choose(name);
  };
  const colours = async () => {
    const dot = (type: string) =>
      page
        .locator(".legend button", { hasText: new RegExp(`^${type} `) })
        .locator("i")
        .getAttribute("style");
    return [await dot("Film"), await dot("Person")];
  };
  await write("Start");
  await visitor.check("tour");

  await keyboard.press("Control+Enter");
  await finish(page, /Run it with Ctrl Enter/);
  await press("Table", "tab");
  await page.getByText("3 rows").waitFor();
  await reach(page, editor, "Shift+Tab");
  for (const key of ["Control+End", ...Array<string>(5).fill("ArrowUp"), "End", "ArrowLeft", "ArrowLeft", "ArrowLeft", "Backspace", "5"])
    await keyboard.press(key);
  await keyboard.press("Control+Enter");
  await finish(page, /Change first: 3 to 5/);
  await press("Next: See");

  await write("Write the next query");
  await keyboard.press("Tab"); // Ctrl Enter also works outside of the editor
  await keyboard.press("Control+Enter");
  await finish(page, /open Graph/);
  await press("Graph", "tab");
  const first = await colours();
  await reach(page, graph);
  await keyboard.press("ArrowRight"); // selects the node with the most edges
  await page.getByRole("heading", { name: "Akira Kurosawa" }).waitFor();
  await visitor.picture("tour-graph");
  await press("Next: Walk");

  await press("Open Explore");
  await find("John Sturges");
  await keyboard.press("e");
  await finish(page, /show his films/);
  assert.deepEqual(await colours(), first);
  await find("Sergio Leone");
  await press("How is it connected to John Sturges?");
  await press("Next: Change");

  await write("Write the change");
  await keyboard.press("Control+Enter");
  await press("Change data");
  await finish(page, /Preview it/);
  await keyboard.press("Control+k");
  await focused(page, page.getByRole("combobox", { name: "Find a node, page or command" }));
  await choose("You");
  await press("Next: Look inside");

  await write("Write a search");
  await keyboard.press("Control+Enter");
  await press("Plan", "tab");
  await page.getByRole("cell", { name: /by index/ }).waitFor();
  await press("Schema", "link", "Shift+Tab");
  await press("name");
  await focused(page, page.getByRole("region", { name: "Change name" }));
  await reach(page, page.getByRole("checkbox", { name: "term" }));
  await keyboard.press("Space");
  await finish(page, /remove the index term/);
  await press("Finish");
  await page.getByRole("complementary", { name: "Tour" }).waitFor({ state: "detached" });
  await visitor.close();
});
