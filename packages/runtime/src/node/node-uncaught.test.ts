import { expect, it } from "vitest";
import { createNodeClientRuntime, createNodeRuntime } from "./index.ts";

const listeners = () => ["uncaughtExceptionMonitor", "uncaughtException"].map((event) => process.listenerCount(event));

it("has one monitor for the observers of all runtimes, until the last one stops", () => {
  const [monitors, handlers] = listeners();
  const seen = [];
  const [first, ...others] = Array.from({ length: 12 }, (_, i) =>
    (i % 2 ? createNodeRuntime() : createNodeClientRuntime()).observeUncaught(() => seen.push(i)),
  );
  first();
  first();
  process.emit("uncaughtExceptionMonitor", new Error("no"));
  expect([seen, listeners()]).toEqual([others.map((_, i) => i + 1), [monitors + 1, handlers]]);
  for (const stop of others) stop();
  expect(listeners()).toEqual([monitors, handlers]);
});
