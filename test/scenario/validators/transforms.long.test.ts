import { jsonSchema, type StandardValidator } from "@pulsewire/client";
import { type } from "arktype";
import * as E4 from "effect/Schema";
import * as E3 from "effect3/Schema";
import * as v from "valibot";
import { describe, expect, it } from "vitest";
import { z } from "zod";
import { z as z3 } from "zod/v3";
import { ANY_INPUT, LIBRARIES } from "./libraries.ts";
import { Secret } from "./model.ts";

const payloadOf = (validator: StandardValidator, value: unknown): unknown =>
  JSON.parse(new TextDecoder().decode(jsonSchema(validator, ANY_INPUT).encode(value)!));

describe.each(LIBRARIES)("$name", ({ render }) => {
  const validator = render({
    kind: "object",
    fields: [{ name: "a", model: { kind: "escaped" }, presence: "required" }],
  });

  it("writes the result of a transform that reads back unchanged", () => {
    expect(payloadOf(validator, { a: "a%20b" })).toEqual({ a: "a b" });
  });

  it("writes the input of a transform that changes its own result, or throws on it", () => {
    for (const a of ["%2541", "5%25"]) expect(payloadOf(validator, { a })).toEqual({ a });
  });

  it("reports the exception of a transform", () => {
    expect(() => payloadOf(validator, { a: "%" })).toThrow("URI malformed");
    expect(() => jsonSchema(validator).decode(Buffer.from('{"a":"%"}'))).toThrow("URI malformed");
  });
});

it("leaves no rejected promise if several transforms of zod 3 throw", () => {
  const text = z3.string().transform(decodeURIComponent);
  expect(() => payloadOf(z3.object({ a: text, b: text }), { a: "%", b: "%" })).toThrow("URI malformed");
});

it("keeps the keys that a hidden transform moves into a secret", () => {
  const validator = z.any().transform(({ code }) => ({ secret: new Secret(code) }));
  expect(payloadOf(validator, { code: "481516" })).toEqual({ code: "481516" });
});

it("calls a transform again only with its result, and writes no stripped key", () => {
  const seen: string[] = [];
  const validator = z.object({ a: z.string().transform((text) => `${seen.push(text)}`) });
  expect([payloadOf(validator, { a: "x", secret: 1 }), seen]).toEqual([{ a: "x" }, ["x", "1"]]);
});

it.each([E3.standardSchemaV1(E3.Redacted(E3.String)), E4.toStandardSchemaV1(E4.RedactedFromValue(E4.String))])(
  "writes the content of Effect's secrets (%#)",
  (validator) => expect(payloadOf(validator, "481516")).toBe("481516"),
);

let count = 0;
it.each([
  z.string().transform((text) => text + count++),
  z.string().transform((text) => () => text),
  z.preprocess((text) => (text as string).split(","), z.any()),
  z.preprocess((text) => `${text}${count++}`, z.string()),
])("writes a computed default beside a result that cannot be read back (%#)", (a) => {
  const validator = z.object({ a, id: z.number().default(() => count++) });
  expect(payloadOf(validator, { a: "x", secret: 1 })).toEqual({ a: "x", id: expect.any(Number) });
});

it("writes the value that a transform computes for a missing field", () => {
  const id = z
    .number()
    .optional()
    .transform((given) => given ?? count++);
  expect(payloadOf(z.object({ id }), {})).toEqual({ id: expect.any(Number) });
});

it("sends an instance only if its JSON has its content", () => {
  class Id extends Secret {
    override toJSON(): string {
      return String(this.content);
    }
  }
  const either = (type: typeof Secret) =>
    z.object({ a: z.union([z.instanceof(type), z.string().transform((text) => new type(text))]) });
  expect(payloadOf(either(Id), { a: new Id("7") })).toEqual({ a: "7" });
  expect(() => payloadOf(either(Secret), { a: new Secret("7") })).toThrow("a would be received as another value");
});

it("names the versions and the wrapper that have the standard interface", () => {
  for (const old of [{ _def: {}, parse: String }, E3.String])
    expect(() => jsonSchema(old as never)).toThrow(/zod 3\.24.*valibot 1.*standardSchemaV1/);
});

const same = <T>(value: T): T => value;
const nextId = (): string => `id${count++}`;
const sorted = <T extends { k: number }>(items: readonly T[]): T[] => items.toSorted((a, b) => a.k - b.k);

function expectStoredDefaults(validator: StandardValidator, value: unknown): void {
  const schema = jsonSchema(validator, ANY_INPUT);
  const payload = schema.encode(value)!;
  expect(schema.decode(payload)).toEqual(schema.decode(payload));
}

