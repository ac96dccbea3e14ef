// Builds the playground without the rest of the site, and uses it in headless Chromium.
import { readFileSync } from "node:fs";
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
const ORDERS = "admin/v2/persistent/public/default/orders";
const BILLING = `${ORDERS}/subscription/billing`;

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
  /** Returns the ids of the brokers, bookies or workers that the diagram shows in a state. */
  const nodes = (kind: string, state: string): Promise<string[]> =>
    page.locator(`#${kind}s [data-state=${state}]`).evaluateAll((all) => all.map(({ id }) => id.replace("at-", "")));
  const toggle = (id: string) => page.locator(`[id="at-${id}"]`).click();
  /** Reads a resource of the topic from the admin API. Returns `undefined` while no broker answers. */
  const admin = (resource: string) =>
    frame.locator("body").evaluate(
      (_, url) =>
        fetch(url).then(
          (response) => (response.ok ? response.json() : undefined),
          () => undefined,
        ),
      `${site().url}${ORDERS}/${resource}`,
    );
  return {
    page,
    frame,
    counts,
    nodes,
    toggle,
    admin,
    /** Clicks all brokers, bookies or workers in some states, and waits until the diagram shows none of them so. */
    async toggleAll(kind: string, ...states: string[]) {
      const find = async () => (await Promise.all(states.map((state) => nodes(kind, state)))).flat();
      for (const id of new Set(await find())) await toggle(id);
      await eventually(find).toEqual([]);
    },
    /** Records the dots from now on. Returns the function that lists them. */
    async watchDots() {
      const seen = await page.locator("#dots").evaluateHandle((dots) => {
        const all = [];
        new MutationObserver((changes) => {
          for (const { className, textContent, dataset } of changes.flatMap(({ addedNodes }) => [...addedNodes])) {
            all.push({ kind: className.replace("dot ", ""), order: textContent, ...dataset });
          }
        }).observe(dots, { childList: true });
        return all;
      });
      return () => seen.jsonValue();
    },
    count: async (name: string) => (await counts())[name] as number,
    click: (name: string | RegExp) => page.getByRole("button", { name, exact: true }).click(),
    sees: (text: string | RegExp) => page.getByText(text).first().waitFor(),
    /** Returns the subscription's type once for each of its consumers. */
    async crew() {
      const billing = (await admin("stats"))?.subscriptions.billing;
      return billing?.consumers.map(() => billing.type);
    },
    /** Waits until more orders are handled, and each order that was sent is handled or a dead letter. */
    async flows() {
      const before = (await counts()).handled as number;
      await eventually(async () => {
        const { sent, handled, dead, dismissed, waiting, lost } = await counts();
        return { hasMoved: handled >= before + 4, open: sent - handled - dead - dismissed, waiting, lost };
      }).toEqual({ hasMoved: true, open: 0, waiting: 0, lost: 0 });
    },
    /** Sends an order, and waits until the console shows it. */
    async orders(item: string) {
      await page.getByLabel("Item").fill(item);
      await page.getByLabel("Item").press("Enter");
      await frame.getByText(JSON.stringify(item)).first().waitFor();
    },
    /** Sends a request to the cluster, as a button of the console does. */
    post: (path: string, method = "POST") =>
      frame
        .locator("body")
        .evaluate(async (_, [url, method]) => (await fetch(url, { method })).status, [site().url + path, method]),
  };
}

it("shows the code that runs, from its event on, and links each kind of control to a guide", async () => {
  const { page, flows } = await open();
  await flows();
  const code = await page.locator("code").textContent();
  expect(code).toMatch(/^const Order = z\.object/);
  const source = readFileSync(join(root, "docs/playground/src/shop.ts"), "utf8");
  expect(code).toBe(source.replace(/^(import [^;]*;\s*)+/, ""));

  await page.getByLabel("Item").fill("tea");
  const links = new Set<string>();
  for (const control of [
    "#fail",
    "#repeat",
    "[type=submit]",
    "[type=radio]",
    ".node.worker",
    ".node.bookie",
    ".node.broker",
  ]) {
    await page.locator(control).first().click();
    // Leaving the page would end its cluster.
    links.add(await page.locator(".caption a[target=_blank]").getAttribute("href"));
  }
  expect(links.size).toBe(7);
  for (const link of links) {
    const [path, anchor] = link.split("#");
    const guide = readFileSync(join(root, "docs/playground", `${path}.md`), "utf8");
    expect(guide.toLowerCase().replace(/[()]/g, "").replaceAll(" ", "-")).toContain(`#-${anchor}\n`);
  }
});

