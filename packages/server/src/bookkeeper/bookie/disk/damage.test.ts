import { describe, expect, it } from "vitest";
import type { IndexLevel } from "../entry-log/location-index.ts";
import { DiskLedgerStorage } from "./disk-ledger-storage.ts";
import {
  add,
  entriesOf,
  entryOf,
  openMemoryIndex,
  StorageFixture,
  textAt,
  textsFrom,
  textsOf,
} from "./storage-fixture.ts";
import { FIRST_JOURNAL, HEAD, HEADER, RECORD, startOf, threeGroups } from "./three-groups-fixture.ts";

describe("damage to synced data", () => {
  it("in an entry is reported and puts only the entry's ledger in limbo", async () => {
    const fixture = await threeGroups();
    await fixture.flipByte(FIRST_JOURNAL, startOf(0) + HEAD + RECORD + HEAD + 1);
    const storage = await fixture.crash();
    const damaged = startOf(0) + HEAD + RECORD;
    expect(fixture.damage).toEqual([`${FIRST_JOURNAL} ${damaged}-${damaged + RECORD} 1`]);
    expect(await textsOf(storage, 1, 0, 2)).toEqual(["1:0", "StorageFailed", "StorageFailed"]);
    expect(await textsOf(storage, 2, 0, 2)).toEqual(["2:0", "2:1", "NoSuchEntry"]);
    expect(await add(storage, [entryOf(1, 1)])).toEqual(["StorageFailed"]);
    expect(await add(storage, [entryOf(1, 1)], true)).toBe("Ok");
    expect(await textAt(storage, 1, 1)).toBe("1:1");
  });

  it("in the head of a record is reported and puts all ledgers in limbo", async () => {
    const fixture = await threeGroups();
    await fixture.flipByte(FIRST_JOURNAL, startOf(1) + HEAD + 20);
    let storage = await fixture.crash();
    expect(fixture.damage).toEqual([`${FIRST_JOURNAL} ${startOf(1) + HEAD}-${startOf(1) + HEAD + RECORD} any`]);
    for (let round = 0; round < 2; round++) {
      expect(await textsOf(storage, 1, 0, 2)).toEqual(["1:0", "1:1", "StorageFailed"]);
      expect(await textAt(storage, 2, 0)).toBe("StorageFailed");
      expect(await textsOf(storage, 2, 1, 2)).toEqual(["2:1", "StorageFailed"]);
      expect(await textsOf(storage, 3, 0, 1)).toEqual(textsFrom(3, 0, 1));
      await storage.checkpoint();
      storage = await fixture.crash("lost");
    }
  });

  it("does not affect ledgers that are created afterwards", async () => {
    const fixture = await threeGroups();
    await fixture.flipByte(FIRST_JOURNAL, startOf(1) + 20);
    const storage = await fixture.crash();
    expect(await add(storage, [entryOf(9, 0), entryOf(8, 5)])).toEqual(["Ok", "StorageFailed"]);
    expect(await textsOf(storage, 9, 0, 1)).toEqual(["9:0", "NoSuchEntry"]);
  });

  it("in the index of a running storage makes reads fail instead of reporting a missing entry", async () => {
    const fixture = await threeGroups();
    await fixture.storage.checkpoint();
    const index = fixture.index as IndexLevel;
    for await (const [key, value] of index.iterator({ gt: Uint8Array.of(0) })) {
      await index.put(
        key,
        value.map((byte, i) => (i === 3 ? byte ^ 7 : byte)),
      );
    }
    expect(await textsOf(fixture.storage, 1, 0, 1)).toEqual(["StorageFailed", "StorageFailed"]);
  });

  it("is reported if a journal file is missing", async () => {
    const fixture = await threeGroups();
    await fixture.crash();
    await add(fixture.storage, [entryOf(4, 0)]);
    await fixture.disk.remove(FIRST_JOURNAL);
    const storage = await fixture.crash();
    expect(fixture.damage).toEqual([`${FIRST_JOURNAL} 0-0 any`]);
    expect([await textAt(storage, 1, 0), await textAt(storage, 4, 0)]).toEqual(["StorageFailed", "4:0"]);
  });

  it("in an entry log is reported when the index is being rebuilt", async () => {
    const fixture = await threeGroups();
    await fixture.dropJournal();
    await fixture.flipByte("entry-logs/0000000001.log", HEADER + RECORD + 20);
    const storage = await fixture.crash("lost");
    expect(fixture.damage).toEqual([`entry-logs/0000000001.log ${HEADER + RECORD}-${HEADER + 2 * RECORD} any`]);
    expect(await textsOf(storage, 1, 0, 2)).toEqual(["1:0", "StorageFailed", "StorageFailed"]);
    expect(await textsOf(storage, 3, 0, 1)).toEqual(textsFrom(3, 0, 1));
    // Crash immediately after the index has been rebuilt. The log must not be scanned again.
    const later = await fixture.crash();
    expect(await textsOf(later, 1, 0, 2)).toEqual(["1:0", "StorageFailed", "StorageFailed"]);
  });
});