describe.each([
  ["zod 4", z],
  ["zod 3", z3 as unknown as typeof z],
])("%s", (_, Z) => {
  const text = Z.string();
  const record = Z.object({ a: text });

  it("writes the result for an instance without JSON", () => {
    class Id {
      toString(): string {
        return "7";
      }
    }
    for (const validator of [
      Z.object({ a: Z.union([text, Z.instanceof(Id)]).transform(String) }),
      Z.object({ a: Z.any() }).transform(({ a }) => ({ a: String(a) })),
      Z.object({ a: Z.any(), id: text.default(nextId) }).transform(({ a, id }) => ({ a: String(a), id })),
    ])
      expect(payloadOf(validator, { a: new Id() })).toMatchObject({ a: "7" });
  });

  it.each([
    Z.preprocess(same, record).transform(same),
    Z.preprocess(same, record).transform(({ a }) => new Secret(a)),
    Z.object({}).passthrough().pipe(record),
    Z.record(text, Z.unknown()).pipe(record),
    Z.record(text, Z.unknown()).pipe(record.transform(same)),
    Z.record(text, text).pipe(record.transform(same)),
    Z.union([record, Z.object({ b: text, secret: text })]).transform(same),
    Z.union([record, record.extend({ secret: text })]).transform(same),
  ])("writes no stripped key (%#)", (validator) => {
    expect(payloadOf(validator, { a: "x", secret: "s" })).toEqual({ a: "x" });
  });

  it("stores the defaults of what a transform sorts, filters or wraps", () => {
    const items = Z.array(Z.object({ k: Z.number(), id: text.default(nextId) }));
    for (const a of [
      items.transform(sorted),
      items.transform((all) => all.slice(1)),
      items.transform((all) => new Secret(all)),
    ])
      for (const validator of [
        Z.object({ a }),
        Z.object({ a, id: text.default(nextId) }),
        Z.object({ a }).transform(same),
      ])
        expectStoredDefaults(validator, { a: [{ k: 2 }, { k: 1 }] });
  });

  it.each([
    text.trim().toLowerCase(),
    text
      .trim()
      .toLowerCase()
      .transform((part) => `${part}!`),
    text.max(1).catch("x").transform(same),
    text
      .trim()
      .toLowerCase()
      .or(Z.literal("").transform(() => null)),
  ])("writes a cleaned value beside and under a transform (%#)", (a) => {
    for (const validator of [Z.object({ a }), Z.object({ a }).transform(same)])
      expect(payloadOf(validator, { a: " X " })).toEqual({ a: "x" });
  });

  it("keeps both sides of an intersection with a transform", () => {
    const validator = Z.object({ a: text.trim() })
      .transform(same)
      .and(Z.object({ b: text.optional() }));
    expect(payloadOf(validator, { a: "x", b: "y", secret: "s" })).toEqual({ a: "x", b: "y" });
  });

  it("names an asynchronous transform", () => {
    expect(() => payloadOf(Z.object({ a: text.transform(async (a) => a) }), { a: "x" })).toThrow(
      "validator is asynchronous",
    );
  });
});

it.each([
  z.object({ a: z.string() }).pipe(z.object({ a: z.string().trim() })),
  v.object({ a: v.pipe(v.string(), v.trim(), v.picklist(["x"])) }),
  v.object({
    a: v.pipe(
      v.string(),
      v.trim(),
      v.transform((a) => `${a}!`),
    ),
  }),
  v.pipe(v.object({ a: v.pipe(v.string(), v.trim()) }), v.transform(same)),
])("cleans a value in a pipe (%#)", (validator) => expect(payloadOf(validator, { a: " x" })).toEqual({ a: "x" }));

it("writes no key that arktype's `to` deletes", () => {
  const validator = type({ a: "string" }).to({ "+": "delete", a: "string" });
  for (const one of [validator, validator.pipe(same)])
    expect(payloadOf(one, { a: "x", secret: "s" })).toEqual({ a: "x" });
});

it("stores the defaults under a transform of valibot, arktype and Effect", () => {
  class Item extends E3.Class<Item>("Item")({ k: E3.Number, id: E3.optionalWith(E3.String, { default: nextId }) }) {
    toJSON(): object {
      return { ...this };
    }
  }
  for (const validator of [
    v.pipe(
      v.array(v.object({ k: v.number(), id: v.optional(v.string(), nextId) })),
      v.transform((all) => sorted(all)),
    ),
    type({ k: "number", id: ["string", "=", nextId] })
      .array()
      .pipe((all) => sorted(all)),
    E3.standardSchemaV1(E3.transform(E3.Array(E3.Struct(Item.fields)), E3.Any, { decode: sorted, encode: same })),
    E3.standardSchemaV1(E3.Array(Item)),
  ])
    expectStoredDefaults(validator, [{ k: 2 }, { k: 1 }]);
});

function nextDay(date) {
  date.setUTCDate(date.getUTCDate() + 1);
  return date;
}
const inCents = (price) => Object.assign(price, { n: price.n * 100 });
function circular() {
  const row = { id: 1 };
  return Object.assign(row, { self: row });
}

