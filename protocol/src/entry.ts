import { crc32c } from "./crc32c.ts";
import { MAGIC_BROKER_ENTRY_METADATA, MAGIC_CHECKSUM, readUint32 } from "./frame-encoder.ts";
import {
  type BrokerEntryMetadata,
  type Decoded,
  decodeBrokerEntryMetadata,
  decodeMessageMetadata,
  type MessageMetadata,
} from "./messages.ts";
import { endOf } from "./protobuf-runtime.ts";
import { Reader } from "./protobufjs.ts";
import { ProtocolError } from "./protocol-error.ts";
import { RecallingReader } from "./recalling-reader.ts";

/** A decoded entry. `payload` is a view of the entry's bytes. */
export interface ParsedEntry {
  metadata: Decoded<MessageMetadata>;
  payload: Uint8Array;
  brokerEntryMetadata: BrokerEntryMetadata | undefined;
}

const uint16 = (b: Uint8Array, o: number): number => ((b[o] as number) << 8) | (b[o + 1] as number);

function hasMagic(entry: Uint8Array, offset: number, magic: number): boolean {
  return entry.length >= offset + 6 && uint16(entry, offset) === magic;
}

/** Returns the offset of the checksum, which follows the broker's entry metadata if present. */
export function checksumOffset(entry: Uint8Array): number {
  return hasMagic(entry, 0, MAGIC_BROKER_ENTRY_METADATA) ? 6 + readUint32(entry, 2) : 0;
}

/** Returns whether the checksum of an entry is correct or missing. */
export function verifyChecksum(entry: Uint8Array): boolean {
  const offset = checksumOffset(entry);
  if (!hasMagic(entry, offset, MAGIC_CHECKSUM)) return true;
  return readUint32(entry, offset + 2) === crc32c(entry, offset + 6);
}

/**
 * Decodes an entry without verifying its checksum. Throws a `ProtocolError` if it is invalid.
 * @param recent The same array for consecutive entries, so that they can share their strings.
 */
export function parseEntry(entry: Uint8Array, recent?: string[]): ParsedEntry {
  const offset = checksumOffset(entry);
  const reader = readerOf(entry, recent);
  try {
    let brokerEntryMetadata: BrokerEntryMetadata | undefined;
    if (offset > 0) {
      reader.pos = 6;
      brokerEntryMetadata = decodeBrokerEntryMetadata(reader, offset - 6);
    }
    const metadata = readMetadata(entry, reader);
    return { metadata, payload: entry.subarray(reader.pos), brokerEntryMetadata };
  } catch (error) {
    throw ProtocolError.from(error);
  }
}

/** Decodes only the metadata of an entry, as `parseEntry` does. */
export function parseMetadata(entry: Uint8Array, recent?: string[]): Decoded<MessageMetadata> {
  try {
    return readMetadata(entry, readerOf(entry, recent));
  } catch (error) {
    throw ProtocolError.from(error);
  }
}

function readerOf(entry: Uint8Array, recent: string[] | undefined): Reader {
  return recent === undefined ? Reader.create(entry) : new RecallingReader(entry, recent);
}

/** Reads the metadata. The reader is then at the payload. */
function readMetadata(entry: Uint8Array, reader: Reader): Decoded<MessageMetadata> {
  const end = seekMetadata(entry, reader);
  return decodeMessageMetadata(reader, end - reader.pos);
}

/** Moves a reader of the entry to its metadata, and returns where that ends. Throws a `ProtocolError` if it is cut off. */
export function seekMetadata(entry: Uint8Array, reader: Reader): number {
  const checksumAt = checksumOffset(entry);
  const offset = hasMagic(entry, checksumAt, MAGIC_CHECKSUM) ? checksumAt + 6 : checksumAt;
  if (entry.length < offset + 4) throw new ProtocolError("Truncated", "the entry has no metadata");
  reader.pos = offset + 4;
  return endOf(reader, readUint32(entry, offset));
}
