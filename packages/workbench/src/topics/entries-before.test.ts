import type { InternalStats, PulsarAdmin } from "@pulsewire/client/admin";
import { expect, it } from "vitest";
import { entriesBefore } from "./entries-before.ts";
import type { Position } from "./positions.ts";

/** The publish times by ledger. `undefined` is a marker. The last ledger is empty, as after a reload. */
const TIMES: Readonly<Record<number, readonly (number | undefined)[]>> = { 3: [10, 20], 5: [undefined, 30, 40], 8: [] };
const LOG = {
  ledgers: Object.entries(TIMES).map(([id, times]) => ({ ledgerId: Number(id), entries: times.length })),
  currentLedgerEntries: 0,
} as unknown as InternalStats;

const COMPACTED = { compactedLedger: { ledgerId: 7, entries: 1, size: 9 } };

function adminAnswering(answer: Position, unknown: readonly string[] = []): PulsarAdmin {
  const examine = async (_: string, _from: string, nth: number): Promise<object[]> => {
    const [ledgerId, entryId] = nth <= 2 ? [3, nth - 1] : [5, nth - 3];
    if (unknown.includes(`${ledgerId}:${entryId}`)) throw Object.assign(new Error("unreadable"), { status: 500 });
    const publishTime = TIMES[ledgerId]?.[entryId];
    return publishTime === undefined ? [] : [{ publishTime, messageId: { ledgerId, entryId } }];
  };
  return { topics: { messageIdByTime: async () => answer }, subscriptions: { examine } } as unknown as PulsarAdmin;
}

it.each([
  [15, 3, 1, 1],
  [40, 5, 2, 4],
  [41, 5, 2, 5],
  [41, 5, 3, 5],
  [41, 8, 0, 5],
  [41, 8, -1, 5],
])("before the time %i, the answer %i:%i means %i entries", async (timeMs, ledgerId, entryId, count) => {
  expect(await entriesBefore(adminAnswering({ ledgerId, entryId }), "orders", LOG, timeMs)).toBe(count);
});

it("counts the entries that compaction has replaced, which Pulsar's search passes over", async () => {
  const admin = adminAnswering({ ledgerId: 5, entryId: 2 });
  const log = { ...LOG, ...COMPACTED };
  const counts = await Promise.all([5, 20, 25, 35, 41].map((timeMs) => entriesBefore(admin, "orders", log, timeMs)));
  expect(counts).toEqual([0, 1, 2, 4, 5]);
});

it.each([
  ["the last entry", {}, ["5:2"], 41, [4, 5]],
  ["the last entry of a compacted topic", COMPACTED, ["5:2"], 41, [4, 5]],
  ["an entry before an earlier one", COMPACTED, ["5:0"], 35, [4, 4]],
  ["the entry at the limit", COMPACTED, ["5:1"], 35, [2, 4]],
  ["old entries that an earlier one follows", COMPACTED, ["3:0", "3:1", "5:0"], 35, [4, 4]],
  ["all entries", COMPACTED, ["3:0", "3:1", "5:0", "5:1", "5:2"], 25, [0, 5]],
])("counts an unknown time only for a loss: %s", async (_, more, unknown, timeMs, counts) => {
  const admin = adminAnswering({ ledgerId: 5, entryId: 2 }, unknown);
  const count = (isLoss) => entriesBefore(admin, "orders", { ...LOG, ...more }, timeMs, { isLoss });
  expect([await count(false), await count(true)]).toEqual(counts);
});

it.each([
  [990, 600, 990],
  [610, 600, 610],
  [100, 600, 0],
])("finds the entry %i of a compacted topic whose first %i entries get no answer", async (timeMs, silent, count) => {
  const examine = async (_name, _from, nth) => {
    if (nth <= silent) throw new Error("no answer");
    return [{ publishTime: nth - 1, messageId: { ledgerId: 3, entryId: nth - 1 } }];
  };
  const log = { ledgers: [{ ledgerId: 3, entries: 1000 }], ...COMPACTED };
  expect(await entriesBefore({ subscriptions: { examine } }, "orders", log, timeMs)).toBe(count);
});
