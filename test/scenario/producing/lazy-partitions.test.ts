import { PulsarClient } from "@pulsewire/client";
import { startTestCluster } from "@pulsewire/server/testing";
import { describe, expect, it } from "vitest";
import { range } from "../service-fixture.ts";
import { LAZY, outcome, SCALABLE, start } from "./waiting-places.ts";

async function withLazyPartition(options = {}, clientOptions = {}, settings = {}) {
  const s = await start(clientOptions, settings);
  await s.t.admin.topics.createPartitioned("orders", 2);
  await s.t.admin.subscriptions.create("orders", "s", "earliest");
  const producer = await s.done(s.client.createProducer({ ...LAZY, ...options }));
  const stored = async () => (await s.t.messages("orders")).map((message) => message.text());
  return { ...s, producer, stored, opening: s.t.cluster.faults.commands.hold("PRODUCER") };
}

describe("a lazily started partition, while it opens,", () => {
  it.each([
    ["ProducerQueueIsFull", { maxPendingMessages: 2 }, {}],
    ["MemoryBufferIsFull", {}, { memoryLimitBytes: 2 }],
  ])("refuses the messages beyond its limit with %s", async (code, options, clientOptions) => {
    const { t, producer, opening, done, stored } = await withLazyPartition(options, clientOptions);
    const [a, b, c] = ["a", "b", "c"].map((text) => outcome(producer.send(text)));
    await t.time.advance(5000);
    expect([await c, producer.stats().pendingMessages]).toEqual([code, 2]);
    opening.release();
    await done(Promise.all([a, b]));
    expect(await stored()).toEqual(["a", "b"]);
  });

  it("lets the messages beyond its limit wait in order with blockIfQueueFull", async () => {
    const options = { maxPendingMessages: 2, blockIfQueueFull: true, compressionType: "LZ4" };
    const { t, producer, opening, done, stored } = await withLazyPartition(options, {}, { maxMessageSize: 10 });
    // The first message is only too large once the partition has compressed it.
    const texts = ["abcdefghijklmnop", "b", "c", "d", "e"];
    const sent = Promise.all(texts.map((text) => outcome(producer.send(text))));
    await t.time.advance(100);
    expect(producer.stats().pendingMessages).toBe(2);
    opening.release();
    expect((await done(sent))[0]).toBe("MessageTooBig");
    expect(await stored()).toEqual(texts.slice(1));
  });

  it("gives no memory to a message that is too large", async () => {
    const { producer, opening, done } = await withLazyPartition(
      {},
      { memoryLimitBytes: 1500 },
      { maxMessageSize: 1000 },
    );
    const sent = Promise.all([new Uint8Array(2000), "b"].map((data) => outcome(producer.send(data))));
    opening.release();
    expect(await done(sent)).toEqual(["MessageTooBig", "resolved"]);
  });

  it("frees the room of messages that time out", async () => {
    const options = { maxPendingMessages: 1, sendTimeoutMs: 500 };
    const { t, producer, opening, done, stored } = await withLazyPartition(options, { memoryLimitBytes: 1 });
    const sent = producer.send("a").catch((error) => error);
    await t.time.advance(500);
    expect(await sent).toMatchObject({ code: "Timeout", notStored: true });
    opening.release();
    await done(producer.send("b"));
    expect(await stored()).toEqual(["b"]);
  });

  it("keeps the bytes that a message had at its call", async () => {
    const { producer, opening, done, stored } = await withLazyPartition();
    const bytes = new TextEncoder().encode("a");
    const sent = producer.send(bytes);
    bytes.fill(0);
    opening.release();
    await done(sent);
    expect(await stored()).toEqual(["a"]);
  });

  it("numbers its messages above those that the topic has for its name", async () => {
    const options = { producerName: "checkout" };
    const s = await withLazyPartition(options, {}, { brokerDeduplicationEnabled: true });
    s.opening.release();
    await s.done(s.producer.send("a").then(() => s.producer.close()));
    const next = await s.done(s.client.createProducer({ ...LAZY, ...options }));
    await s.done(next.send("b"));
    expect(await s.stored()).toEqual(["a", "b"]);
  });

  it.each([
    [2900, "resolved"],
    [3100, "AlreadyClosed"],
  ])("gets 3 s from a close: after %d ms, %s", async (ms, code) => {
    const { t, producer, opening, done } = await withLazyPartition();
    const sent = outcome(producer.send("a"));
    void producer.close();
    await t.time.advance(ms);
    opening.release();
    expect(await done(sent)).toBe(code);
  });
});

it("a partition that is opening takes no message of a transaction to another cluster", async () => {
  await using east = await startTestCluster();
  await using west = await startTestCluster();
  const controls = [];
  const serviceUrlProvider = {
    initial: { serviceUrl: east.serviceUrl },
    start: (control) => controls.push(control),
    close: () => undefined,
  };
  for (const { admin } of [east, west]) await admin.topics.createPartitioned("orders", 2);
  await west.admin.subscriptions.create("orders", "s", "earliest");
  await using client = new PulsarClient({ serviceUrlProvider });
  const producer = await client.createProducer(LAZY);
  const opening = east.cluster.faults.commands.hold("PRODUCER");
  const transaction = await client.newTransaction();
  const sent = Promise.all([producer.send("a", { transaction }), producer.send("b")].map(outcome));
  await opening.arrived();
  controls[0].switchTo({ serviceUrl: west.serviceUrl });
  expect(await sent).toEqual(["InvalidTxnStatus", "resolved"]);
  expect((await west.messages("orders")).map((message) => message.text())).toEqual(["b"]);
});

it("a segment stores a first burst beyond the memory limit, because its topic has no grace for bursts", async () => {
  const { t, client, done } = await start({ memoryLimitBytes: 2 });
  await t.admin.request("PUT", "/admin/v2/scalable/public/default/orders?numInitialSegments=2");
  const producer = await done(client.createProducer({ topic: SCALABLE }));
  const sent = range(3).map(() => outcome(producer.send("a", { key: "b" })));
  expect(await done(Promise.all(sent))).toEqual(Array(3).fill("resolved"));
});
