import { expect, it, vi } from "vitest";
import { ManualClock } from "../memory/manual-clock.ts";
import { TimeLimit } from "./time-limit.ts";

/** A clock whose time can pass without running timers. */
class StallingClock extends ManualClock {
  stalledMs = 0;

  override monotonicMs(): number {
    return super.monotonicMs() + this.stalledMs;
  }
}

function start(limitMs: number) {
  const clock = new StallingClock();
  const onExpired = vi.fn();
  return { clock, onExpired, limit: new TimeLimit(clock, limitMs, onExpired).start() };
}

it.each([1, 499, 1001, 30_000])("expires after exactly %i ms if the process runs", async (limitMs) => {
  const { clock, onExpired } = start(limitMs);
  await clock.advance(limitMs - 1);
  expect(onExpired).not.toHaveBeenCalled();
  await clock.advance(1);
  expect(onExpired).toHaveBeenCalledOnce();
  expect(clock.pendingTimers).toBe(0);
});

it("does not count a stall, also before its timer has run", async () => {
  const { clock, limit, onExpired } = start(8000);
  clock.stalledMs = 60_000;
  expect(limit.remainingMs).toBe(7000);
  await clock.advance(7999);
  expect(onExpired).not.toHaveBeenCalled();
  await clock.advance(1);
  expect(onExpired).toHaveBeenCalledOnce();
});

it("repeats a late last step once, so that a process that is always busy times out", async () => {
  const { clock, onExpired } = start(8000);
  for (let step = 0; step < 9; step++) {
    expect(onExpired).not.toHaveBeenCalled();
    clock.stalledMs += 60_000;
    await clock.advance(1000);
  }
  expect(onExpired).toHaveBeenCalledOnce();
});

it("lets input that has arrived cancel it", async () => {
  const { clock, limit, onExpired } = start(100);
  const soon = vi.spyOn(clock, "soon").mockReturnValue();
  await clock.advance(100);
  limit.cancel();
  soon.mock.calls[0][0]();
  expect(onExpired).not.toHaveBeenCalled();
});

it("is over when it expires, even if the clock is a little behind", async () => {
  const { clock, limit } = start(100);
  clock.stalledMs = -1e-9;
  await clock.advance(100);
  expect(limit.isOver(0)).toBe(true);
});
