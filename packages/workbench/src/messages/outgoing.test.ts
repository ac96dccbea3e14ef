import type { StoredSchema } from "@pulsewire/client/admin";
import { avroSchema } from "@pulsewire/client/avro";
import { expect, test } from "vitest";
import { entriesUpTo } from "../topics/positions.ts";
import { avroFormat } from "./avro-format.ts";
import { editableText, encodeText } from "./outgoing.ts";
import { guessed, jsonOf } from "./seen-message.ts";

const DEFINITION = {
  type: "record",
  name: "Order",
  fields: [
    { name: "id", type: "string" },
    { name: "count", type: "long" },
    { name: "price", type: ["null", "double", "string"] },
    { name: "tags", type: { type: "array", items: "string" }, default: [] },
    { name: "sizes", type: { type: "map", values: "float" } },
    { name: "state", type: { type: "enum", name: "State", symbols: ["NEW", "PAID"] } },
    { name: "hash", type: { type: "fixed", name: "Hash", size: 2 } },
  ],
};

const order = { id: "ü", count: -(2 ** 40), price: 0.5, tags: ["a"], sizes: { x: 1.5 }, state: "PAID", hash: "00ff" };

const schemaOf = (type: string, data = ""): StoredSchema => ({ version: 0, type, timestamp: 0, data, properties: {} });

test("encodes values that the client decodes", async () => {
  const data = await encodeText(schemaOf("AVRO", JSON.stringify(DEFINITION)), JSON.stringify(order));
  const decoded = avroSchema<Record<string, unknown>>(DEFINITION, { longs: "number" }).decode(data);
  expect({ ...decoded, hash: [...(decoded.hash as Uint8Array)] }).toEqual({ ...order, hash: [0, 255] });
});

test("sends the same bytes again for the text of a decoded value", async () => {
  const definition = JSON.stringify({ type: "array", items: ["string", "long", "bytes", "double"] });
  const text = '["ff",{"bytes":"ff"},{"long":"9007199254740993"},{"double":"NaN"},{"double":1},1]';
  const data = await encodeText(schemaOf("AVRO", definition), text);
  const info = { name: "", type: "AVRO", schema: new TextEncoder().encode(definition), properties: {} } as const;
  expect(jsonOf(avroFormat.reader(info).decode(data))).toBe(text);
});

test("keeps every digit of JSON that is edited", () => {
  const data = new TextEncoder().encode('{"id":9007199254740993}');
  expect(editableText({ data, content: guessed(data), schema: undefined })).toBe('{\n  "id": 9007199254740993\n}');
});

test("encodes texts as the schema of the topic requires", async () => {
  expect(await encodeText(null, "ü")).toEqual(new TextEncoder().encode("ü"));
  expect(await encodeText(schemaOf("INT32"), "258")).toEqual(Uint8Array.of(0, 0, 1, 2));
  expect(await encodeText(schemaOf("INT64"), "1")).toHaveLength(8);
  await expect(encodeText(schemaOf("INT32"), "many")).rejects.toThrow("not a number");
  expect(await encodeText(schemaOf("BOOLEAN"), "true")).toEqual(Uint8Array.of(1));
  await expect(encodeText(schemaOf("BOOLEAN"), "yes")).rejects.toThrow("neither true nor false");
  await expect(encodeText(schemaOf("JSON"), "{")).rejects.toThrow(/JSON/);
  await expect(encodeText(schemaOf("KEY_VALUE"), "{}")).rejects.toThrow("only resend");
});

test("counts the entries up to a position across ledgers", () => {
  const sizes = [
    { ledgerId: 3, entries: 10 },
    { ledgerId: 5, entries: 4 },
  ];
  const counts = ["-1:-1", "3:-1", "3:4", "4:0", "5:1", "5:99"].map((text) => {
    const [ledgerId = 0, entryId = 0] = text.split(":").map(Number);
    return entriesUpTo(sizes, { ledgerId, entryId });
  });
  expect(counts).toEqual([0, 0, 5, 10, 12, 14]);
});
