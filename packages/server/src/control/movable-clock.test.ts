import { ManualClock } from "@pulsewire/runtime";
import { expect, it } from "vitest";
import { MovableClock } from "./movable-clock.ts";

const fixture = (): { base: ManualClock; clock: MovableClock; fired: string[]; at(ms: number): void } => {
  const base = new ManualClock();
  const clock = new MovableClock(base, async () => []);
  const fired: string[] = [];
  return { base, clock, fired, at: (ms) => void clock.setTimer(ms, () => fired.push(`${ms}`)) };
};

it("stops time while it is paused, apart from short timers", async () => {
  const { base, clock, fired, at } = fixture();
  at(1000);
  at(50);
  clock.pause(true);
  const pausedMs = clock.now();
  at(60);
  at(2000);
  await base.advance(5000);
  expect(fired).toEqual(["50", "60"]);
  expect(clock.now()).toBe(pausedMs);
  clock.pause(false);
  await base.advance(999);
  expect(fired).toHaveLength(2);
  await base.advance(1);
  expect(fired).toEqual(["50", "60", "1000"]);
  expect(clock.now()).toBe(pausedMs + 1000);
});

it("moves paused time ahead, and continues from there", async () => {
  const { base, clock, fired, at } = fixture();
  at(1000);
  at(1500);
  clock.pause(true);
  const pausedMs = clock.monotonicMs();
  await clock.advance(1400);
  expect(fired).toEqual(["1000"]);
  expect(clock.monotonicMs()).toBe(pausedMs + 1401);
  clock.pause(false);
  await base.advance(99);
  expect(fired).toEqual(["1000", "1500"]);
});

it("follows the date of the machine after a sleep", () => {
  const { base, clock } = fixture();
  const awakeMs = clock.now() + 3_600_000;
  base.now = () => awakeMs;
  expect(clock.now()).toBe(awakeMs);
});

it("skips most ticks of a long move, but not those around a timer and before the end", async () => {
  const { clock } = fixture();
  const dayMs = 86_400_000;
  const ticks: number[] = [];
  let overdueMs = 0;
  clock.setTicker(10_000, () => ticks.push(clock.monotonicMs()));
  const look = (): void => {
    overdueMs = Math.max(overdueMs, clock.monotonicMs() - (ticks.at(-1) ?? 0));
    clock.setTimer(30_000, look, { recurring: true });
  };
  look();
  const exact: number[] = [];
  for (const days of [40, 333]) clock.setTimer(days * dayMs, () => exact.push(clock.monotonicMs() / dayMs));
  await clock.advance(1000 * dayMs);

  expect(exact).toEqual([40, 333]);
  expect(overdueMs).toBeLessThan(10_000);
  expect(ticks.length).toBeLessThan(150);
  const days = ticks.map((ms) => Math.floor(ms / dayMs));
  expect(Math.max(...days.map((day, index) => day - (days[index - 1] ?? 0)))).toBe(25);
  const around = [1, 2, 3, 37, 38, 39, 40, 41, 42, 330, 331, 332, 333, 334, 335, 997, 998, 999, 1000];
  expect(days).toEqual(expect.arrayContaining(around));
});

/** Moves by 1,000 hours with a check that wants every stop. `costOf` returns the real time of the nth check. */
async function moveWith(costOf) {
  const base = new ManualClock();
  let realMs = 0;
  base.monotonicMs = () => realMs;
  const clock = new MovableClock(base, async () => []);
  const hours = [0];
  const check = () => {
    realMs += costOf(hours.push(clock.monotonicMs() / 3_600_000) - 1);
    clock.setTimer(1000, check, { recurring: true, startsWaits: true });
  };
  clock.setTimer(1000, check, { recurring: true, startsWaits: true });
  await clock.advance(1000 * 3_600_000);
  return { realMs, gapHours: Math.max(...hours.slice(1).map((hour, index) => hour - hours[index])) };
}

it.each([
  ["the first stop", (n) => (n === 1 ? 300 : 0.1)],
  ["every hundredth stop", (n) => (n % 100 === 0 ? 100 : 0.1)],
])("skips no more ticks if a busy machine delays %s", async (_, costOf) => {
  expect((await moveWith(costOf)).gapHours).toBeCloseTo(1, 2);
});

it.each([
  ["each stop", () => 50],
  ["every second stop", (n) => (n % 2) * 20],
])("ends a move within about two seconds if clients are slow at %s", async (_, costOf) => {
  const { realMs } = await moveWith(costOf);
  expect(realMs).toBeGreaterThan(1500);
  expect(realMs).toBeLessThan(2200);
});
