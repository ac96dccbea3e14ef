import { expect, it } from "vitest";
import { checkNothingEmptied } from "./lossless-json.ts";

it.each([new Set([1]), new Map(), /a/, new Error("x"), Promise.resolve()])("finds %s, which JSON would empty", (b) => {
  expect(() => checkNothingEmptied({ n: Number.NaN, a: [1, { b }] })).toThrow(/^a\.1\.b must be/);
});

it("accepts what JSON turns into null", () => {
  expect(() => checkNothingEmptied({ a: [Number.NaN, 1 / 0, undefined, new Date("")], b: 1n })).not.toThrow();
});

it("accepts an error with fields, which JSON keeps", () => {
  expect(() => checkNothingEmptied({ error: Object.assign(new Error("x"), { code: 404 }) })).not.toThrow();
});

it("accepts bytes only as the whole value", () => {
  expect(() => checkNothingEmptied(Buffer.from("a"))).not.toThrow();
  expect(() => checkNothingEmptied({ response: Buffer.from("a") })).toThrow(/^response must be/);
});
