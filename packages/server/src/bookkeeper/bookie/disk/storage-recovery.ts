import type { Disk } from "@pulsewire/runtime";
import { type Checkpoint, FIRST_CHECKPOINT, readCheckpoint, writeCheckpoint } from "../checkpoint/checkpoint.ts";
import { type CheckpointedJournal, Checkpointer } from "../checkpoint/checkpointer.ts";
import { checkpointDamage, isOutdated, rebuiltCheckpoint, withReturnedLogs } from "../checkpoint/rebuilt-checkpoint.ts";
import { NoSpaceError } from "../disk-space.ts";
import { listEntryLogs } from "../entry-log/entry-log.ts";
import { EntryLogs } from "../entry-log/entry-logs.ts";
import { LocationIndex } from "../entry-log/location-index.ts";
import type { OnLost } from "../entry-log/open-entry-log.ts";
import { Journal } from "../journal/journal.ts";
import {
  isBefore,
  JOURNAL_FOLDER,
  JOURNAL_HEADER_BYTES,
  type JournalMark,
  listJournalFiles,
} from "../journal/journal-file.ts";
import { type ReplayTarget, replayJournal } from "../journal/journal-replay.ts";
import { type LostLedgers, NO_LOST_LEDGERS } from "../ledgers/deleted-ledgers.ts";
import { forgottenUpTo, LedgerTable, lostLedger } from "../ledgers/ledger-table.ts";
import { entryOf, isEntry, type RecordHead, RecordKind } from "../records/entry-record.ts";
import { type Damage, StorageError } from "../storage-error.ts";
import type { BookieSettings } from "../storage-settings.ts";
import type { DiskLedgerStorageOptions } from "./disk-storage-options.ts";
import { EntryReader } from "./entry-reader.ts";
import { StorageHealth } from "./storage-health.ts";
import type { StorageParts } from "./storage-parts.ts";

const MEGABYTE = 1024 * 1024;
const INDEX_DAMAGE: Damage = {
  file: "index",
  fromOffset: 0,
  toOffset: 0,
  ledgerId: undefined,
  detail: "the index is damaged or belongs to another bookie, and is being rebuilt from the entry logs",
  whole: true,
};

/** Restores the state of a storage: reads the checkpoint, rebuilds the index if necessary, and replays the journal. */
export async function recoverStorage(given: DiskLedgerStorageOptions, settings: BookieSettings): Promise<StorageParts> {
  const options = { ...given, ...calledOnce(given.lostLedgers) };
  const index = new LocationIndex(options.index, options.owner);
  let logs: EntryLogs | undefined;
  try {
    const isEmpty = (await checkpointOrDamage(options.disk)) === undefined;
    const checkpoint = await firstOrLastCheckpoint(options, index);
    const table = new LedgerTable();
    table.restore(checkpoint.ledgers);
    table.limboByDefault = checkpoint.limboByDefault;
    table.limboEndsFrom = checkpoint.limboEndsFrom ?? 0;
    const { disk } = options;
    const nextJournal = await nextJournalFile(disk);
    const onLost: OnLost = (damage, ledgerIds) => {
      table.limboEndsFrom = nextJournal;
      if (ledgerIds === undefined) table.entriesLost(undefined);
      else for (const ledgerId of ledgerIds) table.entriesLost(ledgerId);
      options.onDamage?.(damage);
    };
    const isLiving = (ledgerId: number): boolean => table.get(ledgerId) !== undefined;
    logs = await EntryLogs.open(disk, settings, checkpoint.logs, isLiving, onLost);
    return await recover(options, settings, { checkpoint, table, logs, index, nextJournal, isEmpty });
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
  /** The id of the next journal file to create. */
  nextJournal: number;
  /** Whether the disk was empty when the storage was opened. */
  isEmpty: boolean;
}

async function recover(
  options: DiskLedgerStorageOptions,
  settings: BookieSettings,
  { checkpoint, table, logs, index, nextJournal, isEmpty }: Opened,
): Promise<StorageParts> {
  const { disk, clock, end, onHealthChange = () => undefined, onError = () => undefined } = options;
  const onDamage = (damage: Damage): void => {
    table.entriesLost(damage.ledgerId);
    table.limboEndsFrom = nextJournal;
    options.onDamage?.(damage);
  };
  // Report a damaged index without putting ledgers in limbo, because the index can be rebuilt completely.
  const onUnsound = (): void => options.onDamage?.(INDEX_DAMAGE);
  await bringIndexUpToDate(index, logs, checkpoint.sequence, { onDamage, onUnsound }, () => {
    const { limboByDefault, limboEndsFrom } = table;
    return writeCheckpoint(disk, { ...checkpoint, ledgers: table.snapshot(), limboByDefault, limboEndsFrom });
  });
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
    onCheckpoint: (mark) => end?.reached(mark),
  });
  const target = new Replay(table, checkpointer, replayed, onDamage);
  const fileId = await replayJournal(disk, checkpoint.mark, target);
  // Reset the stored end of the journal if the disk was empty. The first checkpoint already lists the lost ledgers.
  if (isEmpty) end?.reset(checkpoint.mark);
  else if (end?.last !== undefined && lacksRecords(replayed.position, end.last)) {
    onDamage(endDamage(replayed.position, end.last));
    // Store the limbo now. Once the journal grows, the next start cannot detect the truncation.
    await checkpointer.storeLimbo();
    end.reset(replayed.position);
  }
  if (table.limboByDefault && options.lostLedgers !== undefined) table.limitLimbo(await options.lostLedgers());
  const health = new StorageHealth(onHealthChange);
  const journal = await Journal.create({
    disk,
    clock,
    settings,
    fileId,
    onFailed: (error) => health.failed("journal", error),
    onResumed: () => {
      checkpointer.resumed();
      health.works("journal");
    },
    onWritten: (mark) => end?.reached(mark),
  });
  checkpointer.attach(journal);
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
  };
}

