import { defineTopic, int32Schema, jsonSchema, keyValueSchema, MessageId, stringSchema } from "@pulsewire/client";
import { messages$ } from "@pulsewire/client/rxjs";
import { firstValueFrom } from "rxjs";
import { describe, expect, it, vi } from "vitest";
import { Order, orders, range, startService } from "../service-fixture.ts";

const ORDER = { customer: "c-7", amount: 3 };

describe("a topic's definition", () => {
  it("gives its schema and key to producers, consumers, readers, table views, RxJS and the test cluster", async () => {
    const { t, client } = await startService();
    const producer = await client.createProducer({ topic: orders });
    await producer.send({ value: ORDER });
    const consumer = await client.subscribe({ topic: orders, subscription: "s" });
    expect(await consumer.receive()).toMatchObject({ key: "c-7", value: ORDER });
    const reader = await client.createReader({ topic: orders, startMessageId: MessageId.earliest });
    expect((await reader.readNext()).value).toEqual(ORDER);
    expect((await client.createTableView({ topic: orders })).get("c-7")).toEqual(ORDER);
    expect((await firstValueFrom(messages$(client, { topic: orders, subscription: "rx" }))).message.value).toEqual(
      ORDER,
    );
    expect(await t.messages(orders)).toMatchObject([{ key: "c-7", value: ORDER }]);
    expect(await client.getPartitionsForTopic(orders)).toEqual(["persistent://public/default/orders"]);
  });

  it("decodes each of several topics with its own schema", async () => {
    const { client } = await startService();
    const counts = defineTopic("counts", { schema: int32Schema() });
    await Promise.all([client.send(orders, ORDER), client.send(counts, 7)]);
    const options = { topics: [orders, counts], subscription: "s" };
    const consumer = await client.subscribe<unknown>(options);
    const values = [(await consumer.receive()).value, (await consumer.receive()).value];
    expect(values).toEqual(expect.arrayContaining([ORDER, 7]));
    await expect(client.subscribe<unknown>({ ...options, retryEnable: true })).rejects.toThrow("share one retry topic");
  });

  it.each([
    ["a schema in place of options", () => defineTopic("t", stringSchema() as never), "not the schema itself"],
    ["a validator as schema", () => defineTopic("t", { schema: Order as never }), "wrap it: jsonSchema"],
    ["a field name as key", () => defineTopic("t", { key: "customer" as never }), "key must be a function"],
    ["an unknown option", () => defineTopic("t", { keys: String } as never), "did you mean key?"],
    ["an invalid option", () => defineTopic("t", { compressionType: "lz5" as never }), "compressionType must be"],
    ["an invalid name", () => defineTopic("a/b"), "InvalidTopicName"],
    ["mixed keys", () => defineTopic("t", { key: String, batchingType: "Default" }), "would mix the keys"],
    ["a first sequence id", () => defineTopic("t", { initialSequenceId: 1 } as never), "repeat the same ids"],
    [
      "two sources of the key",
      () =>
        defineTopic("t", {
          schema: keyValueSchema(int32Schema(), int32Schema(), { encoding: "SEPARATED" }),
          key: String,
        }),
      "the schema sets the key",
    ],
  ])("rejects %s", (_, define, text) => {
    expect(define).toThrow(text);
  });

  it("rejects options and messages that contradict it, and sends nothing", async () => {
    const { t, client } = await startService();
    const packed = defineTopic("orders", {
      schema: orders.schema,
      key: ({ customer }) => customer,
      compressionType: "LZ4",
    });
    const schema = jsonSchema(Order);
    const contradiction = (option: string): string => `the option ${option} contradicts the definition of orders`;
    await expect(client.createProducer({ topic: packed, compressionType: "ZSTD" })).rejects.toThrow(
      contradiction("compressionType"),
    );
    await expect(client.createProducer({ topic: orders, batchingType: "Default" })).rejects.toThrow("mix the keys");
    await expect(client.createProducer({ topic: orders, schema })).rejects.toThrow(contradiction("schema"));
    await expect(client.subscribe({ topic: orders, subscription: "s", schema })).rejects.toThrow(
      contradiction("schema"),
    );
    await expect(client.createTableView({ topic: orders, schema })).rejects.toThrow(contradiction("schema"));
    await expect(t.messages(orders, { schema })).rejects.toThrow(contradiction("schema"));
    const producer = await client.createProducer({ topic: packed, compressionType: "LZ4" });
    await expect(producer.send({ value: ORDER, key: "other" })).rejects.toThrow("key contradicts the definition");
    await expect(producer.send({ data: "{}" })).rejects.toThrow("the definition has a key");
    await expect(client.send(orders, ORDER, { key: "other" })).rejects.toThrow("key contradicts the definition");
    await expect(client.send(orders, { customer: 7 } as never)).rejects.toMatchObject({ code: "SchemaEncoding" });
    await expect(client.send(orders, undefined as never)).rejects.toThrow("send needs a value");
    await expect(client.send(orders, ORDER, { propertes: {} } as never)).rejects.toThrow("did you mean properties");
    await expect(client.send({ topic: "orders" } as never, "x")).rejects.toThrow("the name of a topic or the result");
    await expect(client.send("orders", ORDER as never)).rejects.toThrow("takes a string or a Uint8Array");
    const cause = new Error("no customer");
    const throwing = defineTopic("orders", {
      schema,
      key: () => {
        throw cause;
      },
    });
    await expect(client.send(throwing, ORDER)).rejects.toMatchObject({ code: "InvalidMessage", cause });
    const missing = defineTopic("orders", { schema, key: () => undefined as never });
    await expect(client.send(missing, ORDER)).rejects.toThrow("must return a string or a Uint8Array, not undefined");
    expect(await t.messages(missing)).toEqual([]);
    await producer.send({ key: "c-7", data: null });
  });
});

