import { expect, test } from "vitest";
import { firstOf } from "../../support/suite-options.ts";
import { runClientSeed } from "./run-client-seed.ts";

const SEEDS = Array.from({ length: 24 }, (_, i) => 1 + i);

test.each(firstOf(SEEDS, 3))("seed %d gives the same run twice with readers, producers and failovers", async (seed) => {
  const first = await runClientSeed({ seed, seconds: 10 });
  const again = await runClientSeed({ seed, seconds: 10 });
  expect(first.failures).toEqual([]);
  expect(again).toEqual(first);
});
