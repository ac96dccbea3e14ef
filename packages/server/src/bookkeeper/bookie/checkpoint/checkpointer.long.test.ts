import { createMemoryDisk } from "@pulsewire/runtime";
import { expect, test } from "vitest";
import { add, entriesOf, StorageFixture, textsOf } from "../disk/storage-fixture.ts";
import { entryLogPath, listEntryLogs } from "../entry-log/entry-log.ts";

/** Sixteen entries with this text total 1 MiB. */
const TEXT = "x".repeat(64 * 1024);

/** Returns a disk that records the size of each sync of an entry log with new entries. The first `failures` fail. */
function recordingDisk(syncedBytes: number[], failures = 0) {
  const disk = createMemoryDisk();
  const open = disk.open.bind(disk);
  disk.open = async (path) => {
    const file = await open(path);
    if (path.split("/")[0] !== entryLogPath(0).split("/")[0]) return file;
    const sync = file.sync.bind(file);
    let before = file.sizeBytes;
    file.sync = () => {
      const bytes = file.sizeBytes - before;
      before = file.sizeBytes;
      if (bytes > TEXT.length && syncedBytes.push(bytes) <= failures) return Promise.reject(new Error("EIO"));
      return sync();
    };
    return file;
  };
  return disk;
}

test.each([
  { how: "in small steps while a few entries arrive", arriving: 1, syncs: 12 },
  { how: "the rest at once if no entries arrive during eight steps", arriving: 0, syncs: 9 },
  { how: "once if the write cache is filling up", arriving: 24, syncs: 1 },
])("a checkpoint syncs $how", async ({ arriving, syncs }) => {
  const syncedBytes: number[] = [];
  const fixture = await StorageFixture.open({ dbStorage_writeCacheMaxSizeMb: 8 }, recordingDisk(syncedBytes));
  const { storage } = fixture;
  await add(storage, entriesOf(1, 0, 47, TEXT));
  await Promise.all([storage.checkpoint(), add(storage, entriesOf(2, 0, arriving - 1, TEXT))]);
  expect(syncedBytes).toHaveLength(syncs);
  expect(await textsOf(await fixture.crash(), 1, 0, 47)).toEqual(new Array(48).fill(TEXT));
});

test("a large checkpoint fails if an early sync fails, even if later syncs would succeed", async () => {
  const syncedBytes: number[] = [];
  const fixture = await StorageFixture.open({ dbStorage_writeCacheMaxSizeMb: 72 }, recordingDisk(syncedBytes, 1));
  const { storage } = fixture;
  await add(storage, entriesOf(1, 0, 519, TEXT));
  const failed = expect(storage.checkpoint()).rejects.toThrow("EIO");
  await Promise.all([failed, add(storage, entriesOf(2, 0, 159, TEXT))]);
  expect(syncedBytes.map((bytes) => Math.round(bytes / 2 ** 20))).toEqual([16]);
  await storage.checkpoint();
  expect(new Set(await textsOf(await fixture.crash(), 1, 0, 519))).toEqual(new Set([TEXT]));
});

test.each([
  { what: "a waiting checkpoint", thresholds: [0.8] },
  { what: "a minor compaction", thresholds: [0.2, 0.8] },
  { what: "a later minor compaction", thresholds: [0.8, 0.2] },
])("a major compaction runs although it coincides with $what", async ({ thresholds }) => {
  const fixture = await StorageFixture.open({ logSizeLimit: 4 * TEXT.length });
  const { storage, disk } = fixture;
  for (const ledgerId of [1, 2, 3]) await add(storage, entriesOf(ledgerId, 0, 1, TEXT));
  await storage.checkpoint();
  await storage.delete(1);
  expect(await listEntryLogs(disk)).toContain(1);
  await Promise.all([storage.checkpoint(), storage.checkpoint(), ...thresholds.map((share) => storage.compact(share))]);
  expect(await listEntryLogs(disk)).not.toContain(1);
  expect(await textsOf(await fixture.crash(), 2, 0, 1)).toEqual([TEXT, TEXT]);
});
