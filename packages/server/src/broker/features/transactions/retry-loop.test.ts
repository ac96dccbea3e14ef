import { ManualClock } from "@pulsewire/runtime";
import { expect, it, vi } from "vitest";
import { RetryLoop } from "./retry-loop.ts";

const unanswered = () => new Promise<void>(() => undefined);

it("repeats work that gets no answer within 30 s, and does not count it as done", async () => {
  const clock = new ManualClock();
  const work = vi.fn().mockImplementationOnce(unanswered).mockResolvedValue(undefined);
  const running = new RetryLoop(clock).run(work);
  await clock.advance(29_000);
  expect(work).toHaveBeenCalledOnce();
  await clock.advance(2000);
  await running;
  expect([work.mock.calls.length, clock.pendingTimers]).toEqual([2, 0]);
});

it.each([
  ["an attempt", unanswered, "did not answer"],
  ["a pause", () => Promise.reject(new Error("refused")), "refused"],
])("rejects at once if it is stopped during %s", async (_, work, message) => {
  const clock = new ManualClock();
  const loop = new RetryLoop(clock);
  const running = loop.run(work);
  await clock.advance(100);
  loop.stop();
  await expect(running).rejects.toThrow(message);
  expect(clock.pendingTimers).toBe(0);
});