it("draws what the admin API reports, before and after a broker and a bookie are killed through the diagram", async () => {
  const { page, admin, nodes, toggle, sees, flows, counts, watchDots } = await open();
  const port = (id: string) => id.split(":")[1];
  const reported = async () => {
    const stats = await admin("stats");
    const { ledgerId, metadata } = (await admin("internalStats?metadata=true")).ledgers.at(-1);
    return {
      owners: [stats.ownerBroker],
      ensemble: /\[([^[]*)\]\}/.exec(metadata)[1].split(", ").sort(),
      ledgers: Array(3).fill(`ledger ${ledgerId}`),
      workers: stats.subscriptions.billing.consumers.map(({ consumerName }) => consumerName).sort(),
    };
  };
  const drawn = async () => ({
    owners: await nodes("broker", "in-use"),
    ensemble: await nodes("bookie", "in-use"),
    ledgers: await page.locator("#bookies [data-state=in-use] .detail").allTextContents(),
    workers: await nodes("worker", "in-use"),
  });
  /** Compares the nodes in use, and the ways of the next orders, with the admin API. */
  const compare = async () => {
    await flows();
    // Orders flow again as soon as the first worker is back.
    await eventually(async () => (await reported()).workers).toEqual(["worker-1", "worker-2"]);
    const facts = await reported();
    await eventually(drawn).toEqual(facts);
    const dots = await watchDots();
    const { sent } = await counts();
    const hopsOfFirst = async () => {
      const all = await dots();
      const first = all.find(({ from, order }) => from === "shop" && Number(order) > sent);
      return all.filter(({ order }) => order === first?.order);
    };
    await eventually(hopsOfFirst).toMatchObject([
      { from: "shop", to: facts.owners[0] },
      { from: facts.owners[0], to: "subscription" },
      { from: "subscription", to: expect.stringMatching(/^worker-[12]$/) },
    ]);
    const copies = (await dots()).filter(({ kind }) => kind === "copy").slice(-3);
    expect(copies.map(({ from, to }) => [from, to]).sort()).toEqual(facts.ensemble.map((to) => [facts.owners[0], to]));
    return facts;
  };

  const start = await compare();
  expect(start.workers).toEqual(["worker-1", "worker-2"]);
  const [spareBroker] = await nodes("broker", "idle");
  await toggle(spareBroker);
  await sees(`Broker ${port(spareBroker)} is dead, but nothing had to move`);
  await toggle(spareBroker);
  await sees(`is back, and the topic stays on broker ${port(start.owners[0])}`);

  await toggle(start.owners[0]);
  await sees(`Broker ${port(start.owners[0])} is dead, so the topic has moved to broker ${port(spareBroker)}`);
  const moved = await compare();
  const { repeated } = await counts();
  await sees(repeated === 0 ? `moved to broker ${port(spareBroker)}.` : `which has repeated ${repeated} order`);
  expect(moved.owners).toEqual([spareBroker]);
  expect(await nodes("broker", "dead")).toEqual(start.owners);

  const [spareBookie] = await nodes("bookie", "idle");
  await toggle(spareBookie);
  await sees(`Bookie ${port(spareBookie)} is dead, but the open ledger does not use it`);
  const victim = moved.ensemble[2];
  await toggle(victim);
  // Two copies confirm an order, so orders can flow before the ledger has replaced the bookie.
  await sees("so the ensemble has changed");
  const changed = await compare();
  const added = changed.ensemble.filter((id) => !moved.ensemble.includes(id));
  expect(added).toHaveLength(1);
  expect(changed.ensemble).not.toContain(victim);
  await sees(
    `Bookie ${port(victim)} is dead, so the ensemble has changed, and new copies go to bookie ${port(added[0])}.`,
  );
  expect(await nodes("bookie", "dead")).toEqual([spareBookie, victim].sort());
});

