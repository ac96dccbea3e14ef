import { describe, expect, it } from "vitest";
import type { LostLedgers } from "../ledgers/deleted-ledgers.ts";
import { DiskLedgerStorage } from "./disk-ledger-storage.ts";
import { add, entryOf, openMemoryIndex, StorageFixture, textAt, textsOf } from "./storage-fixture.ts";
import { FIRST_JOURNAL, HEAD, HEADER, RECORD, startOf, threeGroups } from "./three-groups-fixture.ts";

describe("the limbo of a ledger", () => {
  /** Creates a storage in which ledger 1 has lost its last entry. The other ledgers are complete. */
  async function oneInLimbo(): Promise<StorageFixture> {
    const fixture = await threeGroups();
    await fixture.flipByte(FIRST_JOURNAL, startOf(0) + HEAD + RECORD + HEAD + 1);
    await fixture.crash();
    expect([...fixture.storage.limboIds()]).toEqual([1]);
    return fixture;
  }

  it.each(["a crash", "a checkpoint"])(
    "can end with a fence once the entries are restored, and does not return after %s",
    async (what) => {
      const fixture = await oneInLimbo();
      // Restart the storage, so that its checkpoint is after the damage.
      await fixture.restart();
      await add(fixture.storage, [entryOf(1, 1)], true);
      await fixture.storage.endLimbo(1, true);
      const storage = what === "a crash" ? await fixture.crash() : await fixture.restart();
      expect([...storage.limboIds()]).toEqual([]);
      expect(await textsOf(storage, 1, 0, 2)).toEqual(["1:0", "1:1", "NoSuchEntry"]);
      expect(await add(storage, [entryOf(1, 2)])).toEqual(["LedgerFenced"]);
      expect(fixture.damage).toHaveLength(1);
    },
  );

  it("returns if the restored entries are lost because of a damaged journal", async () => {
    const fixture = await oneInLimbo();
    await fixture.restart();
    await add(fixture.storage, [entryOf(1, 1)], true);
    await fixture.storage.endLimbo(1, true);
    const journal = (await fixture.disk.list("journal")).at(-1);
    // Damage the restored entry.
    await fixture.flipByte(`journal/${journal}`, HEADER + HEAD + HEAD + 1);
    const storage = await fixture.crash();
    expect(fixture.damage).toHaveLength(2);
    expect(await textsOf(storage, 1, 0, 2)).toEqual(["1:0", "StorageFailed", "StorageFailed"]);
    expect(storage.losses).toBeGreaterThan(0);
  });

  it("returns if the checkpoint is lost after the limbo has ended", async () => {
    const fixture = await oneInLimbo();
    await fixture.storage.fence(1);
    await fixture.restart();
    await add(fixture.storage, [entryOf(1, 1)], true);
    await fixture.storage.endLimbo(1, true);
    // The replay would otherwise find the first damage again.
    await fixture.disk.remove(FIRST_JOURNAL);
    await fixture.flipByte("checkpoint", 40);
    for (let round = 0; round < 2; round++) {
      const storage = await fixture.crash();
      expect(await textAt(storage, 1, 5)).toBe("StorageFailed");
    }
    await fixture.storage.endLimbo(1, true);
    expect((await fixture.crash()).isInLimbo(1)).toBe(false);
  });

  it("returns if an entry log is damaged after the limbo has ended", async () => {
    const fixture = await oneInLimbo();
    await fixture.restart();
    await add(fixture.storage, [entryOf(1, 1)], true);
    await fixture.storage.endLimbo(1, true);
    await fixture.flipByte("entry-logs/0000000001.log", HEADER + 20);
    expect((await fixture.crash("lost")).isInLimbo(1)).toBe(true);
    expect(fixture.damage.at(-1)).toMatch(/^entry-logs/);
    expect((await fixture.crash("kept")).isInLimbo(1)).toBe(true);
  });

  it("does not end if a crash interrupts the restoration of entries", async () => {
    const fixture = await threeGroups();
    // Damage two record heads, so that it is unknown which ledger has lost entries.
    for (const at of [0, RECORD]) await fixture.flipByte(FIRST_JOURNAL, startOf(0) + HEAD + at + 20);
    const { disk, clock } = fixture;
    const lostLedgers = async (): Promise<LostLedgers> => ({ ids: [1, 2, 3], lastId: 3 });
    const open = async (): Promise<DiskLedgerStorage> =>
      DiskLedgerStorage.open({ disk, clock, index: await openMemoryIndex(), lostLedgers });
    const before = await open();
    expect(before.isInLimbo(1)).toBe(true);
    expect(await add(before, [entryOf(1, 0)], true)).toBe("Ok");
    const storage = await open();
    expect(storage.isInLimbo(1)).toBe(true);
    expect(await textsOf(storage, 1, 0, 1)).toEqual(["1:0", "StorageFailed"]);
    expect(await add(storage, [entryOf(1, 1)])).toEqual(["StorageFailed"]);
  });

  it("ends when a log comes back that was lost after a crash during a checkpoint", async () => {
    const fixture = await StorageFixture.open({ logSizeLimit: 1024 });
    const [log, text] = ["entry-logs/0000000001.log", "x".repeat(1024)];
    await add(fixture.storage, [entryOf(1, 0, text)]);
    await fixture.storage.checkpoint();
    const checkpoint = await fixture.bytesOf("checkpoint");
    await add(fixture.storage, [entryOf(2, 0)]);
    await fixture.storage.checkpoint();
    await fixture.rewrite("checkpoint", () => checkpoint);
    const bytes = await fixture.bytesOf(log);
    await fixture.disk.remove(log);
    expect((await fixture.crash()).isInLimbo(1)).toBe(true);
    await fixture.restart();
    await fixture.rewrite(log, () => bytes);
    expect(await textsOf(await fixture.crash(), 1, 0, 1)).toEqual([text, "NoSuchEntry"]);
  });

  it("ends without fencing the ledger if the ledger is open", async () => {
    const fixture = await oneInLimbo();
    await fixture.storage.endLimbo(1, false);
    expect(await add(fixture.storage, [entryOf(1, 2)])).toBe("Ok");
  });

  it("affects exactly the ledgers from the metadata if it is unknown which ledger has lost entries", async () => {
    const fixture = await threeGroups();
    await fixture.flipByte(FIRST_JOURNAL, startOf(1) + HEAD + 20);
    const { disk, clock } = fixture;
    let asked = 0;
    const lostLedgers = async (): Promise<LostLedgers> => ({ ids: [1, 2], lastId: 2 + 0 * asked++ });
    for (let round = 0; round < 2; round++) {
      const index = await openMemoryIndex();
      const storage = await DiskLedgerStorage.open({ disk, clock, index, lostLedgers });
      // Check that ledger 3 is not in limbo, because the metadata does not list it for this bookie.
      expect([...storage.limboIds()]).toEqual([1, 2]);
      const codes = await Promise.all([2, 3, 9].map((ledgerId) => textAt(storage, ledgerId, 5)));
      expect(codes).toEqual(["StorageFailed", "NoSuchEntry", "NoSuchLedger"]);
      await storage.checkpoint();
    }
    // Check that the second start did not query the lost ledgers again, because the checkpoint contains them.
    expect(asked).toBe(1);
  });
});
