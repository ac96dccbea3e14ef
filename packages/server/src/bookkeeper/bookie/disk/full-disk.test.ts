import { describe, expect, it } from "vitest";
import type { ResultCode } from "../../wire/result-code.ts";
import { add, entriesOf, StorageFixture, textsFrom, textsOf } from "./storage-fixture.ts";

const LARGE = "x".repeat(1000);

/** Opens a storage whose disk has as many free bytes for checkpoints as `free` says. */
async function openLimited(fileBytesMax = 1024 ** 3): Promise<{ fixture: StorageFixture; free: { bytes: number } }> {
  const fixture = await StorageFixture.open({ journalPreAllocSizeMB: 0 });
  const free = { bytes: Number.POSITIVE_INFINITY };
  const claim = { [Symbol.dispose]: () => undefined };
  const onChanged = (): void => undefined;
  fixture.space = { fileBytesMax, onChanged, claim: async (bytes) => (bytes <= free.bytes ? claim : undefined) };
  await fixture.restart();
  return { fixture, free };
}

async function usedBytes({ disk }: StorageFixture): Promise<number> {
  return (await disk.usage()).usedBytes;
}

describe("a storage on a full disk", () => {
  it("frees the space of a deleted ledger in the journal file and the entry log that it writes", async () => {
    const { fixture } = await openLimited();
    await add(fixture.storage, [...entriesOf(1, 0, 99, LARGE), ...entriesOf(2, 0, 4)]);
    await fixture.storage.checkpoint();
    await fixture.storage.delete(1);
    await fixture.storage.checkpoint();
    expect(await usedBytes(fixture)).toBeGreaterThan(200_000);
    await fixture.storage.reclaim();
    expect(await usedBytes(fixture)).toBeLessThan(2_000);
    expect(await textsOf(await fixture.crash(), 2, 0, 4)).toEqual(textsFrom(2, 0, 4));
    expect([...fixture.damage, ...fixture.errors]).toEqual([]);
  });

  it.each(["kept", "lost"] as const)("deletes unused logs although no checkpoint fits (index %s)", async (index) => {
    const { fixture, free } = await openLimited();
    await add(fixture.storage, entriesOf(1, 0, 99, LARGE));
    await fixture.storage.reclaim();
    await add(fixture.storage, entriesOf(2, 0, 4));
    free.bytes = 0;
    await fixture.storage.reclaim();
    await fixture.storage.delete(1);
    await fixture.storage.reclaim();
    expect(fixture.storage.failure?.message).toContain("the disk has no space");
    expect(await usedBytes(fixture)).toBeLessThan(2_000);
    expect(await textsOf(await fixture.crash(index), 2, 0, 4)).toEqual(textsFrom(2, 0, 4));
    expect([...fixture.storage.ledgerIds()]).toEqual([2]);
    expect(fixture.damage).toEqual([]);
  });

  it("starts with a journal that does not fit into its entry logs, and deletes it with its ledger", async () => {
    const fixture = await StorageFixture.open({ journalPreAllocSizeMB: 0 });
    await add(fixture.storage, entriesOf(1, 0, 99, LARGE));
    fixture.space = { fileBytesMax: 10_000, claim: async () => undefined, onChanged: () => undefined };
    const storage = await fixture.crash();
    expect(await textsOf(storage, 1, 0, 99)).toEqual(new Array(100).fill(LARGE));
    await storage.delete(1);
    await storage.reclaim();
    expect(await usedBytes(fixture)).toBeLessThan(2_000);
    expect(storage.failure).toBeUndefined();
  });

  it("writes only those entries of a recovery that it lacks", async () => {
    const { fixture } = await openLimited();
    const { storage } = fixture;
    await add(storage, entriesOf(1, 0, 49, LARGE));
    await storage.checkpoint();
    await add(storage, entriesOf(1, 50, 98, LARGE));
    const before = await usedBytes(fixture);
    const codes = new Promise<ResultCode | readonly ResultCode[]>((onStored) =>
      storage.addMissing(entriesOf(1, 0, 99, LARGE), { onStored }),
    );
    expect(await codes).toBe("Ok");
    expect((await usedBytes(fixture)) - before).toBeLessThan(2_000);
    expect(await textsOf(await fixture.crash(), 1, 99, 99)).toEqual([LARGE]);
  });
});

it("a storage on a small disk keeps its journal small", async () => {
  const { fixture } = await openLimited(10_000);
  for (let entryId = 0; entryId < 100; entryId++) await add(fixture.storage, entriesOf(1, entryId, entryId, LARGE));
  await fixture.clock.settle();
  expect(await usedBytes(fixture)).toBeLessThan(130_000);
});
