import type { Clock, Disk } from "@pulsewire/runtime";
import { createNodeDisk, removeAll } from "@pulsewire/runtime/node";
import { writeCheckpoint } from "../../../bookkeeper/bookie/checkpoint/checkpoint.ts";
import type { StorageSnapshot } from "../../../bookkeeper/bookie/checkpoint/checkpointer.ts";
import { writeCookie } from "../../../bookkeeper/bookie/disk/cookie.ts";
import type { DiskLedgerStorage } from "../../../bookkeeper/bookie/disk/disk-ledger-storage.ts";
import { ENTRY_LOG_FOLDER, entryLogPath } from "../../../bookkeeper/bookie/entry-log/entry-log.ts";
import { StorageError } from "../../../bookkeeper/bookie/storage-error.ts";
import type { DiskMetadata } from "../../../metadata/disk-metadata-store.ts";
import { decodeNumber, REVISION_KEY } from "../../../metadata/metadata-change-log.ts";
import { VERSION } from "../../../version.ts";
import { INDEX_FOLDER } from "../bookie-index.ts";
import { currentFormat, FORMAT_FILE } from "../data-format.ts";
import { EndMark } from "../end-mark.ts";
import { openLevel } from "../level-database.ts";
import { withPath } from "../path-errors.ts";
import type { BackupReport } from "./backup-report.ts";
import { claimEmptyFolder } from "./claim-empty-folder.ts";
import { copyBytes, DATA_FOLDER, filesIn, UNFINISHED_FILE, writeManifest } from "./manifest.ts";

/** A running bookie to back up. */
export interface BackupBookie {
  /** The number of the bookie, which is the name of its folder. */
  readonly place: number;
  readonly storage: DiskLedgerStorage;
  /** The content of the bookie's `VERSION`. */
  readonly cookie: Parameters<typeof writeCookie>[2];
}

export interface BackupOptions {
  /** The data directory. */
  readonly from: string;
  /** The folder to write, which must be empty or missing. */
  readonly to: string;
  readonly cluster: string;
  readonly clock: Clock;
  readonly metadata: DiskMetadata;
  readonly bookies: readonly BackupBookie[];
  /** Ends the backup with the reason of the signal. */
  readonly signal: AbortSignal;
}

/** The number of records to write to a database at once. */
const BATCH_RECORDS = 10_000;
/** The option that makes a write durable. */
const SYNC: { sync: boolean } = { sync: true };

/**
 * Copies the data of a running cluster. The backup contains everything that was confirmed before the call.
 *
 * The metadata and all bookies are captured at one instant, so the backup is what a crash could have left. The cluster
 * continues while the files are copied. The bookies only append to these files, and keep them until the backup is
 * complete.
 *
 * Rejects with a `StorageError` if the backup cannot be written, and then deletes the files that it has written.
 */
export async function writeBackup(options: BackupOptions): Promise<BackupReport> {
  const { to } = options;
  await withPath(to, () => claimEmptyFolder(to, UNFINISHED_FILE, () => incompleteBackup(to)));
  const target = createNodeDisk(to);
  try {
    return await copyCluster(options, target);
  } catch (error) {
    await removeAll(`${to}/${DATA_FOLDER}`).catch(() => undefined);
    await target.remove(UNFINISHED_FILE).catch(() => undefined);
    throw error;
  }
}

async function copyCluster(options: BackupOptions, target: Disk): Promise<BackupReport> {
  const { to, cluster, clock, bookies, signal } = options;
  const timeMs = clock.now();
  const taken = await takeSnapshots(options);
  try {
    return await withPath(to, async () => {
      await checkSpace(target, to, taken.bookies);
      await copyAll(options, taken);
      const files = await filesIn(createNodeDisk(`${to}/${DATA_FOLDER}`), foldersOf(bookies));
      await target.syncFolder("");
      signal.throwIfAborted();
      await writeManifest(target, { server: VERSION, cluster, timeMs, files });
      return { files: files.length, sizeBytes: files.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0) };
    });
  } finally {
    await taken.metadata.close();
    for (const { release } of taken.bookies) await release();
  }
}

function incompleteBackup(path: string): StorageError {
  const what = `${path} contains an incomplete backup, which was interrupted or is still running`;
  return new StorageError("Foreign", `${what}. If it was interrupted, delete it, or choose another folder`);
}

interface Snapshots {
  metadata: ReturnType<DiskMetadata["records"]>;
  bookies: readonly StorageSnapshot[];
}

async function takeSnapshots({ metadata, bookies }: BackupOptions): Promise<Snapshots> {
  const resumeDeletions = bookies.map(({ storage }) => storage.postponeDeletions());
  // Do not await anything between these two lines. The parts would otherwise belong to different moments.
  const records = metadata.records();
  const taking = await Promise.allSettled(bookies.map(({ storage }) => storage.snapshot()));
  for (const resume of resumeDeletions) resume();
  const taken = taking.flatMap((result) => (result.status === "fulfilled" ? [result.value] : []));
  const failed = taking.find((result) => result.status === "rejected");
  if (failed === undefined) return { metadata: records, bookies: taken };
  await records.close();
  for (const { release } of taken) await release();
  throw failed.reason;
}

