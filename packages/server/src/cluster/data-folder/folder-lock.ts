import { createReadOnlyDisk, createTemporaryFolder, isWindows, takeSystemLock } from "@pulsewire/runtime/node";
import { StorageError } from "../../bookkeeper/bookie/storage-error.ts";
import { openLevel } from "./level-database.ts";
import { withPath } from "./path-errors.ts";

/** The exclusive use of a folder. */
export interface FolderLock extends AsyncDisposable {
  /** Releases the lock. Close the databases in the folder first. */
  release(): Promise<void>;
}

/**
 * Locks an existing folder without changing it, also on a read-only medium. The lock ends with the process.
 *
 * The lock of the system excludes all threads and processes, except for other containers and for versions up to 0.2.0.
 * The lock of the folder's database excludes those, if the folder is writable. It ends early if this process closes the
 * database, or reads its file `LOCK`.
 * @param database The name of the database in the folder.
 * @throws StorageError `InUse` if the folder is locked, `Unreadable` if it is missing.
 */
export async function lockFolder(path: string, database = "metadata"): Promise<FolderLock> {
  const unlock = await withPath(path, () => takeSystemLock(path));
  if (unlock === undefined) throw inUse(path);
  const level = await lockDatabase(`${path}/${database}`).catch(async (error) => {
    // The lock of the system has to suffice if the database is read-only, or if there is no temporary folder.
    if (error.code !== "InUse" && error.code !== "EBUSY") return undefined;
    await unlock();
    throw inUse(path);
  });
  let released: Promise<void> | undefined;
  const release = (): Promise<void> => {
    released ??= Promise.resolve(level?.close()).finally(unlock);
    return released;
  };
  return { release, [Symbol.asyncDispose]: release };
}

/** Locks a database through an empty one that shares its `LOCK`, because even a refused opening rewrites files. */
async function lockDatabase(location: string): Promise<{ close(): Promise<void> } | undefined> {
  const disk = createReadOnlyDisk(location);
  if (!(await disk.list("")).includes("LOCK")) return undefined;
  if (isWindows()) {
    // Windows refuses to open a locked file. Keeping the lock would exclude this process too.
    await (await disk.open("LOCK")).close();
    return undefined;
  }
  await using folder = await createTemporaryFolder();
  await folder.link(`${location}/LOCK`);
  return await openLevel(folder.path, "utf8");
}

function inUse(path: string): StorageError {
  return new StorageError("InUse", `${path} is in use by another process, or by another cluster of this process`);
}
