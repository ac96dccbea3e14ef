import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import {
  bytesSchema,
  jsonSchema,
  keyValueSchema,
  type Schema,
  type SchemaInfo,
  timestampSchema,
} from "@pulsewire/client";
import { avroSchema } from "@pulsewire/client/avro";
import { protobufNativeSchema as fromProtobufjs } from "@pulsewire/client/protobuf";
import { protobufNativeSchema } from "@pulsewire/client/protobuf-es";
import protobuf from "protobufjs";
import { describe, expect, it } from "vitest";
import { OrderSchema } from "../../../scenario/protobuf/gen/order_pb.ts";
import { Terminal } from "./messages-fixture.ts";

const terminal = new Terminal();

const logical = (type: string, logicalType: string): object => ({ type, logicalType });
const decimal = (precision: number, scale: number): object => ({ ...logical("bytes", "decimal"), precision, scale });
const MILLIS = logical("long", "timestamp-millis");
const ID = "123e4567-e89b-12d3-a456-426614174000";

function order(fields: Record<string, unknown>): { type: "record"; name: string; fields: never[] } {
  const list = Object.entries(fields).map(([name, type]) => ({ name, type }));
  return { type: "record", name: "Order", fields: list as never[] };
}

async function topicWith<T>(schema: Schema<never, T>, values: readonly string[] = []): Promise<string> {
  const topic = await terminal.topic();
  await terminal.produce({ topic, schema }, []);
  if (values.length > 0) expect(await terminal.send(topic, values), terminal.errors.join()).toBe(0);
  return topic;
}

const payloadsOf = async (topic: string): Promise<string[]> =>
  (await terminal.stored(topic)).map(({ data }) => Buffer.from(data).toString("base64"));

async function imported(lines: readonly object[], target?: string): Promise<string> {
  const topic = target ?? (await terminal.topic());
  const text = lines.map((line) => JSON.stringify(line)).join("\n");
  if ((await terminal.send(topic, text, { json: true })) !== 0) throw new Error(terminal.errors.at(-1));
  return topic;
}

async function expectMatches(topic: string, filters: Readonly<Record<string, boolean>>): Promise<void> {
  const found: Record<string, boolean> = {};
  for (const filter of Object.keys(filters)) found[filter] = (await terminal.tail(topic, { filter })).length > 0;
  expect(found).toEqual(filters);
}

describe("filters", () => {
  it("compare Avro values by their meaning", async () => {
    const definition = order({
      price: decimal(9, 2),
      huge: ["null", decimal(32, 2)],
      at: logical("long", "timestamp-nanos"),
      local: logical("long", "local-timestamp-millis"),
      day: logical("int", "date"),
      time: logical("long", "time-micros"),
      id: logical("string", "uuid"),
      either: ["string", MILLIS],
    });
    const value = {
      price: "12.50",
      huge: "100000000000000000000000000000.01",
      at: "2026-03-01T10:00:00.000000001Z",
      local: "2026-03-01T10:00:00",
      day: "2026-03-01",
      time: "09:30:00",
      id: ID,
      either: { long: "2026-01-01T00:00:00Z" },
    };
    const topic = await topicWith(avroSchema(definition), [JSON.stringify(value)]);
    expect(await terminal.tail(topic)).toEqual([JSON.stringify(value)]);
    await expectMatches(topic, {
      "value.price < 10": false,
      'value.price < "9"': false,
      "value.price = 12.5 and value.price in (1, 12.500) and value.price ~ .50 and 12.50": true,
      "value.huge > 100000000000000000000000000000 and value.huge < 100000000000000000000000000000.02": true,
      "value.huge = 100000000000000000000000000000": false,
      "value.at > 2026-01-01 and value.at > 2026-03-01T11:00:00+01:00": true,
      "value.at = 2026-03-01T10:00:00.000000001Z and value.at = 1772359200000000001": true,
      "value.at >= 2026-03-01T10:00:00.000000002Z": false,
      "value.local = 2026-03-01T10:00 and value.day = 2026-03-01 and value.day = 20513": true,
      "value.time > 09:00 and value.time < 10:00:00": true,
      [`value.id = ${ID.toUpperCase()}`]: true,
      "value.either = 2026-01-01 and value.either = 1767225600000 and value.either.long > 2025-01-01": true,
    });
  });

  it("compare the times of a JSON schema, also in the forms of Java", async () => {
    const definition = order({ at: MILLIS, day: logical("int", "date"), price: decimal(9, 2), plain: "long" });
    const schema = new TextEncoder().encode(JSON.stringify(definition));
    const payloads: [SchemaInfo["properties"], string][] = [
      [{}, '{"at":1767225600000,"day":20454,"price":"BOI=","plain":1767225600000}'],
      [{ __alwaysAllowNull: "true" }, '{"at":1767225600.000000000,"day":[2026,1,1],"price":12.50,"plain":1}'],
    ];
    for (const [properties, data] of payloads) {
      const topic = await terminal.topic();
      const info: SchemaInfo = { name: "", type: "JSON", schema, properties };
      await terminal.produce({ topic, schema: { ...bytesSchema(), info } }, [{ data }]);
      expect(await terminal.tail(topic)).toEqual([data]);
      await expectMatches(topic, {
        "value.at = 2026-01-01 and value.day > 2025-12-31 and value.price = 12.5": true,
        [`value.at = ${/"at":(\d+)/.exec(data)?.[1]}`]: true,
        "value.at < 2026-01-01 or value.price < 10 or value.plain > 2020-01-01": false,
      });
    }
  });

  it("compare a Timestamp of Protobuf", async () => {
    const topic = await topicWith(protobufNativeSchema(OrderSchema), ['{"at":"2026-01-01T00:00:00.5Z"}']);
    expect((await terminal.tail(topic))[0]).toContain('"at":"2026-01-01T00:00:00.500Z"');
    await expectMatches(topic, {
      "value.at > 2026-01-01 and value.at = 2026-01-01T00:00:00.5Z and value.at.seconds = 1767225600": true,
      "value.at < 2026-01-01": false,
    });
  });
});

