import { runInNewContext } from "node:vm";
import {
  autoProduceSchema,
  bytesSchema,
  defineTopic,
  jsonSchema,
  keyValueSchema,
  type Producer,
  type ProducerMessage,
  type ProducerOptions,
  PulsarClient,
  type Schema,
  stringSchema,
  timestampSchema,
} from "@pulsewire/client";
import { avroSchema } from "@pulsewire/client/avro";
import Pulsar from "@pulsewire/client/compat";
import { ClientPulsar, PulsarRecord } from "@pulsewire/client/nestjs";
import { sendTo } from "@pulsewire/client/rxjs";
import { startTestCluster } from "@pulsewire/server/testing";
import { lastValueFrom, Subject } from "rxjs";
import { describe, expect, it, vi } from "vitest";
import { z } from "zod";
import { Order, orders, range, startService } from "../service-fixture.ts";

const start = () => startService({}, { clock: "real", network: "memory" });
// With a capital letter, JSON depends on the dialect of the topic.
const definition = {
  type: "record",
  name: "R",
  fields: [{ name: "allStates", type: { type: "array", items: "int" } }],
};

/** A schema, a new value, and the list of numbers inside a value. */
type Kind = [schema: () => Schema<unknown>, create: () => unknown, listOf: (value: never) => number[] | Uint8Array];
const RECORD = [() => ({ allStates: [0] }), (value: { allStates: number[] }) => value.allStates] as const;
const BYTES = [() => Buffer.of(0), (bytes: Uint8Array) => bytes] as const;
const KINDS: Record<string, Kind> = {
  bytes: [bytesSchema, ...BYTES],
  "automatic bytes": [autoProduceSchema, ...BYTES],
  "defined JSON": [() => jsonSchema({ definition }), ...RECORD],
  "validated JSON": [() => jsonSchema(z.object({ allStates: z.array(z.number()) })), ...RECORD],
  Avro: [() => avroSchema(definition), ...RECORD],
  pairs: [
    () => keyValueSchema(stringSchema(), jsonSchema({ definition })),
    () => ({ key: "k", value: { allStates: [0] } }),
    (pair: { value: { allStates: number[] } }) => pair.value.allStates,
  ],
};

const States = z.object({ allStates: z.array(z.number()), data: z.instanceof(Uint8Array).optional() });
/** A schema, and a value that points to an object which is not sent. */
const ROWS: Record<string, [schema: () => Schema<unknown>, rowOf: (parent: object) => unknown]> = {
  "a validator": [() => jsonSchema(States), (parent) => ({ allStates: [0], parent })],
  "the validator of a pair": [
    () => keyValueSchema(stringSchema(), jsonSchema(z.array(States.nullable()))),
    (parent) => ({ key: "k", value: [{ allStates: [0], parent }] }),
  ],
};

type Send = (message: ProducerMessage<unknown>) => Promise<unknown>;
type Way = (client: PulsarClient, schema: () => Schema<unknown>) => Promise<{ send: Send; end(): Promise<unknown> }>;

const producing =
  (options: Partial<ProducerOptions<unknown>>): Way =>
  async (client, schema) => {
    const producer = await client.createProducer({ topic: "t", schema: schema(), ...options });
    return { send: (message) => producer.send(message), end: () => producer.close() };
  };
const defining =
  (...options: object[]): Way =>
  async (client, schema) => {
    let calls = 0;
    const topic = () => defineTopic("t", { schema: schema(), ...options[calls++ % options.length] });
    return { send: ({ value, ...fields }) => client.send(topic(), value, fields), end: () => client.close() };
  };
const WAYS: Record<string, Way> = {
  "a producer": producing({}),
  "a producer without batches": producing({ batchingEnabled: false, compressionType: "ZLIB" }),
  "a lazy partition": producing({ lazyStartPartitionedProducers: true }),
  "a full queue": producing({ maxPendingMessages: 1, blockIfQueueFull: true }),
  "client.send": defining({}),
  "client.send with interceptors": defining({ interceptors: [{ beforeSend: () => undefined }] }),
  "client.send with two definitions": defining({}, { compressionType: "LZ4" }),
  async "a message with its own schema"(client, schema) {
    const { send, end } = await producing({})(client, schema);
    return { send: (message) => send({ ...message, schema: schema() }), end };
  },
  async "a transaction for every second message"(client, schema) {
    const { send, end } = await producing({})(client, schema);
    const transaction = await client.newTransaction();
    let calls = 0;
    return {
      send: (message) => send(calls++ % 2 ? message : { ...message, transaction, schema: schema() }),
      end: () => Promise.all([end(), transaction.commit()]),
    };
  },
  async sendTo(client, schema) {
    const producer: Producer<unknown> = await client.createProducer({ topic: "t", schema: schema() });
    const source = new Subject<ProducerMessage<unknown>>();
    const sent = lastValueFrom(source.pipe(sendTo(producer, { maxInFlight: 1 })));
    return { send: async (message) => source.next(message), end: () => Promise.all([source.complete(), sent]) };
  },
  async NestJS(client, schema) {
    const proxy = new ClientPulsar({ client });
    const topic = defineTopic("t", { schema: schema() });
    return {
      send: ({ value, ...fields }) => lastValueFrom(proxy.emit(topic, new PulsarRecord(value, fields))),
      end: () => proxy.close(),
    };
  },
};

