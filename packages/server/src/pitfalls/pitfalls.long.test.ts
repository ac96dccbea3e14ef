// Each pitfall, and the programs that resemble it and are right.

import { generateKeyPairSync } from "node:crypto";
import { setTimeout } from "node:timers";
import {
  type Consumer,
  type ConsumerOptions,
  fixedKeys,
  MessageId,
  type ProducerMessage,
  type ProducerOptions,
  PulsarClient,
} from "@pulsewire/client";
import { Client } from "@pulsewire/client/compat";
import { createNodeRuntime } from "@pulsewire/runtime/node";
import { startClusters } from "@pulsewire/server/regions";
import { startTestCluster, type TestCluster, useTestCluster } from "@pulsewire/server/testing";
import { test as base } from "@pulsewire/server/vitest";
import { describe, expect } from "vitest";

const it = base.extend({ pulsarOptions: { clock: "virtual", network: "memory" } });
const topic = "persistent://public/default/orders";
const range = (count: number): number[] => Array.from({ length: count }, (_, i) => i);
const keyed = (count: number): ProducerMessage[] => range(count).map((i) => ({ key: `key-${i}`, data: "x" }));
const codesOf = async (t: TestCluster): Promise<string[]> => (await t.pitfalls()).map(({ code }) => code);

function subscribe(t: TestCluster, options: Partial<ConsumerOptions> = {}): Promise<Consumer> {
  return t.client.subscribe({ topic, subscription: "billing", initialPosition: "Latest", ...options });
}

/** Subscribes, and acknowledges every message. */
async function work(t: TestCluster, options: Partial<ConsumerOptions> = {}): Promise<void> {
  void (await subscribe(t, options)).run(() => undefined);
}

/** Sends messages at once, with a producer of their own. */
async function send(
  { client }: { client: PulsarClient },
  messages: readonly (ProducerMessage | string)[],
  options: Partial<ProducerOptions> = {},
): Promise<void> {
  const producer = await client.createProducer({ topic, batchingType: "Default", ...options });
  await Promise.all(messages.map((message) => producer.send(message)));
  await producer.close();
}

