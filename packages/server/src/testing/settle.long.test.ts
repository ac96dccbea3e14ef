import { readFile } from "node:fs/promises";
import { type Consumer, type Message, MessageId, PulsarClient, SchemaError, stringSchema } from "@pulsewire/client";
import { describe, expect, it } from "vitest";
import { startCluster } from "../start/start-cluster.ts";
import { platformRuntime } from "./platform.ts";
import { startTestCluster } from "./start-test-cluster.ts";
import type { TestCluster } from "./test-cluster.ts";

const URLS = ["serviceUrl", "webSocketUrl"] as const;

/** A client that does not share the cluster's clock, as those of other libraries. */
const foreignClient = (serviceUrl: string): PulsarClient =>
  new PulsarClient({ serviceUrl, runtime: platformRuntime() });

/** An application that copies messages to another topic, with some work of its own in between. */
async function startCopying(t: TestCluster, client: PulsarClient): Promise<void> {
  const consumer = await client.subscribe({ topic: "in", subscription: "s", type: "Shared" });
  const producer = await client.createProducer({ topic: "out" });
  void (async () => {
    for await (const message of consumer) {
      const admin = await globalThis.fetch(`${t.adminUrl}/admin/v2/clusters`);
      await admin.json();
      await producer.send(message.text().toUpperCase());
      await consumer.acknowledge(message);
    }
  })().catch(() => undefined);
}

describe("settle", () => {
  it.each(
    URLS.flatMap((url) => [
      [url, "shares", (serviceUrl: string) => new PulsarClient({ serviceUrl })] as const,
      [url, "does not share", foreignClient] as const,
    ]),
  )("waits for an application with a client at %s that %s the clock", async (url, _, create) => {
    await using t = await startTestCluster();
    const client = create(t[url]);
    await startCopying(t, client);
    const producer = await t.client.createProducer({ topic: "in" });
    for (let round = 1; round <= 5; round++) {
      for (let i = 0; i < 5; i++) void producer.send("apples");
      await t.settle();
      expect(await t.messages("out")).toHaveLength(5 * round);
    }
    await client.close();
  });

  it.each(["real", "virtual"] as const)("waits for each new active Failover consumer in %s time", async (clock) => {
    await using t = await startTestCluster({ clock });
    const handled: string[] = [];
    const start = async (consumerName: string): Promise<Consumer> => {
      const consumer = await t.client.subscribe({ topic: "in", subscription: "s", type: "Failover", consumerName });
      void consumer.run((message) => void handled.push(`${consumerName} ${message.text()}`));
      return consumer;
    };
    const first = await start("a");
    await t.client.send("in", "apples");
    await t.settle();
    expect(handled).toEqual(["a apples"]);
    await start("b");
    await first.close();
    await t.client.send("in", "pears");
    await t.settle();
    expect(handled).toEqual(["a apples", "b pears"]);
  });

  it("waits for the body of a for await loop over a reader", async () => {
    await using t = await startTestCluster({ network: "memory" });
    const reader = await t.client.createReader({ topic: "in", startMessageId: MessageId.earliest });
    const started = Promise.withResolvers<void>();
    const finish = Promise.withResolvers<void>();
    void (async () => {
      for await (const _ of reader) {
        started.resolve();
        await finish.promise;
      }
    })();
    await t.client.send("in", "apples");
    await started.promise;
    await expect(t.settle({ timeoutMs: 20 }).finally(finish.resolve)).rejects.toThrow("the application is processing");
    await t.settle();
  });

  it("waits for received messages only with untilAcknowledged, and names one that is left", async () => {
    await using t = await startTestCluster({ network: "memory" });
    const consumer = await t.client.subscribe({ topic: "in", subscription: "s" });
    await (await t.client.createProducer({ topic: "in", batchingEnabled: false })).send("apples");
    const message = await consumer.receive();
    await t.settle();
    await expect(t.settle({ untilAcknowledged: true, timeoutMs: 20 })).rejects.toThrow(
      `"s" has received the message ${message.messageId.ledgerId}:0 on persistent://public/default/in and not acknowledged it`,
    );
    const settled = t.settle({ untilAcknowledged: true });
    await consumer.acknowledge(message);
    await settled;
    expect((await t.admin.topics.stats("in")).subscriptions.s?.msgBacklog).toBe(0);
    await expect(t.settle({ untilAcknowledged: "yes" as never })).rejects.toThrow("must be true or false");
  });

  it("makes an advance trigger everything that is due in that time", async () => {
    await using t = await startTestCluster({ clock: "virtual" });
    const client = new PulsarClient({ serviceUrl: t.serviceUrl.replace("127.0.0.1", "localhost") });
    const consumer = await client.subscribe({
      topic: "orders",
      subscription: "s",
      type: "Shared",
      negativeAckRedeliveryDelayMs: 10_000,
    });
    const producer = await t.client.createProducer({ topic: "orders" });
    for (let round = 0; round < 10; round++) {
      void producer.send({ data: "later", deliverAfterMs: 10_000 });
      await t.time.advance(10_000);
      expect(consumer.queuedMessages).toBe(1);
      consumer.negativeAcknowledge(await consumer.receive());
      await t.time.advance(10_000);
      expect(consumer.queuedMessages).toBe(1);
      void consumer.acknowledge(await consumer.receive());
    }
    await client.close();
  });

  it("rejects with the work in progress if an application never stops", async () => {
    await using t = await startTestCluster();
    const producer = await t.client.createProducer({ topic: "orders" });
    let isRunning = true;
    const sending = (async () => {
      while (isRunning) await producer.send("more");
    })();
    await expect(t.settle({ timeoutMs: 50 })).rejects.toThrow(/^Timeout: the cluster is still busy after 50 ms: \w+/);
    isRunning = false;
    await sending;
    await t.settle();
    await expect(t.settle({ timeout: 5 } as object)).rejects.toThrow(/no option "timeout"; did you mean timeoutMs\?/);
  });
});

