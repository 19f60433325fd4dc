// The pages for operators.
import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { after, before, test } from "node:test";
import type { Browser, Page } from "playwright-core";
import { Visitor, desktop, phone, post, startBrowser } from "./browser.ts";

let browser: Browser;
before(async () => {
  browser = await startBrowser();
});
after(() => browser.close());

/** submit fills the fields of a form, by their labels, and sends it. */
async function submit(page: Page, action: string, values: Record<string, string>): Promise<void> {
  const form = page.getByRole("form", { name: action });
  for (const [label, value] of Object.entries(values)) {
    const field = form.locator(`[name^="${label}"]`);
    await ((await field.evaluate((e) => e.tagName)) === "SELECT" ? field.selectOption(value) : field.fill(value));
  }
  await form.getByRole("button").click();
}

async function logIn(page: Page, user: string): Promise<void> {
  await page.getByRole("textbox", { name: "User" }).fill(user);
  await page.getByRole("textbox", { name: "Password" }).fill("password");
  await page.keyboard.press("Enter");
}

test("a dead node shows its last report, and is replaced; a lost majority is the first thing on every page", async () => {
  const visitor = await Visitor.open(browser, "#cluster", desktop, process.env.DRAGG_DAMAGED_URL!); // its Alpha 3 was killed
  const { page } = visitor;
  await page.getByText("1 of 4 nodes does not respond").waitFor();
  await page.getByText(/last report .* ago/).waitFor();
  await page.getByRole("button", { name: "Add a node…" }).waitFor();
  await visitor.picture("cluster-dead-node");
  await page.getByRole("link", { name: "Replace…" }).click();
  await page.getByRole("heading", { name: "Alpha 3", level: 2 }).waitFor();
  for (const fact of [/^v\d/, /MB of .*B$/, /B free of/, /in use$/, /log entries to apply$/]) await page.getByText(fact).waitFor();
  await visitor.check("node");
  page.once("dialog", (dialog) => void dialog.accept());
  await page.getByRole("button", { name: "Remove alpha 3" }).click();
  await page.getByText(/^dragg alpha --zero .* --group 1$/).waitFor();
  await page.setViewportSize(phone);
  await visitor.picture("phone-node");
  await page.getByRole("link", { name: "Overview" }).click();
  await page.getByText("All nodes respond").waitFor();
  await page.getByRole("link", { name: "zero 1" }).click();
  await page.getByText(/^v\d/).waitFor();
  await page.setViewportSize(desktop);
  await page.getByRole("link", { name: "Overview" }).click();
  await page.getByRole("button", { name: "Drain" }).first().waitFor();
  assert.equal(await page.getByText(/^\S+:\d+, v\d/).count(), 3); // the address and version of each node

  process.kill(Number(process.env.DRAGG_DAMAGED_PID), "SIGKILL"); // one of the two voters that are left
  const alert = page.getByRole("alert").filter({ hasText: /^Group 1 has no majority\..*does not respond: start it again.*dragg recover/ });
  await alert.waitFor();
  await page.getByText("1 of 3 nodes does not respond").waitFor();
  await page.getByRole("banner").getByText("group 1 has no majority").waitFor();
  assert.equal(await page.getByText(/^(Let lead|Drain|Replace…|Add a node…)$/).count(), 0);
  await page.getByRole("region", { name: "Events" }).getByText("Alpha 3 was removed").waitFor();
  await visitor.check("no-majority");
  for (const name of ["Query", "Schema"]) {
    await page.getByRole("link", { name, exact: true }).click();
    assert.equal((await alert.boundingBox())?.y, 0);
  }
  await visitor.close();
});

