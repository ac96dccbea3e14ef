import type { Disk } from "@pulsewire/runtime";
import type { LedgerEntry } from "../../wire/ledger-entry.ts";
import { WriteCache } from "../cache/write-cache.ts";
import { type DiskSpace, NoSpaceError } from "../disk-space.ts";
import { compactionCandidates, copyLog } from "../entry-log/compaction.ts";
import { type EntryLog, garbageBytesOf, liveBytesOf } from "../entry-log/entry-log.ts";
import type { EntryLogs } from "../entry-log/entry-logs.ts";
import type { IndexRecords, LocationIndex } from "../entry-log/location-index.ts";
import type { Run } from "../entry-log/run.ts";
import type { JournalMark } from "../journal/journal-file.ts";
import type { LedgerSnapshot, LedgerTable } from "../ledgers/ledger-table.ts";
import type { BookieSettings } from "../storage-settings.ts";
import { type AwaitedFiles, type Checkpoint, writeCheckpoint } from "./checkpoint.ts";

/** The part of the journal that checkpoints use. */
export interface CheckpointedJournal {
  /** Returns the current end of the journal once all earlier records are durable. */
  cut(): Promise<JournalMark>;
  /** Deletes the journal files before a position, except for those of `kept`. */
  trim(mark: JournalMark, kept?: readonly JournalMark[]): Promise<void>;
}

export interface CheckpointerOptions {
  disk: Disk;
  settings: BookieSettings;
  table: LedgerTable;
  logs: EntryLogs;
  index: LocationIndex;
  journal: CheckpointedJournal;
  /** The checkpoint that the storage was opened with. */
  last: Checkpoint;
  /** Size of the active cache at which a checkpoint is due. */
  cacheBytesMax: number;
  space: DiskSpace | undefined;
  /** Returns the files whose loss has put ledgers in limbo. */
  awaited?: () => AwaitedFiles | undefined;
  /** Called after each checkpoint with the position from which the journal is still needed. */
  onCheckpoint: (mark: JournalMark) => void;
}

/** A checkpoint with its index. The entry logs that it lists are kept until the snapshot is released. */
export interface StorageSnapshot {
  readonly checkpoint: Checkpoint;
  /** The logs of the checkpoint, each with its existing ledgers. */
  readonly logs: readonly Omit<EntryLog, "file">[];
  readonly settings: BookieSettings;
  /** The owner that the logs name. */
  readonly logOwner: number;
  readonly index: IndexRecords;
  release(): Promise<void>;
}

/** The state that a checkpoint writes to disk. If the write fails, the state is kept for the next attempt. */
interface Frozen {
  cache: WriteCache;
  /** Whether the entries are in the logs and the index, so that another attempt does not write them again. */
  isInLogs: boolean;
  deletedLedgers: ReadonlySet<number>;
  ledgers: LedgerSnapshot[];
  limboByDefault: boolean;
  awaited: AwaitedFiles | undefined;
  /** The journal position up to which this state contains all records. Undefined keeps the previous position. */
  cut: Promise<JournalMark> | undefined;
  /** The call of `snapshot` that waits for this state. */
  request: PromiseWithResolvers<StorageSnapshot> | undefined;
}

export interface CompactionRequest {
  threshold: number;
  alsoCurrent: boolean;
}

/** Steps without a new entry until a bookie counts as idle. The active cache is always empty when a checkpoint starts. */
const STEPS_UNTIL_IDLE = 8;

/**
 * Caches the entries that are only in the journal, and moves them to the entry logs in these steps:
 * 1. Freeze the cache, and wait until all its entries are durable in the journal.
 * 2. Write the entry logs, then the index, and then the checkpoint.
 * 3. Delete the journal up to the position of the checkpoint.
 *
 * After a crash during step 1 or 2, the journal is replayed from the previous checkpoint.
 */
export class Checkpointer {
  readonly #options: CheckpointerOptions;
  #journal: CheckpointedJournal;
  #active = new WriteCache();
  #deletedLedgers = new Set<number>();
  /** The states to write, oldest first. Only a snapshot freezes one while another is waiting. */
  readonly #frozen: Frozen[] = [];
  #last: Checkpoint;
  #sequence: number;
  #mark: JournalMark;
  #running: Promise<void> | undefined;
  #next: Promise<void> | undefined;
  /** What the next task does after its checkpoint. Covers all calls of `compact` that wait for it. */
  #wantedCompaction: CompactionRequest | undefined;
  #wantsIndexCompaction = false;
  #compactions = 0;
  #reclaimedBytes = 0;

