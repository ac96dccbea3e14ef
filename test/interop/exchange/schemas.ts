import {
  autoConsumeSchema,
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
  type PulsarClient,
  type Schema,
  stringSchema,
  timeSchema,
  timestampSchema,
} from "@pulsewire/client";
import { avroFormat, avroSchema } from "@pulsewire/client/avro";
import { protobufNativeSchema } from "@pulsewire/client/protobuf";
import protobuf from "protobufjs";
import { expect } from "vitest";
import { z } from "zod";

/** Values that an official client receives and sends back with its own schema of the same type. */
export interface SchemaWay {
  readonly name: string;
  readonly schema: Schema<never, unknown>;
  readonly values: readonly unknown[];
  /** How the other client prints the first values. It proves that both clients mean the same by the bytes. */
  readonly shown?: readonly string[];
  /** The expected schema and values, if the other client cannot send the same ones. */
  readonly back?: { readonly schema: Schema<never, unknown>; readonly values: readonly unknown[] };
  /** What `autoConsumeSchema` must return for the first answer, in whole or in part. Default: the first value. */
  readonly generic?: object;
}

const [MIN, MAX] = [-(2n ** 63n), 2n ** 63n - 1n];
const LONGS = [MAX, MIN, 2n ** 53n + 1n, 2n - 2n ** 53n, 0n];
const NOT_FINITE = [Number.NaN, Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY];
const FLOAT_MAX = 3.4028234663852886e38;
const TEXT = "\ufeffhé \u{1f600}\0";
const RAW = Uint8Array.of(0, 128, 255);

const nullable = (name: string, fields: Record<string, unknown>): object => ({
  type: "record",
  name,
  fields: Object.entries(fields).map(([field, type]) => ({ name: field, type: ["null", type], default: null })),
});
const LINE = nullable("Line", { sku: "string" });
const FIELDS = {
  ...{ id: "string", n: "int", big: "long", real: "double", ratio: "float", flag: "boolean" },
  ...{ times: { type: "array", items: "long" }, totals: { type: "map", values: "long" }, line: LINE },
};
/** Python's JSON has neither base64 nor the symbols of enums, so it gets these two in a record of their own. */
const ORDER = nullable("Order", {
  ...FIELDS,
  raw: "bytes",
  state: { type: "enum", name: "State", symbols: ["OPEN", "PAID"] },
});

const full = {
  ...{ id: TEXT, n: -(2 ** 31), big: MAX, real: Number.MAX_VALUE, ratio: 1.5, flag: true },
  ...{ times: LONGS, totals: { é: MIN, constructor: MAX }, line: { sku: "a" } },
};
const empty = { ...Object.fromEntries(Object.keys(FIELDS).map((name) => [name, null])), flag: false };
const plainOrders = [full, { ...full, big: MIN, real: 2 ** 60 }, empty];
const orders = plainOrders.map((order) => ({
  ...order,
  raw: order === empty ? null : RAW,
  state: order === empty ? null : "PAID",
}));
const inOrders = { shown: [`${MAX}`, `${MIN}`], generic: { big: MAX, real: Number.MAX_VALUE, totals: full.totals } };

const [avro, json] = [avroSchema<unknown>(ORDER), jsonSchema<unknown>({ definition: ORDER })];

/** Its definition is derived, and the other clients write null for the optional fields. */
const validated = jsonSchema(
  z.object({
    at: z.date().optional(),
    big: z.bigint().default(MAX),
    n: z.int32().optional(),
    real: z.coerce.number().optional(),
  }),
  { name: "Event" },
);

const annotated = avroSchema<unknown>(
  {
    type: "record",
    name: "Annotated",
    fields: [
      { name: "at", type: { type: "long", logicalType: "timestamp-millis" } },
      { name: "day", type: { type: "int", logicalType: "date" } },
      { name: "price", type: "string" },
      { name: "uuid", type: { type: "string", logicalType: "uuid" } },
      { name: "small", type: "int" },
      { name: "sizes", type: { type: "array", items: "long" } },
    ],
  },
  // Java reads a timestamp into an Instant only if the writer's schema has this property.
  { longs: "bigint", properties: { __jsr310ConversionEnabled: "true" } },
);

