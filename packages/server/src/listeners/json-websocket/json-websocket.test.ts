import { MessageId, PulsarClient } from "@pulsewire/client";
import { CommandType, CompressionType, encodeBatch, encodeEntry, parseEntry } from "@pulsewire/protocol";
import { drainMicrotasks } from "@pulsewire/runtime/node";
import * as fc from "fast-check";
import { afterAll, beforeAll, expect, it } from "vitest";
import { type AdminFixture, startAdminFixture } from "../../admin/admin-fixture.ts";
import { ProtocolClient } from "../../broker/connection/protocol-client-fixture.ts";
import { bytes, name, optional, properties, text } from "../../edges-fixture.ts";

let fixture: AdminFixture;
let raw: ProtocolClient;
let ids = 0;
beforeAll(async () => {
  fixture = await startAdminFixture({ activeConsumerFailoverDelayTimeMillis: 0 });
  raw = await ProtocolClient.connect(fixture.runtime, fixture.cluster.serviceUrl);
});
afterAll(() => fixture.close());

async function advance(ms) {
  await drainMicrotasks();
  await fixture.runtime.clock.advance(ms);
  await drainMicrotasks();
}

/** Opens a WebSocket in memory. `received` has the messages that the server has sent. */
async function open(kind, path, parameters = {}) {
  const query = new URLSearchParams(Object.entries(parameters).filter(([, value]) => value !== undefined));
  const url = `${fixture.cluster.adminUrl.replace("http", "ws")}/ws/v2/${kind}/persistent/public/default/${path}?${query}`;
  const channel = await fixture.runtime.network.connect({ transport: "websocket", url });
  const received = [];
  const ignore = () => undefined;
  channel.setSink({ onText: (json) => received.push(JSON.parse(json)), onDrain: ignore, onClose: ignore });
  const send = async (message) => {
    channel.writeText(JSON.stringify(message));
    await drainMicrotasks();
  };
  await drainMicrotasks();
  return {
    received,
    send,
    texts: () => received.map(({ payload }) => atob(payload)),
    async isAtEnd() {
      await send({ type: "isEndOfTopic" });
      return received.splice(
        received.findIndex((message) => "endOfTopic" in message),
        1,
      )[0].endOfTopic;
    },
    async [Symbol.asyncDispose]() {
      channel.close();
      await drainMicrotasks();
    },
  };
}

/** Creates a topic with batches of these sizes, where 0 is a message without a batch. The messages count from 0. */
async function topicWith(sizes) {
  const [topic, producerId] = [`t${++ids}`, ids];
  await raw.producer(topic, producerId);
  const all = [];
  /** The number of messages before each entry, and after the last one. */
  const ends = [0];
  const next = () => new TextEncoder().encode(all[all.push(String(all.length)) - 1]);
  for (const [sequenceId, size] of sizes.entries()) {
    const batch = Array.from({ length: size }, next).map((payload) => ({
      metadata: { payloadSize: payload.length },
      payload,
    }));
    const metadata = { producerName: "p", sequenceId, publishTime: 1, numMessagesInBatch: size || undefined };
    const entry = encodeEntry(metadata, size === 0 ? next() : encodeBatch(batch));
    raw.send(CommandType.SEND, { producerId, sequenceId, numMessages: size || 1 }, entry);
    await raw.next(CommandType.SEND_RECEIPT);
    ends.push(all.length);
  }
  return { topic, all, ends };
}

const fromStart = (kind, topic, parameters) =>
  kind === "reader"
    ? open(kind, topic, { messageId: "earliest", ...parameters })
    : open(kind, `${topic}/s`, { subscriptionInitialPosition: "Earliest", ...parameters });

const kinds = fc.constantFrom("consumer", "reader");
const batchSizes = fc.array(fc.constantFrom(3, 0, 1, 2, 5), { maxLength: 3 });

