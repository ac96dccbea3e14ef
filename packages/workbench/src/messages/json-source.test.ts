import * as fc from "fast-check";
import { expect, it } from "vitest";
import { compact, hasLongInteger, itemsOf, memberOf } from "./json-source.ts";

const space = fc.constantFrom("", " ", "\r\n\t");
/** The source of a value, without and with spaces. */
const source = fc.constantFrom(
  ...[
    "null",
    "-0",
    "1.50",
    "1e-7",
    "9007199254740991",
    "-9007199254740993",
    "0.12345678901234567",
    '"9007199254740993"',
  ]
    .concat(['""', '"a, b: [{"', '"\\\\"', '"\\" \\\\\\" }"'])
    .map((text) => [text, text]),
  ["[]", "[ ]"],
  ['{"a":[1,{"ab":" "}]}', '{ "a" : [ 1, { "ab": " " } ] }'],
);

it("finds the source of each member and item, whatever their spaces and escapes", async () => {
  const names = fc.shuffledSubarray(["", "a", "ab", "b", '"', "\\"]);
  const property = fc.property(names, fc.array(source, { minLength: 6 }), space, (names, all, gap) => {
    const [tight, spaced] = [0, 1].map((form) => names.map((_, i) => all[i][form]));
    const labels = names.map((name) => (name === "b" ? '"\\u0062"' : JSON.stringify(name)));
    const object = `{${gap}${labels.map((label, i) => [label, ":", spaced[i], ""].join(gap)).join(`,${gap}`)}}`;
    expect([...names, "abc"].map((name) => memberOf(object, name))).toEqual([...spaced, undefined]);
    expect(itemsOf(`[${gap}${spaced.join(`${gap},${gap}`)}${gap}]`)).toEqual(spaced);
    expect(compact(object)).toBe(`{${labels.map((label, i) => `${label}:${tight[i]}`)}}`);
    expect(hasLongInteger(object)).toBe(tight.includes("-9007199254740993"));
  });
  await fc.assert(property, { seed: 1, numRuns: 40 });
});
