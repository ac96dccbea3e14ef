import type { Disk } from "@pulsewire/runtime";
import { type EntryRange, unionOf } from "../../wire/entry-ranges.ts";
import {
  CHECKPOINT_PATH,
  type Checkpoint,
  type EntriesByLedger,
  FIRST_CHECKPOINT,
  OUTDATED_CHECKPOINT,
  readOwnCheckpoint,
  writeCheckpoint,
} from "../checkpoint/checkpoint.ts";
import { type CheckpointedJournal, Checkpointer } from "../checkpoint/checkpointer.ts";
import { completeLogs, isOutdated, rebuiltCheckpoint, withReturnedLogs } from "../checkpoint/rebuilt-checkpoint.ts";
import { NoSpaceError } from "../disk-space.ts";
import { type EntryLogSnapshot, entryLogPath, listEntryLogs } from "../entry-log/entry-log.ts";
import { EntryLogs } from "../entry-log/entry-logs.ts";
import { checkIndex, type IndexCheck } from "../entry-log/index-check.ts";
import { decodedRuns, LocationIndex } from "../entry-log/location-index.ts";
import type { OnLost } from "../entry-log/open-entry-log.ts";
import { ownerTag } from "../file-owner.ts";
import { Journal } from "../journal/journal.ts";
import { type JournalMark, listJournalFiles } from "../journal/journal-file.ts";
import { isIntact, type ReplayTarget, replayJournal, replayPart } from "../journal/journal-replay.ts";
import { type LostLedgers, NO_LOST_LEDGERS } from "../ledgers/deleted-ledgers.ts";
import { forgottenUpTo, LedgerTable, lostLedger } from "../ledgers/ledger-table.ts";
import { entryOf, isEntry, type RecordHead, RecordKind } from "../records/entry-record.ts";
import { type Damage, fileDamage } from "../storage-error.ts";
import type { BookieSettings } from "../storage-settings.ts";
import type { DiskLedgerStorageOptions } from "./disk-storage-options.ts";
import { EntryReader } from "./entry-reader.ts";
import { setForeignFilesAside } from "./foreign-files.ts";
import { LatestEntries } from "./latest-entries.ts";
import { Losses } from "./losses.ts";
import { hasRestored, isReplaced, type SalvagedEntries, salvageEntries } from "./salvage.ts";
import { StorageHealth } from "./storage-health.ts";
import type { StorageParts } from "./storage-parts.ts";

const MEGABYTE = 1024 * 1024;
const INDEX_DAMAGE: Damage = fileDamage(
  "index",
  "the index is damaged or belongs to another bookie, and is being rebuilt from the entry logs",
);

export interface RecoveryOptions extends DiskLedgerStorageOptions {
  /** Whether to read every entry without a sign of damage too. Only that finds all changed bytes in the entry logs. */
  readsAll?: boolean;
  /** Called with the fraction of the entries that has been read. */
  onProgress?: (fraction: number) => void;
}

export interface RecoveredStorage extends StorageParts {
  /** The entries by ledger id. Empty unless the recovery has read them all. */
  entries: ReadonlyMap<number, SalvagedEntries>;
}

/**
 * Restores the state of a storage, for a start, a check or a repair:
 * 1. Read the checkpoint, and compare it with the entry logs and the index. Verify the latest entries.
 * 2. Replay the journal from the checkpoint, and rebuild the index if it is damaged or incomplete.
 * 3. After any sign of damage, read every entry, and salvage the missing ones from all files.
 * 4. Delete the files that the checkpoint does not need, once the salvaged entries are durable.
 */
