import { PulsarClient } from "@pulsewire/client";
import { startTestCluster } from "@pulsewire/server/testing";
import { expect, it } from "vitest";
import { FaultProxy } from "../../support/fault-proxy.ts";

const topic = "t";
const ignore = () => undefined;
const NEVER = { startingBackoffIntervalMs: 3_600_000, maxBackoffIntervalMs: 3_600_000 };
const TYPES = ["Exclusive", "Failover", "Shared", "Key_Shared"];

/** Starts a cluster that keeps its messages, and a client that stays away until a call needs the cluster. */
async function start(settings = {}) {
  const t = await startTestCluster({
    settings: { defaultRetentionTimeInMinutes: -1, defaultRetentionSizeInMB: -1, ...settings },
  });
  const link = await FaultProxy.open(t.serviceUrl);
  const warnings = [];
  const logger = { debug: ignore, info: ignore, warn: (text) => warnings.push(text), error: ignore };
  const client = new PulsarClient({ serviceUrl: link.url, logger, ...NEVER });
  const send = async (texts) => {
    for (const text of texts) await t.client.send(topic, text, { key: "k" });
  };
  return {
    t,
    send,
    warnings: (pattern) => warnings.filter((text) => pattern.test(text)),
    // A grouped acknowledgement could be lost in an unload, or make the consumer reconnect by itself.
    subscribe: (options) =>
      client.subscribe({
        topic,
        subscription: "s",
        initialPosition: "Latest",
        acknowledgmentGroupTimeMs: 0,
        ...options,
      }),
    async cut(consumer) {
      link.resetAll();
      await expect.poll(() => consumer.isConnected).toBe(false);
    },
    /** Reconnects, and resolves with the messages up to one that is sent afterwards. */
    async resume(consumer) {
      await expect.poll(() => consumer.isConnected).toBe(false);
      client.reconnect();
      await consumer.getLastMessageIds();
      await send(".");
      let texts = "";
      while (!texts.endsWith(".")) texts += await take(consumer);
      return texts;
    },
    async [Symbol.asyncDispose]() {
      await client.close();
      await link.close();
      await t.close();
    },
  };
}

async function take(consumer) {
  const message = await consumer.receive();
  await consumer.acknowledge(message);
  await consumer.getLastMessageIds();
  return message.text();
}

it.each(TYPES.flatMap((type) => ["", "a"].map((handled) => [type, handled])))(
  "repeats no history when a %s subscription that has handled %j expires during an outage",
  async (type, handled) => {
    await using s = await start();
    await s.send("old");
    const consumer = await s.subscribe({ type });
    await s.send(handled);
    if (handled) await take(consumer);
    await s.cut(consumer);
    await s.t.admin.subscriptions.delete(topic, "s", { force: true });
    expect(await s.resume(consumer)).toBe(".");
  },
);

it.each(TYPES)("starts a %s subscription at the first message of a server that has lost its data", async (type) => {
  await using s = await start();
  const consumer = await s.subscribe({ type });
  await s.send("a");
  await take(consumer);
  await s.cut(consumer);
  await s.t.cluster.restore();
  await s.send("xy");
  expect(await s.resume(consumer)).toBe("xy.");
});

it("gives an Exclusive consumer of an empty topic everything that was sent while it had no subscription", async () => {
  await using s = await start();
  const consumer = await s.subscribe({});
  await consumer.getLastMessageIds();
  await s.cut(consumer);
  await s.t.cluster.restore();
  await s.send("x");
  expect(await s.resume(consumer)).toBe("x.");
});

it.each(TYPES)("gives a %s consumer a topic whose messages were all sent during its outage", async (type) => {
  await using s = await start();
  const consumer = await s.subscribe({ type });
  await s.send("a");
  await take(consumer);
  await s.cut(consumer);
  await s.t.admin.topics.delete(topic, { force: true });
  await s.send("x");
  expect(await s.resume(consumer)).toBe("x.");
});

it("repeats nothing that another consumer has handled after a standby's position was trimmed", async () => {
  await using s = await start();
  const idle = await s.subscribe({ type: "Shared", receiverQueueSize: 0 });
  await s.send("a");
  await take(idle);
  await s.t.admin.topics.unload(topic);
  await expect.poll(() => idle.isConnected).toBe(false);
  await idle.getLastMessageIds();
  const busy = await s.t.client.subscribe({ topic, subscription: "s", type: "Shared" });
  await s.send("b");
  await take(busy);
  await busy.close();
  await s.t.admin.topics.truncate(topic);
  await s.cut(idle);
  await s.t.admin.subscriptions.delete(topic, "s", { force: true });
  expect(await s.resume(idle)).toBe(".");
});

