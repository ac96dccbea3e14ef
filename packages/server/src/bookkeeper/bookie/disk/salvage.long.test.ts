import { createMemoryDisk, type Disk } from "@pulsewire/runtime";
import { describe, expect, it, vi } from "vitest";
import type { IndexLevel } from "../entry-log/location-index.ts";
import { createJournalFile, journalPath } from "../journal/journal-file.ts";
import { FailingDisk } from "./failing-disk-fixture.ts";
import { add, entriesOf, StorageFixture, textAt, textsFrom, textsOf } from "./storage-fixture.ts";
import { HEAD, HEADER, RECORD, threeGroups } from "./three-groups-fixture.ts";

const LOG = "entry-logs/0000000001.log";
const ALL = [1, 2, 3].flatMap((ledgerId) => textsFrom(ledgerId, 0, 1));

async function allOf({ storage }: StorageFixture): Promise<string[]> {
  return (await Promise.all([1, 2, 3].map((ledgerId) => textsOf(storage, ledgerId, 0, 1)))).flat();
}

async function dropFirstRun({ index }: StorageFixture): Promise<void> {
  const level = index as IndexLevel;
  await level.del((await level.keys({ gt: Uint8Array.of(0), limit: 1 }).all())[0] as Uint8Array);
}

const accidents: Record<string, (fixture: StorageFixture) => Promise<void>> = {
  "is deleted": ({ disk }) => disk.remove(LOG),
  "is cut": (fixture) => fixture.rewrite(LOG, (bytes) => bytes.slice(0, 100)),
  "has a changed payload": (fixture) => fixture.flipByte(LOG, HEADER + HEAD),
  "has a changed head": (fixture) => fixture.flipByte(LOG, HEADER + 20),
};

describe.each(Object.entries(accidents))("a start whose entry log %s", (_, accident) => {
  it.each(["kept", "lost"] as const)("restores it from the journal, and reports that (index %s)", async (index) => {
    const fixture = await threeGroups();
    await fixture.storage.checkpoint();
    await accident(fixture);
    await fixture.crash(index);
    expect(fixture.damage).toEqual([expect.stringContaining(LOG)]);
    // Only the index can tell that nothing else is missing.
    if (index === "kept") expect([...fixture.storage.limboIds()]).toEqual([]);
    await fixture.dropJournal();
    expect(await fixture.disk.list("journal")).toHaveLength(1);
    expect(await allOf(fixture)).toEqual(ALL);
  });

  // With small files, the cache is small too, and the salvage writes several checkpoints.
  it.each([1e6, 100])("loses nothing if it fails at any of its writes (files of %d bytes)", async (fileBytesMax) => {
    for (let failsAt = 1, hasFailed = true; hasFailed; failsAt++) {
      const disk = new FailingDisk(createMemoryDisk());
      const fixture = await StorageFixture.open({ journalPreAllocSizeMB: 0 }, disk);
      for (const ledgerId of [1, 2, 3]) await add(fixture.storage, entriesOf(ledgerId, 0, 1));
      await fixture.storage.checkpoint();
      await accident(fixture);
      fixture.space = { fileBytesMax, claim: async () => ({ [Symbol.dispose]: vi.fn() }), onChanged: () => undefined };
      disk.operations = 0;
      disk.failure = () => (disk.operations >= failsAt ? new Error("EIO") : undefined);
      hasFailed = (await fixture.crash().catch(() => undefined)) === undefined;
      disk.failure = () => undefined;
      await fixture.index?.open();
      await fixture.crash();
      expect([...fixture.storage.limboIds()], `failure ${failsAt}`).toEqual([]);
      await fixture.dropJournal();
      expect(await allOf(fixture), `failure ${failsAt}`).toEqual(ALL);
    }
  });

  it("keeps the journal while the restored entries do not fit on the disk", async () => {
    const fixture = await threeGroups();
    await fixture.storage.checkpoint();
    await accident(fixture);
    fixture.space = { fileBytesMax: 1e6, claim: async () => undefined, onChanged: () => undefined };
    await (await fixture.crash()).reclaim();
    expect(await allOf(fixture)).toEqual(ALL);
    fixture.space = undefined;
    await fixture.crash();
    await fixture.dropJournal();
    expect(await allOf(fixture)).toEqual(ALL);
  });
});

