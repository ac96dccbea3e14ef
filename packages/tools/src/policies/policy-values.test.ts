import { expect, it } from "vitest";
import { contains } from "./policy-values.ts";

it.each([
  [["a", "b"], ["b", "a"], true],
  [["a"], ["a", "b"], false],
  [["a", "b"], ["a"], false],
  [{ a: 1, added: 2 }, { a: 1 }, true],
  [{ a: 1 }, { a: 1, off: false, none: 0 }, true],
  [{ a: 1 }, { a: 1, on: true }, false],
  [{}, { text: "" }, false],
  [{ a: { b: 1 } }, { a: { b: 2 } }, false],
  [null, {}, false],
])("compares the policy %j of a cluster with %j as %s", (existing, wanted, isSame) => {
  expect(contains(existing, wanted)).toBe(isSame);
});
