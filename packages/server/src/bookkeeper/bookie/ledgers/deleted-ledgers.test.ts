import { createMemoryDisk, ManualClock } from "@pulsewire/runtime";
import { describe, expect, it } from "vitest";
import { UnreliableMetadata } from "../../../metadata/unreliable-metadata-fixture.ts";
import { BookKeeperFixture, bytesOf } from "../../bookkeeper-fixture.ts";
import type { LedgerWriter } from "../../client/ledger-writer.ts";
import { startBookie } from "../bookie.ts";
import { DiskLedgerStorage } from "../disk/disk-ledger-storage.ts";
import { entryOf, openMemoryIndex } from "../disk/storage-fixture.ts";
import type { LedgerStorage } from "../ledger-storage.ts";
import { MemoryLedgerStorage } from "../memory/memory-ledger-storage.ts";
import { DeletedLedgers, type LostLedgers } from "./deleted-ledgers.ts";
import { LedgerTable } from "./ledger-table.ts";

const REMEMBERED_MAX = 1000;

describe("deleted ledgers", () => {
  it("are remembered individually up to a maximum number, and older ones only by their highest id", () => {
    const deleted = new DeletedLedgers();
    for (let id = 0; id < REMEMBERED_MAX; id++) deleted.add(2 * id);
    expect(deleted.forgottenUpTo).toBe(-1);
    expect(deleted.has(0)).toBe(true);
    deleted.add(2 * REMEMBERED_MAX);
    expect(deleted.has(2 * REMEMBERED_MAX)).toBe(true);
    const { forgottenUpTo } = deleted;
    expect(deleted.has(forgottenUpTo)).toBe(false);
    expect(deleted.has(forgottenUpTo + 2)).toBe(true);
    expect([...deleted.ids()].length).toBeGreaterThanOrEqual(REMEMBERED_MAX / 2);
  });

  it("are still covered by their highest id after a restart", () => {
    const table = new LedgerTable();
    for (let id = 0; id <= REMEMBERED_MAX; id++) table.delete(id);
    const next = new LedgerTable();
    next.restore(table.snapshot());
    expect(next.mayBeForgotten(0)).toBe(true);
    expect(next.isDeleted(REMEMBERED_MAX)).toBe(true);
    expect(next.mayBeForgotten(REMEMBERED_MAX)).toBe(false);
    expect(next.mayBeForgotten(REMEMBERED_MAX + 1)).toBe(false);
  });
});

const STORAGES: Record<string, (before: LostLedgers) => Promise<LedgerStorage>> = {
  "in memory": async (before) => new MemoryLedgerStorage(before),
  "on a disk": async (before) => {
    const [disk, clock, index] = [createMemoryDisk(), new ManualClock(), await openMemoryIndex()];
    return DiskLedgerStorage.open({ disk, clock, index, lostLedgers: async () => before });
  },
};

describe.each(Object.keys(STORAGES))(
  "a bookie that stores entries %s and has forgotten its deleted ledgers",
  (where) => {
    const QUORUM = { ensembleSize: 1, writeQuorum: 1, ackQuorum: 1 };

    /**
     * Creates a writer for a deleted ledger and one for an existing ledger. Then makes their bookie lose all its data.
     */
    async function start() {
      const fixture = await BookKeeperFixture.start(1);
      const { clock, messenger, bookies } = fixture;
      const { bookkeeper } = fixture.node();
      const [deleted, kept] = [await bookkeeper.createLedger(QUORUM), await bookkeeper.createLedger(QUORUM)];
      await fixture.node().bookkeeper.deleteLedger(deleted.ledgerId);
      await bookies[0]?.stop();
      const metadata = new UnreliableMetadata(fixture.metadata.session());
      const storage = await STORAGES[where]?.({ ids: [], lastId: kept.ledgerId });
      const bookie = await startBookie({ id: "bookie-0", messenger, metadata, storage: storage as LedgerStorage });
      await clock.settle();
      return { bookie, metadata, bookkeeper, deleted, kept };
    }

    const write = (writer: LedgerWriter): Promise<string> =>
      new Promise((resolve) => {
        writer.append(bytesOf("x"), { onAcknowledged: () => resolve("stored"), onFailed: ({ code }) => resolve(code) });
      });

    it("rejects the writer of a deleted ledger after reading the metadata once", async () => {
      const { deleted, metadata, bookie } = await start();
      expect(await write(deleted)).toBe("LedgerFenced");
      expect(bookie.storage.ledgerCount).toBe(0);
      metadata.reads = "lost";
      expect(bookie.storage.mayBeForgotten(deleted.ledgerId)).toBe(false);
    });

    it("accepts entries of an existing ledger after reading the metadata once", async () => {
      const { kept, metadata } = await start();
      expect(await write(kept)).toBe("stored");
      metadata.reads = "lost";
      expect(await write(kept)).toBe("stored");
    });

    it.each(["IN_RECOVERY", "CLOSED"] as const)(
      "rejects the writer of a ledger in state %s, but accepts copies from auto-recovery",
      async (state) => {
        const { kept, bookie, bookkeeper } = await start();
        const ledger = await bookkeeper.readMetadata(kept.ledgerId);
        await bookkeeper.ledgers.update(ledger, { ...ledger.metadata, state });
        const copy = { type: "add", entries: [entryOf(kept.ledgerId, 0)], recovery: true } as const;
        const copied = bookkeeper.pool.link(bookie.id).call((requestId) => ({ ...copy, requestId }));
        expect(await Promise.all([write(kept), copied])).toMatchObject(["LedgerFenced", { codes: "Ok" }]);
      },
    );

    it("rejects all entries while the metadata store does not respond", async () => {
      const { kept, deleted, metadata, bookie } = await start();
      metadata.reads = "lost";
      expect(await Promise.all([write(kept), write(deleted)])).not.toContain("stored");
      expect(bookie.storage.ledgerCount).toBe(0);
    });

    it("accepts entries of newer ledgers without reading the metadata", async () => {
      const { bookkeeper, metadata } = await start();
      const next = await bookkeeper.createLedger(QUORUM);
      metadata.reads = "lost";
      expect(await write(next)).toBe("stored");
    });
  },
);