it("shows each message with the scale of its version, and a pair with both its parts", async () => {
  const versions = [2, 3].map((scale) => avroSchema<{ price: Buffer }>(order({ price: decimal(9, scale) })));
  const topic = await terminal.topic();
  for (const schema of versions) await terminal.produce({ topic, schema }, [{ value: { price: Buffer.of(4, 0xe2) } }]);
  expect(await terminal.tail(topic)).toEqual(['{"price":"12.50"}', '{"price":"1.250"}']);

  const pair = keyValueSchema(avroSchema(order({ at: MILLIS })), avroSchema(order({ price: decimal(9, 2) })));
  const pairs = await topicWith(pair, ['{"key":{"at":0},"value":{"price":20}}']);
  expect(await terminal.tail(pairs, { filter: "value.value.price = 20 and value.key.at = 1970-01-01" })).toEqual([
    '{"key":{"at":"1970-01-01T00:00:00Z"},"value":{"price":"20.00"}}',
  ]);
});

describe("an export", () => {
  const schema = avroSchema(order({ units: decimal(9, 0), at: MILLIS, id: logical("string", "uuid") }));
  const exported = async (): Promise<{ topic: string; line: { value: object; base64: string } }> => {
    const topic = await topicWith(schema, ['{"units":16,"at":1,"id":{"raw":"x"}}']);
    return { topic, line: JSON.parse((await terminal.tail(topic, { json: true }))[0] as string) };
  };

  it("has the same bytes with and without its payload and its schema", async () => {
    const { topic, line } = await exported();
    await imported([line, { ...line, base64: undefined }, { ...line, base64: undefined, schema: undefined }], topic);
    expect(await payloadsOf(topic)).toEqual(Array(4).fill(line.base64));
  });

  it("takes an edited decimal as a number, also one that spells its bytes", async () => {
    const { line } = await exported();
    const topic = await imported([{ ...line, value: { units: "10", at: 1, id: ID } }]);
    expect((await terminal.tail(topic))[0]).toContain('"units":"10"');
  });

  it("keeps its meaning in a topic with other units, and its number in one without logical types", async () => {
    const fields = { price: decimal(9, 2), at: MILLIS };
    const source = await topicWith(avroSchema(order(fields)), ['{"price":12.5,"at":1}']);
    const lines = (await terminal.tail(source, { json: true })).map((line) => JSON.parse(line));
    const mixed = await topicWith(avroSchema(order({ price: "bytes", at: MILLIS, note: ["null", "string"] })));
    await expect(imported(lines, mixed)).rejects.toThrow("price must be of type bytes");
    const targets: [Record<string, unknown>, string][] = [
      [
        { price: decimal(9, 3), at: logical("long", "timestamp-micros") },
        '{"price":"12.500","at":"1970-01-01T00:00:00.001Z","note":null}',
      ],
      [{ price: "bytes", at: "long" }, '{"price":"04e2","at":1,"note":null}'],
    ];
    for (const [own, expected] of targets) {
      // The topic rejects the schema of the lines, because that lacks a field without a default.
      const target = await topicWith(avroSchema(order({ ...own, note: ["null", "string"] })));
      expect(await terminal.tail(await imported(lines, target))).toEqual([expected]);
    }
  });
});

