import { expect, test } from "vitest";
import { type AvroRecord, namedTypes } from "./avro-type.ts";
import { choice, field, parse, record } from "./definition-fixture.ts";
import { indentedJson, jsonText, parseJson } from "./json/json.ts";
import { parseAvro } from "./parse.ts";
import { sameType } from "./same-type.ts";

test("resolves names in the enclosing namespace, also before their definition", () => {
  const root = parse(
    record(
      "shop.Order",
      field("early", "Status"),
      field("a", choice("Status", "OPEN")),
      field("p", choice("pay.Status", "PAID")),
      field("b", "Status"),
      field("next", { type: "array", items: "shop.Order" }),
    ),
  ) as AvroRecord;
  const [early, a, , b, next] = root.fields.map(({ type }) => type);
  expect(early).toBe(a);
  expect(b).toBe(a);
  expect(next?.kind === "array" && next.items).toBe(root);
  expect(namedTypes(root).map(({ fullName }) => fullName)).toEqual(["shop.Order", "shop.Status", "pay.Status"]);
});

test("keeps documentation, aliases, properties and every digit of a default", () => {
  const text = `// A header.
    {"type": "record", "name": "a.R", "aliases": ["Q", ".P"], "doc": "d", "__proto__": 1.5, "fields": [
      {"name": "t", "type": {"type": "long", "logicalType": "timestamp-nanos"}, "default": 9223372036854775807}]}`;
  const root = parseAvro(text) as AvroRecord;
  expect(root).toMatchObject({ aliases: ["a.Q", "P"], doc: "d" });
  expect(jsonText(root.properties)).toBe('{"__proto__":1.5}');
  expect(root.fields[0]).toMatchObject({ default: 2n ** 63n - 1n, type: { logicalType: "timestamp-nanos" } });
});

test.each<[unknown, string]>([
  ["Missing", 'the type "Missing" is not defined'],
  [record("a.R", field("x", choice("b.E")), field("y", "E")), 'the type "a.E" is not defined'],
  [record("R", field("a-b", "int")), 'the name "a-b" must consist of'],
  [record("R", field("a", "int"), field("a", "int")), 'has the field "a" twice'],
  [record("R", field("a", record("S")), field("b", record("S"))), 'the type "S" is defined twice'],
  [record("R", field("a", "double", { default: "x" })), 'the default "x" is not a double'],
  [record("int"), 'must not have the name "int"'],
  [["int", { type: "int" }], 'contains "int" twice'],
  [["int", ["long"]], "must not contain another union"],
  [{ type: { type: "int" } }, '"type" must be a string'],
  [{ type: "fixed", name: "F", size: -1 }, "whole number of bytes"],
  [{ ...choice("E", "A"), default: "B" }, 'has no symbol "B"'],
  [null, "must be a name, a list or an object"],
])("rejects %j", (definition, message) => {
  expect(() => parse(definition)).toThrow(message);
});

test("checks defaults and relaxes names only on request", () => {
  const wrong = record("R", field("a", "int", { default: null }));
  expect(parse(wrong).kind).toBe("record");
  expect(() => parse(wrong, { checkDefaults: true })).toThrow("Invalid default for field a: null");
  expect(parse(record("my-record", field("a", { type: { type: "int" } })), { lenient: true }).kind).toBe("record");
});

test("rejects defaults that contain each other", () => {
  const loop = record("A", field("b", "B", { default: {} }), field("c", record("B", field("a", "A", { default: {} }))));
  expect(() => parse(loop, { checkDefaults: true })).toThrow("Invalid default for field a");
});

test.each(["", "[1,]", '{"a" 1}', '"\n"', "01", "/* x", "1 // x", "\ufeff1"])("rejects the JSON %j", (text) => {
  expect(() => parseJson(text)).toThrow(SyntaxError);
});

test("writes JSON as it was read", () => {
  const text = '{"a":[1,1.0,-0.0,12345678901234567890,"\\"",null,true,{},[]]}';
  expect(jsonText(parseJson(text))).toBe(text);
  expect(indentedJson(parseJson('{"a":[1,{}]}'))).toBe(JSON.stringify({ a: [1, {}] }, undefined, 2));
});

test("treats definitions as the same unless their structure, defaults or properties differ", () => {
  const base = parse(record("a.R", field("x", "double", { default: 1.5 }), field("r", ["null", "R"])));
  const withField = (more: object): boolean => {
    const fields = [field("x", { type: "double" }, { default: 1.5, ...more }), field("r", ["null", "a.R"])];
    return sameType(base, parse({ fields, namespace: "a", name: "R", type: "record", doc: "d", aliases: ["Q"] }));
  };
  expect([{}, { doc: "d", aliases: ["y"] }, { default: "1.5" }].map(withField)).toEqual([true, true, true]);
  expect([{ default: 2 }, { order: "ignore" }, { note: 1 }].map(withField)).toEqual([false, false, false]);
});