test("queries are summed up by shape, and adapters show their state as text", async () => {
  const refusal = JSON.stringify({ table: "orders", key: "7", by: "database", reason: "<b>too long</b>", since: "2020-01-01T00:00:00Z" });
  const now = new Date().toISOString();
  const set = [
    { "adapter.name": "shop", "adapter.position": "0/16B3748", "adapter.written": "2020-01-01T00:00:00Z" },
    { "adapter.name": "stock", "adapter.position": "7", "adapter.written": now, "adapter.stopped": now },
    { "adapter.refusal_of": "shop", "adapter.refusal": refusal },
  ];
  await post("mutate?commitNow=true", "application/json", JSON.stringify({ set }));
  for (let i = 0; i < 10; i++) await post("query", "application/dql", `{ counted(func: eq(name@en, "secret ${i}")) { uid } }`);
  const visitor = await Visitor.open(browser, "#adapters");
  const { page } = visitor;
  await page.getByRole("cell", { name: "stopped" }).nth(1).waitFor();
  await page.getByRole("cell", { name: "database: <b>too long</b>" }).waitFor();
  await visitor.picture("adapters");
  await page.getByRole("link", { name: "Queries" }).click();
  await page.getByRole("tab", { name: "Most frequent" }).click();
  const shape = page.getByRole("cell", { name: "{ counted(func: eq(name@en, ?)) { uid } }" });
  await shape.waitFor();
  assert.equal(await page.getByRole("cell", { name: /adapter\.name|^query console/ }).count(), 0);
  await visitor.check("queries");
  await visitor.close();
  for (const name of new Set(set.flatMap(Object.keys))) await post("alter", "application/json", JSON.stringify({ dropAttr: name }));
});

test("a guardian manages backups, feeds and users, and another user cannot", async (t) => {
  const directory = mkdtempSync(`${tmpdir()}/dragg-console-`);
  t.after(() => rmSync(directory, { recursive: true, force: true, maxRetries: 10 }));
  const visitor = await Visitor.open(browser, "#backups", desktop, process.env.DRAGG_SECURED_URL!);
  const { page } = visitor;
  page.on("dialog", (dialog) => void dialog.accept());
  const remove = async (name: string) => {
    const button = page.getByRole("button", { name: `Remove ${name}`, exact: true });
    await button.click();
    await button.waitFor({ state: "detached" });
  };
  await logIn(page, "groot");
  await submit(page, "Add schedule", { Name: "hourly", Destination: `${directory}/backups`, Every: "often" });
  await page.getByRole("alert").filter({ hasText: "is not a duration" }).waitFor();
  await submit(page, "Add schedule", { Every: "1h" });
  await page.getByRole("cell", { name: "no error" }).waitFor();
  await visitor.picture("backups");
  await remove("hourly");

  await page.getByRole("link", { name: "Feeds" }).click();
  await submit(page, "Add feed", { Name: "names", Destination: `file://${directory}/feed`, Predicates: "name, starring" });
  await page.getByRole("cell", { name: "name, starring" }).waitFor();
  await visitor.picture("feeds");
  await remove("names");

  await page.getByRole("link", { name: "Users" }).click();
  await submit(page, "Add user", { Name: "ulla", Password: "provisional" });
  await submit(page, "Add group", { Name: "editors" });
  await submit(page, "Add to group", { User: "ulla", Group: "editors" });
  await page.getByRole("button", { name: "Remove editors from ulla" }).waitFor();
  for (const Predicate of ["name", "starring"]) {
    await submit(page, "Set permission", { Group: "editors", Predicate, Permission: "read, write" });
    await page.getByText(`${Predicate}: read, write`).waitFor();
  }
  await remove("starring: read, write from editors");
  const changed = page.waitForResponse((r) => r.request().postData()?.includes('"password":"password"') ?? false);
  await submit(page, "Set password", { User: "ulla", Password: "password" });
  await changed;
  await visitor.check("users");
  await page.setViewportSize(phone);
  await visitor.picture("phone-users");

  await page.getByRole("button", { name: "Log out groot" }).click();
  await logIn(page, "ulla");
  await page.getByText("Only guardians see and change other users.").waitFor();
  await page.getByText("name: read, write").waitFor();
  assert.equal(await page.getByRole("cell", { name: "groot" }).count(), 0);
  await page.getByRole("link", { name: "Queries" }).click();
  await page.getByText("Only operators see").waitFor();
  visitor.expect(/400|403/); // the browser itself writes the status of the refused requests
  await visitor.close();
});
