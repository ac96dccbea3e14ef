import { type Clock, type Disk, type DiskFile, Ring, type Timer } from "@pulsewire/runtime";
import type { LedgerEntry } from "../../wire/ledger-entry.ts";
import { NO_OWNER } from "../file-owner.ts";
import { fileBytesOf } from "../file-size.ts";
import type { RecordKind } from "../records/entry-record.ts";
import { StorageError } from "../storage-error.ts";
import type { BookieSettings } from "../storage-settings.ts";
import {
  createJournalFile,
  JOURNAL_HEADER_BYTES,
  type JournalMark,
  journalPath,
  listJournalFiles,
} from "./journal-file.ts";
import { JournalGroup, type JournalWaiter } from "./journal-group.ts";

export interface JournalOptions {
  disk: Disk;
  clock: Clock;
  settings: BookieSettings;
  /** The id of the first file to create. A file with this id must not exist yet. */
  fileId: number;
  /** The owner that the files name. Default: none. */
  owner?: number;
  /** Called when the journal cannot be written. */
  onFailed: (error: StorageError) => void;
  /** Called when the journal can be written again, before any new record is appended. */
  onResumed: () => void;
  /** Called when a group has become durable, with the new end of the journal. */
  onWritten: (end: JournalMark) => void;
}

/**
 * Maximum size of a group for which space is allocated in advance. For larger groups, the allocation would take more
 * time than it saves.
 */
const SMALL_GROUP_BYTES_MAX = 64 * 1024;
/** Size at which a group takes no more records. A larger one would save little time, and delay its first waiters. */
const GROUP_BYTES_MAX = 8 * 1024 * 1024;

/**
 * The state of the journal. After a failed sync, the content of the file is unknown. The journal then fails the pending
 * groups and continues with the next file.
 */
type JournalState = { kind: "open" } | { kind: "failed"; error: StorageError } | { kind: "closed" };

/** Milliseconds between attempts to write again after a failure. */
const RETRY_MS = 500;

/**
 * Makes records durable in the order in which they are appended. The records of a group are written together and synced
 * once. Then their waiters are notified. Records that arrive in the meantime form the next group. If `journalSyncData`
 * is false, records are written but not synced.
 */
export class Journal {
  readonly #options: JournalOptions;
  readonly #sealed = new Ring<JournalGroup>();
  #building = new JournalGroup();
  /** Holds the bytes of the group that is being written. */
  #buffer = new ArrayBuffer(0);
  #inFlight: JournalGroup | undefined;
  #file: DiskFile;
  #fileId: number;
  /** The sizes of the files before the current one, by their ids. */
  readonly #earlierBytes: Map<number, number>;
  /** The offset at which the allocated space of the current file ends. */
  #allocatedEnd = 0;
  /** The offset at which the last durable group of the current file ends. */
  #durableEnd: number;
  #resuming: Promise<void> | undefined;
  #state: JournalState = { kind: "open" };
  #writing = false;
  #timer: Timer | undefined;
  #scheduled = false;
  #rollWanted = false;
  #hasFailedBefore = false;
  #syncs = 0;
  #writtenBytes = 0;

  constructor(options: JournalOptions, file: DiskFile, earlierBytes: Map<number, number>) {
    this.#earlierBytes = earlierBytes;
    this.#options = options;
    this.#file = file;
    this.#fileId = options.fileId;
    this.#durableEnd = file.sizeBytes;
  }

  static async create(options: JournalOptions): Promise<Journal> {
    const { disk, fileId } = options;
    const earlierBytes = new Map<number, number>();
    for (const id of await listJournalFiles(disk)) earlierBytes.set(id, await fileBytesOf(disk, journalPath(id)));
    return new Journal(options, await createJournalFile(disk, fileId), earlierBytes);
  }

  /** Whether records can be appended. */
  get open(): boolean {
    return this.#state.kind === "open";
  }

  /** Whether the journal has ever lost records in a failure. */
  get hasFailedBefore(): boolean {
    return this.#hasFailedBefore;
  }

  /** Number of synced groups. */
  get syncs(): number {
    return this.#syncs;
  }

  get writtenBytes(): number {
    return this.#writtenBytes;
  }

