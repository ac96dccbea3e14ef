import {
  type Bits64,
  CommandAckValidationError,
  type CommandMessage,
  CompressionType,
  isBatchSize,
  type ParsedEntry,
  parseEntry,
  verifyChecksum,
} from "@pulsewire/protocol";
import { type Codec, CodecUnavailableError, type CompressionName, isThenable } from "@pulsewire/runtime";
import type { ChunkPlace } from "../../../messages/message-id.ts";
import { hasBit } from "./ack-set.ts";
import { BatchReader } from "./batch-reader.ts";
import { type EntryContext, labelBytesOf, type MessageOwner, ReceivedMessage } from "./received-message.ts";
import type { ValueReader } from "./value-reader.ts";

interface BrokenEntryOptions extends ErrorOptions {
  readonly chunks?: readonly ChunkPlace[] | undefined;
  readonly permits?: number;
  readonly miscounted?: number;
}

/** Thrown when an entry cannot be read. */
export class BrokenEntryError extends Error {
  /** The reason reported to the broker. `undefined` if other clients may be able to read the entry. */
  readonly reason: CommandAckValidationError | undefined;
  /** The positions of all chunks if the entry belongs to a chunked message, which is unreadable as a whole. */
  readonly chunks: readonly ChunkPlace[] | undefined;
  /** The number of permits that the broker deducted for the entry. */
  readonly permits: number;
  /** Maximum difference between the permit counts of the broker and the client, in messages. */
  readonly miscounted: number;

  constructor(reason: CommandAckValidationError | undefined, detail: string, options: BrokenEntryOptions = {}) {
    super(detail, options);
    this.name = "BrokenEntryError";
    this.reason = reason;
    this.chunks = options.chunks;
    this.permits = options.permits ?? 1;
    this.miscounted = options.miscounted ?? 0;
  }
}

const COMPRESSION_NAMES: readonly CompressionName[] = ["NONE", "LZ4", "ZLIB", "ZSTD", "SNAPPY"];

/** An entry with a correct checksum and its payload as received. */
export interface ReceivedEntry {
  readonly command: CommandMessage;
  readonly parsed: ParsedEntry;
  /** The positions of the chunks of a reassembled message. All other fields are those of the last chunk. */
  readonly chunks?: readonly ChunkPlace[];
  /** Whether decryption failed and the payload is delivered encrypted. */
  readonly encrypted?: boolean;
  /** Why the entry cannot be read. Only a table view gets such an entry, as one message with the entry's key. */
  readonly failure?: BrokenEntryError;
}

/** Checks and parses an entry. Throws a `BrokenEntryError` if that fails. See `parseEntry` for `recent`. */
export function receiveEntry(command: CommandMessage, bytes: Uint8Array, recent: string[]): ReceivedEntry {
  const intact = verifyChecksum(bytes);
  let entry: ReceivedEntry;
  try {
    entry = { command, parsed: parseEntry(bytes, recent) };
  } catch (error) {
    if (!intact) throw damaged(1);
    throw new BrokenEntryError(CommandAckValidationError.BatchDeSerializeError, String(error), { cause: error });
  }
  // Trust the number of messages in damaged metadata. The broker does not verify checksums, and deducts permits by the
  // same number.
  if (!intact) throw damaged(permitsOf(entry));
  return entry;
}

function damaged(permits: number): BrokenEntryError {
  return new BrokenEntryError(CommandAckValidationError.ChecksumMismatch, "the checksum is wrong", { permits });
}

/**
 * Maximum size in bytes of an uncompressed entry or chunked message. This limit protects the client's memory. Pulsar
 * limits only the compressed size, and a payload that compresses well can be many times larger.
 */
export const UNCOMPRESSED_BYTES_MAX: number = 256 * 1024 * 1024;

/** Returns the memory that an entry needs for each of its permits, once it is uncompressed. */
export function messageBytesOf({ parsed: { metadata, payload } }: ReceivedEntry): number {
  const { uncompressedSize = 0, numChunksFromMsg = 1, numMessagesInBatch = 1 } = metadata;
  const claimed = uncompressedSize > UNCOMPRESSED_BYTES_MAX ? 0 : uncompressedSize / Math.max(1, numChunksFromMsg);
  return (Math.max(payload.length, claimed) + labelBytesOf(metadata)) / Math.max(1, numMessagesInBatch);
}