describe.each(Object.entries(WAYS))("%s", (_, open) => {
  it.each(Object.entries(KINDS))("stores %s as at the calls, in their order, before it ends", async (_, kind) => {
    const [schema, create, listOf] = kind;
    const { t, client } = await start();
    await t.admin.topics.createPartitioned("t", 2);
    const { send, end } = await open(client, schema);
    const message = { value: create(), key: "a", properties: { n: "0" } };
    const sends = range(6).map((n) => {
      const sent = send(message);
      listOf(message.value as never)[0] = n + 1;
      message.properties.n = `${n + 1}`;
      return sent;
    });
    message.key = "changed";
    await Promise.all([...sends, end()]);
    const stored = await t.messages("t-partition-1", { schema: schema() });
    expect(stored.map(({ key, properties, value }) => [key, properties.n, listOf(value as never)[0]])).toEqual(
      range(6).map((n) => ["a", `${n}`, n]),
    );
  });

  it.each(Object.entries(ROWS))("does not follow the relations that %s leaves out", async (_, [schema, rowOf]) => {
    const { client } = await start();
    const { send, end } = await open(client, schema);
    const read = vi.fn();
    const parent = Object.defineProperty({}, "lines", { enumerable: true, get: read });
    const sends = range(3).map(() => send({ value: rowOf(parent) }));
    await Promise.all([...sends, end()]);
    expect(read).not.toHaveBeenCalled();
  });
});

it.each(Object.entries(KINDS))("equal definitions with %s share a producer, and keep their keys", async (_, kind) => {
  const [schema, create] = kind;
  const { t, client, publishers } = await start();
  for (const key of "abc") await client.send(defineTopic("t", { schema: schema(), key: () => key }), create());
  expect(await publishers("t")).toBe(1);
  expect((await t.messages("t")).map(({ key }) => key)).toEqual([..."abc"]);
});

describe("different definitions of a topic", () => {
  const noted = defineTopic("orders", {
    schema: jsonSchema(Order.extend({ note: z.string().optional() })),
    key: ({ customer }) => customer,
  });

  it("keep the order of a key, also after messages that the first one has sent alone", async () => {
    const { t, client } = await start();
    const slow = defineTopic("orders", { schema: orders.schema, key: () => "c", batchingMaxPublishDelayMs: 200 });
    await client.send(slow, { customer: "c", amount: 0 });
    await Promise.all([
      ...[slow, noted, orders, noted].map((topic, n) => client.send(topic, { customer: "c", amount: n + 1 })),
      expect(client.send("orders", new Uint8Array(6e6), { key: "c" })).rejects.toMatchObject({ code: "MessageTooBig" }),
      client.send("orders", '{"customer":"c","amount":5}', { key: "c" }),
      client.send(orders, { customer: "c", amount: 6 }),
    ]);
    expect((await t.messages(orders)).map(({ value }) => value.amount)).toEqual(range(7));
  });

  it("reject all waiting messages of a key after one timeout", async () => {
    const { t, client } = await startService();
    const send = (amount: number) => client.send(amount % 2 ? noted : orders, { customer: "c", amount });
    await Promise.all(range(2).map(send));
    using _paused = t.cluster.faults.broker(0).pause();
    const codes = Promise.all(range(6).map((n) => send(n).catch(({ code }) => code)));
    await t.time.advance(32_000);
    expect(await codes).toEqual(Array(6).fill("Timeout"));
    expect(client.pendingBytes).toBe(0);
  });
});

it("compat takes reused bytes at the call, and sends an empty message for a number", async () => {
  const { t } = await startService({}, { clock: "real", network: "ports" });
  const client = new Pulsar.Client({ serviceUrl: t.serviceUrl });
  const producer = await client.createProducer({ topic: "t" });
  const data = Buffer.alloc(1);
  await Promise.all([...[..."abc"].map((text) => producer.send({ data: data.fill(text) })), producer.send(0 as never)]);
  await client.close();
  expect((await t.messages("t")).map((message) => message.text())).toEqual(["a", "b", "c", ""]);
});

it("dates, options and promises of another realm count like its own", async () => {
  const { t, client, publishers } = await start();
  const times = () => defineTopic("t", { schema: timestampSchema(), properties: runInNewContext('({ a: "b" })') });
  for (const _ of range(2)) await client.send(times(), runInNewContext("new Date(5)"));
  expect(await t.messages(times())).toMatchObject([{ value: new Date(5) }, { value: new Date(5) }]);
  expect(await publishers("t")).toBe(1);
  const validate = () => runInNewContext("Promise.resolve({ issues: [] })");
  const schema = jsonSchema({ "~standard": { version: 1, vendor: "own", validate } }, { definition: false });
  expect(() => schema.encode({})).toThrow("the validator is asynchronous");
});