it("moves the customers of a killed worker to the other one, and back after its restart", async () => {
  const { page, click, sees, crew } = await open();
  const customers = async (worker: number) =>
    (await page.locator(`#detail-worker-${worker}`).textContent()).split(", ");
  await eventually(async () => [...(await customers(1)), ...(await customers(2))].length).toBe(7);
  const before = await customers(2);
  const names = new Intl.ListFormat("en-GB").format(before);
  await click(/^Kill worker-2/);
  await sees(`worker-2 is dead, so the broker has given the orders of ${names} to worker-1.`);
  await eventually(() => customers(1)).toHaveLength(7);
  expect(await crew()).toEqual(["Key_Shared"]);
  await click(/^Restart worker-2/);
  await sees(`worker-2 has joined, and got the latest orders of ${names}.`);
});

it.each([
  ["Key_Shared", ["failed worker"]],
  ["Shared", ["retry subscription", "failed worker"]],
])("draws three attempts of a failed order on %s, and its way to the dead letters", async (type, retry) => {
  const { page, click, sees, crew, watchDots } = await open();
  await page.getByLabel(type, { exact: true }).check();
  await eventually(crew).toEqual([type, type]);
  const dots = await watchDots();
  await click("Fail an order");
  await sees(/Order \d+ has failed 3 times, and is now a dead letter/);
  const [id] = /\d+/.exec(await page.locator("#story").textContent());
  const hops = async () =>
    (await dots())
      .filter(({ order }) => order === id)
      .map(({ kind, to }) => `${kind} ${to.replace(/[-\d.:]+/, "")}`.trim());
  await eventually(hops).toEqual(["order", "order subscription", "failed worker", ...retry, ...retry, "retry letters"]);
  expect(await page.locator("#letters").textContent()).toBe("1");
});

it("follows an order whose correction has another id, also if that fails again", async () => {
  const { frame, click, counts, flows, sees } = await open();
  await click("Fail an order");
  for (const [id, card] of [
    ["900001", "expired"],
    ["1", "valid"],
  ]) {
    await eventually(counts).toMatchObject({ dead: 1, dismissed: 0 });
    await frame.getByRole("link", { name: "Dead letters", exact: true }).click();
    const letter = frame
      .getByRole("table", { name: "Dead letters" })
      .getByRole("row", { name: id === "1" ? "900001" : "expired" });
    await letter.getByRole("link").click();
    await frame.getByRole("link", { name: "Edit and resend" }).click();
    await frame.getByLabel("id", { exact: true }).fill(id);
    await frame.getByLabel("card", { exact: true }).fill(card);
    await frame.getByRole("button", { name: "Send message" }).click();
    await frame.getByText("The correction is sent").waitFor();
  }
  await sees(/Order \d+ was corrected, and a worker has charged it/);
  await flows();
  expect(await counts()).toMatchObject({ dead: 0, dismissed: 0, repeated: 0, lost: 0 });
});

it("keeps its brokers and repeats no order when the page gets no processor for a while", async () => {
  const { page, counts, flows, admin } = await open();
  await flows();
  const opened = async () => (await admin("internalStats")).lastLedgerCreatedTimestamp;
  const before = await opened();
  // A session is in danger if the pause begins between its last keep-alive and its check, so each begins at another point.
  for (const runningMs of [1500, 1700, 1900, 2100]) {
    await page.evaluate(async (runningMs) => {
      for (const endMs = performance.now() + 2500; performance.now() < endMs;);
      await new Promise((resolve) => setTimeout(resolve, runningMs));
    }, runningMs);
  }
  await flows();
  expect(await counts()).toMatchObject({ repeated: 0 });
  expect(await opened()).toBe(before);
});

