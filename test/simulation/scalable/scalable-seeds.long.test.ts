import { expect, test } from "vitest";
import { firstOf } from "../../support/suite-options.ts";
import { runScalableSeed } from "./run-scalable-seed.ts";

/** Seeds that have found a bug or cover many cases. */
const SEEDS = [5, 7, 8, 10, 22];

test.each(firstOf(SEEDS, 2))(
  "seed %d: each key stays in order while the segments of its topic are replaced",
  async (seed) => {
    const { failures } = await runScalableSeed({ seed, seconds: 10 });
    expect(failures).toEqual([]);
  },
);

test("a seed gives the same run twice with a scalable topic", async () => {
  const first = await runScalableSeed({ seed: 4, seconds: 5 });
  const again = await runScalableSeed({ seed: 4, seconds: 5 });
  expect(again.hash).toBe(first.hash);
  expect(again.events).toBe(first.events);
});
