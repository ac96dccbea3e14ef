import { createSeededRandom, ManualClock } from "@pulsewire/runtime";
import { expect, it, vi } from "vitest";
import { EntryWait } from "./entry-wait.ts";

it.each(["succeeds", "fails"])("retries for the next entry although a dropped one %s meanwhile", async (end) => {
  const clock = new ManualClock();
  const stalls = { after: vi.fn(), report: vi.fn(), resolve: vi.fn(), forget: vi.fn() };
  const context = { stalls, runtime: { clock, random: createSeededRandom(1) } };
  const wait = new EntryWait({ context, topic: "t", options: { subscription: "s" } });
  const begin = () => {
    const first = Promise.withResolvers();
    const need = { kind: "schema", first: first.promise, again: () => "retried", mayRecover: () => true };
    return { ...first, result: wait.until(need).catch((error) => error.message) };
  };
  const dropped = begin();
  wait.clear();
  const next = begin();
  if (end === "succeeds") dropped.resolve("late");
  else dropped.reject(new Error("late"));
  await clock.advance(1000);
  next.reject(new Error("unavailable"));
  await clock.advance(1000);
  expect([await dropped.result, await next.result]).toEqual(["late", "retried"]);
  expect([stalls.report.mock.calls.length, stalls.resolve.mock.calls.length]).toEqual([1, 2]);
});
