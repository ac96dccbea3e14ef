import { ManualClock } from "@pulsewire/runtime";
import { describe, expect, it, vi } from "vitest";
import { entryOf } from "../records/entry-fixture.ts";
import { RecordKind } from "../records/entry-record.ts";
import { parseBookieSettings } from "../storage-settings.ts";
import { Journal } from "./journal.ts";
import { createJournalFile, listJournalFiles } from "./journal-file.ts";
import { replayJournal } from "./journal-replay.ts";
import { RecordingDisk } from "./recording-disk-fixture.ts";

const MB = 1024 * 1024;
const creationOf = (id) => [`truncate ${id}`, `append ${id}`, `sync ${id}`, "sync /journal", "sync /"];

/** Opens a journal. A file starts with 16 bytes, a group takes 52 bytes, and each entry 55. */
async function opened(settings = {}, disk = new RecordingDisk(), fileId = 1) {
  const clock = new ManualClock();
  const listeners = { onFailed: vi.fn(), onResumed: vi.fn(), onWritten: vi.fn() };
  const all = { ...parseBookieSettings(), journalPreAllocSizeMB: 0, ...settings };
  const journal = await Journal.create({ disk, clock, settings: all, fileId, ...listeners });
  disk.takeChanges();
  const results = [];
  const wait = (name) =>
    journal.wait({ onDurable: () => results.push(name), onFailed: ({ code }) => results.push(`${name} ${code}`) });
  return {
    disk,
    clock,
    journal,
    results,
    wait,
    ...listeners,
    add(entryId, payloadBytes) {
      const entry = entryOf(1, entryId);
      journal.appendEntry(
        payloadBytes === undefined ? entry : { ...entry, payload: new Uint8Array(payloadBytes) },
        false,
      );
      wait(entryId);
      return clock.settle();
    },
    /** Delays a change of the disk until the result is resolved or rejected. */
    hold(wanted) {
      const gate = Promise.withResolvers();
      disk.before = (change) => (change === wanted ? gate.promise : undefined);
      return gate;
    },
    /** Returns the records, and the damage if there is any. `|` is the start of a group. */
    async stored() {
      const found = [];
      const onRecord = ({ kind, entryId }) => void found.push(kind === RecordKind.Group ? "|" : entryId);
      await replayJournal(disk.inner, { fileId, offset: 0 }, { onRecord, onDamage: () => found.push("damage") });
      return found.join(" ");
    },
  };
}