it.each([
  [
    "a date that zod's transform changes",
    z.object({ a: z.date().transform(nextDay) }),
    new Date(0),
    new Date(86_400_000),
  ],
  [
    "a date that valibot's transform changes",
    v.object({ a: v.pipe(v.date(), v.transform(nextDay)) }),
    new Date(0),
    new Date(86_400_000),
  ],
  ["an object that a morph changes", type({ a: type({ n: "number" }).pipe(inCents) }), { n: 1 }, { n: 100 }],
  ["an array that a morph changes", type({ a: type("number[]").pipe((a) => a.reverse()) }), [1, 2], [2, 1]],
  [
    "an object that preprocess changes",
    z.object({ a: z.preprocess(inCents, z.object({ n: z.number() })) }),
    { n: 1 },
    { n: 100 },
  ],
  [
    "a bigint beside a number",
    z.object({ a: z.union([z.number(), z.string(), z.bigint().transform(String)]) }),
    5n,
    "5",
  ],
  [
    "a bigint in a transformed union",
    z.object({
      a: z.union([z.number(), z.string(), z.bigint()]).transform((x) => (typeof x === "bigint" ? `${x}` : x)),
    }),
    5n,
    "5",
  ],
  [
    "a circular part that a transform drops",
    z.object({ a: z.looseObject({ id: z.number() }).transform(({ id }) => ({ id })) }),
    circular(),
    { id: 1 },
  ],
  [
    "keys that a transform merges",
    z.object({
      a: z.record(
        z.string().transform((key) => key.toLowerCase()),
        z.string().transform((text) => `${text}!`),
      ),
    }),
    { A: "1", a: "2" },
    { a: "2!" },
  ],
])("delivers the validator's result for %s", (_, validator, a, expected) => {
  const schema = jsonSchema(validator, ANY_INPUT);
  expect(schema.decode(schema.encode({ a }))).toEqual({ a: expected });
});

it.each([
  ["z.any", z.object, z.any().transform(inCents)],
  ["z.custom", z.object, z.custom(Boolean).transform(inCents)],
  ["z.unknown with a fallback", z.object, z.unknown().transform(inCents).catch(0)],
  ["zod 3's any", z3.object, z3.any().transform(inCents)],
  ["z.preprocess", z.object, z.preprocess(inCents, z.any())],
  ["zod 3's preprocess", z3.object, z3.preprocess(inCents, z3.any())],
  ["z.transform", z.object, z.transform(inCents)],
  ["an overwrite", z.object, z.any().overwrite(inCents)],
  ["an overwrite of a union", z.object, z.union([z.string(), z.any()]).overwrite(inCents)],
  ["the second half of a pipe", z.object, z.any().pipe(z.preprocess(inCents, z.any()))],
  ["valibot's lazy", v.object, v.lazy((_input) => v.pipe(v.any(), v.transform(inCents)))],
  ["valibot's unknown", v.object, v.pipe(v.unknown(), v.transform(inCents))],
  ["arktype's unknown", type, type("unknown").pipe(inCents)],
])("applies a transform of %s once although it changes its argument", (_, object, a) => {
  const field = jsonSchema(object({ a }), ANY_INPUT);
  expect(field.decode(field.encode({ a: { n: 1 } }))).toEqual({ a: { n: 100 } });
  expect(() => jsonSchema(a).encode({ n: 1 })).toThrow("storeInput");
  const whole = jsonSchema(a, ANY_INPUT);
  expect(whole.decode(whole.encode({ n: 1 }))).toEqual({ n: 100 });
});

it.each([
  ["an overwrite", z.looseObject({}).overwrite((value) => ({ a: inCents(value.a) }))],
  ["zod's pipe", z.object({ a: z.any() }).pipe(z.object({ a: z.any().transform(inCents) }))],
  ["valibot's pipe", v.pipe(v.any(), v.object({ a: v.pipe(v.any(), v.transform(inCents)) }))],
  ["arktype's to", type("unknown").to({ a: type("unknown").pipe(inCents) })],
])("applies a transform once although it changes a field within %s", (_, validator) => {
  expect(() => jsonSchema(validator).encode({ a: { n: 1 } })).toThrow("storeInput");
  const schema = jsonSchema(validator, ANY_INPUT);
  expect(schema.decode(schema.encode({ a: { n: 1 } }))).toEqual({ a: { n: 100 } });
});

it("applies an overwrite once although it changes its date", () => {
  const schema = jsonSchema(z.object({ at: z.date().overwrite((at) => new Date(at.setUTCDate(at.getUTCDate() + 1))) }));
  expect(schema.decode(schema.encode({ at: new Date("2026-01-01") }))).toEqual({ at: new Date("2026-01-02") });
});
