import type { Clock, Disk, Random } from "@pulsewire/runtime";
import { createNodeDisk, isInside } from "@pulsewire/runtime/node";
import { CHECKPOINT_PATH } from "../../bookkeeper/bookie/checkpoint/checkpoint.ts";
import type { Cookie } from "../../bookkeeper/bookie/disk/cookie.ts";
import type { DiskLedgerStorage } from "../../bookkeeper/bookie/disk/disk-ledger-storage.ts";
import { ENTRY_LOG_FOLDER } from "../../bookkeeper/bookie/entry-log/entry-log.ts";
import { JOURNAL_FOLDER } from "../../bookkeeper/bookie/journal/journal-file.ts";
import { StorageError } from "../../bookkeeper/bookie/storage-error.ts";
import type { BookieSettings } from "../../bookkeeper/bookie/storage-settings.ts";
import { LEDGER_ID_KEY } from "../../bookkeeper/client/ledger-metadata-store.ts";
import { type DiskMetadata, openDiskMetadata } from "../../metadata/disk-metadata-store.ts";
import type { MetadataStore } from "../../metadata/index.ts";
import { checkLevelLogs } from "../../metadata/level-log-check.ts";
import type { BackupReport } from "./backup/backup-report.ts";
import { writeBackup } from "./backup/write-backup.ts";
import { type BookieFolder, type BookieFolderOptions, openBookieFolder } from "./bookie-folder.ts";
import { openDataFormat } from "./data-format.ts";
import { DiskReserve } from "./disk-reserve.ts";
import { JournalEnds } from "./journal-ends.ts";
import { openLevel } from "./level-database.ts";
import { createInstanceId, INSTANCE_KEY, MetadataEnd } from "./metadata-end.ts";
import { isDamage, withPath } from "./path-errors.ts";
import { healthReporter, writeError } from "./store-health.ts";

export interface DataFolderOptions {
  path: string;
  clusterName: string;
  bookies: number;
  settings: BookieSettings;
  clock: Clock;
  random: Random;
  onError: (error: unknown) => void;
  onRecovered: (message: string) => void;
}

interface OpenedFolder {
  places: readonly number[];
  metadata: DiskMetadata;
  instanceId: string;
  end: MetadataEnd;
  reserve: DiskReserve;
}

export interface BookieOptions extends Pick<BookieFolderOptions, "clock" | "lostLedgers"> {
  /** The number of the bookie, which is the name of its folder. */
  index: number;
  bookieId: string;
}

const METADATA_FOLDER = "metadata";

/**
 * The data directory of a cluster. Contains the folders `metadata/` and `bookies/<n>/`. The database in `metadata/` is
 * locked while the cluster is running, so no other cluster can use the directory.
 */
export class DataFolder {
  readonly metadata: DiskMetadata;
  /** The numbers of the bookie folders to open. All folders that contain data are included. */
  readonly places: readonly number[];
  readonly #options: DataFolderOptions;
  readonly #instanceId: string;
  readonly #end: MetadataEnd;
  readonly #journalEnds: JournalEnds;
  readonly #shared: BookieFolderOptions["shared"];
  /** The open storages of all bookies, by the numbers of their folders. */
  readonly #storages = new Map<number, { storage: DiskLedgerStorage; cookie: Cookie }>();
  #backup: Promise<BackupReport> | undefined;
  readonly #closing: AbortController = new AbortController();

  private constructor(options: DataFolderOptions, { places, metadata, instanceId, end, reserve }: OpenedFolder) {
    this.#options = options;
    this.places = places;
    this.metadata = metadata;
    this.#instanceId = instanceId;
    this.#end = end;
    this.#journalEnds = new JournalEnds(createNodeDisk(options.path), options.clock);
    this.#shared = { bookies: places.length, reserve, monitors: new Set() };
  }

  /** The reason the metadata cannot be written, or `undefined` if it can. */
  get failure(): StorageError | undefined {
    const failure = this.metadata.failure();
    return failure && writeError(`${this.#options.path}/${METADATA_FOLDER}`, failure);
  }

  /**
   * Opens or creates the data directory.
   * @throws StorageError if the directory cannot be used.
   */
  static async open(options: DataFolderOptions): Promise<DataFolder> {
    const { path, clusterName, clock, random, settings } = options;
    const disk = createNodeDisk(path);
    const format = await withPath(path, () => openDataFormat(disk, path, clusterName));
    const places = await withPath(path, () => placesOf(disk, options));
    await withPath(path, () => checkLevelLogs(disk, METADATA_FOLDER));
    const end = await withPath(path, () => MetadataEnd.read({ disk, path, clock, places }));
    const reserve = await withPath(path, () => DiskReserve.open({ disk, clock, settings }));
    const reportHealth = healthReporter(`${path}/${METADATA_FOLDER}`, options);
    const level = await openLevel<string>(`${path}/${METADATA_FOLDER}`, "utf8").catch(rejectMetadata);
    const opening = openDiskMetadata({
      clock,
      level,
      check: async (restored) => {
        await end.check(restored);
        // The open database locks the data directory.
        await format.upgrade();
      },
      onWritten: (revision) => end.written(revision),
      onHealthChange: (failure) => {
        reportHealth(failure);
        reserve.adjust();
      },
    });
    const metadata = await withPath(path, () => opening).catch(rejectMetadata);
    try {
      await disk.syncFolder("");
      const session = metadata.session();
      const instanceId = await instanceOf(session, random);
      await session.close();
      end.named(new TextEncoder().encode(instanceId));
      reserve.start();
      return new DataFolder(options, { places, metadata, instanceId, end, reserve });
    } catch (error) {
      await metadata.close();
      await end.close();
      throw error;
    }
  }

