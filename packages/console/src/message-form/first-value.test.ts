import { type AvroType, decodeAvro, encodeAvro, jsonText, parseAvro } from "@pulsewire/schemas";
import { expect, test } from "vitest";
import { firstValue } from "./first-value.ts";

const record = (name: string, fields: object[]): object => ({ type: "record", name, fields });
const parse = (definition: object): AvroType => parseAvro(JSON.stringify(definition));

test("returns a value that the schema accepts", () => {
  const type = parse(
    record("Order", [
      { name: "id", type: "string" },
      { name: "quantity", type: "int", default: 1 },
      { name: "mark", type: "bytes", default: "\u00ff" },
      { name: "note", type: ["null", "string"] },
      { name: "state", type: { type: "enum", name: "State", symbols: ["NEW"] } },
      { name: "address", type: record("Address", [{ name: "city", type: "string" }]) },
      { name: "billing", type: "Address" },
      { name: "next", type: ["null", "Order"] },
    ]),
  );
  const value = firstValue(type);
  expect(jsonText(value)).toBe(
    '{"id":"","quantity":1,"mark":"ff","note":null,"state":"NEW","address":{"city":""},"billing":{"city":""},"next":null}',
  );
  expect(decodeAvro(type, encodeAvro(type, value))).toMatchObject({ quantity: 1, mark: Uint8Array.of(255) });
});

test("starts a logical type with its text", () => {
  const types = [
    { type: "bytes", logicalType: "decimal", precision: 9, scale: 2 },
    { type: "int", logicalType: "date" },
    { type: "string", logicalType: "uuid" },
  ];
  expect(types.map((type) => firstValue(parse(type)))).toEqual([
    "0.00",
    "1970-01-01",
    "00000000-0000-0000-0000-000000000000",
  ]);
});

test("ends for a type that always contains itself, and for a huge one", () => {
  expect(firstValue(parse(record("R", [{ name: "r", type: "R" }])))).toEqual({ r: null });
  expect(firstValue(parse({ type: "fixed", name: "F", size: 2_000_000_000 }))).toBeNull();
});
