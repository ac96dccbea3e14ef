import { type Clock, type Disk, type Random, Serial } from "@pulsewire/runtime";
import { createFolder, createNodeDisk, createReadOnlyDisk, isInside, removeAll } from "@pulsewire/runtime/node";
import { type Cookie, isClaimed } from "../../bookkeeper/bookie/disk/cookie.ts";
import type { DiskLedgerStorage } from "../../bookkeeper/bookie/disk/disk-ledger-storage.ts";
import { StorageError } from "../../bookkeeper/bookie/storage-error.ts";
import type { BookieSettings } from "../../bookkeeper/bookie/storage-settings.ts";
import { LEDGER_ID_KEY } from "../../bookkeeper/client/ledger-metadata-store.ts";
import { bookieNodeId } from "../../bookkeeper/wire/bookie-id.ts";
import { isContent } from "../../folder-content.ts";
import { type DiskMetadata, openDiskMetadata } from "../../metadata/disk-metadata-store.ts";
import { checkLevelLogs } from "../../metadata/level-log-check.ts";
import type { BackupReport } from "./backup/backup-report.ts";
import { type BackupBookie, type BackupOptions, writeBackup } from "./backup/write-backup.ts";
import { type BookieFolder, type BookieFolderOptions, COOKIE_FILE, openBookieFolder } from "./bookie-folder.ts";
import { readPlaces, type StoredPlaces, writeMembers } from "./bookie-places.ts";
import { type ClusterIdentity, ownersOf, readIdentity, writeIdentity } from "./cluster-identity.ts";
import { FORMAT_FILE, openDataFormat } from "./data-format.ts";
import { DiskReserve } from "./disk-reserve.ts";
import { type FolderGuard, guardedDisk, guardOf } from "./existing-folder.ts";
import { type FolderLock, lockFolder } from "./folder-lock.ts";
import {
  checkJournalsUnused,
  createJournalFolder,
  type JournalDirectory,
  openJournalDirectory,
} from "./journal-directory.ts";
import { JournalEnds } from "./journal-ends.ts";
import { type JournalChoice, requireJournals } from "./journal-location.ts";
import { openLevel } from "./level-database.ts";
import { createInstanceId, INSTANCE_KEY, MetadataEnd } from "./metadata-end.ts";
import { previewMetadata } from "./metadata-preview.ts";
import { isDamage, withPath } from "./path-errors.ts";
import { refusalOf } from "./refusal.ts";
import { healthReporter, writeError } from "./store-health.ts";

export interface DataFolderOptions extends JournalChoice {
  bookies: number;
  settings: BookieSettings;
  clock: Clock;
  random: Random;
  onError: (error: unknown) => void;
  onRecovered: (message: string) => void;
  /** Called before the first change to stored data. If it rejects, so does `open`. */
  beforeChange?: () => Promise<void>;
}

interface OpenedFolder {
  disk: Disk;
  guard: FolderGuard;
  lock: FolderLock;
  places: readonly number[];
  stored: StoredPlaces;
  journals: JournalDirectory | undefined;
  metadata: DiskMetadata;
  identity: ClusterIdentity;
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
 * The data directory of a cluster. Contains the folders `metadata/` and `bookies/<n>/`. It is
 * locked while the cluster is running, so no other cluster can use it.
 */
export class DataFolder {
  readonly metadata: DiskMetadata;
  /** The numbers of the bookie folders to open. All folders that contain data are included. */
  readonly places: readonly number[];
  /** The lowest number above those of all earlier bookies, at the start. */
  readonly nextPlace: number;
  /** The numbers of the current bookies. */
  readonly #members: Set<number>;
  readonly #memberWrites = new Serial();
  /** The numbers of the folders with data that no bookie has opened. */
  readonly #unopened: Set<number>;
  readonly #journals: JournalDirectory | undefined;
  readonly #options: DataFolderOptions;
  readonly #disk: Disk;
  readonly #guard: FolderGuard;
  readonly #lock: FolderLock;
  readonly #identity: ClusterIdentity;
  readonly #end: MetadataEnd;
  readonly #journalEnds: JournalEnds;
  readonly #shared: BookieFolderOptions["shared"];
  /** The open storages of all bookies, by the numbers of their folders. */
  readonly #storages = new Map<number, { storage: DiskLedgerStorage; cookie: Cookie }>();
  #backup: Promise<BackupReport> | undefined;
  readonly #closing: AbortController = new AbortController();

  private constructor(options: DataFolderOptions, opened: OpenedFolder) {
    const { places, stored, journals, metadata, identity, end, reserve } = opened;
    this.#options = options;
    this.#disk = opened.disk;
    this.#guard = opened.guard;
    this.#lock = opened.lock;
    this.places = places;
    this.nextPlace = stored.next;
    this.#members = new Set(places);
    this.#unopened = new Set(stored.withData);
    this.#journals = journals;
    this.metadata = metadata;
    this.#identity = identity;
    this.#end = end;
    this.#journalEnds = new JournalEnds(opened.disk, options.clock);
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
  static open(options: DataFolderOptions): Promise<DataFolder> {
    return DataFolder.#open(options).catch(async (error) => Promise.reject(await refusalOf(error, options.path)));
  }

  static async #open(options: DataFolderOptions): Promise<DataFolder> {
    const { path } = options;
    const disk = createNodeDisk(path);
    // Leave a new data directory unclaimed if its journal directory cannot be used.
    if (!(await withPath(path, () => disk.list(""))).includes(FORMAT_FILE)) await requireJournals(options);
    await withPath(path, () => createFolder(path));
    const lock = await lockFolder(path);
    try {
      return await DataFolder.#openLocked(options, disk, lock);
    } catch (error) {
      await lock.release();
      throw error;
    }
  }

