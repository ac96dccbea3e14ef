import type { StandardValidator } from "@pulsewire/schemas";
import { toStandardJsonSchema } from "@valibot/to-json-schema";
import { type } from "arktype";
import * as v from "valibot";
import { describe, expect, it } from "vitest";
import { z } from "zod";
import { autoConsumeSchema, autoProduceSchema } from "./auto-schemas.ts";
import { checkSchema } from "./check-schema.ts";
import { jsonSchema } from "./json-schema.ts";
import { keyValueSchema } from "./key-value-schema.ts";
import { stringSchema } from "./primitive-schemas.ts";
import type { Schema } from "./schema.ts";
import type { SchemaInfo } from "./schema-info.ts";

const utf8 = (text: string): Uint8Array => new TextEncoder().encode(text);
const text = (data: Uint8Array | null | undefined): string => new TextDecoder().decode(data ?? undefined);
const record = (name: string, fields: Record<string, unknown> = {}): object => ({
  type: "record",
  name,
  fields: Object.entries(fields).map(([field, type]) => ({ name: field, type })),
});
const java = (definition: object) => jsonSchema<unknown>({ definition, properties: { __alwaysAllowNull: "true" } });
const bound = <T>(schema: Schema<T, unknown>, topic: SchemaInfo | undefined) => schema.bind?.(topic) ?? schema;
const read = (schema: Schema<never, unknown>, writer: SchemaInfo | undefined, payload: string): unknown =>
  (schema.readerFor?.(writer) ?? schema).decode(utf8(payload));

const INSTANT = { type: "long", logicalType: "timestamp-micros" };
const DAY = { type: "int", logicalType: "date" };
const DECIMAL = { type: "string", "java-class": "java.math.BigDecimal" };
const CHAR = { type: "int", "java-class": "java.lang.Character" };
const OBJECT = record("java.lang.Object");
const PAIR = record("org.apache.avro.reflect.PairIntegerLong", { key: "int", value: "long" });
const DATE = new Date(1_700_000_000_123);