it.each(["consumer", "reader"])(
  "sends a %s in pull mode what it requests, and no message after the end",
  async (kind) => {
    const turns = fc.record({
      permits: fc.array(fc.constantFrom(1, 1, 2, 0, 4), { maxLength: 4 }),
      terminatedAt: fc.nat(3),
      /** A cleared backlog ends the topic for the broker, while the session can still have the rest of a batch. */
      clearedAt: optional(fc.nat(2)),
    });
    const property = fc.property(batchSizes, turns, async (sizes, { permits, terminatedAt, clearedAt }) => {
      const { topic, all } = await topicWith([5, ...sizes]);
      await using peer = await fromStart(kind, topic, { pullMode: true });
      let requested = 0;
      for (let turn = 0, isAtEnd = false; !isAtEnd; turn++) {
        if (turn === terminatedAt) await fixture.ask("POST", `~/${topic}/terminate`);
        const [permitMessages, before] = [permits[turn] ?? 2, peer.received.length];
        await peer.send({ type: "permit", permitMessages });
        requested += permitMessages;
        const count = turn > clearedAt ? Math.min(peer.received.length, requested) : requested;
        expect(peer.texts()).toEqual(all.slice(0, count));
        for (const { messageId } of peer.received.slice(before)) await peer.send({ messageId });
        if (turn === clearedAt) {
          const [subscription] = await fixture.ask("GET", `~/${topic}/subscriptions`);
          await fixture.ask("POST", `~/${topic}/subscription/${subscription}/skip_all`);
        }
        // A reader collects its acknowledgements, and the broker announces the end only after them.
        await advance(100);
        isAtEnd = await peer.isAtEnd();
        if (turn < terminatedAt || requested >= all.length) expect(isAtEnd).toBe(turn >= terminatedAt);
      }
      const atEnd = peer.texts();
      await peer.send({ type: "permit", permitMessages: all.length });
      expect(peer.texts()).toEqual(atEnd);
      if (clearedAt === undefined) expect(atEnd).toEqual(all);
    });
    await fc.assert(property, { seed: 1, numRuns: 4, unbiased: true });
  },
);

it("sends as many unacknowledged messages as receiverQueueSize allows, and the rest of their batch", async () => {
  const property = fc.property(kinds, batchSizes, fc.constantFrom(0, 1, 2, 3), async (kind, sizes, size) => {
    const { topic, all, ends } = await topicWith([0, ...sizes, 0]);
    await using peer = await fromStart(kind, topic, { receiverQueueSize: size });
    for (let done = 0; done < all.length; done++) {
      const end = ends.find((one) => one >= done + (size || 1));
      expect(peer.texts()).toEqual(all.slice(0, end));
      await peer.send({ messageId: peer.received[done].messageId });
    }
    if (kind === "consumer") expect((await fixture.ask("GET", `~/${topic}/stats`)).subscriptions.s.msgBacklog).toBe(0);
  });
  await fc.assert(property, { seed: 1, numRuns: 4 });
});

it("starts a reader after the message that messageId names", async () => {
  const property = fc.property(batchSizes, fc.nat(), name, async (sizes, choice, readerName) => {
    const { topic, all } = await topicWith([2, ...sizes]);
    await using first = await fromStart("reader", topic);
    const at = choice % all.length;
    await using second = await open("reader", topic, { messageId: first.received[at].messageId, readerName });
    await using latest = await open("reader", topic);
    expect([first.texts(), second.texts(), latest.texts()]).toEqual([all, all.slice(at + 1), []]);
    const { subscriptions } = await fixture.ask("GET", `~/${topic}/stats`);
    expect(Object.values(subscriptions).map(({ consumers }) => consumers[0].consumerName)).toContain(readerName);
  });
  await fc.assert(property, { seed: 1, numRuns: 2 });
});

it("subscribes with each parameter of a consumer, or with its default", async () => {
  const parameters = fc.record({
    subscriptionType: optional(fc.constantFrom("Shared", "Failover", "Key_Shared", "Exclusive")),
    subscriptionMode: optional(fc.constantFrom("NonDurable", "Durable")),
    subscriptionInitialPosition: optional(fc.constantFrom("Earliest", "Latest")),
    consumerName: optional(name),
    priorityLevel: optional(fc.nat(2)),
  });
  const property = fc.property(name, parameters, async (subscription, given) => {
    const { topic, all } = await topicWith([0]);
    await using peer = await open("consumer", `${topic}/${encodeURIComponent(subscription)}`, given);
    const { subscriptions } = fixture.cluster.brokers[0].topics.get(`persistent://public/default/${topic}`);
    expect(subscriptions.get(subscription).consumers[0].options).toMatchObject({
      priorityLevel: given.priorityLevel ?? 0,
      consumerName: given.consumerName ?? expect.any(String),
    });
    const stats = () => fixture.ask("GET", `~/${topic}/stats`).then((found) => Object.values(found.subscriptions));
    expect(await stats()).toMatchObject([
      { type: given.subscriptionType ?? "Exclusive", isDurable: given.subscriptionMode !== "NonDurable" },
    ]);
    expect(peer.texts()).toEqual(given.subscriptionInitialPosition === "Earliest" ? all : []);
    await peer.send({ type: "unsubscribe" });
    expect(await stats()).toEqual([]);
  });
  await fc.assert(property, { seed: 1, numRuns: 5 });
});

