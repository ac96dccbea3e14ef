import { expect, it } from "vitest";
import { ledgersToTrim } from "./retention.ts";

/** At the time 10,000, the closed ledgers are 9, 6 and 3 seconds old. */
const slots = [
  { ledgerId: 1, entries: 5, sizeBytes: 700, closedAtMs: 1000 },
  { ledgerId: 2, entries: 2, sizeBytes: 20, closedAtMs: 4000 },
  { ledgerId: 3, entries: 9, sizeBytes: 300, closedAtMs: 7000 },
  { ledgerId: 4, entries: 1, sizeBytes: 4 },
];

function trimmed({ slowest = undefined, retain = true, leadMs = 0, retentionMs = -1, retentionBytes = -1 }) {
  const settings = { retentionMs, retentionBytes, clockLeadMs: () => leadMs };
  return ledgersToTrim({ slots, slowest, settings, nowMs: 10_000, retain }).map(({ ledgerId }) => ledgerId);
}

it.each([
  [{}, []],
  [{ retentionMs: 6000 }, [1, 2]],
  [{ retentionMs: 6001 }, [1]],
  [{ retentionBytes: 304 }, [1, 2]],
  [{ retentionBytes: 305 }, [1]],
  [{ retentionMs: 9000, retentionBytes: 304 }, [1, 2]],
  [{ retentionMs: 3000, retentionBytes: 2000 }, [1, 2, 3]],
  [{ retain: false }, [1, 2, 3]],
])("a retention of %j deletes the ledgers %j", (retention, ids) => {
  expect(trimmed(retention)).toEqual(ids);
});

it("the retention time is longer by as much as the clock may be ahead, but the size still counts", () => {
  expect([0, 1, 3000, 3001].map((leadMs) => trimmed({ retentionMs: 6000, leadMs }))).toEqual([[1, 2], [1], [1], []]);
  expect(trimmed({ retentionMs: 6000, retentionBytes: 305, leadMs: 60_000 })).toEqual([1]);
});

it("a ledger stays until the slowest cursor has consumed its last entry", () => {
  const upTo = (entryId: number) => trimmed({ retentionMs: 0, slowest: { ledgerId: 2, entryId } });
  expect([upTo(0), upTo(1)]).toEqual([[1], [1, 2]]);
});
