import type { StandardValidator } from "@pulsewire/schemas";
import { toStandardJsonSchema } from "@valibot/to-json-schema";
import { type } from "arktype";
import * as v from "valibot";
import { describe, expect, it } from "vitest";
import { z } from "zod";
import { type JsonSchemaOptions, jsonSchema } from "./json-schema.ts";
import type { Schema } from "./schema.ts";

const MAX = 2n ** 63n - 1n;
const DATE = new Date(1_700_000_000_123);
const ISO = `"${DATE.toISOString()}"`;
const utf8 = (text: string): Uint8Array => new TextEncoder().encode(text);
const text = (data: Uint8Array | null | undefined): string => new TextDecoder().decode(data ?? undefined);
const withField = (a: z.ZodType, options?: JsonSchemaOptions): Schema<unknown> =>
  jsonSchema(z.object({ a }), options) as Schema<unknown>;

describe.each<[string, StandardValidator]>([
  [
    "zod",
    z.object({
      at: z.date(),
      big: z.array(z.bigint()),
      note: z.string().optional(),
      none: z.string().nullable(),
      count: z.number().default(3),
      size: z.string().transform((s) => s.length),
    }),
  ],
  [
    "valibot",
    toStandardJsonSchema(
      v.object({
        at: v.date(),
        big: v.array(v.bigint()),
        note: v.optional(v.string()),
        none: v.nullable(v.string()),
        count: v.optional(v.number(), 3),
        size: v.pipe(
          v.string(),
          v.transform((s) => s.length),
        ),
      }),
    ),
  ],
  [
    "arktype",
    type({
      at: "Date",
      big: "bigint[]",
      "note?": "string",
      none: "string | null",
      count: "number = 3",
      size: type("string").pipe((s) => s.length),
    }),
  ],
])("a JSON schema with %s", (_, validator) => {
  const sent = { at: DATE, big: [5n, MAX], none: null, size: "abc" };
  const received = { ...sent, count: 3, size: 3 };

  it("registers the types in which it writes values", () => {
    const { fields } = JSON.parse(text(jsonSchema(validator).info?.schema)) as { fields: Record<string, unknown>[] };
    expect(Object.fromEntries(fields.map((field) => [field.name, field.type]))).toEqual({
      at: "string",
      big: { type: "array", items: "long" },
      note: ["null", "string"],
      none: ["null", "string"],
      count: ["null", "double"],
      size: "string",
    });
  });

  it.each([{}, { definition: false }] as const)("writes the validated value and reads it back: %o", (options) => {
    const schema = jsonSchema(validator, { ...options, storeInput: ["size"] });
    const data = schema.encode(sent) as Uint8Array;
    expect(text(data)).toContain(`"big":[5,${MAX}]`);
    expect(JSON.parse(text(data))).toMatchObject({ at: DATE.toISOString(), count: 3, size: "abc" });
    expect(schema.decode(data)).toEqual(received);
  });

  it("reads null for an optional field, and a missing nullable field", () => {
    const data = utf8(`{"at":${ISO},"big":[5,${MAX}],"note":null,"count":null,"size":"abc"}`);
    expect(jsonSchema(validator).decode(data)).toEqual(received);
  });

  it("reports only the field that is invalid", () => {
    const data = utf8(`{"at":${ISO},"big":[5],"note":null,"size":null}`);
    expect(() => jsonSchema(validator).decode(data)).toThrow(/^size: [^;]*$/);
  });
});

