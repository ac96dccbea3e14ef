import { createMemoryDisk } from "@pulsewire/runtime";
import { describe, expect, it } from "vitest";
import { FailingDisk } from "./failing-disk-fixture.ts";
import { add, entryOf, StorageFixture, textAt } from "./storage-fixture.ts";

const FULL = new Error("ENOSPC: no space left on device");

/** Adds entries one by one, with checkpoints in between. Adds the ids of stored entries to `confirmed`. */
async function work(fixture: StorageFixture, confirmed: Set<number>, fromId: number, toId: number): Promise<void> {
  const { storage, clock } = fixture;
  for (let entryId = fromId; entryId <= toId; entryId++) {
    const adding = add(storage, [entryOf(1, entryId)], true);
    await clock.advance(1);
    if ((await adding) === "Ok") confirmed.add(entryId);
    if (entryId % 3 === 2) await Promise.all([storage.checkpoint().catch(() => undefined), clock.advance(1)]);
  }
}

async function expectAll(fixture: StorageFixture, confirmed: ReadonlySet<number>): Promise<void> {
  for (const entryId of confirmed) expect(await textAt(fixture.storage, 1, entryId)).toBe(`1:${entryId}`);
}

async function operationsOf(from: number, to: number): Promise<number> {
  const disk = new FailingDisk(createMemoryDisk());
  const fixture = await StorageFixture.open({}, disk);
  const before = disk.operations;
  await work(fixture, new Set(), from, to);
  return disk.operations - before;
}

describe("a disk that fails temporarily", () => {
  it.each([
    { torn: 0, checkpointed: false },
    { torn: 7, checkpointed: false },
    { torn: 7, checkpointed: true },
  ])("loses no confirmed entries, regardless of when the failure begins: %o", async ({ torn, checkpointed }) => {
    const last = await operationsOf(0, 8);
    expect(last).toBeGreaterThan(40);
    for (let at = 0; at < last; at++) {
      const disk = new FailingDisk(createMemoryDisk());
      const fixture = await StorageFixture.open({}, disk);
      const confirmed = new Set<number>();
      const begins = disk.operations + at;
      disk.tornBytes = torn;
      disk.failure = () => (disk.operations > begins ? FULL : undefined);
      await work(fixture, confirmed, 0, 8);
      await fixture.clock.advance(2000);
      disk.failure = () => undefined;
      await fixture.clock.advance(2000);
      const before = confirmed.size;
      await work(fixture, confirmed, 9, 10);
      if (checkpointed) await Promise.all([fixture.storage.checkpoint(), fixture.clock.advance(1)]);
      await expectAll(fixture, confirmed);
      await fixture.crash();
      expect({ at, damage: fixture.damage }).toEqual({ at, damage: [] });
      await expectAll(fixture, confirmed);
      expect({ at, added: confirmed.size - before }).toEqual({ at, added: 2 });
    }
  });

  it("reports its failure once and its recovery once", async () => {
    const disk = new FailingDisk(createMemoryDisk());
    const fixture = await StorageFixture.open({}, disk);
    const { storage, clock, events } = fixture;
    disk.failure = () => FULL;
    expect(await add(storage, [entryOf(1, 0)])).toBe("StorageFailed");
    expect(storage.failure?.message).toContain("ENOSPC");
    await clock.advance(10_000);
    disk.failure = () => undefined;
    await clock.advance(1000);
    expect(storage.failure).toBeUndefined();
    expect(events).toEqual([expect.stringMatching(/^failed: Failed: writing journal.*ENOSPC/), "works"]);
  });

  it("reports failing checkpoints once, and reports when checkpoints succeed again", async () => {
    const disk = new FailingDisk(createMemoryDisk());
    const fixture = await StorageFixture.open({ flushInterval: 1000 }, disk);
    const { storage, clock, events } = fixture;
    disk.failure = (path) => (path.startsWith("entry-logs") ? FULL : undefined);
    expect(await add(storage, [entryOf(1, 0)])).toBe("Ok");
    await clock.advance(10_000);
    expect(storage.failure?.message).toMatch(/ENOSPC/);
    expect(events).toEqual([expect.stringMatching(/^failed: Failed: writing a checkpoint failed: ENOSPC/)]);
    disk.failure = () => undefined;
    await clock.advance(1000);
    expect(storage.failure).toBeUndefined();
    expect(events.slice(1)).toEqual(["works"]);
  });

  it("reports its recovery only once both the journal and checkpoints work", async () => {
    const disk = new FailingDisk(createMemoryDisk());
    const fixture = await StorageFixture.open({ flushInterval: 1000 }, disk);
    const { storage, clock, events } = fixture;
    const failing = (...folders: string[]): void => {
      disk.failure = (path) => (folders.some((folder) => path.startsWith(folder)) ? FULL : undefined);
    };
    failing("entry-logs");
    expect(await add(storage, [entryOf(1, 0)])).toBe("Ok");
    await clock.advance(2000);
    failing("entry-logs", "journal");
    expect(await add(storage, [entryOf(1, 1)])).toBe("StorageFailed");
    await clock.advance(2000);
    failing("entry-logs");
    await clock.advance(2000);
    expect(await add(storage, [entryOf(1, 2)])).toBe("Ok");
    expect(storage.failure?.message).toMatch(/writing a checkpoint/);
    expect(events).toHaveLength(1);
    failing();
    await clock.advance(2000);
    expect(storage.failure).toBeUndefined();
    expect(events.slice(1)).toEqual(["works"]);
  });
});

