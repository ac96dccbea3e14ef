import { expect, it } from "vitest";
import { parseSeed } from "./read-seed.ts";

it.each([
  ["yaml", '- topic: a\n  messages:\n    - value: {\n        "paid": true\n      }\n'],
  ["yaml", "- topic: a\n  messages: [\n    {value: {paid: true}},\n  ]\n"],
  ["json", `[{ topic: 'a', "messages" : [{ value : { "paid": true, } },] }]`],
])("reads %s as people type it: %j", (format, text) => {
  const { records } = parseSeed(new TextEncoder().encode(text), format, "a");
  expect(records).toEqual([{ topic: "a", messages: [{ value: { paid: true } }] }]);
});

it.each(["[1 2]", "flase", "{ a: yes }", '{"a":1 "b":2}', "[NaN]"])("rejects the value %s in JSON", (value) => {
  const bytes = new TextEncoder().encode(`[{"topic":"a",\n"messages":[{"value":${value}}]}]`);
  expect(() => parseSeed(bytes, "json", "a.json")).toThrow(/^.*a\.json, line 2: .* is not a value of JSON/);
});

it("rejects a second document of YAML, in place of dropping it", () => {
  const bytes = new TextEncoder().encode("- topic: a\n---\n- topic: b\n");
  expect(() => parseSeed(bytes, "yaml", "a.yaml")).toThrow("a single document");
});

it.each(["\n", "\r\n", "\r"])("counts lines that end with %j", (end) => {
  const parse = (...lines) => parseSeed(new TextEncoder().encode(lines.join(end)), "yaml", "a.yaml");
  expect(parse("- topic: a", "", "- topic: b").placeOf(1)).toBe("a.yaml, line 3");
  expect(() => parse("- topic: a", "", "- topic: [b", "")).toThrow("at line 3");
});
