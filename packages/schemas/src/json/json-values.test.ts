import { expect, it } from "vitest";
import { parseValue, valueText } from "./json-values.ts";

it.each<[unknown]>([
  [[Number.NaN, Number.NEGATIVE_INFINITY]],
  [[undefined, () => 1, Symbol("s"), 1]],
  [new Array(2)],
  [{ method: () => 1, symbol: Symbol("s"), nothing: { toJSON: () => undefined } }],
  [{ secret: 1, toJSON: (key: string) => key }],
  [[new Date(0), new Map(), Uint8Array.of(1)]],
])("writes what JSON.stringify does next to a bigint (%#)", (part) => {
  expect(valueText({ id: 1n, part })).toBe(JSON.stringify({ id: 1, part }));
});

it("rejects a circular value", () => {
  const items: unknown[] = [];
  items.push(items);
  expect(() => valueText(items)).toThrow("circular");
});

it("keeps an integer above 2^53 exact at any offset", () => {
  for (let offset = 0; offset < 40; offset++) {
    const space = " ".repeat(offset);
    expect(parseValue(`${space}9007199254740993`)).toBe(9007199254740993n);
    expect(parseValue(`[123456789012345,${space}-9007199254740993]`)).toEqual([123456789012345, -9007199254740993n]);
  }
});