describe("failed checkpoints", () => {
  const FILLS_A_LOG = "x".repeat(1024);

  async function setUp() {
    const disk = new FailingDisk(createMemoryDisk());
    const fixture = await StorageFixture.open({ logSizeLimit: 1024 }, disk);
    const settled = async <T>(task: Promise<T>) => (await Promise.all([task, fixture.clock.advance(1)]))[0];
    const checkpoint = () => settled(fixture.storage.checkpoint());
    const openLogs = () => [...disk.openPaths].filter((path) => path.endsWith(".log"));
    await settled(add(fixture.storage, [entryOf(1, 0, FILLS_A_LOG)]));
    return { disk, fixture, settled, checkpoint, openLogs };
  }

  it.each([
    { step: "header", operation: 3 },
    { step: "first entry", operation: 4 },
    { step: "sync", operation: 5 },
  ])("leave no entry logs behind whose $step has failed", async ({ operation }) => {
    const { disk, fixture, checkpoint, openLogs } = await setUp();
    for (let attempt = 0; attempt < 5; attempt++) {
      let count = 0;
      disk.failure = (path) => (path.endsWith(".log") && ++count >= operation ? FULL : undefined);
      await expect(checkpoint()).rejects.toThrow("ENOSPC");
    }
    expect(openLogs()).toEqual([]);
    disk.failure = () => undefined;
    await checkpoint();
    expect(await disk.list("entry-logs")).toHaveLength(1);
    expect(await textAt(await fixture.crash(), 1, 0)).toBe(FILLS_A_LOG);
  });

  it("do not keep a full disk from freeing the log of a deleted ledger", async () => {
    const { disk, fixture, settled, checkpoint } = await setUp();
    await checkpoint();
    fixture.space = { fileBytesMax: 1_000_000, claim: async () => undefined, onChanged: () => undefined };
    await fixture.crash();
    disk.failure = (path) => (/checkpoint/i.test(path) ? FULL : undefined);
    await settled(add(fixture.storage, [entryOf(2, 0)]));
    await settled(Promise.resolve(fixture.storage.delete(1)));
    await expect(checkpoint()).rejects.toThrow(FULL.message);
    disk.failure = () => undefined;
    // The cached entry still does not fit.
    await expect(checkpoint()).rejects.toThrow();
    expect(await disk.list("entry-logs")).toEqual([]);
    fixture.space = undefined;
    expect(await textAt(await fixture.crash(), 2, 0)).toBe("2:0");
  });

  it("leave the log of a deleted ledger for the next checkpoint to delete", async () => {
    const { disk, fixture, settled, checkpoint, openLogs } = await setUp();
    await settled(add(fixture.storage, [entryOf(2, 0)]));
    await checkpoint();
    disk.failure = (path) => (/checkpoint/i.test(path) ? FULL : undefined);
    await settled(Promise.resolve(fixture.storage.delete(1)));
    await expect(checkpoint()).rejects.toThrow("ENOSPC");
    expect(await disk.list("entry-logs")).toHaveLength(2);
    disk.failure = () => undefined;
    await checkpoint();
    expect(await disk.list("entry-logs")).toEqual(["0000000002.log"]);
    expect(openLogs()).toEqual(["entry-logs/0000000002.log"]);
    expect(await textAt(await fixture.crash(), 2, 0)).toBe("2:0");
  });
});
