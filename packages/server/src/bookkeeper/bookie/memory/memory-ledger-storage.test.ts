import { createMemoryDisk, createSeededRandom, type ScratchFile } from "@pulsewire/runtime";
import { expect, it } from "vitest";
import type { LedgerEntry } from "../../wire/ledger-entry.ts";
import { add, entryOf } from "../disk/storage-fixture.ts";
import { EntryPool } from "./entry-pool.ts";
import { MemoryLedgerStorage } from "./memory-ledger-storage.ts";

const BOOKIES = 3;
const LEDGERS = 6;
const STEPS = 1_500;

/** Opens temporary files on a disk in memory. */
function scratchFiles(): () => Promise<ScratchFile> {
  const disk = createMemoryDisk();
  let files = 0;
  return async () => {
    const file = await disk.open(`scratch-${files++}`);
    return {
      append: async (bytes) => {
        const offset = file.sizeBytes;
        await file.append(bytes);
        return offset;
      },
      read: (offset, length) => file.read(offset, length),
      close: () => file.close(),
    };
  };
}

it("a storage in memory returns all stored entries, in memory or in files, while bookies store and delete entries and stop", async () => {
  const random = createSeededRandom(7);
  const pool = new EntryPool({ bytesMax: 200_000, openScratchFile: scratchFiles() });
  const storages = Array.from({ length: BOOKIES }, () => new MemoryLedgerStorage(undefined, pool));
  const models = Array.from({ length: BOOKIES }, () => new Map<string, LedgerEntry>());
  const next = new Array<number>(LEDGERS).fill(0);
  let [firstLedger, overflowed] = [0, false];
  for (let step = 0; step < STEPS; step++) {
    const index = random.integer(LEDGERS);
    const ledgerId = firstLedger + index;
    const [bookie, action] = [random.integer(BOOKIES), random.integer(100)];
    const [storage, model] = [storages[bookie] as MemoryLedgerStorage, models[bookie] as Map<string, LedgerEntry>];
    if (action < 60) {
      const entryId = (next[index] as number)++;
      const entry = entryOf(ledgerId, entryId, "x".repeat(random.integer(3_000)));
      // Store some entries on fewer bookies.
      for (const [i, copy] of storages.entries()) {
        if (random.integer(5) === 0) continue;
        expect(await add(copy, [entry])).toBe("Ok");
        models[i]?.set(`${ledgerId}:${entryId}`, entry);
      }
    } else if (action < 98) {
      const entryId = random.integer((next[index] as number) + 1);
      const found = await storage.read(ledgerId, entryId);
      const expected = model.get(`${ledgerId}:${entryId}`);
      if (expected === undefined) expect(found).toBeOneOf(["NoSuchEntry", "NoSuchLedger"]);
      else expect((found as LedgerEntry).crc32c).toBe(expected.crc32c);
    } else {
      // Delete the oldest ledger.
      for (const copy of storages) copy.delete(firstLedger);
      for (const copies of models)
        for (const key of copies.keys()) if (key.startsWith(`${firstLedger}:`)) copies.delete(key);
      firstLedger++;
      next.shift();
      next.push(0);
    }
    overflowed ||= pool.fileBytes > 0;
  }
  expect(overflowed).toBe(true);
  for (const storage of storages) storage.close();
  expect([pool.memoryBytes, pool.fileBytes]).toEqual([0, 0]);
});
