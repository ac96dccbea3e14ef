import { JsonConversion, parseValue, plainJson, valueText } from "@pulsewire/schemas";
import avro from "avsc";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { definedType } from "../schema/definition.ts";
import { jsonSchema } from "../schema/json-schema.ts";
import { avroFormat, avroSchema } from "./index.ts";

const runs = (long: number, quick: number): number => (import.meta.env.MODE === "long" ? long : quick);

/** A type, and values that fit it. */
type Sample = [type: unknown, values: fc.Arbitrary<unknown>];

const text = fc.oneof(fc.string(), fc.string({ unit: "binary", maxLength: 80 }));
const SCALARS: Sample[] = [
  ["boolean", fc.boolean()],
  ["int", fc.integer()],
  ["long", fc.bigInt(-(2n ** 63n), 2n ** 63n - 1n)],
  ["long", fc.tuple(fc.integer(), fc.nat(32)).map(([n, shift]) => BigInt(n) << BigInt(shift))],
  ["float", fc.float({ noNaN: true, noDefaultInfinity: true })],
  ["double", fc.double({ noNaN: true, noDefaultInfinity: true })],
  ["string", text],
  ["bytes", fc.uint8Array().map((bytes) => Buffer.from(bytes))],
];

let records = 0;
const recordOf = (fields: Sample[]): Sample => [
  { type: "record", name: `R${records++}`, fields: fields.map(([type], i) => ({ name: `f${i}`, type })) },
  fc.record(Object.fromEntries(fields.map(([, values], i) => [`f${i}`, values]))),
];

function samples(depth: number): fc.Arbitrary<Sample> {
  if (depth === 0) return fc.constantFrom(...SCALARS);
  const inner = samples(depth - 1);
  const key = text.filter((name) => name !== "__proto__");
  return fc.oneof(
    inner,
    inner.map(([items, values]): Sample => [{ type: "array", items }, fc.array(values, { maxLength: 3 })]),
    inner.map(([type, values]): Sample => [{ type: "map", values: type }, fc.dictionary(key, values, { maxKeys: 3 })]),
    inner.map(([type, values]): Sample => [Array.isArray(type) ? type : ["null", type], fc.option(values)]),
    fc.array(inner, { maxLength: 4 }).map(recordOf),
  );
}

const cases = fc
  .array(samples(3), { maxLength: 4 })
  .map(recordOf)
  .chain(([type, values]) => values.map((value) => ({ definition: type as object, value })));

/** avsc with the exact longs that its documentation describes. */
const long = avro.types.LongType.__with({
  fromBuffer: (buffer: Buffer) => buffer.readBigInt64LE(),
  toBuffer: (value: bigint) => Buffer.from(BigInt64Array.of(value).buffer),
  fromJSON: BigInt,
  toJSON: Number,
  isValid: (value: unknown) => typeof value === "bigint",
  compare: () => 0,
});

const shown = (value: unknown): string =>
  JSON.stringify(value, function (this: Record<string, unknown>, key) {
    const part = this[key];
    if (part instanceof Uint8Array) return [...part];
    return typeof part === "bigint" ? `${part}n` : Object.is(part, -0) ? "-0" : part;
  });

it("writes the bytes of bare avsc, and reads every value back in Avro and JSON", async () => {
  await fc.assert(
    fc.property(cases, ({ definition, value }) => {
      const schema = avroSchema<unknown>(definition);
      const data = schema.encode(value) as Uint8Array;
      expect(data).toEqual(avro.Type.forSchema(definition as never, { registry: { long } as never }).toBuffer(value));
      const resolving = avroSchema({ ...definition, doc: "The reader." }).readerFor?.(schema.info);
      for (const reader of [schema, resolving, avroFormat().reader(schema.info as never)]) {
        expect(shown(reader?.decode(data))).toBe(shown(value));
      }
      const json = jsonSchema({ definition });
      expect(shown(json.decode(json.encode(value) as Uint8Array))).toBe(shown(value));
    }),
    { seed: 1, numRuns: runs(150, 30) },
  );
});

it("rejects every truncated payload, and reads a damaged one as avsc does or not at all", async () => {
  const damage = fc.oneof(fc.uint8Array({ maxLength: 4 }), fc.constant([254, 255, 255, 255, 15]));
  await fc.assert(
    fc.property(cases, fc.nat(), damage, ({ definition, value }, place, bytes) => {
      const schema = avroSchema(definition);
      const data = schema.encode(value);
      fc.pre(data.length > 0);
      const start = data.subarray(0, place % data.length);
      expect(() => schema.decode(start)).toThrow("truncated");
      const damaged = Buffer.from([...start, ...bytes, ...data.subarray(start.length + bytes.length)]);
      let read: unknown;
      try {
        read = schema.decode(damaged);
      } catch (error) {
        expect(error.message).toMatch(/truncated|more (items|bytes|than)|UTF-8|selects option/);
        return;
      }
      expect(shown(read)).toBe(shown(avro.Type.forSchema(definition, { registry: { long } }).fromBuffer(damaged)));
    }),
    { seed: 1, numRuns: runs(1000, 20) },
  );
});

it("converts plain JSON values as the complete conversion does", async () => {
  let compared = 0;
  for (const [i, { definition, value: whole }] of (
    await fc.sample(cases, { seed: 1, numRuns: runs(1000, 40) })
  ).entries()) {
    const type = definedType(JSON.stringify(definition));
    const value = Object.fromEntries(
      Object.entries(whole)
        .reverse()
        .slice(i % 2),
    );
    const text = valueText(new JsonConversion("send").convert(type, value));
    for (const [direction, quick, exact] of [
      ["send", value, value],
      ["validated", value, value],
      ["receive", JSON.parse(text), parseValue(text)],
    ]) {
      const plain = plainJson(type, direction, "bigint", undefined)(quick, 0);
      if (plain === undefined) continue;
      const complete = new JsonConversion(direction).whole(type, exact);
      if (direction === "receive") expect(shown(plain)).toBe(shown(complete));
      else expect(JSON.stringify(plain)).toBe(valueText(complete));
      compared++;
    }
  }
  expect(compared).toBeGreaterThan(runs(500, 20));
});