export async function recoverStorage(given: RecoveryOptions, settings: BookieSettings): Promise<RecoveredStorage> {
  const damagedFiles = new Set<string>();
  const onDamage = (damage: Damage): void => {
    damagedFiles.add(damage.file);
    given.onDamage?.(damage);
  };
  const options = { ...given, ...calledOnce(given.lostLedgers), onDamage };
  const index = new LocationIndex(options.index, options.owner);
  let logs: EntryLogs | undefined;
  try {
    await setForeignFilesAside(options);
    const { checkpoint, isEmpty } = await firstOrLastCheckpoint(options, index);
    const table = new LedgerTable();
    table.restore(checkpoint.ledgers);
    table.limboByDefault = checkpoint.limboByDefault;
    table.limboEndsFrom = checkpoint.limboEndsFrom ?? 0;
    const { disk } = options;
    const losses = new Losses(table, checkpoint, await nextJournalFile(disk), onDamage);
    losses.logsReturned(await completeLogs(disk, losses.logs));
    const lostLogs: Parameters<OnLost>[] = [];
    const isLiving = (ledgerId: number): boolean => table.get(ledgerId) !== undefined;
    const known = { owner: ownerTag(options.logOwner), awaited: losses.logs };
    logs = await EntryLogs.open(disk, settings, checkpoint.logs, isLiving, (...lost) => lostLogs.push(lost), known);
    const latest = await LatestEntries.of(disk, logs.all(), checkpoint.mark);
    const listed = [...logs.all(), ...lostLogs.map(([, log]) => log)];
    const indexCheck = await checkIndex(index, checkpoint.sequence, listed, (run) => latest.add(run));
    if (indexCheck.kind === "damaged") onDamage(INDEX_DAMAGE);
    const isIndexUsable = indexCheck.kind === "sound";
    const isIndexComplete = isIndexUsable && !indexCheck.incompleteIds.some(isLiving);
    for (const [damage, log] of lostLogs) {
      losses.ofLog(damage, log, isIndexComplete ? await entriesAfter(index, log, damage.fromOffset) : undefined);
    }
    const readsAll = given.readsAll === true || !isIndexUsable || !(await latest.areIntact());
    // On a full disk, a checkpoint can end the limbo before the salvaged entries are stored. It still awaits the files.
    const isSuspect = (): boolean =>
      readsAll || damagedFiles.size > 0 || table.hasLimbo || checkpoint.awaited !== undefined;
    const opened = { checkpoint, table, logs, index, losses, indexCheck, isSuspect, isEmpty };
    const recovered = await recover(options, settings, opened);
    for (const { logId } of logs.all()) {
      const path = entryLogPath(logId);
      if (damagedFiles.has(path) || !hasRestored(logId, recovered.entries)) continue;
      onDamage(fileDamage(path, "some entries are damaged; another file of the bookie has a copy"));
    }
    return recovered;
  } catch (error) {
    await logs?.close();
    await index.close();
    throw error;
  }
}

function calledOnce(
  lostLedgers: DiskLedgerStorageOptions["lostLedgers"],
): Pick<DiskLedgerStorageOptions, "lostLedgers"> {
  if (lostLedgers === undefined) return {};
  let lost: Promise<LostLedgers> | undefined;
  return {
    lostLedgers: () => {
      lost ??= lostLedgers();
      return lost;
    },
  };
}

interface Opened {
  checkpoint: Checkpoint;
  table: LedgerTable;
  logs: EntryLogs;
  index: LocationIndex;
  losses: Losses;
  indexCheck: IndexCheck;
  /** Returns whether anything so far is a reason to read every entry. */
  isSuspect: () => boolean;
  /** Whether the disk was empty when the storage was opened. */
  isEmpty: boolean;
}

