import { expect, test } from "vitest";
import { choice, field, parse, record } from "./definition-fixture.ts";
import { readProblems } from "./read-problems.ts";

function problems(reader: unknown, writer: unknown): string[] {
  return readProblems(parse(reader), parse(writer)).map(({ code, path }) => `${code} ${path}`.trim());
}

const one = (type: unknown, more?: object): object => record("R", field("a", type, more));
const fixed = (name: string, size: number): object => ({ type: "fixed", name, size });

test.each<[string, unknown, unknown]>([
  ["a promoted number", one(["null", "double"]), one("int")],
  ["a new field with a default", one("int", { default: 1 }), record("R")],
  ["a removed field", record("R"), one("int")],
  ["a record of another name", record("Q", field("a", "int")), one("int")],
  ["an enum with fewer symbols", choice("E", "A"), choice("E", "A", "B")],
  ["a renamed enum with an alias", { ...choice("F", "A"), aliases: ["E"] }, choice("E", "A")],
  ["a renamed field with an alias", record("R", field("b", "int", { aliases: ["a"] })), one("int")],
  ["an enum that was renamed twice", { ...choice("G", "A"), aliases: ["F", "E"] }, choice("E", "A")],
  ["a field that was renamed twice", record("R", field("c", "int", { aliases: ["b", "a"] })), one("int")],
  ["a recursive record", one(["null", "R", "long"]), one(["null", "R", "int"])],
  ["a branch with the same fields", ["null", record("Q", field("a", "long"))], one("int")],
])("reads %s", (_, reader, writer) => {
  expect(problems(reader, writer)).toEqual([]);
});

test.each<[string, unknown, unknown]>([
  ["type a", one("int"), one(["null", "int"])],
  ["branch a", one(["null", "int"]), one("long")],
  ["name", choice("F", "A"), choice("E", "A")],
  ["size", fixed("F", 2), fixed("F", 1)],
  ["default a", one("int", { default: null }), record("R")],
  ["default a", one([choice("E", "A"), "null"], { default: null }), record("R")],
  ["missing-field b", record("Q", field("b", "int", { aliases: ["a"] })), one("int")],
  ["alias b", record("R", field("b", "int", { aliases: ["a"] })), record("R", field("a", "int"), field("b", "int"))],
  ["endless a", one("R"), one("R")],
  ["endless a", one(["R", "null"], { default: null }), record("R")],
  ["endless a.a", record("R"), one("R")],
])("reports %s", (expected, reader, writer) => {
  expect(problems(reader, writer)).toEqual([expected]);
});

test("reports all reasons with their paths", () => {
  const order = (count: string, ...more: object[]): object =>
    record(
      "Order",
      field("lines", { type: "array", items: record("Line", field("count", count), ...more) }),
      field("totals", ["null", { type: "map", values: count }]),
    );
  expect(readProblems(parse(order("int", field("sku", "string"))), parse(order("long")))).toEqual([
    { code: "missing-field", path: "lines[].sku", message: expect.stringContaining("no default") },
    { code: "type", path: "lines[].count", message: "long cannot be read as int" },
    { code: "type", path: "totals{}", message: "long cannot be read as int" },
  ]);
});
