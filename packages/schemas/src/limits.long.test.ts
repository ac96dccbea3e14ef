import { expect, test } from "vitest";
import { chain, choice, field, parse, record } from "./definition-fixture.ts";
import { parseAvro } from "./parse.ts";
import { readProblems } from "./read-problems.ts";
import { sameType } from "./same-type.ts";
import { decodeAvro, encodeAvro } from "./written-notation.ts";

const reasons = (reader: unknown, writer: unknown): string[] =>
  readProblems(parse(reader), parse(writer)).map(({ message }) => message);
const many = <T>(length: number, make: (i: number) => T): T[] => Array.from({ length }, (_, i) => make(i));
const doubling = (more?: object): object =>
  chain(60, (previous) => [field("a", previous, more), field("b", previous, more)]);

test("refuses JSON above the limits", () => {
  const nested = (depth: number): string => `${'{"type":"array","items":'.repeat(depth)}"int"${"}".repeat(depth)}`;
  expect(parseAvro(nested(1000)).kind).toBe("array");
  expect(() => parseAvro(nested(1001))).toThrow("nested more than 1000 levels");
  expect(() => parseAvro(`[${"[],".repeat(500_000)}0]`)).toThrow("more than 500000 values");
  expect(() => parseAvro("9".repeat(1001))).toThrow("more than 1000 digits");
  expect(() => parseAvro(" ".repeat(2 ** 24 + 1))).toThrow("more than 16777216 characters");
});

test("refuses a long name or namespace", () => {
  expect(() => parse(record(`${"n".repeat(1000)}.R`))).toThrow("more than 1000 characters");
  expect(() => parse(choice("E", "S".repeat(1001)))).toThrow("more than 1000 characters");
});

test("compares wide records, long enums, and records that refer to each other many times", () => {
  const wide = record("R", ...many(10_000, (i) => field(`f${i}`, ["null", "string"], { default: null })));
  const long = { ...choice("E"), symbols: many(100_000, (i) => `S${i}`) };
  for (const definition of [wide, long, doubling()]) {
    expect(reasons(definition, definition)).toEqual([]);
    expect(sameType(parse(definition, { checkDefaults: true }), parse(definition))).toBe(true);
  }
});

test("ends the comparison of records that mention each other by name without an end", () => {
  const deep = chain(5000, (previous) => [field("a", previous)]);
  expect(reasons(deep, deep)).toEqual(["the types are nested more than 1000 levels deep"]);
  expect(reasons({ ...deep, aliases: ["Other"], name: "New" }, deep)).toHaveLength(1);
});

test("ends the comparison of unions of many records", () => {
  const union = (prefix: string): object[] => many(3000, (i) => record(`${prefix}${i}`, field("a", "int")));
  expect(reasons(union("A"), union("B"))).toEqual(["the schemas take more than 1000000 steps to check"]);
});

test("ends defaults and payloads that describe billions of values", () => {
  const type = parse(doubling({ default: {} }));
  expect(() => parse(doubling({ default: {} }), { checkDefaults: true })).toThrow("steps to check");
  expect(() => encodeAvro(type, { f59: {} })).toThrow("steps to check");
  expect(() => decodeAvro(type, new Uint8Array(0))).toThrow("more items than the payload can hold");
});
