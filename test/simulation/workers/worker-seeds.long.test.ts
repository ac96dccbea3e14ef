import { expect, test } from "vitest";
import { firstOf } from "../../support/suite-options.ts";
import { runWorkerSeed } from "./run-worker-seed.ts";

const SEEDS = Array.from({ length: 24 }, (_, i) => 1 + i);

test.each(firstOf(SEEDS, 6))("seed %d gives the same run twice with a fleet of workers", async (seed) => {
  const first = await runWorkerSeed({ seed, seconds: 10 });
  const again = await runWorkerSeed({ seed, seconds: 10 });
  expect(first.failures).toEqual([]);
  expect(again).toEqual(first);
});

/** Crashing jobs, kills during drains, unloads, mixed faults, turns, a busy worker, cron, and most features together. */
const QUEUE_SEEDS = [20, 9, 4, 12, 143, 6, 22, 170];

test.each(firstOf(QUEUE_SEEDS, 4))("seed %d gives the same run twice with a queue", async (seed) => {
  const first = await runWorkerSeed({ seed, seconds: 10, isQueue: true });
  const again = await runWorkerSeed({ seed, seconds: 10, isQueue: true });
  expect(first.failures).toEqual([]);
  expect(again).toEqual(first);
});

/** Two queues, and each type of subscription with an order of keys. */
const BLOCKING_SEEDS = [
  { seed: 10_054, isQueue: false },
  { seed: 10_023, isQueue: true },
  { seed: 10_103, isQueue: false },
  { seed: 10_050, isQueue: false },
  { seed: 10_231, isQueue: false },
  { seed: 10_039, isQueue: true },
];

test.each(firstOf(BLOCKING_SEEDS, 3))("seed $seed gives the same run twice with blocked event loops", async (given) => {
  const first = await runWorkerSeed({ ...given, seconds: 20 });
  const again = await runWorkerSeed({ ...given, seconds: 20 });
  expect(first.plan.blocking).toBeDefined();
  expect(first.failures).toEqual([]);
  expect(again).toEqual(first);
});