describe("client.send", () => {
  it("keeps the order and the values of calls while its one producer opens", async () => {
    const { t, client, publishers } = await startService();
    const order = { customer: "c", amount: 0 };
    const sends: Promise<unknown>[] = [];
    for (; order.amount < 300; order.amount++) {
      const topic =
        order.amount % 2 ? orders : defineTopic("public/default/orders", { schema: jsonSchema(Order), key: () => "c" });
      sends.push(client.send(topic, order));
      await (order.amount % 10 === 0 ? new Promise(setImmediate) : undefined);
    }
    await Promise.all(sends);
    expect((await t.messages(orders)).map(({ value }) => value.amount)).toEqual(range(300));
    expect(await publishers("orders")).toBe(1);
  });

  it("opens the producer again after a failure, and after it has ended", async () => {
    const { t, client } = await startService();
    const topic = "public/later/notes";
    await expect(client.send(topic, "lost")).rejects.toMatchObject({ name: expect.stringMatching(/Error$/) });
    await t.admin.namespaces.create("public/later");
    await client.send(topic, "first", { key: "k" });
    await t.admin.topics.terminate(topic);
    await expect(client.send(topic, "late")).rejects.toMatchObject({ code: "TopicTerminatedError" });
    await t.admin.topics.delete(topic, { force: true });
    await client.send(topic, "second");
    expect((await t.messages(topic)).map((message) => message.text())).toEqual(["second"]);
  });

  it("closes idle producers, but neither busy nor exclusive ones", async () => {
    const { t, client, publishers } = await startService();
    const exclusive = defineTopic("exclusive", { accessMode: "Exclusive" });
    await Promise.all(["idle", "busy", exclusive].map((topic) => client.send(topic, "x")));
    for (const _ of range(3)) {
      await t.time.advance(30_000);
      await client.send("busy", "x");
    }
    expect(await Promise.all(["idle", "busy", "exclusive"].map(publishers))).toEqual([0, 1, 1]);
    await client.send("idle", "again");
    expect(await publishers("idle")).toBe(1);
  });

  it("does not take a topic back from the producer that has fenced it", async () => {
    const { t, client } = await startService();
    const leader = defineTopic("leader", { accessMode: "ExclusiveWithFencing" });
    await client.send(leader, "old");
    await t.client.send(leader, "new");
    await t.time.advance(1000);
    for (const _ of range(2))
      await expect(client.send(leader, "zombie")).rejects.toMatchObject({ code: "ProducerFenced" });
  });

  it.each([{}, { drain: true }])("stores a message that is not awaited before close(%o)", async (options) => {
    const { t, client } = await startService();
    const sent = client.send(orders, ORDER);
    await client.close(options);
    await sent;
    expect(await t.messages(orders)).toHaveLength(1);
    await expect(client.send(orders, ORDER)).rejects.toMatchObject({ code: "AlreadyClosed" });
  });

  it.each(["commit", "abort"] as const)("makes %s wait for a message whose producer is still opening", async (end) => {
    const { t, client } = await startService();
    const transaction = await client.newTransaction();
    const [sent, ended] = await Promise.allSettled([client.send(orders, ORDER, { transaction }), transaction[end]()]);
    expect([sent.status, ended.status]).toEqual([end === "commit" ? "fulfilled" : "rejected", "fulfilled"]);
    expect(await t.messages(orders)).toHaveLength(end === "commit" ? 1 : 0);
  });

  it("gives values to interceptors", async () => {
    const { t, client } = await startService();
    const beforeSend = vi.fn(() => undefined);
    await client.send(
      defineTopic("orders", { schema: orders.schema, key: () => "k", interceptors: [{ beforeSend }] }),
      ORDER,
    );
    expect(beforeSend).toHaveBeenCalledWith(expect.anything(), { value: ORDER });
    expect(await t.messages(orders)).toMatchObject([{ key: "k", value: ORDER }]);
  });

  it("passes a burst beyond the memory limit, but rejects more messages once the broker has stalled", async () => {
    const { t, client } = await startService({ memoryLimitBytes: 10_000 });
    const payload = new Uint8Array(1000);
    await Promise.all(range(100).map(() => client.send("open", payload)));
    const paused = t.cluster.faults.broker(0).pause();
    const waiting = ["open", "opening"].flatMap((topic) => range(11).map(() => client.send(topic, payload)));
    const results = Promise.allSettled(waiting);
    await t.time.advance(6000);
    for (const topic of ["open", "opening"]) {
      await expect(client.send(topic, payload)).rejects.toMatchObject({ code: "MemoryBufferIsFull" });
    }
    paused[Symbol.dispose]();
    expect((await results).filter(({ status }) => status === "rejected")).toHaveLength(1);
    expect(client.pendingBytes).toBe(0);
  });
});

it("warns a Key_Shared consumer once of batches with several keys", async () => {
  const { t, client, logs, place } = await startService();
  const consumer = await client.subscribe({ topic: "orders", subscription: "s", type: "Key_Shared" });
  void consumer.run(() => undefined);
  await place("aabb");
  expect(logs).toEqual([]);
  const producer = await client.createProducer({ topic: "orders", producerName: "shop", batchingType: "Default" });
  for (const _ of range(2)) await Promise.all(["a", "b"].map((key) => producer.send({ key, data: "{}" })));
  await t.settle();
  expect(logs).toEqual([expect.stringMatching(/several keys from the producer "shop".*batchingType: "KeyBased"/)]);
});
