import { createSeededRandom, ManualClock } from "@pulsewire/runtime";
import { describe, expect, it } from "vitest";
import { DelayQueue } from "./delay-queue.ts";

function make(): { clock: ManualClock; queue: DelayQueue<string, string>; due: [number, string[]][] } {
  const clock = new ManualClock();
  const due: [number, string[]][] = [];
  const queue = new DelayQueue<string, string>(clock, (items) => due.push([clock.monotonicMs(), items]));
  return { clock, queue, due };
}

describe("a delay queue", () => {
  it("returns all items that are due at the same time in one call", async () => {
    const { clock, queue, due } = make();
    queue.add("late", 20_000, "late");
    queue.add("early", 10_000, "early");
    queue.add("too", 10_000, "too");
    await clock.advance(9999);
    expect(due).toEqual([]);
    await clock.advance(20_000);
    expect(due).toEqual([
      [10_000, ["early", "too"]],
      [20_000, ["late"]],
    ]);
    expect(clock.pendingTimers).toBe(0);
  });

  it("removes deleted items from memory before they are due", async () => {
    const { clock, queue, due } = make();
    queue.add("last", 70_000, "last");
    queue.add("first", 50_000, "first");
    for (let i = 0; i < 10_000; i++) {
      queue.add(`a${i}`, 60_000, "a");
      queue.delete(`a${i}`);
      queue.add("again", 60_000, String(i));
    }
    expect(queue.held).toBeLessThan(100);
    await clock.advance(100_000);
    expect(due.map(([, items]) => items)).toEqual([["first"], ["9999"], ["last"]]);
  });

  it("does not return deleted or replaced items", async () => {
    const { clock, queue, due } = make();
    queue.add("a", 10, "a");
    queue.add("b", 10, "b");
    queue.add("a", 30, "a again");
    expect(queue.has("b")).toBe(true);
    queue.delete("b");
    queue.delete("b");
    expect(queue.has("b")).toBe(false);
    await clock.advance(100);
    expect(due).toEqual([[30, ["a again"]]]);
  });

  it("counts from each addition, also for an item that is due before the timer", async () => {
    const { clock, queue, due } = make();
    queue.add("late", 100, "late");
    await clock.advance(10);
    queue.add("early", 20, "early");
    queue.add("almost", 20.5, "almost");
    queue.add("next", 21, "next");
    expect([queue.size, clock.pendingTimers]).toEqual([4, 1]);
    await clock.advance(100);
    expect(due).toEqual([
      [30, ["early", "almost"]],
      [31, ["next"]],
      [100, ["late"]],
    ]);
    expect([queue.size, queue.has("late")]).toEqual([0, false]);
  });

  it("returns items with the same time in the order of their addition, and none from before it was cleared", async () => {
    const { clock, queue, due } = make();
    queue.add("cleared", 5, "cleared");
    queue.clear();
    for (const item of "abcdefg") queue.add(item, 10, item);
    await clock.advance(10);
    expect(due).toEqual([[10, [..."abcdefg"]]]);
  });

  it("sets no timer while it is empty", () => {
    const { clock, queue } = make();
    queue.add("a", 10, "a");
    queue.delete("a");
    expect(clock.pendingTimers).toBe(0);
  });

  it("keeps the order of many items", async () => {
    const { clock, queue, due } = make();
    const random = createSeededRandom(7);
    for (let i = 0; i < 500; i++) queue.add(`k${i}`, random.integer(1000), String(i));
    await clock.advance(1000);
    const times = due.map(([ms]) => ms);
    expect(times).toEqual([...times].sort((a, b) => a - b));
    expect(due.flatMap(([, items]) => items).length).toBe(500);
  });
});
