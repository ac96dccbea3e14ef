import { expect, test } from "vitest";
import { firstOf } from "../support/suite-options.ts";
import { runSeed } from "./run-seed.ts";

/** Simulated seconds. */
const SECONDS = 10;

/** Seeds that have found a bug or cover many cases. Bookies store entries in memory. */
const SEEDS = [3, 7, 13, 16, 30, 33, 34, 37, 43, 50, 189, 1015, 2094, 21_394_272, 26_332_259];

test.each(firstOf(SEEDS, 3))(
  "seed %d: no message is lost, reordered or duplicated under random faults",
  async (seed) => {
    const { failures } = await runSeed({ seed, seconds: SECONDS, storage: "memory" });
    expect(failures).toEqual([]);
  },
);

/** The same for bookies with disks. */
const DISK_SEEDS = [31, 103, 105, 110, 20_194, 77_027];

test.each(firstOf(DISK_SEEDS, 1))(
  "seed %d: no message is lost, reordered or duplicated when disks fail too",
  async (seed) => {
    const { failures } = await runSeed({ seed, seconds: SECONDS, storage: "disks" });
    expect(failures).toEqual([]);
  },
);

test.each(["memory", "disks"] as const)("a seed gives the same run twice, in %s", async (storage) => {
  const first = await runSeed({ seed: 20, seconds: 5, storage });
  const again = await runSeed({ seed: 20, seconds: 5, storage });
  expect(again.hash).toBe(first.hash);
  expect(again.events).toBe(first.events);
});
