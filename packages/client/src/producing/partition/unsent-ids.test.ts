import { expect, it } from "vitest";
import { UnsentIds } from "./unsent-ids.ts";

it("has the ids of its ranges, except for those that were sent late", () => {
  const ids = new UnsentIds();
  ids.add(8, 9);
  ids.add(2, 4);
  ids.add(6, 5);
  ids.delete(3);
  expect([1, 2, 3, 4, 5, 6, 7, 8, 9, 10].filter((id) => ids.has(id))).toEqual([2, 4, 8, 9]);
});

it("forgets its oldest ranges", () => {
  const ids = new UnsentIds();
  for (let range = 0; range <= 40_000; range++) ids.add(3 * range, 3 * range + 1);
  expect([0, 59_998, 60_000, 60_002, 120_001].map((id) => ids.has(id))).toEqual([false, false, true, false, true]);
});

it("never reports a sent id as unsent when it has to forget some", () => {
  const ids = new UnsentIds();
  ids.add(0, 50_000);
  for (let id = 0; id <= 20_000; id++) ids.delete(id);
  expect([0, 20_000].map((id) => ids.has(id))).toEqual([false, false]);
});
