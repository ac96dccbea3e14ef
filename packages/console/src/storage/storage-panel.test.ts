import type { CursorStats } from "@pulsewire/client/admin";
import { expect, test } from "vitest";
import type { StoredLedger } from "../cluster/topics/ledgers.ts";
import { latestEntries } from "./entry-grid.tsx";
import { pinnedText } from "./storage-panel.tsx";

const ledger = (ledgerId: number, entries: number): StoredLedger => ({ ledgerId, entries }) as StoredLedger;
const cursor = (markDeletePosition: string): CursorStats => ({ markDeletePosition }) as CursorStats;

test("names the subscription that keeps old ledgers", () => {
  const ledgers = [ledger(3, 10), ledger(5, 4)];
  expect(pinnedText({ ledgers, cursors: { a: cursor("5:1"), b: cursor("3:2") } })).toBe(
    "The subscription b still needs all of them.",
  );
  expect(pinnedText({ ledgers, cursors: { a: cursor("3:9") } })).toBe("The subscription a still needs the last 1.");
  expect(pinnedText({ ledgers, cursors: { a: cursor("5:3") } })).toBe(
    "All subscriptions have acknowledged everything.",
  );
  expect(pinnedText({ ledgers, cursors: { "pulsar.dedup": cursor("3:2") } })).toBe(
    "Deduplication needs all of them until its next snapshot.",
  );
  expect(pinnedText({ ledgers, cursors: {} })).toBe("No subscription needs these messages.");
});

test("needs no empty ledger, and calls compaction no subscription", () => {
  const done = "All subscriptions have acknowledged everything.";
  expect(pinnedText({ ledgers: [ledger(5, 0)], cursors: { a: cursor("3:9") } })).toBe(done);
  expect(pinnedText({ ledgers: [ledger(3, 10), ledger(5, 0)], cursors: { a: cursor("3:9") } })).toBe(done);
  expect(pinnedText({ ledgers: [ledger(3, 10), ledger(5, 0)], cursors: { __compaction: cursor("3:2") } })).toBe(
    "Compaction needs all of them until its next run.",
  );
});

test("draws the last twelve confirmed entries, and the first four that wait", () => {
  expect(latestEntries({ lastConfirmed: -1, waiting: 0 })).toEqual([]);
  expect(latestEntries({ lastConfirmed: 1, waiting: 1 })).toEqual([0, 1, 2]);
  expect(latestEntries({ lastConfirmed: 99, waiting: 5000 })).toEqual(Array.from({ length: 16 }, (_, i) => 88 + i));
});