describe("a start", () => {
  it("keeps a ledger in limbo if the journal has only some of its lost entries", async () => {
    const fixture = await threeGroups();
    await fixture.dropJournal();
    await add(fixture.storage, entriesOf(1, 2, 3));
    await fixture.storage.checkpoint();
    await fixture.disk.remove(LOG);
    const texts = await textsOf(await fixture.crash(), 1, 1, 4);
    expect(texts).toEqual(["StorageFailed", "1:2", "1:3", "StorageFailed"]);
  });

  it("takes what the journal has lost from the end that an interrupted checkpoint has added to a log", async () => {
    const disk = new FailingDisk(createMemoryDisk());
    const fixture = await StorageFixture.open({}, disk);
    await add(fixture.storage, entriesOf(1, 0, 1));
    await fixture.dropJournal();
    await add(fixture.storage, entriesOf(1, 2, 3));
    disk.failure = (path) => (path.startsWith("checkpoint") ? new Error("EIO") : undefined);
    await expect(fixture.storage.checkpoint()).rejects.toThrow("EIO");
    disk.failure = () => undefined;
    // A later file shows that the journal was complete.
    await createJournalFile(disk, 3);
    await disk.remove(journalPath(2));
    await fixture.crash();
    expect(await textsOf(await fixture.crash(), 1, 0, 3)).toEqual(textsFrom(1, 0, 3));
  });

  it("does not restore a deleted ledger", async () => {
    const fixture = await threeGroups();
    await fixture.storage.checkpoint();
    await fixture.storage.delete(2);
    await fixture.disk.remove(LOG);
    expect(await textAt(await fixture.crash(), 2, 0)).toBe("NoSuchLedger");
  });

  it.each([
    ["reports that", [1, 2, 3], ["index 0-0 any"]],
    ["reports nothing if the ledger has been deleted from the metadata", [2, 3], []],
  ])("rebuilds an index that has the right sequence but lacks a run, and %s", async (_, ledgerIds, damage) => {
    const fixture = await threeGroups();
    await fixture.dropJournal();
    await dropFirstRun(fixture);
    fixture.ledgerIds = ledgerIds;
    await fixture.crash();
    expect([fixture.damage, await allOf(fixture)]).toEqual([damage, ALL]);
  });

  it("accepts a closed log with entries that a failed write of the index has discarded", async () => {
    const fixture = await StorageFixture.open({ logSizeLimit: 1024 });
    await add(fixture.storage, entriesOf(1, 0, 4));
    await fixture.storage.checkpoint();
    await add(fixture.storage, entriesOf(1, 5, 99));
    vi.spyOn(fixture.index, "batch").mockImplementationOnce(() => {
      throw new Error("EIO");
    });
    await expect(fixture.storage.checkpoint()).rejects.toThrow("EIO");
    fixture.ledgerIds = [1];
    await fixture.storage.checkpoint();
    const texts = await textsOf(await fixture.crash(), 1, 0, 99);
    expect([fixture.damage, texts]).toEqual([[], textsFrom(1, 0, 99)]);
  });

  it("accepts an index without a ledger whose deletion a crash has interrupted", async () => {
    const fixture = await threeGroups();
    await fixture.dropJournal();
    await fixture.storage.delete(1);
    await dropFirstRun(fixture);
    await fixture.crash();
    expect(fixture.damage).toEqual([]);
  });

  it("rebuilds the index only once for a full log with an unreadable record", async () => {
    const fixture = await StorageFixture.open({ logSizeLimit: 1024 });
    await add(fixture.storage, entriesOf(1, 0, 29));
    await fixture.dropJournal();
    await fixture.flipByte(LOG, HEADER + RECORD + 20);
    await fixture.crash("lost");
    for (let run = 0; run < 2; run++) await fixture.restart();
    expect(fixture.damage).toHaveLength(1);
  });

  it("takes lost entries from a log that the checkpoint does not list, before it deletes that log", async () => {
    const fixture = await threeGroups();
    await fixture.dropJournal();
    const bytes = await fixture.bytesOf(LOG);
    await fixture.rewrite("entry-logs/0000000007.log", () => bytes);
    await fixture.rewrite(LOG, () => bytes.slice(0, HEADER));
    await fixture.crash();
    expect(await fixture.disk.list("entry-logs")).toEqual(["0000000008.log"]);
    await fixture.crash();
    expect(await allOf(fixture)).toEqual(ALL);
  });
});

describe("an undamaged start", () => {
  function counting(disk: Disk, read: Map<string, number>): Disk {
    const open: Disk["open"] = async (path) => {
      const file = await disk.open(path);
      const original = file.read.bind(file);
      const folder = path.split("/")[0] as string;
      file.read = async (offset, length) => {
        const bytes = await original(offset, length);
        read.set(folder, (read.get(folder) ?? 0) + bytes.length);
        return bytes;
      };
      return file;
    };
    return Object.assign(new FailingDisk(disk), { open });
  }

  it.each([
    ["a stop", 0, 0],
    ["a crash", 0, 30],
    ["a crash with a long journal", 300, 30],
  ])("after %s reads only the new part of the journal, and at most 1 MB of the entry logs", async (_, old, fresh) => {
    const read = new Map<string, number>();
    const fixture = await StorageFixture.open({ journalPreAllocSizeMB: 0 }, counting(createMemoryDisk(), read));
    const store = async (ledgerId: number, count: number): Promise<void> => {
      for (const entry of entriesOf(ledgerId, 0, count - 1, "x".repeat(10_000))) await add(fixture.storage, [entry]);
    };
    fixture.owner = "bookie";
    await store(1, 300);
    await fixture.dropJournal();
    await store(2, old);
    await fixture.storage.checkpoint();
    await store(3, fresh);
    if (fresh === 0) await fixture.storage.close().then(() => fixture.index?.open());
    read.clear();
    await fixture.crash();
    expect(read.get("journal") ?? 0).toBeLessThan(fresh * 10_200 + 200);
    expect(read.get("entry-logs") ?? 0).toBeLessThanOrEqual(Math.min(old * 10_200, 1_000_000) + HEADER);
    expect(fixture.damage).toEqual([]);
  });
});
