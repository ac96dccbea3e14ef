import type { LedgerEntry } from "../../wire/ledger-entry.ts";
import { DeletedLedgers } from "../ledgers/deleted-ledgers.ts";
import { entryOf, RECORD_HEAD_BYTES, readHead, writeEntry } from "../records/entry-record.ts";

/** A ledger of a bookie at one moment. */
export interface LedgerImage {
  readonly entries: ReadonlyMap<number, LedgerEntry>;
  readonly bytes: number;
  readonly fenced: boolean;
  readonly empty: boolean;
  readonly lac: number;
}

/** The content of a bookie at one moment. Any number of bookies can start with it, because it never changes. */
export interface StorageImage {
  readonly ledgers: ReadonlyMap<number, LedgerImage>;
  /** Ids of the ledgers in limbo. */
  readonly lost: ReadonlySet<number>;
  readonly deleted: DeletedLedgers;
}

/** Encodes entries one after another, each with its checksum. */
export function encodeEntries(entries: readonly LedgerEntry[]): Uint8Array {
  const bytes = new Uint8Array(entries.reduce((size, { payload }) => size + RECORD_HEAD_BYTES + payload.length, 0));
  const view = new DataView(bytes.buffer);
  let offset = 0;
  for (const entry of entries) {
    writeEntry(bytes, view, offset, entry);
    offset += RECORD_HEAD_BYTES + entry.payload.length;
  }
  return bytes;
}

/** Decodes the result of `encodeEntries`. The payloads are views of the bytes. Stops at the first damaged entry. */
export function decodeEntries(bytes: Uint8Array): LedgerEntry[] {
  const entries: LedgerEntry[] = [];
  for (let offset = 0; ;) {
    const head = readHead(bytes, offset);
    if (head === undefined) return entries;
    const start = offset + RECORD_HEAD_BYTES;
    offset = start + head.payloadLength;
    entries.push(entryOf(head, bytes.subarray(start, offset)));
  }
}

/** Returns deleted ledgers that were listed before. */
export function restoredLedgers(ids: readonly number[], forgottenUpTo: number): DeletedLedgers {
  const deleted = new DeletedLedgers();
  deleted.forgetUpTo(forgottenUpTo);
  for (const id of ids) deleted.add(id);
  return deleted;
}
