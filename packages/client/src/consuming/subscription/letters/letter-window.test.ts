import { ManualClock } from "@pulsewire/runtime";
import { expect, it } from "vitest";
import { outcome } from "../../../testing/fixture.ts";
import { LetterWindow } from "./letter-window.ts";

/** Creates the windows of two topics of one client. By default, their letters can use 100 bytes together. */
function start(limitBytes = 400) {
  const clock = new ManualClock();
  const context = { runtime: { clock }, memoryLimit: { limitBytes }, letterBytes: 0 };
  const windows = { dead: new LetterWindow(context, "dead"), retry: new LetterWindow(context, "retry") };
  const sends = new Map<string, PromiseWithResolvers<void>>();
  const results: Record<string, string> = {};
  return {
    clock,
    windows,
    results,
    sent: () => [...sends.keys()],
    /** Passes letters with these names and sizes to a topic. */
    pass(sizes: Record<string, number>, topic = "dead") {
      for (const [name, bytes] of Object.entries(sizes)) {
        const passed = windows[topic].pass(bytes, () => sends.getOrInsert(name, Promise.withResolvers()).promise);
        void outcome(passed).then((result) => Object.assign(results, { [name]: result }));
      }
      return clock.settle();
    },
    end(name: string, error?: Error) {
      if (error === undefined) sends.get(name).resolve();
      else sends.get(name).reject(error);
      return clock.settle();
    },
  };
}

it("keeps a small letter behind a large one that waits for room", async () => {
  const { pass, end, sent } = start();
  await pass({ first: 20, second: 60, large: 90, small: 10 });
  await end("first");
  expect(sent()).toEqual(["first", "second"]);
  await end("second");
  expect(sent()).toEqual(["first", "second", "large", "small"]);
});

it("shares the room among topics, but lets one letter of each topic go", async () => {
  const { pass, sent } = start();
  await pass({ dead1: 500, dead2: 1 });
  await pass({ retry1: 10, retry2: 1 }, "retry");
  expect(sent()).toEqual(["dead1", "retry1"]);
});

it("frees the room of a refused letter", async () => {
  const { pass, end, sent } = start();
  await pass({ refused: 100, second: 50, third: 50, fourth: 1 });
  await end("refused", new Error("no"));
  expect(sent()).toEqual(["refused", "second", "third"]);
});

it("holds no letter back if the client has no memory limit", async () => {
  const { pass, sent } = start(0);
  await pass({ first: 500, second: 500 });
  expect(sent()).toEqual(["first", "second"]);
});

it.each([
  ["after 30 s", ({ clock }) => clock.advance(30_000), "Timeout"],
  ["at a close", ({ windows }) => windows.dead.close(), "AlreadyClosed"],
])("rejects all waiting letters %s, never sends them, and keeps no room for them", async (_, interrupt, code) => {
  const scene = start();
  await scene.pass({ first: 100, second: 1, third: 1 });
  await interrupt(scene);
  await scene.end("first");
  expect([scene.sent(), scene.results]).toEqual([["first"], { first: "resolved", second: code, third: code }]);
  expect(scene.clock.pendingTimers).toBe(0);
  await scene.pass({ retry1: 50, retry2: 50 }, "retry");
  expect(scene.sent()).toEqual(["first", "retry1", "retry2"]);
});
