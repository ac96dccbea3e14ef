import type { StandardSchemaV1 } from "@standard-schema/spec";
import { describe, expect, it } from "vitest";
import { z } from "zod";
import {
  autoConsumeSchema,
  autoProduceSchema,
  booleanSchema,
  bytesSchema,
  dateSchema,
  doubleSchema,
  floatSchema,
  instantSchema,
  int8Schema,
  int16Schema,
  int32Schema,
  int64Schema,
  jsonSchema,
  keyValueSchema,
  localDateSchema,
  localDateTimeSchema,
  localTimeSchema,
  type Schema,
  stringSchema,
  timeSchema,
  timestampSchema,
} from "../public-names.ts";

const hex = (bytes: Uint8Array | null): string =>
  Array.from(bytes ?? [], (b) => b.toString(16).padStart(2, "0")).join("");
const fromHex = (text: string): Uint8Array => Uint8Array.from(text.match(/../g) ?? [], (b) => Number.parseInt(b, 16));
const json = (bytes: Uint8Array | undefined): unknown => JSON.parse(new TextDecoder().decode(bytes));

/** Values, and their encoding by Pulsar's Java client in hexadecimal. */
const GOLDEN: [name: string, schema: Schema<never, unknown>, value: unknown, bytes: string][] = [
  ["String", stringSchema(), "hé", "68c3a9"],
  ["Boolean", booleanSchema(), true, "01"],
  ["INT8", int8Schema(), -2, "fe"],
  ["INT16", int16Schema(), -2, "fffe"],
  ["INT32", int32Schema(), -2, "fffffffe"],
  ["INT64", int64Schema(), -2n, "fffffffffffffffe"],
  ["Float", floatSchema(), 1.5, "3fc00000"],
  ["Double", doubleSchema(), 1.5, "3ff8000000000000"],
  ["Date", dateSchema(), new Date(1_700_000_000_123), "0000018bcfe5687b"],
  ["Time", timeSchema(), new Date(1_700_000_000_123), "0000018bcfe5687b"],
  ["Timestamp", timestampSchema(), new Date(1_700_000_000_123), "0000018bcfe5687b"],
  ["Instant", instantSchema(), "1969-12-31T23:59:55.123456789Z", "fffffffffffffffb075bcd15"],
  ["LocalDate", localDateSchema(), "1969-12-30", "fffffffffffffffe"],
  ["LocalTime", localTimeSchema(), "10:15:30.000000123", "000021966f88147b"],
  ["LocalDateTime", localDateTimeSchema(), "2026-11-30T10:15:30.000000005", "0000000000005133000021966f881405"],
];

describe("a primitive schema", () => {
  it.each(GOLDEN)("encodes %s to the same bytes as the Java client", (name, schema, value, bytes) => {
    expect(hex(schema.encode(value as never))).toBe(bytes);
    expect(schema.decode(fromHex(bytes))).toEqual(value);
    expect(schema.info?.name).toBe(name);
  });

  it.each<[Schema<never, unknown>, unknown]>([
    [int8Schema(), 128],
    [int16Schema(), 1.5],
    [int32Schema(), 2 ** 31],
    [int64Schema(), 5],
    [int64Schema(), 2n ** 63n],
    [booleanSchema(), "true"],
    [stringSchema(), 5],
    [doubleSchema(), null],
    [dateSchema(), new Date(Number.NaN)],
    [localDateSchema(), "2026-02-30"],
    [localTimeSchema(), "25:00"],
    [instantSchema(), "2026-11-30T10:15:30"],
    [bytesSchema(), "x"],
    [stringSchema(), "a\ud800"],
    [floatSchema(), 1e39],
    [floatSchema(), 1e-50],
    [localDateTimeSchema(), "2026-11-30T10:15T30"],
  ])("rejects a value of another type (%#)", (schema, value) => {
    expect(() => schema.encode(value as never)).toThrow(TypeError);
  });

  it.each<[Schema<never, unknown>, unknown, string]>([
    [stringSchema(), "\ufeffa", "efbbbf61"],
    [floatSchema(), Number.NEGATIVE_INFINITY, "ff800000"],
    [localDateSchema(), "+999999999-12-31", "000000550a1b48f7"],
    [localDateSchema(), "-000001-03-01", "fffffffffff50426"],
  ])("keeps an unusual value (%#)", (schema, value, bytes) => {
    expect(hex(schema.encode(value as never))).toBe(bytes);
    expect(schema.decode(fromHex(bytes))).toEqual(value);
  });

  it("rejects a time that its JavaScript type cannot hold", () => {
    expect(() => dateSchema().decode(fromHex("7fffffffffffffff"))).toThrow("outside the range of a Date");
    expect(() => localTimeSchema().decode(fromHex("ffffffffffffffff"))).toThrow("not a time of day");
  });

  it("rejects data of the wrong length", () => {
    expect(() => int32Schema().decode(Uint8Array.of(1, 2, 3))).toThrow("INT32 has 4 bytes, not 3");
    expect(() => stringSchema().decode(Uint8Array.of(0xff))).toThrow();
  });
});