describe("a checkpoint", () => {
  const spoil: Record<string, (fixture: StorageFixture) => Promise<void>> = {
    damaged: (fixture) => fixture.flipByte("checkpoint", 60),
    empty: (fixture) => fixture.rewrite("checkpoint", () => new Uint8Array(0)),
    missing: (fixture) => fixture.disk.remove("checkpoint"),
  };

  it.each(Object.keys(spoil))(
    "that is %s is rebuilt from the entry logs and the journal, with all ledgers in limbo",
    async (how) => {
      const fixture = await threeGroups();
      await fixture.storage.fence(2);
      await fixture.storage.checkpoint();
      await add(fixture.storage, [entryOf(1, 2), entryOf(4, 0)]);
      await spoil[how]?.(fixture);
      let storage = await fixture.crash();
      expect(fixture.damage).toEqual(["checkpoint 0-0 any"]);
      for (let round = 0; round < 4; round++) {
        for (const ledgerId of [2, 3]) {
          expect(await textsOf(storage, ledgerId, 0, 2)).toEqual([...textsFrom(ledgerId, 0, 1), "StorageFailed"]);
        }
        expect(await textsOf(storage, 1, 0, 3)).toEqual([...textsFrom(1, 0, 2), "StorageFailed"]);
        expect([await textAt(storage, 4, 0), await textAt(storage, 9, 0)]).toEqual(["4:0", "StorageFailed"]);
        expect(storage.lastAddConfirmed(1)).toBe(1);
        expect(await add(storage, [entryOf(2, 2), entryOf(3, 2)])).toEqual(["LedgerFenced", "StorageFailed"]);
        storage = await (round === 1 ? fixture.restart() : fixture.crash(round === 2 ? "lost" : "kept"));
      }
      expect(fixture.damage).toHaveLength(1);
      expect(await add(storage, [entryOf(3, 2)], true)).toBe("Ok");
      expect(await textAt(storage, 3, 2)).toBe("3:2");
    },
  );

  it("that is missing is rebuilt with all ledgers from the metadata, which are then in limbo", async () => {
    const fixture = await threeGroups();
    await fixture.disk.remove("checkpoint");
    const index = await openMemoryIndex();
    const { disk, clock } = fixture;
    const storage = await DiskLedgerStorage.open({
      disk,
      clock,
      index,
      lostLedgers: async () => ({ ids: [3, 7], lastId: 7 }),
    });
    expect([3, 7].map((ledgerId) => storage.isInLimbo(ledgerId))).toEqual([true, true]);
    expect(await textsOf(storage, 3, 0, 1)).toEqual(textsFrom(3, 0, 1));
    expect(await textAt(storage, 7, 0)).toBe("StorageFailed");
  });

  it("is rejected if it has a different format version", async () => {
    const fixture = await threeGroups();
    await fixture.rewrite("checkpoint", () => new TextEncoder().encode("pulsewire-checkpoint 2 00000000\n{}"));
    await expect(fixture.crash()).rejects.toMatchObject({ code: "Foreign" });
  });
});

