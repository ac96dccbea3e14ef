import type { Disk } from "@pulsewire/runtime";
import {
  appendId,
  type EntryRange,
  type EntryRanges,
  includesId,
  unionOf,
  within,
  without,
} from "../../wire/entry-ranges.ts";
import type { LedgerEntry } from "../../wire/ledger-entry.ts";
import type { EntriesByLedger } from "../checkpoint/checkpoint.ts";
import { ENTRY_LOG_HEADER_BYTES, entryLogPath, listEntryLogs } from "../entry-log/entry-log.ts";
import { JOURNAL_HEADER_BYTES, journalPath, listJournalFiles } from "../journal/journal-file.ts";
import { entryOf, isEntry } from "../records/entry-record.ts";
import { RecordScanner } from "../records/record-scanner.ts";
import type { StorageParts } from "./storage-parts.ts";
import { readStoredEntries, type StoredEntries, unreadableOf } from "./stored-entries.ts";

/** The entries of a ledger before a salvage, and those that it has added. */
export interface SalvagedEntries extends StoredEntries {
  readonly restored: EntryRanges;
}

export interface SalvageOptions extends Pick<StorageParts, "table" | "index" | "logs" | "checkpointer"> {
  readonly disk: Disk;
  /** Makes room in the write cache if it is full. */
  readonly checkpointIfDue: () => void | Promise<void>;
  /** Called with the fraction of the stored entries that has been read. */
  readonly onProgress: ((fraction: number) => void) | undefined;
}

/**
 * Reads every entry, and searches all files for those that are unreadable or may be lost. The journal can still have them
 * before the checkpoint's position, and an entry log at a place that neither the index nor the checkpoint knows. Adds them
 * to the write cache, so the files must stay until the next checkpoint. Returns the result by ledger id.
 */
export async function salvageEntries(options: SalvageOptions): Promise<Map<number, SalvagedEntries>> {
  const { disk, table, checkpointer } = options;
  const stored = await readStoredEntries(options, options.onProgress);
  const ledgers = new Map<number, SalvagedEntries & { unreadable: EntryRanges }>();
  for (const [id, found] of stored) ledgers.set(id, { ...found, unreadable: unreadableOf(found), restored: [] });
  if (!table.hasLimbo && [...ledgers.values()].every(({ unreadable }) => unreadable.length === 0)) return ledgers;
  const files = [
    ...(await listJournalFiles(disk)).map((id) => ({ path: journalPath(id), offset: JOURNAL_HEADER_BYTES })),
    ...(await listEntryLogs(disk)).map((id) => ({ path: entryLogPath(id), offset: ENTRY_LOG_HEADER_BYTES })),
  ];
  for (const { path, offset } of files) {
    const added = new Map<number, EntryRange[]>();
    for await (const entry of intactEntriesOf(disk, path, offset)) {
      const { ledgerId, entryId } = entry;
      const ledger = ledgers.get(ledgerId);
      if (ledger === undefined || includesId(ledger.intact, entryId) || includesId(ledger.restored, entryId)) continue;
      const isCounted = includesId(ledger.unreadable, entryId);
      if (!isCounted && !table.isInLimbo(ledgerId)) continue;
      // The payload is a view of a larger block, which the cache would otherwise keep in memory.
      const growthBytes = checkpointer.put({ ...entry, payload: new Uint8Array(entry.payload) });
      table.added(entry, isCounted ? 0 : growthBytes, true);
      appendId(added.getOrInsert(ledgerId, []), entryId);
      await options.checkpointIfDue();
    }
    for (const [id, ledger] of ledgers) {
      const ids = added.get(id);
      if (ids !== undefined) ledgers.set(id, { ...ledger, restored: unionOf([...ledger.restored, ...ids]) });
    }
  }
  return ledgers;
}

/** Returns whether an unreadable entry of a log has been restored. */
export function hasRestored(logId: number, ledgers: ReadonlyMap<number, SalvagedEntries>): boolean {
  return [...ledgers.values()].some(
    ({ unreadableByLog, restored }) => within(unreadableByLog.get(logId) ?? [], restored).length > 0,
  );
}

/** Returns whether the entries that a log has lost, and all others that the index lists in it, can be read again. */
export function isReplaced(
  logId: number,
  lost: EntriesByLedger,
  ledgers: ReadonlyMap<number, SalvagedEntries>,
): boolean {
  const lostIds = new Map(lost);
  return [...ledgers].every(([ledgerId, { intact, unreadableByLog, restored }]) => {
    const needed = unionOf([...(lostIds.get(ledgerId) ?? []), ...(unreadableByLog.get(logId) ?? [])]);
    return without(without(needed, intact), restored).length === 0;
  });
}

async function* intactEntriesOf(disk: Disk, path: string, fromOffset: number): AsyncGenerator<LedgerEntry> {
  // A checkpoint during the salvage can have deleted a log without live entries, and opening it would create it.
  const [folder = "", name = ""] = path.split("/");
  if (!(await disk.list(folder)).includes(name)) return;
  const file = await disk.open(path);
  try {
    const { sizeBytes } = file;
    const scanner = new RecordScanner(file);
    for (let offset = fromOffset; offset < sizeBytes;) {
      const scanned = await scanner.at(offset);
      if (scanned.kind === "record" && isEntry(scanned.head)) yield entryOf(scanned.head, scanned.payload);
      offset = "endOffset" in scanned ? scanned.endOffset : await scanner.after(offset, sizeBytes);
    }
  } finally {
    await file.close();
  }
}
