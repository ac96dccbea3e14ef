import type { Disk } from "@pulsewire/runtime";
import type { EntryLogSnapshot } from "../entry-log/entry-log.ts";
import { entryLogPath, listEntryLogs } from "../entry-log/entry-log.ts";
import { scanEntryLog } from "../entry-log/open-entry-log.ts";
import { fileBytesOf } from "../file-size.ts";
import { listJournalFiles } from "../journal/journal-file.ts";
import type { LostLedgers } from "../ledgers/deleted-ledgers.ts";
import { forgottenUpTo, type LedgerSnapshot, LedgerTable, limboLedger, lostLedger } from "../ledgers/ledger-table.ts";
import type { Checkpoint } from "./checkpoint.ts";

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
 */
export async function rebuiltCheckpoint(disk: Disk, known: number, before: LostLedgers): Promise<Checkpoint> {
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
  const found = Array.from(ledgers, ([id, { lac, bytes }]): LedgerSnapshot => limboLedger(id, lac, bytes));
  const [firstJournal = 1] = await listJournalFiles(disk);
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
  };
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
  const lacksFiles = firstJournal > mark.fileId || logs.some(({ logId }) => !logIds.has(logId));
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
  const returned = await returnedLogs(disk, checkpoint);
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

/** Returns the awaited logs that have their full length again. */
export async function returnedLogs(disk: Disk, { awaited }: Checkpoint): Promise<EntryLogSnapshot[]> {
  const returned: EntryLogSnapshot[] = [];
  for (const log of awaited?.logs ?? []) {
    const isThere = (await listEntryLogs(disk)).includes(log.logId);
    if (isThere && (await fileBytesOf(disk, entryLogPath(log.logId))) >= log.lengthBytes) returned.push(log);
  }
  return returned;
}
