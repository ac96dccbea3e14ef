import { jsonSchema } from "@pulsewire/client";
import { type } from "arktype";
import * as v from "valibot";
import { describe, expect, it } from "vitest";
import { z } from "zod";
import { ANY_INPUT, LIBRARIES } from "./libraries.ts";

const MAX = 2n ** 63n - 1n;

/** Checks that a reader with only the registered schema gets the first value, and that `encode` rejects the second. */
function expectOnlyFirst(validator, good, bad, field: string): void {
  const schema = jsonSchema(validator, ANY_INPUT);
  const registered = jsonSchema({ definition: new TextDecoder().decode(schema.info.schema) });
  expect(() => registered.decode(schema.encode(good))).not.toThrow();
  expect(() => schema.encode(bad)).toThrow(new RegExp(`^${field} (must be|is missing)`));
}

describe.each(LIBRARIES)("$name", ({ build }) => {
  it.each([
    ["a field", (w) => w.bigint, (n) => n, "a"],
    ["a list", (w) => w.array(w.object({ b: w.bigint })), (b) => [{ b }], "a.0.b"],
    ["a record", (w) => w.record(w.bigint), (b) => ({ b }), "a.b"],
    ["a union", (w) => w.union([w.boolean, w.bigint]), (n) => n, "a"],
    ["a transform", (w) => w.transform(w.bigint, (n) => n + 1n), (n) => n, "a"],
  ])("rejects a bigint beyond a long in %s", (_, make, wrap, field) => {
    const validator = build((w) => w.object({ a: make(w) }));
    expectOnlyFirst(validator, { a: wrap(MAX) }, { a: wrap(MAX + 1n) }, field);
    expectOnlyFirst(validator, { a: wrap(-MAX - 1n) }, { a: wrap(-MAX - 2n) }, field);
  });
});

it.each([
  ["an optional item", z.object({ a: z.array(z.number().optional()) }), [1], [1, undefined], "a.1"],
  ["an item of a tuple", z.object({ a: z.tuple([z.string(), z.number().optional()]) }), ["x"], ["x", undefined], "a.1"],
  ["an item of arktype", type({ a: "(number | undefined)[]" }), [1], [1, undefined], "a.1"],
  ["a required field", type({ a: "string | undefined" }), "x", undefined, "a"],
  ["a required date", type({ a: "Date | undefined" }), new Date(0), undefined, "a"],
  ["an unsigned long", z.object({ a: z.uint64() }), 1n, 2n ** 64n - 1n, "a"],
  ["a large integer", v.object({ a: v.pipe(v.number(), v.integer()) }), 1, 1e21, "a"],
])("rejects %s that the registered schema lacks", (_, validator, good, bad, field) => {
  expectOnlyFirst(validator, { a: good }, { a: bad }, field);
});

it("rejects such a value in one of two events", () => {
  const events = z.union([z.object({ type: z.literal("a"), n: z.bigint() }), z.object({ type: z.literal("b") })]);
  expectOnlyFirst(events, { type: "a", n: MAX }, { type: "a", n: MAX + 1n }, "n");
});

it("accepts what the registered schema allows, and any value without one", () => {
  const items = v.object({ a: v.array(v.optional(v.number())) });
  expect(() => jsonSchema(items).encode({ a: [1, undefined] })).not.toThrow();
  expect(() => jsonSchema(z.bigint(), { definition: false }).encode(MAX + 1n)).not.toThrow();
});
