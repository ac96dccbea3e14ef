import { checksumOffset } from "./entry.ts";
import { MAGIC_BROKER_ENTRY_METADATA, writeUint32 } from "./frame-encoder.ts";
import { type BrokerEntryMetadata, decodeBrokerEntryMetadata, encodeBrokerEntryMetadata } from "./messages.ts";
import { Reader, Writer } from "./protobufjs.ts";
import { ProtocolError } from "./protocol-error.ts";

/** Size of the magic number and of the length before the metadata. */
const HEAD_BYTES = 6;

/** Returns a copy of an entry that starts with this metadata of a broker. Replaces earlier metadata of a broker. */
export function withBrokerEntryMetadata(entry: Uint8Array, metadata: BrokerEntryMetadata): Uint8Array {
  const encoded = encodeBrokerEntryMetadata(metadata, Writer.create()).finish();
  const rest = withoutBrokerEntryMetadata(entry);
  const all = new Uint8Array(HEAD_BYTES + encoded.length + rest.length);
  all[0] = MAGIC_BROKER_ENTRY_METADATA >>> 8;
  all[1] = MAGIC_BROKER_ENTRY_METADATA & 255;
  writeUint32(all, 2, encoded.length);
  all.set(encoded, HEAD_BYTES);
  all.set(rest, HEAD_BYTES + encoded.length);
  return all;
}

/** Returns an entry as its producer sent it. Does not copy the bytes. */
export function withoutBrokerEntryMetadata(entry: Uint8Array): Uint8Array {
  const offset = checksumOffset(entry);
  return offset === 0 ? entry : entry.subarray(offset);
}

/** Returns what a broker has added to an entry, or undefined. Throws a `ProtocolError` if it is invalid. */
export function parseBrokerEntryMetadata(entry: Uint8Array): BrokerEntryMetadata | undefined {
  const end = checksumOffset(entry);
  if (end === 0) return undefined;
  try {
    return decodeBrokerEntryMetadata(Reader.create(entry.subarray(HEAD_BYTES)), end - HEAD_BYTES);
  } catch (error) {
    throw ProtocolError.from(error);
  }
}