  static async #openLocked(options: DataFolderOptions, disk: Disk, lock: FolderLock): Promise<DataFolder> {
    const { path, clusterName, clock, random, settings } = options;
    const format = await withPath(path, () => openDataFormat(disk, path, clusterName));
    const { current } = await requireJournals(options);
    const stored = await withPath(path, () => readPlaces(disk, createNodeDisk(current?.path ?? path)));
    const places = await withPath(path, () => placesOf(disk, stored, options));
    await withPath(path, () => checkLevelLogs(disk, METADATA_FOLDER));
    const end = await withPath(path, () => MetadataEnd.read({ disk, path, clock, places }));
    if (current !== undefined) await checkJournalsUnused(current.path);
    await withPath(path, () => checkMetadata(options, end, places)).catch(rejectMetadata);
    await options.beforeChange?.();
    // A clean-up can keep the directory itself, for example for a `.gitkeep` in it.
    const guard = guardOf(`${path}/${METADATA_FOLDER}`);
    const running = guardedDisk(guard, disk);
    const reserve = await withPath(path, () => DiskReserve.open({ disk: running, clock, settings }));
    const reportHealth = healthReporter(`${path}/${METADATA_FOLDER}`, options);
    const level = await openLevel<string>(`${path}/${METADATA_FOLDER}`, "utf8").catch(rejectMetadata);
    const opening = openDiskMetadata({
      clock,
      level,
      check: async (restored) => {
        await end.check(restored);
        await format.upgrade();
      },
      onWritten: (revision) => end.written(revision),
      onHealthChange: (failure) => {
        reportHealth(failure);
        reserve.adjust();
      },
    });
    const metadata = await withPath(path, () => opening).catch(rejectMetadata);
    let journals: JournalDirectory | undefined;
    try {
      journals = await openJournalDirectory(options, places);
      await withPath(path, () => writeMembers(disk, places));
      await disk.syncFolder("");
      const session = metadata.session();
      const known = await readIdentity(session);
      const instance = known.instance || createInstanceId(random);
      const identity = { instance, origin: known.origin || instance, name: clusterName };
      await writeIdentity(session, identity);
      await session.close();
      end.named(new TextEncoder().encode(identity.instance));
      reserve.start();
      return new DataFolder(options, {
        disk: running,
        guard,
        lock,
        places,
        stored,
        journals,
        metadata,
        identity,
        end,
        reserve,
      });
    } catch (error) {
      await journals?.close();
      await metadata.close();
      await end.close();
      throw error;
    }
  }

