import { expect, test } from "vitest";
import { choice, field, parse, record } from "./definition-fixture.ts";
import { decodeAvro, encodeAvro } from "./written-notation.ts";

const encode = (definition: unknown, value: unknown): number[] => [...encodeAvro(parse(definition), value)];
const decode = (definition: unknown, ...bytes: number[]): unknown =>
  decodeAvro(parse(definition), Uint8Array.from(bytes));

test("writes an object as the record whose fields it has", () => {
  const union = [record("A", field("x", ["null", "int"])), record("B", field("y", "string"))];
  expect(encode(union, { y: "hi" })).toEqual([2, 4, 104, 105]);
  expect(decode(union, 2, 4, 104, 105)).toEqual({ y: "hi" });
  expect(() => encode(union, { z: 1 })).toThrow("has no type for an object with the fields [z]");
});

test("names the branch if the value alone would select another one", () => {
  const twins = [record("a.A", field("x", "int")), record("a.B", field("x", "int"))];
  expect(decode(twins, 2, 2)).toEqual({ "a.B": { x: 1 } });
  expect(encode(twins, { "a.B": { x: 1 } })).toEqual([2, 2]);
  expect(() => encode(twins, { x: 1 })).toThrow('fits several types: a.A, a.B. Name one, as in {"a.A": …}');
  expect(decode(["int", "long"], 2, 2)).toEqual({ long: 1 });
  expect(encode(["bytes", "string"], "ff")[0]).toBe(2);
  expect(encode(["float", "double"], 0.1)[0]).toBe(2);
});

test("resolves a short name in its own namespace", () => {
  const fields = [
    field("a", choice("Status", "OPEN", "SHIPPED")),
    field("p", choice("pay.Status", "PAID", "REFUNDED")),
  ];
  expect(decode(record("shop.R", ...fields, field("b", "Status")), 0, 0, 2)).toEqual({
    a: "OPEN",
    p: "PAID",
    b: "SHIPPED",
  });
});

test("fills missing fields with their defaults, or with null", () => {
  const type = record(
    "R",
    field("a", "bytes", { default: "\u00ff" }),
    field("b", ["int", "null"]),
    field("c", ["bytes", "string"], { default: "0" }),
  );
  expect(encode(type, {})).toEqual([2, 255, 2, 0, 2, 48]);
});

test.each<[unknown, unknown, string]>([
  ["int", 2 ** 31, "v must be of type int, not 2147483648"],
  ["long", 2 ** 53, "v must be of type long"],
  ["long", 2n ** 63n, "v must be of type long"],
  ["float", 1e39, "v must be of type float"],
  ["string", "\ud800", "v must be of type string"],
  ["int", undefined, "v is missing"],
  [{ type: "fixed", name: "F", size: 2 }, "ff", "v must be of type F"],
  [["null", "double", "string"], true, "v has no type for true"],
  [
    { type: "array", items: record("L", field("n", "int")) },
    [{ n: 1 }, { n: "x" }],
    'v[1].n must be of type int, not "x"',
  ],
  [["null", record("L")], { typo: 1 }, "v.typo is not a field of the schema"],
])("rejects a value that does not fit %j", (type, v, message) => {
  expect(() => encode(record("R", field("v", type)), { v })).toThrow(message);
});

test.each<[unknown, number[], string]>([
  ["string", [8, 97], "shorter than its value"],
  ["bytes", [1], "shorter than its value"],
  ["string", [2, 255], "not valid UTF-8"],
  ["int", [2, 2], "1 more bytes"],
  ["int", [128, 128, 128, 128, 16], "more than 32 bits"],
  ["boolean", [2], "selects option 2 of 2"],
  [["null"], [2], "selects option 1 of 1"],
  [{ type: "array", items: "null" }, [254, 255, 255, 255, 15, 0], "more items than the payload can hold"],
  [record("R", field("r", "R")), [], "nested more than 1000 levels"],
])("rejects a payload that does not match %j", (type, bytes, message) => {
  expect(() => decode(type, ...bytes)).toThrow(message);
});

test("reads blocks with their size, and keeps a key named __proto__", () => {
  expect(decode({ type: "array", items: "int" }, 3, 4, 2, 4, 2, 6, 0)).toEqual([1, 2, 3]);
  const type = parse({ type: "map", values: "int" });
  expect(JSON.stringify(decodeAvro(type, encodeAvro(type, JSON.parse('{"__proto__":1}'))))).toBe('{"__proto__":1}');
});