const emptyRecord = (name: string): object => ({ type: "record", name, fields: [] });
const bean = jsonSchema<unknown>({
  definition: {
    type: "record",
    name: "Bean",
    fields: [
      { name: "letter", type: { type: "int", "java-class": "java.lang.Character" } },
      { name: "isPaid", type: "boolean" },
      ...Object.entries({
        at: { type: "long", logicalType: "timestamp-micros" },
        day: { type: "int", logicalType: "date" },
        time: { type: "int", logicalType: "time-millis" },
        local: { type: "long", logicalType: "local-timestamp-millis" },
        offset: emptyRecord("java.time.OffsetDateTime"),
        date: emptyRecord("java.util.Date"),
        price: { type: "string", "java-class": "java.math.BigDecimal" },
        byId: {
          type: "array",
          items: {
            ...emptyRecord("org.apache.avro.reflect.PairIntegerString"),
            fields: [
              { name: "key", type: "int" },
              { name: "value", type: "string" },
            ],
          },
        },
        any: emptyRecord("java.lang.Object"),
        items: { type: "array", items: "string", "java-class": "java.util.List" },
        orderId: "string",
        eTag: "string",
      }).map(([name, type]) => ({ name, type: ["null", type], default: null })),
    ],
  },
  properties: { __alwaysAllowNull: "true" },
});
const beans = [1_700_000_000_123_456n, -1_750_000n].map((at) => ({
  ...{ at, day: -1, time: 3_723_004, local: 1_700_000_000_123n, offset: 1_700_000_000_123_456_789n, date: 5n },
  ...{ price: "12345678901234567890.10", letter: "x", byId: { 1: "a" }, any: { a: [1] }, items: ["a", null] },
  ...{ orderId: "42", isPaid: true, eTag: "v1" },
}));

const blob = jsonSchema<unknown>({
  definition: nullable("Blob", { big: "bytes", state: { type: "enum", name: "State", symbols: ["OPEN", "PAID"] } }),
  dialect: "python",
});
const TEST = new TextEncoder().encode("test");

const proto = protobuf
  .parse('syntax = "proto3"; package shop; message Order { string id = 1; int64 n = 2; }')
  .root.lookupType("shop.Order");

const moments = {
  values: [new Date(1_700_000_000_123), new Date(-8.64e15)],
  shown: ["1700000000123", "-8640000000000000"],
};
const asShown = (values: readonly unknown[]): Pick<SchemaWay, "values" | "shown"> => ({
  values,
  shown: values.map(String),
});

const COMMON: readonly SchemaWay[] = [
  { name: "BYTES", schema: bytesSchema(), values: [RAW] },
  { name: "STRING", schema: stringSchema(), values: [TEXT, ""] },
  {
    name: "AVRO",
    schema: avro,
    values: [...orders, { ...orders[0], real: Number.NaN, ratio: FLOAT_MAX }],
    ...inOrders,
  },
  {
    name: "JSON_VALIDATED",
    schema: validated,
    values: [
      { at: new Date(0), real: "1.5" },
      { at: new Date(1), big: 5n, n: 1 },
    ],
    shown: [`${MAX}`, "5"],
    back: {
      schema: validated,
      values: [
        { at: new Date(0), big: MAX, real: 1.5 },
        { at: new Date(1), big: 5n, n: 1 },
      ],
    },
    generic: { at: "1970-01-01T00:00:00.000Z", big: MAX },
  },
];

export const PYTHON_SCHEMAS: readonly SchemaWay[] = [
  ...COMMON,
  { name: "JSON", schema: jsonSchema({ definition: nullable("Order", FIELDS) }), values: plainOrders, ...inOrders },
  {
    name: "JSON_BLOB",
    schema: blob,
    values: [{ big: TEST, state: "PAID" }],
    shown: ["b'test'"],
    back: { schema: blob, values: [{ big: TEST, state: 2 }] },
    generic: { big: "test", state: 2 },
  },
  { name: "AVRO_DEFAULT", schema: avroSchema(nullable("Note", { text: "string" })), values: [{ text: "x" }] },
];

