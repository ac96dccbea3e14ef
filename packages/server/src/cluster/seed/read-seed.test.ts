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