  constructor(options: CheckpointerOptions) {
    this.#options = options;
    this.#journal = options.journal;
    this.#last = options.last;
    this.#sequence = options.last.sequence;
    this.#mark = options.last.mark;
  }

  /**
   * Adds the ledgers in limbo to the last checkpoint, and to the states that wait to replace it. Unlike a new checkpoint,
   * this needs no space for the cached entries. No checkpoint may be running.
   */
  storeLimbo(): Promise<void> {
    const { disk, table } = this.#options;
    const awaited = this.#options.awaited?.();
    for (const frozen of this.#frozen) Object.assign(frozen, table.withLimbo(frozen.ledgers), { awaited });
    this.#last = { ...this.#last, ...table.withLimbo(this.#last.ledgers), limboEndsFrom: table.limboEndsFrom, awaited };
    return writeCheckpoint(disk, this.#last);
  }

  /** Sets the journal for new entries after the existing journal has been replayed. */
  attach(journal: CheckpointedJournal): void {
    this.#journal = journal;
  }

  /**
   * Called when the journal works again after a failure. The next checkpoint writes the frozen state, but deletes no
   * further part of the journal. The part before the failure may contain entries that were added after the state was
   * frozen.
   */
  resumed(): void {
    for (const frozen of this.#frozen) frozen.cut = undefined;
  }

  /** Number of compacted entry logs. */
  get compactions(): number {
    return this.#compactions;
  }

  /** Size of the garbage in the compacted entry logs. */
  get reclaimedBytes(): number {
    return this.#reclaimedBytes;
  }

  /** Memory used by entries that are only in the journal. */
  get cachedBytes(): number {
    return this.#frozen.reduce((sum, { cache }) => sum + cache.bytes, this.#active.bytes);
  }

  /** Whether the active cache is large enough for a checkpoint and no checkpoint is running. */
  get due(): boolean {
    return this.#running === undefined && this.#active.bytes >= this.#options.cacheBytesMax;
  }

  /** Whether the cache is full, so that adds must wait for the current checkpoint. */
  get full(): boolean {
    return this.#running !== undefined && this.#active.bytes >= this.#options.cacheBytesMax;
  }

  /** Caches an entry. Returns by how many bytes the cached payloads have grown. */
  put(entry: LedgerEntry): number {
    return this.#active.put(entry);
  }

  cached(ledgerId: number, entryId: number): LedgerEntry | undefined {
    let entry = this.#active.get(ledgerId, entryId);
    for (let i = this.#frozen.length - 1; i >= 0; i--) entry ??= this.#frozen[i]?.cache.get(ledgerId, entryId);
    return entry;
  }

  *cachedEntries(ledgerId: number): Iterable<LedgerEntry> {
    for (const { cache } of this.#frozen) yield* cache.entriesOf(ledgerId);
    yield* this.#active.entriesOf(ledgerId);
  }

  deleteLedger(ledgerId: number): void {
    this.#active.deleteLedger(ledgerId);
    for (const { cache } of this.#frozen) cache.deleteLedger(ledgerId);
    this.#deletedLedgers.add(ledgerId);
  }

  /** Returns whether a ledger was deleted and may still be in the index. */
  isDeleted(ledgerId: number): boolean {
    return this.#deletedLedgers.has(ledgerId) || this.#frozen.some((frozen) => frozen.deletedLedgers.has(ledgerId));
  }

  /** Moves all cached entries to the entry logs. Rejects if the disk fails, but keeps the entries. */
  checkpoint(): Promise<void> {
    return this.#run();
  }

  /**
   * Writes a checkpoint, and then rewrites one entry log with few live entries, so that adds never wait for more than one.
   * Skips a log if the disk has no space for its copy. Rejects if the log is damaged.
   * @param alsoCurrent Whether to include the log that is being written. Default: false.
   */
  compact(threshold: number, alsoCurrent = false): Promise<void> {
    this.#wantedCompaction = {
      threshold: Math.max(threshold, this.#wantedCompaction?.threshold ?? 0),
      alsoCurrent: alsoCurrent || this.#wantedCompaction?.alsoCurrent === true,
    };
    return this.#run();
  }

  /** Writes a checkpoint, and then rewrites the files of the index without their deleted records. */
  compactIndex(): Promise<void> {
    this.#wantsIndexCompaction = true;
    return this.#run();
  }

  async #work(compaction: CompactionRequest | undefined): Promise<void> {
    await this.#flush();
    if (compaction !== undefined) await this.#compact(compaction);
    if (!this.#wantsIndexCompaction) return;
    this.#wantsIndexCompaction = false;
    await this.#options.index.compact();
  }

  async #compact({ threshold, alsoCurrent }: CompactionRequest): Promise<void> {
    const sealed = alsoCurrent ? await this.#options.logs.sealIfSparse(threshold) : undefined;
    const candidates = compactionCandidates(this.#options, threshold);
    for (const log of sealed === undefined ? candidates : [sealed, ...candidates]) {
      if (await this.#ifSpace(liveBytesOf(log), () => this.replace(log))) return;
    }
  }

  /**
   * Replaces a log with copies of its live entries. One checkpoint adds the copies and drops the log, so a crash leaves
   * exactly one of the two. Meanwhile the index refers to both, and a read uses the one that exists.
   * No checkpoint may be running.
   */
  async replace(log: EntryLog, copy: typeof copyLog = copyLog): Promise<void> {
    const { logs, index, space } = this.#options;
    const garbageBytes = garbageBytesOf(log);
    const { originals, copies } = await copy(log, this.#options);
    await this.#addToIndex(copies);
    log.ledgers.clear();
    await this.#commit(this.#last);
    this.#compactions++;
    this.#reclaimedBytes += garbageBytes;
    await index.write([], originals, this.#sequence);
    await logs.removeUnlisted();
    space?.onChanged();
  }

  /**
   * Writes a checkpoint and returns it. It has exactly the entries and fences of the moment of the call, even if another
   * checkpoint is running. The caller must not delete ledgers until the promise settles.
   */
  snapshot(): Promise<StorageSnapshot> {
    const request = Promise.withResolvers<StorageSnapshot>();
    const frozen = this.#freeze(request);
    this.checkpoint().catch((error: unknown) => {
      frozen.request = undefined;
      request.reject(error);
    });
    return request.promise;
  }

  async close(): Promise<void> {
    await this.#running?.catch(() => undefined);
    await this.#options.logs.close();
    await this.#options.index.close();
  }

  /**
   * Runs one task at a time. If a task is already waiting, further calls share that task instead of adding another one.
   */
  #run(): Promise<void> {
    if (this.#next !== undefined) return this.#next;
    if (this.#running === undefined) return this.#begin();
    const afterwards = (): Promise<void> => {
      this.#next = undefined;
      return this.#begin();
    };
    this.#next = this.#running.then(afterwards, afterwards);
    return this.#next;
  }

  #begin(): Promise<void> {
    const ended = (): void => {
      this.#running = undefined;
    };
    const compaction = this.#wantedCompaction;
    this.#wantedCompaction = undefined;
    const running = this.#work(compaction);
    this.#running = running;
    running.then(ended, ended);
    return running;
  }

  async #flush(): Promise<void> {
    // Write the states of snapshots and of a failed checkpoint first.
    while (this.#frozen[0] !== undefined) await this.#write(this.#frozen[0], true);
    await this.#write(this.#freeze(), this.#options.logs.hasRemovable);
  }

  #takeSnapshot(): StorageSnapshot {
    const release = this.#options.logs.keep();
    const index = this.#options.index.records();
    const close = async (): Promise<void> => {
      await index.close();
      await release();
    };
    const logs = Array.from(this.#options.logs.all(), (log) => ({ ...log, ledgers: new Map(log.ledgers) }));
    const logOwner = this.#options.logs.owner;
    return { checkpoint: this.#last, logs, logOwner, settings: this.#options.settings, index, release: close };
  }

  #freeze(request?: Frozen["request"]): Frozen {
    const { table } = this.#options;
    const frozen: Frozen = {
      cache: this.#active,
      isInLogs: false,
      deletedLedgers: this.#deletedLedgers,
      ledgers: table.snapshot(),
      limboByDefault: table.limboByDefault,
      awaited: this.#options.awaited?.(),
      cut: this.#journal.cut(),
      request,
    };
    // The journal can fail before this state has its turn. `#write` reports the failure then.
    frozen.cut?.catch(() => undefined);
    this.#frozen.push(frozen);
    this.#active = new WriteCache();
    this.#deletedLedgers = new Set();
    return frozen;
  }

  async #write(frozen: Frozen, always: boolean): Promise<void> {
    const mark = (await frozen.cut) ?? this.#mark;
    // Salvaged entries are in the cache without a new record in the journal.
    const unchanged = mark.fileId === this.#mark.fileId && mark.offset === this.#mark.offset && frozen.cache.empty;
    const store = (): Promise<void> => this.#store(frozen, mark);
    if ((always || !unchanged) && !(await this.#ifSpace(frozen.cache.bytes, store))) {
      await this.#deleteDeadLogs(frozen);
      if (!(await this.#ifSpace(frozen.cache.bytes, store))) throw new NoSpaceError(frozen.cache.bytes);
    }
    this.#frozen.shift();
    frozen.request?.resolve(this.#takeSnapshot());
  }

  /** Runs a task that writes up to `bytes`, if the disk has space for them. Returns whether it ran. */
  async #ifSpace(bytes: number, write: () => Promise<void>): Promise<boolean> {
    const { space } = this.#options;
    const isLimited = space !== undefined && bytes > 0;
    const claim = isLimited ? await space.claim(bytes) : undefined;
    if (isLimited && claim === undefined) return false;
    try {
      await write();
    } finally {
      claim?.[Symbol.dispose]();
    }
    return true;
  }

  /**
   * Deletes the logs of deleted ledgers while the cached entries do not fit on the disk. The checkpoint for that keeps
   * the previous position in the journal, so these entries are still replayed after a crash.
   */
  async #deleteDeadLogs(frozen: Frozen): Promise<void> {
    const { logs } = this.#options;
    const deletedLedgers = new Set([
      ...this.#frozen.flatMap((state) => [...state.deletedLedgers]),
      ...this.#deletedLedgers,
    ]);
    logs.forgetLedgers(deletedLedgers);
    await logs.sealIfSparse(Number.EPSILON);
    // The cache can have the entries of a journal that was put back, so keep that file.
    const state = { ...frozen, cache: new WriteCache(), deletedLedgers, awaited: this.#last.awaited };
    if (logs.hasRemovable) await this.#store(state, this.#mark);
  }

  async #store(frozen: Frozen, mark: JournalMark): Promise<void> {
    const { logs, index, table, space } = this.#options;
    logs.forgetLedgers(frozen.deletedLedgers);
    await index.deleteLedgers(frozen.deletedLedgers);
    const entries = frozen.isInLogs ? [] : this.#entriesOf(frozen.cache);
    await this.#addToIndex(await logs.write(entries, (steps) => this.#shouldSyncInSteps(steps)));
    frozen.isInLogs = true;
    const { ledgers, limboByDefault, awaited } = frozen;
    const { limboEndsFrom } = table;
    const next = { mark, ledgers, limboByDefault, awaited, owner: this.#last.owner };
    // Keep `limboEndsFrom` while `mark` is in an older journal file, because that file is replayed again after a crash.
    await this.#commit(mark.fileId < limboEndsFrom ? { ...next, limboEndsFrom } : next);
    this.#mark = mark;
    this.#options.onCheckpoint(mark);
    await logs.removeUnlisted();
    await this.#journal.trim(mark, awaited?.journals);
    space?.onChanged();
  }

  async #addToIndex(runs: readonly Run[]): Promise<void> {
    try {
      await this.#options.index.write(runs, [], this.#sequence + 1);
    } catch (error) {
      this.#options.logs.discard(runs);
      throw error;
    }
  }

  /** Writes the next checkpoint, which lists the logs that have live entries. */
  async #commit(state: Omit<Checkpoint, "sequence" | "logs">): Promise<void> {
    const { disk, logs } = this.#options;
    logs.unlistDead();
    this.#last = { ...state, sequence: this.#sequence + 1, logs: logs.snapshot() };
    await writeCheckpoint(disk, this.#last);
    this.#sequence++;
  }

  /** Returns whether entries can be expected during the checkpoint, but fill less than a quarter of the cache. */
  #shouldSyncInSteps(steps: number): boolean {
    const isIdle = this.#active.empty && steps >= STEPS_UNTIL_IDLE;
    return !isIdle && this.#active.bytes < this.#options.cacheBytesMax / 4;
  }

  /** Returns the entries sorted by ledger and entry id. */
  *#entriesOf(cache: WriteCache): Iterable<LedgerEntry> {
    for (const ledgerId of cache.ledgerIds()) yield* cache.entriesOf(ledgerId);
  }
}