describe("Java's JSON", () => {
  it("is read as Java's client 4.2 means it, if an instant before 1970 is a number", () => {
    expect(java(record("R", { a: INSTANT })).decode(utf8('{"a":-2.250000000}'))).toEqual({ a: -1_750_000n });
  });

  it.each<[unknown, string, unknown]>([
    [INSTANT, "1700000000.123456000", 1_700_000_000_123_456n],
    [INSTANT, '"1969-12-31T23:59:58.25Z"', -1_750_000n],
    [INSTANT, "-2.000000000", -2_000_000n],
    [INSTANT, "0.250000000", 250_000n],
    [{ type: "long", logicalType: "timestamp-millis" }, "1.002000000", 1002n],
    [DAY, "[2024,1,2]", 19_724],
    [{ type: "int", logicalType: "time-millis" }, "[1,2,3,4000000]", 3_723_004],
    [{ type: "long", logicalType: "local-timestamp-millis" }, "[1970,1,2,0,0,0,1000000]", 86_400_001n],
    [record("java.time.ZonedDateTime"), "1700000000.123456789", 1_700_000_000_123_456_789n],
    [record("java.util.Date"), "1700000000000", 1_700_000_000_000n],
    [record("java.time.Period"), '"P1D"', "P1D"],
    [DECIMAL, "12345678901234567890.10", "12345678901234567890.10"],
    [DECIMAL, "12", "12"],
    [CHAR, '"x"', "x"],
    [{ type: "array", items: CHAR, "java-class": "[C" }, '"ab"', "ab"],
    [{ type: "array", items: PAIR, "java-class": "java.util.Map" }, '{"1":2}', { 1: 2n }],
    [{ type: "map", values: OBJECT }, '{"k":"text","n":null}', { k: "text", n: null }],
    [OBJECT, '{"k":[1.5]}', { k: [1.5] }],
    [{ type: "array", items: "string", "java-class": "java.util.List" }, '["a",null]', ["a", null]],
  ])("is read, written and relayed for %j: %s", (type, json, a) => {
    const definition = record("R", { a: ["null", type] });
    const [schema, payload] = [java(definition), `{"a":${json}}`];
    expect(schema.decode(utf8(payload))).toEqual({ a });
    expect(text(schema.encode({ a }))).toBe(payload);
    expect(read(jsonSchema({ definition }), schema.info, payload)).toEqual({ a });
    expect(text(bound(autoProduceSchema(), schema.info).encode(utf8(payload)))).toBe(payload);
  });

  it.each<[unknown, z.ZodType, string, unknown]>([
    [INSTANT, z.date(), "1700000000.123000000", DATE],
    [INSTANT, z.coerce.date(), "1700000000.123000000", DATE],
    [INSTANT, z.bigint(), "1700000000.000000000", 1_700_000_000_000_000n],
    [INSTANT, z.number(), "1700000000.5", 1_700_000_000.5],
    [DAY, z.date(), "[2024,1,2]", new Date("2024-01-02")],
    [DAY, z.array(z.number()), "[2024,1,2]", [2024, 1, 2]],
    [record("java.sql.Timestamp"), z.date(), "1700000000123", DATE],
    [DECIMAL, z.number(), "12.5", 12.5],
    [CHAR, z.string(), '"x"', "x"],
    [OBJECT, z.unknown(), '"x"', "x"],
  ])("is read and written with a validator for %j (%#)", (type, validator, json, a) => {
    const definition = record("R", { a: ["null", type] });
    const schema = jsonSchema(z.object({ a: validator }), { definition });
    expect(schema.decode(utf8(`{"a":${json}}`))).toEqual({ a });
    expect(text(bound(schema, java(definition).info).encode({ a }))).toBe(`{"a":${json}}`);
  });

  it("keeps the digits of a decimal for a validator, and rounds an instant down to its unit", () => {
    const definition = record("R", { a: DECIMAL, at: INSTANT });
    const payload = utf8('{"a":12.50,"at":1700000000.123456789}');
    const schema = jsonSchema(z.object({ a: z.string(), at: z.date() }), { definition });
    expect(schema.decode(payload)).toEqual({ a: "12.50", at: DATE });
    expect(java(definition).decode(payload)).toEqual({ a: "12.50", at: 1_700_000_000_123_456n });
  });

  it("rejects a date that does not exist and a decimal that is not a number", () => {
    expect(() => java(record("R", { a: DAY })).decode(utf8('{"a":[2023,2,30]}'))).toThrow('a must be "int"');
    expect(() => java(record("R", { a: DECIMAL })).encode({ a: "1,5" })).toThrow("a must be the text of a number");
  });

  it("is written on a topic that Java has registered, also within a pair, and a new version says so", () => {
    const definition = record("R", { a: INSTANT });
    const schema = jsonSchema<unknown>({ definition });
    expect(text(bound(schema, undefined).encode({ a: 1n }))).toBe('{"a":1}');
    const next = bound(schema, java(definition).info).info;
    expect(text(bound(schema, next).encode({ a: 1n }))).toBe('{"a":0.000001000}');
    const topic = keyValueSchema(stringSchema(), java(definition)).info;
    const pair = bound(keyValueSchema(stringSchema(), schema), topic).encode({ key: "", value: { a: 1n } });
    expect(text(pair)).toContain('{"a":0.000001000}');
  });
});