it("redelivers a message after its timeout or its delay, until it becomes a dead letter", async () => {
  const cases = fc.record({
    parameter: fc.constantFrom("ackTimeoutMillis", "negativeAckRedeliveryDelay"),
    delayMs: fc.constantFrom(1000, 3000),
    subscriptionType: fc.constantFrom("Shared", "Key_Shared"),
    maxRedeliverCount: fc.constantFrom(1, 2),
    hasOwnTopic: fc.boolean(),
  });
  const property = fc.property(cases, async ({ parameter, delayMs, hasOwnTopic, ...given }) => {
    const { topic } = await topicWith([0, 0]);
    const letterTopic = hasOwnTopic ? `${topic}-letters` : `${topic}-s-DLQ`;
    await using letters = await fromStart("reader", letterTopic);
    const deadLetterTopic = hasOwnTopic ? letterTopic : undefined;
    await using peer = await fromStart("consumer", topic, { ...given, deadLetterTopic, [parameter]: delayMs });
    await peer.send({ messageId: peer.received.shift().messageId });
    for (let redeliveryCount = 0; redeliveryCount <= given.maxRedeliverCount; redeliveryCount++) {
      expect([peer.received, letters.received]).toMatchObject([[{ payload: btoa("1"), redeliveryCount }], []]);
      const { messageId } = peer.received.pop();
      if (parameter !== "ackTimeoutMillis") await peer.send({ type: "negativeAcknowledge", messageId });
      let waitedMs = 0;
      for (; waitedMs < 2 * delayMs && peer.received.length + letters.received.length === 0; waitedMs += delayMs / 4) {
        await advance(delayMs / 4);
      }
      expect(waitedMs / delayMs).toBeOneOf([1, 1.25, 1.5]);
    }
    expect([peer.texts(), letters.texts()]).toEqual([[], ["1"]]);
  });
  await fc.assert(property, { seed: 1, numRuns: 3 });
});

/** Times as a peer writes them, in ms since 1970, and as Pulsar writes them. */
const TIMES = [
  ["2026-01-01T00:00:10Z", 1_767_225_610_000, "2026-01-01T00:00:10Z"],
  ["2026-01-01T01:00:00.120+01:00", 1_767_225_600_120, "2026-01-01T00:00:00.12Z"],
  ["2025-12-31T22:00:00.001-02", 1_767_225_600_001, "2026-01-01T00:00:00.001Z"],
  ["2026-01-01T01:30:15+01:30:15", 1_767_225_600_000, "2026-01-01T00:00:00Z"],
];

const base64 = bytes.map((content) => content.toBase64());

it("stores each field and parameter of a producer, and sends a consumer the same message", async () => {
  const parameters = fc.record({
    producerName: optional(name),
    initialSequenceId: optional(fc.constantFrom(0, 0, 2 ** 32)),
    compressionType: optional(fc.constantFrom("LZ4", "SNAPPY", "ZLIB", "ZSTD", "NONE")),
  });
  const message = fc.record({
    payload: fc.oneof(base64, fc.constant(btoa("long".repeat(300)))),
    key: optional(text),
    properties: optional(properties),
    context: optional(text),
    time: optional(fc.constantFrom(...TIMES)),
    delay: fc.constantFrom({}, { deliverAfterMs: 0 }, { deliverAfterMs: 5 }, { deliverAt: 0 }, { deliverAt: 2 ** 41 }),
    replication: fc.constantFrom(
      {},
      { disableReplication: false },
      { disableReplication: true },
      { replicationClusters: ["a", "ab"] },
    ),
  });
  const messages = fc.array(message, { minLength: 2, maxLength: 5 });
  const property = fc.property(parameters, messages, async (given, sent) => {
    const [topic, consumerId, now] = [`t${++ids}`, ids, fixture.runtime.clock.now()];
    await using consumer = await open("consumer", `${topic}/json`);
    await raw.consumer(topic, consumerId, { subType: 0 });
    await using producer = await open("producer", topic, given);
    for (const [i, { time, delay, replication, ...fields }] of sent.entries()) {
      await producer.send({ ...fields, ...delay, ...replication, eventTime: time?.[0] });
      const { metadata } = parseEntry((await raw.nextWithEntry(CommandType.MESSAGE)).entry);
      expect({
        producerName: metadata.producerName,
        sequenceId: metadata.sequenceId,
        compression: metadata.compression ?? 0,
        eventTime: metadata.eventTime || undefined,
        deliverAt: metadata.deliverAtTime || undefined,
        replicateTo: metadata.replicateTo,
      }).toEqual({
        producerName: given.producerName ?? expect.any(String),
        sequenceId: (given.initialSequenceId ?? -1) + 1 + i,
        compression: fields.payload.length > 1024 ? CompressionType[given.compressionType ?? "NONE"] : 0,
        eventTime: time?.[1],
        deliverAt: delay.deliverAfterMs ? now + delay.deliverAfterMs : delay.deliverAt || undefined,
        replicateTo: replication.disableReplication ? ["__local__"] : (replication.replicationClusters ?? []),
      });
    }
    // Some codecs work in other threads.
    await expect.poll(() => consumer.received.length + producer.received.length, { interval: 1 }).toBe(2 * sent.length);
    expect(producer.received).toEqual(
      sent.map(({ context }) => ({
        result: "ok",
        messageId: expect.any(String),
        context,
        errorCode: 0,
        schemaVersion: 0,
      })),
    );
    expect(consumer.received.map((one) => ({ ...one, publishTime: Date.parse(one.publishTime) }))).toEqual(
      sent.map(({ payload, key, properties = {}, time }, i) => ({
        ...{ messageId: producer.received[i].messageId, payload, key, properties },
        ...{ publishTime: now, eventTime: time?.[2], redeliveryCount: 0 },
      })),
    );
  });
  await fc.assert(property, { seed: 1, numRuns: 5 });
});