describe("a JSON schema", () => {
  const order = z.object({
    id: z.string(),
    n: z.int32(),
    note: z.string().optional(),
    lines: z.array(z.object({ x: z.boolean() })),
  });

  it("validates sent and received values", () => {
    const schema = jsonSchema(order);
    const value = { id: "a", n: 1, lines: [{ x: true }] };
    expect(schema.decode(schema.encode(value) as Uint8Array)).toEqual(value);
    expect(() => schema.encode({ ...value, n: "1" as unknown as number })).toThrow("n: ");
    expect(() => schema.decode(new TextEncoder().encode("{}"))).toThrow("id: ");
  });

  it("registers an Avro definition derived from the validator's JSON Schema", () => {
    expect(json(jsonSchema(order, { name: "Order" }).info?.schema)).toEqual({
      type: "record",
      name: "Order",
      fields: [
        { name: "id", type: "string" },
        { name: "n", type: "int" },
        { name: "note", type: ["null", "string"], default: null },
        {
          name: "lines",
          type: {
            type: "array",
            items: { type: "record", name: "Order_lines", fields: [{ name: "x", type: "boolean" }] },
          },
        },
      ],
    });
  });

  it("registers the given definition, or no schema if `definition` is false", () => {
    const definition = { type: "record", name: "R", fields: [] };
    expect(json(jsonSchema(order, { definition }).info?.schema)).toEqual(definition);
    expect(jsonSchema(order, { definition: false }).info).toBeUndefined();
  });

  it("registers a union of events as one record, and a validator without a structure as opaque", () => {
    const kinds = [z.object({ kind: z.literal("a"), n: z.int() }), z.object({ kind: z.literal("b") })] as const;
    const fields = [
      { name: "kind", type: ["null", "string"], default: null },
      { name: "n", type: ["null", "long"], default: null },
    ];
    expect(json(jsonSchema(z.union(kinds)).info?.schema)).toEqual({
      type: "record",
      name: "Value",
      fields,
      union: true,
    });
    const silent = { "~standard": { version: 1, vendor: "mine", validate: (value: unknown) => ({ value }) } } as const;
    expect(json(jsonSchema(silent).info?.schema)).toEqual({ type: "record", name: "java.lang.Object", fields: [] });
    expect(() => jsonSchema({} as typeof silent)).toThrow("Standard Schema validator");
  });

  it("writes a bigint as a number", () => {
    const schema = jsonSchema(z.object({ big: z.bigint() }), { definition: false });
    expect(new TextDecoder().decode(schema.encode({ big: 2n ** 60n }) as Uint8Array)).toBe(
      '{"big":1152921504606846976}',
    );
  });

  it("applies the validator's defaults to received values, unless `validateReceived` is false", () => {
    const validator = z.object({ a: z.number().default(3) });
    const empty = new TextEncoder().encode("{}");
    expect(jsonSchema(validator).decode(empty)).toEqual({ a: 3 });
    expect(jsonSchema(validator, { validateReceived: false }).decode(empty)).toEqual({});
  });

  it("accepts any Standard Schema validator, with its types", () => {
    const validator: StandardSchemaV1<{ a: number }, { a: number; b: string }> = z.object({
      a: z.number(),
      b: z.string().default("x"),
    }) as never;
    const schema = jsonSchema(validator, { definition: false });
    const decoded: { a: number; b: string } = schema.decode(schema.encode({ a: 1 }) as Uint8Array);
    expect(decoded).toEqual({ a: 1, b: "x" });
  });

  it("rejects an asynchronous validator", () => {
    const schema = jsonSchema(
      z.string().refine(async () => true),
      { definition: false },
    );
    expect(() => schema.encode("x")).toThrow("asynchronous");
  });
});