it("starts all partitions at their first message if one of them finds that the server has lost its data", async () => {
  await using s = await start({ allowAutoTopicCreationType: "partitioned", defaultNumPartitions: 3 });
  const consumer = await s.subscribe({ type: "Shared" });
  await s.t.client.send(`${topic}-partition-2`, "a");
  await take(consumer);
  await s.cut(consumer);
  await s.t.cluster.restore();
  await s.t.admin.topics.createPartitioned(topic, 3);
  for (const index of [0, 1, 2]) await s.t.client.send(`${topic}-partition-${index}`, "x");
  await consumer.getLastMessageIds();
  expect([await take(consumer), await take(consumer), await take(consumer)]).toEqual([..."xxx"]);
});

it("warns when a subscription that was created again has skipped messages", async () => {
  await using s = await start();
  const consumer = await s.subscribe({});
  await s.send("a");
  await take(consumer);
  await s.t.admin.topics.unload(topic);
  await s.send("b");
  expect([await s.resume(consumer), s.warnings(/passed entries/)]).toEqual(["b.", []]);
  await s.t.admin.topics.delete(topic, { force: true });
  await s.send("x");
  expect([await s.resume(consumer), s.warnings(/passed entries/).length]).toEqual([".", 1]);
});

it.each(TYPES)("asks for no old entry when the topic of a %s subscription is unloaded", async (type) => {
  await using s = await start();
  await s.send("old");
  const consumer = await s.subscribe({ type });
  await s.send("a");
  await take(consumer);
  await s.t.admin.topics.unload(topic);
  expect(await s.resume(consumer)).toBe(".");
  expect((await s.t.admin.topics.stats(topic)).msgOutCounter).toBe(1);
});

it("warns once, and repeats nothing, if the broker refuses its checks", async () => {
  await using s = await start({ maxSubscriptionsPerTopic: 1 });
  await s.send("old");
  const consumer = await s.subscribe({});
  await s.send("a");
  const message = await consumer.receive();
  await s.cut(consumer);
  await consumer.acknowledge(message);
  expect(await s.resume(consumer)).toBe(".");
  await s.cut(consumer);
  expect([await s.resume(consumer), s.warnings(/cannot check/).length]).toEqual([".", 1]);
});

it("checks its position on a topic that allows only its own type of subscription", async () => {
  await using s = await start({ subscriptionTypesEnabled: "Shared" });
  const consumer = await s.subscribe({ type: "Shared" });
  await s.send("a");
  await take(consumer);
  await s.cut(consumer);
  await s.t.cluster.restore();
  await s.send("xy");
  expect([await s.resume(consumer), s.warnings(/cannot check/)]).toEqual(["xy.", []]);
});

it.each([
  ["one entry of a topic with partitions", 4, 1, 1],
  ["no large batch", 1, 200, 0],
])("reads %s again after a lost connection", async (_, partitions, batchSize, again) => {
  await using s = await start();
  await s.t.admin.topics.createPartitioned(topic, partitions);
  const consumer = await s.subscribe({ type: "Shared" });
  for (let index = 0; index < partitions; index++) {
    const batching = { batchingMaxMessages: batchSize, batchingMaxPublishDelayMs: 60_000 };
    const producer = await s.t.client.createProducer({ topic: `${topic}-partition-${index}`, ...batching });
    await Promise.all(Array.from({ length: batchSize }, () => producer.send("a")));
    for (let left = batchSize; left > 0; left--) await take(consumer);
  }
  const stats = () => s.t.admin.topics.partitionedStats(topic);
  await expect.poll(async () => (await stats()).subscriptions.s.msgBacklog).toBe(0);
  await s.cut(consumer);
  expect(await s.resume(consumer)).toBe(".");
  expect((await stats()).msgOutCounter).toBe(partitions * batchSize + again + 1);
});

it("repeats no history of a partition because another one has been deleted", async () => {
  await using s = await start();
  await s.t.admin.topics.createPartitioned(topic, 2);
  const [deleted, kept] = [0, 1].map((index) => `${topic}-partition-${index}`);
  await s.t.client.send(kept, "old");
  const consumer = await s.subscribe({ type: "Shared" });
  await s.t.client.send(deleted, "a");
  await take(consumer);
  await s.cut(consumer);
  await s.t.admin.subscriptions.delete(kept, "s", { force: true });
  await s.t.admin.topics.delete(deleted, { force: true });
  await consumer.getLastMessageIds();
  await s.t.client.send(kept, "new");
  expect(await take(consumer)).toBe("new");
});
