import { expect, test } from "vitest";
import { drainStartsNothing, successIsFinal } from "./drain-checkers.ts";
import { keysStartInOrder } from "./ownership-checkers.ts";
import { deadLettersAreDeserved } from "./retry-checkers.ts";
import { Story } from "./story-fixture.ts";

const BATCH_AND_SINGLE = [
  ["a", "1:0"],
  ["b", "1:0"],
  ["c", "1:1"],
] as const;

test("excuses a repeat only for the messages of an unfinished batch", () => {
  const story = new Story({ type: "Exclusive" }, BATCH_AND_SINGLE);
  for (const atMs of [0, 5_000]) {
    for (const entry of ["1:0", "1:1"]) story.deliver(0, entry, atMs);
    for (const id of [0, 1, 2]) story.handle(0, id, atMs, id === 1 ? "throw" : "success");
  }
  expect(story.judge(successIsFinal)).toEqual({ reported: [2], excused: { repeatedBatch: 1 } });
});

test("reports the repeat of a batch that a worker has finished", () => {
  const story = new Story({ type: "Exclusive" }, BATCH_AND_SINGLE);
  for (const atMs of [0, 5_000]) {
    story.deliver(0, "1:0", atMs);
    for (const id of [0, 1]) story.handle(0, id, atMs);
  }
  expect(story.judge(successIsFinal)).toEqual({ reported: [0, 1], excused: {} });
});

test("excuses one missing attempt for each worker that has left with the message", () => {
  const story = new Story({ type: "Shared", maxRedeliverCount: 1 }, BATCH_AND_SINGLE);
  story.deliver(0, "1:0", 0);
  story.worker(0).stoppedMs = 100;
  for (const entry of ["1:0", "1:1"]) story.deliver(1, entry, 200);
  for (const id of [0, 2]) story.handle(1, id, 200, "throw");
  for (const { letters } of story.history.jobs) letters.push({ atMs: 300, encrypted: false, properties: {} });
  expect(story.judge(deadLettersAreDeserved)).toEqual({ reported: [1, 2], excused: { leavingCounts: 1 } });
});

test("lets a message of classic Key_Shared overtake only one that another worker holds", () => {
  const story = new Story({ type: "Key_Shared", ordered: true, maxRedeliverCount: undefined }, [
    ["a", "1:0"],
    ["a", "1:1"],
    ["b", "1:2"],
    ["b", "1:3"],
  ]);
  story.deliver(0, "1:0", 0);
  for (const entry of ["1:1", "1:2", "1:3"]) story.deliver(1, entry, 100);
  for (const id of [1, 3]) story.handle(1, id, 100);
  expect(story.judge(keysStartInOrder)).toEqual({ reported: [3], excused: { classicKeyOvertakes: 1 } });
});

test("lets a message of classic Key_Shared overtake an unseen one only during a stall", () => {
  const story = new Story({ type: "Key_Shared", ordered: true, maxRedeliverCount: undefined }, [
    ["a", "1:0"],
    ["a", "1:1"],
    ["b", "1:2"],
    ["b", "1:3"],
  ]);
  story.history.incidents.push({ what: "connectionsStalled", effect: "disruption", fromMs: 0, untilMs: 500 });
  for (const id of [1, 3]) {
    story.deliver(1, `1:${id}`, 300 * id);
    story.handle(1, id, 300 * id);
  }
  expect(story.judge(keysStartInOrder)).toEqual({ reported: [3], excused: { classicKeyOvertakes: 1 } });
});

test("lets a drain start only what a begun batch needs", () => {
  const story = new Story({ type: "Key_Shared", ordered: true }, BATCH_AND_SINGLE);
  for (const entry of ["1:0", "1:1"]) story.deliver(0, entry, 0);
  story.handle(0, 0, 0);
  story.worker(0).drain = { fromMs: 100, untilMs: 300, wasConnected: true, drained: true };
  for (const id of [1, 2]) story.handle(0, id, 200);
  expect(story.judge(drainStartsNothing)).toEqual({ reported: [2], excused: { drainFinishesBatch: 1 } });
});
