// Checks that each action of the console does what its preview says, by what consumers receive afterwards.
import { type Consumer, type ConsumerOptions, type Message, PulsarClient } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { avroSchema } from "@pulsewire/client/avro";
import type { Browser } from "playwright-core";
import { beforeAll, expect, it } from "vitest";
import { startWithControl } from "../../../../packages/server/src/start/start-cluster.ts";
import { firstOf, forSuite } from "../../../support/suite-options.ts";
import { openPage } from "../open-page.ts";
import { ConsolePage } from "./console-page.ts";

interface Scene {
  readonly view: ConsolePage;
  readonly client: PulsarClient;
  readonly admin: PulsarAdmin;
}

const ACTIONS: Readonly<Record<string, (scene: Scene) => Promise<void>>> = {
  "skipping and clearing count the messages of batches": checkBatches,
  "a seek counts single acknowledgements": checkSeek,
  "a skip drops only the entries that it has shown": checkSkipById,
  "skip, clear and seek work on partitions": checkPartitions,
  "letters and copies keep their schema and keys": checkSchemas,
  "2,500 dead letters return once, oldest first": checkManyLetters,
};

export function testActions(browser: () => Browser): void {
  const cluster = forSuite(() => startWithControl({ controlPort: 0 }));
  const admin = (): PulsarAdmin => new PulsarAdmin({ serviceUrl: cluster().adminUrl });
  beforeAll(async () => {
    await admin().namespaces.setPolicy("public/default", "retention", {
      retentionTimeInMinutes: -1,
      retentionSizeInMB: -1,
    });
  });
  for (const [name, check] of firstOf(Object.entries(ACTIONS), 2)) {
    it(name, async () => {
      await using client = new PulsarClient({ serviceUrl: cluster().serviceUrl });
      await check({ view: new ConsolePage(await openPage(browser()), cluster()), client, admin: admin() });
    });
  }
}

const numbers = (from: number, below: number): string[] =>
  Array.from({ length: below - from }, (_, i) => `${from + i}`);

async function click({ view }: Scene, name: string): Promise<void> {
  await view.page.getByRole("button", { name, exact: true }).click();
}

/** Presses the main button of a dialog, and waits until the action has ended. */
async function confirm(scene: Scene, name: string): Promise<void> {
  await click(scene, name);
  await scene.view.page.getByRole("dialog").waitFor({ state: "detached" });
}

/** Returns everything that the subscription `s` still delivers, up to a message that this function sends. */
async function rest({ client }: Scene, topic: string): Promise<Message[]> {
  await using producer = await client.createProducer({ topic });
  await producer.send("end");
  // With this type, delayed messages arrive at once.
  await using consumer = await client.subscribe({ topic, subscription: "s", type: "Exclusive" });
  const messages: Message[] = [];
  for (let m = await consumer.receive(30_000); m.text() !== "end"; m = await consumer.receive(30_000)) messages.push(m);
  return messages;
}

const restTexts = async (scene: Scene, topic: string): Promise<string[]> =>
  (await rest(scene, topic)).map((m) => m.text());

/** Sends one batch of each size. The texts of the messages count from 0. */
async function sendBatches({ client }: Scene, topic: string, sizes: readonly number[]): Promise<void> {
  await using producer = await client.createProducer({ topic, batchingMaxPublishDelayMs: 60_000 });
  let next = 0;
  for (const size of sizes) {
    await Promise.all([...Array.from({ length: size }, () => producer.send(`${next++}`)), producer.flush()]);
  }
}

async function checkBatches(scene: Scene): Promise<void> {
  const { view, admin } = scene;
  for (const topic of ["skipped", "cleared"]) {
    await admin.subscriptions.create(topic, "s");
    await sendBatches(scene, topic, [823, 600, 577]);
  }
  await view.open("topic/subscriptions?topic=skipped");
  await view.shows("3 entries behind", "names the unit of a backlog");
  await view.shows("behind · the oldest is", "shows the age of the oldest waiting message");
  await view.shows("3 entries (messages or batches) wait", "an explanation does not call entries messages");
  await click(scene, "Delete…");
  await view.shows("Its backlog of 3 entries with up to 2,000 messages is lost", "counts what a deletion loses");
  await click(scene, "Cancel");
  await click(scene, "Skip…");
  await view.shows("Skip 1 batch of 823 messages");
  await view.isAccessible("skipping messages");
  await confirm(scene, "Skip 1 batch of 823 messages");
  expect(await restTexts(scene, "skipped"), "skips the batch that it names").toEqual(numbers(823, 2000));
  await view.open("topic/subscriptions?topic=cleared");
  await click(scene, "Clear…");
  await view.shows("Clear 3 entries with up to 2,000 messages");
  await sendBatches(scene, "cleared", [2]);
  await confirm(scene, "Clear 3 entries with up to 2,000 messages");
  expect(await restTexts(scene, "cleared"), "keeps messages that arrive after the preview").toEqual(["0", "1"]);
}

