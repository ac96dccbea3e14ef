import { SchemaType } from "@pulsewire/protocol";
import { expect, it } from "vitest";
import { schemaChanges } from "./schema-changes.ts";

const record = (name: string, ...fields: object[]) => ({ type: "record", name, fields });
const info = (definition: object, type: number = SchemaType.Avro) => ({
  type,
  data: new TextEncoder().encode(JSON.stringify(definition)),
  properties: {},
});

it("names the changes inside lists, optional records and enums, and ends in a recursive record", () => {
  const order = (line: object[], symbols: string[]) =>
    record(
      "Order",
      { name: "next", type: ["null", "Order"], default: null },
      { name: "lines", type: { type: "array", items: ["null", record("Line", ...line)] } },
      { name: "state", type: { type: "enum", name: "State", symbols } },
    );
  const before = order(
    [
      { name: "sku", type: "int" },
      { name: "old", type: "int" },
    ],
    ["A", "B"],
  );
  const after = order(
    [
      { name: "sku", type: ["null", "string"] },
      { name: "note", type: "string", default: "" },
    ],
    ["A"],
  );
  expect(schemaChanges(info(before), info(after)).sort()).toEqual([
    "+ lines[].note: string, optional",
    "- lines[].old: int, required",
    "~ lines[].sku: int, now null or string",
    "~ state: A | B, now A",
  ]);
});

it("follows an alias, and names another type of schema", () => {
  const before = info(record("Order", { name: "id", type: "int" }));
  expect(schemaChanges(before, info(record("Order", { name: "key", aliases: ["id"], type: "int" })))).toEqual([]);
  expect(schemaChanges(before, info({}, SchemaType.String))).toEqual(["~ the type: AVRO, now STRING"]);
});
