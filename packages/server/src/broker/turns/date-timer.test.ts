import { ManualClock } from "@pulsewire/runtime";
import { expect, it, vi } from "vitest";
import { setDateTimer } from "./date-timer.ts";

it("calls back once, soon after the date has jumped past its time", async () => {
  const clock = new ManualClock();
  const callback = vi.fn();
  const dueMs = clock.now() + 600_000;
  setDateTimer(clock, dueMs, callback);
  await clock.advance(60_000);
  expect(callback).not.toHaveBeenCalled();
  vi.spyOn(clock, "now").mockReturnValue(dueMs + 1);
  await clock.advance(10_000);
  expect(callback).toHaveBeenCalledOnce();
  await clock.advance(600_000);
  expect(callback).toHaveBeenCalledOnce();
});

it.each([0, 25_000])("never calls back if it is cancelled after %d ms", async (waitMs) => {
  const clock = new ManualClock();
  const callback = vi.fn();
  const timer = setDateTimer(clock, clock.now() + 60_000, callback);
  await clock.advance(waitMs);
  timer.cancel();
  await clock.advance(120_000);
  expect(callback).not.toHaveBeenCalled();
});
