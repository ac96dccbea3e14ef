import { ManualClock } from "@pulsewire/runtime";
import { expect, it } from "vitest";
import { RunningCalls } from "./running-calls.ts";

/** Two consumers on a platform without async contexts, as in a browser. */
function fixture() {
  const clock = new ManualClock();
  const running = { a: [], b: [] };
  const consumers = Object.keys(running).map((name) => ({ listCalls: () => running[name] }));
  const calls = new RunningCalls({ clock }, { consumers });
  /** Resolves with the length of a wait. */
  async function waitMs(timeoutMs?: number): Promise<number> {
    const startMs = clock.monotonicMs();
    const ended = calls.ended(timeoutMs, async () => undefined).then(() => clock.monotonicMs() - startMs);
    await clock.advance(timeoutMs ?? 10_000);
    return ended;
  }
  return { clock, running, calls, waitMs };
}

it("passes calls after two seconds, and gives later calls of only that consumer a quarter of the time", async () => {
  const { running, calls, waitMs } = fixture();
  running.a = [{}, {}];
  expect([await waitMs(), calls.isAwaited()]).toEqual([2000, false]);
  running.a.push({});
  expect(await waitMs()).toBe(500);
  running.a.push({});
  expect(await waitMs()).toBe(125);
  running.b = [{}];
  expect(await waitMs()).toBe(2000);
});

it("gives consumers that wait together the longest of their times, and lowers each", async () => {
  const { running, waitMs } = fixture();
  running.a = [{}];
  await waitMs();
  Object.assign(running, { a: [{}], b: [{}] });
  expect(await waitMs()).toBe(2000);
  running.a = [{}];
  expect(await waitMs()).toBe(125);
  running.b = [{}];
  expect(await waitMs()).toBe(500);
});

it("counts the two seconds from the latest end of a call", async () => {
  const { clock, running, waitMs } = fixture();
  running.a = [{}];
  running.b = [{}];
  clock.setTimer(1499.5, () => running.b.pop());
  expect(await waitMs()).toBe(3500);
});

it("waits at most ten seconds for a consumer that never runs out of work, and less the next time", async () => {
  const { clock, running, waitMs } = fixture();
  running.a = [{}];
  clock.setTicker(300, () => running.a.splice(0, 1, {}));
  expect(await waitMs()).toBe(10_000);
  running.a = [{}];
  expect(await waitMs()).toBe(2500);
});

it("waits for a long call within timeoutMs, and no longer", async () => {
  const { clock, running, waitMs } = fixture();
  running.a = [{}];
  clock.setTimer(2999.5, () => running.a.pop());
  expect(await waitMs(4000)).toBe(3000);
  running.a = [{}];
  expect(await waitMs(300)).toBe(300);
});

it("lets a timer excuse only the calls that ran when it was set, and only while it is pending", () => {
  const { running, calls } = fixture();
  running.a = [{}];
  const endWait = calls.onTimer();
  expect(calls.isAwaited()).toBe(false);
  running.b = [{}];
  expect(calls.isAwaited()).toBe(true);
  running.b = [];
  endWait();
  expect(calls.isAwaited()).toBe(true);
});
