import { ManualClock } from "@pulsewire/runtime";
import { expect, it } from "vitest";
import { DelayedMessages } from "./delayed-messages.ts";

function start(deliversEarlyMs = undefined) {
  const clock = new ManualClock({ startMs: 0 });
  /** The time and the entry ids of each release. */
  const releases = [];
  const entries = [];
  const delayed = new DelayedMessages({ clock, deliversEarlyMs }, (due) => {
    entries.push(...due);
    releases.push(`${clock.now()}: ${due.map(({ position }) => position.entryId).sort()}`);
  });
  const add = (entryId, deliverAtMs) => delayed.add({ ledgerId: 3, entryId }, deliverAtMs, 7);
  return { clock, delayed, releases, entries, add };
}

it("releases each entry at its time, with one timer, in whichever order they are added", async () => {
  const { clock, delayed, releases, add } = start();
  for (const [entryId, deliverAtMs] of [30, 10, 20, 10, 40].entries()) add(entryId, deliverAtMs);
  expect([delayed.size, clock.pendingTimers]).toEqual([5, 1]);
  await clock.advance(100);
  expect(releases).toEqual(["10: 1,3", "20: 2", "30: 0", "40: 4"]);
  expect([delayed.size, clock.pendingTimers]).toEqual([0, 0]);
});

it("keeps the first time of an entry that is added twice, and releases it with its hash", async () => {
  const { clock, entries, add } = start();
  for (const deliverAtMs of [20, 10]) add(1, deliverAtMs);
  await clock.advance(100);
  expect(entries).toEqual([{ position: { ledgerId: 3, entryId: 1 }, deliverAtMs: 20, hash: 7 }]);
});

it("forgets its entries and its timer when it is cleared", async () => {
  const { clock, delayed, releases, add } = start();
  add(1, 10);
  delayed.clear();
  expect([delayed.size, clock.pendingTimers]).toEqual([0, 0]);
  add(1, 50);
  await clock.advance(100);
  expect(releases).toEqual(["50: 1"]);
});

it.each([
  [undefined, 0, []],
  [100, 100, ["0: 1"]],
])("with an allowance of %s ms, an entry is due %i ms before its time", (deliversEarlyMs, lastDueMs, released) => {
  const { delayed, releases, add } = start(deliversEarlyMs);
  expect([delayed.isDue(lastDueMs), delayed.isDue(lastDueMs + 1)]).toEqual([true, false]);
  add(1, lastDueMs);
  add(2, lastDueMs + 1);
  for (let i = 0; i < 2; i++) delayed.releaseEarly();
  expect(releases).toEqual(released);
});