describe("messages", () => {
  it("returns what a topic stores without consuming it", async () => {
    await using t = await startTestCluster({ network: "memory", clock: "virtual" });
    const consumer = await t.client.subscribe({ topic: "orders", subscription: "s" });
    const producer = await t.client.createProducer({
      topic: "orders",
      compressionType: "LZ4",
      batchingType: "Default",
    });
    const sent = ["a", "b", "c"].map((key, i) =>
      producer.send({
        data: `${key}!`,
        key,
        properties: { place: "here", padding: "x".repeat(500) },
        eventTime: 1000 + i,
      }),
    );
    await Promise.all(sent);
    await producer.send({ data: "tomorrow", deliverAfterMs: 86_400_000 });
    const found = await t.messages("orders");
    expect(found.map((m) => m.text())).toEqual(["a!", "b!", "c!", "tomorrow"]);
    expect(found[1]).toMatchObject({ key: "b", properties: { place: "here" }, eventTime: 1001, hasNullValue: false });
    expect(found[1]?.messageId.toString()).toBe((await sent[1])?.toString());
    expect(found[3]?.deliverAt).toBeGreaterThan(t.time.now() + 86_000_000);
    expect((await t.messages("orders", { limit: 2 })).map((m) => m.key)).toEqual(["a", "b"]);
    expect(await t.messages("orders", { filter: (m) => m.key === "c" })).toHaveLength(1);
    expect((await consumer.receive()).text()).toBe("a!");
    const { subscriptions } = await t.admin.topics.stats("orders");
    expect(Object.keys(subscriptions)).toEqual(["s"]);
  });

  it("decodes values with a schema, and joins partitions and chunks", async () => {
    await using t = await startTestCluster({ network: "memory" });
    await t.admin.topics.createPartitioned("letters", 2);
    const producer = await t.client.createProducer({ topic: "letters", schema: stringSchema() });
    for (const value of ["x", "y", "z"]) await producer.send({ value });
    const values = (await t.messages("letters", { schema: stringSchema() })).map((m) => m.value);
    expect(values.sort()).toEqual(["x", "y", "z"]);

    const large = await t.client.createProducer({ topic: "large", chunkingEnabled: true, chunkMaxMessageSize: 1000 });
    await large.send("0123456789".repeat(500));
    const [message, ...others] = await t.messages("large", { schema: { ...stringSchema(), decode: broken } });
    expect([message?.text().length, others]).toEqual([5000, []]);
    expect(() => message?.value).toThrow(SchemaError);
  });

  it("returns the ids that producers and consumers return", async () => {
    await using t = await startTestCluster({ network: "memory" });
    await t.admin.topics.createPartitioned("partitioned", 1);
    const kinds = [
      { topic: "single", batchingEnabled: false },
      { topic: "batched" },
      { topic: "partitioned" },
      { topic: "chunked", batchingEnabled: false, chunkingEnabled: true, chunkMaxMessageSize: 1000 },
    ];
    for (const options of kinds) {
      const consumer = await t.client.subscribe({ topic: options.topic, subscription: "s" });
      const producer = await t.client.createProducer(options);
      const sent = await Promise.all([producer.send("x".repeat(2500)), producer.send("b")]);
      const received = [await consumer.receive(), await consumer.receive()].map((message) => message.messageId);
      const stored = (await t.messages(options.topic)).map((message) => message.messageId);
      expect(stored).toEqual(sent);
      expect(received).toEqual(sent);
      expect(stored.map((id) => [id.topic, id.batchSize])).toEqual(sent.map((id) => [id.topic, id.batchSize]));
    }
  });

  it("does not create a missing topic, and rejects invalid arguments", async () => {
    await using t = await startTestCluster({ network: "memory" });
    await expect(t.messages("missing")).rejects.toThrow("does not exist");
    expect(await t.admin.topics.list("public/default")).toEqual([]);
    await expect(t.messages("non-persistent://public/default/a")).rejects.toThrow(/is not persistent/);
    await expect(t.messages(1 as never)).rejects.toThrow(TypeError);
    await expect(t.messages("a", { limit: -1 })).rejects.toThrow(/limit must be/);
    await expect(t.messages("a", { skip: 1 } as object)).rejects.toThrow(/messages has no option "skip"/);
  });
});

