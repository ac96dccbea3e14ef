import { expect, test } from "vitest";
import { AllowanceCounter } from "../allowance-counter.ts";
import { History, type Place, type Seen } from "../history.ts";
import { check } from "./index.ts";

const TOPIC = "t";
const place = (entryId: number): Place => ({ ledgerId: 1, entryId, batchIndex: -1 });
const seen = (entryId: number, text: string, atMs = 0): Seen => ({
  topic: TOPIC,
  place: place(entryId),
  text,
  key: "k",
  atMs,
});

/**
 * Returns the history of three messages that were stored, and delivered to a reader and to a subscription of each type.
 */
function faultlessHistory(): History {
  const history = new History();
  const log = ["a", "b", "c"].map((text, i) => seen(i, text));
  history.logs.set(TOPIC, log);
  const closed = { state: "CLOSED", ensembleSize: 2, fragments: [{ firstEntryId: 0, bookies: ["x", "y"] }] } as const;
  history.ledgers.set(TOPIC, [
    { ...closed, ledgerId: 1, listedEntries: 3, lastEntryId: 2 },
    { ...closed, ledgerId: 2, listedEntries: 0, state: "OPEN" },
  ]);
  history.followed.set("reader", [...log]);
  for (const { text, place } of log) {
    const outcome = { kind: "stored", place } as const;
    history.sent.push({ topic: TOPIC, producer: "p", text, key: "k", lane: "p", outcome });
  }
  for (const subscription of ["sub-Exclusive", "sub-Failover", "sub-Shared", "sub-Key_Shared"]) {
    for (const entry of log) history.delivered.push({ ...entry, subscription, consumer: "c" });
  }
  return history;
}

function failuresOf(spoil: (history: History) => void): string[] {
  const history = faultlessHistory();
  spoil(history);
  const names = check(history, { deduplication: true }, new AllowanceCounter()).map((line) =>
    line.slice(0, line.indexOf(":")),
  );
  return [...new Set(names)];
}

const logOf = (history: History): Seen[] => history.logs.get(TOPIC) ?? [];

test("the checkers accept a correct history", () => {
  expect(failuresOf(() => undefined)).toEqual([]);
});

test.each<[string, string[], (history: History) => void]>([
  [
    "a send that never settled",
    ["sendsSettle"],
    (h) => Object.assign(h.sent[2] ?? {}, { outcome: { kind: "pending" } }),
  ],
  [
    "a lost acknowledged message",
    ["acknowledgedIsStored", "readersSeeOneSequence", "deliveredIsStored", "metadataIsSound"],
    (h) => void logOf(h).pop(),
  ],
  [
    "an acknowledged message at another position than reported",
    ["acknowledgedIsStored"],
    (h) => Object.assign(h.sent[0] ?? {}, { outcome: { kind: "stored", place: place(1) } }),
  ],
  [
    "a missing message that the broker reported as a duplicate",
    ["acknowledgedIsStored"],
    (h) =>
      void h.sent.push({
        ...(h.sent[0] as History["sent"][number]),
        text: "d",
        outcome: { kind: "stored", place: { ledgerId: -1, entryId: -1, batchIndex: -1 } },
      }),
  ],
  ["a message that was never sent", ["logIsWhatWasSent"], (h) => void h.sent.shift()],
  [
    "messages in the wrong order",
    ["producersKeepTheirOrder"],
    (h) => void h.sent.splice(0, 2, h.sent[1] as never, h.sent[0] as never),
  ],
  [
    "a message that was stored twice",
    ["readersSeeOneSequence", "everythingIsDelivered", "metadataIsSound", "nothingIsStoredTwice"],
    (h) => void logOf(h).push(seen(3, "a")),
  ],
  [
    "a reader that skipped a message",
    ["readersSeeOneSequence"],
    (h) => void h.followed.set("reader", logOf(h).toSpliced(1, 1)),
  ],
  [
    "a reader that received a message twice",
    ["readersSeeOneSequence"],
    (h) => void h.followed.get("reader")?.splice(1, 0, seen(0, "a")),
  ],
  [
    "a delivered message that is not in the log",
    ["deliveredIsStored"],
    (h) => void h.delivered.push({ ...seen(7, "x"), subscription: "sub-Shared", consumer: "c" }),
  ],
  ["a message that was never delivered to a subscription", ["everythingIsDelivered"], (h) => void h.delivered.pop()],
  ["an Exclusive consumer that received messages in the wrong order", ["firstDeliveriesAreInOrder"], (h) => swap(h, 0)],
  ["a Failover consumer that received messages in the wrong order", ["firstDeliveriesAreInOrder"], (h) => swap(h, 3)],
  ["a key whose messages arrived in the wrong order", ["keysAreInOrder"], (h) => swap(h, 9)],
  ["an entry that lacks a copy", ["metadataIsSound"], (h) => spoilLedger(h, { entriesLackingCopies: 1 })],
  [
    "an acknowledged message that was delivered to a new consumer",
    ["confirmedStaysAcknowledged"],
    (h) => {
      h.receipts.push({ topic: TOPIC, subscription: "sub-Shared", place: place(0), atMs: 1_000 });
      h.delivered.push({ ...seen(0, "a", 1_500), subscription: "sub-Shared", consumer: "c", openedMs: 1_200 });
    },
  ],
  [
    "an acknowledged message that was delivered again",
    ["confirmedStaysAcknowledged"],
    (h) => {
      h.receipts.push({ topic: TOPIC, subscription: "sub-Shared", place: place(0), atMs: 1_000 });
      h.delivered.push({ ...seen(0, "a", 30_000), subscription: "sub-Shared", consumer: "c" });
    },
  ],
  ["a listed ledger that does not exist", ["metadataIsSound"], (h) => spoilLedger(h, { state: undefined })],
  ["a ledger that was never closed", ["metadataIsSound"], (h) => spoilLedger(h, { state: "OPEN" })],
  ["a ledger with another end than listed", ["metadataIsSound"], (h) => spoilLedger(h, { lastEntryId: 1 })],
  ["an entry that cannot be read", ["metadataIsSound"], (h) => spoilLedger(h, { lastEntryId: 3, listedEntries: 4 })],
  [
    "a fragment that contains a bookie twice",
    ["metadataIsSound"],
    (h) => spoilLedger(h, { fragments: [{ firstEntryId: 0, bookies: ["x", "x"] }] }),
  ],
  [
    "ledgers in the wrong order",
    ["metadataIsSound"],
    (h) => spoilLedger(h, { ledgerId: 9, listedEntries: 0, lastEntryId: -1 }),
  ],
])("the checkers find %s", (_, found, spoil) => {
  expect(failuresOf(spoil)).toEqual(found);
});

test("the checkers accept reordered and repeated messages on a Shared subscription", () => {
  expect(
    failuresOf((h) => {
      swap(h, 6);
      h.delivered.push({ ...seen(0, "a"), subscription: "sub-Shared", consumer: "c" });
    }),
  ).toEqual([]);
});

function spoilLedger(history: History, more: object): void {
  Object.assign(history.ledgers.get(TOPIC)?.[0] ?? {}, more);
}

function swap(history: History, at: number): void {
  const { delivered } = history;
  delivered.splice(at, 2, delivered[at + 1] as never, delivered[at] as never);
}
