import { runInNewContext } from "node:vm";
import { defineTopic, jsonSchema, PulsarClient, timestampSchema } from "@pulsewire/client";
import Pulsar from "@pulsewire/client/compat";
import { ClientPulsar } from "@pulsewire/client/nestjs";
import { startTestCluster } from "@pulsewire/server/testing";
import { lastValueFrom } from "rxjs";
import { describe, expect, it, vi } from "vitest";
import { z } from "zod";
import { Order, orders, range, startService } from "../service-fixture.ts";

const start = () => startService({}, { clock: "real", network: "memory" });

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
  const consumer = await t.client.subscribe({ topic: "t", subscription: "s", initialPosition: "Latest" });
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
  const row = { at: new Date(1500), size: "abc" };
  const topic = defineTopic("t", { schema: jsonSchema(Row, { storeInput: ["size"] }), key: (value) => value.size });
  const first = client.send(topic, row);
  const atTheCall = structuredClone(row);
  row.at.setTime(0);
  row.size = "changed";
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
