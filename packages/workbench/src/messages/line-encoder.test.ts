// Exports messages as JSON lines, and imports the lines again.
import {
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
  stringSchema,
  timeSchema,
  timestampSchema,
} from "@pulsewire/client";
import { avroSchema } from "@pulsewire/client/avro";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { fromJsonLines } from "./import-lines.ts";
import { LineEncoder } from "./line-encoder.ts";
import { toJsonLines } from "./line-writer.ts";
import { copyOf, producerMessageOf } from "./outgoing.ts";
import { loadCodec } from "./value-codec.ts";

const record = (...types: unknown[]) => ({
  type: "record",
  name: "R",
  fields: types.map((type, i) => ({ name: "ab"[i], type })),
});
const DECIMAL = { type: "bytes", logicalType: "decimal", precision: 6, scale: 2 };
const DATES = [
  [new Date(0), '"1970-01-01T00:00:00.000Z"'],
  [new Date(-1), '"1969-12-31T23:59:59.999Z"'],
];
const plain = (...values: unknown[]) => values.map((value) => [value, JSON.stringify(value)]);
const REALS = [...plain(0, -1.5, 2 ** -30, 2 ** 70), [-0, '"-0"'], [Number.NaN, '"NaN"'], [-Infinity, '"-Infinity"']];

/** Schemas, with values and the JSON that a person sees and types for them. */
const SCHEMAS = {
  string: [stringSchema(), plain("", "null", "0", '"', "[", "a\nü")],
  boolean: [booleanSchema(), plain(false, true)],
  int8: [int8Schema(), plain(0, -128)],
  int16: [int16Schema(), plain(-32_768)],
  int32: [int32Schema(), plain(2 ** 31 - 1)],
  int64: [
    int64Schema(),
    [
      [0n, "0"],
      [1n - 2n ** 53n, "-9007199254740991"],
      [2n ** 53n + 1n, '"9007199254740993"'],
    ],
  ],
  float: [floatSchema(), REALS],
  double: [doubleSchema(), [...REALS, ...plain(1e-7)]],
  date: [dateSchema(), DATES],
  time: [timeSchema(), DATES],
  timestamp: [timestampSchema(), DATES],
  instant: [instantSchema(), plain("1969-12-31T23:59:59.000000001Z")],
  localDate: [localDateSchema(), plain("0000-02-29")],
  localTime: [localTimeSchema(), plain("00:00:00.1")],
  localDateTime: [localDateTimeSchema(), plain("2026-11-30T10:15:30")],
  json: [
    jsonSchema({ definition: record(["null", "long"], "double") }),
    [...plain({ a: null, b: 1e-7 }), [{ a: 2n ** 53n + 1n, b: 0 }, '{"a":9007199254740993,"b":0}']],
  ],
  "nullable json": [jsonSchema({ definition: ["null", "string", "boolean"] }), plain(null, "null", "", false)],
  avro: [
    avroSchema(record(["null", "boolean", "string"], DECIMAL), { logicalTypes: true }),
    plain({ a: null, b: "-0.01" }, { a: false, b: "12.50" }, { a: "\u2028", b: "1250.00" }),
  ],
  inline: [
    keyValueSchema(stringSchema(), bytesSchema()),
    [
      ...plain({ key: "null", value: null }),
      [{ key: null, value: Uint8Array.of(0, 255) }, '{"key":null,"value":"00ff"}'],
    ],
  ],
  separated: [
    keyValueSchema(int16Schema(), stringSchema(), { encoding: "SEPARATED" }),
    plain({ key: 0, value: "" }, { key: -1, value: "a" }, { key: null, value: "b" }),
  ],
};

it.each(Object.entries(SCHEMAS))("shows a payload of %s as the JSON that encodes it", async (_, [schema, samples]) => {
  const codec = await loadCodec(schema.info);
  for (const [value, json] of samples) {
    const [data, key] = [schema.encode(value), schema.keyOf?.(value)];
    const written = codec.fromJson(json);
    expect([codec.toJson(data, key), written.data.toHex(), written.key]).toEqual([json, data.toHex(), key]);
  }
});

