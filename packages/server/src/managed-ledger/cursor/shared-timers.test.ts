import { ManualClock } from "@pulsewire/runtime";
import { describe, expect, it } from "vitest";
import { SharedTimers } from "./shared-timers.ts";

function setUp() {
  const clock = new ManualClock();
  const timers = new SharedTimers(clock);
  const called: string[] = [];
  const set = (delayMs: number, name: string) =>
    timers.setTimerAt(clock.monotonicMs() + delayMs, () => called.push(name));
  return { clock, called, set };
}

describe("shared timers", () => {
  it("use one timer for the callbacks that are due together", async () => {
    const { clock, called, set } = setUp();
    set(100, "a");
    await clock.advance(40);
    set(60, "b");
    set(61, "c");
    expect(clock.pendingTimers).toBe(2);
    await clock.advance(60);
    expect(called).toEqual(["a", "b"]);
  });

  it("cancel a timer with its last callback", async () => {
    const { clock, called, set } = setUp();
    set(10, "a");
    set(10, "b").cancel();
    set(20, "c").cancel();
    expect(clock.pendingTimers).toBe(1);
    set(20, "d");
    await clock.advance(20);
    expect(called).toEqual(["a", "d"]);
  });

  it("ignore the cancellation of a timer that has expired", async () => {
    const { clock, called, set } = setUp();
    const expired = set(-5, "a");
    await clock.advance(0);
    set(-5, "b");
    expired.cancel();
    set(-9, "c");
    expect(clock.pendingTimers).toBe(1);
    await clock.advance(0);
    expect(called).toEqual(["a", "b", "c"]);
  });
});
