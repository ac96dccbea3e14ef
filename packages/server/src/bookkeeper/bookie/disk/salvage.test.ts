import { createMemoryDisk } from "@pulsewire/runtime";
import { describe, expect, it, vi } from "vitest";
import { CHECKPOINT_PATH } from "../checkpoint/checkpoint.ts";
import { NoSpaceError } from "../disk-space.ts";
import { EntryLogs } from "../entry-log/entry-logs.ts";
import type { IndexLevel } from "../entry-log/location-index.ts";
import { createJournalFile, journalPath } from "../journal/journal-file.ts";
import { FailingDisk } from "./failing-disk-fixture.ts";
import { add, entriesOf, StorageFixture, textAt, textsFrom, textsOf } from "./storage-fixture.ts";
import { ALL, allOf, HEAD, HEADER, LOG, LOG_ACCIDENTS, RECORD, threeGroups } from "./three-groups-fixture.ts";

const NO_SPACE = { fileBytesMax: 1e6, claim: async () => undefined, onChanged: () => undefined };

async function dropFirstRun({ index }: StorageFixture): Promise<void> {
  const level = index as IndexLevel;
  await level.del((await level.keys({ gt: Uint8Array.of(0), limit: 1 }).all())[0] as Uint8Array);
}

describe.each(Object.entries(LOG_ACCIDENTS))("a start whose entry log %s", (_, accident) => {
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

  it("loses nothing if it fails between the writes of the index and of the checkpoint", async () => {
    const disk = new FailingDisk(createMemoryDisk());
    const fixture = await StorageFixture.open({ journalPreAllocSizeMB: 0 }, disk);
    for (const ledgerId of [1, 2, 3]) await add(fixture.storage, entriesOf(ledgerId, 0, 1));
    await fixture.storage.checkpoint();
    await accident(fixture);
    // The salvage claims space just before it writes its entries.
    const claim = async () => {
      disk.failure = (path) => (path.startsWith("checkpoint") ? new Error("EIO") : undefined);
      return { [Symbol.dispose]: () => undefined };
    };
    fixture.space = { ...NO_SPACE, claim };
    await expect(fixture.crash()).rejects.toThrow("EIO");
    fixture.space = undefined;
    disk.failure = () => undefined;
    await fixture.index?.open();
    expect([...(await fixture.crash()).limboIds()]).toEqual([]);
    await fixture.dropJournal();
    expect(await allOf(fixture)).toEqual(ALL);
  });

  it("keeps the journal while the restored entries do not fit on the disk", async () => {
    const fixture = await threeGroups();
    await fixture.storage.checkpoint();
    await accident(fixture);
    fixture.space = NO_SPACE;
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

  it("keeps an unlisted log with the last copies while they do not fit on the disk", async () => {
    const fixture = await threeGroups();
    await fixture.dropJournal();
    const bytes = await fixture.bytesOf(LOG);
    await fixture.rewrite("entry-logs/0000000007.log", () => bytes);
    await fixture.flipByte(LOG, HEADER + HEAD);
    fixture.space = NO_SPACE;
    await (await fixture.crash("lost")).reclaim();
    fixture.space = undefined;
    await fixture.crash("lost");
    expect(await allOf(fixture)).toEqual(ALL);
  });

  it.each([
    ["its first ledger", HEADER + RECORD],
    ["its last entry", HEADER + 5 * RECORD],
  ])("waits for a log that is cut in %s, although the journal has other entries of it", async (_, length) => {
    const fixture = await threeGroups();
    await fixture.dropJournal();
    await add(fixture.storage, entriesOf(4, 0, 1));
    await fixture.storage.checkpoint();
    const whole = await fixture.bytesOf(LOG);
    await fixture.rewrite(LOG, () => whole.slice(0, length));
    for (let start = 0; start < 2; start++) {
      expect(await textsOf(await fixture.crash(), 3, 1, 2)).toEqual(["StorageFailed", "StorageFailed"]);
      expect(await textsOf(fixture.storage, 4, 0, 1)).toEqual(textsFrom(4, 0, 1));
    }
    await fixture.rewrite(LOG, () => whole);
    expect([...(await fixture.crash()).limboIds()]).toEqual([]);
    expect(await allOf(fixture)).toEqual(ALL);
  });

  it("puts only the ledgers in limbo that a cut log has lost", async () => {
    const fixture = await threeGroups();
    await fixture.dropJournal();
    await fixture.rewrite(LOG, (bytes) => bytes.slice(0, HEADER + 4 * RECORD));
    expect([...(await fixture.crash()).limboIds()]).toEqual([3]);
  });

  it("does not take an entry for unwritten if a log has the right size but lacks it", async () => {
    const fixture = await threeGroups();
    await fixture.dropJournal();
    // A second copy of entry 1:0 replaces entry 2:1.
    await fixture.rewrite(LOG, (bytes) => bytes.copyWithin(HEADER + 3 * RECORD, HEADER, HEADER + RECORD));
    expect(await textsOf(await fixture.crash("lost"), 2, 0, 1)).toEqual(["2:0", "StorageFailed"]);
    await fixture.restart();
    expect([fixture.damage, [...fixture.storage.limboIds()]]).toEqual([[`${LOG} 0-0 2`], [2]]);
  });

  it("restores a damaged entry from a journal file before that of the checkpoint", async () => {
    const fixture = await threeGroups();
    const journal = await fixture.bytesOf(journalPath(1));
    await fixture.dropJournal();
    // A crash has prevented the deletion of the file.
    await fixture.rewrite(journalPath(1), () => journal);
    await fixture.flipByte(LOG, HEADER + HEAD);
    await fixture.crash();
    await fixture.dropJournal();
    expect(await allOf(fixture)).toEqual(ALL);
  });

  it.each([0, 1, 2, 9])("on a full disk keeps an earlier journal file if only %d writes fit later", async (writes) => {
    const fixture = await threeGroups();
    const journal = await fixture.bytesOf(journalPath(1));
    await fixture.dropJournal();
    await fixture.rewrite(journalPath(1), () => journal);
    await fixture.disk.remove(LOG);
    let left = 0;
    const claim = async () => (left-- > 0 ? { [Symbol.dispose]: () => undefined } : undefined);
    // With small files, the cache is small too, so the restored entries need more than one checkpoint.
    fixture.space = { ...NO_SPACE, fileBytesMax: 100, claim };
    const storage = await fixture.crash();
    left = writes;
    await storage.checkpoint().catch((error) => expect(error).toBeInstanceOf(NoSpaceError));
    if (writes === 9) expect(await fixture.disk.list("journal")).toHaveLength(1);
    fixture.space = undefined;
    await fixture.crash();
    expect(await allOf(fixture)).toEqual(ALL);
  });

  it("ends the limbo of two missing logs only when both are back", async () => {
    const fixture = await StorageFixture.open({ logSizeLimit: 1024, journalPreAllocSizeMB: 0 });
    for (const ledgerId of [1, 2, 3]) await add(fixture.storage, entriesOf(ledgerId, 0, 0, "x".repeat(1000)));
    await fixture.dropJournal();
    const paths = [LOG, "entry-logs/0000000002.log"];
    const logs = await Promise.all(paths.map((path) => fixture.bytesOf(path)));
    for (const path of paths) await fixture.disk.remove(path);
    expect([...(await fixture.crash()).limboIds()]).toEqual([1, 2]);
    // Only the list of awaited files now remembers the logs.
    await fixture.dropJournal();
    await fixture.rewrite(paths[0], () => logs[0]);
    expect(await textAt(await fixture.crash(), 2, 0)).toBe("StorageFailed");
    await fixture.rewrite(paths[1], () => logs[1]);
    expect([...(await fixture.crash()).limboIds()]).toEqual([]);
  });

  it("remembers what a missing log has lost if its salvage is interrupted, and the index is lost too", async () => {
    const fixture = await threeGroups();
    await fixture.dropJournal();
    await fixture.disk.remove(LOG);
    const reads = vi.spyOn(EntryLogs.prototype, "read").mockRejectedValue(new Error("EIO"));
    await expect(fixture.crash().finally(() => reads.mockRestore())).rejects.toThrow("EIO");
    expect(await textsOf(await fixture.crash("lost"), 1, 0, 1)).toEqual(["StorageFailed", "StorageFailed"]);
  });

  it("keeps later entries if an old checkpoint comes back whose journal is deleted", async () => {
    const fixture = await threeGroups();
    await fixture.storage.checkpoint();
    const old = await fixture.bytesOf(CHECKPOINT_PATH);
    await add(fixture.storage, entriesOf(1, 2, 3));
    await fixture.dropJournal();
    await fixture.rewrite(CHECKPOINT_PATH, () => old);
    expect(await textsOf(await fixture.crash(), 1, 0, 3)).toEqual(textsFrom(1, 0, 3));
    expect(fixture.damage).toEqual([`${CHECKPOINT_PATH} 0-0 any`]);
  });

  it("reports and rebuilds an index with a damaged record", async () => {
    const fixture = await threeGroups();
    await fixture.dropJournal();
    const [[key, value]] = await fixture.index.iterator({ gt: Uint8Array.of(0), limit: 1 }).all();
    await fixture.index.put(key, value.with(1, value[1] ^ 1));
    await fixture.crash();
    expect([fixture.damage, await allOf(fixture)]).toEqual([["index 0-0 any"], ALL]);
  });

  it("reads no earlier entries than the journal has, if nothing is damaged", async () => {
    const fixture = await threeGroups();
    await fixture.dropJournal();
    await add(fixture.storage, entriesOf(4, 0, 3));
    await fixture.storage.checkpoint();
    const reads = vi.spyOn(Object.getPrototypeOf(await fixture.disk.open(LOG)), "read");
    await fixture.crash();
    const bytes = await Promise.all(reads.mock.results.map(({ value }) => value));
    reads.mockRestore();
    expect(bytes.filter((read) => new TextDecoder().decode(read).includes("1:0"))).toEqual([]);
  });
});

describe("the end that an interrupted checkpoint has added to a log", () => {
  async function interrupted(): Promise<StorageFixture> {
    const disk = new FailingDisk(createMemoryDisk());
    const fixture = await StorageFixture.open({ journalPreAllocSizeMB: 0 }, disk);
    await add(fixture.storage, entriesOf(1, 0, 1));
    await fixture.dropJournal();
    await add(fixture.storage, entriesOf(1, 2, 3));
    disk.failure = (path) => (path.startsWith("checkpoint") ? new Error("EIO") : undefined);
    await expect(fixture.storage.checkpoint()).rejects.toThrow("EIO");
    disk.failure = () => undefined;
    return fixture;
  }

  async function loseJournal({ disk }: StorageFixture): Promise<void> {
    // A later file shows that the journal was complete.
    await createJournalFile(disk, 3);
    await disk.remove(journalPath(2));
  }

  it("is discarded if the journal has its entries, and the log is continued", async () => {
    const fixture = await interrupted();
    await fixture.crash();
    await fixture.dropJournal();
    expect(await textsOf(fixture.storage, 1, 0, 3)).toEqual(textsFrom(1, 0, 3));
    expect([fixture.damage, await fixture.disk.list("entry-logs")]).toEqual([[], ["0000000001.log"]]);
    expect(await fixture.bytesOf(LOG)).toHaveLength(HEADER + 4 * RECORD);
  });

  it("replaces what the journal has lost", async () => {
    const fixture = await interrupted();
    await loseJournal(fixture);
    await fixture.crash();
    expect(await textsOf(await fixture.crash(), 1, 0, 3)).toEqual(textsFrom(1, 0, 3));
  });

  it("is kept while it has the last copies, and they do not fit on the disk", async () => {
    const fixture = await interrupted();
    await loseJournal(fixture);
    fixture.space = NO_SPACE;
    await fixture.crash();
    fixture.space = undefined;
    expect(await textsOf(await fixture.crash(), 1, 0, 3)).toEqual(textsFrom(1, 0, 3));
  });
});
