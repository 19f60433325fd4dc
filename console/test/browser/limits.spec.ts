// The console stays fast and usable: with large results, without a connection, and on its first picture.
import { after, before, test } from "node:test";
import type { Browser, Page } from "playwright-core";
import { Visitor, address, post, startBrowser } from "./browser.ts";

let browser: Browser;
before(async () => {
  browser = await startBrowser();
});
after(() => browser.close());

/** isBenchmark is set by make bench. Only then are times measured. */
const isBenchmark = process.env.BENCH !== undefined;

/** best returns the least of several measurements, because other processes can only make them longer. */
async function best(count: number, measure: () => Promise<number>): Promise<number> {
  let least = Infinity;
  for (let i = 0; i < count; i++) least = Math.min(least, await measure());
  return least;
}

test("the time until the first picture", { skip: !isBenchmark && "make bench measures it" }, async () => {
  const visitor = await Visitor.open(browser);
  const { page } = visitor;
  const firstPicture = (url: string) => async () => {
    await page.goto("about:blank");
    await page.goto(url);
    return page.evaluate(async () => {
      for (;;) {
        const paint = performance.getEntriesByName("first-contentful-paint")[0];
        if (paint) return paint.startTime;
        await new Promise((resolve) => setTimeout(resolve, 10));
      }
    });
  };
  const text = await best(4, firstPicture(`${address}ui/lib/LICENSES`)); // shows how busy the machine is
  const milliseconds = await best(4, firstPicture(address));
  console.log(`first picture: ${milliseconds.toFixed(0)} ms, of a text ${text.toFixed(0)} ms`);
  visitor.expect(/404/); // the icon of the text
  await visitor.close();
});

interface Report {
  frames: number[]; // times in milliseconds
  isMoving: boolean;
}

const report = (page: Page) =>
  page.evaluate(
    () =>
      new Promise<Report>((resolve) => {
        const graph = document.querySelector(".graph")!;
        graph.addEventListener("report", (event) => resolve((event as CustomEvent<Report>).detail), { once: true });
        graph.dispatchEvent(new Event("askreport"));
      }),
  );

/** frameTime returns the median time between two pictures while a graph is zoomed. */
async function frameTime(page: Page): Promise<number> {
  await report(page);
  await page.evaluate(async () => {
    const canvas = document.querySelector(".graph canvas")!;
    for (let i = 0; i < 60; i++) {
      canvas.dispatchEvent(
        new WheelEvent("wheel", { deltaY: i % 20 < 10 ? 8 : -8, clientX: 800, clientY: 400, bubbles: true, cancelable: true }),
      );
      await new Promise(requestAnimationFrame);
    }
  });
  const { frames } = await report(page);
  const times = frames
    .slice(1)
    .map((at, i) => at - frames[i]!)
    .sort((a, b) => a - b);
  return times[Math.floor(times.length / 2)]!;
}

test("5,000 nodes with 20,000 edges are drawn, and more are sampled", async () => {
  const nodes = 5200;
  const facts = Array.from({ length: nodes }, (_, i) => `_:n${i} <big.name> "node ${i}" .`);
  for (let i = 0; i < 20_000; i++) facts.push(`_:n${(i * 7919) % nodes} <big.link> _:n${(i * i) % 997} .`);
  await post("alter", "application/dql", "big.name: string .\nbig.link: [uid] .");
  await post("mutate?commitNow=true", "application/rdf", `{ set {\n${facts.join("\n")}\n} }`);
  const visitor = await Visitor.open(
    browser,
    `#query?text=${encodeURIComponent("{ big(func: has(big.name)) { big.name big.link { uid } } }")}`,
  );
  const { page } = visitor;
  await page.getByRole("button", { name: /^Run/ }).click();
  await page.getByRole("heading", { name: /^5,200 nodes and 1\d,\d\d\d edges/ }).waitFor();
  await page.getByRole("button", { name: "Draw 5,000" }).click();
  await page.getByText("A sample: 200 nodes with fewer edges are not drawn.").waitFor();
  if (isBenchmark) {
    for (let i = 0; i < 100 && (await report(page)).isMoving; i++) await page.waitForTimeout(200);
    await page.waitForTimeout(300); // the complete picture
    console.log(`frame of the large graph: ${(await best(3, () => frameTime(page))).toFixed(0)} ms`);
  }
  await page.locator(".cm-content").focus();
  await page.keyboard.press("Control+a");
  await page.keyboard.insertText("{ small(func: has(big.name), first: 3) { big.name } }");
  await page.keyboard.press("Control+Enter");
  await page.getByRole("tab", { name: "Graph" }).click();
  await page.getByRole("listbox", { name: /Graph of 3 nodes/ }).waitFor();
  if (isBenchmark) console.log(`frame of three nodes: ${(await best(2, () => frameTime(page))).toFixed(0)} ms`);
  await page.locator(".cm-content").focus();
  await page.keyboard.press("Control+a");
  await page.keyboard.insertText(
    "{ more(func: has(big.name)) { big.link { big.link { big.link { big.link { big.link { big.name } } } } } } }",
  );
  await page.keyboard.press("Control+Enter");
  await page.getByRole("alert").filter({ hasText: "Request less: add (first: 100)" }).waitFor();
  await visitor.close();
  for (const name of ["big.name", "big.link"]) await post("alter", "application/json", JSON.stringify({ dropAttr: name }));
});

test("without a connection nothing is lost, and the page continues by itself", async () => {
  const visitor = await Visitor.open(browser);
  const { page, context } = visitor;
  await page.locator(".cm-content").focus();
  await page.keyboard.insertText("{ kept(func: type(Film), first: 3) { name@en } }");
  await context.setOffline(true);
  await page.keyboard.press("Control+Enter");
  await page.getByRole("alert").filter({ hasText: "No response from" }).first().waitFor();
  await visitor.check("offline");
  await context.setOffline(false);
  await page.getByText("Your text is kept.").waitFor({ state: "detached" });
  await page.keyboard.press("Control+Enter");
  await page.getByRole("tab", { name: "Table" }).click();
  await page.getByText("3 rows").waitFor();
  visitor.expect(/ERR_INTERNET_DISCONNECTED/); // the browser itself writes this
  await visitor.close();
});
