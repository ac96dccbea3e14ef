import { expect, it } from "vitest";
import { OfflineStorage } from "./offline-storage.ts";
import { add, copyOfIndex, entriesOf, entryOf, type StorageFixture, textsFrom, textsOf } from "./storage-fixture.ts";
import { HEAD, HEADER, LOG, RECORD, threeGroups } from "./three-groups-fixture.ts";

/** Opens the files of a fixture as a repair does. The fixture's next start finds the changes. */
async function openOffline(fixture: StorageFixture, options = {}): Promise<OfflineStorage> {
  const { disk, clock } = fixture;
  fixture.index = await copyOfIndex(fixture.index);
  const settings = { journalPreAllocSizeMB: 0 };
  return OfflineStorage.open({ disk, clock, index: fixture.index, settings, readsAll: true, ...options });
}

/** Returns three ledgers of two entries. The only copy of entry 1:1 is damaged. */
async function withDamagedEntry(): Promise<StorageFixture> {
  const fixture = await threeGroups();
  await fixture.dropJournal();
  await fixture.flipByte(LOG, HEADER + RECORD + HEAD);
  return fixture;
}

async function withMissingLog(): Promise<StorageFixture> {
  const fixture = await threeGroups();
  await fixture.dropJournal();
  await fixture.disk.remove(LOG);
  return fixture;
}

it("lists the intact and the damaged entries of each ledger, and reads only intact ones", async () => {
  const fixture = await withDamagedEntry();
  await add(fixture.storage, entriesOf(1, 2, 3));
  const progress = [];
  await using offline = await openOffline(fixture, { onProgress: (fraction) => progress.push(fraction) });
  expect(offline.copies().get(1)).toEqual({
    intact: [
      [0, 0],
      [2, 3],
    ],
    damaged: [[1, 1]],
    damagedIn: new Map([[LOG, [[1, 1]]]]),
    restored: [],
    isInLimbo: false,
    lac: 2,
  });
  expect(offline.copies().get(2)).toMatchObject({ intact: [[0, 1]], damaged: [], damagedIn: new Map() });
  expect([await offline.read(1, 0), await offline.read(1, 1)]).toEqual([entryOf(1, 0), undefined]);
  expect(progress.map((fraction) => fraction.toFixed(1))).toEqual(["0.3", "0.6", "1.0"]);
});

it("counts an entry as intact once it is restored from the journal", async () => {
  const fixture = await threeGroups();
  await fixture.storage.checkpoint();
  await fixture.flipByte(LOG, HEADER + RECORD + HEAD);
  await using offline = await openOffline(fixture);
  expect(offline.copies().get(1)).toMatchObject({ intact: [[0, 1]], restored: [[1, 1]] });
  expect(offline.copies().get(2)).toMatchObject({ intact: [[0, 1]], restored: [] });
});

it("reports the ledgers of a missing log as in limbo, and names no file to replace", async () => {
  await using offline = await openOffline(await withMissingLog());
  expect(offline.copies().get(1)).toMatchObject({ intact: [], damagedIn: new Map(), isInLimbo: true });
});

it("replaces only the named log, and keeps its intact entries and the added ones", async () => {
  const fixture = await withDamagedEntry();
  const offline = await openOffline(fixture);
  await offline.replaceLogs(["entry-logs/0000000009.log"]);
  expect(await fixture.disk.list("entry-logs")).toEqual(["0000000001.log"]);
  await offline.add(entryOf(1, 1));
  await offline.flush();
  await offline.replaceLogs([LOG]);
  await offline.flush();
  expect(await fixture.disk.list("entry-logs")).toEqual(["0000000002.log"]);
  const storage = await fixture.crash();
  for (const id of [1, 2, 3]) expect(await textsOf(storage, id, 0, 1)).toEqual(textsFrom(id, 0, 1));
  expect(fixture.damage).toEqual([]);
});

it("adds entries to a fenced ledger, but not to a deleted one", async () => {
  const fixture = await threeGroups();
  await fixture.storage.fence(1);
  await fixture.storage.delete(2);
  const offline = await openOffline(fixture);
  const entry = entryOf(1, 2);
  await offline.add(entry);
  // The caller uses its buffer again.
  entry.payload.fill(0);
  await offline.add(entryOf(2, 2));
  await offline.flush();
  const storage = await fixture.crash();
  expect([await textsOf(storage, 1, 2, 2), await textsOf(storage, 2, 2, 2)]).toEqual([["1:2"], ["NoSuchLedger"]]);
});

it("ends the limbo of all ledgers but the kept ones, and fences them", async () => {
  const fixture = await withMissingLog();
  const offline = await openOffline(fixture);
  offline.endLimbosExcept(new Set([2]));
  await offline.flush();
  const storage = await fixture.crash();
  expect([...storage.limboIds()]).toEqual([2]);
  await add(storage, entriesOf(1, 2, 2));
  expect(await textsOf(storage, 1, 2, 2)).toEqual(["NoSuchEntry"]);
});
