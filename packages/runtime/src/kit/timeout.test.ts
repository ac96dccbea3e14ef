import { expect, it, vi } from "vitest";
import { ManualClock } from "../memory/manual-clock.ts";
import { Timeout } from "./timeout.ts";

const never = () => new Promise(() => undefined);
const tooLate = () => {
  throw new Error("too late");
};

it.each([false, true])("resolves with the late result when the time is over (skipsStalls: %s)", async (skipsStalls) => {
  const clock = new ManualClock();
  const timeout = new Timeout(clock, 1000, () => "late", { skipsStalls });
  const result = timeout.run(never);
  await clock.advance(999);
  expect(timeout.isExpired).toBe(false);
  await clock.advance(1);
  expect(await result).toBe("late");
});

it("waits on after a stall of the process only with skipsStalls", async () => {
  const clock = new ManualClock();
  const monotonicMs = clock.monotonicMs.bind(clock);
  let stalledMs = 0;
  clock.monotonicMs = () => monotonicMs() + stalledMs;
  const timeouts = [false, true].map((skipsStalls) => new Timeout(clock, 2000, () => "late", { skipsStalls }));
  await clock.advance(1900);
  stalledMs = 60_000;
  await clock.advance(100);
  expect(timeouts.map(({ isExpired }) => isExpired)).toEqual([true, false]);
});

it("stops its timer when the work resolves, rejects or throws", async () => {
  const clock = new ManualClock();
  const late = vi.fn();
  expect(await new Timeout(clock, 10, late).run(async () => "done")).toBe("done");
  await expect(new Timeout(clock, 10, late).run(async () => tooLate())).rejects.toThrow();
  await expect(new Timeout(clock, 10, late).run(tooLate)).rejects.toThrow();
  await clock.advance(10);
  expect(late).not.toHaveBeenCalled();
});

it("rejects with the late error although aborting the work resolves it", async () => {
  const clock = new ManualClock();
  const work = Promise.withResolvers();
  const result = new Timeout(clock, 10, tooLate, { onFailed: work.resolve }).run(() => work.promise);
  await Promise.all([expect(result).rejects.toThrow("too late"), clock.advance(10)]);
  expect(await work.promise).toEqual(new Error("too late"));
});

it("shares its time between steps, and starts it again on request", async () => {
  const clock = new ManualClock();
  const timeout = new Timeout(clock, 10, () => "late");
  await clock.advance(9);
  timeout.restart();
  await clock.advance(9);
  expect(await timeout.race("first")).toBe("first");
  await clock.advance(1);
  expect(await timeout.race("second")).toBe("late");
});
