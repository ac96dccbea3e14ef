import { describe, expect, it, vi } from "vitest";
import { BookKeeperError } from "../bookkeeper/client/bookkeeper-error.ts";
import { ledgerKey } from "../bookkeeper/wire/ledger-key.ts";
import { LedgerList } from "./ledger-list.ts";
import { recoverLedgers, withLastIndex } from "./ledger-recovery.ts";

const CLOSED = { ledgerId: 1, entries: 2, sizeBytes: 20, createdMs: 10, closedAtMs: 15 };
const OPEN = { ledgerId: 2, entries: 0, sizeBytes: 0, createdMs: 15 };

/** Sets up bookies on which each ledger has three entries, and was closed at time 40. */
function setUp() {
  const bookkeeper = {
    recoverLedger: vi.fn(async () => ({ metadata: { lastEntryId: 2, lengthBytes: 30 } })),
    deleteLedger: vi.fn(() => Promise.reject(new BookKeeperError("MetadataUnavailable", "no response"))),
  };
  const metadata = { get: vi.fn(async () => ({ stat: { modifiedMs: 40 } })) };
  const recover = async (...ledgers) => {
    const list = new LedgerList();
    await recoverLedgers(bookkeeper, metadata, { ledgers }, list);
    return list.slots;
  };
  return { bookkeeper, metadata, recover };
}

describe("the recovery of a managed ledger", () => {
  it("recovers only the last ledger, and takes its closing time from the metadata", async () => {
    const { bookkeeper, metadata, recover } = setUp();
    expect(await recover(CLOSED, OPEN)).toMatchObject([CLOSED, { ...OPEN, entries: 3, sizeBytes: 30, closedAtMs: 40 }]);
    expect([bookkeeper.recoverLedger.mock.calls, metadata.get.mock.calls]).toEqual([[[2]], [[ledgerKey(2)]]]);
    expect(bookkeeper.deleteLedger).not.toHaveBeenCalled();
  });

  it("does not recover an offloaded ledger, which the bookies may have deleted", async () => {
    const { metadata, recover } = setUp();
    metadata.get.mockResolvedValue(undefined);
    const offloaded = { ...OPEN, entries: 1, offload: { uuid: "u" } };
    expect(await recover(offloaded)).toMatchObject([{ ...offloaded, closedAtMs: OPEN.createdMs }]);
  });

  it("deletes an empty last ledger", async () => {
    const { bookkeeper, recover } = setUp();
    bookkeeper.recoverLedger.mockResolvedValue({ metadata: { lastEntryId: -1, lengthBytes: 0 } });
    expect(await recover(CLOSED, OPEN)).toMatchObject([CLOSED]);
    expect(bookkeeper.deleteLedger.mock.calls).toEqual([[2]]);
  });

  it("leaves out a last ledger that does not exist", async () => {
    const { bookkeeper, recover } = setUp();
    bookkeeper.recoverLedger.mockRejectedValue(new BookKeeperError("NoSuchLedger", "deleted"));
    expect(await recover(CLOSED, OPEN)).toMatchObject([CLOSED]);
  });

  it("fails if it cannot find the end or the closing time of the last ledger", async () => {
    const { bookkeeper, metadata, recover } = setUp();
    bookkeeper.recoverLedger.mockRejectedValueOnce(new BookKeeperError("RecoveryFailed", "no response"));
    await expect(recover(OPEN)).rejects.toMatchObject({ code: "RecoveryFailed" });
    metadata.get.mockRejectedValue(new Error("no response"));
    await expect(recover(OPEN)).rejects.toMatchObject({ code: "MetadataUnavailable" });
  });
});

it.each([
  ["comes from the last entry of an open ledger", [CLOSED, OPEN], 4, { lastIndex: 9 }, 9],
  ["stays if that entry has none", [OPEN], 4, {}, 4],
  ["stays if that entry is missing", [OPEN], 4, undefined, 4],
  ["stays if the ledger was closed", [{ ...OPEN, closedAtMs: 20 }], 4, { lastIndex: 9 }, 4],
  ["stays if the open ledger is empty", [{ ...OPEN, ledgerId: 3 }], 4, { lastIndex: 9 }, 4],
  ["stays without ledgers", [], 4, { lastIndex: 9 }, 4],
  ["is not read if indexes were never enabled", [OPEN], undefined, { lastIndex: 9 }, undefined],
])("the last index %s", async (_, ledgers, lastIndex, entry, expected) => {
  const list = new LedgerList();
  list.append({ ...OPEN, entries: 3 });
  expect(await withLastIndex({ ledgers, lastIndex }, list, async () => entry)).toEqual({
    ledgers,
    lastIndex: expected,
  });
});
