// Makes each repair of the console through the gateway on Pulsar 4.2.4, and checks it by what consumers receive.
import { randomBytes } from "node:crypto";
import { MessageId, PulsarClient } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { avroSchema } from "@pulsewire/client/avro";
import { createNodeClientRuntime } from "@pulsewire/runtime/node";
import { beforeAll, expect, it, onTestFinished } from "vitest";
import { root } from "../../support/bundle.ts";
import { launchChromium } from "../../support/chromium.ts";
import { outputOf, startGateway } from "../../support/process.ts";
import { startRealBroker } from "../../support/real-broker.ts";
import { forSuite } from "../../support/suite-options.ts";
import { ConsolePage } from "../browser/console/console-page.ts";
import { openPage } from "../browser/open-page.ts";

const ORDER = { type: "record", name: "Order", fields: [{ name: "fruit", type: "string" }] };
/** Pulsar keeps a request for a compressed chunk by its position for good, so a few of them would stop this broker. */
const FEW_REQUESTS = "maxConcurrentHttpRequests=20";
const PATIENCE = { timeout: 30_000 };
const ignore = () => undefined;
const logger = { debug: ignore, info: ignore, warn: ignore, error: ignore };

beforeAll(async () => {
  await outputOf(process.execPath, ["packages/console/scripts/build.mjs", "--if-needed"], root);
});
const browser = forSuite(launchChromium);
const broker = forSuite(() => startRealBroker([FEW_REQUESTS], { hasDefaults: true }));
const gateway = forSuite(() => startGateway(broker()));

async function start() {
  const client = new PulsarClient({ serviceUrl: broker().serviceUrl, logger });
  const admin = new PulsarAdmin({ serviceUrl: broker().adminUrl });
  const page = await openPage(browser());
  onTestFinished(() => Promise.all([page.close(), client.close()]).then(ignore));
  const dialog = page.getByRole("dialog");
  const click = (name) => page.getByRole("button", { name, exact: true }).click();
  const confirm = async (name) => {
    await dialog.getByRole("button", { name }).click();
    await dialog.waitFor({ state: "detached" });
  };
  /** Resolves with the texts that the subscription `s` has not acknowledged. */
  const waiting = async (topic) => {
    await client.send(topic, "end");
    await using consumer = await client.subscribe({ topic, subscription: "s" });
    const texts = [];
    while (texts.at(-1) !== "end") texts.push((await consumer.receive(30_000)).text());
    return texts.slice(0, -1);
  };
  return { client, admin, page, dialog, click, confirm, waiting, view: new ConsolePage(page, gateway()) };
}

it("returns one letter and corrects another, in a dead-letter topic with any name", async () => {
  const { client, page, view, click, confirm } = await start();
  const schema = avroSchema(ORDER);
  const worker = await client.subscribe({
    ...{ topic: "invoices", subscription: "billing", type: "Shared", schema, negativeAckRedeliveryDelayMs: 1 },
    deadLetterPolicy: { maxRedeliverCount: 1, deadLetterTopic: "inv-failed", keepLetters: true },
  });
  const prices = new Set(["apples"]);
  const billed = [];
  void worker.run(({ value, key }) => {
    if (!prices.has(value.fruit)) throw new Error(`${value.fruit} have no price`);
    billed.push([key, value.fruit]);
  });
  const producer = await client.createProducer({ topic: "invoices", schema });
  await producer.send({ value: { fruit: "pears" }, key: "ada" });
  await producer.send({ value: { fruit: "appels" }, key: "bob" });
  await using letters = await client.createReader({ topic: "inv-failed", startMessageId: MessageId.earliest });
  const ids = {};
  for (const letter of [await letters.readNext(), await letters.readNext()]) ids[letter.key] = letter.messageId;

  prices.add("pears");
  await view.open(`topic/messages?topic=inv-failed&message=${ids.ada}`);
  await click("Return…");
  await confirm(/^Return/);
  await expect.poll(() => billed, PATIENCE).toEqual([["ada", "pears"]]);
  await view.shows(/returned or dismissed.*pears/);

  await view.open(`topic/messages?topic=inv-failed&message=${ids.bob}`);
  await page.getByRole("link", { name: "Edit and resend" }).click();
  await page.getByLabel("fruit").fill("apples");
  await click("Send message");
  await expect.poll(() => billed.slice(1), PATIENCE).toEqual([["bob", "apples"]]);
  await page.locator(".badge", { hasText: /^0 open/ }).waitFor();
});

it("skips the due message of a partition beside its worker, and keeps a delayed one", async () => {
  const { client, admin, view, dialog, click, confirm, waiting } = await start();
  await admin.topics.createPartitioned("mails", 3);
  const worker = await client.subscribe({ topic: "mails", subscription: "s", type: "Key_Shared" });
  await client.send("mails-partition-2", "reminder", { key: "ann", deliverAfterMs: 3_600_000 });
  for (const text of ["poison", "next"]) await client.send("mails-partition-2", text, { key: "bob" });
  await worker.receive(30_000);
  await view.open("topic/subscriptions?topic=mails&partition=2");
  await click("Skip…");
  await dialog.getByText("bob poison").waitFor();
  await view.shows("Connected consumers still process");
  await confirm("Skip 1 message");
  await worker.close();
  const { cursors } = await admin.topics.internalStats("mails-partition-2");
  expect(cursors.s.individuallyDeletedMessages).toMatch(/^\[\(\d+:0\.\.\d+:1\]\]$/);
  await admin.subscriptions.skip("mails-partition-2", "s", 1);
  expect(await waiting("mails-partition-2")).toEqual(["next"]);
});