it("counts only the open dead letters", async () => {
  const { page, frame, click, counts, flows } = await open();
  for (const dead of [1, 2]) {
    await click("Fail an order");
    await eventually(counts).toMatchObject({ dead });
  }
  await frame.getByRole("heading", { name: "2 dead letters" }).waitFor();
  await frame
    .getByLabel(/^Select message/)
    .first()
    .check();
  for (const name of ["Dismiss selected…", "Dismiss 1 letter"]) await frame.getByRole("button", { name }).click();
  await eventually(() => page.locator("#letters").textContent()).toBe("1");
  // The card is declined again, which makes a new letter.
  for (const name of ["Return all 1…", "Return 1 letter"]) await frame.getByRole("button", { name }).click();
  await eventually(counts).toMatchObject({ dead: 0 });
  await eventually(counts).toMatchObject({ dead: 1, dismissed: 1, repeated: 0, lost: 0 });
  await flows();
});

it.each([
  ["its subscription", "orders-billing-RETRY", "retry"],
  ["all subscriptions", "orders", "source"],
])("follows a letter that returns to %s while no worker runs, with the diagram in view", async (_, topic, choice) => {
  const profile = await newProfile({ viewport: { width: 1280, height: 800 } });
  const { page, frame, click, counts, sees, post, toggleAll } = await open(profile);
  await click("Fail an order");
  await sees("choose Edit and resend");
  const letters = await frame.locator("body").evaluate(() => location.href);
  await toggleAll("worker", "in-use", "idle");
  await frame.locator("body").evaluate((_, url) => history.pushState(null, "", url), letters);
  await frame.getByRole("button", { name: "Return all 1…" }).click();
  await frame.getByLabel("Send to").selectOption(choice);
  await page.evaluate(() => scrollTo(0, 600));
  await frame.getByRole("button", { name: "Return 1 letter" }).click();
  await sees(/Order \d+ was returned, and waits for a worker/);
  const { sent, handled, waiting, ...others } = await counts();
  expect([sent - handled - waiting, others]).toEqual([0, { dead: 0, dismissed: 0, repeated: 0, lost: 0 }]);
  await eventually(async () => (await page.locator("#stage").boundingBox()).y).toBeGreaterThanOrEqual(0);
  expect(await post(`admin/v2/persistent/public/default/${topic}/subscription/billing/skip_all`)).toBe(204);
  await sees(/Order \d+ is lost/);
});

it("keeps the caption of a restarted bookie in step with the diagram", async () => {
  const { page, nodes, toggle, flows, post, sees } = await open();
  await flows();
  const bookie = (await nodes("bookie", "in-use")).at(-1);
  const seen = await page.locator(`[id="at-${bookie}"]`).evaluateHandle((node) => {
    const pairs = new Set();
    setInterval(() => {
      const [, claim] =
        /is back, \w+ (belongs|the open ledger)/.exec(document.querySelector("#story").textContent) ?? [];
      if (claim) pairs.add(`${claim}: ${node.dataset.state}`);
    }, 20);
    return pairs;
  });
  await toggle(bookie);
  await sees("so the ensemble has changed");
  await toggle(bookie);
  await sees("is back, but the open ledger does not use it");
  // Each unload opens a ledger with a new ensemble.
  await eventually(async () => {
    await post(`${ORDERS}/unload`, "PUT");
    await flows();
    return page.locator("#story").textContent();
  }).toContain("is back, and belongs to the ledger's ensemble");
  expect(await seen.evaluate((pairs) => [...pairs].sort())).toEqual(["belongs: in-use", "the open ledger: idle"]);
});