describe("a JSON schema with a validator", () => {
  const events = z.union([z.object({ at: z.date(), id: z.bigint(), n: z.number() }), z.object({ other: z.string() })]);

  it.each<[string, z.ZodType, unknown, string, unknown]>([
    ["a coercion", z.coerce.number(), "5", "5", 5],
    ["a coercion to a date", z.coerce.date(), DATE.getTime(), ISO, DATE],
    ["a coercion to a bigint", z.coerce.bigint(), `${MAX}`, `${MAX}`, MAX],
    ["a cleaned string", z.string().trim(), " a ", '"a"', "a"],
    ["stripped keys", z.object({ b: z.int() }), { b: 1, secret: 2 }, '{"b":1}', { b: 1 }],
    ["further keys", z.looseObject({ b: z.int() }), { b: 1, c: [2] }, '{"b":1,"c":[2]}', { b: 1, c: [2] }],
    ["a transform that is applied once", z.number().transform((n) => n * 2), 2, "2", 4],
    ["a transform to a set", z.array(z.int()).transform((a) => new Set(a)), [1, 1], "[1,1]", new Set([1])],
    ["a large double", z.number(), 2 ** 60, "1.152921504606847e+18", 2 ** 60],
    ["a union", events, { at: DATE, id: 1n, n: 2 }, `{"at":${ISO},"id":1,"n":2}`, { at: DATE, id: 1n, n: 2 }],
    ["a string that looks like a date", z.string(), DATE.toISOString(), ISO, DATE.toISOString()],
  ])("writes and reads %s", (name, validator, sent, json, received) => {
    const storeInput = name.startsWith("a transform") ? ["a"] : [];
    for (const schema of [
      withField(validator, { storeInput }),
      withField(validator, { definition: false, storeInput }),
    ]) {
      expect(text(schema.encode({ a: sent }))).toBe(`{"a":${json}}`);
      expect(schema.decode(utf8(`{"a":${json}}`))).toEqual({ a: received });
    }
  });

  it("writes the default that the producer computed", () => {
    let next = 0;
    const schema = jsonSchema(z.object({ id: z.number().default(() => ++next) }), { definition: false });
    expect(schema.decode(schema.encode({}) as Uint8Array)).toEqual({ id: 1 });
  });

  it("writes the input of a transform whose result differs each time", () => {
    let next = 0;
    const schema = withField(
      z.string().transform((s) => `${s}${++next}`),
      { storeInput: ["a"] },
    );
    expect(text(schema.encode({ a: "x" }))).toBe('{"a":"x"}');
  });

  it("writes bytes as base64", () => {
    const schema = withField(z.instanceof(Uint8Array), { definition: false });
    expect(text(schema.encode({ a: Uint8Array.of(0, 255) }))).toBe('{"a":"AP8="}');
    expect(schema.decode(utf8('{"a":"AP8="}'))).toEqual({ a: Uint8Array.of(0, 255) });
  });

  it.each<[unknown, Date, string]>([
    [{ type: "long", logicalType: "timestamp-millis" }, DATE, "1700000000123"],
    [{ type: "long", logicalType: "timestamp-nanos" }, DATE, "1700000000123000000"],
    [{ type: "int", logicalType: "date" }, new Date(86_400_000), "1"],
  ])("writes a date in the unit of %j", (type, a, json) => {
    const schema = withField(z.date(), { definition: { type: "record", name: "R", fields: [{ name: "a", type }] } });
    expect(text(schema.encode({ a }))).toBe(`{"a":${json}}`);
    expect(schema.decode(utf8(`{"a":${json}}`))).toEqual({ a });
  });

  it.each<[unknown, z.ZodType, unknown, string]>([
    ["int", z.number(), 1.5, 'a must be "int", not number 1.5'],
    ["long", z.bigint(), MAX + 1n, 'a must be "long"'],
    ["string", z.string().optional(), undefined, "a is missing"],
    [{ type: "int", logicalType: "date" }, z.date(), DATE, "a would be received as another value"],
  ])("rejects a valid value that the registered type %j cannot hold", (type, validator, a, message) => {
    const schema = withField(validator, { definition: { type: "record", name: "R", fields: [{ name: "a", type }] } });
    expect(() => schema.encode({ a })).toThrow(message);
  });

  it.each<[unknown, string]>([
    [Number.NaN, "a.0 must be a value that JSON can hold, not number NaN"],
    [Number.POSITIVE_INFINITY, "not number Infinity"],
    [undefined, "a.0 must be a value that JSON can hold, not undefined"],
    [new Map([[1, 2]]), "not an instance of Map"],
    [new Set([1]), "not an instance of Set"],
    [new Date(Number.NaN), "not an instance of Date"],
    [DATE, "a.0 would be received as another value"],
    [Uint8Array.of(1), "a.0 would be received as another value"],
  ])("rejects %o where the validator accepts anything", (item, message) => {
    expect(() => withField(z.any(), { definition: false }).encode({ a: [item] })).toThrow(message);
  });

  it("rejects a key named __proto__ that the validator would drop", () => {
    const a: unknown = JSON.parse('{"__proto__":1}');
    expect(() => withField(z.record(z.string(), z.number())).encode({ a })).toThrow("a.__proto__ is a key");
  });

  it("reads many nulls for the optional fields of a union", () => {
    const names = [..."bcdefghijk"];
    const optional = Object.fromEntries(names.map((name) => [name, z.string().optional()]));
    const union = z.union([z.object({ ...optional, none: z.string().nullable() }), z.object({ other: z.int() })]);
    const a = Object.fromEntries([...names, "none"].map((name) => [name, null]));
    expect(withField(union).decode(utf8(JSON.stringify({ a })))).toEqual({ a: { none: null } });
  });

  it("does not coerce the null of an optional field", () => {
    for (const validator of [z.coerce.number(), z.coerce.date(), z.coerce.string(), z.coerce.boolean()]) {
      expect(withField(validator.optional()).decode(utf8('{"a":null}'))).toEqual({});
    }
  });

  it("rejects an integer that the validator's number would round", () => {
    expect(withField(z.number()).decode(utf8('{"a":1152921504606847000}'))).toEqual({ a: 2 ** 60 });
    expect(() => withField(z.number()).decode(utf8('{"a":9007199254740993}'))).toThrow("a: ");
  });

  it("keeps every digit without validation, and uses the application's parser", () => {
    expect(withField(z.bigint(), { validateReceived: false }).decode(utf8(`{"a":${MAX}}`))).toEqual({ a: MAX });
    expect(withField(z.string(), { parse: () => ({ a: "own" }) }).decode(utf8("?"))).toEqual({ a: "own" });
  });
});

