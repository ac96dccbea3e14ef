import type { Clock, Disk, Random } from "@pulsewire/runtime";
import { absolutePath, createFile, createFolder, createNodeDisk, removeAll } from "@pulsewire/runtime/node";
import { copyBytes } from "../../bookkeeper/bookie/copy-bytes.ts";
import { JOURNAL_FOLDER } from "../../bookkeeper/bookie/journal/journal-file.ts";
import type { BookieSettings } from "../../bookkeeper/bookie/storage-settings.ts";
import { isContent } from "../../folder-content.ts";
import { deleteFiles } from "./bookie-index.ts";
import { writeJournalRecord } from "./data-format.ts";
import { DiskReserve } from "./disk-reserve.ts";
import { type FolderGuard, guardedDisk, guardOf } from "./existing-folder.ts";
import { lockFolder } from "./folder-lock.ts";
import { type JournalChoice, type JournalLocation, OWNER, requireJournals } from "./journal-location.ts";
import { openLevel } from "./level-database.ts";
import { createInstanceId } from "./metadata-end.ts";
import { withPath } from "./path-errors.ts";

/** An empty database, which is open while a cluster uses the journals. */
const LOCK_FOLDER = "lock";

export interface JournalDirectoryOptions extends JournalChoice {
  settings: BookieSettings;
  clock: Clock;
  random: Random;
}

/** A locked folder with the journals of all bookies, in `bookies/<n>/journal` as in a data directory. */
export interface JournalDirectory {
  readonly path: string;
  readonly guard: FolderGuard;
  readonly reserve: DiskReserve;
  close(): Promise<void>;
}

/**
 * Moves the journals to where the setting wants them, and opens their folder. Returns undefined if they are in the data
 * directory, which must be locked. Rejects with a `StorageError`.
 */
export async function openJournalDirectory(
  options: JournalDirectoryOptions,
  places: readonly number[],
): Promise<JournalDirectory | undefined> {
  const location = await requireJournals(options);
  const { current, wanted } = location;
  if (current !== wanted) {
    await withPath(`the journal directory ${options.journalDirectory}`, () => move(options, location, places));
    return openJournalDirectory(options, places);
  }
  if (current?.id === undefined) return undefined;
  const { path, id } = current;
  return withPath(path, async () => {
    const data = createNodeDisk(options.path);
    const disk = createNodeDisk(path);
    const guard = guardOf(path);
    await guard();
    const reserve = await DiskReserve.open({ ...options, disk: guardedDisk(guard, disk) });
    const unlock = await lock(path);
    try {
      // Change the id at each start. A copy of either directory then no longer matches the other one.
      const nextJournalId = createInstanceId(options.random);
      await writeJournalRecord(data, { journal: path, journalId: id, nextJournalId });
      await disk.rename(`${OWNER}${id}`, `${OWNER}${nextJournalId}`);
      await disk.syncFolder("");
      await writeJournalRecord(data, { journal: path, journalId: nextJournalId, data: absolutePath(options.path) });
    } catch (error) {
      await unlock();
      throw error;
    }
    // Delete the originals of a move. A bookie reports an unreadable folder when it starts.
    await Promise.allSettled(places.map((place) => deleteFiles(data, journalOf(place))));
    reserve.start();
    return { path, guard, reserve, close: () => reserve.close().finally(unlock) };
  });
}

/** Creates the folder of a bookie's journal durably. */
export async function createJournalFolder(root: string, place: number): Promise<void> {
  await createFolder(`${root}/${journalOf(place)}`);
  for (const folder of [`bookies/${place}`, "bookies", ""]) await createNodeDisk(root).syncFolder(folder);
}

/** Deletes a folder of journals, and its marker last. Rejects with a `StorageError` if a cluster uses it. */
export async function deleteJournals(path: string): Promise<void> {
  await checkJournalsUnused(path);
  const disk = createNodeDisk(path);
  const names = await disk.list("");
  for (const name of names) if (isContent(name) && !name.startsWith(OWNER)) await removeAll(`${path}/${name}`);
  for (const name of names) if (name.startsWith(OWNER)) await disk.remove(name);
  if (names.every(isContent)) await removeAll(path);
}

/** Rejects with a `StorageError` if a cluster uses a folder of journals. Changes nothing. */
export async function checkJournalsUnused(path: string): Promise<void> {
  await (await lockFolder(path, LOCK_FOLDER)).release();
}

function journalOf(place: number): string {
  return `bookies/${place}/${JOURNAL_FOLDER}`;
}

/** Returns the function that releases the lock. */
async function lock(path: string): Promise<() => Promise<void>> {
  const location = `${path}/${LOCK_FOLDER}`;
  const { release } = await lockFolder(path, LOCK_FOLDER);
  const opening = openLevel(location, "utf8").catch(async (error) => {
    if (error.code === "InUse") throw error;
    // The database has no content, so damage to it must not stop the start.
    await removeAll(location);
    return openLevel(location, "utf8");
  });
  const level = await opening.catch((error) => release().then(() => Promise.reject(error)));
  return () => level.close().finally(release);
}

/** Copies the journals, and then records their new place. After a crash before that, the originals still count. */
async function move(
  options: JournalDirectoryOptions,
  { record, current, wanted }: JournalLocation,
  places: readonly number[],
): Promise<void> {
  const { path, random } = options;
  const data = createNodeDisk(path);
  const copyId = wanted?.id ?? createInstanceId(random);
  if (wanted !== undefined) {
    await writeJournalRecord(data, { ...record, copyId });
    await createFile(`${wanted.path}/${OWNER}${copyId}`);
    // Another cluster can have claimed the same folder meanwhile.
    await requireJournals(options);
    await removeAll(`${wanted.path}/bookies`);
    for (const folder of ["", "..", "../.."]) await createNodeDisk(wanted.path).syncFolder(folder);
  }
  const target = wanted?.path ?? path;
  try {
    for (const place of places) await copyJournal(createNodeDisk(current?.path ?? path), target, place);
  } catch (error) {
    // An incomplete copy would keep the disk full.
    await Promise.allSettled(places.map((place) => deleteFiles(createNodeDisk(target), journalOf(place))));
    throw error;
  }
  await writeJournalRecord(data, wanted === undefined ? {} : { journal: wanted.path, journalId: copyId });
  if (current !== undefined) await deleteJournals(current.path);
}

async function copyJournal(from: Disk, root: string, place: number): Promise<void> {
  const to = createNodeDisk(root);
  const folder = journalOf(place);
  await deleteFiles(to, folder);
  const names = (await from.list(folder)).filter(isContent);
  if (names.length === 0) return;
  await createJournalFolder(root, place);
  for (const name of names) {
    const original = await from.open(`${folder}/${name}`);
    await using _original = { [Symbol.asyncDispose]: () => original.close() };
    const copy = await to.open(`${folder}/${name}`);
    await using _copy = { [Symbol.asyncDispose]: () => copy.close() };
    await copyBytes(original, original.sizeBytes, copy);
    await copy.sync();
  }
  await to.syncFolder(folder);
}
