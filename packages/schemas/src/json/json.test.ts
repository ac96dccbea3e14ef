import * as fc from "fast-check";
import { expect, it } from "vitest";
import { indentedJson, jsonText, parseJson, parseWrittenJson, sameJson } from "./json.ts";
import { parseValue, valueText } from "./json-values.ts";

const RUNS = { seed: 1, numRuns: 60 };

const text = fc.constantFrom(
  "",
  "a",
  "ab",
  "__proto__",
  '"',
  "\\",
  '\\"',
  "//",
  "/*",
  "\n",
  "ü😀\ud800",
  "NaN",
  "1234567890123456",
);
const large = fc.constantFrom(2n ** 53n, 2n ** 53n + 1n, -(2n ** 53n), 1n - 2n ** 63n, 2n ** 64n, 10n ** 30n + 1n);
const number = fc.constantFrom(0, -0, 1, -1, 0.1, 1e-7, -1.5e-300, 2 ** 53 - 1, 2 ** 53, -1e20, 1e21, 1.5e300);

function treesOf(leaf: fc.Arbitrary<unknown>, depth = 2): fc.Arbitrary<unknown> {
  const scalar = fc.oneof(leaf, leaf, text, fc.constantFrom(null, false, true));
  if (depth === 0) return scalar;
  const part = treesOf(leaf, depth - 1);
  return fc.oneof(scalar, fc.array(part, { maxLength: 3 }), fc.dictionary(text, part, { maxKeys: 3 }));
}

it("reads back the JSON of a definition, in which integers and other numbers stay apart", async () => {
  const trees = treesOf(fc.oneof(number, large, fc.constantFrom(0n, 1n, -1n)));
  const property = fc.property(trees, (value) => {
    for (const written of [jsonText(value), `/* "a" */ // [\r\n\t${indentedJson(value)} `]) {
      expect(parseJson(written)).toEqual(value);
      expect(sameJson(parseJson(written), value)).toBe(true);
      expect(jsonText(parseWrittenJson(written))).toBe(jsonText(value));
    }
  });
  await fc.assert(property, RUNS);
});

it("reads back the JSON of a value with every digit, and with the type of each large number", async () => {
  const property = fc.property(treesOf(fc.oneof(number, large)), (value) => {
    expect(parseValue(valueText(value))).toEqual(value);
  });
  await fc.assert(property, RUNS);
});

it("writes and compares as the platform does where a value has only ordinary numbers", async () => {
  const trees = treesOf(fc.constantFrom(0.5, -1e-7));
  const property = fc.property(trees, (value) => {
    expect([jsonText(value), indentedJson(value)]).toEqual([JSON.stringify(value), JSON.stringify(value, null, 2)]);
    expect(valueText([1n, value])).toBe(JSON.stringify([1, value]));
    for (const [a, b] of [
      [
        [0n, value],
        [0n, value, 1n],
      ],
      [
        [0n, value],
        [0n, [value]],
      ],
      [{ a: value }, { a: value, ab: null }],
      [
        { a: 0n, b: value },
        { a: 0n, b: [value] },
      ],
    ]) {
      expect([sameJson(a, b), sameJson(b, a)]).toEqual([false, false]);
    }
  });
  await fc.assert(property, { ...RUNS, numRuns: 20 });
});
