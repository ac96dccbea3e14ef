import { afterEach, beforeEach, expect, it, vi } from "vitest";
import type { Clock } from "../clock.ts";

const YEAR_MS = 365 * 86_400_000;

beforeEach(() => {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "setInterval", "clearInterval"] });
  // Load the clocks again, because they keep the functions that exist when they are loaded.
  vi.resetModules();
  vi.doMock("node:timers", () => ({ default: globalThis }));
});
afterEach(() => {
  vi.doUnmock("node:timers");
  vi.useRealTimers();
  // Later test files in this process must not get the modules that have kept fake functions.
  vi.resetModules();
});

const clocks: [string, () => Promise<Clock>][] = [
  ["Node.js", async () => (await import("../node/index.ts")).createNodeRuntime().clock],
  ["browsers", async () => (await import("../web/index.ts")).createWebRuntime().clock],
];

it.each(clocks)("the clock for %s supports timers and tickers of a year", async (_, clockOf) => {
  const clock = await clockOf();
  const seen: string[] = [];
  clock.setTimer(YEAR_MS, () => seen.push("timer"));
  clock.setTimer(YEAR_MS, () => seen.push("never")).cancel();
  const ticker = clock.setTicker(YEAR_MS, () => seen.push("tick"));
  const late = clock.setTimer(YEAR_MS, () => seen.push("never"));
  vi.advanceTimersByTime(YEAR_MS - 1);
  expect(seen).toEqual([]);
  // Cancel the timer while the last of its platform timers is pending.
  late.cancel();
  vi.advanceTimersByTime(1);
  expect(seen).toEqual(["timer", "tick"]);
  vi.advanceTimersByTime(YEAR_MS);
  expect(seen).toEqual(["timer", "tick", "tick"]);
  ticker.cancel();
  expect(vi.getTimerCount()).toBe(0);
});
