import { expect, test } from "vitest";
import { firstOf, runsAll } from "../../support/suite-options.ts";
import { runSeed } from "../run-seed.ts";

/** Seeds that have found a bug or cover many cases. */
const SEEDS = [2, 17, 799_130_373];

test.each(firstOf(SEEDS, 1))("seed %d: interrupted offloads lose no message and leave no object", async (seed) => {
  const { failures } = await runSeed({ seed, seconds: 10, offload: true });
  expect(failures).toEqual([]);
});

test.runIf(runsAll)("a seed gives the same run twice with tiered storage", async () => {
  const first = await runSeed({ seed: 3, seconds: 5, offload: true });
  const again = await runSeed({ seed: 3, seconds: 5, offload: true });
  expect(again.hash).toBe(first.hash);
  expect(again.events).toBe(first.events);
});