describe("mixed-key-batch", () => {
  it("names the topic, the subscription and the producer once", async ({ pulsar: t }) => {
    await work(t, { type: "Key_Shared" });
    const producer = await t.client.createProducer({ topic, producerName: "shop", batchingType: "Default" });
    for (const _ of range(2)) await Promise.all(keyed(5).map((message) => producer.send(message)));
    expect(await t.pitfalls()).toEqual([
      {
        code: "mixed-key-batch",
        topic,
        subscription: "billing",
        client: expect.stringMatching(/^producer "shop" \(Pulsewire-/),
        harm: expect.stringContaining("out of order"),
        remedy: expect.stringContaining("KeyBased"),
      },
    ]);
  });

  it.for(["LZ4", "ZLIB", "ZSTD", "SNAPPY"] as const)(
    "looks into %s batches",
    async (compressionType, { pulsar: t }) => {
      await work(t, { type: "Key_Shared" });
      const large = keyed(5).map((message) => ({ ...message, data: "x".repeat(2000) }));
      await send(t, large, { compressionType });
      expect(await codesOf(t)).toEqual(["mixed-key-batch"]);
    },
  );

  it("is found in a backlog, and by ordering keys", async ({ pulsar: t }) => {
    await send(
      t,
      ["a", "b"].map((orderingKey) => ({ key: "same", orderingKey, data: "x" })),
    );
    await work(t, { type: "Key_Shared", initialPosition: "Earliest" });
    expect(await codesOf(t)).toEqual(["mixed-key-batch"]);
  });

  it("is found on a non-persistent topic", async ({ pulsar: t }) => {
    const options = { topic: "non-persistent://public/default/ticks" };
    await work(t, { ...options, type: "Key_Shared" });
    await t.settle();
    await send(t, keyed(5), options);
    expect(await codesOf(t)).toEqual(["mixed-key-batch"]);
  });

  it("spares batches by key, by one ordering key, without keys, and other types", async ({ pulsar: t }) => {
    await work(t, { type: "Key_Shared" });
    await send(t, [...keyed(5), ...keyed(5), "no key"], { batchingType: "KeyBased" });
    await send(
      t,
      keyed(5).map((message) => ({ ...message, orderingKey: "one" })),
    );
    await send(t, ["a", "b", "c"]);
    await work(t, { topic: "jobs", type: "Shared" });
    await send(t, keyed(5), { topic: "jobs" });
    expect(await t.pitfalls()).toEqual([]);
  });

  it("spares encrypted batches, which it cannot read", async ({ pulsar: t }) => {
    const { publicKey, privateKey } = generateKeyPairSync("rsa", {
      modulusLength: 2048,
      publicKeyEncoding: { type: "spki", format: "pem" },
      privateKeyEncoding: { type: "pkcs1", format: "pem" },
    });
    const cryptoKeyReader = { getPublicKey: () => ({ key: publicKey }), getPrivateKey: () => ({ key: privateKey }) };
    await work(t, { type: "Key_Shared", cryptoKeyReader });
    await send(t, [...keyed(3), ...keyed(3)], { batchingType: "KeyBased", encryptionKeys: ["k"], cryptoKeyReader });
    expect(await t.pitfalls()).toEqual([]);
  });
});

describe("delay-ignored", () => {
  const delayed = [{ data: "remind", deliverAfterMs: 3_600_000 }];

  it.for(["Exclusive", "Failover"] as const)("is found on %s", async (type, { pulsar: t }) => {
    await work(t, { type });
    await send(t, delayed);
    await t.time.advance(2000);
    expect(await t.pitfalls()).toMatchObject([{ code: "delay-ignored", harm: expect.stringContaining(type) }]);
  });

  it("spares Shared subscriptions, readers, table views, and messages that are due", async ({ pulsar: t }) => {
    await work(t, { type: "Shared" });
    await send(t, [{ ...delayed[0], key: "a" } as ProducerMessage]);
    await (await t.client.createReader({ topic, startMessageId: MessageId.earliest })).readNext();
    await t.client.createTableView({ topic });
    await t.time.advance(3_600_000);
    await work(t, { subscription: "late", initialPosition: "Earliest" });
    expect(await t.pitfalls()).toEqual([]);
  });

  it("spares a retry topic whose messages the client holds", async ({ pulsar: t }) => {
    const consumer = await subscribe(t, {
      retryEnable: true,
      deadLetterPolicy: { maxRedeliverCount: 3, initialSubscriptionName: "kept" },
    });
    await send(t, ["a"]);
    await consumer.reconsumeLater(await consumer.receive(), { delayMs: 60_000 });
    expect(await t.pitfalls()).toEqual([]);
  });
});

describe("dead-letters-not-kept", () => {
  async function fail(t: TestCluster, policy: { initialSubscriptionName?: string } = {}): Promise<void> {
    const deadLetterPolicy = {
      maxRedeliverCount: 1,
      deadLetterTopic: "failed",
      keepLetters: "initialSubscriptionName" in policy,
      ...policy,
    };
    const consumer = await subscribe(t, { type: "Shared", deadLetterPolicy, negativeAckRedeliveryDelayMs: 1000 });
    await send(t, ["bad"]);
    for (const _ of range(2)) {
      consumer.negativeAcknowledge(await consumer.receive());
      await t.time.advance(2000);
    }
    await t.settle();
    expect(await t.messages("failed")).toHaveLength(1);
  }

  it("is found although a reader has seen the letter", async ({ pulsar: t }) => {
    await t.client.createReader({ topic: "failed", startMessageId: MessageId.earliest });
    await fail(t);
    expect(await t.pitfalls()).toMatchObject([
      { code: "dead-letters-not-kept", topic: "persistent://public/default/failed" },
    ]);
  });

  it("spares a result that has the properties of a retried message", async ({ pulsar: t }) => {
    const properties = { REAL_TOPIC: topic, RECONSUMETIMES: "1" };
    for (const name of ["invoices", "failed-orders"]) await t.client.send(name, "x", { properties });
    expect(await t.pitfalls()).toMatchObject([{ topic: "persistent://public/default/failed-orders" }]);
  });

  it("spares a topic with a subscription", async ({ pulsar: t }) => {
    await fail(t, { initialSubscriptionName: "kept" });
    expect(await t.pitfalls()).toEqual([]);
  });

  it("spares a topic with retention", async ({ pulsar: t }) => {
    const retention = { retentionTimeInMinutes: 60, retentionSizeInMB: -1 };
    await t.admin.namespaces.setPolicy("public/default", "retention", retention);
    await fail(t);
    expect(await t.pitfalls()).toEqual([]);
  });
});

describe("restarted-sequence-ids", () => {
  const rows = (text: string, from: number, to: number): ProducerMessage[] =>
    range(to - from).map((i) => ({ data: `${text} ${from + i}`, sequenceId: from + i }));

  it.for([
    ["counts from 0 again", rows("second", 0, 3), true],
    ["counts from 0 with equal messages", rows("first", 0, 3), true],
    ["sends one other message with the id 0", rows("second", 0, 1), true],
    ["sends other messages from a stored id on", rows("second", 3, 9), true],
    ["repeats its last rows", rows("first", 3, 9), false],
    [
      "repeats its last rows with new labels",
      rows("first", 3, 9).map((row) => ({ ...row, eventTime: 7, properties: { sentAt: "now" } })),
      false,
    ],
    ["continues after the stored id", rows("second", 5, 9), false],
    ["leaves its ids to a library that continues", ["a", "b"], false],
  ] as const)("judges a new producer that %s", async ([_, again, isFound], { pulsar: t }) => {
    await t.admin.namespaces.setPolicy("public/default", "deduplication", true);
    await send(t, rows("first", 0, 5), { producerName: "checkout" });
    await send(t, rows("other", 0, 2), { producerName: "cart" });
    await send(t, [...again], { producerName: "checkout" });
    expect(await codesOf(t)).toEqual(isFound ? ["restarted-sequence-ids"] : []);
  });

  it("spares a new producer that repeats its last rows with encryption", async ({ pulsar: t }) => {
    await t.admin.namespaces.setPolicy("public/default", "deduplication", true);
    const { publicKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
    const cryptoKeyReader = fixedKeys({ publicKeys: { k: publicKey.export({ type: "spki", format: "pem" }) } });
    const options = { producerName: "checkout", batchingEnabled: false, encryptionKeys: ["k"], cryptoKeyReader };
    await send(t, rows("first", 1, 4), options);
    await send(t, rows("first", 2, 6), options);
    expect(await codesOf(t)).toEqual([]);
  });

  it("spares a producer that resends its first messages after a lost receipt", async ({ pulsar: t }) => {
    await t.admin.namespaces.setPolicy("public/default", "deduplication", true);
    const producer = await t.client.createProducer({ topic, producerName: "checkout" });
    t.cluster.faults.commands.drop("SEND_RECEIPT", { count: 1 });
    const sending = Promise.all(rows("first", 0, 3).map((row) => producer.send(row)));
    await t.settle();
    await t.admin.topics.unload(topic);
    await t.time.advance(1000);
    await sending;
    expect(await codesOf(t)).toEqual([]);
  });
});

describe("deduplication-off", () => {
  it("spares a restarted producer whose messages differ only in their labels", async ({ pulsar: t }) => {
    await work(t);
    for (const labels of [{}, { properties: { job: "a" } }, { eventTime: 1 }]) {
      await send(t, [{ data: "", ...labels }], { producerName: "cron" });
    }
    expect(await t.pitfalls()).toEqual([]);
  });

  const rows = (from: number, to: number): ProducerMessage[] =>
    range(to - from).map((i) => ({ data: `row ${from + i}`, sequenceId: from + i }));
  const outbox = { producerName: "outbox" };
  const deduplicate = (t: TestCluster): Promise<void> =>
    t.admin.namespaces.setPolicy("public/default", "deduplication", true);

  it("is found when a restarted producer repeats rows in other batches", async ({ pulsar: t }) => {
    await send(t, rows(0, 5), outbox);
    await send(t, rows(4, 9), outbox);
    expect(await t.pitfalls()).toMatchObject([{ code: "deduplication-off", harm: expect.stringContaining("id 4 ") }]);
  });

  it.for([false, true])("follows a resend after a lost receipt, with deduplication %s", async (isOn, { pulsar: t }) => {
    if (isOn) await deduplicate(t);
    const producer = await t.client.createProducer({ topic });
    t.cluster.faults.commands.drop("SEND_RECEIPT", { count: 1 });
    const sending = producer.send("once");
    await t.settle();
    await t.admin.topics.unload(topic);
    await t.time.advance(1000);
    await sending;
    expect(await codesOf(t)).toEqual(isOn ? [] : ["deduplication-off"]);
  });

  it.for([false, true])("follows rows into other partitions, with keys %s", async (hasKeys, { pulsar: t }) => {
    await deduplicate(t);
    await t.admin.topics.createPartitioned(topic, 3);
    for (const run of range(2)) {
      let next = run;
      const routing = { messageRoutingMode: "CustomPartition", messageRouter: () => next++ % 3 } as const;
      const producer = await t.client.createProducer({ topic, ...outbox, ...(hasKeys ? {} : routing) });
      for (const row of rows(run * 3, run * 3 + 9))
        await producer.send(hasKeys ? { ...row, key: `${row.sequenceId}` } : row);
      await producer.close();
    }
    const found = { code: "deduplication-off", remedy: expect.stringContaining("a key") };
    expect(await t.pitfalls()).toMatchObject(hasKeys ? [] : [found]);
  });

  it("spares a named producer that counts from 0 again, also in each partition", async ({ pulsar: t }) => {
    await t.admin.topics.createPartitioned(topic, 3);
    for (const data of ["first run", "second run"])
      await send(
        t,
        range(9).map(() => data),
        { ...outbox, batchingEnabled: false },
      );
    expect(await t.pitfalls()).toEqual([]);
  });

  it("spares chunks, aborted transactions and a topic that was created again", async ({ pulsar: t }) => {
    const chunks = { chunkingEnabled: true, batchingEnabled: false, chunkMaxMessageSize: 1000 };
    await send(t, ["x".repeat(5000)], chunks);
    const producer = await t.client.createProducer({ topic, producerName: "payer", sendTimeoutMs: 0 });
    for (const end of ["abort", "commit"] as const) {
      const transaction = await t.client.newTransaction();
      await producer.send({ data: "pay", sequenceId: 7, transaction });
      await transaction[end]();
    }
    await producer.close();
    await send(t, rows(0, 3), outbox);
    await t.admin.topics.delete(topic);
    await send(t, rows(0, 3), outbox);
    expect(await t.pitfalls()).toEqual([]);
  });
});

describe("key-in-two-partitions", () => {
  it("names both producers", async ({ pulsar: t }) => {
    await t.admin.topics.createPartitioned(topic, 4);
    await send(t, keyed(20), { producerName: "java", hashingScheme: "JavaStringHash" });
    await send(t, keyed(20), { producerName: "go", hashingScheme: "Murmur3_32Hash" });
    const [client, harm] = ['"go"', '"java"'].map((name) => expect.stringContaining(name));
    expect(await t.pitfalls()).toMatchObject([{ code: "key-in-two-partitions", topic, client, harm }]);
  });

  it("spares added partitions, and finds a later disagreement", async ({ pulsar: t }) => {
    await t.admin.topics.createPartitioned(topic, 2);
    await work(t);
    const stale = await t.client.createProducer({ topic });
    const sendStale = (): Promise<unknown> => Promise.all(keyed(20).map((message) => stale.send(message)));
    await sendStale();
    await t.admin.topics.updatePartitions(topic, 5);
    await send(t, keyed(20));
    await sendStale();
    await t.time.advance(300_000);
    await send(t, keyed(20));
    await sendStale();
    expect(await t.pitfalls()).toEqual([]);
    await send(t, keyed(20), { hashingScheme: "BoostHash" });
    expect(await codesOf(t)).toEqual(["key-in-two-partitions"]);
  });

  it("spares one producer whose router ignores keys", async ({ pulsar: t }) => {
    await t.admin.topics.createPartitioned(topic, 3);
    let next = 0;
    await send(t, [...keyed(2), ...keyed(2)], {
      messageRoutingMode: "CustomPartition",
      messageRouter: () => next++ % 3,
    });
    expect(await t.pitfalls()).toEqual([]);
  });

  it("still finds a new producer's keys after more than it reads in a burst", async ({ pulsar: t }) => {
    await t.admin.topics.createPartitioned(topic, 4);
    const producer = await t.client.createProducer({ topic, hashingScheme: "JavaStringHash" });
    const messages = keyed(8000);
    for (const i of range(8)) await Promise.all(messages.slice(i * 1000, i * 1000 + 1000).map((m) => producer.send(m)));
    await send(t, keyed(20), { hashingScheme: "Murmur3_32Hash" });
    expect(await codesOf(t)).toEqual(["key-in-two-partitions"]);
  });
});

describe("missed-before-subscription", () => {
  it("is found beside a reader that has read nothing", async ({ pulsar: t }) => {
    await send(t, ["early"]);
    await t.client.createReader({ topic, startMessageId: MessageId.latest });
    await work(t);
    expect(await codesOf(t)).toEqual(["missed-before-subscription"]);
  });

  it("is found once for all partitions", async ({ pulsar: t }) => {
    await t.admin.topics.createPartitioned(topic, 3);
    await send(t, keyed(9));
    await work(t);
    await send(t, keyed(9));
    expect(await t.pitfalls()).toMatchObject([{ code: "missed-before-subscription", topic, subscription: "billing" }]);
  });

  it("spares the earliest position, and later subscriptions", async ({ pulsar: t }) => {
    await send(t, ["a"]);
    await work(t, { initialPosition: "Earliest" });
    await work(t, { subscription: "live" });
    expect(await t.pitfalls()).toEqual([]);
  });

  it("spares readers, and what they have read", async ({ pulsar: t }) => {
    await send(t, ["a"]);
    await (await t.client.createReader({ topic, startMessageId: MessageId.latest })).close();
    const reader = await t.client.createReader({ topic, startMessageId: MessageId.earliest });
    await reader.readNext();
    await reader.close();
    await work(t);
    expect(await t.pitfalls()).toEqual([]);
  });

  it("spares a consumer that seeks back", async ({ pulsar: t }) => {
    await send(t, ["a"]);
    const consumer = await subscribe(t);
    await consumer.seek(MessageId.earliest);
    await consumer.acknowledge(await consumer.receive());
    expect(await t.pitfalls()).toEqual([]);
  });

  it("spares a subscription whose backlog an administrator has cleared", async ({ pulsar: t }) => {
    await t.admin.subscriptions.create(topic, "billing");
    await send(t, ["a"]);
    await t.admin.subscriptions.skipAll(topic, "billing");
    await work(t);
    expect(await t.pitfalls()).toEqual([]);
  });
});

describe("never-acknowledged", () => {
  async function receiveTwo(t: TestCluster): Promise<Consumer> {
    const consumer = await subscribe(t);
    await send(t, ["a", "b"]);
    for (const _ of range(2)) await consumer.receive();
    return consumer;
  }

  it("is found when the application has finished, until the subscription is deleted", async ({ pulsar: t }) => {
    const consumer = await receiveTwo(t);
    expect(await t.pitfalls()).toMatchObject([{ code: "never-acknowledged", subscription: "billing" }]);
    await consumer.unsubscribe();
    expect(await t.pitfalls()).toEqual([]);
  });

  it("gives a connected consumer a minute if it cannot know that", async ({ pulsar: t }) => {
    await receiveTwo(t);
    expect(await t.cluster.pitfalls()).toEqual([]);
    await t.time.advance(60_000);
    expect(await t.cluster.pitfalls()).toMatchObject([{ code: "never-acknowledged" }]);
  });

  it("is found when the consumer closes", async ({ pulsar: t }) => {
    await (await receiveTwo(t)).close();
    expect(await t.cluster.pitfalls()).toMatchObject([{ code: "never-acknowledged" }]);
  });

  it.for(["serviceUrl", "webSocketUrl", "memory"] as const)(
    "judges a closed consumer at %s by what the application had",
    async (url) => {
      await using t = await startTestCluster({ clock: "virtual", network: url === "memory" ? "memory" : "ports" });
      const client = url === "memory" ? t.client : t.createClient({ serviceUrl: t[url] });
      await send(t, ["a", "b"]);
      for (const [subscription, received] of [
        ["created", 0],
        ["failing", 2],
        ["forgetful", 2],
      ] as const) {
        const consumer = await client.subscribe({ topic, subscription, type: "Shared", initialPosition: "Earliest" });
        await t.settle();
        for (const _ of range(received)) {
          const message = await consumer.receive();
          if (subscription === "failing") consumer.negativeAcknowledge(message);
        }
        await consumer.close();
      }
      expect(await t.pitfalls()).toMatchObject([{ code: "never-acknowledged", subscription: "forgetful" }]);
    },
  );

  it("is found when a client that the test cannot observe closes", async () => {
    await using t = await startTestCluster();
    await using client = new PulsarClient({ serviceUrl: t.serviceUrl, runtime: createNodeRuntime() });
    const consumer = await client.subscribe({ topic, subscription: "billing" });
    await send(t, ["a", "b"]);
    for (const _ of range(2)) await consumer.receive();
    await consumer.close();
    expect(await codesOf(t)).toEqual(["never-acknowledged"]);
  });

  const ways = {
    listener: (t, handle, options) => subscribe(t, { ...options, messageListener: handle }),
    async loop(t, handle, options) {
      const consumer = await subscribe(t, options);
      void (async () => {
        for await (const message of consumer) await handle(message, consumer);
      })();
      return consumer;
    },
  };
  const unlessOdd = async (message, consumer) => {
    if (message.text() !== "odd") await consumer.acknowledge(message);
  };

  describe.each(Object.entries(ways))("in a %s", (_, consume) => {
    it.for([
      ["odd", "a"],
      ["a", "odd"],
    ])("finds the branch that forgets one of %s and %s, until it is acknowledged", async (texts, { pulsar: t }) => {
      const consumer = await consume(t, unlessOdd);
      await send(t, texts);
      const found = [{ code: "never-acknowledged", remedy: expect.stringContaining("every branch") }];
      expect(await t.pitfalls()).toMatchObject(found);
      await consumer.close();
      expect(await t.pitfalls()).toMatchObject(found);
      await work(t);
      expect(await t.pitfalls()).toEqual([]);
    });

    it("spares a branch that relies on the acknowledgement timeout", async ({ pulsar: t }) => {
      await consume(t, unlessOdd, { ackTimeoutMs: 60_000 });
      await send(t, ["odd", "a"]);
      expect(await t.pitfalls()).toEqual([]);
    });

    it("spares a join that waits for the second message of a pair", async ({ pulsar: t }) => {
      const open = new Map();
      await consume(t, async (message, consumer) => {
        const other = open.get(message.text());
        if (other === undefined) open.set(message.text(), message);
        else await consumer.acknowledge([other, message]);
      });
      await send(t, ["a", "b", "b"]);
      expect(await t.pitfalls()).toEqual([]);
    });

    it("spares a batch that waits for its next flush", async ({ pulsar: t }) => {
      const batch = [];
      const consumer = await consume(t, (message) => void batch.push(message));
      await send(t, ["a"]);
      await t.settle();
      await consumer.acknowledge(batch.splice(0));
      await send(t, ["b", "c"]);
      expect(await t.pitfalls()).toEqual([]);
    });

    it("spares a cumulative acknowledgement of every second message", async ({ pulsar: t }) => {
      await consume(t, (message, consumer) => message.text() === "b" && consumer.acknowledgeCumulative(message));
      await send(t, ["a", "b", "c"]);
      expect(await t.pitfalls()).toEqual([]);
    });

    it("spares a branch that answers negatively, and one that answers late", async ({ pulsar: t }) => {
      await consume(t, async (message, consumer) => {
        if (message.text() === "bad") consumer.negativeAcknowledge(message);
        else if (message.text() === "slow") setTimeout(() => consumer.acknowledge(message), 200);
        else await consumer.acknowledge(message);
      });
      await send(t, ["bad", "slow", "a"]);
      expect(await t.pitfalls()).toEqual([]);
    });
  });

  it("finds a forgetful branch in a listener of the official API", async () => {
    await using t = await startTestCluster();
    const client = new Client({ serviceUrl: t.serviceUrl });
    const listener = (message, consumer) => {
      if (String(message.getData()) !== "odd") void consumer.acknowledge(message);
    };
    await client.subscribe({ topic, subscription: "billing", listener });
    await send(t, ["a", "odd", "b"]);
    await t.settle();
    await client.close();
    expect(await codesOf(t)).toEqual(["never-acknowledged"]);
  });

  it("spares a test that holds a message on purpose", async ({ pulsar: t }) => {
    const consumer = await subscribe(t);
    await send(t, ["odd", "a"]);
    for (const _ of range(2)) await unlessOdd(await consumer.receive(), consumer);
    expect(await t.pitfalls()).toEqual([]);
  });

  it("spares one message that two consumers get in turn", async ({ pulsar: t }) => {
    await send(t, ["a"]);
    for (const _ of range(2)) {
      await using consumer = await subscribe(t, { initialPosition: "Earliest" });
      await consumer.receive();
    }
    expect(await t.cluster.pitfalls()).toEqual([]);
  });

  it("spares an application that acknowledges on a timer", async ({ pulsar: t }) => {
    const consumer = await subscribe(t);
    await send(t, ["a", "b"]);
    const messages = [await consumer.receive(), await consumer.receive()];
    setTimeout(() => void consumer.acknowledge(messages), 200);
    expect(await t.pitfalls()).toEqual([]);
  });

  it("spares a handler that is still working", async ({ pulsar: t }) => {
    void (await subscribe(t)).run(() => new Promise(() => undefined));
    await send(t, ["a", "b"]);
    expect(await t.pitfalls()).toEqual([]);
  });

  it("spares messages that wait in the queue, and one that the application has, however long", async ({
    pulsar: t,
  }) => {
    const consumer = await subscribe(t);
    await send(t, ["a", "b", "c"]);
    await consumer.receive();
    await t.time.advance(3_600_000);
    expect(await t.pitfalls()).toEqual([]);
  });

  it("spares an acknowledgement that is still grouped, in one partition of several", async ({ pulsar: t }) => {
    await t.admin.topics.createPartitioned(topic, 3);
    const consumer = await subscribe(t);
    await send(t, keyed(9));
    void consumer.acknowledge(await consumer.receive());
    expect(await t.pitfalls()).toEqual([]);
  });

  it("spares an open transaction, a reader, and one message in chunks", async ({ pulsar: t }) => {
    const consumer = await subscribe(t);
    await t.client.createReader({ topic, startMessageId: MessageId.earliest });
    await send(t, ["a", "b"]);
    await consumer.acknowledge(await consumer.receive(), { transaction: await t.client.newTransaction() });
    await subscribe(t, { topic: "films" });
    const chunks = { chunkingEnabled: true, batchingEnabled: false, chunkMaxMessageSize: 1000 };
    await send(t, ["x".repeat(5000)], { topic: "films", ...chunks });
    expect(await t.pitfalls()).toEqual([]);
  });
});

describe("producer-per-message", () => {
  it.for([0, 4])("is found on %i partitions", async (partitions, { pulsar: t }) => {
    if (partitions > 0) await t.admin.topics.createPartitioned(topic, partitions);
    for (const i of range(19)) await send(t, [`${i}`]);
    expect(await t.pitfalls()).toEqual([]);
    await send(t, ["last"]);
    expect(await t.pitfalls()).toMatchObject([{ code: "producer-per-message", topic }]);
  });

  it("is found for a client for each message, beside a busy producer", async ({ pulsar: t }) => {
    const busy = await t.client.createProducer({ topic });
    for (const i of range(25)) {
      await busy.send("steady");
      await using client = t.createClient();
      await (await client.createProducer({ topic })).send(`${i}`);
    }
    expect(await t.pitfalls()).toMatchObject([{ harm: expect.stringContaining("several connections") }]);
  });

  it("is found for producers that stay open, unless they are used again", async ({ pulsar: t }) => {
    const producers = await Promise.all(range(20).map(() => t.client.createProducer({ topic })));
    await Promise.all(producers.map((producer) => producer.send("a")));
    expect(await codesOf(t)).toEqual(["producer-per-message"]);
    await Promise.all(producers.map((producer) => producer.send("b")));
    expect(await t.pitfalls()).toEqual([]);
  });

  it("spares a service that opens its producer again after idle minutes", async ({ pulsar: t }) => {
    for (const i of range(21)) {
      await send(t, [`${i}`]);
      await t.time.advance(61_000);
    }
    expect(await t.pitfalls()).toEqual([]);
  });

  it("does not add up the tests of a shared cluster", async () => {
    const hooks: (() => Promise<void>)[] = [];
    const add = (hook: () => Promise<void>): unknown => hooks.push(hook);
    const cluster = useTestCluster({ before: add, after: add }, { network: "memory", failOnPitfalls: true });
    await hooks[0]?.();
    for (const i of range(25)) await send(cluster(), [`${i}`]);
    const t = cluster();
    const found = await codesOf(t);
    for (const i of range(20)) await send(t, [`${i}`]);
    await expect(hooks[1]?.()).rejects.toThrow("producer-per-message");
    expect(found).toEqual([]);
  });

  it("spares many topics, many partitions and many instances", async ({ pulsar: t }) => {
    for (const i of range(25)) await send(t, ["a"], { topic: `tenant-${i}` });
    await t.admin.topics.createPartitioned("wide", 25);
    await send(t, range(25).map(String), { topic: "wide", batchingEnabled: false });
    await Promise.all(range(25).map(() => send({ client: t.createClient() }, ["hello"])));
    expect(await t.pitfalls()).toEqual([]);
  });

  it("spares commands that a person runs, and a producer that reconnects", async ({ pulsar: t }) => {
    const producer = await t.client.createProducer({ topic: "moving" });
    for (const i of range(25)) {
      await producer.send(`${i}`);
      await t.admin.topics.unload("moving");
      await using client = t.createClient();
      await send({ client }, [`${i}`]);
      await t.time.advance(5000);
    }
    expect(await t.pitfalls()).toEqual([]);
  });
});

describe("the watch", () => {
  it.for(["serviceUrl", "webSocketUrl"] as const)("sees a client at the %s of any broker", async (url) => {
    await using t = await startTestCluster({ brokers: 2 });
    await using client = new PulsarClient({ serviceUrl: t[url] });
    await send({ client }, ["a"]);
    await client.subscribe({ topic, subscription: "late", initialPosition: "Latest" });
    expect(await codesOf(t)).toEqual(["missed-before-subscription"]);
  });

  it("starts again with a restore", async ({ pulsar: t }) => {
    await send(t, ["a"]);
    await (await subscribe(t)).close();
    expect(await t.pitfalls()).toHaveLength(1);
    await t.cluster.restore();
    expect(await t.pitfalls()).toEqual([]);
  });

  it("does not judge replicated messages", async () => {
    const options = { regions: ["east", "west"], replicatedNamespaces: ["public/default"], pitfalls: true };
    await using clusters = await startClusters(options);
    await using east = new PulsarClient({ serviceUrl: clusters.cluster("east").serviceUrl });
    await using west = new PulsarClient({ serviceUrl: clusters.cluster("west").serviceUrl });
    const consumer = await west.subscribe({ topic, subscription: "billing" });
    for (const _ of range(2)) await send({ client: east }, ["same"], { producerName: "outbox" });
    for (const _ of range(2)) await consumer.acknowledge(await consumer.receive());
    await east.subscribe({ topic, subscription: "late" });
    expect(await clusters.cluster("east").pitfalls()).toMatchObject([{ code: "deduplication-off" }]);
    expect(await clusters.cluster("west").pitfalls()).toEqual([]);
  });

  it("rejects the question if it is off, and an option that is no boolean", async () => {
    await using t = await startTestCluster({ network: "memory", pitfalls: false });
    await expect(t.pitfalls()).rejects.toThrow("Start it with pitfalls: true");
    await expect(startTestCluster({ pitfalls: "yes" as never })).rejects.toThrow("pitfalls must be true or false");
  });
});