describe("a journal", () => {
  it("stores all kinds of records in order, with one sync for one turn", async () => {
    const { disk, clock, journal, add, onWritten, results } = await opened();
    journal.appendEntry(entryOf(4, 0), true);
    journal.appendRecord(RecordKind.Fence, 4);
    await Promise.all([add(1), add(2)]);
    await clock.settle();
    expect(results).toEqual([1, 2]);
    expect(disk.takeChanges()).toEqual(["append 1", "sync 1"]);
    const end = { fileId: 1, offset: 16 + 52 + 52 + 3 * 55 };
    expect(onWritten.mock.calls).toEqual([[end]]);
    expect(journal).toMatchObject({
      open: true,
      hasFailedBefore: false,
      syncs: 1,
      writtenBytes: end.offset - 16,
      position: end,
    });
    const heads = [];
    await replayJournal(disk, { fileId: 1, offset: 0 }, { onRecord: (head) => void heads.push(head) });
    expect(heads.map(({ kind, ledgerId, entryId, lac }) => [kind, ledgerId, entryId, lac])).toEqual([
      [RecordKind.Group, 1, 16, -1],
      [RecordKind.RecoveredEntry, 4, 0, -1],
      [RecordKind.Fence, 4, -1, -1],
      [RecordKind.Entry, 1, 1, 0],
      [RecordKind.Entry, 1, 2, 1],
    ]);
  });

  it("notifies no waiter before the sync, and groups the records that arrive meanwhile", async () => {
    const { clock, journal, add, hold, results, onWritten, stored } = await opened();
    const sync = hold("sync 1");
    for (const entryId of [0, 1, 2]) await add(entryId);
    expect([results, journal.waiting, onWritten.mock.calls]).toEqual([[], 3, []]);
    sync.resolve();
    await clock.settle();
    expect([results, journal.waiting]).toEqual([[0, 1, 2], 0]);
    await add(3);
    expect(await stored()).toBe("| 0 | 1 2 | 3");
  });

  it("lets the records that follow a notification join the next group", async () => {
    const { clock, journal, add, hold, stored } = await opened();
    const sync = hold("sync 1");
    journal.wait({ onDurable: () => void Promise.resolve().then(() => add(2)) });
    await add(0);
    await add(1);
    sync.resolve();
    await clock.settle();
    expect(await stored()).toBe("| 0 | 1 2");
  });

  it("writes nothing for a waiter without records", async () => {
    const { disk, clock, wait, results } = await opened();
    wait("a");
    await clock.settle();
    expect([results, disk.takeChanges()]).toEqual([["a"], []]);
  });

  it("does not sync without journalSyncData", async () => {
    const { disk, journal, add, results } = await opened({ journalSyncData: false });
    await add(0);
    expect([results, disk.takeChanges(), journal.syncs]).toEqual([[0], ["append 1"], 0]);
  });

  it("waits journalMaxGroupWaitMSec for more records, unless they reach the threshold", async () => {
    const settings = { journalFlushWhenQueueEmpty: false, journalBufferedWritesThreshold: 52 + 3 * 55 };
    const { clock, add, results, stored } = await opened(settings);
    const setTimer = vi.spyOn(clock, "setTimer");
    await add(0);
    await clock.advance(1);
    await add(1);
    expect(results).toEqual([]);
    expect(setTimer).toHaveBeenCalledExactlyOnceWith(2, expect.anything(), { keepAlive: true });
    await clock.advance(1);
    expect(results).toEqual([0, 1]);
    for (const entryId of [2, 3, 4]) await add(entryId);
    expect(await stored()).toBe("| 0 1 | 2 3 4");
  });

  it("writes one group at a time, even if the next one reaches the threshold", async () => {
    const { disk, add, hold } = await opened({ journalBufferedWritesThreshold: 1 });
    hold("sync 1");
    await add(0);
    await add(1);
    expect(disk.takeChanges()).toEqual(["append 1"]);
  });

  it("ends a group at 8 MiB, and writes a larger entry whole", async () => {
    const clock = new ManualClock();
    const onDurable = vi.fn();
    const sizes = [];
    const file = { sizeBytes: 16, appendDurably: async (bytes) => void sizes.push(bytes.length) };
    const journal = new Journal(
      { clock, settings: parseBookieSettings(), fileId: 1, onWritten: vi.fn() },
      file,
      new Map(),
    );
    const payload = new Uint8Array(16 * MB);
    for (const length of [0, 8 * MB - 156, 16 * MB, 0]) {
      journal.appendEntry({ ...entryOf(1, 0), payload: payload.subarray(0, length) }, false);
      journal.wait({ onDurable });
    }
    await clock.settle();
    expect(sizes).toEqual([8 * MB, 16 * MB + 104, 104]);
    expect(onDurable).toHaveBeenCalledTimes(4);
  });

  it("cuts between the earlier and the later records", async () => {
    const { clock, journal, add, hold, stored } = await opened();
    const sync = hold("sync 1");
    await add(0);
    await add(1);
    const cut = journal.cut();
    await add(2);
    expect(journal.waiting).toBe(4);
    sync.resolve();
    expect(await cut).toEqual({ fileId: 1, offset: 16 + 2 * 107 });
    await clock.settle();
    expect(await stored()).toBe("| 0 | 1 | 2");
  });
});

describe("the files of a journal", () => {
  it("change at journalMaxSizeMB, and the old one is complete and durable first", async () => {
    const { disk, journal, add, stored } = await opened({
      journalMaxSizeMB: 230 / MB,
      journalPreAllocSizeMB: 500 / MB,
    });
    await add(0);
    await add(1);
    disk.takeChanges();
    await add(2);
    expect(disk.takeChanges()).toEqual(["truncate 1", "sync 1", ...creationOf(2), "append 2", "sync 2"]);
    expect(journal).toMatchObject({ position: { fileId: 2, offset: 123 }, fileBytes: 230 + 123 + 500 });
    expect([disk.openFiles, (await disk.usage()).usedBytes]).toEqual([1, journal.fileBytes]);
    expect(await stored()).toBe("| 0 | 1 | 2");
  });

  it("change once on request, unless the current one is empty", async () => {
    const { journal, add } = await opened();
    journal.rollWithNextGroup();
    await add(0);
    expect(journal.position.fileId).toBe(1);
    journal.rollWithNextGroup();
    expect(await journal.cut()).toEqual({ fileId: 2, offset: 16 });
    await add(1);
    expect(journal.position.fileId).toBe(2);
  });

  it("are counted until they are trimmed, which keeps the file of the mark", async () => {
    const disk = new RecordingDisk();
    for (const fileId of [1, 2]) await createJournalFile(disk, fileId);
    const { journal } = await opened({}, disk, 3);
    expect(journal.fileBytes).toBe(48);
    await journal.trim({ fileId: 2, offset: 16 });
    expect([await listJournalFiles(disk), journal.fileBytes]).toEqual([[2, 3], 32]);
  });

  it("get space in advance when a small group needs it", async () => {
    const { disk, journal, add } = await opened({ journalPreAllocSizeMB: 107 / MB });
    const steps = [
      [3, 230],
      [3, 230],
      [3, 444],
      [65_537 - 104, 337 + 65_537],
      [65_536 - 104, 337 + 65_537 + 65_536 + 107],
    ];
    for (const [payloadBytes, fileBytes] of steps) {
      await add(0, payloadBytes);
      expect([journal.fileBytes, (await disk.usage()).usedBytes]).toEqual([fileBytes, fileBytes]);
    }
  });
});