/** The compression of a payload. */
export interface Compressed {
  readonly name: CompressionName;
  /** The size before compression, in bytes. */
  readonly size: number;
}

/**
 * Returns the compression of an entry, or `undefined` if it is uncompressed. Throws a `BrokenEntryError` if the client
 * cannot uncompress the entry.
 */
export function compressionOf(entry: ReceivedEntry, codec: Codec): Compressed | undefined {
  const { metadata } = entry.parsed;
  const { chunks } = entry;
  const compression = metadata.compression ?? CompressionType.NONE;
  if (compression === CompressionType.NONE) return undefined;
  const size = metadata.uncompressedSize ?? 0;
  if (size > UNCOMPRESSED_BYTES_MAX) {
    const detail = `its uncompressed size is ${size} bytes, and the limit is ${UNCOMPRESSED_BYTES_MAX}`;
    throw new BrokenEntryError(CommandAckValidationError.UncompressedSizeCorruption, detail, { chunks });
  }
  const name = COMPRESSION_NAMES[compression];
  if (name === undefined || !codec.compressions.has(name)) {
    throw new BrokenEntryError(undefined, `this platform does not support ${name ?? compression} compression`, {
      chunks,
    });
  }
  return { name, size };
}

/** Returns the uncompressed payload. Throws or rejects with a `BrokenEntryError` or a `CodecUnavailableError`. */
export function uncompress(
  { chunks }: ReceivedEntry,
  payload: Uint8Array,
  { name, size }: Compressed,
  codec: Codec,
): Uint8Array | Promise<Uint8Array> {
  const fail = (error: unknown): never => {
    if (error instanceof CodecUnavailableError) throw error;
    throw new BrokenEntryError(CommandAckValidationError.DecompressionError, String(error), { cause: error, chunks });
  };
  try {
    const bytes = codec.decompress(name, payload, size);
    return isThenable(bytes) ? bytes.catch(fail) : bytes;
  } catch (error) {
    return fail(error);
  }
}

export interface EntryOrigin {
  readonly owner: MessageOwner;
  readonly topic: string;
  readonly partition: number;
  /** Set if the consumer has a schema. */
  values?: ValueReader | undefined;
}

/** Throws a `BrokenEntryError` if the entry claims to be a batch with an impossible number of messages. */
export function checkBatchSize(entry: ReceivedEntry): void {
  const { numMessagesInBatch } = entry.parsed.metadata;
  if (numMessagesInBatch === undefined || isBatchSize(numMessagesInBatch)) return;
  const detail = `it claims to be a batch of ${numMessagesInBatch} messages`;
  const miscounted = Math.abs(numMessagesInBatch - 1);
  throw new BrokenEntryError(CommandAckValidationError.BatchDeSerializeError, detail, { miscounted });
}

/** Minimum size of a message in a batch, in bytes: its metadata and the size of its payload. */
const BATCHED_MESSAGE_BYTES_MIN = 6;

/** Throws a `BrokenEntryError` if the payload is too short for the claimed number of messages. */
export function checkBatchFits(entry: ReceivedEntry, payload: Uint8Array): void {
  const batchSize = batchSizeOf(entry);
  if (batchSize * BATCHED_MESSAGE_BYTES_MIN <= payload.length) return;
  const detail = `it claims to contain ${batchSize} messages in ${payload.length} bytes`;
  throw new BrokenEntryError(CommandAckValidationError.BatchDeSerializeError, detail, { chunks: entry.chunks });
}

/** Returns the number of messages in the batch, or 0 for an entry without a batch. */
export function batchSizeOf(entry: ReceivedEntry): number {
  return entry.encrypted === true || entry.failure !== undefined ? 0 : (entry.parsed.metadata.numMessagesInBatch ?? 0);
}

/**
 * A class, and not an object literal. If one collection finds a full receiver queue, V8 allocates all later objects of a
 * literal in the old generation, where each keeps the bytes of its entry until a major collection. The fields are only
 * declared, so that a page does not list them twice.
 */
