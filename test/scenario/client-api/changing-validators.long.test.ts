import { defineTopic, jsonSchema, keyValueSchema, MessageId, stringSchema } from "@pulsewire/client";
import { startTestCluster } from "@pulsewire/server/testing";
import { describe, expect, test } from "vitest";
import { z } from "zod";

const start = () => startTestCluster({ network: "memory", clock: "virtual" });
const utf8 = (text) => new TextEncoder().encode(text);
const topicOf = (validator, options) => defineTopic("t", { schema: jsonSchema(validator, options) });
const DATE = new Date(1_700_000_000_123);
const Placed = z.object({ type: z.literal("placed"), id: z.string(), total: z.int32() });
const Paid = z.object({ type: z.literal("paid"), id: z.string(), at: z.date() });
const Lost = z.object({ type: z.literal("lost"), total: z.string() });
const lost = { type: "lost", total: "all" };

/** Opens a producer that registers fields as Java does, and sends JSON text. */
function javaProducer(t, fields) {
  const definition = {
    type: "record",
    name: "a.Order",
    fields: Object.entries(fields).map(([name, type]) => ({ name, type })),
  };
  const info = {
    name: "",
    type: "JSON",
    schema: utf8(JSON.stringify(definition)),
    properties: { __alwaysAllowNull: "true" },
  };
  return t.client.createProducer({ topic: "t", schema: { info, encode: utf8, decode: (data) => data } });
}

async function firstValue(t, schema) {
  await using reader = await t.client.createReader({ topic: "t", schema, startMessageId: MessageId.earliest });
  return (await reader.readNext()).value;
}

describe("after an edit that the broker refuses", () => {
  const small = z.object({ n: z.int32() });
  const large = z.object({ n: z.int(), note: z.string().optional() });

  test.each([
    ["a larger number", small, large, { n: 2 ** 40, note: "a" }],
    ["a second event", Placed, z.union([Placed, Lost]), lost],
    ["an event that reuses a name", z.union([Placed, Paid]), z.union([Lost, Placed, Paid]), lost],
    [
      "a nested event",
      z.object({ e: z.union([Placed, Paid]) }),
      z.object({ e: z.union([Lost, Paid, Placed]) }),
      { e: lost },
    ],
    [
      "an event in place of another",
      z.object({ e: z.union([Placed, Paid]) }),
      z.object({ e: z.union([Placed, Lost]) }),
      { e: lost },
    ],
    ["a field with a fallback", small, small.extend({ k: z.string().catch("a") }), { n: 1, k: "b" }],
    ["an event in a list", z.array(Placed), z.array(z.union([Lost, Placed])), [lost]],
    ["a key that is no name", small, large.extend({ "x-id": z.string().optional() }), { n: 1, note: "a", "x-id": "b" }],
  ])("the topic's definition describes %s, and keeps its earlier readers", async (_, before, after, value) => {
    await using t = await start();
    await t.client.createProducer({ topic: topicOf(before) });
    await t.client.send(topicOf(after), value);
    await t.client.createProducer({ topic: topicOf(after) });
    const versions = await t.admin.schemas.list("t");
    expect(versions).toHaveLength(2);
    expect(await firstValue(t, jsonSchema(after))).toEqual(value);
    expect(await firstValue(t, jsonSchema({ definition: versions[1].data, longs: "number" }))).toMatchObject(value);
    await t.client.subscribe({ topic: "t", subscription: "s", schema: jsonSchema({ definition: versions[0].data }) });
  });

  test("two producers can be the first at the same time, on every partition", async () => {
    await using t = await start();
    await t.admin.topics.createPartitioned("t", 3);
    const producers = await Promise.all(
      [small, large].map((validator) => t.client.createProducer({ topic: topicOf(validator) })),
    );
    for (const producer of producers) await producer.send({ value: { n: 1 } });
    expect((await t.messages(topicOf(small))).map(({ value }) => value)).toEqual([{ n: 1 }, { n: 1 }]);
  });

  test("a service restarts after another producer has registered a version without its field", async () => {
    await using t = await start();
    const strict = large.required();
    for (const validator of [large, strict, large.omit({ note: true })])
      await t.client.createProducer({ topic: topicOf(validator) });
    await t.client.send(topicOf(strict), { n: 1, note: "a" });
    expect(await firstValue(t, jsonSchema(strict))).toEqual({ n: 1, note: "a" });
  });

  test("a message can bring the schema", async () => {
    await using t = await start();
    const producer = await t.client.createProducer({ topic: topicOf(small) });
    await producer.send({ value: { n: 2 ** 40 }, schema: jsonSchema(large) });
    expect(await firstValue(t, jsonSchema(large))).toEqual({ n: 2 ** 40 });
  });

  test.each(["INLINE", "SEPARATED"])("pairs work with the encoding %s", async (encoding) => {
    await using t = await start();
    const pairOf = (validator) => keyValueSchema(stringSchema(), jsonSchema(validator), { encoding });
    await t.client.createProducer({ topic: "t", schema: pairOf(large) });
    await t.client.send(defineTopic("t", { schema: pairOf(small) }), { key: "k", value: { n: 1 } });
    expect(await firstValue(t, pairOf(small))).toEqual({ key: "k", value: { n: 1 } });
    await expect(firstValue(t, pairOf(Paid))).rejects.toThrow("type is required");
  });

  test.each([
    [Placed.extend({ tax: z.number() }), "tax is required, but the topic's definition does not have it"],
    [Placed.omit({ id: true }), "id is required by the topic's definition"],
    [Placed.partial({ id: true }), "id is required by the topic's definition"],
    [Placed.extend({ id: z.string().nullable() }), "id has the type null"],
    [Placed.extend({ total: z.string() }), 'total has the type string in the validator, but "int"'],
    [Placed.extend({ total: z.custom(() => true) }), "total has the type custom"],
    [z.union([Paid, Lost]), "at is required"],
  ])("a producer that earlier workers could not read learns the field (%#)", async (after, message) => {
    await using t = await start();
    await t.client.createProducer({ topic: topicOf(Placed) });
    const error = { code: "IncompatibleSchema", message: expect.stringContaining(message) };
    await expect(t.client.createProducer({ topic: topicOf(after) })).rejects.toMatchObject(error);
  });
});

