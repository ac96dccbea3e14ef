import * as fc from "fast-check";
import { expect, it } from "vitest";
import { indentedJson, jsonText, parseJson, parseWrittenJson, sameJson } from "./json.ts";
import { parseValue, valueText } from "./json-values.ts";

const RUNS = { seed: 1, numRuns: 6 };

const TEXTS = ["", "a", "ab", "__proto__", '"', "\\", '\\"', "//", "/*", "\n", "ü😀\ud800", "NaN", "1234567890123456"];
const ORDINARY = [...TEXTS, null, false, true, 0.5, -1e-7, -1.5e-300, [], {}];
const WHOLE_DOUBLES = [0, -0, 1, -1, 2 ** 53 - 1, 2 ** 53, -1e19, 1e20, 1e21, 1.5e300];
const LARGE_INTEGERS = [2n ** 53n, 2n ** 53n + 1n, -(2n ** 53n), 1n - 2n ** 63n, 2n ** 64n, 10n ** 30n + 1n];

/** The steps from a value to its root. Each is an array or an object, with another member before or after the value. */
const paths = fc.array(
  fc.record({
    names: fc.option(fc.shuffledSubarray(TEXTS, { minLength: 2, maxLength: 2 }), { freq: 2 }),
    other: fc.constantFrom(...ORDINARY),
    at: fc.nat(1),
  }),
  { maxLength: 3 },
);

function nested(leaf: unknown, path): unknown {
  return path.reduce((value, { names, other, at }) => {
    const items = [other].toSpliced(at, 0, value);
    return names === null ? items : Object.fromEntries(names.map((name, i) => [name, items[i]]));
  }, leaf);
}

async function forEachValue(leaves: unknown[], check: (value) => void): Promise<void> {
  const property = fc.property(paths, (path) => {
    for (const leaf of leaves) check(nested(leaf, path));
  });
  await fc.assert(property, RUNS);
}

it("reads back the JSON of a definition, in which integers and other numbers stay apart", async () => {
  await forEachValue([...ORDINARY, ...WHOLE_DOUBLES, ...LARGE_INTEGERS, 0n, -1n], (value) => {
    const text = jsonText(value);
    const commented = parseJson(`/* "a" */ // [\r\n\t${indentedJson(value)} `);
    expect([parseJson(text), sameJson(commented, value), jsonText(parseWrittenJson(text))]).toEqual([
      value,
      true,
      text,
    ]);
  });
});

it("reads back the JSON of a value with every digit, and with the type of each large number", async () => {
  await forEachValue([...ORDINARY, ...WHOLE_DOUBLES, ...LARGE_INTEGERS], (value) => {
    expect(parseValue(valueText(value))).toEqual(value);
  });
});

it("writes ordinary values as the platform does, and tells them from values with one more part", async () => {
  await forEachValue(ORDINARY, (value) => {
    const texts = [JSON.stringify(value), JSON.stringify(value, null, 2), JSON.stringify([1, value])];
    expect([jsonText(value), indentedJson(value), valueText([1n, value])]).toEqual(texts);
    const pairs = [
      [[value], [value, null]],
      [
        [0n, value],
        [0n, [value]],
      ],
      [{ a: value }, { a: value, ab: null }],
      [
        { a: 0n, b: value },
        { a: 0n, b: [value] },
      ],
    ];
    expect(pairs.filter(([a, b]) => sameJson(a, b) || sameJson(b, a))).toEqual([]);
  });
});
