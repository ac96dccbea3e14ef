import type { LedgerEntry } from "../../wire/ledger-entry.ts";
import { entryOf, RECORD_HEAD_BYTES, RecordKind } from "../records/entry-record.ts";
import { RecordScanner } from "../records/record-scanner.ts";
import { ENTRY_LOG_HEADER_BYTES, type EntryLog } from "./entry-log.ts";

/** Maximum number of bytes of a log that one batch keeps in memory. */
export const BATCH_BYTES_MAX: number = 8 * 1024 * 1024;

export interface LiveEntriesTarget {
  /** Returns whether the entry at an offset is needed. Default: all entries of the log's ledgers are. */
  needs?(offset: number): boolean;
  /** Called for an entry with a damaged payload. It is copied with its digest, so reads still detect the damage. */
  onDamaged?(ledgerId: number): void;
  write(entries: readonly LedgerEntry[]): Promise<void>;
}

/**
 * Passes the entries of a log's existing ledgers to a target, in batches. If a part of the log is unreadable, stops there
 * and returns its offset.
 */
export async function copyLiveEntries(log: EntryLog, target: LiveEntriesTarget): Promise<number | undefined> {
  const scanner = new RecordScanner(log.file, log.mapOffset ?? log.lengthBytes);
  const entries: LedgerEntry[] = [];
  let batchOffset = 0;
  for (let offset = ENTRY_LOG_HEADER_BYTES; ;) {
    const scanned = await scanner.at(offset);
    if (scanned.kind === "broken") return offset;
    const isBatchComplete = scanned.kind === "end" || offset - batchOffset >= BATCH_BYTES_MAX;
    if (isBatchComplete && entries.length > 0) await target.write(entries.splice(0));
    if (scanned.kind === "end") return undefined;
    const { head } = scanned;
    if (head.kind === RecordKind.Entry && log.ledgers.has(head.ledgerId) && target.needs?.(offset) !== false) {
      if (entries.length === 0) batchOffset = offset;
      if (scanned.kind === "damaged") {
        target.onDamaged?.(head.ledgerId);
        entries.push(entryOf(head, await log.file.read(offset + RECORD_HEAD_BYTES, head.payloadLength)));
      } else entries.push(entryOf(head, scanned.payload));
    }
    offset = scanned.endOffset;
  }
}
