import { describe, expect, it } from "vitest";
import { avroFormat, avroSchema } from "./index.ts";

interface Order {
  id: string;
  big: bigint;
  raw: Uint8Array | null;
  tags: string[];
}

const DEFINITION = {
  type: "record",
  name: "Order",
  fields: [
    { name: "id", type: "string" },
    { name: "big", type: "long" },
    { name: "raw", type: ["null", "bytes"], default: null },
    { name: "tags", type: { type: "array", items: "string" } },
  ],
};

const VALUE: Order = { id: "x", big: -(2n ** 62n), raw: Uint8Array.of(1, 2), tags: ["a", "é"] };

describe("an AVRO schema", () => {
  it("encodes and decodes values with exact 64-bit numbers and bytes", () => {
    const schema = avroSchema<Order>(DEFINITION);
    const decoded = schema.decode(schema.encode(VALUE) as Uint8Array);
    expect({ ...decoded, raw: [...(decoded.raw ?? [])] }).toEqual({ ...VALUE, raw: [1, 2] });
  });

  it.each([2, 200])("neither changes its payload nor shares %i bytes with it", (length) => {
    const schema = avroSchema<Order>(DEFINITION);
    const payload = schema.encode({ ...VALUE, raw: new Uint8Array(length).fill(7) }) as Uint8Array;
    const before = [...payload];
    schema.decode(payload).raw?.fill(0);
    expect([...payload]).toEqual(before);
  });

  it("writes Avro's binary format", () => {
    const schema = avroSchema<Order>(DEFINITION);
    const bytes = schema.encode({ id: "x", big: 3n, raw: null, tags: [] });
    expect([...(bytes as Uint8Array)]).toEqual([2, 120, 6, 0, 0]);
  });

  it("rejects an invalid value with the name of the field", () => {
    const schema = avroSchema<{ id: string }>({ type: "record", name: "R", fields: [{ name: "id", type: "string" }] });
    expect(() => schema.encode({ id: 5 as unknown as string })).toThrow('id must be "string", not number');
  });

  it("fills in defaults for fields that an older version lacks", () => {
    const older = avroSchema<{ id: string }>({
      type: "record",
      name: "Order",
      fields: [{ name: "id", type: "string" }],
    });
    const newer = avroSchema<{ id: string; n: bigint }>({
      type: "record",
      name: "Order",
      fields: [
        { name: "id", type: "string" },
        { name: "n", type: "long", default: 7 },
      ],
    });
    const reader = newer.readerFor?.(older.info);
    expect(reader?.decode(older.encode({ id: "a" }) as Uint8Array)).toEqual({ id: "a", n: 7n });
  });

  it("writes data that can be read with the registered schema alone", () => {
    const schema = avroSchema<Order>(DEFINITION);
    const reader = avroFormat().reader(schema.info as NonNullable<typeof schema.info>);
    expect(reader.decode(schema.encode(VALUE) as Uint8Array)).toMatchObject({ id: "x", big: -(2n ** 62n) });
  });
});

it("reads a renamed record of a union by its fields, but never as the record of another branch", () => {
  const record = (name, field) => ({ type: "record", name, fields: [{ name: field, type: "string", default: "" }] });
  const payment = (...branches) => avroSchema({ type: "record", name: "P", fields: [{ name: "by", type: branches }] });
  const writer = payment(
    record("Card", "last4"),
    record("Bank", "iban"),
    record("Voucher", "iban"),
    record("Cash", "till"),
  );
  const reader = payment(record("Bank", "iban"), record("CreditCard", "last4")).readerFor(writer.info);
  const read = (by) => reader.decode(writer.encode({ by })).by;
  expect(read({ Card: { last4: "1234" } })).toMatchObject({ CreditCard: { last4: "1234" } });
  expect(() => read({ Voucher: { iban: "x" } })).toThrow('was written as "Voucher"');
  expect(() => read({ Cash: { till: "x" } })).toThrow('was written as "Cash"');
});
