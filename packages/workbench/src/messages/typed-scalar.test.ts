import { jsonText, parseAvro } from "@pulsewire/schemas";
import { expect, test } from "vitest";
import { scalarIn } from "./typed-scalar.ts";

test.each([
  ["int", " -5 ", "-5"],
  ["int", "1e3", "1000"],
  ["int", "", '""'],
  ["int", "-", '"-"'],
  ["long", "9223372036854775807", "9223372036854775807"],
  ["double", "0.10000000000000000001", "0.10000000000000000001"],
  ["double", "+.5", "0.5"],
  ["double", "0x10", '"0x10"'],
  ["double", "1e999", '"1e999"'],
  ["string", " 5", '" 5"'],
])("reads the %s %j as %s", (type, text, json) => {
  expect(jsonText(scalarIn(parseAvro(`"${type}"`), text))).toBe(json);
});
