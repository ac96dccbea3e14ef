import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createMemoryDisk, ManualClock } from "@pulsewire/runtime";
import { expect, it, onTestFinished } from "vitest";
import { DiskLedgerStorage } from "../../bookkeeper/bookie/disk/disk-ledger-storage.ts";
import {
  add,
  copyOfIndex,
  entriesOf,
  openMemoryIndex,
  textsFrom,
  textsOf,
} from "../../bookkeeper/bookie/disk/storage-fixture.ts";
import { INDEX_FOLDER, indexBytesOf } from "./bookie-index.ts";
import { openLevel } from "./level-database.ts";

it.each(["in the same process", "after a restart"])(
  "an index frees the records of a deleted ledger %s",
  async (when) => {
    const folder = mkdtempSync(join(tmpdir(), "pulsewire-index-"));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const disk = createMemoryDisk();
    const open = async (): Promise<DiskLedgerStorage> =>
      DiskLedgerStorage.open({
        disk,
        clock: new ManualClock(),
        index: await openLevel<Uint8Array>(join(folder, INDEX_FOLDER), "view"),
        settings: { dbStorage_readAheadCacheBatchSize: 1, logSizeLimit: 100_000 },
        gauges: { indexBytes: () => indexBytesOf(folder), usage: () => undefined },
      });
    let storage = await open();
    await add(storage, [...entriesOf(1, 0, 9), ...entriesOf(2, 0, 4999)]);
    await storage.cleanUp();
    expect(storage.figures.indexBytes).toBeGreaterThan(100_000);
    await storage.delete(2);
    if (when === "after a restart") {
      await storage.close();
      storage = await open();
    }
    await storage.cleanUp();
    expect(await indexBytesOf(folder)).toBeLessThan(2000);
    expect(await textsOf(storage, 1, 0, 9)).toEqual(textsFrom(1, 0, 9));
    await storage.close();
  },
);

async function createBookie(owner, lastEntryId) {
  const disk = createMemoryDisk();
  const damaged: string[] = [];
  const open = (options) =>
    DiskLedgerStorage.open({ disk, clock: new ManualClock(), onDamage: ({ file }) => damaged.push(file), ...options });
  const index = await openMemoryIndex();
  const storage = await open({ index, owner });
  await add(storage, entriesOf(1, 0, lastEntryId));
  await storage.checkpoint();
  return { open, damaged, index: await copyOfIndex(index) };
}

it("rebuilds the index of another bookie that has written as many checkpoints", async () => {
  const own = await createBookie("a", 9);
  const other = await createBookie("b", 4);
  const storage = await own.open({ index: other.index, owner: "a" });
  expect(await textsOf(storage, 1, 0, 9)).toEqual(textsFrom(1, 0, 9));
  expect(own.damaged).toEqual(["index"]);
});

it.each([
  ["its own index", "a"],
  ["an index without an owner", undefined],
])("keeps %s", async (_, owner) => {
  const { open, index, damaged } = await createBookie(owner, 9);
  index.on("clear", () => damaged.push("cleared"));
  expect(await textsOf(await open({ index, owner: "a" }), 1, 0, 9)).toEqual(textsFrom(1, 0, 9));
  expect(damaged).toEqual([]);
});
