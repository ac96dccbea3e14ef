import type { LedgerEntry } from "../../wire/ledger-entry.ts";
import type { LedgerTable } from "../ledgers/ledger-table.ts";
import { type BookieSettings, slackBytesOf } from "../storage-settings.ts";
import { type EntryLog, liveShareOf } from "./entry-log.ts";
import type { EntryLogs } from "./entry-logs.ts";
import { BATCH_BYTES_MAX, copyLiveEntries } from "./live-entries.ts";
import type { LocationIndex } from "./location-index.ts";
import type { Run } from "./run.ts";

export interface CompactionParts {
  logs: EntryLogs;
  index: LocationIndex;
  table: LedgerTable;
  settings: BookieSettings;
}

/** Returns whether a log is closed and too small for a file of its own. Each failed write can leave such a log. */
export function isRemnant(log: EntryLog, { logs, settings }: CompactionParts): boolean {
  return !logs.isCurrent(log) && log.lengthBytes < slackBytesOf(settings);
}

/** Returns the closed logs that are worth rewriting, starting with the lowest fraction of live entries. */
export function compactionCandidates(parts: CompactionParts, threshold: number): EntryLog[] {
  return Array.from(parts.logs.all(), (log) => ({ log, share: liveShareOf(log) }))
    .filter(({ log }) => !parts.logs.isCurrent(log) && log.isDamaged !== true)
    .filter(({ log, share }) => share < threshold || isRemnant(log, parts))
    .sort((a, b) => a.share - b.share)
    .map(({ log }) => log);
}

/**
 * Appends the live entries of a log to the current log, and returns their old and new runs. Rejects if the log is damaged,
 * and marks it, because its unreadable entries would otherwise be deleted.
 */
export async function copyLog(
  log: EntryLog,
  { logs, index, table }: CompactionParts,
): Promise<{ originals: Run[]; copies: Run[] }> {
  const originals = await runsIn(log, index);
  const copies: Run[] = [];
  if (log.ledgers.size === 0) return { originals, copies };
  try {
    const brokenOffset = await copyLiveEntries(log, {
      // Entries outside the runs of the index are duplicates that a failed checkpoint or compaction has left.
      needs: coverageOf(originals),
      onDamaged: (ledgerId) => {
        // Reporting the loss for a deleted ledger would create it again.
        if (table.get(ledgerId) !== undefined) table.entriesLost(ledgerId);
      },
      write: async (entries) => {
        for (const run of await logs.write(entries)) copies.push(run);
      },
    });
    if (brokenOffset === undefined) return { originals, copies };
    log.isDamaged = true;
    throw new Error(`cannot compact entry log ${log.logId}: the log is damaged at byte ${brokenOffset}`);
  } catch (error) {
    logs.discard(copies);
    throw error;
  }
}

/** Same as `copyLog` for a damaged log. Leaves out the entries that cannot be read. */
export async function salvageLog(log: EntryLog, { logs, index }: CompactionParts): ReturnType<typeof copyLog> {
  const originals = await runsIn(log, index);
  const copies: Run[] = [];
  const entries: LedgerEntry[] = [];
  let bytes = 0;
  for (const run of originals) {
    for (const entry of (await logs.read(run))?.entries ?? []) if (entry !== undefined) entries.push(entry);
    bytes += run.lengthBytes;
    if (bytes < BATCH_BYTES_MAX && run !== originals.at(-1)) continue;
    for (const copy of await logs.write(entries.splice(0))) copies.push(copy);
    bytes = 0;
  }
  return { originals, copies };
}

async function runsIn(log: EntryLog, index: LocationIndex): Promise<Run[]> {
  const runs: Run[] = [];
  for (const ledgerId of log.ledgers.keys()) {
    for await (const run of index.runsOf(ledgerId)) if (run.logId === log.logId) runs.push(run);
  }
  return runs;
}

/** Returns a function that tells whether one of the runs contains an offset. The offsets of its calls must ascend. */
function coverageOf(runs: readonly Run[]): (offset: number) => boolean {
  const ahead = [...runs].sort((a, b) => b.offset - a.offset);
  return (offset) => {
    for (let run = ahead.at(-1); run !== undefined; run = ahead.at(-1)) {
      if (offset < run.offset + run.lengthBytes) return offset >= run.offset;
      ahead.pop();
    }
    return false;
  };
}
