import { createMemoryDisk, type Disk } from "@pulsewire/runtime";
import { describe, expect, it, vi } from "vitest";
import { FailingDisk } from "./failing-disk-fixture.ts";
import { add, entriesOf, StorageFixture } from "./storage-fixture.ts";
import { ALL, allOf, HEADER, LOG_ACCIDENTS } from "./three-groups-fixture.ts";

describe.each(Object.entries(LOG_ACCIDENTS))("a start whose entry log %s", (_, accident) => {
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