describe("Jackson's annotations", () => {
  const STATUS = { type: "enum", name: "Status", symbols: ["NEW", "PAID"] };
  const POINT = record("Point", { x: "int" });
  const MICROS = 1_767_323_045_678_000n;
  const LOCAL = { type: "long", logicalType: "local-timestamp-millis" };
  const relay = (type: unknown, json: string): string =>
    text(bound(autoProduceSchema(), java(record("R", { a: type })).info).encode(utf8(`{"a":${json}}`)));
  const receive = (type: unknown, json: string): unknown =>
    java(record("R", { a: type })).decode(utf8(`{"a":${json}}`));

  it.each<[unknown, string, unknown]>([
    [INSTANT, '"2026-01-02T03:04:05.678000999Z"', MICROS],
    [INSTANT, '"2026-01-02T04:04:05.678+01"', MICROS],
    [INSTANT, '"2026-01-02 01:34:05.678 -0130"', MICROS],
    [INSTANT, '"1969-12-31T23:59:59.9999999Z"', -1n],
    [INSTANT, "1767323045678", MICROS],
    [INSTANT, "1767323045678000", MICROS],
    [record("java.time.ZonedDateTime"), '"2026-01-02T04:04:05.678+01:00[Europe/Paris]"', MICROS * 1000n],
    [record("java.util.Date"), '"2026-01-02T03:04:05.678+00:00"', MICROS / 1000n],
    [LOCAL, '"2026-01-02 03:04:05"', 1_767_323_045_000n],
    [DAY, '"2026-01-02"', 20_455],
    [DAY, "20455", 20_455],
    [{ type: "int", logicalType: "time-millis" }, '"01:02"', 3_720_000],
    ["long", '"9007199254740993"', 9_007_199_254_740_993n],
    ["int", '"3"', 3],
    ["double", '"1.0E21"', 1e21],
    [DECIMAL, '"1.50"', "1.50"],
    ["boolean", '"false"', false],
    ["boolean", "1", true],
  ])("give %j the form %s, which is converted and relayed", (type, json, a) => {
    expect(receive(["null", type], json)).toEqual({ a });
    expect(relay(type, json)).toBe(`{"a":${json}}`);
  });

  it.each<[unknown, z.ZodType, unknown]>([
    [INSTANT, z.string(), "2026-01-02 03:04:05"],
    [INSTANT, z.string(), "2026-02-30T03:04:05Z"],
    [DAY, z.string(), "02/01/2026"],
    [DAY, z.string(), "20260102"],
    [STATUS, z.enum(["new", "paid"]), "paid"],
    [STATUS, z.number(), 11],
    [STATUS, z.object({ code: z.number() }), { code: 1 }],
    [POINT, z.string(), "1"],
    [POINT, z.array(z.number()), [1]],
    [POINT, z.object({ renamed: z.number() }), { renamed: 3 }],
    [POINT, z.object({ x: z.number(), "@type": z.string() }), { x: 3, "@type": "Pixel" }],
  ])("give %j a form that only the class explains, which stays as it is (%#)", (type, validator, a) => {
    const json = JSON.stringify(a);
    expect(receive(["null", type], json)).toStrictEqual({ a });
    expect(relay(type, json)).toBe(`{"a":${json}}`);
    const schema = jsonSchema(z.object({ a: validator }), { definition: record("R", { a: type }), dialect: "java" });
    expect(text(schema.encode({ a }))).toBe(`{"a":${json}}`);
    expect(schema.decode(utf8(`{"a":${json}}`))).toEqual({ a });
  });

  it.each<[unknown, string, unknown]>([
    [{ type: "array", items: "long" }, "1", [1n]],
    ["string", '{"raw":1}', { raw: 1 }],
  ])("give %j the form %s, which is read but not relayed, because Java cannot read it", (type, json, a) => {
    expect(receive(type, json)).toEqual({ a });
    expect(() => relay(type, json)).toThrow("a must be");
  });

  it.each<[unknown, string]>([
    ["int", '"2147483648"'],
    ["int", '""'],
    ["long", '"1.5"'],
    ["double", '"1e999"'],
    ["boolean", "2"],
    [INSTANT, '"today"'],
  ])("do not explain %j as %s", (type, json) => {
    expect(() => receive(type, json)).toThrow("a must be");
    expect(() => relay(type, json)).toThrow("a must be");
  });

  it("do not hide a newer symbol, a misspelled one, or the right branch of a union", () => {
    const schema = java(record("R", { a: STATUS }));
    const newer = java(record("R", { a: { ...STATUS, symbols: ["NEW", "PAID", "LOST"] } })).info;
    expect(() => read(schema, newer, '{"a":"LOST"}')).toThrow("a must be");
    expect(read(java(record("R", { a: { ...STATUS, default: "NEW" } })), newer, '{"a":"LOST"}')).toEqual({ a: "NEW" });
    expect(text(schema.encode({ a: "paid" }))).toBe('{"a":"paid"}');
    expect(() => schema.encode({ a: "PAYED" })).toThrow("a must be");
    expect(receive([POINT, "long"], "5")).toEqual({ a: 5n });
  });
});