function join({ client }: Scene, topic: string, options: Partial<ConsumerOptions> = {}): Promise<Consumer> {
  return client.subscribe({ topic, subscription: "s", type: "Shared", ...options } as ConsumerOptions);
}

async function checkSeek(scene: Scene): Promise<void> {
  const { view } = scene;
  const consumer = await join(scene, "holes");
  await sendBatches(scene, "holes", Array(100).fill(1));
  await consumer.receive();
  for (let i = 1; i < 100; i++) await consumer.acknowledge(await consumer.receive());
  await consumer.close();
  await view.open("topic/subscriptions?topic=holes");
  await click(scene, "Seek…");
  await view.page.getByLabel("the next new message").check();
  await view.shows("drops 1 entry of its backlog", "a seek loses only unacknowledged entries");
  await view.page.getByLabel("the first stored message").check();
  await view.shows("Consumers receive 99 entries again", "a seek counts single acknowledgements");
  await confirm(scene, "Move the subscription");
  expect(await restTexts(scene, "holes"), "moves a subscription to the start").toEqual(numbers(0, 100));
}

async function checkSkipById(scene: Scene): Promise<void> {
  const { view, client } = scene;
  const consumer = await join(scene, "delayed");
  const producer = await client.createProducer({ topic: "delayed", batchingEnabled: false });
  for (const data of numbers(0, 5)) await producer.send({ data, deliverAfterMs: 3_600_000 });
  const { ledgerId } = await producer.send("held");
  await consumer.receive();
  await view.open("topic/subscriptions?topic=delayed");
  await view.shows(
    `Older entries, from ${ledgerId}:0 on, are not delivered yet`,
    "does not call a later entry the oldest",
  );
  await click(scene, "Skip…");
  await view.shows(`${ledgerId}:5 message`, "starts at the oldest entry that is due");
  await view.page.getByLabel("First entry").fill(`${ledgerId}:9`);
  await view.shows(`The entry ${ledgerId}:9 is not in the backlog`, "rejects an unknown entry");
  await view.page.getByLabel("First entry").fill(`${ledgerId}:5:-1`);
  await view.shows(`${ledgerId}:5 message`, "shows a chosen entry");
  await confirm(scene, "Skip 1 message");
  await click(scene, "Skip…");
  await view.shows("are delayed and block nothing", "does not propose a delayed entry");
  await view.page.getByLabel("First entry").fill(`${ledgerId}:0`);
  await view.shows(`${ledgerId}:0 message, delayed until`, "shows the entry that a skip drops");
  // The subscription moves between the preview and the confirmation.
  await scene.admin.subscriptions.skip("delayed", "s", 1);
  await confirm(scene, "Skip 1 message");
  await consumer.close();
  expect(await restTexts(scene, "delayed"), "skips only the entries that it has shown").toEqual(numbers(1, 5));
}

async function checkPartitions(scene: Scene): Promise<void> {
  const { view, admin } = scene;
  const names = ["parts-partition-0", "parts-partition-1"];
  await admin.topics.createPartitioned("parts", 2);
  await admin.subscriptions.create("parts", "s");
  for (const name of names) await sendBatches(scene, name, [2, 3]);
  const backlogs = (): Promise<unknown[]> =>
    Promise.all(names.map(async (name) => (await admin.topics.stats(name)).subscriptions.s?.msgBacklog));
  await view.open("topic/subscriptions?topic=parts&partition=1");
  await view.shows(
    "4 entries (messages or batches) wait in the topic's 2 partitions. All are in the same state.",
    "an explanation counts all partitions",
  );
  await click(scene, "Skip…");
  await confirm(scene, "Skip 1 batch of 2 messages");
  expect(await backlogs(), "skips on the chosen partition").toEqual([2, 1]);
  await click(scene, "Clear…");
  await confirm(scene, "Clear 3 entries with up to 8 messages");
  expect(await backlogs(), "clears all partitions").toEqual([0, 0]);
  await click(scene, "Seek…");
  await view.page.getByLabel("the first stored message").check();
  await view.shows("Consumers receive 4 entries again", "a seek counts all partitions");
  await confirm(scene, "Move the subscription");
  expect(await backlogs(), "moves all partitions").toEqual([2, 2]);
}

