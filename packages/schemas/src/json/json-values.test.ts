import { expect, it } from "vitest";
import { valueText } from "./json-values.ts";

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