describe("a record with otherKeys", () => {
  it.each(["plain", "java"] as const)("keeps the keys that are not its fields in the dialect %s", (dialect) => {
    const definition = { ...record("R", { contentType: ["null", "long"] }), otherKeys: true };
    const schema = jsonSchema({ definition, dialect });
    const value = { contentType: null, "content-type": "text" };
    expect(schema.decode(schema.encode(value) as Uint8Array)).toEqual(value);
  });
});

describe("Python's numbers that JSON lacks", () => {
  const schema = jsonSchema({ definition: record("R", { a: { type: "array", items: "float" }, b: "string" }) });
  const payload = '{\n "a": [NaN, Infinity, -Infinity],\n "b": "NaN"\n}';
  const value = { a: [Number.NaN, Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY], b: "NaN" };

  it("are read, but never stored", () => {
    expect(schema.decode(utf8(payload))).toEqual(value);
    expect(read(autoConsumeSchema(), schema.info, payload)).toMatchObject({ nativeValue: value });
    const validator = z.object({ a: z.array(z.unknown()), b: z.string() });
    expect(jsonSchema(validator).decode(utf8(payload))).toEqual(value);
    expect(() => schema.encode(value)).toThrow("a.0 must be");
    expect(() => bound(autoProduceSchema(), schema.info).encode(utf8(payload))).toThrow("JSON");
  });

  it.each(["-NaN", "NaNa", "NaN /**/", "+Infinity"])("do not include %s", (word) => {
    expect(() => schema.decode(utf8(payload.replace("NaN", word)))).toThrow("JSON");
  });
});

describe("Java's names", () => {
  const definition = record("R", { orderId: ["null", "string"], eTag: ["null", "string"], isActive: "boolean" });
  const payload = '{"order_id":"42","etag":"v1","active":true}';
  const value = { orderId: "42", eTag: "v1", isActive: true };
  const shape = { orderId: z.string().nullable(), eTag: z.string().optional(), isActive: z.boolean() };

  it.each<Schema<unknown>>([
    java(definition),
    jsonSchema(z.object(shape), { definition, dialect: "java" }) as Schema<unknown>,
    jsonSchema(z.strictObject(shape), { definition, dialect: "java" }) as Schema<unknown>,
  ])("are read as the defined ones, and those of getters are written too (%#)", (schema) => {
    expect(schema.decode(utf8(payload))).toEqual(value);
    expect(JSON.parse(text(schema.encode(value)))).toEqual({ ...value, etag: "v1", active: true });
    expect(schema.decode(schema.encode(value) as Uint8Array)).toEqual(value);
  });

  it("stay as they are for a validator that has them, and for a relay", () => {
    const validator = z.strictObject({ order_id: z.string(), etag: z.string(), active: z.boolean() });
    const schema = bound(jsonSchema(validator, { definition }), java(definition).info);
    expect(text(schema.encode(schema.decode(utf8(payload)) as never))).toBe(payload);
    expect(text(bound(autoProduceSchema(), java(definition).info).encode(utf8(payload)))).toBe(payload);
  });

  it("have the type of the field that they resemble", () => {
    const timed = record("R", { createdAt: INSTANT });
    const json = '{"created_at":1700000000.123000000}';
    expect(text(java(timed).encode({ created_at: 1_700_000_000_123_000n }))).toBe(json);
    const schema = jsonSchema(z.object({ created_at: z.date() }), { definition: timed, dialect: "java" });
    expect(text(schema.encode({ created_at: DATE }))).toBe(json);
    expect(schema.decode(utf8(json))).toEqual({ created_at: DATE });
  });

  it.each([false, record("R", { createdAt: INSTANT })] as const)(
    "can hide an instant from the definition %j",
    (definition) => {
      const schema = jsonSchema(z.object({ ts: z.date() }), { definition });
      expect(schema.decode(utf8('{"ts":1700000000.000000000}'))).toEqual({ ts: new Date(1_700_000_000_000) });
    },
  );

  it("are kept if they resemble no field, unlike the fields of another version", () => {
    const newer = java(record("R", { orderId: ["null", "string"], added: "int" })).info;
    const schema = java(record("R", { orderId: ["null", "string"] }));
    expect(read(schema, newer, '{"ref":"42","added":1}')).toEqual({ orderId: null, ref: "42" });
  });
});

