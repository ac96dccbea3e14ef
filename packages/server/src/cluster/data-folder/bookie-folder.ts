import type { Clock, Disk } from "@pulsewire/runtime";
import { createGraduallyFreedDisk, createNodeDisk } from "@pulsewire/runtime/node";
import type { Bookie } from "../../bookkeeper/bookie/bookie.ts";
import { CHECKPOINT_COPY_PATH, CHECKPOINT_PATH } from "../../bookkeeper/bookie/checkpoint/checkpoint.ts";
import { claimFolder } from "../../bookkeeper/bookie/disk/cookie.ts";
import { DiskLedgerStorage } from "../../bookkeeper/bookie/disk/disk-ledger-storage.ts";
import type { DiskGauges, DiskLedgerStorageOptions } from "../../bookkeeper/bookie/disk/disk-storage-options.ts";
import { DiskUsageMonitor } from "../../bookkeeper/bookie/disk/disk-usage-monitor.ts";
import type { DiskSpace } from "../../bookkeeper/bookie/disk-space.ts";
import { ENTRY_LOG_FOLDER } from "../../bookkeeper/bookie/entry-log/entry-log.ts";
import type { JournalEnd } from "../../bookkeeper/bookie/journal/journal-end.ts";
import { JOURNAL_FOLDER } from "../../bookkeeper/bookie/journal/journal-file.ts";
import { type LostLedgers, NO_LOST_LEDGERS } from "../../bookkeeper/bookie/ledgers/deleted-ledgers.ts";
import { damageError, StorageError } from "../../bookkeeper/bookie/storage-error.ts";
import type { BookieSettings } from "../../bookkeeper/bookie/storage-settings.ts";
import { deleteFiles, INDEX_FOLDER, indexBytesOf, openIndex } from "./bookie-index.ts";
import type { DiskReserve } from "./disk-reserve.ts";
import { guardedDisk, guardOf } from "./existing-folder.ts";
import { storageErrorOf, withPath } from "./path-errors.ts";
import { isInJournal, splitDisk } from "./split-disk.ts";
import { healthReporter } from "./store-health.ts";

/** The folder of one bookie. */
export interface BookieFolder {
  readonly storage: DiskLedgerStorage;
  /** Paths of files that were missing or damaged when the folder was opened. */
  readonly damagedFiles: readonly string[];
  /** Makes the bookie read-only while the disk is full or the storage cannot write. */
  watch(bookie: Bookie): Disposable;
  /**
   * Deletes all data of a closed storage. Afterwards the folder no longer belongs to a bookie of the cluster. Rejects
   * with a `StorageError`.
   */
  empty(): Promise<void>;
  /**
   * Deletes all data and opens an empty storage.
   * @param lostLedgers See `DiskLedgerStorageOptions`.
   */
  wipe(lostLedgers: () => Promise<LostLedgers>): Promise<BookieFolder>;
}

export interface BookieFolderOptions {
  path: string;
  /** The folder that contains the journal in place of `path`, with the reserve of its disk. */
  journal: { path: string; reserve: DiskReserve } | undefined;
  /** Identifies the bookie and its cluster. A folder with a different cookie is rejected. */
  cookie: Parameters<typeof claimFolder>[2];
  owners: Pick<DiskLedgerStorageOptions, "owner" | "logOwner">;
  settings: BookieSettings;
  clock: Clock;
  /** See `DiskLedgerStorageOptions`. Default: no ledgers. */
  lostLedgers?: () => Promise<LostLedgers>;
  /** Returns the end of the bookie's journal, which is stored outside the folder. */
  journalEnd: () => Promise<JournalEnd>;
  /** What the folder shares with those of the other bookies. */
  shared: { bookies: number; reserve: DiskReserve; monitors: Set<DiskUsageMonitor> };
  /** Creates the folder and that of the journal, if they are missing. Rejects with a `StorageError`. */
  create: () => Promise<void>;
  /** Called each time the storage has been opened. */
  onOpened: (storage: DiskLedgerStorage) => Promise<void>;
  /** Called before the data is deleted for good. */
  onLeaving: () => Promise<void>;
  onError: (error: unknown) => void;
  onRecovered: (message: string) => void;
}

export const COOKIE_FILE = "VERSION";
/**
 * The part of the disk that one file of each bookie takes together. A few of them fit into the 5 % that are free when
 * bookies become read-only.
 */
const FILES_SHARE = 1 / 128;
const FILE_BYTES_MIN = 64 * 1024;