async function recover(
  options: RecoveryOptions,
  settings: BookieSettings,
  { checkpoint, table, logs, index, losses, indexCheck, isSuspect, isEmpty }: Opened,
): Promise<RecoveredStorage> {
  const { disk, clock, end, onHealthChange = () => undefined, onError = () => undefined } = options;
  const replayed = new ReplayedJournal(checkpoint.mark);
  const cacheBytesMax = (settings.dbStorage_writeCacheMaxSizeMb * MEGABYTE) / 2;
  const checkpointer = new Checkpointer({
    disk,
    settings,
    table,
    logs,
    index,
    journal: replayed,
    last: checkpoint,
    cacheBytesMax,
    space: options.space,
    awaited: () => losses.awaited(),
    onCheckpoint: (mark) => end?.reached(mark),
  });
  const rebuildIndex = async (sequence: number): Promise<void> => {
    await index.clear();
    for await (const runs of logs.scan((damage) => losses.ofUnknownPart(damage))) await index.write(runs, [], 0);
    // Store the damage before the index is complete, because the logs are not scanned again afterwards.
    if (table.losses > 0) await checkpointer.storeLimbo();
    await index.write([], [], sequence);
  };
  if (indexCheck.kind !== "sound") await rebuildIndex(checkpoint.sequence);
  const target = new Replay(table, checkpointer, replayed, (damage, part) => losses.ofJournal(damage, part));
  // Reset the stored end of the journal if the disk was empty. The first checkpoint already lists the lost ledgers.
  if (isEmpty) end?.reset(checkpoint.mark);
  const facts = { end: isEmpty ? undefined : end?.last, awaited: losses.journals };
  const fileId = await replayJournal(disk, checkpoint.mark, target, facts);
  // Store the limbo now. Once the journal grows, the next start cannot detect a truncation.
  if (table.losses > 0) await checkpointer.storeLimbo();
  // A crash during a checkpoint leaves an index without the ledgers that the replay has just deleted.
  const incompleteIds = indexCheck.kind === "sound" ? indexCheck.incompleteIds.filter((id) => table.get(id)) : [];
  if (incompleteIds.length > 0) {
    // On a full disk, the index can forget a ledger before the journal has its deletion. The metadata tells that from damage.
    const needed = new Set((await options.lostLedgers?.())?.ids);
    if (incompleteIds.some((id) => needed.has(id))) options.onDamage?.(INDEX_DAMAGE);
    await rebuildIndex(Math.max(checkpoint.sequence, await index.sequence()));
  }
  // The next checkpoint stores the returned entries together with the end of the limbo.
  for (const part of losses.journals) {
    if (!(await isIntact(disk, part))) continue;
    await replayPart(disk, part, target.ofEarlierFile());
    losses.journalReturned(part);
  }
  const { onProgress } = options;
  const salvage = {
    disk,
    table,
    index,
    logs,
    checkpointer,
    onProgress,
    checkpointIfDue: () => target.checkpointIfDue(),
  };
  const entries =
    isSuspect() || incompleteIds.length > 0 ? await salvageEntries(salvage) : new Map<number, SalvagedEntries>();
  losses.salvaged((logId, lost) => isReplaced(logId, lost, entries));
  losses.endLimboIfAllReturned();
  const isDurable = [...entries.values()].every(({ restored }) => restored.length === 0) || (await target.checkpoint());
  if (isDurable) await logs.deleteSurplus();
  if (table.limboByDefault && options.lostLedgers !== undefined) table.limitLimbo(await options.lostLedgers());
  const health = new StorageHealth(onHealthChange);
  const journal = await Journal.create({
    disk,
    clock,
    settings,
    fileId,
    owner: ownerTag(options.owner),
    onFailed: (error) => health.failed("journal", error),
    onResumed: () => {
      checkpointer.resumed();
      health.works("journal");
    },
    onWritten: (mark) => end?.reached(mark),
  });
  if (isDurable) await journal.trim(checkpoint.mark, checkpoint.awaited?.journals);
  checkpointer.attach(isDurable ? journal : keepingFilesBefore(fileId, journal));
  const readCacheBytesMax = settings.dbStorage_readAheadCacheMaxSizeMb * MEGABYTE;
  const reader = new EntryReader({ table, checkpointer, logs, index, cacheBytesMax: readCacheBytesMax });
  return {
    clock,
    settings,
    table,
    journal,
    logs,
    index,
    gauges: options.gauges,
    checkpointer,
    reader,
    health,
    onError,
    entries,
  };
}

/** Returns a journal that deletes nothing until a checkpoint has reached a file, and so contains all salvaged entries. */
function keepingFilesBefore(fileId: number, journal: Journal): CheckpointedJournal {
  return {
    cut: () => journal.cut(),
    trim: async (mark, kept) => (mark.fileId < fileId ? undefined : journal.trim(mark, kept)),
  };
}

async function firstOrLastCheckpoint(
  options: DiskLedgerStorageOptions,
  index: LocationIndex,
): Promise<Pick<Opened, "checkpoint" | "isEmpty">> {
  const { disk, lostLedgers } = options;
  const owner = ownerTag(options.owner);
  const owned = options.owner === undefined ? {} : { owner };
  const known = await index.sequence();
  const { checkpoint: read, damage } = await readOwnCheckpoint(disk, owner);
  if (read !== undefined && !(await isOutdated(disk, read, known))) {
    if (damage !== undefined) options.onDamage?.(damage);
    // Sync the folder before other files are written, because the rename of the checkpoint may not be durable yet.
    await disk.syncFolder("");
    const extended = await withReturnedLogs(disk, read, known);
    const checkpoint = { ...(extended ?? read), ...owned };
    if (extended !== undefined || damage !== undefined) await writeCheckpoint(disk, checkpoint);
    return { checkpoint, isEmpty: false };
  }
  const hasFiles = (await listJournalFiles(disk)).length + (await listEntryLogs(disk)).length > 0;
  const isEmpty = read === undefined && !hasFiles && !(await disk.list("")).includes(CHECKPOINT_PATH);
  const before = (await lostLedgers?.()) ?? NO_LOST_LEDGERS;
  const checkpoint: Checkpoint = isEmpty
    ? { ...FIRST_CHECKPOINT, ...owned, ledgers: [...forgottenUpTo(before.lastId), ...before.ids.map(lostLedger)] }
    : { ...(await rebuiltCheckpoint(disk, known, before, read)), ...owned, limboEndsFrom: await nextJournalFile(disk) };
  if (!isEmpty) options.onDamage?.(damage ?? OUTDATED_CHECKPOINT);
  await writeCheckpoint(disk, checkpoint);
  return { checkpoint, isEmpty };
}