// `tail --json` of the release 05adf8c wrote these lines. The last one has a KEY_VALUE schema.
describe("the export of a release", () => {
  const all = readFileSync(new URL("released-decimals.jsonl", import.meta.url), "utf8")
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line));
  const orders = all.slice(0, -1);

  it.each([[orders], [all.slice(-1)]])("has the same bytes with and without its payloads (%#)", async (lines) => {
    const payloads = lines.map(({ base64 }) => base64);
    const topic = await imported([...lines, ...lines.map((line) => ({ ...line, base64: undefined }))]);
    expect(await payloadsOf(topic)).toEqual([...payloads, ...payloads]);
  });

  it.each([[orders], [all.slice(-1)]])("has the same bytes as a seed (%#)", async (lines) => {
    const topic = await terminal.topic();
    const folder = mkdtempSync(join(tmpdir(), "lines-"));
    const both = [...lines, ...lines.map((line) => ({ ...line, base64: undefined }))];
    writeFileSync(join(folder, "a.jsonl"), both.map((line) => JSON.stringify({ ...line, topic })).join("\n"));
    await terminal.cluster.seed(join(folder, "a.jsonl")).finally(() => rmSync(folder, { recursive: true }));
    expect(await payloadsOf(topic)).toEqual([...lines, ...lines].map(({ base64 }) => base64));
  });

  it("keeps its decimals if another field is edited", async () => {
    const topic = await imported(orders.map((line) => ({ ...line, value: { ...line.value, n: 9 } })));
    expect((await terminal.tail(topic)).map((text) => JSON.parse(text))).toMatchObject([
      { n: 9, price: "12.50", units: "16" },
      { n: 9, price: "46.88", units: "32" },
      { n: 9, price: "2.55", units: null },
    ]);
  });

  it("rejects a decimal that could be misread", async () => {
    const [first] = orders;
    const topic = await imported([first]);
    await expect(imported([{ ...first, value: { ...first.value, price: "13.50" } }])).rejects.toThrow(
      "earlier version",
    );
    const bare = { ...first, schema: undefined, base64: undefined };
    await expect(imported([{ ...bare, value: { ...first.value, price: "1250" } }], topic)).rejects.toThrow(
      "can be a number, or hexadecimal",
    );
    expect(await payloadsOf(await imported([bare], topic))).toEqual([first.base64, first.base64]);
  });
});

it("keeps the digits of a number in a union that has a decimal beside a double", async () => {
  const schema = avroSchema(order({ v: ["null", "double", decimal(30, 2)] }));
  const topic = await topicWith(schema, ['{"v":1234567890123456789.01}', '{"v":0.1}']);
  expect(await terminal.tail(topic)).toEqual(['{"v":"1234567890123456789.01"}', '{"v":0.1}']);
});

it("orders a float as it was written, and a long that names its branch", async () => {
  const schema = avroSchema(order({ f: "float", v: ["long", "string"] }));
  const topic = await topicWith(schema, ['{"f":0.1,"v":9007199254740993}']);
  await expectMatches(topic, {
    "value.f > 0.1": false,
    "value.f <= 0.1": true,
    "value.f = 0.1": true,
    "value.v > 5": true,
    "value.v = 9007199254740992": false,
  });
});

it.each(["00f", "0xcafe", "00 ff"])("does not take the mistyped bytes %s for standard JSON", async (b) => {
  const topic = await topicWith(avroSchema(order({ a: "bytes", b: "bytes" })));
  expect(await terminal.send(topic, [JSON.stringify({ a: "cafe", b })])).toBe(1);
  expect(terminal.errors.at(-1)).toContain("b must be of type bytes");
});

it("does not take a large number for a Protobuf string", async () => {
  const { root } = protobuf.parse('syntax = "proto3"; message O { string t = 1; uint64 n = 2; double d = 3; }');
  const value = '{"t":"","n":12345678901234567890,"d":100000000000000000000}';
  const topic = await topicWith(fromProtobufjs(root.lookupType("O")), [value]);
  expect(await terminal.tail(topic)).toEqual(['{"t":"","n":"12345678901234567890","d":100000000000000000000}']);
  expect(await terminal.send(topic, ['{"t":12345678901234567890}'])).toBe(1);
});

it("keeps the digits of a number in a union that has a decimal beside a float", async () => {
  const topic = await topicWith(avroSchema(order({ v: ["float", decimal(20, 2)] })), ['{"v":1234567.89}']);
  expect(await terminal.tail(topic)).toEqual(['{"v":"1234567.89"}']);
});

it.each([
  '{"p":"12.50\\r"}',
  '{"p":"12.50\\n"}',
  '{"p":"\\u00a0"}',
  '{"p":"1,5","n":{"string":"x"}}',
  '{"p":"N/A","n":{"string":"x"}}',
])("does not take the mistyped decimal in %s for bytes", async (value) => {
  const topic = await topicWith(avroSchema(order({ p: decimal(18, 2), n: ["null", "string"] })));
  expect(await terminal.send(topic, [value])).toBe(1);
  expect(terminal.errors.at(-1)).toMatch(/schema: p (is|must)/);
});

it.each([
  [avroSchema(order({ n: "long" })), '{"n":4503599627370497.5}', "n must be of type long"],
  [timestampSchema(), "2026-11-30T10:00:00.123456Z", "more precise"],
  [jsonSchema({ definition: order({ at: MILLIS }) }), '{"at":"soon"}', "at must be"],
])("rejects a value that its type cannot hold (%#)", async (schema, value, error) => {
  expect(await terminal.send(await topicWith(schema), [value])).toBe(1);
  expect(terminal.errors.at(-1)).toContain(error);
});

it("compares a JSON decimal in quotation marks as a number, although it is valid base64", async () => {
  const topic = await topicWith(jsonSchema({ definition: order({ a: decimal(9, 2) }) }), ['{"a":"1250"}']);
  await expectMatches(topic, { "value.a = 1250": true, "value.a < 0": false });
});
