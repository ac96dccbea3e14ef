import { expect, it } from "vitest";
import { memoryRuntime } from "../testing/fixture.ts";
import { Listeners } from "./listeners.ts";
import { ProcessHold } from "./process-hold.ts";

/** Calls the listeners a, b and c once each. The call of a lasts until `finish`. */
async function start(threads: number | undefined) {
  const { clock } = memoryRuntime();
  const listeners = new Listeners({ clock, logger: () => console, hold: new ProcessHold(undefined), threads });
  const work = Promise.withResolvers<void>();
  const called: string[] = [];
  const [, b] = [..."abc"].map((name) => {
    const listening = listeners.add(name);
    listening.start();
    void listening.call({ run: () => called.push(name) === 1 && work.promise });
    return listening;
  });
  await clock.settle();
  return { b, called, finish: work.resolve, settle: () => clock.settle() };
}

it.each([
  [1, "a", "abc"],
  [2, "ab", "abc"],
  [undefined, "abc", "abc"],
])("with %s threads, only the listeners %s run while the first one is busy", async (threads, during, after) => {
  const { called, finish, settle } = await start(threads);
  expect(called.join("")).toBe(during);
  finish();
  await settle();
  expect(called.join("")).toBe(after);
});

it("a listener that stops just before or after it gets its turn passes the turn on", async () => {
  const results = new Set<string>();
  for (let steps = 0; steps < 5; steps++) {
    const { b, called, finish, settle } = await start(1);
    finish();
    for (let step = 0; step < steps; step++) await undefined;
    b.stop();
    await settle();
    results.add(called.join(""));
  }
  expect([...results]).toEqual(["ac", "abc"]);
});

it("a listener that leaves its thread no longer waits for the others", async () => {
  const { b, called, settle } = await start(1);
  b.leaveLane();
  await settle();
  expect(called).toEqual(["a", "b"]);
});
