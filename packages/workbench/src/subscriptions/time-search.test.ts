import { expect, it } from "vitest";
import { publishTimes } from "../topics/entry-reads.ts";
import { doubtsIn, searchTime } from "./time-search.ts";

const SINCE_MS = 50_000;
const [OLD, NEW] = [SINCE_MS - 1, SINCE_MS];
const many = (length, time) => Array(length).fill(time);

/** Searches a log of two ledgers, for which the broker's search has the result `found`. */
async function search(entries, found, trimmed = 0) {
  const reads = [];
  const idOf = (index) => (index < 2 ? { ledgerId: 3, entryId: index } : { ledgerId: 7, entryId: index - 2 });
  const examine = async (_name, _from, nth, { timeoutMs }) => {
    const index = nth - 1 + trimmed;
    reads.push([index, timeoutMs]);
    if (entries[index] === "silent") throw new Error("no answer");
    if (entries[index] === "broken") throw Object.assign(new Error("unreadable"), { status: 500 });
    return entries[index] === "marker" ? [] : [{ publishTime: entries[index], messageId: idOf(index) }];
  };
  const admin = { topics: { messageIdByTime: async () => idOf(found) }, subscriptions: { examine } };
  const ledgers = [2, entries.length - 2].map((count, nth) => ({ ledgerId: 3 + 4 * nth, entries: count }));
  const result = await searchTime(admin, { name: "orders", log: { ledgers } }, SINCE_MS, publishTimes(admin));
  return { ...result, reads };
}

it.each([
  ["rising times", [OLD, OLD, NEW, NEW + 1], 2, 2, false],
  ["times that overtake each other a little", [OLD, OLD - 1000, NEW + 1000, NEW], 2, 2, false],
  ["disorder on one side of the time", [OLD, OLD - 1001, NEW, NEW], 2, 2, true],
  ["a late time within a millisecond", [OLD, NEW, OLD, NEW], 3, 1, true],
  ["a late time behind the result", [OLD, NEW, NEW, OLD], 1, 1, true],
  ["an old message at the result", [OLD, OLD, OLD, NEW, NEW], 1, 3, false],
  ["the farthest entry that is checked", [NEW, NEW, ...many(99, OLD)], 101, 1, true],
  ["the farthest later entry that is checked", [OLD, ...many(99, NEW), OLD], 1, 1, true],
  ["disorder beyond the checked entries", [OLD, ...many(100, NEW), OLD], 1, 1, false],
  ["no later message", [OLD, OLD, OLD], 3, 3, false],
  ["markers", [OLD, "marker", OLD, "marker", NEW], 3, 3, false],
  ["an unknown time at the result", [OLD, "broken", "broken", NEW], 2, 2, false],
  ["an unknown time at the end", [OLD, OLD, "broken"], 2, 2, false],
  ["disorder around an unknown time", [OLD, NEW, "broken", OLD, NEW], 4, 1, true],
])("finds the earliest entry since the time with %s", async (_, entries, found, start, isDisordered) => {
  const unknown = entries.filter((time) => time === "broken").length;
  expect(await search(entries, found)).toMatchObject({ start, isDisordered, unknown });
});

it("reads each of the 200 entries once, with a limit of 3 s, also after many errors", async () => {
  const { reads, start } = await search([...many(60, OLD), NEW, ...many(300, "broken")], 150);
  expect([start, reads.toSorted(([a], [b]) => a - b)]).toEqual([60, many(200).map((_, nth) => [50 + nth, 3000])]);
});

it("stops reading a partition whose entries get no answer, and starts with the nearest", async () => {
  const { reads, ...result } = await search(many(300, "silent"), 150);
  expect(result).toMatchObject({ start: 150, unknown: 200 });
  expect(Math.max(...reads.map(([index]) => Math.abs(index - 150)))).toBeLessThanOrEqual(10);
});

it("takes no time from another entry if the broker has deleted a ledger meanwhile", async () => {
  expect(await search([OLD, OLD, OLD, NEW, NEW, NEW], 3, 2)).toMatchObject({ start: 3, unknown: 6 });
});

it("names the doubts of any partition", () => {
  expect(doubtsIn([{ start: 0 }, { start: 1, isDisordered: false, unknown: 0 }])).toEqual([]);
  expect(
    doubtsIn([
      { start: 0, unknown: 2 },
      { start: 0, isDisordered: true },
      { start: 0, unknown: 1 },
    ]),
  ).toEqual([expect.stringContaining("out of order"), expect.stringContaining("3 entries")]);
});