const payment = (...fields: object[]): object => ({ type: "record", name: "Payment", fields });
const [FEE, AMOUNT] = ["fee", "amount"].map((name) => ({ name, type: "int" })) as [object, object];

/** Returns letters of consumers with and without a schema after the topic has got new versions. */
async function checkSchemas(scene: Scene): Promise<void> {
  const { view, client, admin } = scene;
  const [topic, value] = ["payments", { fee: 2, amount: 500 }];
  const schema = avroSchema<typeof value>(payment(FEE, AMOUNT) as never);
  const producer = await client.createProducer({ topic, schema });
  const id = await producer.send({ value, orderingKey: "account", key: Uint8Array.of(0xff, 1) });
  for (const subscription of ["typed", "untyped"]) {
    await using failing = await join(scene, topic, {
      subscription,
      initialPosition: "Earliest",
      negativeAckRedeliveryDelayMs: 1,
      deadLetterPolicy: { maxRedeliverCount: 1, deadLetterTopic: `${subscription}-dlq` },
      ...(subscription === "typed" ? { schema: schema as never } : {}),
    });
    await using letters = await client.subscribe({ topic: `${subscription}-dlq`, subscription: "s" });
    for (let attempt = 0; attempt < 2; attempt++) failing.negativeAcknowledge(await failing.receive());
    await letters.receive();
  }
  const newest = payment(AMOUNT, FEE, { name: "note", type: "string", default: "none" });
  for (const version of [payment(AMOUNT, FEE), newest]) {
    await admin.schemas.post(topic, { type: "AVRO", schema: JSON.stringify(version) });
  }
  const consumer = await client.subscribe({
    topic,
    subscription: "s",
    initialPosition: "Latest",
    schema: avroSchema<object>(newest as never),
  });
  const receives = async (name: string, fee = 2): Promise<void> => {
    const { value: got, keyBytes = [], orderingKey } = await consumer.receive(30_000);
    const expected = [{ amount: 500, fee, note: "none" }, [0xff, 1], "account"];
    expect([{ ...got }, [...keyBytes], new TextDecoder().decode(orderingKey)], name).toEqual(expected);
  };
  for (const subscription of ["typed", "untyped"]) {
    await view.open(`topic/letters?topic=${subscription}-dlq`);
    await click(scene, "Return all 1…");
    await view.page.getByLabel("Send to").selectOption("source");
    await confirm(scene, "Return 1 letter");
    await receives(`returns the letter of the ${subscription} consumer with its schema and keys`);
    await view.shows("There are no dead letters to return", "a returned letter leaves the list");
  }
  await view.open(`topic/produce?topic=${topic}&copy=${id}`);
  await click(scene, "Send message");
  await receives("resends a message with its schema and keys");
  await view.page.getByLabel("fee").fill("3");
  await click(scene, "Send message");
  await receives("resends an edited message", 3);
}

async function checkManyLetters(scene: Scene): Promise<void> {
  const { view, client, admin } = scene;
  await admin.subscriptions.create("jobs", "s");
  const properties = { REAL_TOPIC: "persistent://public/default/jobs", ORIGIN_MESSAGE_ID: "1:1:-1" };
  const letters = await client.createProducer({ topic: "jobs-s-DLQ", batchingMaxMessages: 7, blockIfQueueFull: true });
  await Promise.all(numbers(0, 2500).map((data) => letters.send({ data, key: "k", properties })));
  await view.open("topic/messages?topic=jobs-s-DLQ&back=10000");
  await view.shows("The list has the newest 2,000 of 2,500 messages");
  await view.open("topic/letters?topic=jobs-s-DLQ");
  await view.shows("2,500 dead letters", "counts more letters than it lists");
  await click(scene, "Return all 2,500…");
  await view.page.getByLabel("Send to").selectOption("source");
  await confirm(scene, "Return 2,500 letters");
  await view.shows("There are no dead letters to return", "returns all letters at once");
  expect(await restTexts(scene, "jobs"), "returns all letters once, oldest first").toEqual(numbers(0, 2500));
  await (await client.createProducer({ topic: "jobs-s-RETRY" })).send({ data: "retried", properties });
  await view.open("topic/letters?topic=jobs-s-RETRY");
  await view.shows("This topic has no such part", "does not offer retries as dead letters");
}
