import { expect, test } from "vitest";
import { AckedEntries } from "./acked-entries.ts";

function filled() {
  const acked = new AckedEntries();
  acked.addRun(3, 0, 1);
  acked.addRun(1, 7, 7);
  acked.addRun(2, 2, 4);
  acked.addRun(2, 3, 5);
  acked.addRun(2, 8, 8);
  return acked;
}

test("an entry counts once", () => {
  const acked = filled();
  expect([acked.add(2, 5), acked.add(2, 6), acked.count]).toEqual([false, true, 9]);
  expect([acked.has(2, 6), acked.has(2, 7), acked.has(9, 0)]).toEqual([true, false, false]);
  expect([acked.nextAbsent(2, 2), acked.nextAbsent(9, 2)]).toEqual([7, 2]);
});

test.each([
  [1, 6, 8, [1, 2, 3]],
  [1, 7, 7, [2, 3]],
  [2, 3, 5, [2, 3]],
  [3, 1, 0, []],
])("dropping up to %d:%d leaves %d entries in the ledgers %j", (ledgerId, entryId, count, ledgers) => {
  const acked = filled();
  acked.dropUpTo({ ledgerId, entryId });
  expect([acked.count, acked.runs(99).map((runs) => runs.ledgerId)]).toEqual([count, ledgers]);
});

test("cleared entries do not come back", () => {
  const acked = filled();
  acked.clear();
  acked.add(4, 0);
  expect([acked.count, acked.runs(99)]).toEqual([1, [{ ledgerId: 4, runs: [0, 0] }]]);
});

test("the first ranges are listed in order, up to a limit", () => {
  const acked = filled();
  expect(acked.runs(2)).toEqual([
    { ledgerId: 1, runs: [7, 7] },
    { ledgerId: 2, runs: [2, 5] },
  ]);
  expect([3, 4, 8].map((max) => acked.hasMoreRunsThan(max))).toEqual([true, false, false]);
  const ranges = acked
    .ranges()
    .map(
      ({ lowerExclusive: low, upperInclusive: high }) =>
        `${low.ledgerId}:${low.entryId} ${high.ledgerId}:${high.entryId}`,
    );
  expect(ranges).toEqual(["1:6 1:7", "2:1 2:5", "2:7 2:8", "3:-1 3:1"]);
});

test.each([
  [998, 5, [5]],
  [999, 5, [999]],
  [999, 999, [999, 1]],
  [999, 1_000, [999, 1, 1]],
])("of ledgers with %d, 1 and 1 ranges and a limit of %d, Pulsar 4 stores %j", (ranges, max, stored) => {
  const acked = new AckedEntries();
  for (let i = 0; i < ranges; i++) acked.add(1, 2 * i);
  acked.add(2, 0);
  acked.add(3, 0);
  expect(acked.runsOfWholeLedgers(max).map(({ runs }) => runs.length / 2)).toEqual(stored);
});