/** Opens or creates the folder of a bookie. Rejects with a `StorageError` if the folder cannot be used. */
export async function openBookieFolder(options: BookieFolderOptions): Promise<BookieFolder> {
  const { path, journal } = options;
  const diskAt = (root: string): Disk => guardedDisk(guardOf(root), createGraduallyFreedDisk(root));
  const ledgers = diskAt(path);
  const disk = journal === undefined ? ledgers : splitDisk({ ledgers, journal: diskAt(journal.path) });
  await options.create();
  await withPath(path, () => claimFolder(disk, COOKIE_FILE, options.cookie, path));
  const damagedFiles = new Set<string>();
  const onDamage = (file: string, error: StorageError): void => {
    damagedFiles.add(file);
    options.onError(error);
  };
  let monitor: DiskUsageMonitor | undefined;
  const onHealthChange = (): void => {
    options.shared.reserve.adjust();
    journal?.reserve.adjust();
    monitor?.update();
    monitor?.check();
  };
  const space = await withPath(path, () => spaceOf(options, ledgers, () => monitor?.check()));
  const gauges: DiskGauges = { indexBytes: () => indexBytesOf(path), usage: () => monitor?.usage };
  const storage = await openStorage(options, disk, { space, gauges, onDamage, onHealthChange });
  const empty = (): Promise<void> => withPath(path, () => emptyFolder(disk));
  return {
    storage,
    damagedFiles: [...damagedFiles],
    watch: (bookie) => {
      monitor = watchDisk(options, disk, bookie, () => void storage.reclaim());
      return monitor;
    },
    empty: () => options.onLeaving().finally(empty),
    wipe: async (lostLedgers) => {
      await empty();
      return openBookieFolder({ ...options, lostLedgers });
    },
  };
}

async function spaceOf(
  { shared, journal }: BookieFolderOptions,
  disk: Disk,
  onChanged: () => void,
): Promise<DiskSpace> {
  const usages = await Promise.all([disk.usage(), journal && createNodeDisk(journal.path).usage()]);
  const totalBytes = Math.min(...usages.map((usage) => usage?.totalBytes || Number.POSITIVE_INFINITY));
  const fileBytesMax = Math.max(FILE_BYTES_MIN, Math.floor((totalBytes * FILES_SHARE) / shared.bookies));
  return { fileBytesMax, claim: (bytes) => shared.reserve.claim(disk, bytes), onChanged };
}

interface StorageHooks {
  space: DiskSpace;
  gauges: DiskGauges;
  onDamage: (file: string, error: StorageError) => void;
  onHealthChange: () => void;
}

async function openStorage(
  options: BookieFolderOptions,
  disk: Disk,
  { space, gauges, onDamage, onHealthChange }: StorageHooks,
): Promise<DiskLedgerStorage> {
  const { path, clock, settings, lostLedgers = async () => NO_LOST_LEDGERS } = options;
  const index = await openIndex(path, disk, (error) => onDamage(`${path}/${INDEX_FOLDER}`, error));
  const reportHealth = healthReporter(path, options);
  const end = await withPath(path, options.journalEnd);
  return withPath(path, async () => {
    const storage = await DiskLedgerStorage.open({
      disk,
      clock,
      index,
      ...options.owners,
      settings,
      lostLedgers,
      end,
      space,
      gauges,
      onDamage: (damage) => {
        const root = isInJournal(damage.file) ? (options.journal?.path ?? path) : path;
        const file = `${root}/${damage.file}`;
        onDamage(file, damageError({ ...damage, file }));
      },
      onHealthChange: (failure) => {
        reportHealth(failure);
        onHealthChange();
      },
      onError: (error) => reportWithPath(options, error),
    });
    await options.onOpened(storage);
    return storage;
  });
}

/** Reports an error together with the folder's path, because the files of all bookies have the same names. */
function reportWithPath({ path, onError }: BookieFolderOptions, error: unknown): void {
  onError(error instanceof StorageError ? storageErrorOf(error, path) : error);
}

function watchDisk(options: BookieFolderOptions, disk: Disk, bookie: Bookie, onFull: () => void): DiskUsageMonitor {
  const { journal, clock, settings, onRecovered, shared } = options;
  const path = journal === undefined ? options.path : `${options.path} or its journal in ${journal.path}`;
  const monitor = new DiskUsageMonitor({
    clock,
    disk,
    bookie,
    settings,
    onFull,
    group: shared.monitors,
    onError: (error) => reportWithPath({ ...options, path }, error),
    onRecovered: (message) => onRecovered(`${path}: ${message}`),
  });
  monitor.update();
  monitor.check();
  return monitor;
}

/**
 * Deletes all files of a bookie except its cookie. Deletes the checkpoint last, so that the next start detects an
 * interrupted deletion.
 */
async function emptyFolder(disk: Disk): Promise<void> {
  for (const part of [JOURNAL_FOLDER, ENTRY_LOG_FOLDER, INDEX_FOLDER]) await deleteFiles(disk, part);
  for (const path of [CHECKPOINT_COPY_PATH, CHECKPOINT_PATH]) await disk.remove(path);
  await disk.syncFolder("");
}