it("searches and skips compressed chunks, which the admin API cannot show", async () => {
  const { client, admin, view, dialog, click, confirm, waiting } = await start();
  await admin.subscriptions.create("scans", "s");
  const options = { chunkingEnabled: true, chunkMaxMessageSize: 2000, compressionType: "LZ4" };
  const producer = await client.createProducer({ topic: "scans", batchingEnabled: false, ...options });
  const { chunks } = await producer.send(randomBytes(40_000).toString("hex"));
  await client.send("scans", "next");
  await view.open("topic/subscriptions?topic=scans");
  await click("Seek…");
  await view.shows(`did not show ${chunks.length} entries`);
  await click("Cancel");
  await click("Skip…");
  await view.shows("skip all chunks of its message");
  await dialog.getByLabel("Number of entries").fill(`${chunks.length}`);
  await confirm(`Skip ${chunks.length} entries`);
  expect(await waiting("scans")).toEqual(["next"]);
});

it("clears a backlog, and seeks to the earliest message since a time although times are out of order", async () => {
  const { client, admin, view, dialog, click, confirm, waiting } = await start();
  await admin.subscriptions.create("clicks", "s");
  await admin.subscriptions.create("clicks", "archive");
  const platform = createNodeClientRuntime();
  const runtime = { ...platform, clock: { ...platform.clock, now: () => Date.now() - 3_600_000 } };
  await using slow = new PulsarClient({ serviceUrl: broker().serviceUrl, runtime });
  const texts = ["slow 1", "new 1", "slow 2", "slow 3", "slow 4", "slow 5", "new 2"];
  for (const text of texts) await (text.startsWith("slow") ? slow : client).send("clicks", text);
  await view.open("topic/subscriptions?topic=clicks");
  const card = view.page.getByRole("region", { name: "Subscription s" });
  await card.getByRole("button", { name: "Clear…" }).click();
  await confirm("Clear 7 entries");
  expect(await waiting("clicks")).toEqual([]);
  await card.getByRole("button", { name: "Seek…" }).click();
  await dialog.getByText(/receive 6 entries again.*out of order/).waitFor();
  await click("Move the subscription");
  await dialog.waitFor({ state: "detached" });
  await using consumer = await client.subscribe({ topic: "clicks", subscription: "s" });
  for (const text of texts.slice(1)) expect((await consumer.receive(30_000)).text()).toBe(text);
});

it("warns before a seek over a partly acknowledged batch, and its remedy brings the whole batch", async () => {
  const { client, admin, view, dialog, click, confirm } = await start();
  const options = { topic: "batches", subscription: "s", type: "Shared", ackReceiptEnabled: true };
  const worker = await client.subscribe(options);
  const producer = await client.createProducer({ topic: "batches", batchingMaxPublishDelayMs: 60_000 });
  await Promise.all([...["a", "b", "c"].map((text) => producer.send(text)), producer.flush()]);
  await worker.acknowledge(await worker.receive(30_000));
  await worker.close();
  await view.open("topic/subscriptions?topic=batches");
  await click("Seek…");
  await dialog.getByText(/leaves out the acknowledged messages.* topics unload/).waitFor();
  await confirm("Move the subscription");
  await admin.topics.unload("batches");
  await using consumer = await client.subscribe(options);
  for (const text of ["a", "b", "c"]) expect((await consumer.receive(30_000)).text()).toBe(text);
});

it("uploads a schema, and imports a file only if all its lines fit", async () => {
  const { client, admin, page, view, dialog, click, confirm } = await start();
  const file = (name, text) => ({ name, mimeType: "text/plain", buffer: Buffer.from(text) });
  await admin.subscriptions.create("fruits", "s");
  await view.open("topic/schema?topic=fruits");
  await click("Upload a file…");
  await dialog.getByLabel(/^Files/).setInputFiles(file("order.avsc", JSON.stringify(ORDER)));
  await confirm("Register the schema");
  await view.open("topic/produce?topic=fruits");
  const choose = (...fruits) => {
    const lines = fruits.map((fruit, index) => JSON.stringify({ key: `${index}`, value: { fruit } }));
    return page.getByLabel(/^A file with/).setInputFiles(file("fruits.jsonl", lines.join("\r\n")));
  };
  await choose("plums", 5);
  await view.shows(/Line 2/);
  await choose("äpfel", "figs", "pears");
  await click("Send 3 messages");
  await view.shows("3 messages sent.");
  await using consumer = await client.subscribe({ topic: "fruits", subscription: "s", schema: avroSchema(ORDER) });
  for (const fruit of ["äpfel", "figs", "pears"]) expect((await consumer.receive(30_000)).value.fruit).toBe(fruit);
  expect([(await admin.topics.stats("fruits")).msgInCounter, (await admin.schemas.list("fruits")).length]).toEqual([
    3, 1,
  ]);
});