/** Returns whether the journal ends too early. A replay that finds no record can stay before the header. */
function lacksRecords({ fileId, offset }: JournalMark, last: JournalMark): boolean {
  return isBefore({ fileId, offset: Math.max(offset, JOURNAL_HEADER_BYTES) }, last);
}

function endDamage(found: JournalMark, last: JournalMark): Damage {
  const ends = `it ends at file ${found.fileId}, byte ${found.offset}`;
  const detail = `the journal is truncated: ${ends}, instead of file ${last.fileId}, byte ${last.offset}; earlier records are intact`;
  return { file: JOURNAL_FOLDER, fromOffset: 0, toOffset: 0, ledgerId: undefined, detail, whole: true };
}

async function firstOrLastCheckpoint(options: DiskLedgerStorageOptions, index: LocationIndex): Promise<Checkpoint> {
  const { disk, lostLedgers } = options;
  const known = await index.sequence();
  let read = await checkpointOrDamage(disk);
  if (read !== undefined && "sequence" in read && (await isOutdated(disk, read, known))) {
    read = checkpointDamage("the file is older than the other files");
  }
  if (read !== undefined && "sequence" in read) {
    // Sync the folder before other files are written, because the rename of the checkpoint may not be durable yet.
    await disk.syncFolder("");
    const extended = await withReturnedLogs(disk, read, known);
    if (extended !== undefined) await writeCheckpoint(disk, extended);
    return extended ?? read;
  }
  const before = (await lostLedgers?.()) ?? NO_LOST_LEDGERS;
  const next: Checkpoint =
    read === undefined
      ? { ...FIRST_CHECKPOINT, ledgers: [...forgottenUpTo(before.lastId), ...before.ids.map(lostLedger)] }
      : {
          ...(await rebuiltCheckpoint(disk, known, before)),
          limboEndsFrom: await nextJournalFile(disk),
        };
  if (read !== undefined) options.onDamage?.(read);
  await writeCheckpoint(disk, next);
  return next;
}

async function nextJournalFile(disk: Disk): Promise<number> {
  return ((await listJournalFiles(disk)).at(-1) ?? 0) + 1;
}

/** Returns the checkpoint, the damage if the checkpoint is missing or unreadable, or `undefined` for an empty disk. */
async function checkpointOrDamage(disk: Disk): Promise<Checkpoint | Damage | undefined> {
  try {
    const checkpoint = await readCheckpoint(disk);
    if (checkpoint !== undefined) return checkpoint;
  } catch (error) {
    if (error instanceof StorageError && error.code === "Corrupt") return checkpointDamage("the file is damaged");
    throw error;
  }
  const [journals, logs] = [await listJournalFiles(disk), await listEntryLogs(disk)];
  return journals.length + logs.length > 0 ? checkpointDamage("the file is missing") : undefined;
}

/** Rebuilds the index from the entry logs if it is damaged or does not match the checkpoint. */
async function bringIndexUpToDate(
  index: LocationIndex,
  logs: EntryLogs,
  sequence: number,
  { onDamage, onUnsound }: { onDamage: (damage: Damage) => void; onUnsound: () => void },
  storeDamage: () => Promise<void>,
): Promise<void> {
  const known = await index.sequence();
  // Accept an index that is one checkpoint ahead. A crash between the writes of the index and the checkpoint leaves
  // this state.
  const matches = known === sequence || known === sequence + 1 || (known === -1 && sequence === 0);
  if (matches) {
    if (await index.isSound()) return;
    onUnsound();
  }
  await index.clear();
  let damaged = false;
  const onScanDamage = (damage: Damage): void => {
    damaged = true;
    onDamage(damage);
  };
  for await (const runs of logs.scan(onScanDamage)) await index.write(runs, [], 0);
  // Store the damage before the index is complete, because the logs are not scanned again afterwards.
  if (damaged) await storeDamage();
  await index.write([], [], sequence);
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
  readonly onDamage: (damage: Damage) => void;
  readonly #table: LedgerTable;
  readonly #checkpointer: Checkpointer;
  readonly #journal: ReplayedJournal;
  #hasSpace = true;

  constructor(
    table: LedgerTable,
    checkpointer: Checkpointer,
    journal: ReplayedJournal,
    onDamage: (damage: Damage) => void,
  ) {
    this.#table = table;
    this.#checkpointer = checkpointer;
    this.#journal = journal;
    this.onDamage = onDamage;
  }

  onRecord(head: RecordHead, payload: Uint8Array, next: JournalMark): void | Promise<void> {
    this.#apply(head, payload, next.fileId);
    this.#journal.position = next;
    if (!this.#hasSpace || !this.#checkpointer.due) return;
    return this.#checkpointer.checkpoint().catch((error: unknown) => {
      // Keep the entries in memory if the disk is full, so that consumers can read them and free the space.
      if (!(error instanceof NoSpaceError)) throw error;
      this.#hasSpace = false;
    });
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
