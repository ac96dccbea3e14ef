import { expect, it } from "vitest";
import { isReadBy } from "./way-back.ts";

it.each([
  [[], [], false],
  [[], ["a"], false],
  [["a"], [], false],
  [["a", "b"], ["c"], false],
  [["a", "b"], ["c", "b"], true],
  [["a", "b"], ["a"], true],
])("a retry topic with the readers %j is read by one of the workers %j: %s", (readers, workers, isRead) => {
  expect(isReadBy({ readers }, workers)).toBe(isRead);
});
