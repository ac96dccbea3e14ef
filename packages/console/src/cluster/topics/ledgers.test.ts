import * as fc from "fast-check";
import { expect, test } from "vitest";
import { bookiesOfEntry, storedLedgers } from "./ledgers.ts";

test("reads the quorums and fragments of ledgers back from their metadata", async () => {
  const bookies = fc.shuffledSubarray(["a:1", "a:10", "10.0.0.1:3181", "b"], { minLength: 1 });
  const fragments = fc
    .tuple(bookies, bookies)
    .map((all) => all.map((bookies, i) => ({ firstEntryId: 10 * i, bookies })));
  const quorums = fc.record({ ensemble: fc.nat(12), write: fc.nat(12), ack: fc.nat(12) });
  const property = fc.property(fragments, quorums, fc.boolean(), (fragments, quorums, isOpen) => {
    const ensembles = fragments.map(({ firstEntryId, bookies }) => `${firstEntryId}=[${bookies.join(", ")}]`);
    const sizes = `ensembleSize=${quorums.ensemble}, writeQuorumSize=${quorums.write}, ackQuorumSize=${quorums.ack}`;
    const metadata = `LedgerMetadata{${sizes}, ensembles={${ensembles.join(", ")}}, customMetadata={1=[y]}}`;
    const found = storedLedgers({
      ledgers: [
        { ledgerId: 3, entries: 9, size: 90, offloaded: true },
        { ledgerId: 5, entries: 12, size: 70, offloaded: false, metadata },
      ],
      ...{
        state: isOpen ? "LedgerOpened" : "ClosedLedger",
        currentLedgerSize: 80,
        pendingAddEntriesCount: 2,
        lastConfirmedEntry: "3:7",
      },
    });
    const closed = { isOpen: false, isUnderReplicated: false, waiting: 0 };
    expect(found).toEqual([
      { ...closed, ledgerId: 3, entries: 9, sizeBytes: 90, isOffloaded: true, lastConfirmed: 7, fragments: [] },
      {
        ...{
          ...closed,
          ledgerId: 5,
          entries: 12,
          sizeBytes: 70,
          isOffloaded: false,
          lastConfirmed: 11,
          fragments,
          quorums,
        },
        ...(isOpen && { isOpen, sizeBytes: 80, lastConfirmed: -1, waiting: 2 }),
      },
    ]);
  });
  await fc.assert(property, { seed: 1, numRuns: 8 });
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