it("claims no flow during an outage, and shows no old error during its repair", async () => {
  const { page, click, nodes, toggle, toggleAll, flows, sees } = await open();
  await flows();
  const notices = await page.locator("#problem").evaluateHandle((notice) => {
    const all = new Set();
    new MutationObserver(() => all.add(notice.textContent)).observe(notice, { childList: true });
    return all;
  });
  const [owner] = await nodes("broker", "in-use");
  const ensemble = await nodes("bookie", "in-use");
  const spares = await nodes("bookie", "idle");
  // The spares die first, because one could otherwise join the ensemble between two clicks.
  await toggleAll("bookie", "idle", "in-use");
  await click(/^Kill worker-1/);
  await click(/^Start worker-3/);
  await toggle(owner);
  await click(/^Kill worker-2/);
  await sees("worker-2 is dead, and no new order reaches the subscription.");
  for (const bookie of [...spares, ensemble[0]]) await toggle(bookie);
  await sees("If they keep waiting, restart a bookie");
  // The shop's send fails after its time limit of 30 s.
  await page.waitForTimeout(35_000);
  await toggle(ensemble[1]);
  await flows();
  expect(await page.locator("#story").textContent()).not.toContain("nothing had to move");
  expect(await notices.evaluate((all) => [...all].filter((text) => text.includes("keeps trying")))).toEqual([]);
});

it("keeps a visitor's order open in the console while later ones arrive", async () => {
  const { frame, orders, flows } = await open();
  await orders("42 apples");
  await frame.locator(".detail").getByText("42 apples").first().waitFor();
  await flows();
  expect(await frame.locator("tbody tr:has(.whole-row)").allTextContents()).toEqual([
    expect.stringContaining("42 apples"),
  ]);
});

it.each([
  ["while workers run", false],
  ["while no worker runs", true],
])("counts a letter that is corrected %s as handled once", async (_, isStopped) => {
  const { frame, click, counts, sees, flows, toggleAll } = await open();
  await click("Fail an order");
  await sees("is now a dead letter");
  await frame.getByRole("table", { name: "Dead letters" }).getByRole("link").first().click();
  await frame.getByRole("link", { name: "Edit and resend" }).click();
  const editor = await frame.locator("body").evaluate(() => location.href);
  if (isStopped) {
    await toggleAll("worker", "in-use", "idle");
    await frame.locator("body").evaluate((_, url) => history.pushState(null, "", url), editor);
  }
  await frame.getByLabel("card").selectText();
  await frame.getByLabel("card").pressSequentially("valid");
  await frame.getByRole("button", { name: "Send message" }).click();
  if (isStopped) {
    await eventually(async () => {
      const { sent, handled, dead, waiting } = await counts();
      return { dead, uncounted: sent - handled - waiting };
    }).toEqual({ dead: 0, uncounted: 0 });
    await click(/^Restart worker-1/);
  } else await sees(/Order \d+ was corrected, and a worker has charged it/);
  await flows();
  expect(await counts()).toMatchObject({ dead: 0, repeated: 0, lost: 0 });
});

it("tells nothing but the outage while all brokers are dead", async () => {
  const { page, click, count, counts, flows, nodes, toggle, toggleAll, sees } = await open();
  await flows();
  const [bookie] = await nodes("bookie", "in-use");
  await toggleAll("broker", "in-use", "idle");
  for (const act of [
    () => click(/^Kill worker-2/),
    () => click(/^Start worker-4/),
    () => toggle(bookie),
    () => page.getByLabel("Shared", { exact: true }).check(),
    () => click("Fail an order"),
  ]) {
    const waiting = await count("waiting");
    await act();
    // The page draws the counters and the caption together.
    await eventually(() => count("waiting")).toBeGreaterThan(Math.min(waiting, 11));
    expect(await page.locator("#story").textContent()).toBe("No broker is left to own the topic, so no order moves.");
  }
  await toggle((await nodes("broker", "dead"))[0]);
  await sees("is back, and owns the topic");
  await eventually(counts).toMatchObject({ dead: 1, lost: 0 });
});

it("gives the orders to the workers as each subscription type does, and makes dead letters with each", async () => {
  const { page, frame, click, crew, counts, flows, sees, nodes } = await open();
  const charges = () => page.locator(".charges").allTextContents();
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
    await eventually(() => nodes("worker", "in-use")).toHaveLength(busy);
    const before = await charges();
    await click("Fail an order");
    await eventually(counts).toMatchObject({ dead: index + 1 });
    await frame.getByRole("heading", { name: `${index + 1} dead letter` }).waitFor();
    await flows();
    await eventually(async () => (await charges()).filter((text, i) => text !== before[i])).toHaveLength(busy);
  }
  await frame.getByText("the card has expired").first().waitFor();
  await click(/^Start worker-3/);
  await sees("rejected worker-3 with ConsumerBusy");
  await flows();
  expect(await crew()).toEqual(["Exclusive"]);
  await click(/^Kill worker-1/);
  await eventually(() => nodes("worker", "in-use")).toEqual(["worker-2"]);
  await page.getByLabel("Shared", { exact: true }).check();
  await eventually(crew).toEqual(["Shared", "Shared"]);
  expect(await counts()).toMatchObject({ dead: 4, repeated: 0, lost: 0 });
});

