import { createMemoryDisk, ManualClock } from "@pulsewire/runtime";
import { describe, expect, it, vi } from "vitest";
import { DiskLedgerStorage } from "../../bookkeeper/bookie/disk/disk-ledger-storage.ts";
import { add, entriesOf, openMemoryIndex } from "../../bookkeeper/bookie/disk/storage-fixture.ts";
import { NoSpaceError } from "../../bookkeeper/bookie/disk-space.ts";
import { journalPath } from "../../bookkeeper/bookie/journal/journal-file.ts";
import { JournalEnds } from "./journal-ends.ts";

const settings = { dbStorage_writeCacheMaxSizeMb: 1 };

function createBookie() {
  const disk = createMemoryDisk();
  const ends = new JournalEnds(createMemoryDisk(), new ManualClock());
  const damage: string[] = [];
  return {
    disk,
    damage,
    /** Opens the storage without closing the previous one, as after a crash. */
    start: async (options = {}) =>
      DiskLedgerStorage.open({
        disk,
        ...options,
        clock: new ManualClock(),
        index: await openMemoryIndex(),
        end: await ends.of(0),
        onDamage: ({ detail }) => damage.push(detail),
      }),
    cutLastRecord: async () => {
      const file = await disk.open(journalPath(1));
      await file.truncate((await file.read(0, file.sizeBytes)).findLastIndex((byte) => byte !== 0));
    },
  };
}

describe("a truncated journal", () => {
  it("is reported if the lost entries were confirmed during a checkpoint", async () => {
    const { disk, damage, start, cutLastRecord } = createBookie();
    const storage = await start();
    await add(storage, entriesOf(1, 0, 0));
    vi.spyOn(disk, "rename").mockImplementationOnce(async (from, to) => {
      expect(await add(storage, entriesOf(1, 1, 1))).toBe("Ok");
      await disk.rename(from, to);
    });
    await storage.checkpoint();
    await cutLastRecord();

    expect((await start()).isInLimbo(1)).toBe(true);
    expect(damage).toEqual([expect.stringContaining("the journal is truncated")]);
  });

  it("keeps its ledgers in limbo if the bookie stores more entries and crashes", async () => {
    const { start, cutLastRecord } = createBookie();
    await add(await start(), entriesOf(1, 0, 1));
    await cutLastRecord();
    expect(await add(await start(), entriesOf(2, 0, 0))).toBe("Ok");

    expect((await start()).isInLimbo(1)).toBe(true);
  });

  it("keeps its ledgers in limbo if a start fails after a checkpoint of the replay", async () => {
    const { disk, start, cutLastRecord } = createBookie();
    await add(await start(), entriesOf(1, 0, 9, "x".repeat(200_000)));
    await cutLastRecord();
    const rename = disk.rename.bind(disk);
    vi.spyOn(disk, "rename").mockImplementationOnce(rename).mockRejectedValueOnce(new Error("no power"));
    await expect(start({ settings })).rejects.toThrow("no power");

    expect((await start()).isInLimbo(1)).toBe(true);
  });

  it("keeps its ledgers in limbo if a full disk has postponed a checkpoint of the replay", async () => {
    const { start, cutLastRecord } = createBookie();
    await add(await start(), entriesOf(1, 0, 9, "x".repeat(200_000)));
    await cutLastRecord();
    const space = { fileBytesMax: 1e9, claim: vi.fn(), onChanged: vi.fn() };
    const storage = await start({ settings, space });
    space.claim.mockResolvedValueOnce({ [Symbol.dispose]: vi.fn() });
    await expect(storage.checkpoint()).rejects.toThrow(NoSpaceError);

    expect((await start()).isInLimbo(1)).toBe(true);
  });

  it("is not reported if only the checkpoint is missing", async () => {
    const { disk, damage, start } = createBookie();
    await (await start()).close();
    await disk.remove("checkpoint");
    await start();

    expect(damage).toEqual([expect.stringContaining("the file is missing")]);
  });

  it("is reported only once", async () => {
    const { damage, start, cutLastRecord } = createBookie();
    await add(await start(), entriesOf(1, 0, 1));
    await cutLastRecord();
    await (await start()).close();
    await start();

    expect(damage).toHaveLength(1);
  });
});
