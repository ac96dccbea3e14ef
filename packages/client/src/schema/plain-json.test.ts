import { runInNewContext } from "node:vm";
import { describe, expect, it } from "vitest";
import { Topics } from "../nestjs/patterns.ts";
import { jsonSchema } from "./json-schema.ts";

const plain = jsonSchema();
const textOf = (data: Uint8Array | null | undefined): string => new TextDecoder().decode(data ?? undefined);

class Money {
  readonly #cents = 5;
  get cents(): number {
    return this.#cents;
  }
}
class Ping {}
class Point {
  x = 1;
}

describe.each([
  ["jsonSchema()", plain],
  ["an event of NestJS", new Topics(undefined, "client").of("events").schema!],
])("%s", (_, schema) => {
  it.each<[string, unknown]>([
    ["a Set", new Set([1])],
    ["an empty Map", new Map()],
    ["a Set of another realm", runInNewContext("new Set([1])")],
    ["an Error", new Error("x")],
    ["an Error with fields", Object.assign(new Error("x"), { code: 1 })],
    ["a RegExp", /a/],
    ["a promise", Promise.resolve()],
    ["an ArrayBuffer", new ArrayBuffer(1)],
    ["an instance with only private fields", new Money()],
    ["an invalid Date", new Date(Number.NaN)],
    ["NaN", Number.NaN],
    ["Infinity", Number.NEGATIVE_INFINITY],
    ["a Set from toJSON", { toJSON: () => new Set([1]) }],
  ])("rejects %s, and names its field", (_, b) => {
    expect(() => schema.encode({ a: [{ b }] })).toThrow(/^a\.0\.b must be a value that JSON can hold/);
    expect(() => schema.encode(Object.assign(new Point(), { b, id: 1n }))).toThrow(/^b must be/);
    expect(() => schema.encode(b)).toThrow(/^the value must be|await it first/);
  });

  it.each([
    ["a Buffer", Buffer.from("a")],
    ["an empty Uint8Array", new Uint8Array()],
    ["a Float32Array", new Float32Array(2)],
    ["a BigInt64Array", new BigInt64Array(1)],
    ["bytes of another realm", runInNewContext("new Uint8Array(1)")],
    ["a Buffer from toJSON", { toJSON: () => Buffer.from("a") }],
  ])("rejects %s, which would arrive as a plain object", (_, b) => {
    expect(() => schema.encode({ a: [{ b }] })).toThrow(/^a\.0\.b must be .*; convert it to base64/);
  });

  it.each([[[undefined]], [new Array(1)], [[() => 1]]])("rejects an item that would become null (%#)", (a) => {
    expect(() => schema.encode({ a })).toThrow(/^a\.0 must be/);
  });

  it("rejects a circular value", () => {
    const value: Record<string, unknown> = {};
    expect(() => schema.encode(Object.assign(value, { a: value, b: value }))).toThrow("circular");
  });

  it.each<unknown>([
    { empty: {}, none: null, missing: undefined, list: [null], text: "{} null", method: () => 1 },
    new Date(0),
    new URL("http://localhost"),
    Object.assign(new Error("x"), { toJSON: (key: string) => key }),
    { toJSON: () => null },
    new Point(),
    new Ping(),
    Object.create(null),
    runInNewContext("({})"),
    Object(1),
    Buffer.from("a").toJSON(),
    Object.assign(new Uint8Array(1), { toJSON: () => "00" }),
  ])("writes what JSON.stringify writes, also beside a bigint (%#)", (a) => {
    expect(textOf(schema.encode({ a }))).toBe(JSON.stringify({ a }));
    expect(textOf(schema.encode([a, 2n ** 64n + 1n]))).toBe(
      `[${JSON.stringify([a]).slice(1, -1)},18446744073709551617]`,
    );
  });

  it("delivers neighbouring 64-bit ids unchanged", () => {
    const ids = [599n, 600n, 601n].flatMap((end) => [1887455400230007000n + end, -1887455400230007000n - end]);
    expect(schema.decode(schema.encode({ ids })!)).toEqual({ ids });
  });

  it("delivers a large number so that Number restores it", () => {
    const ts = 1_767_606_620_123 * 1e6;
    expect(Number(schema.decode(schema.encode({ ts })!).ts)).toBe(ts);
  });
});

it.each<[string, unknown]>([
  ["9007199254740993", 9007199254740993n],
  ["[9007199254740991,9007199254740992,-9007199254740992]", [2 ** 53 - 1, 2n ** 53n, -(2n ** 53n)]],
  ["[18446744073709551615,18446744073709551616]", [2n ** 64n - 1n, 2n ** 64n]],
  ["[100000000000000000000,-100000000000000000000]", [1e20, -1e20]],
  ['{"ts":1767606620123000000,"id":-9223372036854775807}', { ts: 1767606620123000000n, id: -9223372036854775807n }],
  ['[1152921504606846976,1e+21,"9007199254740993"]', [2n ** 60n, 1e21, "9007199254740993"]],
])("reads %s, and forwards the same digits", (text, value) => {
  const received = plain.decode(new TextEncoder().encode(text));
  expect([received, textOf(plain.encode(received))]).toEqual([value, text]);
});

it("writes a time in nanoseconds with its digits, because Go rejects an exponent in an int64", () => {
  expect(textOf(plain.encode({ ns: 1_799_418_899_470 * 1e6 }))).toBe('{"ns":1799418899470000000}');
});

it("lets a reply of NestJS hold an Error", () => {
  const err = Object.assign(new Error("x"), { status: 400 });
  expect(textOf(new Topics(undefined).of("replies").schema?.encode({ err }))).toBe('{"err":{"status":400}}');
});

it("ignores inherited fields, as JSON does", () => {
  expect(textOf(plain.encode(Object.assign(Object.create({ tags: new Set() }), { id: 1 })))).toBe('{"id":1}');
});
