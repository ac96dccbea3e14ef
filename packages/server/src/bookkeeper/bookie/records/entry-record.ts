import { crc32c } from "@pulsewire/protocol";
import { EntryDigest, type LedgerEntry } from "../../wire/ledger-entry.ts";

/** The kinds of records in journals and entry logs. */
export const RecordKind = {
  Entry: 1,
  Fence: 2,
  DeleteLedger: 3,
  /**
   * Starts a group in the journal. Contains the group's file id, offset and origin. Shows that all earlier records were
   * synced.
   */
  Group: 4,
  /** Ends an entry log. Contains the total size of each ledger's records. */
  LedgerMap: 5,
  /** Ends the limbo of a ledger, because its lost entries have been restored. */
  EndOfLimbo: 6,
  /** An entry that was sent by a recovery. Used only in the journal. */
  RecoveredEntry: 7,
} as const;
export type RecordKind = (typeof RecordKind)[keyof typeof RecordKind];

/**
 * Size of a record's head, which precedes the payload. Its fields are in big-endian order:
 * - u32: magic, kind, payload length, payload digest
 * - f64: ledger id, entry id, LAC, ledger length
 * - u32: CRC-32C of the fields above
 */
export const RECORD_HEAD_BYTES = 52;
const CRC_AT = 48;
const MAGIC = 0x50_57_52_45;
const MAGIC_FIRST_BYTE = 0x50;

export interface RecordHead {
  kind: RecordKind;
  payloadLength: number;
  digest: number;
  ledgerId: number;
  entryId: number;
  lac: number;
  lengthBytes: number;
}

/** Writes the head of a record. The payload must be written at `offset + RECORD_HEAD_BYTES`. */
export function writeHead(bytes: Uint8Array, view: DataView, offset: number, head: RecordHead): void {
  view.setUint32(offset, MAGIC);
  view.setUint32(offset + 4, head.kind);
  view.setUint32(offset + 8, head.payloadLength);
  view.setUint32(offset + 12, head.digest);
  view.setFloat64(offset + 16, head.ledgerId);
  view.setFloat64(offset + 24, head.entryId);
  view.setFloat64(offset + 32, head.lac);
  view.setFloat64(offset + 40, head.lengthBytes);
  view.setUint32(offset + CRC_AT, crc32c(bytes, offset, offset + CRC_AT));
}

/**
 * Writes an entry with its payload. Copies the entry's existing digest, so that it does not have to be computed again.
 */
export function writeEntry(
  bytes: Uint8Array,
  view: DataView,
  offset: number,
  entry: LedgerEntry,
  kind: RecordKind = RecordKind.Entry,
): void {
  const { payload } = entry;
  view.setUint32(offset, MAGIC);
  view.setUint32(offset + 4, kind);
  view.setUint32(offset + 8, payload.length);
  view.setUint32(offset + 12, entry.crc32c);
  view.setFloat64(offset + 16, entry.ledgerId);
  view.setFloat64(offset + 24, entry.entryId);
  view.setFloat64(offset + 32, entry.lac);
  view.setFloat64(offset + 40, entry.lengthBytes);
  view.setUint32(offset + CRC_AT, crc32c(bytes, offset, offset + CRC_AT));
  bytes.set(payload, offset + RECORD_HEAD_BYTES);
}

/** Encodes a record that is not an entry. */
export function encodeRecord(kind: RecordKind, ledgerId: number, entryId: number, payload: Uint8Array): Uint8Array {
  const bytes = new Uint8Array(RECORD_HEAD_BYTES + payload.length);
  const view = new DataView(bytes.buffer);
  const digest = crc32c(payload);
  writeHead(bytes, view, 0, {
    kind,
    payloadLength: payload.length,
    digest,
    ledgerId,
    entryId,
    lac: -1,
    lengthBytes: 0,
  });
  bytes.set(payload, RECORD_HEAD_BYTES);
  return bytes;
}

/** Reads the head of a record. Returns `undefined` if the offset has no intact head. */
export function readHead(bytes: Uint8Array, offset: number): RecordHead | undefined {
  if (offset + RECORD_HEAD_BYTES > bytes.length || bytes[offset] !== MAGIC_FIRST_BYTE) return undefined;
  const view = new DataView(bytes.buffer, bytes.byteOffset + offset, RECORD_HEAD_BYTES);
  if (view.getUint32(0) !== MAGIC || view.getUint32(CRC_AT) !== crc32c(bytes, offset, offset + CRC_AT))
    return undefined;
  return {
    kind: view.getUint32(4) as RecordKind,
    payloadLength: view.getUint32(8),
    digest: view.getUint32(12),
    ledgerId: view.getFloat64(16),
    entryId: view.getFloat64(24),
    lac: view.getFloat64(32),
    lengthBytes: view.getFloat64(40),
  };
}

/**
 * Returns where the records continue after a damaged head at the start of `bytes`, or their length if no record follows.
 * Trusts the length in the damaged head if it leads to a record, because a payload can contain bytes that look like one.
 */
export function offsetAfterDamage(bytes: Uint8Array): number {
  if (bytes.length < RECORD_HEAD_BYTES) return bytes.length;
  const stated = RECORD_HEAD_BYTES + new DataView(bytes.buffer, bytes.byteOffset).getUint32(8);
  if (stated === bytes.length || readHead(bytes, stated) !== undefined) return stated;
  for (let at = RECORD_HEAD_BYTES; at < bytes.length; at++) if (readHead(bytes, at) !== undefined) return at;
  return bytes.length;
}

export function isEntry({ kind }: RecordHead): boolean {
  return kind === RecordKind.Entry || kind === RecordKind.RecoveredEntry;
}

const digest = new EntryDigest();

/** Returns whether a payload matches the digest in its head. */
export function payloadMatches(head: RecordHead, payload: Uint8Array): boolean {
  if (!isEntry(head)) return crc32c(payload) === head.digest;
  return digest.of(head.ledgerId, head.entryId, head.lac, head.lengthBytes, payload) === head.digest;
}

export function entryOf(head: RecordHead, payload: Uint8Array): LedgerEntry {
  const { ledgerId, entryId, lac, lengthBytes } = head;
  return { ledgerId, entryId, lac, lengthBytes, crc32c: head.digest, payload };
}