describe("an entry log", () => {
  const LOG = "entry-logs/0000000001.log";

  /** Creates a storage with ledger 1 in a full log and ledger 2 in the next log. */
  async function twoLogs(): Promise<StorageFixture> {
    const fixture = await StorageFixture.open({ logSizeLimit: 1024 });
    await add(fixture.storage, entriesOf(1, 0, 18));
    await fixture.storage.checkpoint();
    await add(fixture.storage, entriesOf(2, 0, 4));
    await fixture.dropJournal();
    expect(await fixture.disk.list("entry-logs")).toHaveLength(2);
    return fixture;
  }

  it.each(["kept", "lost"] as const)(
    "that is missing makes its entries unreadable until they are restored (index %s)",
    async (index) => {
      const fixture = await twoLogs();
      await fixture.disk.remove(LOG);
      let storage = await fixture.crash(index);
      expect(fixture.damage).toEqual([expect.stringMatching(`^${LOG} 0-\\d+ any$`)]);
      for (let round = 0; round < 3; round++) {
        expect(await textsOf(storage, 1, 0, 19)).toEqual(Array(20).fill("StorageFailed"));
        expect(await textsOf(storage, 2, 0, 4)).toEqual(textsFrom(2, 0, 4));
        expect(await add(storage, [entryOf(1, 19)])).toEqual(["StorageFailed"]);
        if (round === 0) await add(storage, [entryOf(3, 0)], true);
        storage = await (round === 0 ? fixture.restart() : fixture.crash());
      }
      expect(fixture.damage).toHaveLength(1);
      await add(storage, entriesOf(1, 0, 18), true);
      storage = await fixture.restart();
      expect(await textsOf(storage, 1, 0, 19)).toEqual([...textsFrom(1, 0, 18), "StorageFailed"]);
    },
  );

  it("with a missing end is read up to that point, and new entries are appended there", async () => {
    const fixture = await threeGroups();
    await fixture.dropJournal();
    await fixture.rewrite(LOG, (bytes) => bytes.slice(0, -1));
    let storage = await fixture.crash();
    expect(fixture.damage).toEqual([`${LOG} ${HEADER + 5 * RECORD}-${HEADER + 6 * RECORD} any`]);
    for (const index of ["kept", "lost"] as const) {
      expect(await textsOf(storage, 1, 0, 1)).toEqual(textsFrom(1, 0, 1));
      expect(await textsOf(storage, 3, 0, 2)).toEqual(["3:0", "StorageFailed", "StorageFailed"]);
      await add(storage, entriesOf(4, 0, 3), true);
      await storage.checkpoint();
      storage = await fixture.crash(index);
    }
    expect(await textsOf(storage, 4, 0, 3)).toEqual(textsFrom(4, 0, 3));
    await add(storage, [entryOf(3, 1)], true);
    expect(await textsOf(storage, 3, 0, 1)).toEqual(textsFrom(3, 0, 1));
  });

  it("loses no entries if its ledger map is damaged", async () => {
    const fixture = await twoLogs();
    await fixture.rewrite(LOG, (bytes) => {
      bytes[bytes.length - 10] = 0xee;
      return bytes;
    });
    const storage = await fixture.crash();
    expect(fixture.damage).toEqual([]);
    expect(await textsOf(storage, 1, 0, 19)).toEqual([...textsFrom(1, 0, 18), "NoSuchEntry"]);
    await storage.delete(1);
    await storage.checkpoint();
    expect(await fixture.disk.list("entry-logs")).toEqual(["0000000002.log"]);
  });
});

describe("a file that is put back", () => {
  it("loses no later entries if it is an old checkpoint", async () => {
    const fixture = await StorageFixture.open();
    await add(fixture.storage, entriesOf(1, 0, 2));
    await fixture.restart();
    const old = await fixture.bytesOf("checkpoint");
    await add(fixture.storage, entriesOf(1, 3, 5));
    await (await fixture.restart()).checkpoint();
    await fixture.rewrite("checkpoint", () => old);
    expect(await textsOf(await fixture.crash(), 1, 0, 5)).toEqual(textsFrom(1, 0, 5));
    expect(fixture.damage).toEqual(["checkpoint 0-0 any"]);
  });

  it("is used again if it is an entry log that was missing", async () => {
    const path = "entry-logs/0000000001.log";
    const fixture = await StorageFixture.open();
    await add(fixture.storage, entriesOf(1, 0, 2));
    await fixture.dropJournal();
    await fixture.disk.rename(path, "aside");
    await add(await fixture.crash(), entriesOf(2, 0, 2));
    await fixture.storage.checkpoint();
    await fixture.disk.rename("aside", path);
    await fixture.crash();
    const storage = await fixture.restart();
    for (const ledgerId of [1, 2]) expect(await textsOf(storage, ledgerId, 0, 2)).toEqual(textsFrom(ledgerId, 0, 2));
  });
});

it("rebuilds a checkpoint whose version is not a number", async () => {
  const fixture = await threeGroups();
  await fixture.flipByte("checkpoint", "pulsewire-checkpoint 1".length);
  await fixture.crash();
  expect(fixture.damage).toEqual(["checkpoint 0-0 any"]);
});