class DeliveredEntry implements EntryContext {
  declare readonly owner: EntryContext["owner"];
  declare readonly generation: EntryContext["generation"];
  declare readonly life: EntryContext["life"];
  declare readonly topic: EntryContext["topic"];
  declare readonly partition: EntryContext["partition"];
  declare readonly ledgerId: EntryContext["ledgerId"];
  declare readonly entryId: EntryContext["entryId"];
  declare fingerprint: number | undefined;
  declare readonly redeliveryCount: EntryContext["redeliveryCount"];
  declare readonly metadata: EntryContext["metadata"];
  declare readonly brokerEntryMetadata: EntryContext["brokerEntryMetadata"];
  declare readonly batchSize: EntryContext["batchSize"];
  declare readonly isAlone: EntryContext["isAlone"];
  declare readonly started: EntryContext["started"];
  declare readonly batch: EntryContext["batch"];
  declare readonly chunks: EntryContext["chunks"];
  declare readonly encrypted: EntryContext["encrypted"];
  declare readonly failure: EntryContext["failure"];
  declare readonly values: EntryContext["values"];

  constructor(entry: ReceivedEntry, payload: Uint8Array, origin: EntryOrigin) {
    const { command, parsed } = entry;
    this.owner = origin.owner;
    this.generation = origin.owner.generation;
    this.life = origin.owner.life;
    this.topic = origin.topic;
    this.partition = origin.partition;
    this.ledgerId = command.messageId.ledgerId;
    this.entryId = command.messageId.entryId;
    this.fingerprint = undefined;
    this.redeliveryCount = command.redeliveryCount ?? 0;
    this.metadata = parsed.metadata;
    this.brokerEntryMetadata = parsed.brokerEntryMetadata;
    this.batchSize = batchSizeOf(entry);
    this.isAlone = permitsOf(entry) === 1;
    this.started = { count: 0 };
    this.batch = payload;
    this.chunks = entry.chunks;
    this.encrypted = entry.encrypted === true;
    this.failure = entry.failure;
    this.values = origin.values;
  }
}

/** Returns whether the application needs a message. */
export type Wanted = (batchIndex: number) => boolean;

/**
 * Returns the unacknowledged messages of an entry that the application needs. Throws a `BrokenEntryError` for an
 * invalid batch.
 */
export function messagesOf(
  entry: ReceivedEntry,
  payload: Uint8Array,
  origin: EntryOrigin,
  wanted: Wanted,
): ReceivedMessage[] {
  const context = new DeliveredEntry(entry, payload, origin);
  if (context.batchSize > 0) return batchedMessages(context, entry.command.ackSet ?? [], wanted);
  return wanted(-1) ? [new ReceivedMessage(context, -1, 0, payload.length, payload.length)] : [];
}

function batchedMessages(context: EntryContext, ackSet: readonly Bits64[], wanted: Wanted): ReceivedMessage[] {
  const { batch, batchSize } = context;
  const reader = new BatchReader(batch);
  const messages: ReceivedMessage[] = [];
  try {
    for (let index = 0; index < batchSize; index++) {
      reader.next();
      if (reader.compactedOut || (ackSet.length > 0 && !hasBit(ackSet, index)) || !wanted(index)) continue;
      const { start, metadataEnd, payloadEnd } = reader;
      messages.push(new ReceivedMessage(context, index, start, payloadEnd, payloadEnd - metadataEnd));
    }
  } catch (error) {
    throw new BrokenEntryError(CommandAckValidationError.BatchDeSerializeError, String(error), {
      cause: error,
      chunks: context.chunks,
    });
  }
  return messages;
}

/**
 * Returns the number of permits that the broker deducted for an entry. Pulsar trusts the number of messages that the
 * producer claims, even if it is negative. Pulsewire's server counts an impossible number as 1, and so does this
 * client: see `miscounted`.
 */
export function permitsOf(entry: ReceivedEntry): number {
  const { numMessagesInBatch } = entry.parsed.metadata;
  if (numMessagesInBatch === undefined || !isBatchSize(numMessagesInBatch)) return 1;
  const ackSet = entry.command.ackSet ?? [];
  if (ackSet.length === 0) return numMessagesInBatch;
  let left = 0;
  const known = Math.min(numMessagesInBatch, ackSet.length * 64);
  for (let index = 0; index < known; index++) if (hasBit(ackSet, index)) left++;
  return left;
}