/** Rejects if the disk has too little space for the entry logs, which are almost all of the data. */
async function checkSpace(target: Disk, path: string, bookies: Snapshots["bookies"]): Promise<void> {
  const logs = bookies.flatMap(({ checkpoint }) => checkpoint.logs);
  const neededBytes = logs.reduce((sum, { lengthBytes }) => sum + lengthBytes, 0);
  const { totalBytes, usedBytes } = await target.usage();
  const freeBytes = totalBytes - usedBytes;
  if (neededBytes <= freeBytes) return;
  const megabytes = (bytes: number): string => `${Math.ceil(bytes / 1024 / 1024)} MB`;
  const what = `the backup needs ${megabytes(neededBytes)}, but only ${megabytes(freeBytes)} are free`;
  throw new StorageError("Failed", `${path}: ${what}`);
}

async function copyAll({ from, to, cluster, clock, bookies, signal }: BackupOptions, taken: Snapshots): Promise<void> {
  const root = `${to}/${DATA_FOLDER}`;
  const disk = createNodeDisk(root);
  await writeCookie(disk, FORMAT_FILE, currentFormat(cluster));
  let revision = 0;
  await copyRecords(taken.metadata, { location: `${root}/metadata`, keyEncoding: "utf8", signal }, (key, value) => {
    if (key === REVISION_KEY) revision = decodeNumber(value);
  });
  await writeEnd(disk, clock, "metadata.end", [revision, 0]);
  const copying = bookies.map((bookie, i) =>
    copyBookie({ from, root, clock, signal }, bookie, taken.bookies[i] as StorageSnapshot),
  );
  // Wait for all bookies even if one fails, because the files are deleted afterwards.
  await Promise.allSettled(copying);
  await Promise.all(copying);
  for (const folder of ["bookies", ""]) await disk.syncFolder(folder);
}

async function copyBookie(
  { from, root, clock, signal }: Pick<BackupOptions, "from" | "clock" | "signal"> & { root: string },
  { place, cookie }: BackupBookie,
  { checkpoint, index }: StorageSnapshot,
): Promise<void> {
  const source = createNodeDisk(`${from}/bookies/${place}`);
  const disk = createNodeDisk(`${root}/bookies/${place}`);
  await writeCookie(disk, "VERSION", cookie);
  for (const { logId, lengthBytes } of checkpoint.logs) {
    await copyFile(source, disk, { path: entryLogPath(logId), sizeBytes: lengthBytes, signal });
  }
  if (checkpoint.logs.length > 0) await disk.syncFolder(ENTRY_LOG_FOLDER);
  await copyRecords(index, { location: `${root}/bookies/${place}/${INDEX_FOLDER}`, keyEncoding: "view", signal });
  // The entry logs contain all entries of the checkpoint, so the journal continues with an empty file.
  const { limboEndsFrom: _replayed, ...rest } = checkpoint;
  const mark = { fileId: checkpoint.mark.fileId + 1, offset: 0 };
  await writeCheckpoint(disk, { ...rest, mark });
  await writeEnd(createNodeDisk(root), clock, `bookies/${place}.end`, [mark.fileId, mark.offset]);
}

async function copyFile(
  from: Disk,
  to: Disk,
  { path, sizeBytes, signal }: { path: string; sizeBytes: number; signal: AbortSignal },
): Promise<void> {
  const [source, copy] = [await from.open(path), await to.open(path)];
  try {
    await copyBytes(source, sizeBytes, copy, signal);
    await copy.sync();
  } finally {
    await source.close();
    await copy.close();
  }
}

/** Writes records to a new database. */
async function copyRecords<K>(
  records: AsyncIterable<[K, Uint8Array]>,
  { location, keyEncoding, signal }: { location: string; keyEncoding: "utf8" | "view"; signal: AbortSignal },
  onRecord?: (key: K, value: Uint8Array) => void,
): Promise<void> {
  const level = await openLevel<K>(location, keyEncoding);
  try {
    let batch = level.batch();
    for await (const [key, value] of records) {
      onRecord?.(key, value);
      batch.put(key, value);
      if (batch.length < BATCH_RECORDS) continue;
      await batch.write(SYNC);
      signal.throwIfAborted();
      batch = level.batch();
    }
    await batch.write(SYNC);
  } finally {
    await level.close();
  }
}

async function writeEnd(disk: Disk, clock: Clock, path: string, place: readonly [number, number]): Promise<void> {
  const mark = new EndMark({ disk, path, clock });
  await mark.begin(place);
  await mark.close();
}

/** Returns all folders of a data directory. */
export function foldersOf(bookies: readonly Pick<BackupBookie, "place">[]): string[] {
  const own = bookies.flatMap(({ place }) =>
    ["", `/${ENTRY_LOG_FOLDER}`, `/${INDEX_FOLDER}`].map((folder) => `bookies/${place}${folder}`),
  );
  return ["", "metadata", "bookies", ...own];
}
