import { describe, expect, it } from "vitest";
import type { LedgerCopy } from "../wire/ledger-copy.ts";
import type { LedgerMetadata } from "./ledger-metadata.ts";
import { closedBy, hasLoss, judgeLedger, type LedgerVerdict } from "./ledger-verdict.ts";

const OPEN: LedgerMetadata = {
  ensembleSize: 3,
  writeQuorum: 3,
  ackQuorum: 2,
  state: "OPEN",
  createdMs: 0,
  lastEntryId: undefined,
  lengthBytes: 0,
  fragments: [{ firstEntryId: 0, bookies: ["0", "1", "2"] }],
  properties: {},
};
const CLOSED: LedgerMetadata = { ...OPEN, state: "CLOSED", lastEntryId: 2, lengthBytes: 30 };

/** Each copy has one character for each entry: `+` is intact, `x` is damaged. A final `?` means limbo. */
function judge(metadata: LedgerMetadata, copies: string, lac = -1): LedgerVerdict {
  const copyOf = (text: string): LedgerCopy => {
    const ids = (sign: string): LedgerCopy["intact"] =>
      [...text].flatMap((c, i) => (c === sign ? [[i, i] as const] : []));
    return { intact: ids("+"), damaged: ids("x"), isInLimbo: text.endsWith("?"), lac };
  };
  return judgeLedger(metadata, new Map(copies.split(" ").map((text, i) => [String(i), copyOf(text)])));
}

describe("the verdict on a ledger", () => {
  it.each([
    ["- - -", -1, false, []],
    ["+++ ++ +", 2, false, []],
    ["+-+ + +", 0, false, []],
    ["++x ++ ++", 1, false, []],
    ["++x ++x ++", 2, false, [[2, 2]]],
    ["++ ++ ?", 1, false, []],
    ["++ ? ?", 1, true, []],
    ["++", 1, true, []],
    ["+-+? ? ?", 2, true, [[1, 1]]],
  ])("ends the open copies %s at entry %i", (copies, lastEntryId, isEndUnknown, lost) => {
    expect(judge(OPEN, copies)).toMatchObject({ lastEntryId, isEndUnknown, lost });
  });

  it("counts a missing entry up to the LAC as lost", () => {
    expect(judge(OPEN, "+-+ + +", 1)).toMatchObject({ lastEntryId: 2, lost: [[1, 1]] });
  });

  it("lists as lacking only what a bookie should have and can get", () => {
    const { lost, lacking } = judge({ ...CLOSED, writeQuorum: 2 }, "+-x -+- -+-");
    expect(lost).toEqual([[2, 2]]);
    expect([...lacking]).toEqual([["1", [[0, 0]]]]);
  });

  it.each([OPEN, CLOSED])("has no loss once that of the $state ledger is given up", (metadata) => {
    const closed = closedBy(metadata, judge(metadata, "+-+? ? ?"), 7);
    expect(closed).toMatchObject({
      state: "CLOSED",
      lastEntryId: 2,
      givenUp: [[1, 1]],
      lengthBytes: metadata.lengthBytes || 7,
    });
    expect(hasLoss(judge(closed, "+-+? ? ?"))).toBe(false);
  });
});
