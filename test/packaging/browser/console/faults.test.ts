// Uses the page Faults, also while its faults hit the broker that serves it.

import { PulsarClient } from "@pulsewire/client";
import type { Cluster } from "@pulsewire/server";
import { beforeAll, expect, it } from "vitest";
import { startWithControl } from "../../../../packages/server/src/start/start-cluster.ts";
import { root } from "../../../support/bundle.ts";
import { launchChromium } from "../../../support/chromium.ts";
import { outputOf } from "../../../support/process.ts";
import { forSuite } from "../../../support/suite-options.ts";
import { openPage } from "../open-page.ts";
import { signIn } from "./check-access.ts";
import { ConsolePage } from "./console-page.ts";
import { runCopiedTests } from "./copied-tests.ts";
import { GUARDED } from "./user.ts";

const OWN_BROKER_DOWN = "The broker that served this page does not answer";

beforeAll(async () => {
  await outputOf(process.execPath, ["packages/console/scripts/build.mjs", "--if-needed"], root);
});
const browser = forSuite(launchChromium);

async function open(cluster: Cluster, path = "faults") {
  const page = await openPage(browser(), { permissions: ["clipboard-read", "clipboard-write"] });
  const view = new ConsolePage(page, cluster);
  await view.open(path);
  const button = (name: string) => page.getByRole("button", { name, exact: true });
  return {
    view,
    page,
    button,
    /** Clicks a button, and waits until the server has made its change and the page has read the new test. */
    async change(name: string) {
      const changed = page.waitForResponse((response) => /POST|DELETE/.test(response.request().method()));
      await button(name).first().click();
      expect((await changed).ok()).toBe(true);
      if (page.url().endsWith("/faults")) await (await (await page.waitForRequest(/\/test$/)).response()).finished();
    },
    visit: (name: string) => page.getByRole("navigation", { name: "Pages" }).getByRole("link", { name }).click(),
    async copy(): Promise<string> {
      await button("Copy as test").click();
      await button("Copied").waitFor();
      return page.evaluate("navigator.clipboard.readText()");
    },
  };
}

const idsOf = ({ brokers }: Cluster): string[] => brokers.map(({ urls }) => urls.brokerId);

it.each(["Kill", "Pause"])("shows the takeover after %s of the broker that serves the page", async (fault) => {
  await using cluster = await startWithControl({ consoleControl: true });
  await using client = new PulsarClient({ serviceUrl: cluster.serviceUrl });
  await client.send("orders", "before the fault");
  await client.close();
  await cluster.addBroker();
  const [first, second] = idsOf(cluster);
  const { view, page, button, change, visit } = await open(cluster, "topic/messages?topic=public/default/orders");
  await view.shows("before the fault");
  await visit("Faults");
  await change(`${fault} ${first}`);
  await view.shows(OWN_BROKER_DOWN);
  await view.isAccessible("the faults without their broker");
  await change("+30 s");
  await change("+30 s");
  await visit("Capacity");
  await page.getByRole("heading", { name: "Capacity", level: 1 }).waitFor();

  await page
    .getByRole("link", { name: /^orders/ })
    .first()
    .click();
  await page.getByRole("link", { name: "Send", exact: true }).click();
  await page.getByRole("textbox", { name: "Key", exact: true }).pressSequentially("after-the-takeover");
  await button("Send message").click();
  await page.getByRole("link", { name: "Messages", exact: true }).click();
  await view.shows("after-the-takeover");
  await visit("Brokers");
  await page.getByRole("row", { name: "public/default" }).filter({ hasText: second }).first().waitFor();
  expect(await page.getByText("The cluster does not respond").count()).toBe(0);

  await visit("Faults");
  await change(fault === "Kill" ? `Restart ${first}` : "End");
  await page.getByText(OWN_BROKER_DOWN).waitFor({ state: "detached" });
  await change(`Kill ${second}`);
  await visit("Brokers");
  await expect.poll(() => page.locator(".brokers b").allTextContents(), { timeout: 60_000 }).toEqual([first]);
});

