import { createMemoryDisk, type Disk, ManualClock } from "@pulsewire/runtime";
import { expect, test } from "vitest";
import { BookKeeperFixture } from "../../bookkeeper-fixture.ts";
import type { Bookie } from "../bookie.ts";
import { StorageError } from "../storage-error.ts";
import { DiskUsageMonitor } from "./disk-usage-monitor.ts";

const settings = { diskUsageThreshold: 0.95, diskUsageLwmThreshold: 0.9, diskCheckInterval: 10_000 };

async function setUp() {
  const clock = new ManualClock();
  const usage = { usedBytes: 0, totalBytes: 1000 };
  const disk: Disk = Object.assign(createMemoryDisk(), { usage: async () => ({ ...usage }) });
  const fixture = await BookKeeperFixture.start(1);
  const [process] = fixture.bookies as [Bookie];
  const storage: { failure: StorageError | undefined } = { failure: undefined };
  const bookie = { storage, setReadOnly: (readOnly: boolean) => process.setReadOnly(readOnly) };
  const reports: string[] = [];
  const onError = (error: unknown): unknown => reports.push(String(error));
  const onRecovered = (message: string): unknown => reports.push(message);
  const monitor = new DiskUsageMonitor({ clock, disk, bookie, settings, onError, onRecovered });
  const use = async (usedBytes: number): Promise<boolean> => {
    usage.usedBytes = usedBytes;
    await clock.advance(10_000);
    return process.readOnly;
  };
  return { monitor, storage, use, reports, metadata: fixture.metadata.session() };
}

test("a disk monitor makes a bookie read-only at the threshold and writable below the low-water mark", async () => {
  const { use, metadata } = await setUp();
  expect(await use(949)).toBe(false);
  expect(await use(950)).toBe(true);
  expect(await metadata.children("/ledgers/available/readonly")).toEqual(["bookie-0"]);
  expect(await use(920)).toBe(true);
  expect(await use(899)).toBe(false);
  expect(await metadata.children("/ledgers/available")).toEqual(["bookie-0"]);
});

test("a disk monitor keeps a bookie read-only until its storage can write and its disk has space", async () => {
  const { monitor, storage, use } = await setUp();
  storage.failure = new StorageError("Failed", "no space");
  monitor.update();
  expect(await use(0)).toBe(true);
  expect(await use(1000)).toBe(true);
  storage.failure = undefined;
  monitor.update();
  expect(await use(1000)).toBe(true);
  expect(await use(0)).toBe(false);
});

test("a disk monitor reports a full disk once, and free space once", async () => {
  const { use, reports } = await setUp();
  for (const usedBytes of [960, 970, 100, 100]) await use(usedBytes);
  expect(reports).toEqual([
    "StorageError: Failed: the disk is full (96 % used, and diskUsageThreshold is 0.95); the bookie is read-only until space is free",
    "the disk has free space again (10 % used)",
  ]);
});

test("a disk monitor stops checking the disk after it has been disposed", async () => {
  const { monitor, use } = await setUp();
  monitor[Symbol.dispose]();
  expect(await use(1000)).toBe(false);
});

test("the monitors of one disk agree, although only one of them has seen it above the threshold", async () => {
  const clock = new ManualClock();
  const shares = [0.96];
  const ignore = (): void => undefined;
  const usage = async () => ({ usedBytes: shares.shift() ?? 0.92, totalBytes: 1 });
  const disk: Disk = Object.assign(createMemoryDisk(), { usage });
  const { bookies } = await BookKeeperFixture.start(3);
  const shared = { clock, disk, settings, group: new Set<DiskUsageMonitor>(), onError: ignore, onRecovered: ignore };
  const [first] = bookies.map((bookie) => new DiskUsageMonitor({ ...shared, bookie }));
  first?.check();
  await clock.settle();
  expect(bookies.map(({ readOnly }) => readOnly)).toEqual([true, true, true]);
});
