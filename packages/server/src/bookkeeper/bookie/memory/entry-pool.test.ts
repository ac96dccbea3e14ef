import type { ScratchFile } from "@pulsewire/runtime";
import { drainMicrotasks } from "@pulsewire/runtime/node";
import { expect, it } from "vitest";
import { EntryDigest, type LedgerEntry } from "../../wire/ledger-entry.ts";
import { entryOf } from "../disk/storage-fixture.ts";
import type { AddListener } from "../ledger-storage.ts";
import { EntryPool } from "./entry-pool.ts";

const PAYLOAD_BYTES = 100_000;
/** Memory limit of the pool, which is enough for about ten entries. */
const LIMIT_BYTES = 1_000_000;

/** Provides temporary files on a disk in memory, which can be made full. */
class Files {
  full = false;
  open = 0;

  readonly openFile = (): Promise<ScratchFile> => {
    const bytes = new Uint8Array(new ArrayBuffer(0, { maxByteLength: 2 ** 26 }));
    this.open++;
    return Promise.resolve({
      append: (more) => {
        if (this.full) return Promise.reject(new Error("ENOSPC"));
        const offset = bytes.length;
        bytes.buffer.resize(offset + more.length);
        bytes.set(more, offset);
        return Promise.resolve(offset);
      },
      read: (offset, length) => Promise.resolve(bytes.slice(offset, offset + length)),
      close: () => {
        this.open--;
        return Promise.resolve();
      },
    });
  };
}

const entries = (count: number, payloadBytes = PAYLOAD_BYTES): LedgerEntry[] =>
  Array.from({ length: count }, (_, id) => entryOf(1, id, `${id}`.padEnd(payloadBytes)));

/** Stores entries for two bookies and waits until both report them as stored. */
async function storeTwice(pool: EntryPool, given: readonly LedgerEntry[]): Promise<number[]> {
  const references: number[] = [];
  const shared: number[] = [];
  for (const entry of given) {
    references.push(pool.add(entry));
    shared.push(pool.add(entry));
    await new Promise<void>((resolve) => pool.stored({ onStored: () => resolve() } satisfies AddListener, "Ok"));
  }
  expect(shared).toEqual(references);
  return references;
}

const digest = new EntryDigest();

async function expectAll(pool: EntryPool, references: readonly number[], given: readonly LedgerEntry[]): Promise<void> {
  const found: string[] = [];
  for (const reference of references) {
    const entry = (await pool.get(reference)) as LedgerEntry;
    found.push(`${entry.entryId} ${entry.crc32c} ${digest.matches(entry)}`);
  }
  expect(found).toEqual(given.map(({ crc32c }, i) => `${i} ${crc32c} true`));
}

it("an entry pool moves the oldest entries to a file if they exceed the memory limit", async () => {
  const files = new Files();
  const pool = new EntryPool({ bytesMax: LIMIT_BYTES, openScratchFile: files.openFile });
  const given = entries(60);
  const references = await storeTwice(pool, given);
  expect(pool.memoryBytes).toBeLessThan(LIMIT_BYTES * 1.2);
  expect(pool.fileBytes).toBeGreaterThan(48 * PAYLOAD_BYTES);
  expect(pool.fileBytes).toBeLessThan(61 * PAYLOAD_BYTES);
  await expectAll(pool, references, given);
});

it("an entry pool reads small entries from a file together with the entries around them", async () => {
  const pool = new EntryPool({ bytesMax: 100_000, openScratchFile: new Files().openFile });
  const given = entries(2_100, 100);
  const references = await storeTwice(pool, given);
  expect(pool.fileBytes).toBeGreaterThan(0);
  await expectAll(pool, references, given);
});

it("an entry pool frees memory and files once no bookie stores the entries any more", async () => {
  const files = new Files();
  const pool = new EntryPool({ bytesMax: LIMIT_BYTES, openScratchFile: files.openFile });
  const references = await storeTwice(pool, entries(60));
  for (const reference of references) pool.release(reference);
  expect(pool.fileBytes).toBeGreaterThan(0);
  for (const reference of references) pool.release(reference);
  expect([pool.memoryBytes, pool.fileBytes]).toEqual([0, 0]);
  await drainMicrotasks();
  expect(files.open).toBe(0);
});

it("an entry pool rewrites a file of which few entries are alive, also after a failed attempt", async () => {
  const files = new Files();
  const pool = new EntryPool({ bytesMax: LIMIT_BYTES, openScratchFile: files.openFile });
  const given = entries(100);
  const references = await storeTwice(pool, given);
  files.full = true;
  for (const [i, reference] of [...references, ...references].entries()) if (i % 20 !== 7) pool.release(reference);
  await drainMicrotasks();
  files.full = false;
  pool.release(references[7] as number);
  await drainMicrotasks();
  expect(pool.fileBytes).toBeLessThan(6 * PAYLOAD_BYTES);
  expect(files.open).toBe(1);
  for (const i of [7, 27, 47, 67, 87]) expect((await pool.get(references[i] as number))?.crc32c).toBe(given[i]?.crc32c);
  await pool.close();
  expect(files.open).toBe(0);
});

it("an entry pool keeps all entries while the disk is full", async () => {
  const files = new Files();
  const errors: unknown[] = [];
  const onError = (error: unknown): void => void errors.push(error);
  const pool = new EntryPool({ bytesMax: LIMIT_BYTES, openScratchFile: files.openFile, onError });
  files.full = true;
  const given = entries(20);
  const references = await storeTwice(pool, given);
  expect(pool.hasRoom()).toBe(false);
  expect(errors).toHaveLength(1);
  await expectAll(pool, references, given);
  files.full = false;
  await expect.poll(() => pool.hasRoom()).toBe(true);
});

it("an entry pool without a disk is full above its memory limit, until entries are released", async () => {
  const pool = new EntryPool({ bytesMax: LIMIT_BYTES });
  const references = await storeTwice(pool, entries(12));
  expect(pool.hasRoom()).toBe(false);
  for (const reference of [...references, ...references]) pool.release(reference);
  expect(pool.hasRoom()).toBe(true);
});

it("shares an entry that was read back, but not a damaged copy of it", () => {
  const pool = new EntryPool();
  const entry = { ...entryOf(2 ** 40, 7, "abc"), lengthBytes: 2 ** 41 };
  const reference = pool.add(entry);
  const read = pool.get(reference) as LedgerEntry;
  expect(read).toEqual(entry);
  expect(pool.add(read)).toBe(reference);
  const damaged = { ...entry, payload: entry.payload.map((byte) => byte ^ 1) };
  expect(pool.get(pool.add(damaged))).toEqual(damaged);
  expect(pool.get(reference)).toEqual(entry);
});

it("counts the rows that a single entry keeps", () => {
  const pool = new EntryPool();
  const [first, ...others] = entries(1025, 10).map((entry) => pool.add(entry));
  for (const reference of others) pool.release(reference);
  expect(pool.memoryBytes).toBeGreaterThan(60_000);
  pool.release(first);
  expect(pool.memoryBytes).toBe(0);
});
