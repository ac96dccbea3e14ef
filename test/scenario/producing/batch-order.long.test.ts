import { defineTopic, MessageId } from "@pulsewire/client";
import { expect, it } from "vitest";
import { startService } from "../service-fixture.ts";

const CALLS = ["a1", "a2", "b1", "a3", "-1", "-2", "b2"];
const IN_ORDER = ["a1 a2", "b1", "a3", "-1 -2", "b2"];
const BY_KEY = ["a1 a2 a3", "b1 b2", "-1 -2"];
const toFirst = { messageRouter: () => 0 };

/** Sends `CALLS` at once, with their letters as keys. Returns the texts of each entry, in the stored order. */
async function entriesOf(send, keyed = (key) => ({ key })) {
  const ids = await Promise.all(CALLS.map((text) => send(text, text.startsWith("-") ? {} : keyed(text[0]))));
  const entries = new Map();
  for (const [index, { entryId }] of ids.entries())
    entries.set(entryId, [...(entries.get(entryId) ?? []), CALLS[index]]);
  return [...entries].sort(([a], [b]) => a - b).map(([, texts]) => texts.join(" "));
}

it.each([
  ["no partitions", 0, {}, IN_ORDER],
  ["one partition", 1, {}, IN_ORDER],
  ["the name of a partition", 3, { topic: "t-partition-1" }, IN_ORDER],
  ["a definition", 0, { topic: defineTopic("t") }, IN_ORDER],
  ["a router for three partitions", 3, toFirst, IN_ORDER],
  ["a router and KeyBased", 3, { ...toFirst, batchingType: "KeyBased" }, BY_KEY],
  ["KeyBased", 0, { batchingType: "KeyBased" }, BY_KEY],
  ["Default", 3, { ...toFirst, batchingType: "Default" }, [CALLS.join(" ")]],
])("batches keys for %s", async (_, partitions, options, entries) => {
  const { t, client } = await startService();
  if (partitions > 0) await t.admin.topics.createPartitioned("t", partitions);
  const producer = await client.createProducer({ topic: "t", ...options });
  expect(await entriesOf((text, more) => producer.send(text, more))).toEqual(entries);
});

it.each([
  ["keys", (key) => ({ key })],
  ["keys of bytes", (key) => ({ key: Buffer.from(key) })],
  ["ordering keys", (orderingKey) => ({ key: "same", orderingKey })],
])("client.send keeps the order of calls with %s, also while its producer opens", async (_, keyed) => {
  const { client } = await startService();
  const send = (text, more) => client.send("t", text, more);
  expect((await entriesOf(send, keyed)).join(" ")).toBe(CALLS.join(" "));
  expect(await entriesOf(send, keyed)).toEqual(IN_ORDER);
});

it("keeps the order of each partition with SinglePartition", async () => {
  const { t, client } = await startService();
  await t.admin.topics.createPartitioned("t", 2);
  const producer = await client.createProducer({ topic: "t", messageRoutingMode: "SinglePartition" });
  const texts = ["a1", "c1", "a2", "c2"];
  await Promise.all(texts.map((text) => producer.send(text, { key: text[0] })));
  const reader = await client.createReader({ topic: "t-partition-1", startMessageId: MessageId.earliest });
  for (const text of texts) expect((await reader.readNext()).text()).toBe(text);
});

it("batches by key once the topic has gained partitions", async () => {
  const { t, client } = await startService();
  await t.admin.topics.createPartitioned("t", 1);
  const delays = { autoUpdatePartitionsIntervalMs: 1000, batchingMaxPublishDelayMs: 10_000 };
  const producer = await client.createProducer({ topic: "t", ...delays });
  const early = producer.send("c0", { key: "d", orderingKey: "c" });
  await t.admin.topics.updatePartitions("t", 2);
  await t.time.advance(2000);
  // All messages get the key of the first partition, and batches follow the ordering key.
  const send = (text, more) => producer.send(text, { key: "d", ...more });
  const entries = entriesOf(send, (orderingKey) => ({ orderingKey }));
  await Promise.all([early, producer.flush()]);
  expect(await entries).toEqual(BY_KEY);
  expect((await t.messages("t")).map((message) => message.text()).join(" ")).toBe(`c0 ${BY_KEY.join(" ")}`);
});

it("batches a scalable topic by bucket", async () => {
  const { client } = await startService();
  const producer = await client.createProducer({ topic: "topic://public/default/s" });
  await producer.send("first");
  const ids = await Promise.all(Array.from({ length: 100 }, (_, index) => producer.send("a", { key: `k${index}` })));
  expect(new Set(ids.map(({ ledgerId, entryId }) => `${ledgerId}:${entryId}`)).size).toBeLessThanOrEqual(4);
});
