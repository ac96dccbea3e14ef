import {
  type ClientCommand,
  type Command,
  encodeClientCommand,
  encodeCommand,
  encodeMessageMetadata,
  type MessageMetadata,
} from "../gen/pulsar-api.ts";
import { crc32c } from "./crc32c.ts";
import { Writer } from "./protobufjs.ts";

/** Precedes the checksum. */
export const MAGIC_CHECKSUM = 0x0e01;
/** Precedes the broker's entry metadata. */
export const MAGIC_BROKER_ENTRY_METADATA = 0x0e02;

/** Reads a 32-bit number in big-endian order. */
export function readUint32(bytes: Uint8Array, offset: number): number {
  return (
    (((bytes[offset] as number) << 24) |
      ((bytes[offset + 1] as number) << 16) |
      ((bytes[offset + 2] as number) << 8) |
      (bytes[offset + 3] as number)) >>>
    0
  );
}

/** Writes a 32-bit number in big-endian order. */
export function writeUint32(bytes: Uint8Array, offset: number, value: number): void {
  bytes[offset] = value >>> 24;
  bytes[offset + 1] = value >>> 16;
  bytes[offset + 2] = value >>> 8;
  bytes[offset + 3] = value;
}

/**
 * Encodes the head of a frame: `totalSize u32, commandSize u32, BaseCommand`. The caller writes the entry after it
 * (`entrySize` bytes), so that the payload is not copied.
 */
export function encodeFrame(command: Command, entrySize = 0): Uint8Array {
  return finishFrame(encodeCommand(command, Writer.create().fixed32(0).fixed32(0)), entrySize);
}

/** Encodes a frame without an entry. Same as `encodeFrame`, but only for commands that the client sends. */
export function encodeClientFrame(command: ClientCommand): Uint8Array {
  return finishFrame(encodeClientCommand(command, Writer.create().fixed32(0).fixed32(0)), 0);
}

function finishFrame(writer: Writer, entrySize: number): Uint8Array {
  // With `true`, the writer returns its own buffer instead of a copy.
  const frame = writer.finish(true);
  writeUint32(frame, 0, frame.length - 4 + entrySize);
  writeUint32(frame, 4, frame.length - 8);
  return frame;
}

/**
 * Encodes an entry without its payload: `0x0e01, crc32c u32, metadataSize u32, MessageMetadata`. The checksum covers
 * everything after it, including the payload.
 */
export function encodeEntryHead(metadata: MessageMetadata, payload: Uint8Array): Uint8Array {
  const writer = Writer.create().fixed32(0).fixed32(0).uint32(0).uint32(0);
  const head = encodeMessageMetadata(metadata, writer).finish();
  head[0] = MAGIC_CHECKSUM >>> 8;
  head[1] = MAGIC_CHECKSUM & 255;
  writeUint32(head, 6, head.length - 10);
  writeUint32(head, 2, crc32c(payload, 0, payload.length, crc32c(head, 6)));
  return head;
}

/** Encodes an entry and its payload in one buffer. Used by tests, and by brokers for their own entries. */
export function encodeEntry(metadata: MessageMetadata, payload: Uint8Array): Uint8Array {
  const head = encodeEntryHead(metadata, payload);
  const entry = new Uint8Array(head.length + payload.length);
  entry.set(head);
  entry.set(payload, head.length);
  return entry;
}

/**
 * Encodes a frame with an entry, without the payload. It combines `encodeClientFrame` and `encodeEntryHead` in one
 * buffer, so that a sender writes two buffers per frame.
 */
export function encodeMessageFrame(command: ClientCommand, metadata: MessageMetadata, payload: Uint8Array): Uint8Array {
  return withChecksum(writeMessageFrame(Writer.create(), command, metadata, payload).finish(true), payload);
}

/** Fills in the checksum of a frame that `writeMessageFrame` has written. */
export function withChecksum(frame: Uint8Array, payload: Uint8Array): Uint8Array {
  const entry = 8 + readUint32(frame, 4);
  writeUint32(frame, entry + 2, crc32c(payload, 0, payload.length, crc32c(frame, entry + 6)));
  return frame;
}

/** Appends the bytes of `encodeMessageFrame` to a writer, without the value of the checksum. */
export function writeMessageFrame(
  writer: Writer,
  command: ClientCommand,
  metadata: MessageMetadata,
  payload: Uint8Array,
): Writer {
  const start = writer.pos;
  const entry = encodeClientCommand(command, writer.fixed32(0).fixed32(0)).pos;
  const { buf, pos: end } = encodeMessageMetadata(metadata, writer.fixed32(0).fixed32(0).uint32(0).uint32(0));
  writeUint32(buf, start, end - start - 4 + payload.length);
  writeUint32(buf, start + 4, entry - start - 8);
  buf[entry] = MAGIC_CHECKSUM >>> 8;
  buf[entry + 1] = MAGIC_CHECKSUM & 255;
  writeUint32(buf, entry + 6, end - entry - 10);
  return writer;
}
