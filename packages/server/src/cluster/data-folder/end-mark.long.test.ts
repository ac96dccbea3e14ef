import { createMemoryDisk, type Disk, ManualClock } from "@pulsewire/runtime";
import { beforeEach, expect, it } from "vitest";
import { FailingDisk } from "../../bookkeeper/bookie/disk/failing-disk-fixture.ts";
import { EndMark } from "./end-mark.ts";

const path = "folder/store.end";
let disk: Disk;
let clock: ManualClock;
beforeEach(() => {
  disk = createMemoryDisk();
  clock = new ManualClock();
});

it("an end mark stores the latest position, at most once every 20 ms", async () => {
  expect(await EndMark.read(disk, path)).toBeUndefined();
  const mark = new EndMark({ disk, path, clock });
  await mark.begin([1, 0]);
  for (let i = 2; i <= 100; i++) mark.move([i, i]);
  expect(await EndMark.read(disk, path)).toEqual([1, 0]);
  await clock.advance(20);
  expect(await EndMark.read(disk, path)).toEqual([100, 100]);
  expect((await disk.open(path)).sizeBytes).toBe(40);
  mark.move([50, 0]);
  await mark.close();
  expect(await EndMark.read(disk, path)).toEqual([50, 0]);
});

it("an end mark ignores damaged and incomplete records at the end of the file", async () => {
  const mark = new EndMark({ disk, path, clock });
  await mark.begin([1, 0]);
  mark.move([2, 0]);
  await mark.close();
  const file = await disk.open(path);
  await file.truncate(39);
  expect(await EndMark.read(disk, path)).toEqual([1, 0]);
  await file.truncate(19);
  expect(await EndMark.read(disk, path)).toBeUndefined();
});

it("an end mark keeps its file small", async () => {
  const mark = new EndMark({ disk, path, clock });
  for (let i = 1; i <= 5000; i++) {
    mark.move([i, 0]);
    await clock.advance(20);
  }
  expect((await disk.open(path)).sizeBytes).toBeLessThanOrEqual(64 * 1024 + 20);
  expect(await EndMark.read(disk, path)).toEqual([5000, 0]);
});

it("an end mark stores positions again after a disk failure", async () => {
  const failing = new FailingDisk(disk);
  const mark = new EndMark({ disk: failing, path, clock });
  await mark.begin([1, 0]);
  failing.tornBytes = 7;
  failing.failure = () => new Error("ENOSPC");
  mark.move([2, 0]);
  await clock.advance(1000);
  expect(await EndMark.read(disk, path)).toEqual([1, 0]);
  failing.failure = () => undefined;
  mark.move([3, 0]);
  await clock.advance(20);
  expect(await EndMark.read(disk, path)).toEqual([3, 0]);
});
