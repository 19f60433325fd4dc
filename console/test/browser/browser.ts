// Starts a browser and checks what every page must fulfil.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { type Browser, type BrowserContext, type Page, chromium } from "playwright-core";

export const address = process.env.DRAGG_URL!;
const pictures = process.env.PICTURES; // directory for a picture of each page
const axeSource = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");

export const phone = { width: 390, height: 844 };
export const desktop = { width: 1280, height: 720 };

// Chromium loads two pages for the address bar of each window, which costs about as much as the console. Its flag for features replaces
// that of Playwright, so the list continues with the features that Playwright disables.
const disabledFeatures = `WebUIOmniboxPopup WebUIOmniboxAimPopup
  AvoidUnnecessaryBeforeUnloadCheckSync DestroyProfileOnBrowserClose HttpsUpgrades HttpsFirstBalancedModeAutoEnable LensOverlay
  MediaRouter PaintHolding SuppressFullscreenFromUnfocusedView ThirdPartyStoragePartitioning AvoidCorsURLLoaderRestartOnRedirect
  TcpPortRandomizationWin OptimizationHints NetworkTimeServiceQuerying AimEnabled PreconnectToSearch msForceBrowserSignIn
  msEdgeUpdateLaunchServicesPreferredVersion`.split(/\s+/);

export async function startBrowser(): Promise<Browser> {
  return chromium.launch({
    executablePath: process.env.CHROMIUM!,
    args: [
      "--disable-quic",
      "--disable-background-networking",
      "--disable-component-update",
      "--disable-sync",
      `--disable-features=${disabledFeatures.join()}`,
    ],
  });
}

/** post sends a request as another program would, and returns the data of the response. Tests share a database, so it repeats an abort. */
export async function post(path: string, type: string, body: string): Promise<unknown> {
  const response = await fetch(address + path, { method: "POST", headers: { "Content-Type": type }, body });
  const { data, errors } = (await response.json()) as { data?: unknown; errors?: { extensions?: { class?: string } }[] };
  if (errors?.[0]?.extensions?.class === "aborted") return post(path, type, body);
  assert.equal(errors, undefined);
  return data;
}

/** Visitor is a user with an empty browser. */
export class Visitor {
  private problems: string[] = [];

  private constructor(
    readonly page: Page,
    readonly context: BrowserContext,
  ) {}

  static async open(browser: Browser, path = "", viewport = desktop, server = address): Promise<Visitor> {
    const context = await browser.newContext({ viewport, reducedMotion: "reduce" });
    const page = await context.newPage();
    page.setDefaultTimeout(60_000);
    const visitor = new Visitor(page, context);
    page.on("console", (message) => visitor.problems.push(`${message.type()}: ${message.text()}`));
    page.on("pageerror", (error) => visitor.problems.push(String(error.stack)));
    page.on("request", (request) => {
      if (!/^(data|blob):/.test(request.url()) && new URL(request.url()).origin !== new URL(server).origin)
        visitor.problems.push(`request to ${request.url()}`);
    });
    await page.goto(server + path);
    return visitor;
  }

  /** check looks for violations of accessibility in both themes, and keeps a picture of each. */
  async check(name: string): Promise<void> {
    const { page } = this;
    if (!(await page.evaluate(() => "axe" in window))) {
      const session = await page.context().newCDPSession(page); // the page's security policy forbids a script element
      await session.send("Runtime.evaluate", { expression: axeSource });
      await session.detach();
    }
    for (const colorScheme of ["light", "dark"] as const) {
      await page.emulateMedia({ colorScheme });
      if (pictures) await page.screenshot({ path: `${pictures}/${name}-${colorScheme}.png` });
      const violations = await page.evaluate(async (scheme) => {
        const { axe } = window as unknown as {
          axe: { run: (options: object) => Promise<{ violations: { id: string; nodes: { html: string; failureSummary: string }[] }[] }> };
        };
        const { violations } = await axe.run({
          resultTypes: ["violations"],
          ...(scheme === "dark" ? { runOnly: ["color-contrast"] } : {}),
        });
        return violations.map(
          (v) =>
            `${v.id}: ${v.nodes
              .slice(0, 3)
              .map((n) => `${n.html.slice(0, 200)}\n  ${n.failureSummary}`)
              .join("\n")}`,
        );
      }, colorScheme);
      assert.deepEqual(violations, [], `${name}, ${colorScheme}`);
    }
  }

  /** picture keeps a picture of the page. It first lets a graph come to rest. */
  async picture(name: string): Promise<void> {
    if (!pictures) return;
    await this.page.waitForTimeout(4000);
    await this.page.screenshot({ path: `${pictures}/${name}.png` });
  }

  /** expect removes messages that belong to the test. */
  expect(message: RegExp): void {
    this.problems = this.problems.filter((p) => !message.test(p));
  }

  /** close fails if the page has written a message, has thrown an error, or has called another host. */
  async close(): Promise<void> {
    await this.context.close();
    assert.deepEqual(this.problems, []);
  }
}
