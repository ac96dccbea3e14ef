import { parseValue, valueText } from "@pulsewire/schemas";
import { describe, expect, it } from "vitest";
import { autoConsumeSchema, autoProduceSchema } from "./auto-schemas.ts";
import { jsonSchema } from "./json-schema.ts";

const MAX = 2n ** 63n - 1n;
const utf8 = (text: string): Uint8Array => new TextEncoder().encode(text);
const record = (name: string, fields: Record<string, unknown>): object => ({
  type: "record",
  name,
  fields: Object.entries(fields).map(([field, type]) => ({ name: field, type })),
});
const withField = (type: unknown, more: object = {}) =>
  jsonSchema<unknown>({ definition: { type: "record", name: "R", fields: [{ name: "a", type, ...more }] } });
const written = (type: unknown, a: unknown): string =>
  new TextDecoder().decode(withField(type).encode({ a }) ?? undefined);
const SUIT = { type: "enum", name: "Suit", symbols: ["RED", "BLACK"] };
const PETS = [record("Cat", { name: "string" }), record("Dog", { name: "string", chip: "long" })];

describe("exact JSON", () => {
  it.each<[string, unknown]>([
    ["9007199254740991", 9007199254740991],
    ["-9007199254740992", -9007199254740992n],
    ["[9223372036854775807,1e+300,0.12345678901234568]", [MAX, 1e300, 0.12345678901234568]],
    ['{"a":"\\" 9223372036854775807","b":18446744073709551615}', { a: '" 9223372036854775807', b: 2n ** 64n - 1n }],
    ["[1.152921504606847e+18,-0.0,123456789012345678901234567890]", [2 ** 60, -0, 123456789012345678901234567890n]],
  ])("reads and writes %s", (text, value) => {
    expect(parseValue(text)).toEqual(value);
    expect(valueText(value)).toBe(text);
  });

  it("reads a double that JavaScript wrote without an exponent as a number", () => {
    expect(parseValue("100000000000000000000")).toBe(1e20);
  });

  it("keeps a key named __proto__ as a property", () => {
    expect(Object.entries(parseValue(`{"__proto__":${MAX}}`) as object)).toEqual([["__proto__", MAX]]);
  });
});

