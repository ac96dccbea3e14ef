import { expect, test } from "vitest";
import { fromJsonLines } from "./import-lines.ts";
import { isUnedited, parseLine } from "./line-parser.ts";

test.each([
  [
    '{"value": { "a" : 9007199254740993, "b":[1.50,"}\\\\"]} ,"key":"k"}',
    '{ "a" : 9007199254740993, "b":[1.50,"}\\\\"]}',
  ],
  ['{"properties":{"value":"x"},"key":"\\"value\\":","value":[]}', "[]"],
  ['{"value":1,"\\u0076alue":2e0}', "2e0"],
  ['{"value":null}', "null"],
])("keeps the spelling of the value in %s", (line, json) => {
  expect(parseLine(line)[0]?.json).toBe(json);
});

test("reads the lines that the first release of the console exported", () => {
  const file = [
    '{"topic":"public/default/a","messages":[{"value":"hello","properties":{"a":"b"},"eventTime":7}]}',
    '{"topic":"public/default/a","messages":[{"base64":"/wA=","key":"k"}, {"value": {"a": 1}}]}',
  ];
  expect(fromJsonLines(Buffer.from(file.join("\n\n")), "a.jsonl")).toMatchObject([
    { number: 1, line: { string: "hello", properties: { a: "b" }, eventTime: 7 } },
    { number: 3, line: { data: Uint8Array.of(255, 0), key: "k" } },
    { number: 3, line: { json: '{"a":1}' } },
  ]);
});

test("takes numbers as keys and properties, and null as missing", () => {
  const [line] = parseLine('{"key":9007199254740993,"value":"","base64":null,"properties":{"__proto__":1.0}}');
  expect([line?.key, line?.data, Object.entries(line?.properties ?? {})]).toEqual([
    "9007199254740993",
    undefined,
    [["__proto__", "1.0"]],
  ]);
});

test.each([
  ["{", "as jq -c writes it"],
  ["[1]", "must be an object"],
  ['{"key":"k"}', "needs a value or base64"],
  ['{"base64":"a?"}', "base64 must be bytes in base64"],
  ['{"value":1,"eventTime":"today"}', "eventTime must be a whole number"],
  ['{"value":1,"eventTime":-1}', "eventTime must be a whole number"],
  ['{"value":1,"properties":{"a":{}}}', "properties.a must be a text"],
  ['{"value":1,"schema":"AVRO"}', "schema must be an object"],
  ['{"base64":"","encrypted":true}', "is encrypted"],
])("rejects %s with the number of its line", (line, reason) => {
  expect(() => fromJsonLines(Buffer.from(`{"value":1}\n${line}`), "a.jsonl")).toThrow(
    new RegExp(`^Line 2: .*${reason}`),
  );
});

test("tells an edited value from one that is only written differently", () => {
  expect(isUnedited('{"b":1.0,"a":"\\u0041"}', '{"a":"A", "b":1}')).toBe(true);
  expect(isUnedited('{"a":[]}', '{"a":{}}')).toBe(false);
  expect(() => isUnedited("[9007199254740992]", "[9007199254740993]")).toThrow("jq may have rounded");
});