describe("Python's JSON", () => {
  const definition = record("R", { b: "bytes", c: { type: "enum", name: "C", symbols: ["RED"], default: "RED" } });
  const topic = jsonSchema({ definition: JSON.stringify(definition, undefined, 1) }).info;
  const validator = z.object({ b: z.instanceof(Uint8Array), c: z.union([z.string(), z.number()]) });

  it.each<Schema<unknown>>([jsonSchema({ definition }), jsonSchema(validator, { definition }) as Schema<unknown>])(
    "has bytes as text and enums as their values (%#)",
    (schema) => {
      expect(read(schema, topic, '{\n "b": "test",\n "c": 2\n}')).toEqual({ b: utf8("test"), c: 2 });
      expect(read(schema, topic, '{\n "b": "é",\n "c": "red"\n}')).toEqual({ b: utf8("é"), c: "red" });
      const producer = bound(schema, topic);
      const payload = text(producer.encode({ b: utf8("test"), c: "RED" }));
      expect(JSON.parse(payload)).toEqual({ b: "test", c: "RED" });
      expect(read(schema, topic, payload)).toEqual({ b: utf8("test"), c: "RED" });
      expect(() => producer.encode({ b: Uint8Array.of(255), c: "RED" })).toThrow("b must be UTF-8 text");
    },
  );
});

describe("a field that has changed between string and bytes", () => {
  const strings = jsonSchema({ definition: record("R", { a: "string" }) });
  const bytes = jsonSchema({ definition: record("R", { a: "bytes" }) });

  it("is converted as UTF-8", () => {
    for (const schema of [bytes, jsonSchema(z.object({ a: z.instanceof(Uint8Array) }))]) {
      expect(read(schema, strings.info, '{"a":"test"}')).toEqual({ a: utf8("test") });
    }
    expect(read(strings, bytes.info, '{"a":"dGVzdA=="}')).toEqual({ a: "test" });
    expect(() => read(strings, bytes.info, '{"a":"/w=="}')).toThrow("a was written as bytes that are not UTF-8");
  });
});

describe("a derived definition", () => {
  it.each<StandardValidator>([
    z.object({ b: z.instanceof(Uint8Array), u: z.unknown(), w: z.unknown() }),
    toStandardJsonSchema(v.object({ b: v.instance(Uint8Array), u: v.unknown(), w: v.unknown() })),
    type({ b: type.instanceOf(Uint8Array), u: "unknown", w: "unknown" }),
  ])("has bytes and unknown values (%#)", (validator) => {
    const schema = jsonSchema(validator);
    const { fields } = JSON.parse(text(schema.info?.schema)) as { fields: { type: unknown }[] };
    expect(fields.map((field) => field.type)).toEqual(["bytes", ["null", OBJECT], ["null", "java.lang.Object"]]);
    const value = { b: Uint8Array.of(255), u: { k: [1] }, w: "x" };
    expect(schema.decode(schema.encode(value) as Uint8Array)).toEqual(value);
  });

  it("needs jsonSchema around the validator", () => {
    expect(() => checkSchema(z.object({}))).toThrow("wrap it: jsonSchema(...)");
  });
});
