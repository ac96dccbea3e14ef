import { expect, test } from "vitest";
import { NEVER } from "../worker-history.ts";
import { Story } from "./story-fixture.ts";
import { conflictsAreFinal, lostCopiesAreNotCommitted, resultsAreExact } from "./transaction-checkers.ts";

/** Two workers commit the first job of a batch. The broker confirms their acknowledgements at 100 ms. */
function committedTwice({ lostMs = NEVER, isConflict = false, pulsarVersion = "4.2", secondEntry = "0:0" } = {}) {
  const story = new Story({ pulsarVersion: pulsarVersion || undefined, transactional: true }, [
    ["a", "0:0"],
    ["a", secondEntry],
  ]);
  for (const index of [0, 1]) {
    story.deliver(index, "0:0", 10 * index);
    story.handle(index, 0, 20 + index);
    story.job(0).attempts[index].transaction = "t";
    const acks = [{ entries: ["0:0"], answeredMs: 100, isConflict: isConflict && index === 1 }];
    story.worker(index).transactions.set("t", { acks, commitMs: 110 });
  }
  story.job(0).attempts[0].copy.attachment.lostMs = lostMs;
  story.job(0).results = 2;
  story.job(1).results = 1;
  return [lostCopiesAreNotCommitted, conflictsAreFinal, resultsAreExact].map((checker) => story.judge(checker));
}

const PASSES = { reported: [], excused: {} };
const FAILS = { reported: [0], excused: {} };

test.each([NEVER, 105])("excuses a second result if the former owner learns of its loss at %d ms", (lostMs) => {
  expect(committedTwice({ lostMs })).toEqual([PASSES, PASSES, { reported: [], excused: { missedConflict: 1 } }]);
});

test("reports a commit whose worker has learned of its loss before the confirmation", () => {
  expect(committedTwice({ lostMs: 95 })).toEqual([FAILS, PASSES, FAILS]);
});

test("reports a commit after a conflict", () => {
  expect(committedTwice({ isConflict: true })).toEqual([PASSES, FAILS, FAILS]);
});

test.each([{ pulsarVersion: "" }, { secondEntry: "0:1" }])("reports a second result with %o", (given) => {
  expect(committedTwice(given)).toEqual([PASSES, PASSES, FAILS]);
});