it("opens each page and restarts the only broker, after another program has killed it", async () => {
  await using cluster = await startWithControl({ consoleControl: true });
  const { view, page, change, visit } = await open(cluster, "");
  const manifest = await (await page.waitForResponse(/manifest\.json$/)).json();
  // An import resolves when the one that the console has started is complete.
  for (const { file } of Object.values(manifest).filter(({ file }) => file.endsWith(".js")))
    await page.evaluate(`import("/console/${file}").then(() => undefined)`);
  await cluster.faults.broker(0).kill();
  await view.shows("The cluster does not respond.");
  for (const name of await page.getByRole("navigation", { name: "Pages" }).getByRole("link").allTextContents()) {
    await visit(name);
    await expect.poll(() => page.title()).toContain(name);
  }
  await visit("Faults");
  await change(`Restart ${idsOf(cluster)[0]}`);
  await page.getByText("The cluster does not respond.").waitFor({ state: "detached" });
});

it("keeps the error of a page that cannot be loaded to that page", async () => {
  await using cluster = await startWithControl({ consoleControl: true });
  const { view, page, button, visit } = await open(cluster, "manifest.json");
  await page.route(/capacity-page/, (route) => route.abort());
  await view.open("faults");
  await button("Add bookie").waitFor();
  await visit("Capacity");
  await view.shows("This page cannot be shown");
  await visit("Faults");
  await button("Add bookie").waitFor();
});

it("asks for a token, and says that a role may not see the faults", async () => {
  await using cluster = await startWithControl({ ...GUARDED, consoleControl: true });
  const { view, page, button } = await open(cluster);
  await view.shows("This cluster needs a token");
  await signIn(page, "guest");
  await view.shows("Only super users can start faults");
  await page.getByRole("button", { name: "Use another token" }).click();
  await signIn(page, "admin");
  await button("Add bookie").waitFor();
});

it("names the nodes that an active fault was started with", async () => {
  await using cluster = await startWithControl({ consoleControl: true });
  const { view, page } = await open(cluster, "manifest.json");
  const faults = [
    { id: 1, type: "pauseBroker", fields: {} },
    { id: 2, type: "slowBookie", fields: { bookie: 1, delayMs: 500 } },
    { id: 3, type: "fillBookie", fields: { bookie: "127.0.0.1:3183" } },
    { id: 4, type: "partition", fields: { a: "broker-0", b: "metadata" } },
    { id: 5, type: "slowMetadata", fields: { delayMs: 500 } },
  ];
  const state = await (await fetch(`${cluster.adminUrl}/control/`)).json();
  await page.route(
    ({ pathname }) => pathname === "/" || pathname === "/control/",
    (route) => route.fulfill({ json: { ...state, faults } }),
  );
  await view.open("faults");
  await view.shows("5 active faults");
  expect(await page.locator(".active-faults li > span").allTextContents()).toEqual([
    `A broker is paused: ${idsOf(cluster)[0]}`,
    "A bookie is slow: 127.0.0.1:3182",
    "A bookie is full: 127.0.0.1:3183",
    "A connection is cut: broker-0 and metadata",
    "The metadata store is slow",
  ]);
});

it("ends only the chosen one of several faults", async () => {
  await using cluster = await startWithControl({ consoleControl: true });
  const { view, page, change } = await open(cluster);
  for (const port of [3181, 3182, 3183]) await change(`Slow by 500 ms 127.0.0.1:${port}`);
  await view.shows("3 active faults");
  const ended = page.waitForResponse((response) => response.request().method() === "DELETE");
  await page.locator(".active-faults li", { hasText: ":3182" }).getByRole("button", { name: "End" }).click();
  await ended;
  const { faults } = await (await fetch(`${cluster.adminUrl}/control/`)).json();
  expect(faults).toMatchObject([{ fields: { bookie: 0 } }, { fields: { bookie: 2 } }]);
});

it("controls a server that has restarted on the same ports", async () => {
  await using before = await startWithControl({ consoleControl: true });
  const { view, page, button, change } = await open(before);
  await change("Add bookie");
  const [port, httpPort] = [before.serviceUrl, before.adminUrl].map((url) => Number(new URL(url).port));
  // The page must not notice the restart before the click.
  await page.clock.install();
  await page.clock.pauseAt(Date.now() + 1000);
  await before.close();
  await using cluster = await startWithControl({ consoleControl: true, port, httpPort });
  await button("Pause").dispatchEvent("click");
  await page.clock.resume();
  await view.shows("Cluster time · paused");
  await button("Copy as test").waitFor({ state: "detached" });
  await change("Run");
  await change("Add bookie");
  expect(cluster.bookies).toHaveLength(4);
  await change(`Kill ${idsOf(cluster)[0]}`);
  await change(`Restart ${idsOf(cluster)[0]}`);
});

