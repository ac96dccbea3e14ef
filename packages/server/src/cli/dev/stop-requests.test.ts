import type { Clock } from "@pulsewire/runtime";
import { expect, it } from "vitest";
import { watchStopRequests } from "./stop-requests.ts";

it("counts the signals within a second as one, and kills for a later one", () => {
  let nowMs = 0;
  const clock = { monotonicMs: () => nowMs, setTicker: () => ({ cancel: () => undefined }) } as unknown as Clock;
  const calls: string[] = [];
  using _requests = watchStopRequests(clock, {
    stop: (signal) => calls.push(`${signal} at ${nowMs}`),
    kill: () => calls.push(`kill at ${nowMs}`),
  });
  for (nowMs of [0, 5, 999, 1000, 1005]) process.emit("SIGHUP", "SIGHUP");
  expect(calls).toEqual(["SIGHUP at 0", "kill at 1000"]);
});
