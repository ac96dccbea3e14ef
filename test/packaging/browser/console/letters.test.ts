// Follows a dead letter from its page back to the worker.

import { bytesSchema, PulsarClient, stringSchema } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { avroSchema } from "@pulsewire/client/avro";
import { startCluster } from "@pulsewire/server";
import { beforeAll, expect, it, onTestFinished } from "vitest";
import { project, startDev } from "../../../commands/server/dev-process.ts";
import { root } from "../../../support/bundle.ts";
import { launchChromium } from "../../../support/chromium.ts";
import { outputOf } from "../../../support/process.ts";
import { forSuite, runsAll } from "../../../support/suite-options.ts";
import { openPage } from "../open-page.ts";
import { ConsolePage } from "./console-page.ts";

beforeAll(async () => {
  await outputOf(process.execPath, ["packages/console/scripts/build.mjs", "--if-needed"], root);
});
const browser = forSuite(launchChromium);

const ignore = () => undefined;
const ORDER = { type: "record", name: "Order", fields: [{ name: "fruit", type: "string" }] } as const;
const ORIGIN = { REAL_TOPIC: "persistent://public/default/orders", ORIGIN_MESSAGE_ID: "1:1:-1" };

async function sceneOf(urls: { serviceUrl: string; adminUrl: string }) {
  const logger = { debug: ignore, info: ignore, warn: ignore, error: ignore };
  const client = new PulsarClient({ serviceUrl: urls.serviceUrl, logger });
  onTestFinished(() => client.close());
  const view = new ConsolePage(await openPage(browser()), urls);
  const button = (name: string) => view.page.getByRole("button", { name, exact: true });
  return {
    client,
    view,
    button,
    admin: new PulsarAdmin({ serviceUrl: urls.adminUrl }),
    edit: () => view.page.getByRole("link", { name: "Edit and resend" }).click(),
    counts: (letters: string) => view.page.locator(".badge", { hasText: new RegExp(`^${letters} open`) }).waitFor(),
  };
}

async function start() {
  const cluster = await startCluster({ settings: { defaultRetentionTimeInMinutes: -1, defaultRetentionSizeInMB: -1 } });
  onTestFinished(() => cluster.close());
  return sceneOf(cluster);
}

it("leads from the link of dev through a corrected letter to the worker", async () => {
  const dev = startDev(root, "--data-dir", project());
  const { client, view, admin, button, edit, counts } = await sceneOf(await dev.urls());
  const schema = avroSchema(ORDER);
  const worker = await client.subscribe({
    ...{ topic: "orders", subscription: "billing", type: "Shared", schema, negativeAckRedeliveryDelayMs: 1 },
    deadLetterPolicy: { maxRedeliverCount: 1, reason: true, keepLetters: true },
  });
  const billed = [];
  void worker.run(({ value, key, properties }) => {
    if (value.fruit === "durians") throw new Error("durians have no price");
    billed.push([value.fruit, key, properties.region]);
  });
  const producer = await client.createProducer({ topic: "orders", schema });
  await producer.send({ value: { fruit: "durians" }, key: "ada", properties: { region: "eu" } });

  await view.page.goto(await dev.printed(/(http:\S+&message=\S+)\n/));
  await button("Return…").waitFor();
  await counts("1");
  await view.isAccessible("a dead letter");
  await edit();
  await view.shows("This returns 1 dead letter to the subscription billing of public/default/orders");
  await view.isAccessible("a correction");
  await view.page.getByLabel("fruit").fill("apples");
  await button("Send message").click();
  await expect.poll(() => billed, { timeout: 30_000 }).toEqual([["apples", "ada", "eu"]]);
  await counts("0");
  expect(await button("Send message").isDisabled()).toBe(true);

  await view.page.goBack();
  await view.shows("This letter has been returned or dismissed.");
  expect(await button("Return…").count()).toBe(0);
  const { msgInCounter, subscriptions } = await admin.topics.stats("orders-billing-DLQ");
  expect([msgInCounter, subscriptions["dead-letters"].msgBacklog]).toEqual([1, 1]);
  expect((await admin.topics.stats("orders")).msgInCounter).toBe(1);
  await view.open("topic/messages?topic=orders");
  await view.shows(/returned or dismissed.*durians/);
});