it("rejects NaN as the whole value", () => {
  expect(() => jsonSchema(z.any(), { definition: false }).encode(Number.NaN)).toThrow("JSON can hold");
});

describe("the structure of a validator", () => {
  const paid = z.object({ type: z.literal("paid"), at: z.date(), id: z.bigint() });
  const event = { type: "paid", at: DATE, id: 1n };

  it.each([
    ["a member beside a catch-all", z.union([paid, z.looseObject({ type: z.string() })]), event],
    ["a date beside a refined string", z.union([z.email(), z.date()]), DATE],
    ["a string that could be the date beside it", z.union([z.date(), z.string()]), DATE.toISOString()],
    ["a union behind a preprocessor", z.preprocess((json) => json, z.union([z.object({ n: z.int() }), paid])), event],
    ["a custom date", z.custom((value) => value instanceof Date), DATE],
    [
      "dates of every year",
      z.array(z.date()),
      [new Date(-8.64e15), new Date(8.64e15), new Date("0001-01-01"), new Date("2024-02-29")],
    ],
    ["collections", z.map(z.date(), z.set(z.bigint().optional())), new Map([[DATE, new Set([1n, undefined])]])],
    ["text that needs escapes", z.tuple([z.date(), z.string()]), [DATE, '"\\\n\ud800😀']],
  ])("restores %s", (_, validator, a) => {
    for (const schema of [withField(validator), withField(validator, { definition: false })]) {
      expect(schema.decode(schema.encode({ a }))).toEqual({ a });
    }
  });

  it("restores bigints beyond 64 bits without a definition", () => {
    const schema = withField(z.array(z.bigint()), { definition: false });
    const a = [10n ** 20n, -(10n ** 20n), 10n ** 400n, 2n ** 64n];
    expect(schema.decode(schema.encode({ a }))).toEqual({ a });
  });

  it("takes one validation to send and one to receive", () => {
    let count = 0;
    const schema = jsonSchema(z.union([z.object({ type: z.literal("halt") }), paid]).refine(() => ++count));
    expect([schema.decode(schema.encode(event)), count]).toEqual([event, 2]);
  });

  it.each(['"2026-02-30T00:00:00.000Z"', '"2026-04-31T10:00:00+01:00"', '"2026-02-29"', "null", "true", "[2026,2,30]"])(
    "invents no date for %s",
    (json) => {
      for (const date of [z.date(), z.coerce.date()])
        expect(() => withField(date).decode(utf8(`{"a":${json}}`))).toThrow("a: ");
    },
  );

  it("rejects a date that JSON cannot tell from the string beside it", () => {
    expect(() => withField(z.union([z.string(), z.date()])).encode({ a: DATE })).toThrow(
      "a would be received as another",
    );
  });

  it("decides nested unions without trying every combination, and limits their depth", () => {
    const node = z.lazy(() =>
      z.union([z.object({ next: node.nullable(), at: z.date() }), z.object({ next: node.nullable() })]),
    );
    const nested = (levels) => utf8(`${'{"next":'.repeat(levels)}null${`,"at":${ISO}}`.repeat(levels)}`);
    expect(jsonSchema(node).decode(nested(60)).next.next.at).toEqual(DATE);
    expect(() => jsonSchema(node).decode(nested(5000))).toThrow("levels deep");
  });
});

let ids = 0;
const WITH_ID = z.object({ id: z.string().default(() => `id-${ids++}`), inner: z.object({ n: z.int() }) });

it.each([
  WITH_ID.extend({
    tags: z
      .string()
      .transform((tags) => tags.split(","))
      .default([]),
  }),
  WITH_ID.extend({
    twice: z
      .number()
      .default(1)
      .transform((n) => n * 2),
  }),
  WITH_ID.transform(({ id, inner }) => ({ id, n: inner.n })),
])("writes computed defaults and no stripped keys beside a transform (%#)", (validator) => {
  const schema = jsonSchema(validator, { storeInput: ["id", "inner.n"] });
  const payload = schema.encode({ inner: { n: 1, secret: 1 }, secret: 2 });
  expect(JSON.parse(text(payload))).toMatchObject({ id: expect.any(String), inner: { n: 1 } });
  expect(text(payload)).not.toContain("secret");
});

it("writes no stripped keys of the items of maps and sets", () => {
  const item = z.object({ n: z.string().transform(Number) });
  const given = { n: "1", secret: 2 };
  const schema = withField(z.tuple([z.map(z.string(), item), z.set(item)]));
  expect(text(schema.encode({ a: [new Map([["k", given]]), new Set([given])] }))).toBe(
    '{"a":[{"k":{"n":"1"}},[{"n":"1"}]]}',
  );
});

it.each([z.record(z.string(), z.string()), z.object({ b: z.string().optional(), c: z.string() }).catch({ c: "" })])(
  "reads null as a missing key (%#)",
  (validator) => {
    expect(withField(validator).decode(utf8('{"a":{"b":null,"c":"x"}}'))).toStrictEqual({ a: { c: "x" } });
  },
);
