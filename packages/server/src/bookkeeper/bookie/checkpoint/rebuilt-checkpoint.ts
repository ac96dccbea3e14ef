import type { Disk } from "@pulsewire/runtime";
import type { EntryLogSnapshot } from "../entry-log/entry-log.ts";
import { listEntryLogs } from "../entry-log/entry-log.ts";
import { scanEntryLog } from "../entry-log/open-entry-log.ts";
import { listJournalFiles } from "../journal/journal-file.ts";
import type { LostLedgers } from "../ledgers/deleted-ledgers.ts";
import { forgottenUpTo, type LedgerSnapshot, LedgerTable, limboLedger, lostLedger } from "../ledgers/ledger-table.ts";
import type { Damage } from "../storage-error.ts";
import { CHECKPOINT_PATH, type Checkpoint } from "./checkpoint.ts";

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
export async function isOutdated(disk: Disk, { sequence, mark, logs }: Checkpoint, known: number): Promise<boolean> {
  if (known <= sequence) return false;
  const [firstJournal = 0] = await listJournalFiles(disk);
  const logIds = new Set(await listEntryLogs(disk));
  return firstJournal > mark.fileId || logs.some(({ logId }) => !logIds.has(logId));
}

/**
 * Adds the unlisted logs that have entries of ledgers in limbo, because an operator may have put a missing file back.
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
  const listed = new Set(checkpoint.logs.map(({ logId }) => logId));
  const returned: EntryLogSnapshot[] = [];
  for (const logId of await listEntryLogs(disk)) {
    const scanned = listed.has(logId) ? undefined : await scanEntryLog(disk, logId);
    if (scanned !== undefined && limboIds.some((id) => scanned.ledgers.has(id))) returned.push(scanned.snapshot);
  }
  if (returned.length === 0) return undefined;
  return { ...checkpoint, sequence: known + BEYOND_THE_INDEX, logs: [...returned, ...checkpoint.logs] };
}

export function checkpointDamage(reason: string): Damage {
  const detail = `${reason}; the entry logs and the journal are not affected`;
  return { file: CHECKPOINT_PATH, fromOffset: 0, toOffset: 0, ledgerId: undefined, detail, whole: true };
}
