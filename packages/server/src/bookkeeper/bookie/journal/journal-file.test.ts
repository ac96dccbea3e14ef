import { expect, test } from "vitest";
import { createJournalFile, hasJournalHeader, isBefore, journalPath, listJournalFiles } from "./journal-file.ts";
import { RecordingDisk } from "./recording-disk-fixture.ts";

test.each([
  [1, 90, true],
  [2, 49, true],
  [2, 50, false],
  [2, 51, false],
  [3, 10, false],
])("file %d, offset %d is before file 2, offset 50: %s", (fileId, offset, expected) => {
  expect(isBefore({ fileId, offset }, { fileId: 2, offset: 50 })).toBe(expected);
});

test("a new journal file contains only its header, and is durable together with its folders", async () => {
  const disk = new RecordingDisk();
  await (await disk.inner.open("journal/0000000002.journal")).append(new Uint8Array(30));
  const file = await createJournalFile(disk, 2);
  expect([...(await file.read(0, 99))]).toEqual([0x50, 0x57, 0x4a, 1, 0, 0, 0, 0, 0x40, 0, 0, 0, 0, 0, 0, 0]);
  expect(await disk.list("journal")).toEqual(["0000000002.journal"]);
  expect(disk.takeChanges()).toEqual(["truncate 2", "append 2", "sync 2", "sync /journal", "sync /"]);
});

test("a header is valid only if it is complete and names its file", async () => {
  const file = await createJournalFile(new RecordingDisk(), 2);
  expect([await hasJournalHeader(file, 2), await hasJournalHeader(file, 3)]).toEqual([true, false]);
  await file.truncate(15);
  expect(await hasJournalHeader(file, 2)).toBe(false);
});

test("a journal file is closed if its creation fails", async () => {
  const disk = new RecordingDisk();
  disk.before = () => Promise.reject(new Error("no space"));
  await expect(createJournalFile(disk, 2)).rejects.toThrow("no space");
  expect(disk.openFiles).toBe(0);
});

test("journal files are listed by number, without other files", async () => {
  const disk = new RecordingDisk();
  for (const name of ["9.journal", "10.journal", "3.journal.bak", "old-4.journal"]) await disk.open(`journal/${name}`);
  await disk.open(journalPath(11));
  expect(await listJournalFiles(disk)).toEqual([9, 10, 11]);
});