describe("on a topic of Java", () => {
  const fields = { isPaid: "boolean", count: "int", at: ["null", { type: "long", logicalType: "timestamp-micros" }] };
  const Order = z.object({ isPaid: z.boolean(), count: z.number(), at: z.coerce.date() });
  const order = { isPaid: true, count: 2, at: DATE };

  test.each([{}, { definition: false }])(
    "a consumer that came first reads its names and times: %o",
    async (options) => {
      await using t = await start();
      const topic = topicOf(Order, options);
      const consumer = await t.client.subscribe({ topic, subscription: "s" });
      await (await javaProducer(t, fields)).send({ value: '{"paid":true,"count":2,"at":1700000000.123000000}' });
      expect([(await consumer.receive()).value, (await t.messages(topic))[0].value]).toEqual([order, order]);
    },
  );

  test("even the first message has its forms, and a fraction for an int is rejected", async () => {
    await using t = await start();
    await javaProducer(t, fields);
    const value = { ...order };
    const sent = t.client.send(topicOf(Order), value);
    value.count = 3;
    await expect(t.client.send(topicOf(Order), { ...order, count: 1.5 })).rejects.toThrow('count must be "int"');
    await sent;
    expect((await t.messages("t")).map((message) => message.text())).toEqual([
      '{"isPaid":true,"paid":true,"count":2,"at":1700000000.123000000}',
    ]);
    expect(await t.admin.schemas.list("t")).toHaveLength(1);
  });

  test.each([
    [Order.extend({ sku: z.string() }), "sku is required"],
    [z.object({ isPaid: z.number() }), "isPaid has the type number"],
    [z.union([Placed, Lost]), "type is required"],
  ])("a consumer that can read nothing fails, with the field and the remedy (%#)", async (validator, message) => {
    await using t = await start();
    await javaProducer(t, fields);
    const subscribing = t.client.subscribe({ topic: topicOf(validator), subscription: "s" });
    await expect(subscribing).rejects.toThrow(new RegExp(`^IncompatibleSchema: .*${message}.*definition: false`));
  });
});

test("a value that a newer validator can accept gets every attempt, and others only one", async () => {
  await using t = await start();
  const policy = { type: "Shared", negativeAckRedeliveryDelayMs: 10, deadLetterPolicy: { maxRedeliverCount: 2 } };
  const consumer = await t.client.subscribe({ topic: topicOf(z.union([Placed, Paid])), subscription: "s", ...policy });
  const attempts = {};
  void consumer.run((message) => {
    attempts[message.text()] = (attempts[message.text()] ?? 0) + 1;
    void message.value;
  });
  await t.client.send(topicOf(z.union([Placed, Paid, Lost])), lost);
  for (const text of ['{"type":"new"}', '{"type":5}', "[]", "{"]) await t.client.send("t", text);
  await t.settle();
  expect(attempts).toEqual({ [JSON.stringify(lost)]: 3, '{"type":"new"}': 3, '{"type":5}': 1, "[]": 1, "{": 1 });
});

test("a validator reads messages whose schema has been deleted", async () => {
  await using t = await start();
  await t.client.send(topicOf(Lost), lost);
  await t.admin.request("DELETE", "/admin/v2/schemas/public/default/t/schema?force=true");
  expect(await firstValue(t, jsonSchema(Lost))).toEqual(lost);
});

test.each([{}, { definition: { type: "record", name: "R", fields: [] } }])(
  "a copy of a schema keeps the application's own methods: %j",
  async (options) => {
    await using t = await start();
    const schema = { ...jsonSchema(Lost, options), encode: () => utf8("own"), decode: (data) => data.length };
    await t.client.send(defineTopic("t", { schema }), lost);
    expect(await firstValue(t, schema)).toBe(3);
  },
);
