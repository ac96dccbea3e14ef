import { describe, expect, it } from "vitest";
import type { AckPlace } from "../../partition/entries/places.ts";
import { Loan } from "./loan.ts";
import { LoanTable } from "./loan-table.ts";

const BATCH = 100;
const at = (entryId: number, batchIndex: number, ledgerId = 1): AckPlace => ({
  ledgerId,
  entryId,
  batchIndex,
  batchSize: batchIndex < 0 ? 0 : BATCH,
});

function received(places: readonly AckPlace[]): LoanTable {
  const messages = new LoanTable(true);
  for (const place of places) messages.receive(place);
  return messages;
}

describe("LoanTable", () => {
  it("counts each message once, however often it is received or settled", () => {
    const messages = received([at(0, 0), at(0, 0), at(0, 31), at(0, 32), at(0, 99), at(0, 99), at(1, -1), at(1, -1)]);
    expect(messages.unsettled).toBe(5);
    for (const place of [at(0, 99), at(0, 99), at(0, 5), at(0, 50), at(1, -1), at(1, -1)]) messages.settle(place);
    expect(messages.unsettled).toBe(3);
    for (const place of [at(0, 0), at(0, 31), at(0, 32)]) messages.settle(place);
    expect(messages.unsettled).toBe(0);
  });

  it("keeps a loan after its message is settled, and a second loan of the same position beside it", () => {
    const table = received([at(0, 3)]);
    const [first, second, other] = [at(0, 3), at(0, 3), at(1, -1)].map((place) => new Loan("queued", place, 0));
    for (const loan of [first, second, other]) table.add(loan);
    table.settleUpTo();
    expect(table.all()).toHaveLength(3);
    table.delete(second);
    expect(table.get(at(0, 3))).toBe(first);
    table.delete(first);
    expect(table.all()).toEqual([other]);
  });

  it("settles a whole batch if the position has no batch index", () => {
    const messages = received([at(0, 0), at(0, 40), at(1, 0)]);
    messages.settle(at(0, -1));
    expect(messages.unsettled).toBe(1);
  });

  it("settles all messages up to a position, in earlier ledgers too", () => {
    const messages = received([at(9, -1, 0), at(0, 0), at(0, 98), at(1, 0), at(1, 40), at(1, 41), at(2, -1)]);
    messages.settleUpTo(at(1, 40));
    expect(messages.unsettled).toBe(2);
    messages.settleUpTo(at(1, 99));
    expect(messages.unsettled).toBe(1);
  });
});
