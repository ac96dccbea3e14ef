import { expect, test } from "vitest";
import { field, parse, record } from "./definition-fixture.ts";
import { encodeAvroJson } from "./standard-json.ts";
import { decodeAvro, jsonForm } from "./written-notation.ts";

const logical = (type: string, logicalType: string): object => ({ type, logicalType });
const decimal = (precision: number, scale: number): object => ({ ...logical("bytes", "decimal"), precision, scale });
const PRICE = decimal(9, 2);
const DATE = logical("int", "date");
const MILLIS = logical("long", "timestamp-millis");
const UUID = logical("string", "uuid");
const BINARY_UUID = { ...logical("fixed", "uuid"), name: "Id", size: 16 };
const ID = "123e4567-e89b-12d3-a456-426614174000";

const stored = (definition: unknown, json: string): string => encodeAvroJson(parse(definition), json).toHex();
const shown = (definition: unknown, hex: string): string =>
  JSON.stringify(decodeAvro(parse(definition), Uint8Array.fromHex(hex)), (_, part) => jsonForm(part));

test.each([
  ["20", "0407d0"],
  ['"20"', "0407d0"],
  ["12.50", "0404e2"],
  ['"12.5"', "0404e2"],
  ["1.25e1", "0404e2"],
  ["-0.01", "02ff"],
  ["1.28", "040080"],
])("stores the price %s", (json, hex) => {
  expect(stored(PRICE, json)).toBe(hex);
});

test.each<[unknown, string, string]>([
  [decimal(32, 2), "123456789012345678901234567890.12", '"123456789012345678901234567890.12"'],
  [{ ...decimal(9, 2), type: "fixed", name: "F", size: 4 }, "-20", '"-20.00"'],
  [DATE, "20454", '"2026-01-01"'],
  [MILLIS, '"2026-01-01T01:00:00.5+01:00"', '"2026-01-01T00:00:00.5Z"'],
  [MILLIS, "-1", '"1969-12-31T23:59:59.999Z"'],
  [MILLIS, '"9223372036854775807"', '"+292278994-08-17T07:12:55.807Z"'],
  [logical("long", "timestamp-nanos"), "1767225600000000001", '"2026-01-01T00:00:00.000000001Z"'],
  [logical("long", "local-timestamp-micros"), '"2026-01-01T10:15"', '"2026-01-01T10:15:00"'],
  [logical("int", "time-millis"), "1500", '"00:00:01.5"'],
  [BINARY_UUID, `"${ID.replaceAll("-", "")}"`, `"${ID}"`],
  [{ type: "map", values: { type: "array", items: ["null", PRICE] } }, '{"a":[1,null]}', '{"a":["1.00",null]}'],
  [record("R", field("p", PRICE, { default: "\u0004\u00e2" })), "{}", '{"p":"12.50"}'],
  [record("R", field("id", UUID, { default: "" })), "{}", '{"id":{"raw":""}}'],
  [[PRICE, "double"], "12.5", "12.5"],
  [[PRICE, "double"], '"12.5"', '"12.50"'],
  [[decimal(9, 0), "long"], '{"bytes":12}', '{"bytes":"12"}'],
  [[DATE, "string"], '"2026-01-01"', '"2026-01-01"'],
  [[DATE, "string"], "20454", '{"int":"2026-01-01"}'],
  [[record("A", field("a", PRICE)), record("B", field("a", "double"))], '{"a":1.5}', '{"a":1.5}'],
  [[record("A", field("a", PRICE)), record("B", field("a", "double"))], '{"a":"1.5"}', '{"a":"1.50"}'],
])("%j takes %s and shows it as %s", (definition, json, expected) => {
  const hex = stored(definition, json);
  expect(shown(definition, hex)).toBe(expected);
  expect(stored(definition, expected)).toBe(hex);
});

test.each<[unknown, string, string]>([
  [logical("int", "time-millis"), "01", "-1"],
  [UUID, "0278", '{"raw":"x"}'],
  [PRICE, "00", '{"raw":""}'],
  [decimal(2, 1), "0404e2", '{"raw":"04e2"}'],
  [[UUID, { type: "map", values: "string" }], "000278", '{"string":{"raw":"x"}}'],
  [decimal(2, 3), "0404e2", '"04e2"'],
])("%j shows the invalid value %s as %s, and takes it back", (definition, hex, json) => {
  expect(shown(definition, hex)).toBe(json);
  expect(stored(definition, json)).toBe(hex);
});

test.each<[unknown, string]>([
  ...["12.505", '"12.505"', "10000000", '"12,50"', '"abc"', '"£12"', '""', '"04e2"', '"0100"', "true"].map(
    (json): [unknown, string] => [PRICE, json],
  ),
  [decimal(38, 2), '"12.505"'],
  [decimal(38, 2), "0.1000000000000000000001"],
  [DATE, '"2026-02-30"'],
  [MILLIS, '"2026-01-01T00:00:00"'],
  [MILLIS, '"2026-01-01T00:00:00.0001Z"'],
  [logical("long", "local-timestamp-millis"), '"2026-01-01T00:00:00Z"'],
  [logical("int", "time-millis"), '"25:00:00"'],
  [UUID, '"order-7"'],
  [BINARY_UUID, '"not-a-valid-uuid"'],
])("%j rejects %s with its field", (type, json) => {
  const definition = record("R", field("lines", { type: "array", items: ["null", type] }));
  expect(() => stored(definition, `{"lines":[${json}]}`)).toThrow(/^lines\[0\] must be a/);
});
