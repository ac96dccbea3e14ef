// Uses the console as a person does.

import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type Consumer, defineTopic, PulsarClient } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { type Cluster, startCluster } from "@pulsewire/server";
import type { Page } from "playwright-core";
import { beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { controlledLabs } from "../../../../packages/server/src/cli/controlled-labs.ts";
import { startWithControl } from "../../../../packages/server/src/start/start-cluster.ts";
import { root } from "../../../support/bundle.ts";
import { launchChromium } from "../../../support/chromium.ts";
import { outputOf } from "../../../support/process.ts";
import { forSuite, runsAll } from "../../../support/suite-options.ts";
import { openPage } from "../open-page.ts";
import { checkAccess, checkManyTopics } from "./check-access.ts";
import { testActions } from "./check-actions.ts";
import { testBrowsing } from "./check-browsing.ts";
import { checkDecimals } from "./check-decimals.ts";
import { checkProtobuf } from "./check-protobuf.ts";
import { ConsolePage } from "./console-page.ts";

const HOSTILE = '<img src=x onerror="document.title=1">';

beforeAll(async () => {
  await outputOf(process.execPath, ["packages/console/scripts/build.mjs", "--if-needed"], root);
});
const browser = forSuite(launchChromium);

describe("the console", () => {
  const cluster = forSuite(() => startWithControl({ controlPort: 0, loadLabs: async () => controlledLabs() }));
  const client = forSuite(async () => new PulsarClient({ serviceUrl: cluster().serviceUrl }));
  beforeAll(async () => {
    await addDeadLetter(client());
    for (const topic of ["orders", HOSTILE]) {
      await client().subscribe({ topic, subscription: `${topic} readers`, consumerName: topic });
      await (await client().createProducer({ topic })).send("hello");
    }
  });
  const open = async (): Promise<ConsolePage> => new ConsolePage(await openPage(browser()), cluster());

  it("lists and searches topics, and shows hostile names as text", async () => checkTopics(await open()));
  it("shows, filters and sends messages", async () =>
    checkMessages(await open(), client(), new PulsarAdmin({ serviceUrl: cluster().adminUrl })));
  it.runIf(runsAll)("reads and sends Protobuf, and shows its schema", async () =>
    checkProtobuf(await open(), client()),
  );
  it.runIf(runsAll)("sends, filters and edits decimals and times", async () => checkDecimals(await open(), client()));
  it("returns a dead letter", async () => checkDeadLetters(await open(), client()));
  it.runIf(runsAll)("groups dead letters by their cause", async () => checkCauses(await open(), client()));
  it.runIf(runsAll)("plans capacity and runs a lab", async () => checkPlanning(await open()));
  it("draws the cluster, and injects faults", async () => checkFaults(await open(), cluster()));
  it.runIf(runsAll)("continues when the cluster is back", async () => checkReconnection(await open(), cluster()));
  it("asks for a token, and names a missing permission", () => checkAccess(browser()));
  it.runIf(runsAll)("lists and searches 100,000 topics", () => checkManyTopics(browser()));
});

it("the console adds a bookie and a broker", async () => {
  await using cluster = await startWithControl({ consoleControl: true });
  const view = new ConsolePage(await openPage(browser()), cluster);
  await view.open("faults");
  await view.page.getByRole("button", { name: "Add bookie" }).click();
  await view.page.getByRole("button", { name: "Kill 127.0.0.1:3184" }).click();
  await view.shows("does not run", "kills the added bookie");
  await view.page.getByRole("button", { name: "Add broker" }).click();
  await view.page.getByRole("region", { name: "Brokers" }).getByRole("listitem").nth(1).waitFor();
  expect([cluster.brokers.length, cluster.bookies.length]).toEqual([2, 4]);
});

it("the console shows why the health check fails", async () => {
  await using cluster = await startCluster();
  cluster.faults.bookie(0).kill();
  const view = new ConsolePage(await openPage(browser()), cluster);
  await view.open("brokers");
  await view.shows("bookie 127.0.0.1:3181 is down", "names the cause");
});

it("the console lists pitfalls as they occur, with hostile names as text", async () => {
  await using cluster = await startCluster({ pitfalls: true });
  await using client = new PulsarClient({ serviceUrl: cluster.serviceUrl });
  const view = new ConsolePage(await openPage(browser()), cluster);
  await view.open("pitfalls");
  await view.shows("No pitfalls so far", "starts without findings");
  await (await client.createProducer({ topic: HOSTILE })).send("early");
  await client.subscribe({ topic: HOSTILE, subscription: HOSTILE, consumerName: HOSTILE, initialPosition: "Latest" });
  await view.shows("missed-before-subscription", "lists a finding");
  await expect(view.page.getByRole("main").getByRole("link").textContent()).resolves.toContain(HOSTILE);
  expect(await view.page.locator("img[src=x]").count()).toBe(0);
  await view.isAccessible("the pitfalls");
});

describe("in the console", () => testActions(browser));

it("the console shows the disk use of each bookie", async () => {
  const dataDir = mkdtempSync(join(tmpdir(), "pulsewire-console-"));
  onTestFinished(() => rmSync(dataDir, { recursive: true }));
  await using cluster = await startCluster({ dataDir, bookies: 1 });
  await using client = new PulsarClient({ serviceUrl: cluster.serviceUrl });
  await client.send("orders", new Uint8Array(2_000_000));
  const view = new ConsolePage(await openPage(browser()), cluster);
  await view.open("brokers");
  const row = view.page.getByRole("region", { name: "Disk use" }).getByRole("row").last();
  expect(await row.textContent()).toMatch(/:3181[\d.]+\sMi?B0\sB[\d.]+\sMi?B.*[MGT]i?B$/);
  await view.isAccessible("the disk use");
});

it.runIf(runsAll)("the console draws where the bookies store the latest entries, and which ones wait", async () => {
  // The paused bookies stay in the ensemble for as long as the browser needs.
  const settings = { bookkeeperClientTimeoutInSeconds: 600 };
  await using cluster = await startWithControl({ bookies: 6, ensembleSize: 5, writeQuorum: 3, settings });
  await using client = new PulsarClient({ serviceUrl: cluster.serviceUrl });
  const producer = await client.createProducer({ topic: "orders", batchingEnabled: false, sendTimeoutMs: 0 });
  const { ledgerId } = await producer.send("0");
  const holdersOf = (entryId) =>
    cluster.bookies.filter(({ bookie }) => typeof bookie.storage.read(ledgerId, entryId) === "object");
  await expect.poll(() => holdersOf(0).length, { timeout: 30_000 }).toBe(3);
  const full = holdersOf(0)[0].id;
  await cluster.faults.bookie(full).fill();
  for (let i = 1; i < 11; i++) await producer.send(`${i}`);
  const view = new ConsolePage(await openPage(browser()), cluster);
  await view.open("topic/storage?topic=public/default/orders");
  const grid = view.page.getByRole("region", { name: "Latest entries" });
  await grid.getByRole("rowheader", { name: "10 LAC" }).waitFor();
  expect(await grid.getByText(/Fragment from entry/).count()).toBe(2);
  const bookies = (await grid.locator("thead th").allTextContents()).slice(1);
  for (const entryId of [0, 6, 7, 8, 9, 10]) {
    const row = grid.getByRole("row").filter({ hasText: new RegExp(`^${entryId} (LAC)?$`) });
    const marks = await row.locator("td").evaluateAll((cells) => cells.map((cell) => cell.childElementCount > 0));
    expect(bookies.filter((_, at) => marks[at]).sort()).toEqual(holdersOf(entryId).map(({ id }) => id));
  }
  const pauses = cluster.bookies.map(({ id }) => cluster.faults.bookie(id).pause());
  const sends = Promise.all([producer.send("11"), producer.send("12")]);
  await view.shows("2 entries wait for confirmation");
  await view.isAccessible("the latest entries");
  for (const pause of pauses) pause[Symbol.dispose]();
  await sends;
  await grid.getByRole("rowheader", { name: "12 LAC" }).waitFor();
  await new PulsarAdmin({ serviceUrl: cluster.adminUrl }).subscriptions.create("orders", "s", "earliest");
  await new PulsarAdmin({ serviceUrl: cluster.adminUrl }).topics.unload("orders");
  await producer.send("in the next ledger");
  await grid.getByRole("rowheader", { name: "0 LAC", exact: true }).waitFor();
  await view.page.getByRole("button", { name: `Entries of ledger ${ledgerId}` }).click();
  await grid.getByRole("rowheader", { name: "12 LAC" }).waitFor();
});

it.runIf(runsAll)("the console says that a ledger lacks copies, until its bookie is back", async () => {
  const settings = { metadataStoreSessionTimeoutMillis: 2000, openLedgerRereplicationGracePeriod: 1000 };
  await using cluster = await startWithControl({ settings });
  await using client = new PulsarClient({ serviceUrl: cluster.serviceUrl });
  await client.send("orders", "0");
  const view = new ConsolePage(await openPage(browser()), cluster);
  await view.open("topic/storage?topic=public/default/orders");
  await view.shows("1 entry");
  const warning = view.page.getByText("copies are missing").first();
  expect(await warning.count()).toBe(0);
  await cluster.faults.bookie(2).kill();
  await warning.waitFor();
  await cluster.faults.bookie(2).restart();
  await warning.waitFor({ state: "detached" });
});

describe("browsing", () => {
  const cluster = forSuite(() => startCluster());
  const client = forSuite(async () => new PulsarClient({ serviceUrl: cluster().serviceUrl }));
  testBrowsing(async () => ({
    view: new ConsolePage(await openPage(browser()), cluster()),
    client: client(),
    admin: new PulsarAdmin({ serviceUrl: cluster().adminUrl }),
    namespace: "public/default",
  }));
});

async function checkTopics(view: ConsolePage): Promise<void> {
  const { page } = view;
  await view.open("../");
  await view.shows("5 topics", "opens from the root of the admin port");
  await view.isAccessible("the list of topics");
  await page.keyboard.press("/");
  await page.keyboard.type("onerror");
  await page.getByRole("navigation", { name: "Topics" }).getByText("orders").waitFor({ state: "detached" });
  await page.keyboard.press("Enter");
  await view.shows(`${HOSTILE} readers`, "a hostile name is a text");
  expect(await page.title(), "no script of a name runs").toContain("onerror");
  await view.open("topic/subscriptions?topic=public/default/orders");
  await view.shows("orders readers", "a URL opens a topic");
  await view.isAccessible("the subscriptions");
  await view.open("topic/subscriptions?topic=public/default/none");
  await view.shows("The topic none does not exist");
}

/** Lets a consumer fail until its message is a dead letter. */
async function addDeadLetter(client: PulsarClient): Promise<void> {
  const consumer = await client.subscribe({
    topic: "refunds",
    subscription: "bank",
    type: "Shared",
    negativeAckRedeliveryDelayMs: 1,
    deadLetterPolicy: { maxRedeliverCount: 1, deadLetterTopic: "refunds-bank-DLQ", initialSubscriptionName: "kept" },
  });
  await using producer = await client.createProducer({ topic: "refunds" });
  await producer.send({ data: "refund 1", key: "customer-1", properties: { region: "eu" } });
  for (let attempt = 0; attempt < 2; attempt++) consumer.negativeAcknowledge(await consumer.receive());
  await using letters = await client.subscribe({ topic: "refunds-bank-DLQ", subscription: "kept" });
  await letters.receive();
  await consumer.close();
}

async function checkMessages(view: ConsolePage, client: PulsarClient, admin: PulsarAdmin): Promise<void> {
  const { page } = view;
  const binary = await client.createProducer({ topic: "orders" });
  await binary.send({ data: Uint8Array.of(0xff, 0, 1), key: "bytes" });
  await binary.send({ data: `{"item":"${"x".repeat(20_000)}"}`, key: "large" });
  await view.open("topic/messages?topic=public/default/orders");
  await view.shows("hello", "shows stored messages");
  await binary.send('{"quantity":42}');
  await view.shows('{"quantity":42}', "shows a new message");
  await page.getByLabel("Filter").fill("value.quantity >");
  await view.shows("The filter ends where a value after > is expected", "explains an invalid filter");
  await page.getByLabel("Filter").fill("value.quantity > 41");
  await page.getByText("hello", { exact: true }).waitFor({ state: "detached" });
  await view.shows('{"quantity":42}', "filters by a field");
  await page.getByLabel("Filter").fill("value.quantiy != 5");
  await view.shows("No message so far has value.quantiy. Did you mean value.quantity?");
  await page.getByLabel("Filter").fill("key = large");
  await select(page, /large/);
  await view.shows(/Show more/, "cuts a large payload");
  await page.getByLabel("Filter").fill("key = bytes");
  await select(page, /bytes/);
  await view.shows(/000000 {2}ff 00 01/, "shows bytes");
  await view.isAccessible("a message");
  await view.open("topic/produce?topic=public/default/orders");
  await page.getByLabel("Value", { exact: true }).fill("from the console");
  await page.getByLabel("Key", { exact: true }).fill("k1");
  await view.isAccessible("the form for messages");
  await page.getByRole("button", { name: "Send message" }).click();
  await page.getByRole("link", { name: /^message \d+:/ }).click();
  await view.shows("from the console", "sends a message and leads to it");
  await view.shows("orders readers: ", "shows what happened to a message");
  const { subscriptions } = await admin.topics.stats("orders");
  expect(subscriptions["orders readers"]?.msgBacklog, "consumes nothing").toBe(5);
}

/** Selects a message by what its row contains. */
async function select(page: Page, row: RegExp): Promise<void> {
  await page.getByRole("row", { name: row }).getByRole("link").click();
}

async function checkDeadLetters(view: ConsolePage, client: PulsarClient): Promise<void> {
  const other = await client.subscribe({ topic: "refunds", subscription: "late", initialPosition: "Latest" });
  const worker = await client.subscribe({
    topic: "refunds",
    subscription: "bank",
    type: "Shared",
    deadLetterPolicy: { maxRedeliverCount: 1 },
  });
  await view.open("topic/subscriptions?topic=public/default/refunds");
  await view.page.getByRole("link", { name: "Dead letters in refunds-bank-DLQ" }).click();
  await view.shows("refund 1", "lists dead letters");
  await view.isAccessible("the dead letters");
  await view.page.getByRole("button", { name: "Return all 1…" }).click();
  await view.shows("This returns 1 dead letter to the subscription bank of public/default/refunds");
  await view.isAccessible("returning dead letters");
  await view.page.getByRole("button", { name: "Return 1 letter" }).click();
  const expected = { key: "customer-1", properties: { region: "eu" }, text: "refund 1" };
  expect(await received(worker), "returns a dead letter to its subscription").toMatchObject(expected);
  await client.send("refunds", "end");
  expect((await other.receive()).text(), "sends no copy to another subscription").toBe("end");
  await view.shows("There are no dead letters to return", "a returned letter leaves the list");
  await view.open("topic/subscriptions?topic=public/default/refunds");
  await view.page.getByRole("button", { name: "Seek…" }).first().click();
  await view.page.getByLabel("the next new message").check();
  await view.shows(/The subscription drops/, "says what moving a subscription does");
  await view.isAccessible("moving a subscription");
}

async function checkCauses(view: ConsolePage, client: PulsarClient): Promise<void> {
  const errors = ["order 17 is unknown", "order 18 is unknown", HOSTILE];
  for (const [i, text] of errors.entries()) {
    const origin = { REAL_TOPIC: "persistent://public/default/refunds", ORIGIN_MESSAGE_ID: `1:${i}:-1` };
    const properties = { ...origin, DEAD_LETTER_ERROR: "Error", DEAD_LETTER_MESSAGE: text };
    await client.send(defineTopic("causes-DLQ", { initialSubscriptionName: "kept" }), `letter ${i}`, { properties });
  }
  await view.open("topic/subscriptions?topic=public/default/causes-DLQ");
  await view.page.getByRole("link", { name: "Show the dead letters" }).click();
  await view.shows("2 causes", "counts the causes");
  await view.shows(HOSTILE, "shows an error as text");
  await view.isAccessible("the causes of dead letters");
  await view.page.getByRole("button", { name: "Show only Error: order # is unknown" }).click();
  await view.shows("2 of 3 dead letters", "filters by a cause");
}

async function checkPlanning(view: ConsolePage): Promise<void> {
  await view.open("capacity");
  await view.page.getByLabel("MB/s that producers send", { exact: true }).fill("100");
  await view.shows("467 MB/s", "calculates the traffic between zones");
  await view.isAccessible("the capacity planner");
  await view.open("pitfalls");
  await view.shows("does not watch for pitfalls", "says how to get pitfalls");
  await view.open("labs");
  await view.page.getByRole("button", { name: "Run Slow bookie" }).click();
  await view.shows("The outcome is as expected.", "runs a lab");
  await view.isAccessible("the labs");
}

async function checkFaults(view: ConsolePage, cluster: Cluster): Promise<void> {
  const { page } = view;
  await view.open("topic/storage?topic=public/default/orders");
  await view.shows(/Bookies from left to right/, "draws the ledgers");
  await view.shows(/Ledger \d+ · open/, "names a ledger and its state");
  await view.isAccessible("the storage");
  await view.open("brokers");
  await view.shows(/coordinates the others/, "shows the owners of bundles");
  await view.isAccessible("the brokers");
  await checkScalableTopics(view, cluster);
  await view.open("faults");
  await page.getByRole("button", { name: `Kill ${cluster.bookies[0]?.id}` }).click();
  await view.shows("does not run", "kills a bookie");
  await page.getByRole("button", { name: `Pause ${new URL(cluster.adminUrl).host}` }).click();
  await view.shows("1 active fault", "pauses the broker that serves the console");
  const pauses = await page.getByRole("button", { name: /^Pause 127/ }).all();
  expect((await Promise.all(pauses.map((one) => one.isDisabled()))).slice(0, 3), "offers a pause once").toEqual([
    true,
    true,
    false,
  ]);
  await view.isAccessible("the faults");
  await page.getByRole("button", { name: "End all" }).click();
  await page.getByText("1 active fault").waitFor({ state: "detached" });
  await page.getByRole("button", { name: `Restart ${cluster.bookies[0]?.id}` }).click();
  await page.getByText("does not run").waitFor({ state: "detached" });
  await page.getByRole("button", { name: "+1 day" }).click();
  const tomorrow = new Date(Date.now() + 86_400_000);
  await view.shows(new RegExp(`-${String(tomorrow.getDate()).padStart(2, "0")}$`), "moves time by a day");
  const response = await fetch(`${cluster.adminUrl}/control/`, { headers: { origin: "http://localhost:3000" } });
  expect(response.status, "other pages cannot control the cluster").toBe(403);
}

async function checkScalableTopics(view: ConsolePage, { adminUrl }: Cluster): Promise<void> {
  await fetch(`${adminUrl}/admin/v2/scalable/public/default/clicks`, { method: "PUT", body: "{}" });
  await view.open("scalable");
  await view.page.getByRole("button", { name: "Segment 0" }).click();
  await view.page.getByRole("button", { name: "Split in two" }).click();
  await view.page.getByRole("button", { name: "Segment 0, sealed" }).waitFor();
  await view.page.getByRole("button", { name: "Segment 2" }).click();
  await view.shows("Merge with segment 1", "splits a segment by click");
  await view.isAccessible("the segments of a topic");
}

async function received(consumer: Consumer): Promise<{ key: unknown; properties: object; text: string }> {
  const message = await consumer.receive({ timeoutMs: 30_000 });
  return { key: message.key, properties: message.properties, text: message.text() };
}

async function checkReconnection(view: ConsolePage, cluster: Cluster): Promise<void> {
  await view.open("topic/subscriptions?topic=public/default/orders");
  await view.shows("orders readers");
  // The map is loaded on demand, which needs the broker.
  await view.page.locator(".cells").first().waitFor();
  await cluster.faults.broker(0).kill();
  await view.shows("The cluster does not respond.");
  await view.shows("orders readers", "keeps the last state without a cluster");
  await cluster.faults.broker(0).restart();
  await view.page.getByText("The cluster does not respond.").waitFor({ state: "detached" });
  await view.shows("orders readers", "continues when the cluster is back");
}