describe("a JSON schema without a validator", () => {
  it.each<[unknown, unknown, string]>([
    ["long", MAX, `${MAX}`],
    [{ type: "long", logicalType: "timestamp-millis" }, 5n, "5"],
    [{ type: "map", values: ["null", "long"] }, { k: -MAX - 1n, n: null }, `{"k":${-MAX - 1n},"n":null}`],
    ["double", 2 ** 60, "1.152921504606847e+18"],
    ["bytes", Uint8Array.of(0, 255), '"AP8="'],
    [{ type: "fixed", name: "F", size: 1 }, Uint8Array.of(1), '"AQ=="'],
    [SUIT, "RED", '"RED"'],
    [["long", "double"], 1.5, "1.5"],
    [["double", "long"], MAX, `${MAX}`],
    [["long", "int"], 5, "5"],
    [PETS, { name: "Rex", chip: 1n }, '{"name":"Rex","chip":1}'],
    [PETS, { name: "Tom" }, '{"name":"Tom"}'],
  ])("writes and reads %j", (type, a, text) => {
    expect(written(type, a)).toBe(`{"a":${text}}`);
    expect(withField(type).decode(utf8(`{"a":${text}}`))).toEqual({ a });
  });

  it.each<[unknown, unknown, string]>([
    ["int", 2 ** 31, 'a must be "int", not number 2147483648'],
    ["long", MAX + 1n, 'a must be "long", not bigint 9223372036854775808'],
    ["long", 2 ** 60, "use a bigint beyond 2^53"],
    [["null", "double"], Number.NaN, 'a must be "double" and finite, not number NaN'],
    ["float", 1e39, 'a must be "float"'],
    ["string", undefined, "a is missing"],
    ["string", new Date(0), "not an instance of Date"],
    [{ type: "map", values: "int" }, new Map([["k", 1]]), 'a must be "map", not an instance of Map'],
    [{ type: "array", items: "int" }, new Set([1]), "not an instance of Set"],
    [{ type: "array", items: ["null", "int"] }, [1, undefined], 'a.1 must be "int", not undefined'],
    [{ ...SUIT, default: "RED" }, "GREEN", 'a must be "Suit", not string "GREEN"'],
    [PETS, { name: "Rex", chipp: 1n }, "a.chipp is not a field of the schema"],
    [["string", "bytes"], Uint8Array.of(1), "a would be read as another branch of its union"],
  ])("rejects a value that does not fit %j", (type, a, message) => {
    expect(() => written(type, a)).toThrow(message);
  });

  it("fills in defaults, and reads null, missing, renamed and unknown fields", () => {
    const fields = `{"name":"n","type":"long","default":${MAX}},{"name":"o","type":["null","string"],"aliases":["old"]}`;
    const schema = jsonSchema<object>({ definition: `{"type":"record","name":"R","fields":[${fields}]}` });
    expect(schema.encode({ o: null })).toEqual(utf8(`{"n":${MAX},"o":null}`));
    expect(schema.decode(utf8('{"newer":1}'))).toEqual({ n: MAX, o: null });
    expect(schema.decode(utf8('{"n":1,"old":"x"}'))).toEqual({ n: 1n, o: "x" });
    expect(() => schema.decode(utf8('{"n":null}'))).toThrow('n must be "long", not null');
  });

  it("reads the strings that Java writes for numbers that are not finite", () => {
    expect(withField("double").decode(utf8('{"a":"-Infinity"}'))).toEqual({ a: Number.NEGATIVE_INFINITY });
  });

  it("rejects an integer that a number cannot hold", () => {
    const numbers = jsonSchema({ definition: record("R", { a: "long" }), longs: "number" });
    expect(numbers.decode(utf8('{"a":5}'))).toEqual({ a: 5 });
    expect(() => numbers.decode(utf8(`{"a":${MAX}}`))).toThrow('a must be "long" within 2^53');
    expect(() => withField("double").decode(utf8(`{"a":${MAX}}`))).toThrow('a must be "double"');
  });

  it("keeps keys that every object inherits", () => {
    const map = JSON.parse('{"__proto__":1,"constructor":2}') as object;
    expect(written({ type: "map", values: "int" }, map)).toBe('{"a":{"__proto__":1,"constructor":2}}');
    expect(() => jsonSchema({ definition: record("R", { toString: "string" }) }).encode({})).toThrow(
      "toString is missing",
    );
  });

  it("decides nested unions of records without trying every combination", () => {
    const b = record("B", { next: ["null", "A", "B"], tag: "int" });
    const schema = withField([record("A", { next: ["null", "A", b], tag: "string" }), "B"]);
    const text = `{"a":${'{"next":'.repeat(40)}null${',"tag":1}'.repeat(40)}}`;
    expect(schema.encode(schema.decode(utf8(text)))).toEqual(utf8(text));
  });

  it("rejects a circular value and an invalid definition", () => {
    const circular: Record<string, unknown> = {};
    circular.a = circular;
    expect(() => withField("R").encode(circular)).toThrow("circular");
    expect(() => withField("Other")).toThrow(/^InvalidConfiguration: .*the type "Other" is not defined/);
  });
});

describe("automatic schemas on a JSON topic", () => {
  const { info } = jsonSchema({ definition: record("R", { big: "long", small: "long", real: ["null", "double"] }) });

  it("return safe integers and doubles as numbers, and larger integers as bigints", () => {
    const text = `{"big":${MAX},"small":5,"real":1152921504606847000,"other":[${MAX}]}`;
    const { nativeValue } = autoConsumeSchema().readerFor?.(info).decode(utf8(text)) ?? {};
    expect(nativeValue).toEqual({ big: MAX, small: 5, real: 2 ** 60, other: [MAX] });
  });

  it("send the bytes of a value that fits, and reject others with the path", () => {
    const producer = autoProduceSchema().bind?.(info);
    const data = utf8(`{ "big": ${MAX}, "small": 5 }`);
    expect(producer?.encode(data)).toBe(data);
    expect(() => producer?.encode(utf8(`{"big":${MAX + 1n},"small":5}`))).toThrow('big must be "long"');
  });

  it("accept any JSON if the topic has the JSON Schema of an old client", () => {
    const old = { name: "", type: "JSON", schema: utf8('{"type":"object"}'), properties: {} } as const;
    expect(autoProduceSchema().bind?.(old).encode(utf8("[1]"))).toEqual(utf8("[1]"));
  });
});

it("reads the number that Java writes for a decimal with every digit, and its bytes as bytes", () => {
  const type = ["null", { type: "bytes", logicalType: "decimal", precision: 9, scale: 2 }];
  const schema = jsonSchema({
    definition: { type: "record", name: "R", fields: [{ name: "a", type }] },
    dialect: "java",
  });
  const read = (json: string): unknown => schema.decode(new TextEncoder().encode(`{"a":${json}}`));
  expect(["19.90", "1234", '"AQ=="'].map(read)).toEqual([{ a: "19.90" }, { a: "1234" }, { a: Uint8Array.of(1) }]);
});
