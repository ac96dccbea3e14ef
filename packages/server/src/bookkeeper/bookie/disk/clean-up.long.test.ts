import { createMemoryDisk, type Disk } from "@pulsewire/runtime";
import { drainMicrotasks } from "@pulsewire/runtime/node";
import { describe, expect, it } from "vitest";
import { ENTRY_LOG_FOLDER, entryLogPath } from "../entry-log/entry-log.ts";
import { fileBytesOf } from "../file-size.ts";
import { JOURNAL_FOLDER } from "../journal/journal-file.ts";
import type { BookieSettings } from "../storage-settings.ts";
import { copySnapshot } from "./copy-snapshot.ts";
import { DiskLedgerStorage } from "./disk-ledger-storage.ts";
import { FailingDisk } from "./failing-disk-fixture.ts";
import { add, entriesOf, entryOf, openMemoryIndex, StorageFixture, textAt, textsOf } from "./storage-fixture.ts";

const SETTINGS = { logSizeLimit: 80_000, journalPreAllocSizeMB: 0 };
/** The garbage that the journal and the entry logs may keep with these settings. */
const SLACK_BYTES = 20_000;
const TEXT = "x".repeat(1000);

async function pathsOf(disk: Disk): Promise<string[]> {
  const paths: string[] = [];
  for (const folder of [JOURNAL_FOLDER, ENTRY_LOG_FOLDER])
    for (const name of await disk.list(folder)) paths.push(`${folder}/${name}`);
  return paths;
}

async function usedBytesOf(disk: Disk): Promise<number> {
  let bytes = 0;
  for (const path of await pathsOf(disk)) bytes += await fileBytesOf(disk, path);
  return bytes;
}

async function pass({ clock }: StorageFixture, ms: number): Promise<void> {
  await clock.advance(ms);
  await drainMicrotasks();
}

/** Returns a storage whose only log has 10 entries of ledger 1, and then 60 of the deleted ledger 2. */
async function withSparseLog(disk?: Disk, settings: Partial<BookieSettings> = {}): Promise<StorageFixture> {
  const fixture = await StorageFixture.open({ ...SETTINGS, ...settings }, disk);
  await add(fixture.storage, [...entriesOf(1, 0, 9, TEXT), ...entriesOf(2, 0, 59, TEXT)]);
  await fixture.storage.checkpoint();
  await fixture.storage.delete(2);
  return fixture;
}

