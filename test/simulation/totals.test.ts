import { expect, test } from "vitest";
import { Totals } from "./totals.ts";

function totalsOfThreeSeeds(): Totals {
  const totals = new Totals();
  for (const counts of [{ queuedCopy: 2 }, {}, { queuedCopy: 5 }]) {
    totals.add({ brokerCrashed: 1 }, 1_000);
    totals.allowances.add("regions", counts);
  }
  return totals;
}

test("prints the used and the unused allowances of the simulations that ran", () => {
  expect(totalsOfThreeSeeds().lines).toEqual([
    "allowances of regions in 3 seeds, unused: batchFollowsFirstKey, selectiveReplication",
    "- regions queuedCopy: 7 times in 2 of 3 seeds",
    "3 s simulated, 3 faults: brokerCrashed 3",
  ]);
});

test("adds up the summaries of several processes, and marks our own limits", () => {
  const other = totalsOfThreeSeeds();
  other.allowances.add("workers", { runningBatchesAreFree: 4 });
  const sum = new Totals();
  const lines = [...totalsOfThreeSeeds().lines, ...other.lines, "FAIL regions 1"];
  expect(lines.filter((line) => !sum.addLine(line))).toEqual(["FAIL regions 1"]);
  expect(sum.lines.filter((line) => line.startsWith("- "))).toEqual([
    "- regions queuedCopy: 14 times in 4 of 6 seeds",
    "- workers runningBatchesAreFree: 4 times in 1 of 1 seeds (limit of our client)",
  ]);
});
