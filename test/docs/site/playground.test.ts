// Builds the playground without the rest of the site, and uses it in headless Chromium.
import { existsSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import type { BrowserContext, BrowserContextOptions, Page } from "playwright-core";
import { expect, it, onTestFinished } from "vitest";
import { root } from "../../support/bundle.ts";
import { launchChromium } from "../../support/chromium.ts";
import { forSuite } from "../../support/suite-options.ts";
import { startPlaygroundSite } from "./playground-site.ts";

const PATIENCE_MS = 120_000;
const DOWNLOAD_BYTES_MAX = 1_200_000;
const BILLING = "admin/v2/persistent/public/default/orders/subscription/billing";

const site = forSuite(startPlaygroundSite);
const browser = forSuite(launchChromium);

const eventually = <T>(read: () => Promise<T>) => expect.poll(read, { timeout: PATIENCE_MS, interval: 100 });

/** Returns a browser profile. The test fails if one of its pages has an uncaught error. */
async function newProfile(options: BrowserContextOptions = {}): Promise<BrowserContext> {
  const profile = await browser().newContext({ viewport: { width: 1440, height: 900 }, ...options });
  const errors: string[] = [];
  profile.on("weberror", (error) => errors.push(String(error.error().stack)));
  profile.setDefaultTimeout(PATIENCE_MS);
  onTestFinished(async () => {
    await profile.close();
    expect(errors).toEqual([]);
  });
  return profile;
}

async function open(profile?: BrowserContext, path = "") {
  const page = await (profile ?? (await newProfile())).newPage();
  await page.goto(site().url + path);
  return visitorOf(page);
}

function visitorOf(page: Page) {
  const frame = page.frameLocator("iframe");
  const counts = (): Promise<Record<string, number>> =>
    page
      .locator("dd[id]")
      .evaluateAll((all) => Object.fromEntries(all.map(({ id, textContent }) => [id, Number(textContent)])));
  const workers = page.getByRole("list", { name: "Workers" }).getByRole("listitem");
  return {
    page,
    frame,
    counts,
    workers,
    count: async (name: string) => (await counts())[name] as number,
    click: (name: string) => page.getByRole("button", { name, exact: true }).click(),
    sees: (text: string | RegExp) => page.getByText(text).first().waitFor(),
    /** Returns the subscription type of each worker. */
    crew: async () => (await workers.allTextContents()).map((row) => / (\w+),/.exec(row)?.[1]),
    /** Waits until more orders are handled, and each order that was sent is handled or a dead letter. */
    async flows() {
      const before = (await counts()).handled as number;
      await eventually(async () => {
        const { sent, handled, dead, waiting, lost } = await counts();
        return { hasMoved: handled >= before + 4, open: sent - handled - dead, waiting, lost };
      }).toEqual({ hasMoved: true, open: 0, waiting: 0, lost: 0 });
    },
    /** Sends an order, and waits until the console shows it. */
    async orders(item: string) {
      await page.getByLabel("Item").fill(item);
      await page.getByLabel("Item").press("Enter");
      await frame.getByText(JSON.stringify(item)).first().waitFor();
    },
    /** Sends a request to the cluster, as a button of the console does. */
    post: (path: string) =>
      frame
        .locator("body")
        .evaluate(async (_, url) => (await fetch(url, { method: "POST" })).status, site().url + path),
  };
}

it("shows the code that runs, and links each experiment to a guide", async () => {
  const { page, flows } = await open();
  await flows();
  expect(await page.locator("code").textContent()).toBe(
    readFileSync(join(root, "docs/playground/src/shop.ts"), "utf8"),
  );
  const links = await page
    .locator("fieldset section")
    .evaluateAll((all) => all.map((one) => one.querySelector("a")?.href));
  expect(links).toHaveLength(7);
  // Leaving the page would end its cluster.
  expect(await page.locator("fieldset a[target=_blank]").count()).toBe(7);
  const manual = new URL("../", site().url).href;
  const pages = links.map((link) => `docs/${link?.replace(manual, "").replace(/#.*/, "")}.md`);
  expect(pages.filter((file) => !existsSync(join(root, file)))).toEqual([]);
});

it("gives the orders to the workers as each subscription type does, and makes dead letters with each", async () => {
  const { page, frame, click, crew, counts, flows, sees, workers } = await open();
  await click("Add a worker");
  const cases = [
    { type: "Shared", connected: 2, busy: 2 },
    { type: "Key_Shared", connected: 2, busy: 2 },
    { type: "Failover", connected: 2, busy: 1 },
    { type: "Exclusive", connected: 1, busy: 1 },
  ];
  for (const [index, { type, connected, busy }] of cases.entries()) {
    await page.getByLabel(type, { exact: true }).check();
    await eventually(crew).toEqual(Array(connected).fill(type));
    await frame.getByText(type, { exact: true }).first().waitFor();
    await flows();
    const before = await workers.allTextContents();
    await click("Fail an order");
    await eventually(counts).toMatchObject({ dead: index + 1 });
    await frame.getByRole("heading", { name: `${index + 1} dead letter` }).waitFor();
    await flows();
    await eventually(async () => (await workers.allTextContents()).filter((row) => !before.includes(row))).toHaveLength(
      busy,
    );
  }
  await frame.getByText("the card has expired").first().waitFor();
  await click("Add a worker");
  await sees(/rejected worker-\d+ with ConsumerBusy/);
  await flows();
  expect(await crew()).toEqual(["Exclusive"]);
  await page.getByLabel("Shared", { exact: true }).check();
  await eventually(crew).toEqual(["Shared", "Shared"]);
  expect(await counts()).toMatchObject({ dead: 4, repeated: 0, lost: 0 });
});

it("drops an order whose sequence id is repeated", async () => {
  const { click, sees, flows, counts } = await open();
  await click("Repeat a sequence id");
  await sees(/The broker has dropped the second copy of order \d+/);
  await flows();
  expect(await counts()).toMatchObject({ repeated: 0, lost: 0 });
});

it("loses nothing when brokers die, and the console follows the living one", async () => {
  const { page, frame, click, sees, flows, orders } = await open();
  const inUse = page.locator("#brokers .in-use b");
  for (const round of [1, 2]) {
    await flows();
    const owner = await inUse.textContent();
    await click("Kill a broker");
    await sees(`Killed 127.0.0.1${owner}.`);
    await flows();
    await eventually(() => frame.locator(".brokers b").allTextContents()).toEqual([
      `127.0.0.1${await inUse.textContent()}`,
    ]);
    await orders(`after death ${round}`);
    await click("Restart brokers");
    await eventually(() => frame.locator(".brokers b").count()).toBe(2);
  }
  await click("Kill a broker");
  await click("Kill a broker");
  await frame.getByText("The cluster does not respond").first().waitFor();
  await page.getByLabel("Failover").check();
  await click("Restart brokers");
  await flows();
  await orders("after the outage");
});

it("loses nothing when bookies die", async () => {
  const { page, frame, click, sees, flows } = await open();
  await flows();
  await click("Kill a bookie");
  // The first bookie runs the Auditor, whose death would skip the promised 15 seconds.
  await sees(/Killed \S+:318[2-5]\./);
  await frame
    .getByText(/from [1-9]\d*$/)
    .first()
    .waitFor();
  await flows();
  await eventually(() => page.locator("#bookies .in-use").count()).toBe(3);
  for (let i = 0; i < 5; i++) await click("Kill a bookie");
  await sees("All bookies are dead");
  await frame.getByRole("img", { name: "on a bookie that does not run" }).first().waitFor();
  await click("Fail an order");
  await click("Restart bookies");
  await sees(/has sent order \d+ with an expired card/);
  await flows();
});

it("recovers from many fast clicks on all controls", async () => {
  const { page, click, flows, crew } = await open();
  await flows();
  await page.locator("fieldset").evaluate((controls) => {
    for (let round = 0; round < 6; round++) {
      for (const one of controls.querySelectorAll<HTMLElement>("[type=button], [type=radio]")) {
        if (!/^re(start|move)/.test(one.id) || round === 2) one.click();
      }
    }
  });
  await click("Restart bookies");
  await click("Restart brokers");
  await eventually(crew).toEqual(Array(4).fill("Key_Shared"));
  await flows();
});

it("counts skipped orders as lost, and those that a rewind brings back as handled or repeated", async () => {
  const { click, count, counts, flows, post, workers } = await open();
  await flows();
  await click("Remove a worker");
  await workers.waitFor({ state: "detached" });
  await eventually(() => count("waiting")).toBeGreaterThan(4);
  expect(await count("lost")).toBe(0);
  const handled = await count("handled");
  expect(await post(`${BILLING}/skip/3`)).toBe(204);
  await eventually(counts).toMatchObject({ lost: 3, handled });
  expect(await post(`${BILLING}/resetcursor/0`)).toBe(204);
  await click("Add a worker");
  await flows();
  expect(await counts()).toMatchObject({ lost: 0, repeated: handled });
});

it("keeps the text of a visitor as text", async () => {
  const { page, frame, orders, sees } = await open();
  const text = `<img src=x onerror="throw 1"></script>&amp; $& \${1}`;
  await orders(text);
  await sees(text);
  expect([await page.locator("img").count(), await frame.locator("img").count()]).toEqual([0, 0]);
});

it.each(["../../x", "//example.invalid/", "%2e%2e/x", "<img src=x>"])(
  "keeps the view %s inside the console",
  async (view) => {
    const { frame } = await open(undefined, `?${new URLSearchParams({ view })}`);
    await frame.getByRole("button", { name: "Menu" }).waitFor();
    expect(await frame.locator("body").evaluate(() => location.href)).toContain(`${site().url}console/`);
  },
);

it("works after a reload and a hard reload", async () => {
  const { page, click, flows, orders, counts } = await open();
  await click("Fail an order");
  await eventually(counts).toMatchObject({ dead: 1 });
  await page.reload();
  await orders("after a reload");
  expect(await counts()).toMatchObject({ dead: 0 });
  const session = await page.context().newCDPSession(page);
  await Promise.all([page.waitForEvent("load"), session.send("Page.reload", { ignoreCache: true })]);
  await orders("after a hard reload");
  await flows();
});

it("gives each tab its own cluster, and opens the console's addresses after the service worker has stopped", async () => {
  const profile = await newProfile();
  const first = await open(profile);
  await first.orders("in the first tab");
  const scopes = await first.frame.locator("body").evaluate(async () => {
    await navigator.serviceWorker.ready;
    return (await navigator.serviceWorker.getRegistrations()).map(({ scope }) => scope);
  });
  expect(scopes).toEqual([`${site().url}console/`]);
  const session = await profile.newCDPSession(first.page);
  await session.send("ServiceWorker.enable");
  await session.send("ServiceWorker.stopAllWorkers");
  await first.orders("without a running worker");

  const second = await open(profile, "console/brokers");
  await second.frame.getByRole("heading", { name: "Brokers" }).waitFor();
  await second.click("Kill a broker");
  await second.click("Kill a broker");
  await second.frame.getByText("The cluster does not respond").first().waitFor();

  await Promise.all([
    first.page.waitForEvent("framenavigated"),
    first.frame.locator("body").evaluate(() => location.reload()),
  ]);
  await first.frame.getByText('"customer"').first().waitFor();
  await first.orders("after a reload of the frame");
  await expect(first.page.getByText("no service workers").isVisible()).resolves.toBe(false);
});

it.each([
  ["has none", "delete Navigator.prototype.serviceWorker"],
  ["rejects them", "Object.assign(navigator.serviceWorker ?? {}, { register: () => Promise.reject(new Error()) })"],
])("says what to do about service workers, and still runs, if the browser %s", async (_, script) => {
  const profile = await newProfile();
  await profile.addInitScript(script);
  const { sees, orders } = await open(profile);
  await sees(/no service workers.*visit the playground over HTTPS/s);
  await orders("without service workers");
});

it.each([
  [1440, "light"],
  [360, "dark"],
] as const)("is accessible and fits into %i pixels, in the %s theme", async (width, colorScheme) => {
  const { page, flows, sees } = await open(await newProfile({ viewport: { width, height: 800 }, colorScheme }));
  await flows();
  await page.getByRole("button", { name: "Fail an order" }).focus();
  for (const key of ["Tab", "Tab", "Enter"]) await page.keyboard.press(key);
  await sees("dropped the second copy");
  const axe = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");
  const violations = await page.evaluate(`${axe}; axe.run({ exclude: ["iframe"] }).then(({ violations }) =>
    violations.map(({ id, nodes }) => id + ": " + nodes[0].html))`);
  expect(violations).toEqual([]);
  expect(await page.locator("html").evaluate((html) => html.scrollWidth - html.clientWidth)).toBe(0);
});

it("downloads at most 1.2 MB gzipped, with all tabs of a topic, and nothing from elsewhere", async () => {
  const profile = await newProfile();
  const urls = new Set<string>();
  profile.on("request", (request) => urls.add(request.url().replace(/\?.*/, "")));
  const { frame, click, orders } = await open(profile);
  await click("Kill a broker");
  await click("Fail an order");
  await frame.getByText("the card has expired").first().waitFor();
  await orders("one more");
  for (const name of ["Subscriptions", "Send", "Storage", "Schema", "Graphs", "Settings"]) {
    const tab = frame.getByRole("main").getByRole("link", { name, exact: true });
    await tab.click();
    await tab.and(frame.locator("[aria-current=page]")).waitFor();
    await eventually(() => frame.getByText("Loading …").count()).toBe(0);
  }
  const { url, files } = site();
  const names = [...urls].map((one) => one.replace(/\/$/, "/index.html").replace(url, ""));
  expect(names.filter((name) => !files.has(name))).toEqual([]);
  // The editor loads in the background.
  const editor = [...files.keys()].filter((name) => name.includes("code-mirror"));
  const bytes = [...new Set([...names, ...editor])].reduce((sum, name) => sum + gzipSync(files.get(name)).length, 0);
  console.log(`The playground downloads ${bytes} bytes.`);
  expect(bytes).toBeLessThanOrEqual(DOWNLOAD_BYTES_MAX);
});