describe("the clean-up", () => {
  it.each([300, 1000, 20_000])(
    "keeps interleaved entries of %i bytes within 1.3 times their size under a trickle of writes",
    async (size) => {
      const fixture = await StorageFixture.open(SETTINGS);
      const { storage, disk } = fixture;
      const text = "x".repeat(size);
      const entries = Math.ceil(4000 / size);
      for (let round = 0; round < 10; round++) {
        for (let id = 0; id < 20; id++)
          await add(storage, entriesOf(id, round * entries, (round + 1) * entries - 1, text));
        await storage.checkpoint();
      }
      for (let id = 0; id < 20; id++) {
        expect(new Set(await textsOf(storage, id, 0, 10 * entries - 1))).toEqual(new Set([text]));
        await storage.delete(id);
        await add(storage, [entryOf(100, id)]);
        await pass(fixture, 10_000);
        const usedBytes = await usedBytesOf(disk);
        expect(usedBytes).toBeLessThan(1.3 * storage.storedBytes + SLACK_BYTES);
        expect(storage.figures.entryLogBytes + storage.figures.journalFileBytes).toBe(usedBytes);
      }
      expect(fixture.errors).toEqual([]);
    },
  );

  it("writes nothing while there is little to free", async () => {
    const disk = new FailingDisk(createMemoryDisk());
    const fixture = await withSparseLog(disk);
    await pass(fixture, 60_000);
    const { operations } = disk;
    for (let minute = 0; minute < 5; minute++) await pass(fixture, 60_000);
    expect(disk.operations).toBe(operations);
  });

  it("rewrites no log if compactions are disabled, but deletes a current log without live entries", async () => {
    const fixture = await withSparseLog(undefined, { minorCompactionInterval: 0, majorCompactionThreshold: 0 });
    await pass(fixture, 60_000);
    expect(await pathsOf(fixture.disk)).toContain(entryLogPath(1));
    await fixture.storage.delete(1);
    await pass(fixture, 60_000);
    expect(await fixture.disk.list(ENTRY_LOG_FOLDER)).toEqual([]);
  });

  it("compacts only almost dead logs while the bookie is busy, and the others afterwards", async () => {
    const fixture = await StorageFixture.open({ ...SETTINGS, dbStorage_writeCacheMaxSizeMb: 1 });
    const { storage, disk } = fixture;
    // Each log has 77 entries.
    await add(
      storage,
      [5, 110, 500].flatMap((entries, id) => entriesOf(id, 0, entries - 1, TEXT)),
    );
    await storage.checkpoint();
    await storage.delete(1);
    await storage.cleanUp();
    expect(await pathsOf(disk)).not.toContain(entryLogPath(1));
    expect(await pathsOf(disk)).toContain(entryLogPath(2));
    await pass(fixture, 60_000);
    expect(await usedBytesOf(disk)).toBeLessThan(1.3 * storage.storedBytes);
  });

  it("leaves two files after many short processes", async () => {
    const fixture = await StorageFixture.open(SETTINGS);
    for (let day = 0; day < 50; day++) {
      await add(fixture.storage, [entryOf(1, day), ...entriesOf(day + 2, 0, 3, TEXT)]);
      await fixture.storage.checkpoint();
      await fixture.storage.delete(day + 2);
      await fixture.restart();
      await pass(fixture, 1000);
    }
    expect(await pathsOf(fixture.disk)).toHaveLength(2);
    expect(await usedBytesOf(fixture.disk)).toBeLessThan(SLACK_BYTES);
  });

  it("continues after a failure of any of its disk operations", async () => {
    let step = 1;
    for (let hasFailed = true; hasFailed; step++) {
      const disk = new FailingDisk(createMemoryDisk());
      const fixture = await withSparseLog(disk);
      await add(fixture.storage, entriesOf(1, 10, 11, TEXT));
      const failing = disk.operations + step;
      disk.failure = () => (disk.operations === failing ? new Error("EIO") : undefined);
      for (let minute = 0; minute < 3; minute++) await pass(fixture, 60_000);
      hasFailed = disk.operations >= failing;
      disk.failure = () => undefined;
      expect(await usedBytesOf(disk), `step ${step}`).toBeLessThan(13_000);
      expect(await pathsOf(disk), `step ${step}`).toHaveLength(2);
      expect(new Set(await textsOf(await fixture.crash(), 1, 0, 11))).toEqual(new Set([TEXT]));
      expect(fixture.damage).toEqual([]);
    }
    expect(step).toBeGreaterThan(30);
  });
});

describe("the copy of a snapshot", () => {
  async function copyOf({ storage, disk: from, clock }: StorageFixture): Promise<DiskLedgerStorage> {
    const snapshot = await storage.snapshot();
    await storage.cleanUp();
    const to = createMemoryDisk();
    const index = await openMemoryIndex();
    await copySnapshot(snapshot, { from, to, index });
    await snapshot.release();
    return DiskLedgerStorage.open({ disk: to, index, clock });
  }

  it("has only the live entries of a log that is compacted meanwhile", async () => {
    const copy = await copyOf(await withSparseLog());
    expect(copy.figures.entryLogBytes).toBeLessThan(11_000);
    expect(new Set(await textsOf(copy, 1, 0, 9))).toEqual(new Set([TEXT]));
  });

  it.each([
    ["head", 9500],
    ["payload", 10_000],
  ])("reports an entry with a damaged %s as unreadable instead of missing", async (_part, offset) => {
    const fixture = await withSparseLog();
    await fixture.flipByte(entryLogPath(1), offset);
    const copy = await copyOf(fixture);
    expect(await textAt(copy, 1, 8)).toBe(TEXT);
    expect(await textAt(copy, 1, 9)).toBe("StorageFailed");
  });
});
