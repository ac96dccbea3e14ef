import { createMemoryDisk } from "@pulsewire/runtime";
import { expect, test } from "vitest";
import { add, entriesOf, StorageFixture, textsOf } from "../disk/storage-fixture.ts";
import { entryLogPath } from "../entry-log/entry-log.ts";

/** Sixteen entries with this text total 1 MiB. */
const TEXT = "x".repeat(64 * 1024);

/** Returns a disk that records the size of each sync of an entry log with new entries. */
function recordingDisk(syncedBytes: number[]) {
  const disk = createMemoryDisk();
  const open = disk.open.bind(disk);
  disk.open = async (path) => {
    const file = await open(path);
    if (path.split("/")[0] !== entryLogPath(0).split("/")[0]) return file;
    const sync = file.sync.bind(file);
    let before = file.sizeBytes;
    file.sync = () => {
      if (file.sizeBytes - before > TEXT.length) syncedBytes.push(file.sizeBytes - before);
      before = file.sizeBytes;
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