it("stops a repeated sequence id at the broker", async () => {
  const { click, sees, flows, counts, nodes, watchDots } = await open();
  await flows();
  const dots = await watchDots();
  await click("Repeat a sequence id");
  await sees(/The broker has dropped the second copy of order \d+/);
  await flows();
  const [owner] = await nodes("broker", "in-use");
  await eventually(async () => (await dots()).filter(({ kind }) => kind === "duplicate")).toMatchObject([
    { from: "shop", to: owner },
  ]);
  expect(await counts()).toMatchObject({ repeated: 0, lost: 0 });
});

it("loses nothing when brokers die, and the console follows the living one", async () => {
  const { page, frame, click, count, sees, flows, orders, nodes, toggle, toggleAll } = await open();
  for (const round of [1, 2]) {
    await flows();
    const [owner] = await nodes("broker", "in-use");
    const others = await nodes("broker", "idle");
    await toggle(owner);
    await sees("so the topic has moved");
    await flows();
    await eventually(() => frame.locator(".brokers b").allTextContents()).toEqual(others);
    await orders(`after death ${round}`);
    await toggle(owner);
    await eventually(() => frame.locator(".brokers b").count()).toBe(2);
    // The console can show the restart before the diagram does.
    await eventually(() => nodes("broker", "dead")).toEqual([]);
  }
  await toggleAll("broker", "in-use", "idle");
  await sees(/All brokers are dead.*Restart a broker to go on/);
  await sees(/\d+ orders wait/);
  await eventually(() => count("waiting")).toBeGreaterThan(3);
  await frame.getByText("The cluster does not respond").first().waitFor();
  await page.getByLabel("Failover").check();
  await toggle((await nodes("broker", "dead"))[0]);
  await flows();
  await orders("after the outage");
  await click("Repeat a sequence id");
  await sees("dropped the second copy");
  expect(await page.locator("#problem").textContent()).toBe("");
});

it("loses nothing when bookies die", async () => {
  const { page, frame, click, sees, flows, nodes, toggle, toggleAll } = await open();
  await flows();
  // The first bookie runs the Auditor, whose successor would restore the copies before the console shows the gap.
  await toggle((await nodes("bookie", "in-use")).at(-1));
  await frame
    .getByText(/from [1-9]\d*$/)
    .first()
    .waitFor();
  await flows();
  await eventually(() => nodes("bookie", "in-use")).toHaveLength(3);
  await toggleAll("bookie", "in-use", "idle");
  await sees(/Too many bookies are dead.*Restart bookies to go on/);
  await sees(/\d+ orders wait/);
  await frame.getByRole("img", { name: "on a bookie that does not run" }).first().waitFor();
  await click("Fail an order");
  await toggleAll("bookie", "dead");
  await eventually(() => page.locator("#dead").textContent()).toBe("1");
  await flows();
  expect(await page.locator("#problem").textContent()).toBe("");
});

it("shows no owner while a broker cannot load the topic, and goes on when the bookies are back", async () => {
  const { sees, flows, nodes, toggle, toggleAll } = await open();
  await flows();
  const [owner] = await nodes("broker", "in-use");
  await toggleAll("bookie", "in-use", "idle");
  await sees("Too many bookies are dead");
  await toggle(owner);
  await sees("the orders wait until the topic has an owner again");
  await toggle(owner);
  await sees("is back, and the orders wait");
  await sees("no answer");
  expect(await nodes("broker", "in-use")).toEqual([]);
  await toggleAll("bookie", "dead");
  await flows();
  await eventually(() => nodes("broker", "in-use")).toHaveLength(1);
});