describe("closing a journal", () => {
  it("writes the pending records, frees the allocated space, and rejects later calls", async () => {
    const settings = { journalPreAllocSizeMB: 0.001, journalFlushWhenQueueEmpty: false };
    const { disk, clock, journal, add, wait, results } = await opened(settings);
    await add(0);
    await journal.close();
    await journal.close();
    wait("late");
    expect(results).toEqual([0, "late Closed"]);
    await expect(journal.cut()).rejects.toThrow("Closed: the journal is closed");
    expect(journal).toMatchObject({ open: false, fileBytes: 123 });
    expect([(await disk.usage()).usedBytes, disk.openFiles, clock.pendingTimers]).toEqual([123, 0, 0]);
  });

  it("does not touch a failed disk, and ends the retries", async () => {
    const { disk, clock, journal, add, hold } = await opened();
    const sync = hold("sync 1");
    await add(0);
    sync.reject(new Error("no space"));
    await clock.settle();
    disk.takeChanges();
    await journal.close();
    expect([disk.takeChanges(), disk.openFiles, clock.pendingTimers]).toEqual([[], 0, 0]);
  });

  it("waits for a retry that has begun", async () => {
    const { disk, clock, journal, add, hold } = await opened();
    disk.before = () => Promise.reject(new Error("no space"));
    await add(0);
    const creation = hold("sync 2");
    await clock.advance(500);
    const closing = journal.close();
    await clock.settle();
    creation.resolve();
    await closing;
    await clock.settle();
    expect([journal.open, disk.openFiles]).toEqual([false, 0]);
  });
});

describe("after a failed sync, a journal", () => {
  const cause = new Error("no space");

  async function failed() {
    const setup = await opened();
    const { clock, journal, add, hold } = setup;
    await add(0);
    const sync = hold("sync 1");
    await add(1);
    await add(2);
    const cut = journal.cut().catch(({ code }) => code);
    await add(3);
    sync.reject(cause);
    await clock.settle();
    expect(await cut).toBe("Failed");
    return setup;
  }

  it("fails all pending and new waiters once, in order", async () => {
    const { journal, wait, results, onFailed } = await failed();
    wait(4);
    expect(results).toEqual([0, "1 Failed", "2 Failed", "3 Failed", "4 Failed"]);
    const error = { code: "Failed", detail: "writing journal/0000000001.journal failed: no space", cause };
    expect(onFailed.mock.calls).toMatchObject([[error]]);
    await expect(journal.cut()).rejects.toMatchObject(error);
    expect(journal).toMatchObject({ open: false, hasFailedBefore: true, waiting: 0 });
  });

  it("retries every 500 ms, and continues in a new file without the failed records", async () => {
    const { disk, clock, journal, add, onResumed, stored, results } = await failed();
    await clock.advance(500);
    disk.before = () => undefined;
    disk.takeChanges();
    await clock.advance(499);
    expect(onResumed).not.toHaveBeenCalled();
    await clock.advance(1);
    expect(onResumed).toHaveBeenCalledOnce();
    expect(disk.takeChanges()).toEqual(["truncate 1", "sync 1", ...creationOf(2)]);
    await add(5);
    expect([results.at(-1), disk.openFiles, await stored()]).toEqual([5, 1, "| 0 | 5"]);
    expect(journal).toMatchObject({ open: true, hasFailedBefore: true, fileBytes: 246 });
  });

  it("writes small groups again, even if one was waiting for more records at the failure", async () => {
    const settings = { journalFlushWhenQueueEmpty: false, journalBufferedWritesThreshold: 52 + 2 * 55 };
    const { disk, clock, add, results } = await opened(settings);
    await add(0);
    disk.before = () => Promise.reject(cause);
    await add(1);
    disk.before = () => undefined;
    await clock.advance(500);
    await add(2);
    await clock.advance(2);
    expect(results).toEqual(["0 Failed", "1 Failed", 2]);
  });

  it.each([1, 2])("keeps only the header of file %d if its first group has failed", async (fileId) => {
    const { disk, clock, journal, add, stored } = await opened();
    if (fileId === 2) {
      await add(0);
      journal.rollWithNextGroup();
      await journal.cut();
    }
    disk.before = (change) => (change.startsWith("sync") ? Promise.reject(cause) : undefined);
    await add(1);
    disk.before = () => undefined;
    await clock.advance(500);
    expect(await stored()).toBe(fileId === 2 ? "| 0" : "");
  });
});
