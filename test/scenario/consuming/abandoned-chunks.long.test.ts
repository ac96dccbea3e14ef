import { MessageId } from "@pulsewire/client";
import { startTestCluster } from "@pulsewire/server/testing";
import { describe, expect, it } from "vitest";

const CHUNKED = { topic: "t", chunkingEnabled: true, chunkMaxMessageSize: 500, sendTimeoutMs: 1000 };

describe.each(["Exclusive", "Shared", "Key_Shared"] as const)("on a %s subscription", (type) => {
  it.each(["sends again", "abandons"])("acknowledges the chunks of a message that the producer %s", async (what) => {
    await using t = await startTestCluster({ network: "memory", clock: "virtual" });
    await t.admin.subscriptions.create("t", "s", "earliest");
    const producer = await t.createClient().createProducer(CHUNKED);
    // The broker gets only two of the five chunks.
    t.cluster.faults.commands.delay("SEND", 1, { count: 2 });
    const lost = t.cluster.faults.commands.drop("SEND");
    const sending = producer.send("first".padEnd(2400)).catch(() => undefined);
    await t.time.advance(what === "abandons" ? 1500 : 10);
    lost[Symbol.dispose]();
    await t.admin.topics.unload("t");
    await t.time.advance(900);
    await Promise.all([sending, producer.send("second")]);
    const texts: string[] = [];
    const consumer = await t.client.subscribe({ topic: "t", subscription: "s", type });
    void consumer.run((message) => texts.push(message.text().trim()));
    await t.time.advance(2000);
    expect(texts).toEqual(what === "abandons" ? ["second"] : ["first", "second"]);
    expect((await t.admin.topics.stats("t")).subscriptions.s?.msgBacklog).toBe(0);
  });
});

it("keeps the chunks of a producer that may still continue", async () => {
  await using t = await startTestCluster({ network: "memory", clock: "virtual" });
  const consumer = await t.client.subscribe({ topic: "t", subscription: "s" });
  const producer = await t
    .createClient({ keepAliveIntervalMs: 600_000 })
    .createProducer({ ...CHUNKED, sendTimeoutMs: 0 });
  const other = await t.client.createProducer({ topic: "t", batchingEnabled: false });
  t.cluster.faults.commands.delay("SEND", 1, { count: 4 });
  const lost = t.cluster.faults.commands.drop("SEND");
  const sending = producer.send("large".padEnd(2400));
  await t.time.advance(10);
  lost[Symbol.dispose]();
  await other.send("small");
  await consumer.acknowledgeCumulative(await consumer.receive());
  await t.time.advance(130_000);
  await t.admin.topics.unload("t");
  await t.time.advance(2000);
  await sending;
  expect((await consumer.receive()).text().trim()).toBe("large");
});

it("keeps the first chunk if the broker leaves out the others, because an open transaction has acknowledged them", async () => {
  await using t = await startTestCluster({ network: "memory", clock: "virtual" });
  const options = { topic: "t", subscription: "s" };
  const first = await t.client.subscribe({ ...options, receiverQueueSize: 0 });
  const producer = await t.client.createProducer(CHUNKED);
  const { ledgerId, entryId } = await producer.send("large".padEnd(700));
  await producer.send("small");
  // This is what a consumer sees if the acknowledgement arrives while the broker redelivers the message.
  const transaction = await t.client.newTransaction();
  await first.acknowledge(MessageId.of({ ledgerId, entryId }), { transaction });
  await first.close();
  const second = await t.client.subscribe(options);
  expect((await second.receive()).text()).toBe("small");
  await t.time.advance(1000);
  await transaction.abort();
  expect((await t.admin.topics.stats("t")).subscriptions.s?.msgBacklog).toBe(3);
});