async function nextJournalFile(disk: Disk): Promise<number> {
  return ((await listJournalFiles(disk)).at(-1) ?? 0) + 1;
}

/** Returns the entries of the runs that end after an offset of a log. */
async function entriesAfter(
  index: LocationIndex,
  { logId }: EntryLogSnapshot,
  offset: number,
): Promise<EntriesByLedger> {
  const ledgers = new Map<number, EntryRange[]>();
  for await (const run of decodedRuns(index.records())) {
    if (run.logId !== logId || run.offset + run.lengthBytes <= offset) continue;
    ledgers.getOrInsertComputed(run.ledgerId, () => []).push([run.firstEntryId, run.firstEntryId + run.count - 1]);
  }
  return Array.from(ledgers, ([ledgerId, ranges]) => [ledgerId, unionOf(ranges)]);
}

/** The journal during its replay. Its current end is the position after the last replayed record. */
class ReplayedJournal implements CheckpointedJournal {
  position: JournalMark;

  constructor(position: JournalMark) {
    this.position = position;
  }

  async cut(): Promise<JournalMark> {
    return this.position;
  }

  async trim(): Promise<void> {
    // Keep the journal files during the replay. The first checkpoint afterwards deletes them.
  }
}

/** Applies the records of the journal to the ledger table and the write cache. */
class Replay implements ReplayTarget {
  readonly onDamage: ReplayTarget["onDamage"];
  readonly #table: LedgerTable;
  readonly #checkpointer: Checkpointer;
  readonly #journal: ReplayedJournal;
  #hasSpace = true;

  constructor(
    table: LedgerTable,
    checkpointer: Checkpointer,
    journal: ReplayedJournal,
    onDamage: ReplayTarget["onDamage"],
  ) {
    this.#table = table;
    this.#checkpointer = checkpointer;
    this.#journal = journal;
    this.onDamage = onDamage;
  }

  onRecord(head: RecordHead, payload: Uint8Array, next: JournalMark): void | Promise<void> {
    this.#apply(head, payload, next.fileId);
    this.#journal.position = next;
    return this.checkpointIfDue();
  }

  checkpointIfDue(): void | Promise<void> {
    if (this.#hasSpace && this.#checkpointer.due) return this.checkpoint().then(() => undefined);
  }

  /** Writes a checkpoint. Returns false if the disk has no space for it. */
  async checkpoint(): Promise<boolean> {
    if (!this.#hasSpace) return false;
    await this.#checkpointer.checkpoint().catch((error: unknown) => {
      // Keep the entries in memory if the disk is full, so that consumers can read them and free the space.
      if (!(error instanceof NoSpaceError)) throw error;
      this.#hasSpace = false;
    });
    return this.#hasSpace;
  }

  /** Returns the target for a file that was put back. Its records neither move the journal's end nor end a limbo. */
  ofEarlierFile(): ReplayTarget {
    return { onRecord: (head, payload) => this.#apply(head, payload, -1), onDamage: this.onDamage };
  }

  #apply(head: RecordHead, payload: Uint8Array, fileId: number): void {
    const { ledgerId } = head;
    if (isEntry(head)) {
      const entry = entryOf(head, payload);
      if (this.#table.admit(entry, true) !== "Ok") return;
      this.#table.added(entry, this.#checkpointer.put(entry), head.kind === RecordKind.RecoveredEntry);
    } else if (head.kind === RecordKind.Fence) this.#table.fence(ledgerId).fenced = "durable";
    else if (head.kind === RecordKind.DeleteLedger) {
      this.#table.delete(ledgerId);
      this.#checkpointer.deleteLedger(ledgerId);
    }
    // Ignore the end of a limbo if entries were lost afterwards. The restored entries or the fence may be missing
    // again.
    else if (head.kind === RecordKind.EndOfLimbo && fileId >= this.#table.limboEndsFrom) this.#table.endLimbo(ledgerId);
  }
}
