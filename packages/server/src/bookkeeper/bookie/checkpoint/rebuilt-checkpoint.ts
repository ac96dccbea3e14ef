import type { Disk } from "@pulsewire/runtime";
import type { EntryLogSnapshot } from "../entry-log/entry-log.ts";
import { entryLogPath, listEntryLogs } from "../entry-log/entry-log.ts";
import { scanEntryLog } from "../entry-log/open-entry-log.ts";
import { fileBytesOf } from "../file-size.ts";
import { JOURNAL_HEADER_BYTES, listJournalFiles } from "../journal/journal-file.ts";
import type { LostLedgers } from "../ledgers/deleted-ledgers.ts";
import {
  forgottenUpTo,
  type LedgerSnapshot,
  type LedgerState,
  LedgerTable,
  limboLedger,
  lostLedger,
} from "../ledgers/ledger-table.ts";
import type { AwaitedFiles, Checkpoint } from "./checkpoint.ts";

/**
 * Added to the index's sequence to get the sequence of the new checkpoint. The index then does not match the checkpoint
 * and is rebuilt.
 */
const BEYOND_THE_INDEX = 2;

/**
 * Creates a checkpoint to replace a missing or damaged one. It lists all entry logs and starts the replay at the
 * beginning of the journal. All ledgers are in limbo, because the old checkpoint may have contained fences, deletions
 * and earlier losses.
 * @param known The sequence of the last checkpoint that the index contains.
 * @param before The ledgers that this bookie stores according to the metadata.
 * @param outdated The checkpoint to replace, if it is intact but lacks files.
 */
export async function rebuiltCheckpoint(
  disk: Disk,
  known: number,
  before: LostLedgers,
  outdated?: Checkpoint,
): Promise<Checkpoint> {
  const logs: EntryLogSnapshot[] = [];
  const ledgers = new Map<number, { lac: number; bytes: number }>();
  for (const logId of await listEntryLogs(disk)) {
    const scanned = await scanEntryLog(disk, logId);
    if (scanned === undefined) continue;
    logs.push(scanned.snapshot);
    for (const [ledgerId, { lac, bytes }] of scanned.ledgers) {
      const before = ledgers.get(ledgerId) ?? { lac: -1, bytes: 0 };
      ledgers.set(ledgerId, { lac: Math.max(lac, before.lac), bytes: before.bytes + bytes });
    }
  }
  // A ledger must not count as empty if its only log comes back.
  const earlier = new LedgerTable();
  earlier.restore(outdated?.ledgers ?? []);
  for (const id of earlier.ids()) {
    const { empty, lac, bytes } = earlier.get(id) as LedgerState;
    if (!empty && !ledgers.has(id)) ledgers.set(id, { lac, bytes });
  }
  const found = Array.from(ledgers, ([id, { lac, bytes }]): LedgerSnapshot => limboLedger(id, lac, bytes));
  const [firstJournal = outdated?.mark.fileId ?? 1] = await listJournalFiles(disk);
  return {
    sequence: known + BEYOND_THE_INDEX,
    mark: { fileId: firstJournal, offset: 0 },
    logs,
    ledgers: [
      ...forgottenUpTo(before.lastId),
      ...found,
      ...before.ids.filter((id) => !ledgers.has(id)).map(lostLedger),
    ],
    limboByDefault: true,
    awaited: outdated && (await lackedBy(disk, outdated, firstJournal, earlier)),
  };
}

/** Returns the files that a checkpoint lacks. After a crash during the next one, they can have been deleted by accident. */
async function lackedBy(
  disk: Disk,
  checkpoint: Checkpoint,
  firstJournal: number,
  table: LedgerTable,
): Promise<AwaitedFiles> {
  const { mark, logs, limboByDefault } = checkpoint;
  const journals = Array.from({ length: Math.max(0, firstJournal - mark.fileId) }, (_, i) => {
    const offset = Math.max(i === 0 ? mark.offset : 0, JOURNAL_HEADER_BYTES);
    return { fileId: mark.fileId + i, offset, durableEnd: offset, mayBeTorn: false };
  });
  const complete = await completeLogs(disk, logs);
  return { journals, logs: logs.filter((log) => !complete.includes(log)), isAll: !limboByDefault && !table.hasLimbo };
}

/**
 * Returns whether a later checkpoint has deleted files that this one needs. Opening it would discard all later entries.
 * @param known The sequence of the last checkpoint that the index contains.
 */
export async function isOutdated(
  disk: Disk,
  { sequence, mark, logs, awaited }: Checkpoint,
  known: number,
): Promise<boolean> {
  const [firstJournal = 0] = await listJournalFiles(disk);
  const logIds = new Set(await listEntryLogs(disk));
  // A salvage that is interrupted between the index and the checkpoint still lists the log that it has found missing.
  const salvagedIds = known === sequence + 1 ? (awaited?.lostEntries?.map(([logId]) => logId) ?? []) : [];
  const lacksLog = logs.some(({ logId }) => !logIds.has(logId) && !salvagedIds.includes(logId));
  const lacksFiles = firstJournal > mark.fileId || lacksLog;
  if (!lacksFiles || known > sequence) return lacksFiles;
  if (awaited !== undefined) return false;
  // The index can be as old as the checkpoint, as in the copy of a running bookie. The logs then show the later one.
  for (const logId of logIds) {
    const listedBytes = logs.find((log) => log.logId === logId)?.lengthBytes ?? 0;
    if ((await fileBytesOf(disk, entryLogPath(logId))) > listedBytes) return true;
  }
  return false;
}

/**
 * Adds the logs that an operator has put back: awaited ones, and unlisted ones that have entries of ledgers in limbo.
 * Returns `undefined` if there are none.
 * @param known The sequence of the last checkpoint that the index contains.
 */
export async function withReturnedLogs(
  disk: Disk,
  checkpoint: Checkpoint,
  known: number,
): Promise<Checkpoint | undefined> {
  const table = new LedgerTable();
  table.restore(checkpoint.ledgers);
  const limboIds = [...table.limboIds()];
  if (limboIds.length === 0) return undefined;
  const returned = await completeLogs(disk, checkpoint.awaited?.logs);
  const others = checkpoint.logs.filter(({ logId }) => !returned.some((log) => log.logId === logId));
  const listed = new Set([...returned, ...others].map(({ logId }) => logId));
  for (const logId of await listEntryLogs(disk)) {
    const scanned = listed.has(logId) ? undefined : await scanEntryLog(disk, logId);
    if (scanned !== undefined && limboIds.some((id) => scanned.ledgers.has(id))) returned.push(scanned.snapshot);
  }
  if (returned.length === 0) return undefined;
  return {
    ...checkpoint,
    sequence: Math.max(known, checkpoint.sequence) + BEYOND_THE_INDEX,
    logs: [...returned, ...others],
  };
}

/** Returns those of some logs whose files have their full length. */
export async function completeLogs(disk: Disk, logs: readonly EntryLogSnapshot[] = []): Promise<EntryLogSnapshot[]> {
  const complete: EntryLogSnapshot[] = [];
  const ids = logs.length === 0 ? [] : await listEntryLogs(disk);
  for (const log of logs) {
    if (ids.includes(log.logId) && (await fileBytesOf(disk, entryLogPath(log.logId))) >= log.lengthBytes)
      complete.push(log);
  }
  return complete;
}
