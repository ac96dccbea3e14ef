import { expect, it, vi } from "vitest";
import { RequestAttempt } from "./request-attempt.ts";

function start(): { source: AbortController; attempt: RequestAttempt } {
  const source = new AbortController();
  return { source, attempt: new RequestAttempt({ attempt: 1, isLastAttempt: false, signal: source.signal }) };
}

it("aborts its signal with the first reason, whether a handler asks for it before or afterwards", () => {
  const early = start();
  const { signal } = early.attempt;
  early.source.abort("drained");
  early.attempt.expire("late");
  expect([signal.reason, early.attempt.state]).toEqual(["drained", "aborted"]);

  const late = start();
  late.attempt.onStopped = vi.fn();
  late.attempt.expire("late");
  late.source.abort("drained");
  expect([late.attempt.signal.reason, late.attempt.state]).toEqual(["late", "aborted"]);
  expect(late.attempt.onStopped).toHaveBeenCalledExactlyOnceWith("late");
});

it("outlives the consumer's attempt only if it is detached in time", () => {
  const detached = start();
  expect(detached.attempt.detach()).toBe(true);
  detached.source.abort("drained");
  expect(detached.attempt.signal.aborted).toBe(false);

  const aborted = start();
  aborted.source.abort("drained");
  expect(aborted.attempt.detach()).toBe(false);
});
