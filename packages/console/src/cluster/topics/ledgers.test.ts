import { expect, test } from "vitest";
import { bookiesOfEntry, fragmentsIn, storedLedgers } from "./ledgers.ts";

test("reads the fragments from the metadata of a ledger", () => {
  const metadata =
    "LedgerMetadata{formatVersion=3, writeQuorumSize=2, state=OPEN, ensembles={0=[a:1, b:1], 7=[a:1, c:1]}, customMetadata={x=y}}";
  expect(fragmentsIn(metadata)).toEqual([
    { firstEntryId: 0, bookies: ["a:1", "b:1"] },
    { firstEntryId: 7, bookies: ["a:1", "c:1"] },
  ]);
  expect(fragmentsIn("")).toEqual([]);
});

const metadata =
  "LedgerMetadata{ensembleSize=4, writeQuorumSize=3, ackQuorumSize=2, ensembles={0=[a, b, c, d], 6=[a, e, c, d]}}";

test("places each entry on consecutive bookies of its fragment", () => {
  const [ledger] = storedLedgers({ ledgers: [{ ledgerId: 3, entries: 9, metadata }], lastConfirmedEntry: "3:8" });
  expect(ledger.quorums).toEqual({ ensemble: 4, write: 3, ack: 2 });
  expect([0, 3, 5, 6, 7].map((id) => bookiesOfEntry(ledger, id).join(""))).toEqual(["abc", "dab", "bcd", "cda", "dae"]);
});

test.each([
  ["5:1", 1],
  ["5:-1", -1],
  ["3:8", -1],
])("with the last confirmed entry %s, tells it from the entries that Pulsar has only counted", (position, expected) => {
  const ledgers = storedLedgers({
    ledgers: [
      { ledgerId: 3, entries: 9, metadata },
      { ledgerId: 5, entries: 0, metadata },
    ],
    state: "LedgerOpened",
    currentLedgerEntries: 4,
    pendingAddEntriesCount: 2,
    lastConfirmedEntry: position,
  });
  expect(ledgers).toMatchObject([
    { lastConfirmed: 8, waiting: 0 },
    { lastConfirmed: expected, waiting: 2 },
  ]);
});

test("reports missing copies only for the ledgers that auto-recovery lists, because Pulsar flags all of them", () => {
  const ledgers = [3, 5].map((ledgerId) => ({ ledgerId, entries: 1, metadata, underReplicated: true }));
  const stored = storedLedgers({ ledgers, lastConfirmedEntry: "5:0" }, [3, 4]);
  expect(stored.map(({ isUnderReplicated }) => isUnderReplicated)).toEqual([true, false]);
});
