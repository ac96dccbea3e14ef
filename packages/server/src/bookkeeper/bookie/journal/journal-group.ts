import { crc32c } from "@pulsewire/protocol";
import type { LedgerEntry } from "../../wire/ledger-entry.ts";
import { encodeRecord, RECORD_HEAD_BYTES, RecordKind, writeEntry, writeHead } from "../records/entry-record.ts";

/** Receives a notification when its records are durable or cannot be written. */
export interface JournalWaiter {
  onDurable(): void;
  onFailed(error: unknown): void;
}

const NO_BYTES = new Uint8Array(0);

/** Records that are written and synced together. Entries are not copied until the group is encoded. */
export class JournalGroup {
  readonly waiters: JournalWaiter[] = [];
  /** Entries of writers, and other records in their encoded form. */
  readonly #records: (LedgerEntry | Uint8Array)[] = [];
  #length = RECORD_HEAD_BYTES;

  get lengthBytes(): number {
    return this.#length;
  }

  get hasRecords(): boolean {
    return this.#records.length > 0;
  }

  get idle(): boolean {
    return !this.hasRecords && this.waiters.length === 0;
  }

  addEntry(entry: LedgerEntry, recovery: boolean): void {
    const length = RECORD_HEAD_BYTES + entry.payload.length;
    this.#length += length;
    if (recovery) {
      const record = new Uint8Array(length);
      writeEntry(record, new DataView(record.buffer), 0, entry, RecordKind.RecoveredEntry);
      this.#records.push(record);
    } else this.#records.push(entry);
  }

  addRecord(kind: RecordKind, ledgerId: number): void {
    const record = encodeRecord(kind, ledgerId, -1, NO_BYTES);
    this.#length += record.length;
    this.#records.push(record);
  }

  /** Returns the bytes to write at an offset of a file, as a view of `buffer`, which must have `lengthBytes`. */
  encode(buffer: ArrayBuffer, fileId: number, offset: number): Uint8Array {
    const [bytes, view] = [new Uint8Array(buffer, 0, this.#length), new DataView(buffer)];
    const head = { kind: RecordKind.Group, payloadLength: 0, digest: crc32c(NO_BYTES), lac: -1, lengthBytes: 0 };
    writeHead(bytes, view, 0, { ...head, ledgerId: fileId, entryId: offset });
    let at = RECORD_HEAD_BYTES;
    for (const record of this.#records) {
      if ("payload" in record) {
        writeEntry(bytes, view, at, record);
        at += RECORD_HEAD_BYTES + record.payload.length;
      } else {
        bytes.set(record, at);
        at += record.length;
      }
    }
    return bytes;
  }
}