it.runIf(runsAll)("returns one letter of a batch in a partition, and never a second time", async () => {
  const { client, view, admin, button, edit, counts } = await start();
  await admin.topics.createPartitioned("orders-billing-DLQ", 2);
  const worker = await client.subscribe({ topic: "orders-billing-RETRY", subscription: "billing" });
  const letters = await client.createProducer({ topic: "orders-billing-DLQ-partition-1" });
  const ids = await Promise.all(["a", "b", "c"].map((data) => letters.send({ data, properties: ORIGIN })));
  await view.open(`topic/messages?topic=orders-billing-DLQ&message=${ids[1]}`);
  await counts("3");
  await button("Return…").click();
  await button("Return 1 letter").click();
  await counts("2");
  await edit();
  await view.shows("so a copy goes to orders-billing-DLQ");

  await view.open(`topic/produce?topic=orders-billing-DLQ&copy=${ids[2]}`);
  await view.page.getByLabel("Value", { exact: true }).fill("too late");
  const other = await openPage(browser());
  await other.goto(view.page.url().replace("produce", "messages").replace("copy=", "message="));
  for (const name of ["Return…", "Return 1 letter"]) await other.getByRole("button", { name }).click();
  await counts("1");
  await button("Send message").click();
  await view.shows("so nothing was sent");
  await client.send("orders-billing-RETRY", "end");
  for (const text of ["b", "c", "end"]) expect((await worker.receive()).text()).toBe(text);
});

it("corrects a letter in chunks, and one whose topic has rejected its schema", async () => {
  const { client, view, button, edit } = await start();
  const schema = avroSchema(ORDER);
  const worker = await client.subscribe({ topic: "orders", subscription: "billing", schema, retryEnable: true });
  const letters = await client.createProducer({
    ...{ topic: "attic-dlq", schema: bytesSchema(), batchingEnabled: false },
    ...{ chunkingEnabled: true, chunkMaxMessageSize: 1000 },
  });
  const properties = { ...ORIGIN, REAL_SUBSCRIPTION: "billing", REAL_SCHEMA: `0@${ORIGIN.REAL_TOPIC}` };
  const id = await letters.send({ data: schema.encode({ fruit: "duria\ns".repeat(500) }), properties });
  await view.open("topic/messages?topic=attic-dlq");
  await view.page.locator(".whole-row").click();
  expect([id.entryId, view.page.url()]).toEqual([3, expect.stringContaining(`message=${id}`)]);
  await edit();
  expect(await view.page.getByLabel("fruit").inputValue()).toBe("duria\ns".repeat(500));
  await view.page.getByLabel("fruit").fill("red\napples");
  await button("Send message").click();
  expect({ ...(await worker.receive(30_000)).value }).toEqual({ fruit: "red\napples" });
});

it("keeps a letter open if its correction fails, and warns of another namespace", async () => {
  const { client, view, admin, button, counts } = await start();
  await admin.namespaces.create("public/other");
  const properties = { ...ORIGIN, REAL_TOPIC: "persistent://public/other/orders" };
  const id = await client.send("attic-dlq", "durians", { properties });
  await view.open(`topic/produce?topic=attic-dlq&copy=${id}`);
  await view.shows(/of public\/other\/orders.*Check this topic first.*do not name their subscription/);
  await view.page.getByLabel("Send to").selectOption("source");
  await button("Send message").click();
  await view.shows("has no subscription");
  await counts("1");
});