it("chooses the partitions that the client chooses with the same hashingScheme and messageRoutingMode", async () => {
  await using client = new PulsarClient({ serviceUrl: fixture.cluster.serviceUrl, runtime: fixture.runtime });
  await fixture.ask("PUT", "~/spread/partitions", 3);
  const parameters = fc.record({
    hashingScheme: fc.constantFrom(undefined, "Murmur3_32Hash", "JavaStringHash"),
    messageRoutingMode: fc.constantFrom(undefined, "SinglePartition", "RoundRobinPartition"),
  });
  const property = fc.property(parameters, async (given) => {
    const { hashingScheme = "JavaStringHash" } = given;
    await using expected = await client.createProducer({ topic: "spread", hashingScheme, batchingEnabled: false });
    await using producer = await open("producer", "spread", given);
    const partitionOf = async (key) => {
      await producer.send({ payload: "", key });
      return MessageId.fromBytes(Uint8Array.fromBase64(producer.received.pop().messageId)).partition;
    };
    for (const key of ["a", "ab", "é", "customer-7"]) {
      expect(await partitionOf(key), key).toBe((await expected.send({ data: "", key })).partition);
    }
    const spread = new Set([await partitionOf(), await partitionOf(), await partitionOf()]);
    expect(spread.size).toBe(given.messageRoutingMode === "SinglePartition" ? 1 : 3);
  });
  await fc.assert(property, { seed: 1, numRuns: 3 });
});

it("passes an encrypted message on with its description, or holds or discards it", async () => {
  const keys = fc.array(fc.tuple(name, fc.record({ keyValue: base64, metadata: properties })), {
    minLength: 1,
    maxLength: 2,
  });
  const cases = fc.record({
    keys: keys.map(([first, ...others]) => Object.fromEntries([["__proto__", first[1]], ...others])),
    param: base64,
    payload: base64,
    compression: fc.constantFrom(["NONE", 0], ["LZ4", 1], ["ZSTD", 3]),
    uncompressedMessageSize: fc.integer({ min: 1, max: 1000 }),
    isInQuery: fc.boolean(),
  });
  const property = fc.property(cases, async ({ payload, compression, isInQuery, ...context }) => {
    const topic = `t${++ids}`;
    const encryptionKeys = isInQuery ? Buffer.from(JSON.stringify(context.keys)).toString("base64") : undefined;
    await using producer = await open("producer", topic, { encryptionKeys });
    const { param: encryptionParam, uncompressedMessageSize } = context;
    await producer.send(
      isInQuery
        ? { payload, encryptionParam, uncompressedMessageSize, compressionType: compression[0] }
        : { payload, encryptionContext: { ...context, compressionType: compression[1] } },
    );
    const seen = [];
    for (const cryptoFailureAction of ["CONSUME", "DISCARD", undefined]) {
      const subscriptionInitialPosition = "Earliest";
      await using peer = await open("consumer", `${topic}/${cryptoFailureAction}`, {
        cryptoFailureAction,
        subscriptionInitialPosition,
      });
      seen.push(...peer.received.map((message) => [message.payload, message.encryptionContext]));
    }
    expect(seen).toEqual([[payload, { ...context, compressionType: compression[1] }]]);
    const { subscriptions } = await fixture.ask("GET", `~/${topic}/stats`);
    expect(subscriptions).toMatchObject({ DISCARD: { msgBacklog: 0 }, undefined: { msgBacklog: 1 } });
  });
  await fc.assert(property, { seed: 1, numRuns: 2 });
});