export const JAVA_SCHEMAS: readonly SchemaWay[] = [
  ...COMMON,
  { name: "JSON", schema: json, values: orders, ...inOrders },
  {
    name: "JSON_BEAN",
    schema: bean,
    values: beans.map(({ orderId, ...rest }) => ({ ...rest, order_id: orderId })),
    shown: ["2023-11-14T22:13:20.123456Z", "1969-12-31T23:59:58.250Z"].map(
      (at) =>
        `${at} 1969-12-31 01:02:03.004 2023-11-14T22:13:20.123 2023-11-14T22:13:20.123456789Z 5 12345678901234567890.10`,
    ),
    // The manual describes this limit: version 5.0.2 returns -1.75, by which version 4.2 means 0.25 seconds before 1970.
    back: { schema: bean, values: [beans[0], { ...beans[1], at: -250_000n }] },
    generic: { order_id: "42", paid: true, etag: "v1", day: [1969, 12, 31] },
  },
  {
    name: "AVRO_ANNOTATED",
    schema: annotated,
    values: [
      {
        ...{ at: 1_700_000_000_123n, day: -1, price: "12345678901234567890.01", small: -32_768, sizes: LONGS },
        uuid: "123e4567-e89b-12d3-a456-426614174000",
      },
    ],
    shown: [`2023-11-14T22:13:20.123Z 1969-12-31 12345678901234567890.01 ${MAX}`],
  },
  { name: "BOOLEAN", schema: booleanSchema(), ...asShown([true, false]) },
  { name: "INT8", schema: int8Schema(), ...asShown([-128, 127]) },
  { name: "INT16", schema: int16Schema(), ...asShown([-32_768, 32_767]) },
  { name: "INT32", schema: int32Schema(), ...asShown([-(2 ** 31), 2 ** 31 - 1]) },
  { name: "INT64", schema: int64Schema(), ...asShown(LONGS) },
  { name: "FLOAT", schema: floatSchema(), values: [1.5, FLOAT_MAX, 2 ** -149, -0, ...NOT_FINITE], shown: ["1.5"] },
  {
    name: "DOUBLE",
    schema: doubleSchema(),
    values: [0.1, Number.MAX_VALUE, Number.MIN_VALUE, -0, ...NOT_FINITE],
    shown: ["0.1"],
  },
  { name: "DATE", schema: dateSchema(), ...moments },
  { name: "TIME", schema: timeSchema(), ...moments },
  { name: "TIMESTAMP", schema: timestampSchema(), ...moments },
  {
    name: "INSTANT",
    schema: instantSchema(),
    ...asShown([
      "1969-12-31T23:59:55.123456789Z",
      "-1000000000-01-01T00:00:00Z",
      "+1000000000-12-31T23:59:59.999999999Z",
    ]),
  },
  {
    name: "LOCAL_DATE",
    schema: localDateSchema(),
    ...asShown(["1969-12-30", "0000-02-29", "-999999999-01-01", "+999999999-12-31"]),
  },
  { name: "LOCAL_TIME", schema: localTimeSchema(), ...asShown(["10:15:30.000000123", "23:59:59.999999999"]) },
  {
    name: "LOCAL_DATE_TIME",
    schema: localDateTimeSchema(),
    ...asShown(["2026-11-30T10:15:30.000000005", "+999999999-12-31T23:59:59.999999999"]),
  },
  {
    name: "KEY_VALUE_INLINE",
    schema: keyValueSchema(stringSchema(), int64Schema()),
    values: [
      { key: TEXT, value: MAX },
      { key: "", value: null },
      { key: null, value: MIN },
    ],
  },
  {
    name: "KEY_VALUE_INLINE_RECORDS",
    schema: keyValueSchema(avroSchema(LINE), json),
    values: orders.map((value) => ({ key: { sku: "a" }, value })),
    generic: { key: { sku: "a" }, value: inOrders.generic },
  },
  {
    name: "KEY_VALUE_SEPARATED",
    schema: keyValueSchema(int64Schema(), avro, { encoding: "SEPARATED" }),
    values: [
      { key: MIN, value: orders[0] },
      { key: MAX, value: null },
      { key: null, value: orders[2] },
    ],
  },
  {
    name: "PROTOBUF_NATIVE",
    schema: protobufNativeSchema<{ id: string; n: bigint }>(proto),
    values: [{ id: "é", n: 2n ** 60n }],
    back: { schema: stringSchema(), values: ["PROTOBUF_NATIVE:é:1152921504606846976"] },
  },
];

/** Sends the values and receives the other client's answers, with our schema and with the one that it registered. */
export async function exchangeValues(
  client: PulsarClient,
  way: SchemaWay,
  [out, back]: [string, string],
): Promise<void> {
  const { schema, values } = way.back ?? way;
  const producer = await client.createProducer<unknown>({ topic: out, schema: way.schema as Schema<unknown> });
  const from = { topic: back, initialPosition: "Earliest" } as const;
  const consumer = await client.subscribe({ ...from, subscription: "typed", schema });
  for (const value of way.values) await producer.send({ value });
  for (const [i, value] of values.entries()) {
    const message = await consumer.receive(40_000);
    // A clone has `Uint8Array` in place of `Buffer`.
    expect(structuredClone(message.value)).toEqual(value);
    if (way.shown?.[i] !== undefined) expect(message.properties.shown).toBe(way.shown[i]);
  }
  const automatic = autoConsumeSchema(avroFormat({ longs: "bigint" }));
  const generic = await client.subscribe({ ...from, subscription: "generic", schema: automatic });
  const received = structuredClone((await generic.receive(40_000)).value.nativeValue);
  if (way.generic === undefined) expect(received).toEqual(values[0]);
  else expect(received).toMatchObject(way.generic);
}
