import { absolutePath, createReadOnlyDisk, isFolder, isInside, isSameFile } from "@pulsewire/runtime/node";
import { StorageError } from "../../bookkeeper/bookie/storage-error.ts";
import { isContent } from "../../folder-content.ts";
import { type JournalRecord, readJournalRecord } from "./data-format.ts";
import { withPath } from "./path-errors.ts";

/** Starts the name of the empty file that ties a journal folder to its data directory. An id follows. */
export const OWNER = "OWNER-";

export interface JournalChoice {
  /** The data directory. */
  path: string;
  clusterName: string;
  /** The setting. The data directory itself stands for journals inside it. Default: not set. */
  journalDirectory?: string | undefined;
}

/** A folder with the journals of one cluster, outside its data directory. */
interface OwnedFolder {
  readonly path: string;
  /** The id in the name of the folder's marker. Undefined for a missing or empty folder. */
  readonly id: string | undefined;
}

/** Where the journals are, and where they belong. `undefined` stands for the data directory. */
export interface JournalLocation {
  readonly record: JournalRecord;
  readonly current: OwnedFolder | undefined;
  readonly wanted: OwnedFolder | undefined;
}

/**
 * Finds the journals of a data directory, and changes nothing. `current` is also undefined if they are missing. Rejects
 * with a `StorageError` if the journal directory has other content, or cannot be created.
 */
export async function findJournals(choice: JournalChoice): Promise<JournalLocation> {
  const location = await locate(choice);
  const {
    current,
    record: { data },
  } = location;
  if (current === undefined || data === undefined) return location;
  const original = await recordOf(data);
  if (original.journal !== current.path || original.journalId !== current.id || (await isSameFile(data, choice.path)))
    return location;
  throw new StorageError(
    "Foreign",
    `${choice.path} is a copy of ${data}, which needs the journals in ${current.path}. ` +
      "Copy the journal directory too and set journalDirectory to that copy, or move the original away",
  );
}

/** Ignores a damaged file, which the check of the format reports. */
function recordOf(path: string): Promise<JournalRecord> {
  return readJournalRecord(createReadOnlyDisk(path)).catch(() => ({}));
}

async function locate(choice: JournalChoice): Promise<JournalLocation> {
  const record = await recordOf(choice.path);
  const isCurrent = (folder: OwnedFolder | undefined): boolean =>
    folder?.id !== undefined && [record.journalId, record.nextJournalId].includes(folder.id);
  const wanted = await wantedFolder(choice);
  if (wanted !== undefined && record.journal !== undefined && (await isBelow(wanted.path, record.journal))) {
    throw new StorageError(
      "Foreign",
      `${choice.journalDirectory} is inside the folder of the journals. Set journalDirectory=${absolutePath(`${record.journal}/..`)}`,
    );
  }
  if (wanted !== undefined && isCurrent(wanted)) {
    // A copy of the journals can be older than their original, so move the original if it still exists.
    const original = record.journal === undefined ? undefined : await readOwner(record.journal).catch(() => undefined);
    const hasOriginal =
      original !== undefined && isCurrent(original) && !(await isSameFile(original.path, wanted.path));
    const isOwn = record.data !== undefined && (await isSame(record.data, choice.path));
    return { record, current: hasOriginal && isOwn ? original : wanted, wanted };
  }
  const lacksMarker = wanted?.id === "" && wanted.path === record.journal;
  if (wanted?.id !== undefined && wanted.id !== record.copyId && !lacksMarker) {
    throw new StorageError(
      "Foreign",
      `the journals in ${wanted.path} belong to another cluster, or to an older or newer copy of ${choice.path}. ` +
        "Check both paths, and that the data directory has its file FORMAT. Delete these journals only if no cluster needs them",
    );
  }
  const recorded = record.journal === undefined ? undefined : await readOwner(record.journal);
  return { record, current: isCurrent(recorded) ? recorded : undefined, wanted };
}

/** Returns false if a path is missing. */
function isSame(a: string, b: string): Promise<boolean> {
  return isSameFile(a, b).catch(() => false);
}

/** Returns whether a folder, or a link to it, is among the parents of an absolute path. */
async function isBelow(path: string, folder: string): Promise<boolean> {
  const parent = absolutePath(`${path}/..`);
  return parent !== path && ((await isSame(parent, folder)) || isBelow(parent, folder));
}

/** Same as `findJournals`, but also rejects if the journals or the setting are missing. */
export async function requireJournals(choice: JournalChoice): Promise<JournalLocation> {
  const location = await findJournals(choice);
  const { journal } = location.record;
  if (journal === undefined) return location;
  const directory = absolutePath(`${journal}/..`);
  if (location.current === undefined) {
    const marker = await missingMarker(location.record);
    throw new StorageError(
      "Unreadable",
      `the journal directory ${directory} is missing, or lacks the journals of ${choice.path}. ` +
        "Mount it, or set journalDirectory to its new path. If it is lost, restore a backup" +
        (marker === undefined
          ? ""
          : `. If the server has stopped cleanly, you can create the empty file ${marker} instead`),
    );
  }
  if (choice.journalDirectory !== undefined) return location;
  throw new StorageError(
    "Foreign",
    `${choice.path} has its journals in a separate directory. Set journalDirectory=${directory}, ` +
      `or move them back with journalDirectory=${choice.path}`,
  );
}

/** Returns the file that would declare lost journals as empty, or `undefined` if their folder has another owner. */
export async function missingMarker({ journal = "", journalId }: JournalRecord): Promise<string | undefined> {
  const names = await createReadOnlyDisk(journal).list("");
  return names.some((name) => name.startsWith(OWNER)) ? undefined : `${journal}/${OWNER}${journalId}`;
}

async function wantedFolder({ path, clusterName, journalDirectory }: JournalChoice): Promise<OwnedFolder | undefined> {
  if (journalDirectory === undefined) return undefined;
  const directory = absolutePath(journalDirectory);
  if (directory === absolutePath(path)) return undefined;
  const parent = absolutePath(`${directory}/..`);
  // The start creates the data directory and its parents.
  if (!isInside(path, parent) && !(await isFolder(parent))) {
    throw new StorageError("Unreadable", `the journal directory ${directory} is missing. Mount or create it`);
  }
  // Use a subfolder, because the directory can contain `lost+found`, or the files of BookKeeper or of other regions.
  return readOwner(absolutePath(`${directory}/pulsewire-${encodeURIComponent(clusterName)}`));
}

async function readOwner(path: string): Promise<OwnedFolder> {
  const names = await withPath(`the journal directory ${path}`, () => createReadOnlyDisk(path).list(""));
  const [marker = "", ...others] = names.filter((name) => name.startsWith(OWNER));
  // A folder with other content gets the empty id, which no data directory has.
  return { path, id: !names.some(isContent) ? undefined : others.length > 0 ? "" : marker.slice(OWNER.length) };
}