  /** Opens or creates the folder of a bookie. Rejects with a `StorageError` if the folder cannot be used. */
  openBookie({ index, bookieId, ...bookie }: BookieOptions): Promise<BookieFolder> {
    const { path, settings, onError, onRecovered } = this.#options;
    const cookie = { bookie: bookieId, instance: this.#instanceId };
    return openBookieFolder({
      ...bookie,
      path: `${path}/bookies/${index}`,
      cookie,
      settings,
      shared: this.#shared,
      journalEnd: () => this.#journalEnds.of(index),
      onOpened: async (storage) => {
        // If an earlier version has restored this directory, the bookie can have ledgers that are newer than the metadata.
        this.metadata.skipSequence(LEDGER_ID_KEY, storage.lastLedgerId);
        this.#storages.set(index, { storage, cookie });
        await this.#addBookie(index);
      },
      onError,
      onRecovered,
    });
  }

  /**
   * Copies the data to an empty folder while the cluster is running. The copy contains everything that was confirmed
   * before the call. Rejects with a `StorageError`.
   */
  async backUp(to: string): Promise<BackupReport> {
    if (isInside(to, this.#options.path)) {
      throw new StorageError("Foreign", `${to} is inside the data directory. Choose another folder for the backup`);
    }
    if (this.#backup !== undefined) throw new StorageError("InUse", "another backup is still running. Try again later");
    this.#backup = this.#writeBackup(to);
    try {
      return await this.#backup;
    } finally {
      this.#backup = undefined;
    }
  }

  async #writeBackup(to: string): Promise<BackupReport> {
    const { path: from, clusterName: cluster, clock } = this.#options;
    const disk = createNodeDisk(from);
    const bookies = [];
    for (const place of this.places) {
      // Skip the empty folder of a bookie that was removed from the cluster.
      if (!(await hasData(disk, `bookies/${place}`))) continue;
      const opened = this.#storages.get(place);
      if (opened === undefined) {
        throw new StorageError(
          "Unreadable",
          `${from}/bookies/${place} could not be opened. Repair it before the backup`,
        );
      }
      bookies.push({ place, ...opened });
    }
    const { signal } = this.#closing;
    return writeBackup({ from, to, cluster, clock, metadata: this.metadata, bookies, signal });
  }

  async #addBookie(index: number): Promise<void> {
    await this.#end.addBookie(index);
    const root = createNodeDisk(this.#options.path);
    await root.syncFolder("bookies");
    await root.syncFolder("");
  }

  /** Ends a running backup, which must happen before the bookies are closed. */
  async endBackup(): Promise<void> {
    this.#closing.abort(new StorageError("Closed", "the cluster was closed during the backup"));
    await this.#backup?.catch(() => undefined);
  }

  /** Closes the metadata. All brokers and bookies must already be closed. */
  async close(): Promise<void> {
    await this.metadata.close();
    await this.#end.close();
    await this.#journalEnds.close();
    await this.#shared.reserve.close();
  }
}

/**
 * Returns the numbers of the bookie folders to open. Rejects if more folders contain data than the cluster has bookies,
 * because entries would be missing.
 */
async function placesOf(disk: Disk, { path, bookies }: DataFolderOptions): Promise<number[]> {
  const places: number[] = [];
  for (const name of await disk.list("bookies")) {
    if (/^\d+$/.test(name) && (await hasData(disk, `bookies/${name}`))) places.push(Number(name));
  }
  const count = places.length;
  if (count > 0 && (await disk.list(METADATA_FOLDER)).length === 0) {
    const what = `${path}/${METADATA_FOLDER} is missing, but ${count} bookies have data`;
    throw new StorageError("Unreadable", `${what}. Restore it from a backup, or use an empty data directory`);
  }
  if (count > bookies) {
    throw new StorageError(
      "Foreign",
      `${path} has the data of ${count} bookies. Set the number of bookies to ${count} or more, not ${bookies}`,
    );
  }
  for (let place = 0; places.length < bookies; place++) if (!places.includes(place)) places.push(place);
  return places.sort((a, b) => a - b);
}

/**
 * Returns whether a folder contains data. Returns true for an unreadable folder, so that no other bookie uses that
 * folder.
 */
async function hasData(disk: Disk, folder: string): Promise<boolean> {
  try {
    if ((await disk.list(folder)).includes(CHECKPOINT_PATH)) return true;
    const files = await Promise.all([JOURNAL_FOLDER, ENTRY_LOG_FOLDER].map((part) => disk.list(`${folder}/${part}`)));
    return files.flat().length > 0;
  } catch {
    // Ignore the error here. The bookie reports it when it starts.
    return true;
  }
}

async function instanceOf(session: MetadataStore, random: Random): Promise<string> {
  const known = await session.get(INSTANCE_KEY);
  if (known !== undefined) return new TextDecoder().decode(known.value);
  const made = createInstanceId(random);
  await session.put(INSTANCE_KEY, new TextEncoder().encode(made));
  return made;
}

/** Throws the error. If the metadata is damaged, adds to the message that a backup must be restored. */
function rejectMetadata(error: unknown): never {
  const isUnreadable = error instanceof StorageError && error.code === "Unreadable" && isDamage(error.cause as Error);
  if (!isUnreadable) throw error;
  throw new StorageError("Corrupt", `${error.detail}. Restore the whole data directory from a backup`, {
    cause: error.cause,
  });
}