it("recovers from many fast clicks on all controls", async () => {
  const { page, flows, crew } = await open();
  await flows();
  await page.locator("fieldset").evaluate((controls) => {
    // An even number of clicks leaves each broker and bookie alive.
    for (let round = 0; round < 6; round++) {
      for (const one of controls.querySelectorAll<HTMLElement>("[type=button], [type=radio]")) one.click();
    }
    for (const worker of [3, 4]) controls.querySelector<HTMLElement>(`#at-worker-${worker}`).click();
  });
  await eventually(crew).toEqual(Array(4).fill("Key_Shared"));
  await flows();
});

it("counts skipped orders as lost, and those that a rewind brings back as handled or repeated", async () => {
  const { click, count, counts, flows, post, toggleAll, sees } = await open();
  await flows();
  await toggleAll("worker", "in-use", "idle");
  await sees(/No worker is running.*Start a worker to go on/);
  await eventually(() => count("waiting")).toBeGreaterThan(4);
  expect(await count("lost")).toBe(0);
  const handled = await count("handled");
  expect(await post(`${BILLING}/skip/3`)).toBe(204);
  await eventually(counts).toMatchObject({ lost: 3, handled });
  expect(await post(`${BILLING}/resetcursor/0`)).toBe(204);
  await click(/^Restart worker-1/);
  await flows();
  expect(await counts()).toMatchObject({ lost: 0, repeated: handled });
});

it("keeps the text of a visitor as text", async () => {
  const { page, frame, orders, sees } = await open();
  const text = `<img src=x onerror="throw 1"></script>&amp; $& \${1}`;
  await orders(text);
  await sees(text);
  expect([await page.locator("main img").count(), await frame.locator("img").count()]).toEqual([0, 0]);
});

it.each(["../../x", "//example.invalid/", "%2e%2e/x", "<img src=x>"])(
  "keeps the view %s inside the console",
  async (view) => {
    const { frame } = await open(undefined, `?${new URLSearchParams({ view })}`);
    await frame.getByRole("main").waitFor();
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
  await second.toggleAll("broker", "in-use", "idle");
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

it("fits the diagram, the counters and all controls into 1366 × 768 pixels, even with a notice", async () => {
  const { page, toggleAll, sees } = await open(await newProfile({ viewport: { width: 1366, height: 768 } }));
  await sees("owns the topic");
  await toggleAll("broker", "in-use", "idle");
  await sees("All brokers are dead");
  const outside = await page
    .locator(".stage, dd, button, input")
    .evaluateAll((all) =>
      all.filter((one) => one.getBoundingClientRect().bottom + scrollY > innerHeight).map(({ outerHTML }) => outerHTML),
    );
  expect(outside).toEqual([]);
});

it("moves nothing with reduced motion, and still tells what happens", async () => {
  const { page, click, sees, flows, watchDots } = await open(await newProfile({ reducedMotion: "reduce" }));
  const dots = await watchDots();
  await click("Fail an order");
  await sees("is now a dead letter");
  await flows();
  expect(await dots()).toEqual([]);
  expect(await page.locator("#wires .bookie").count()).toBe(3);
});

it.each([
  [1366, "light"],
  [390, "dark"],
  [360, "light"],
] as const)("is accessible and fits into %i pixels, in the %s theme", async (width, colorScheme) => {
  const { page, flows, sees } = await open(await newProfile({ viewport: { width, height: 800 }, colorScheme }));
  await flows();
  await page.getByRole("button", { name: "Fail an order" }).focus();
  for (const key of ["Tab", "Enter"]) await page.keyboard.press(key);
  await sees("dropped the second copy");
  for (const key of ["Tab", "Tab", "Tab", "Space"]) await page.keyboard.press(key);
  await page
    .getByRole("button", { name: /^Restart broker/ })
    .and(page.locator(":focus"))
    .waitFor();
  await flows();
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
  const { page, frame, click, orders } = await open(profile);
  await page.locator("#brokers [data-state=in-use]").click();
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
