import { expect, test } from "vitest";
import { firstOf } from "../../support/suite-options.ts";
import { runRegionSeed } from "./run-region-seed.ts";

/** Seeds that have found a bug or cover many cases. */
const SEEDS = [1, 2, 5, 7];

test.each(firstOf(SEEDS, 1))("seed %d: regions that part and meet again have all messages", async (seed) => {
  const { failures } = await runRegionSeed({ seed, seconds: 10 });
  expect(failures).toEqual([]);
});

test("a seed gives the same run twice with several regions", async () => {
  const first = await runRegionSeed({ seed: 7, seconds: 5 });
  const again = await runRegionSeed({ seed: 7, seconds: 5 });
  expect(again.hash).toBe(first.hash);
  expect(again.events).toBe(first.events);
});