const TEXTS = [
  ...[
    "",
    " ",
    "null",
    "false",
    "0",
    "-0",
    "1e-7",
    "a",
    '"a"',
    '""',
    "\\",
    'a"b',
    "\0",
    "a\r\nb",
    "\ufeffa",
    "\u2028",
    "ü😀",
  ],
  ...["[]", "{}", "[", " {}", "{}\n", '{ "a": null,\n"b": 1.0 }', '{"a":9007199254740993,"b":0}', '["\u0085", "a b"]'],
];
const text = fc.constantFrom(...TEXTS);
const bytes = fc.constantFrom([], [0], [0xff], [0xfb, 0xff, 0xfe]).map((all) => Uint8Array.from(all));
/** Other clients can send these event times, but ours cannot. */
const UNSENDABLE_TIMES = [-1, 2 ** 63];
const fields = fc.record(
  {
    key: fc.oneof(text, bytes),
    orderingKey: bytes,
    properties: fc.dictionary(fc.constantFrom("", "a", "ab", "value", "__proto__"), text, { minKeys: 1, maxKeys: 2 }),
    eventTime: fc.constantFrom(1, 1.8e18, ...UNSENDABLE_TIMES),
  },
  { requiredKeys: [] },
);
const origin = fc.record({ topic: fc.constantFrom("t", "ü t"), partition: fc.constantFrom(-1, 0), producerName: text });

/** Returns the payloads of a schema's values, and others that a broker stores without a check. */
function payloadsOf(schema, samples): object[] {
  const own = samples.map(([value]) => ({
    data: schema.encode(value),
    ...(schema.keyOf && { key: schema.keyOf(value) }),
  }));
  const texts = /^(STRING|JSON|undefined)$/.test(schema.info?.type) ? TEXTS : [""];
  return [...own, { data: null }, ...[...texts, [0xff, 0, 1]].map((data) => ({ data: Buffer.from(data) }))];
}

const comparable = ({ data, key, orderingKey, properties, eventTime }): string =>
  JSON.stringify([
    data?.toHex(),
    typeof key === "object" ? [...key] : key,
    orderingKey?.toHex(),
    { ...properties },
    eventTime,
  ]);

it.each([["no schema", [bytesSchema(), []]], ...Object.entries(SCHEMAS)])(
  "imports the messages that it has exported with %s",
  async (_, [schema, samples]) => {
    const payloads = payloadsOf(schema, samples);
    const all = fc.tuple(...payloads.map((payload) => fields.map((own) => ({ ...own, ...payload }))));
    const property = fc.property(all, origin, async (messages, { topic, partition, producerName }) => {
      const seen = messages.map(({ key, data, ...rest }, i) => ({
        ...{
          id: `1:${i}:${partition}`,
          partition,
          producerName,
          publishTime: 5,
          eventTime: 0,
          properties: {},
          ...rest,
        },
        topic: `persistent://a/b/${topic}${partition < 0 ? "" : `-partition-${partition}`}`,
        ...{ sentKey: key, data: data ?? new Uint8Array(), content: { kind: data === null ? "nothing" : "bytes" } },
        ...{ schema: schema.info, schemaVersion: schema.info && 0 },
      }));
      const lines = fromJsonLines(Buffer.from(await toJsonLines(seen)), "export.jsonl", expect.unreachable);
      const expected = messages.map((m) =>
        comparable(UNSENDABLE_TIMES.includes(m.eventTime) ? { ...m, eventTime: undefined } : m),
      );
      expect(seen.map((message) => comparable(producerMessageOf(copyOf(message))))).toEqual(expected);
      // The target has the schema, or gets it from the lines.
      for (const latest of [schema.info, undefined]) {
        const sender = { topic: "copy", schema: latest, register: async () => ({}) };
        const encoder = await LineEncoder.open({}, sender, expect.unreachable);
        const imported = [];
        for (const { line } of lines) imported.push(await encoder.encode(line));
        expect(imported.map(comparable)).toEqual(expected);
        for (const { schema: info } of [imported[0], imported.at(-1)])
          expect(info && { ...info, name: schema.info.name }).toEqual(schema.info);
      }
    });
    await fc.assert(property, { seed: 1, numRuns: 2 });
  },
);