describe("a KEY_VALUE schema", () => {
  it("sends the key as the message's key with SEPARATED", () => {
    const schema = keyValueSchema(stringSchema(), int32Schema(), { encoding: "SEPARATED" });
    const pair = { key: "k", value: 7 };
    expect([hex(schema.encode(pair)), hex(schema.keyOf?.(pair) ?? null)]).toEqual(["00000007", "6b"]);
    expect(schema.decode(fromHex("00000007"), fromHex("6b"))).toEqual(pair);
    expect(schema.encode({ key: "k", value: null })).toBeNull();
  });

  it("tells an empty value from a missing one with SEPARATED", () => {
    const texts = keyValueSchema(stringSchema(), stringSchema(), { encoding: "SEPARATED" });
    const numbers = keyValueSchema(stringSchema(), int32Schema(), { encoding: "SEPARATED" });
    const [empty, key] = [fromHex(""), fromHex("6b")];
    expect([texts.decode(empty, key, false).value, texts.decode(empty, key, true).value]).toEqual(["", null]);
    expect(numbers.decode(empty, key, false).value).toBeNull();
  });

  it("names the part that does not fit", () => {
    const pair = { key: 1.5, value: 2 ** 31 };
    expect(() => keyValueSchema(doubleSchema(), int32Schema()).encode(pair)).toThrow("value: INT32 must be");
    const separated = keyValueSchema(int32Schema(), doubleSchema(), { encoding: "SEPARATED" });
    expect(() => separated.keyOf?.(pair)).toThrow(/^SchemaEncoding: .*key: INT32 must be/);
  });

  it("registers the schemas of both parts", () => {
    const schema = keyValueSchema(stringSchema(), int32Schema());
    expect(schema.info).toMatchObject({
      name: "KeyValue",
      properties: {
        "key.schema.name": "String",
        "key.schema.type": "STRING",
        "key.schema.properties": "{}",
        "value.schema.type": "INT32",
        "kv.encoding.type": "INLINE",
      },
    });
    expect(hex(schema.info?.schema ?? null)).toBe("0000000000000000");
  });

  it("rejects truncated data", () => {
    const schema = keyValueSchema(stringSchema(), int32Schema());
    for (const broken of ["", "0000", "000000056b", "000000016b0000000400000007ff", "fffffffe"]) {
      expect(() => schema.decode(fromHex(broken))).toThrow(RangeError);
    }
  });
});

describe("automatic schemas", () => {
  it("read each message with the schema it was written with", () => {
    const schema = autoConsumeSchema();
    const json = schema.readerFor?.(jsonSchema(z.object({ a: z.number() })).info);
    const record = json?.decode(new TextEncoder().encode('{"a":1}'));
    expect([record?.schemaType, record?.fields, record?.getField("a"), record?.getField("b")]).toEqual([
      "JSON",
      ["a"],
      1,
      undefined,
    ]);
    expect(schema.readerFor?.(int64Schema().info).decode(int64Schema().encode(5n) as Uint8Array).nativeValue).toBe(5n);
    const pairs = keyValueSchema(stringSchema(), int32Schema(), { encoding: "SEPARATED" });
    expect(schema.readerFor?.(pairs.info).decode(fromHex("00000007"), fromHex("6b")).nativeValue).toEqual({
      key: "k",
      value: 7,
    });
  });

  it("throw an error that names a missing format", () => {
    const info = { name: "", type: "AVRO" as const, schema: new Uint8Array(0), properties: {} };
    expect(() => autoConsumeSchema().readerFor?.(info)).toThrow("avroFormat");
  });

  it("accept data that matches the topic's schema, and reject other data", () => {
    const bound = autoProduceSchema().bind?.(int32Schema().info);
    expect(bound?.info?.type).toBe("INT32");
    expect(hex(bound?.encode(fromHex("00000007")) ?? null)).toBe("00000007");
    expect(() => bound?.encode(fromHex("07"))).toThrow("INT32 has 4 bytes");
    expect(autoProduceSchema().bind?.(undefined).info).toBeUndefined();
  });
});