it("copies each fault and its end across pages, as a test that always passes", { timeout: 360_000 }, async () => {
  await using cluster = await startWithControl({ brokers: 2, consoleControl: true });
  const { page, change, visit, copy } = await open(cluster);
  await change("Slow by 500 ms 127.0.0.1:3181");
  await visit("Brokers");
  await visit("Faults");
  await change("End");
  await change("Fill 127.0.0.1:3182");
  await page.reload();
  await change("Cut");
  await change("End all");
  await change("Add bookie");
  await change(`Kill ${idsOf(cluster)[0]}`);
  const source = await copy();
  expect(source).toContain("{ brokers: 2, bookies: 3,");
  expect(source.split("\n").slice(7, 16)).toEqual([
    "  using fault1 = faults.bookie(0).slow(500);",
    "  fault1[Symbol.dispose]();",
    "  await using fault2 = await faults.bookie(1).fill();",
    '  using fault3 = faults.partition("broker-0", "127.0.0.1:3181");',
    "  fault3[Symbol.dispose]();",
    "  await fault2[Symbol.asyncDispose]();",
    "  await t.cluster.addBookie();",
    "  await faults.broker(0).kill();",
    "  // Let the sessions of silent nodes expire, and the client reconnect.",
  ]);
  expect(await runCopiedTests(Array(10).fill(source))).toContain("10 passed");
});

it("writes a test that passes for each type of fault, and ends a fault only if it can prevent the send", async () => {
  const killBroker = { type: "killBroker" };
  const killBookie = { type: "killBookie", bookie: "127.0.0.1:3182" };
  const cases = [
    { brokers: 1, faults: [killBroker], isRepaired: true },
    { faults: [killBroker, { type: "pauseBroker", broker: "broker-1" }], isRepaired: true },
    { faults: [killBookie], isRepaired: true },
    { faults: [{ type: "fillBookie" }, { type: "pauseBookie" }], isRepaired: true },
    { brokers: 1, isBrokerAdded: true, faults: [killBroker], isRepaired: true },
    { faults: [{ type: "metadataUnavailable" }, killBroker], isRepaired: true },
    { faults: [{ type: "partition", a: ["broker-0", "broker-1"], b: "metadata" }], isRepaired: true },
    { faults: [{ type: "failNextSend", message: '"); throw 1; ("' }, { type: "holdReceipt" }], isRepaired: true },
    { faults: ["drop", "hold", "reorder"].map((type) => ({ type, command: "SEND", count: 2 })), isRepaired: true },
    { faults: [{ type: "delay", command: "SEND", delayMs: 60_000 }], isRepaired: true },
    { faults: [{ type: "pauseBroker" }], isRepaired: false },
    { faults: [{ type: "killBroker", broker: 1 }], isRepaired: false },
    { bookies: 4, faults: [killBookie, killBroker], isRepaired: false },
    {
      faults: [{ type: "slowMetadata", delayMs: 500 }, { type: "slowBookie", delayMs: 500 }, killBroker],
      isRepaired: false,
    },
    { faults: [killBroker, { type: "restartBroker" }, { type: "disconnectClients" }], isRepaired: false },
    {
      faults: [
        { type: "restartBookie", wipe: true },
        { type: "expireSession", node: "broker-0" },
      ],
      isRepaired: false,
    },
  ];
  const sources: string[] = [];
  for (const { brokers = 2, bookies = 3, isBrokerAdded, faults, isRepaired } of cases) {
    await using cluster = await startWithControl({ brokers, bookies, controlPort: 0 });
    if (isBrokerAdded) await fetch(`${cluster.controlUrl}/brokers`, { method: "POST" });
    for (const fault of faults) {
      const response = await fetch(`${cluster.controlUrl}/faults`, { method: "POST", body: JSON.stringify(fault) });
      expect(response.status, fault.type).toBe(201);
    }
    const read = async () => (await (await fetch(`${cluster.controlUrl}/faults/test`)).json()).source;
    sources.push(await read());
    expect(sources.at(-1).includes("End the remaining faults"), sources.at(-1)).toBe(isRepaired);
    await fetch(`${cluster.controlUrl}/reset`, { method: "POST" });
    expect(await read()).toBeNull();
  }
  expect(await runCopiedTests([...sources, ...sources])).toContain(`${2 * cases.length} passed`);
});