  /** Size of all files, including the space that is allocated in advance. */
  get fileBytes(): number {
    let bytes = Math.max(this.#file.sizeBytes, this.#allocatedEnd);
    for (const earlier of this.#earlierBytes.values()) bytes += earlier;
    return bytes;
  }

  /** Number of waiters whose records are not durable yet. */
  get waiting(): number {
    let waiting = this.#building.waiters.length + (this.#inFlight?.waiters.length ?? 0);
    for (const group of this.#sealed) waiting += group.waiters.length;
    return waiting;
  }

  /** The position at which the next group will be written. */
  get position(): JournalMark {
    return { fileId: this.#fileId, offset: this.#file.sizeBytes };
  }

  /**
   * Appends an entry.
   * @param recovery Whether the entry was sent by a recovery, not by the ledger's writer.
   */
  appendEntry(entry: LedgerEntry, recovery: boolean): void {
    this.#building.addEntry(entry, recovery);
  }

  appendRecord(kind: RecordKind, ledgerId: number): void {
    this.#building.addRecord(kind, ledgerId);
  }

  /** Notifies a waiter once all records appended so far are durable. */
  wait(waiter: JournalWaiter): void {
    if (this.#state.kind !== "open") {
      waiter.onFailed(this.#closedError());
      return;
    }
    this.#building.waiters.push(waiter);
    if (this.#building.lengthBytes >= GROUP_BYTES_MAX) this.#seal();
    else if (this.#building.lengthBytes >= this.#options.settings.journalBufferedWritesThreshold) this.#kick();
    else this.#schedule();
  }

  /**
   * Ends the current group. Resolves with the end position of the group once all records before that position are
   * durable. Later records are written after this position.
   */
  cut(): Promise<JournalMark> {
    return new Promise((resolve, reject) => {
      if (this.#state.kind !== "open") {
        reject(this.#closedError());
        return;
      }
      this.#building.waiters.push({ onDurable: () => resolve(this.position), onFailed: reject });
      this.#seal();
    });
  }

  /** Starts a new file before the next group or cut, so that the next checkpoint can delete the current one. */
  rollWithNextGroup(): void {
    this.#rollWanted = this.#file.sizeBytes > JOURNAL_HEADER_BYTES;
  }

  /** Deletes all files before the one that contains a position, except for those of `kept`. */
  async trim(mark: JournalMark, kept: readonly JournalMark[] = []): Promise<void> {
    const { disk } = this.#options;
    for (const fileId of await listJournalFiles(disk)) {
      if (fileId >= mark.fileId) return;
      if (kept.some((part) => part.fileId === fileId)) continue;
      await disk.remove(journalPath(fileId));
      this.#earlierBytes.delete(fileId);
    }
  }

  /** Writes all pending records and closes the journal. */
  async close(): Promise<void> {
    if (this.#state.kind === "closed") return;
    await this.#resuming;
    const failed = this.#state.kind === "failed";
    if (!failed) await this.cut();
    this.#timer?.cancel();
    this.#state = { kind: "closed" };
    if (!failed) await this.#trimFile();
    await this.#file.close();
  }

  #seal(): void {
    this.#sealed.push(this.#building);
    this.#building = new JournalGroup();
    this.#kick();
  }

  #schedule(): void {
    if (this.#writing || this.#scheduled) return;
    this.#scheduled = true;
    const { clock, settings } = this.#options;
    const due = (): void => {
      this.#scheduled = false;
      this.#kick();
    };
    if (settings.journalFlushWhenQueueEmpty) clock.soon(due);
    else this.#timer = clock.setTimer(settings.journalMaxGroupWaitMSec, due, { keepAlive: true });
  }

  #kick(): void {
    if (this.#writing || this.#state.kind !== "open") return;
    this.#writing = true;
    this.#writeAll().catch((error: unknown) => this.#fail(error));
  }

  async #writeAll(): Promise<void> {
    for (;;) {
      const group = this.#next();
      if (group === undefined) {
        this.#writing = false;
        return;
      }
      await this.#write(group);
      for (const waiter of group.waiters) waiter.onDurable();
      // Wait one turn before writing the next group, because notified waiters often append more records immediately.
      // These records then join the group.
      if (this.#sealed.length === 0) await new Promise<void>((resolve) => this.#options.clock.soon(resolve));
    }
  }

  #next(): JournalGroup | undefined {
    const sealed = this.#sealed.shift();
    if (sealed !== undefined) return sealed;
    const group = this.#building;
    if (group.idle) return undefined;
    this.#building = new JournalGroup();
    return group;
  }

  async #write(group: JournalGroup): Promise<void> {
    this.#inFlight = group;
    if (this.#rollWanted) await this.#roll();
    if (group.hasRecords) {
      if (this.#file.sizeBytes >= this.#options.settings.journalMaxSizeMB * 1024 * 1024) await this.#roll();
      const { owner = NO_OWNER } = this.#options;
      const origin = { owner, previousEnd: this.#earlierBytes.get(this.#fileId - 1) ?? -1 };
      const bytes = group.encode(this.#bufferFor(group), this.#fileId, this.#file.sizeBytes, origin);
      if (this.#options.settings.journalSyncData) {
        await this.#file.appendDurably(bytes, this.#bytesToAllocate(bytes.length));
        this.#syncs++;
      } else await this.#file.append(bytes);
      this.#writtenBytes += bytes.length;
      this.#durableEnd = this.#file.sizeBytes;
      this.#options.onWritten(this.position);
    }
    this.#inFlight = undefined;
  }

  /** Returns the buffer of earlier groups. An unusually large group gets its own. */
  #bufferFor({ lengthBytes }: JournalGroup): ArrayBuffer {
    if (lengthBytes > 2 * GROUP_BYTES_MAX) return new ArrayBuffer(lengthBytes);
    if (lengthBytes > this.#buffer.byteLength)
      this.#buffer = new ArrayBuffer(2 * Math.min(lengthBytes, GROUP_BYTES_MAX));
    return this.#buffer;
  }

  /**
   * Returns the number of bytes to allocate after a group. Space is allocated in advance because syncing a small group
   * takes much longer if the file grows.
   */
  #bytesToAllocate(groupBytes: number): number {
    const end = this.#file.sizeBytes + groupBytes;
    if (end <= this.#allocatedEnd || groupBytes > SMALL_GROUP_BYTES_MAX) return 0;
    const bytes = Math.floor(this.#options.settings.journalPreAllocSizeMB * 1024 * 1024);
    this.#allocatedEnd = end + bytes;
    return bytes;
  }

  /** Removes the zeros after the records of the current file. */
  async #trimFile(): Promise<void> {
    await this.#file.truncate(this.#file.sizeBytes);
    this.#allocatedEnd = 0;
  }

  async #roll(): Promise<void> {
    const { disk } = this.#options;
    // Remove the unused space before creating the next file, because only the last file may have data after its
    // records.
    await this.#trimFile();
    await this.#file.sync();
    const next = await createJournalFile(disk, this.#fileId + 1);
    await this.#file.close();
    this.#begin(next);
  }

  #begin(next: DiskFile): void {
    this.#earlierBytes.set(this.#fileId, this.#file.sizeBytes);
    this.#file = next;
    this.#fileId++;
    this.#rollWanted = false;
    this.#allocatedEnd = 0;
    this.#durableEnd = next.sizeBytes;
  }

  #fail(cause: unknown): void {
    const reason = cause instanceof Error ? cause.message : String(cause);
    const error = new StorageError("Failed", `writing ${journalPath(this.#fileId)} failed: ${reason}`, { cause });
    this.#state = { kind: "failed", error };
    this.#hasFailedBefore = true;
    const groups = [...(this.#inFlight === undefined ? [] : [this.#inFlight]), ...this.#sealed, this.#building];
    for (const group of groups) for (const waiter of group.waiters.splice(0)) waiter.onFailed(error);
    this.#options.onFailed(error);
    this.#resumeLater();
  }

  #resumeLater(): void {
    this.#timer?.cancel();
    this.#scheduled = false;
    this.#timer = this.#options.clock.setTimer(RETRY_MS, () => {
      this.#resuming = this.#resume().catch(() => this.#resumeLater());
    });
  }

  /** Continues with a new file after a failure. Discards the pending groups, because their adds have already failed. */
  async #resume(): Promise<void> {
    // Truncate the old file after its last durable group, because only the last file may end in an incomplete record.
    await this.#file.truncate(this.#durableEnd);
    await this.#file.sync();
    const next = await createJournalFile(this.#options.disk, this.#fileId + 1);
    await this.#file.close();
    this.#begin(next);
    while (this.#sealed.shift() !== undefined);
    this.#building = new JournalGroup();
    this.#inFlight = undefined;
    this.#writing = false;
    this.#state = { kind: "open" };
    this.#options.onResumed();
  }

  #closedError(): StorageError {
    return this.#state.kind === "failed" ? this.#state.error : new StorageError("Closed", "the journal is closed");
  }
}