  /** Opens or creates the folder of a bookie. Rejects with a `StorageError` if the folder cannot be used. */
  async openBookie({ index, bookieId, ...bookie }: BookieOptions): Promise<BookieFolder> {
    const { path, settings, onError, onRecovered } = this.#options;
    const cookie = { bookie: bookieId, instance: this.#identity.instance };
    const journals = this.#journals;
    return openBookieFolder({
      ...bookie,
      path: `${path}/bookies/${index}`,
      journal: journals && { path: `${journals.path}/bookies/${index}`, reserve: journals.reserve },
      cookie,
      owners: ownersOf(bookieId, this.#identity),
      settings,
      shared: this.#shared,
      create: () => this.#createFolders(index),
      journalEnd: () => this.#journalEnds.of(index),
      onOpened: async (storage) => {
        // If an earlier version has restored this directory, the bookie can have ledgers that are newer than the metadata.
        this.metadata.skipSequence(LEDGER_ID_KEY, storage.lastLedgerId);
        this.#storages.set(index, { storage, cookie });
        this.#unopened.delete(index);
        await this.#addBookie(index);
      },
      onLeaving: () => this.#removePlace(index),
      onError,
      onRecovered,
    });
  }

  async #createFolders(place: number): Promise<void> {
    const { path } = this.#options;
    const journals = this.#journals;
    await this.#guard();
    const folder = `${path}/bookies/${place}`;
    const names = await withPath(folder, () => createReadOnlyDisk(folder).list(""));
    if (names.length === 0) await withPath(folder, () => createFolder(folder));
    if (journals === undefined) return;
    await journals.guard();
    await withPath(journals.path, () => createJournalFolder(journals.path, place));
  }

  /** Returns the error with which to refuse a start in which no bookie could open its folder. */
  refusalOf(error: unknown): Promise<unknown> {
    return refusalOf(error, this.#options.path);
  }

  /** Makes a new bookie a member, so that it also starts after a crash. Rejects with a `StorageError`. */
  addPlace(place: number): Promise<void> {
    this.#members.add(place);
    return this.#writeMembers();
  }

  /** Removes a new bookie that could not start, and so has stored no entry. Keeps a folder with foreign files. */
  async discardPlace(place: number, cause: unknown): Promise<void> {
    const isForeign = cause instanceof StorageError && cause.code === "Foreign";
    try {
      await this.#guard();
      for (const root of isForeign ? [] : [this.#journals, this.#options])
        if (root) await removeAll(`${root.path}/bookies/${place}`);
    } finally {
      await this.#removePlace(place);
    }
  }

  #removePlace(place: number): Promise<void> {
    this.#members.delete(place);
    this.#storages.delete(place);
    return this.#writeMembers();
  }

  #writeMembers(): Promise<void> {
    const { path } = this.#options;
    this.#shared.bookies = this.#members.size;
    return withPath(path, () => this.#memberWrites.run(() => writeMembers(this.#disk, [...this.#members])));
  }

  /**
   * Copies the data to an empty folder while the cluster is running. The copy contains everything that was confirmed
   * before the call. Rejects with a `StorageError`.
   */
  async backUp(to: string, onDamage: BackupOptions["onDamage"]): Promise<BackupReport> {
    if (isInside(to, this.#options.path)) {
      throw new StorageError("Foreign", `${to} is inside the data directory. Choose another folder for the backup`);
    }
    if (this.#journals !== undefined && isInside(to, this.#journals.path)) {
      throw new StorageError("Foreign", `${to} is inside the journal directory. Choose another folder for the backup`);
    }
    if (this.#backup !== undefined) throw new StorageError("InUse", "another backup is still running. Try again later");
    this.#backup = this.#writeBackup(to, onDamage);
    try {
      return await this.#backup;
    } finally {
      this.#backup = undefined;
    }
  }

  async #writeBackup(to: string, onDamage: BackupOptions["onDamage"]): Promise<BackupReport> {
    const { path: from, clusterName: cluster, clock } = this.#options;
    const bookies = (): BackupBookie[] =>
      [...this.#storages].map(([place, opened]) => ({ place, ...opened })).sort((a, b) => a.place - b.place);
    const { signal } = this.#closing;
    return writeBackup(
      { from, to, cluster, clock, metadata: this.metadata, unopened: [...this.#unopened], onDamage, signal },
      bookies,
    );
  }

  async #addBookie(index: number): Promise<void> {
    await this.#end.addBookie(index);
    await this.#disk.syncFolder("bookies");
    await this.#disk.syncFolder("");
  }

  /** Ends a running backup, which must happen before the bookies are closed. */
  async endBackup(): Promise<void> {
    this.#closing.abort(new StorageError("Closed", "the cluster was closed during the backup"));
    await this.#backup?.catch(() => undefined);
  }

  /** Closes the metadata. All brokers and bookies must already be closed. */
  async close(): Promise<void> {
    await using _lock = this.#lock;
    await this.#memberWrites.idle;
    await this.#journals?.close();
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
async function placesOf(disk: Disk, stored: StoredPlaces, { path, bookies }: DataFolderOptions): Promise<number[]> {
  const count = stored.withData.length;
  if (count > 0 && !(await disk.list(METADATA_FOLDER)).some(isContent)) {
    const what = `${path}/${METADATA_FOLDER} is missing, but ${count} bookies have data`;
    throw new StorageError("Unreadable", `${what}. Restore it from a backup, or use an empty data directory`);
  }
  if (count > bookies) {
    throw new StorageError(
      "Foreign",
      `${path} has the data of ${count} bookies. Set the number of bookies to ${count} or more, not ${bookies}`,
    );
  }
  const places = stored.members.slice(0, bookies);
  for (let place = 0; places.length < bookies; place++) if (!places.includes(place)) places.push(place);
  return places.sort((a, b) => a - b);
}

/** Rejects if the metadata is damaged or old, or if no folder belongs to it and to its own bookie. Changes nothing. */
async function checkMetadata({ path }: DataFolderOptions, end: MetadataEnd, places: readonly number[]): Promise<void> {
  const metadata = await previewMetadata(`${path}/${METADATA_FOLDER}`);
  if (metadata === undefined) return;
  end.verify(metadata);
  const instance = new TextDecoder().decode(metadata.value(INSTANCE_KEY));
  const checks = places.map((place) => {
    const folder = `${path}/bookies/${place}`;
    return isClaimed(createReadOnlyDisk(folder), COOKIE_FILE, { instance, bookie: bookieNodeId(place) }, folder);
  });
  await Promise.any(checks).catch(() => checks[0]);
}

/** Throws the error. If the metadata is damaged, adds to the message that a backup must be restored. */
function rejectMetadata(error: unknown): never {
  const isUnreadable = error instanceof StorageError && error.code === "Unreadable" && isDamage(error.cause as Error);
  if (!isUnreadable) throw error;
  throw new StorageError("Corrupt", `${error.detail}. Restore the whole data directory from a backup`, {
    cause: error.cause,
  });
}