it("refuses without a retry topic, shows the copies that wait there, and sends them on", async () => {
  const { client, view, admin, button } = await start();
  await admin.topics.createPartitioned("orders", 3);
  await admin.subscriptions.create("orders", "billing");
  for (const n of [2, 0, 2]) {
    await client.send("attic-dlq", `from ${n}`, {
      properties: { ...ORIGIN, REAL_SUBSCRIPTION: "billing", ORIGIN_MESSAGE_ID: `1:1:${n}` },
    });
  }
  await view.open("topic/letters?topic=attic-dlq");
  await button("Return all 3…").click();
  await view.shows(/does not read \S+orders-billing-RETRY.*retryEnable.*--to TOPIC/);
  expect(await button("Return 3 letters").isDisabled()).toBe(true);
  await admin.subscriptions.create("orders-billing-RETRY", "billing");
  await view.shows("No worker is connected, so the letters will wait");
  await button("Return 3 letters").click();
  await view.shows("3 returned letters wait in public/default/orders-billing-RETRY");
  expect(await view.page.locator("main").textContent()).not.toMatch(/no dead letters|clear it/);
  await view.isAccessible("waiting letters");

  await button("Send on…").click();
  await button("Return 3 letters").click();
  await view.shows("There are no dead letters to return");
  const stored = async (n) => (await admin.topics.stats(`orders-partition-${n}`)).msgInCounter;
  await expect.poll(() => Promise.all([0, 1, 2].map(stored))).toEqual([1, 0, 2]);

  await view.open("topic/subscriptions?topic=orders");
  await view.page.getByRole("button", { name: /^Delete/ }).click();
  await button("Delete the subscription").click();
  await expect.poll(() => admin.subscriptions.list("orders-billing-RETRY")).toEqual([]);
});

it("shows the progress of a return, stops it, and delivers each letter once after a reload", async () => {
  const { client, view, admin, button } = await start();
  const total = 6000;
  await admin.subscriptions.create("orders-billing-RETRY", "billing");
  const letters = await client.createProducer({
    topic: "orders-billing-DLQ",
    blockIfQueueFull: true,
    batchingMaxMessages: 7,
  });
  await Promise.all(Array.from({ length: total }, (_, i) => letters.send({ data: `${i}`, properties: ORIGIN })));
  const copies = async () => (await admin.topics.stats("orders-billing-RETRY")).msgInCounter;
  const returnAll = async () => {
    await view.page.getByRole("button", { name: /^Return all/ }).click();
    await view.page
      .getByRole("dialog")
      .getByRole("button", { name: /^Return/ })
      .click();
  };
  await view.open("topic/letters?topic=orders-billing-DLQ");
  await returnAll();
  await view.shows(/Returned [1-9][\d,]* of 6,000 letters/);
  await button("Stop").click();
  await view.shows("The others stay open");
  const stopped = await copies();
  await view.shows(`Stopped. Returned ${stopped.toLocaleString("en")} of 6,000 letters`);
  expect(stopped).toBeLessThan(total);
  await button("Done").click();

  await returnAll();
  await expect.poll(copies, { interval: 1, timeout: 30_000 }).toBeGreaterThan(stopped);
  await view.page.reload();
  await returnAll();
  await view.shows("6,000 returned letters wait");
  expect(await copies()).toBe(total);
});

it.each([
  ["orders-billing-RETRY", ORIGIN],
  ["orders-billing-DLQ", {}],
])("resends a message of %s with %j to its own topic", async (topic, properties) => {
  const { client, view, button, edit } = await start();
  const id = await (await client.createProducer({ topic, schema: stringSchema() })).send({ value: "a", properties });
  const watcher = await client.subscribe({ topic, subscription: "watch", initialPosition: "Latest" });
  await view.open(`topic/messages?topic=${topic}&message=${id}`);
  await edit();
  await view.page.getByLabel("Value", { exact: true }).fill("b");
  await button("Send message").click();
  const copy = await watcher.receive(30_000);
  expect([copy.text(), { ...copy.properties }]).toEqual(["b", properties]);
});

it.runIf(runsAll)("estimates the open letters of a large topic from its entries", async () => {
  const { client, view, counts } = await start();
  const letters = await client.createProducer({ topic: "attic-dlq", batchingEnabled: false, blockIfQueueFull: true });
  await Promise.all(Array.from({ length: 1001 }, () => letters.send({ data: "a", properties: ORIGIN })));
  await view.open("");
  await counts("≈ 1,001");
});

it.runIf(runsAll)("shows the backlog of a topic whose messages name no origin", async () => {
  const { client, view, admin } = await start();
  await admin.subscriptions.create("orders-dlq", "audit");
  for (const text of ["a", "b"]) await client.send("orders-dlq", text);
  await view.open("");
  await view.page.locator(".badge.warn", { hasText: "2 entries behind" }).waitFor();
});
