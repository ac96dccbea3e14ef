import { expect, test } from "vitest";
import { field, parse, record } from "./definition-fixture.ts";
import { encodeAvroJson } from "./standard-json.ts";
import { decodeAvro, jsonForm } from "./written-notation.ts";

const decimal = (precision: number): object => ({ type: "bytes", logicalType: "decimal", precision, scale: 2 });
const ORDER = parse(
  record(
    "com.acme.Order",
    field("note", ["null", "string"]),
    field("to", ["null", record("Address", field("city", "string"))]),
    field("either", ["null", "int", "bytes"]),
    field("blob", "bytes", { default: "" }),
    field("price", decimal(9), { default: "\u0000" }),
    field("total", decimal(38), { default: "\u0000" }),
  ),
);

const sent = (value: object): unknown =>
  JSON.parse(JSON.stringify(decodeAvro(ORDER, encodeAvroJson(ORDER, JSON.stringify(value))), (_, v) => jsonForm(v)));

test.each([
  [
    { note: { string: "a" }, to: { "com.acme.Address": { city: "x" } } },
    { note: "a", to: { city: "x" } },
  ],
  [{ blob: "\u00ff\u0000" }, { blob: "ff00" }],
  [{ price: "\u0004\u00e2" }, { price: "12.50" }],
  [{ note: { string: "a" }, price: "N " }, { price: "200.00" }],
  [
    { note: { string: "a" }, price: "12.50", total: 20 },
    { price: "12.50", total: "20.00" },
  ],
])("accepts the standard form %j", (value, expected) => {
  expect(sent(value)).toMatchObject(expected);
});

test.each([
  [{}, "cafe"],
  [{ either: { bytes: "ff" } }, "cafe"],
  [{ note: { string: "a" }, to: { city: "x" } }, "cafe"],
  [{ note: { string: "a" } }, "63616665"],
  [{ either: { bytes: "\u00ff" } }, "63616665"],
  [{ price: "\u0004\u00e2" }, "63616665"],
])("reads cafe beside %j as the bytes %s", (others, blob) => {
  expect(sent({ ...others, blob: "cafe" })).toMatchObject({ blob });
});

test.each([
  [{ note: { string: "a" }, price: "20" }, 'price is "20", which Avro\'s standard JSON reads as the bytes of 128.48'],
  [{ note: { string: "a" }, total: "12.50" }, "Write 12.50 or"],
  [{ note: { string: "a" }, price: "12.505" }, "price must be a number"],
  [{ note: { string: "a" }, to: { "com.acme.Address": { city: 1 } } }, "to.city must be of type string"],
  [{ note: { int: 1 } }, "note must be of type string"],
  [{ note: "a", blob: "xyz" }, "blob must be of type bytes"],
  [{ blob: "€" }, "blob must be of type bytes"],
])("rejects %j", (value, message) => {
  expect(() => sent(value)).toThrow(message);
});