it.each([true, false])(
  "long payloads stay whole while their buffers are reused, batching %s",
  async (batchingEnabled) => {
    const { t } = await startService({}, { clock: "real", network: "ports" });
    await using client = new PulsarClient({ serviceUrl: t.serviceUrl });
    const options = { batchingEnabled, maxPendingMessages: 5, blockIfQueueFull: true };
    const producer = await client.createProducer({ topic: "t", ...options });
    const bytes = Buffer.alloc(150_000);
    const payloadOf = (n: number) => bytes.subarray(0, 1 + ((n * 37_123) % bytes.length)).fill(n);
    await Promise.all(
      range(8).map(async (sender) => {
        for (let n = sender; n < 80; n += 8) await producer.send({ key: `${n}`, data: payloadOf(n) });
      }),
    );
    const stored = await t.messages("t");
    expect(stored.map(({ key, data }) => payloadOf(Number(key)).equals(data))).toEqual(Array(80).fill(true));
  },
);

it("takes the private fields of a JSON value while its producer opens", async () => {
  await using t = await startTestCluster();
  const definition = { type: "record", name: "Order", fields: [{ name: "orderId", type: "int" }] };
  const topic = defineTopic("private", { schema: jsonSchema({ definition }) });
  const consumer = await t.client.subscribe({ topic, subscription: "s" });
  const order = new (class {
    #id = 0;
    get orderId() {
      return this.#id;
    }
    next() {
      this.#id++;
      return this;
    }
  })();
  await Promise.all([t.client.send(topic, order.next()), t.client.send(topic, order.next())]);
  for (const orderId of [1, 2]) expect((await consumer.receive()).value).toEqual({ orderId });
});

it("keeps the order of an ordering key between two definitions", async () => {
  await using t = await startTestCluster();
  const topics = [{ batchingMaxPublishDelayMs: 100 }, { batchingEnabled: false }].map((options) =>
    defineTopic("t", options),
  );
  for (const topic of topics) await t.client.send(topic, "opens the producer");
  const consumer = await t.client.subscribe({ topic: "t", subscription: "s" });
  await Promise.all(
    topics.map((topic, n) => t.client.send(topic, `${n}`, { key: `${n}`, orderingKey: Uint8Array.of(1) })),
  );
  for (const text of "01") expect((await consumer.receive()).text()).toBe(text);
});

it.each(["LZ4", "ZLIB", "ZSTD", "SNAPPY"] as const)(
  "a consumer needs no option for chunks with %s",
  async (compressionType) => {
    const { t, client } = await start();
    const consumer = await t.client.subscribe({ topic: "t", subscription: "s" });
    const text = range(3000).join();
    await client.send(defineTopic("t", { compressionType, chunkingEnabled: true, chunkMaxMessageSize: 2000 }), text);
    expect((await consumer.receive()).text()).toBe(text);
    expect((await t.admin.topics.internalStats("t")).numberOfEntries).toBeGreaterThan(1);
  },
);

it("writes a waiting value in the forms of a Java topic, with the key from its call", async () => {
  const { t, client } = await start();
  const fields = [
    { name: "at", type: { type: "long", logicalType: "timestamp-millis" } },
    { name: "size", type: "string" },
  ];
  const java = jsonSchema({ definition: { type: "record", name: "Row", fields }, dialect: "java" });
  await t.client.createProducer({ topic: "t", schema: java });
  const Row = z.object({ at: z.date(), size: z.string().transform((text) => text.length) });
  const row = { at: new Date(1500), size: "abc", parent: { id: "p" } };
  const topic = defineTopic("t", { schema: jsonSchema(Row), key: (value) => (value as typeof row).parent.id });
  const first = client.send(topic, row);
  const atTheCall = structuredClone(row);
  row.at.setTime(0);
  row.parent.id = "changed";
  await first;
  await client.send(topic, atTheCall);
  const [waited, direct] = (await t.messages("t")).map((message) => [message.key, message.text()]);
  expect(waited).toEqual(direct);
  expect(direct?.[1]).not.toContain("1970");
});

it("NestJS takes the JSON of a row at the call, without the relations that toJSON leaves out", async () => {
  const { t, client } = await start();
  const proxy = new ClientPulsar({ client });
  const read = vi.fn();
  const state = { n: 1 };
  const parent = Object.defineProperty({}, "lines", { enumerable: true, get: read });
  const sent = lastValueFrom(proxy.emit("t", { parent, toJSON: () => state }));
  state.n++;
  await sent;
  await proxy.close();
  expect((await t.messages("t")).map((message) => message.text())).toEqual(['{"n":1}']);
  // The encoder looks for bigints once.
  expect(read).toHaveBeenCalledOnce();
});
