import { type Decoded, decodeMessageIdData, encodeMessageIdData, type MessageIdData } from "./messages.ts";
import { decodeMessage } from "./protobuf-runtime.ts";
import { Writer } from "./protobufjs.ts";

/** The id before the first message of every topic. */
export const EARLIEST: Readonly<MessageIdData> = Object.freeze({ ledgerId: -1, entryId: -1, partition: -1 });
/** The id after the last message of every topic: Java's `Long.MAX_VALUE`, which the codec encodes exactly. */
export const LATEST: Readonly<MessageIdData> = Object.freeze({
  // Keep this field first. Otherwise, V8 would store the ids of all similar objects as floating-point numbers.
  partition: -1,
  ledgerId: 2 ** 63,
  entryId: 2 ** 63,
});

/** Serialises a message id in the format of the official clients (`MessageId.toByteArray`). */
export function serializeMessageId(id: MessageIdData): Uint8Array {
  return encodeMessageIdData(id, Writer.create()).finish();
}

/** Restores a serialised message id. Throws a `ProtocolError` if the bytes are invalid. */
export function deserializeMessageId(bytes: Uint8Array): Decoded<MessageIdData> {
  return decodeMessage(decodeMessageIdData, bytes);
}

/** Compares ids by ledger, entry, partition and batch index. Missing fields count as -1. Negative if `a` is first. */
export function compareMessageIds(a: MessageIdData, b: MessageIdData): number {
  return (
    a.ledgerId - b.ledgerId ||
    a.entryId - b.entryId ||
    (a.partition ?? -1) - (b.partition ?? -1) ||
    (a.batchIndex ?? -1) - (b.batchIndex ?? -1)
  );
}