function broken(): string {
  throw new Error("not a letter");
}

describe("settle with handlers that do more than send messages", () => {
  const ways: Record<string, (consumer: Consumer, handle: (message: Message) => Promise<unknown>) => unknown> = {
    "consumer.run": (consumer, handle) => consumer.run(handle),
    "a for await loop": async (consumer, handle) => {
      for await (const message of consumer) {
        await handle(message);
        await consumer.acknowledge(message);
      }
    },
  };

  it.each(Object.keys(ways))("waits for the handler of %s", async (way) => {
    await using t = await startTestCluster({ clock: "virtual" });
    await using client = new PulsarClient({ serviceUrl: t.serviceUrl });
    const consumer = await client.subscribe({ topic: "orders", subscription: "billing", type: "Shared" });
    const invoices = await client.createProducer({ topic: "invoices" });
    const handled = ways[way]?.(consumer, async (message) => {
      for (let i = 0; i < 20; i++) await readFile(import.meta.filename);
      await invoices.send(message.text());
    });
    await (await t.client.createProducer({ topic: "orders" })).send("42 apples");
    await t.settle();
    expect((await t.messages("invoices")).map((invoice) => invoice.text())).toEqual(["42 apples"]);
    await consumer.close();
    await handled;
  });

  it("rejects after the time limit, and after the cluster was closed", async () => {
    const t = await startTestCluster({ network: "memory" });
    const consumer = await t.client.subscribe({ topic: "orders", subscription: "billing" });
    const gate = Promise.withResolvers<void>();
    void consumer.run(() => gate.promise);
    await (await t.client.createProducer({ topic: "orders" })).send("42 apples");
    await expect(t.settle({ timeoutMs: 50 })).rejects.toThrow("processing messages of 1 consumers");
    gate.resolve();
    await t.close();
    for (const call of [() => t.settle(), () => t.snapshot(), () => t.messages("orders")]) {
      await expect(call()).rejects.toMatchObject({ code: "AlreadyClosed" });
    }
  });
});

it("moves virtual time for as long as the backlog shrinks", async () => {
  await using t = await startTestCluster({ clock: "virtual", settings: { maxUnackedMessagesPerConsumer: 2 } });
  let handled = 0;
  void (await t.client.subscribe({ topic: "a", subscription: "s", type: "Shared" })).run(() => void handled++);
  const producer = await t.client.createProducer({ topic: "a", batchingEnabled: false });
  await Promise.all(Array.from({ length: 80 }, () => producer.send("x")));
  await t.settle();
  expect(handled).toBe(80);
});

it("moves virtual time for as long as the backlog shrinks, also through the control port", async () => {
  const settings = { maxUnackedMessagesPerConsumer: 2 };
  await using cluster = await startCluster({ controlPort: 0, settings });
  await using client = new PulsarClient({ serviceUrl: cluster.serviceUrl });
  let handled = 0;
  void (await client.subscribe({ topic: "a", subscription: "s", type: "Shared" })).run(() => void handled++);
  const producer = await client.createProducer({ topic: "a", batchingEnabled: false });
  await Promise.all(Array.from({ length: 80 }, () => producer.send("x")));
  const request = new Request(`${cluster.controlUrl}/settle`, { method: "POST" });
  expect((await platformRuntime().network.fetch(request)).status).toBe(204);
  expect(handled).toBe(80);
});
