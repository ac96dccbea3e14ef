import type { Disk } from "@pulsewire/runtime";
import { createReadOnlyDisk } from "@pulsewire/runtime/node";
import { CHECKPOINT_PATH } from "../../bookkeeper/bookie/checkpoint/checkpoint.ts";
import { type IndexLevel, LocationIndex } from "../../bookkeeper/bookie/entry-log/location-index.ts";
import { fileBytesOf } from "../../bookkeeper/bookie/file-size.ts";
import { StorageError } from "../../bookkeeper/bookie/storage-error.ts";
import { isContent } from "../../folder-content.ts";
import { MetadataError } from "../../metadata/index.ts";
import { checkLevelLogs } from "../../metadata/level-log-check.ts";
import { openLevel } from "./level-database.ts";
import { isDamage, withPath } from "./path-errors.ts";

export const INDEX_FOLDER = "index";
/** Number of records to read at once when an index is checked. */
const RUNS_READ = 1000;

/**
 * Opens the index of a bookie. If the index is missing or damaged, reports the damage and opens an empty index, which
 * the storage then rebuilds from the entry logs.
 */
export async function openIndex(
  folder: string,
  disk: Disk,
  onDamage: (error: StorageError) => void,
): Promise<IndexLevel> {
  const location = `${folder}/${INDEX_FOLDER}`;
  const report = (what: string, options?: ErrorOptions): void =>
    onDamage(
      new StorageError("Corrupt", `${location}: ${what}; the index is being rebuilt from the entry logs`, options),
    );
  const files = await withPath(location, () => disk.list(INDEX_FOLDER));
  const isMissing = !files.includes("CURRENT");
  // Delete the remaining files if CURRENT is missing. LevelDB would ignore them.
  if (isMissing && files.length > 0) await withPath(location, () => deleteFiles(disk, INDEX_FOLDER));
  try {
    // Check the log before opening the database. LevelDB silently skips damaged parts of its log, so entries would be
    // missing.
    await withPath(location, () => checkLevelLogs(disk, INDEX_FOLDER));
    const level = await openReadableLevel(location);
    if (isMissing && (await disk.list("")).includes(CHECKPOINT_PATH)) report("the index is missing");
    return level;
  } catch (error) {
    const { cause } = error as Error;
    if (!(cause instanceof Error) || !isDamage(cause)) throw error;
    report(cause instanceof MetadataError ? "the log of the index is missing or damaged" : cause.message, { cause });
    await withPath(location, () => deleteFiles(disk, INDEX_FOLDER));
    return openLevel<Uint8Array>(location, "view");
  }
}

/**
 * Opens a database and reads all its records to find damage, because LevelDB does not check its files when it opens
 * them.
 */
async function openReadableLevel(location: string): Promise<IndexLevel> {
  const level = await openLevel<Uint8Array>(location, "view");
  try {
    const iterator = level.iterator();
    await withPath(location, async () => {
      while ((await iterator.nextv(RUNS_READ)).length > 0);
    });
    await iterator.close();
    return level;
  } catch (error) {
    await level.close();
    throw error;
  }
}

/** Stores the owner in the index of a restored bookie. */
export async function claimIndex(folder: string, owner: string): Promise<void> {
  const index = new LocationIndex(await openLevel<Uint8Array>(`${folder}/${INDEX_FOLDER}`, "view"), owner);
  try {
    const sequence = await index.sequence();
    if (sequence >= 0) await index.write([], [], sequence);
  } finally {
    await index.close();
  }
}

/** Returns the size of the files that hold the records of an open index. */
export async function indexBytesOf(folder: string): Promise<number> {
  const disk = createReadOnlyDisk(`${folder}/${INDEX_FOLDER}`);
  let bytes = 0;
  for (const name of await disk.list("")) {
    // LevelDB can delete a file at any time. Closing its file LOCK would release the lock.
    if (/^\d+\.(log|ldb)$/.test(name)) bytes += await fileBytesOf(disk, name).catch(() => 0);
  }
  return bytes;
}

/** Deletes all files of a folder. */
export async function deleteFiles(disk: Disk, folder: string): Promise<void> {
  for (const name of await disk.list(folder)) if (isContent(name)) await disk.remove(`${folder}/${name}`);
}
