import { expect, test } from "vitest";
import { cursorOf, entriesIn, entryStates, ledgerSizes, openRuns, positionAt, positionIn } from "./positions.ts";

test("knows which entries a cursor has acknowledged, delivered or not read yet", () => {
  const stateOf = entryStates({
    markDeletePosition: "3:4",
    readPosition: "5:2",
    individuallyDeletedMessages: "[(3:6..3:8],(4:-1..4:1]]",
  });
  const states = ["3:4", "3:5", "3:6", "3:8", "3:9", "4:0", "4:2", "5:1", "5:2"].map((text) => {
    const [ledgerId = 0, entryId = 0] = text.split(":").map(Number);
    return `${text} ${stateOf({ ledgerId, entryId })}`;
  });
  expect(states).toEqual([
    "3:4 acknowledged",
    "3:5 delivered",
    "3:6 delivered",
    "3:8 acknowledged",
    "3:9 delivered",
    "4:0 acknowledged",
    "4:2 delivered",
    "5:1 delivered",
    "5:2 waiting",
  ]);
});

test("finds an entry by its number, across ledgers", () => {
  const sizes = ledgerSizes({
    ledgers: [
      { ledgerId: 3, entries: 10 },
      { ledgerId: 5, entries: 0 },
    ],
    currentLedgerEntries: 4,
  });
  expect(positionAt(sizes, 10)).toEqual({ ledgerId: 5, entryId: 0 });
  expect(positionAt(sizes, 8)).toEqual({ ledgerId: 3, entryId: 8 });
  expect(positionAt(sizes, 14)).toBeUndefined();
  expect(positionAt(sizes, -1)).toBeUndefined();
});

test("finds the unacknowledged entries between acknowledged ranges and across ledgers", () => {
  const sizes = [
    { ledgerId: 3, entries: 4 },
    { ledgerId: 5, entries: 6 },
  ];
  const individuallyDeletedMessages = "[(3:2..3:3],(5:-1..5:0],(5:2..5:4]]";
  const runs = openRuns(sizes, { markDeletePosition: "3:1", readPosition: "5:6", individuallyDeletedMessages });
  const open = [0, 1, 2, 3, 4].map((nth) => Object.values(positionIn(sizes, runs, nth) ?? {}).join(":"));
  expect(open).toEqual(["3:2", "5:1", "5:2", "5:5", ""]);
  expect([entriesIn(runs), entriesIn(runs, 6), entriesIn(runs, 0)]).toEqual([4, 2, 0]);
});

test("finds a cursor by its plain or its encoded name", () => {
  const cursors = { "team%2Fa+b": 1, "c d": 2 };
  expect(["team/a b", "c d", "constructor"].map((name) => cursorOf(cursors, name))).toEqual([1, 2, undefined]);
});
