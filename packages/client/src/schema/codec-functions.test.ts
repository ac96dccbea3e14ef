import { gunzipSync, gzipSync } from "node:zlib";
import { describe, expect, it, vi } from "vitest";
import { z } from "zod";
import { avroSchema } from "../avro/index.ts";
import { ValueWriter } from "../producing/value-writer.ts";
import { protobufNativeSchema } from "../protobuf/index.ts";
import { jsonSchema } from "./json-schema.ts";
import { keyValueSchema } from "./key-value-schema.ts";
import { stringSchema } from "./primitive-schemas.ts";

const CARD = "4111111111111234";
const mask = (card: string): string => `****${card.slice(-4)}`;
const Payment = z.object({ card: z.string().transform(mask), count: z.string().transform(Number) });
const PAYMENT = { card: CARD, count: "03", tenant: "t1" };

const keyOf = (schema, key, value) => new ValueWriter(schema, "t", { key }).write({ value }).key;
const unusable = () => expect.unreachable();

describe.each([
  ["a copy", (inner) => ({ ...inner, encode: (value) => inner.encode(value) })],
  ["a spy", (inner) => vi.spyOn(inner, "encode") && inner],
  ["a wrapper that copies the value", (inner) => ({ ...inner, encode: (value) => inner.encode({ ...value }) })],
  ["a wrapper that copies the bytes", (inner) => ({ ...inner, encode: (value) => Buffer.from(inner.encode(value)) })],
  ["a wrapper that compresses", (inner) => ({ ...inner, encode: (value) => gzipSync(inner.encode(value)) })],
  ["a wrapper that cannot decode", (inner) => ({ encode: (value) => inner.encode({ ...value }), decode: unusable })],
  [
    "a wrapper of both methods",
    ({ encode, decode }) => ({
      encode: (value) => gzipSync(encode(value)),
      decode: (data) => decode(gunzipSync(data)),
    }),
  ],
  [
    "a wrapper that also encodes for a log",
    (inner) => ({ ...inner, encode: (value) => [inner.encode(value), jsonSchema().encode(value)][0] }),
  ],
])("with %s, a key function", (_, wrap) => {
  const key = ({ card, count }) => `${card} ${count}`;

  it.each([{}, { definition: false }])("gets the mask, and the input of a conversion: %o", (options) => {
    expect(keyOf(wrap(jsonSchema(Payment, options)), key, PAYMENT)).toBe("****1234 03");
  });

  it("cannot read a stripped field", () => {
    expect(() => keyOf(wrap(jsonSchema(Payment)), ({ tenant }) => `${tenant}`, PAYMENT)).toThrow("it reads tenant");
  });

  it("gets the stored parts of a pair", () => {
    const schema = keyValueSchema(wrap(jsonSchema(Payment)), jsonSchema(Payment));
    const pair = { key: PAYMENT, value: { card: "5555", count: "4" } };
    expect(keyOf(wrap(schema), (both) => `${both.key.card} ${both.value.card}`, pair)).toBe("****1234 ****5555");
  });

  it("still gets a Date of plain JSON", () => {
    expect(keyOf(wrap(jsonSchema()), ({ at }) => `${at.getTime()}`, { at: new Date(5) })).toBe("5");
  });
});

describe("a key function gets the mask that a wrapper has applied", () => {
  const definition = { type: "record", name: "Payment", fields: [{ name: "card", type: "string" }] };
  const protobuf = async () => (await import("protobufjs")).parse("message P { optional string card = 1; }").root;

  it.each([
    ["plain JSON", () => jsonSchema()],
    ["JSON with a definition", () => jsonSchema({ definition })],
    ["Avro", () => avroSchema(definition)],
    ["Protobuf", async () => protobufNativeSchema((await protobuf()).lookupType("P"))],
  ])("to %s, and cannot read what the wrapper has dropped", async (_, make) => {
    const inner = await make();
    const schema = { ...inner, encode: ({ card }) => inner.encode({ card: mask(card) }) };
    expect(keyOf(schema, ({ card }) => card, PAYMENT)).toBe("****1234");
    expect(() => keyOf(schema, ({ tenant }) => `${tenant}`, PAYMENT)).toThrow("it reads tenant");
  });

  it.each([
    ["in its own JSON", () => (value) => Buffer.from(JSON.stringify({ card: mask(value.card) }))],
    ["in the payload", (inner) => (value) => Buffer.from(`${Buffer.from(inner.encode(value))}`.replace(CARD, mask))],
  ])("%s", (_, wrap) => {
    const inner = jsonSchema();
    expect(keyOf({ ...inner, encode: wrap(inner) }, ({ card }) => card, PAYMENT)).toBe("****1234");
  });

  it("to a string", () => {
    const inner = stringSchema();
    expect(keyOf({ ...inner, encode: (card) => inner.encode(mask(card)) }, String, CARD)).toBe("****1234");
  });
});

it("gives a key function the Date of a wrapper that adds a field and has its own decode", () => {
  const { encode, decode } = jsonSchema();
  const schema = { encode: (value) => encode({ ...value, version: 2 }), decode: (data) => decode(data) };
  expect(keyOf(schema, ({ at }) => `${at.getTime()}`, { at: new Date(5) })).toBe("5");
});

it("gives a key function the content of an envelope", () => {
  const inner = jsonSchema(z.object({ version: z.number(), data: Payment }));
  const schema = { encode: (data) => inner.encode({ version: 1, data }), decode: (data) => inner.decode(data).data };
  expect(keyOf(schema, ({ card }) => card, PAYMENT)).toBe("****1234");
  expect(keyOf(schema, ({ card }) => card, { ...PAYMENT, version: 7 })).toBe("****1234");
});

it.each([
  ["by itself", (value) => Buffer.from(JSON.stringify(value))],
  ["through a schema of strings", (value) => stringSchema().encode(JSON.stringify(value))],
])("gives a key function the very value if the application's schema encodes %s", (_, encode) => {
  const decode = vi.fn();
  expect(keyOf({ encode, decode }, (value) => `${value === PAYMENT}`, PAYMENT)).toBe("true");
  expect(decode).not.toHaveBeenCalled();
});

it("forgets the calls of a wrapper that has failed", () => {
  const inner = jsonSchema(Payment);
  const schema = { ...inner, encode: (value) => inner.encode(value) };
  expect(() => keyOf(schema, String, { card: 1 })).toThrow("card");
  expect(globalThis[Symbol.for("pulsewire.encoderCalls")]).toBeUndefined();
});
