import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createMemoryDisk, ManualClock } from "@pulsewire/runtime";
import { expect, it, onTestFinished } from "vitest";
import { DiskLedgerStorage } from "../../bookkeeper/bookie/disk/disk-ledger-storage.ts";
import { add, entriesOf, textsFrom, textsOf } from "../../bookkeeper/bookie/disk/storage-fixture.ts";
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
