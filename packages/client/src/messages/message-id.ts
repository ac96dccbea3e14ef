import {
  compareMessageIds,
  deserializeMessageId,
  EARLIEST,
  LATEST,
  type MessageIdData,
  serializeMessageId,
} from "@pulsewire/protocol";
import { keepUnwrapped, shareIdentity } from "@pulsewire/runtime";
import { InvalidConfigurationError, toPulsarError } from "../errors/errors.ts";
import { checkObject, describe, text } from "../options/check-options.ts";

/** The position of one chunk of a chunked message. */
export interface ChunkPlace {
  /** The ledger that stores the chunk. */
  readonly ledgerId: number;
  /** The entry in the ledger. */
  readonly entryId: number;
}

/** The parts of a message id, for `MessageId.of`. */
export interface MessageIdFields {
  /** The ledger that stores the message. */
  ledgerId: number;
  /** The entry in the ledger. */
  entryId: number;
  /** The number of the partition. Default -1, for a topic without partitions. */
  partition?: number;
  /** The index in the batch. Default -1, for a message without a batch. */
  batchIndex?: number;
  /** The number of messages in the batch. Needed to acknowledge a single message of the batch. Default 0. */
  batchSize?: number;
  /** The full name of the topic or partition. Needed if the consumer reads several topics. */
  topic?: string;
}

/**
 * The position of a message in a topic. Ids of one partition are ordered like their messages. The ids of a message are
 * deeply equal, whether they come from a producer, a consumer or `fromBytes`.
 *
 * @example
 * await consumer.seek(MessageId.earliest);
 * const id = MessageId.fromBytes(stored);
 */
export class MessageId {
  static {
    shareIdentity(MessageId, "MessageId");
    keepUnwrapped(MessageId);
  }

  /** The position before the first message of a topic. */
  static readonly earliest: MessageId = new MessageId(EARLIEST.ledgerId, EARLIEST.entryId, -1, -1, 0, undefined);
  /** The position after the last message of a topic. */
  static readonly latest: MessageId = new MessageId(LATEST.ledgerId, LATEST.entryId, -1, -1, 0, undefined);

  /** The ledger that stores the message. */
  readonly ledgerId: number;
  /** The entry in the ledger. */
  readonly entryId: number;
  /** The number of the partition, or -1 for a topic without partitions. */
  readonly partition: number;
  /** The index in the batch, or -1 for a message without a batch. */
  readonly batchIndex: number;
  // Test frameworks compare all public fields. These are private, because not every id of a message has them.
  readonly #batchSize: number;
  readonly #topic: string | undefined;
  readonly #chunks: readonly ChunkPlace[] | undefined;
  #life: number | undefined;
  #generation: number | undefined;
  #fingerprint: number | undefined;
  #isDuplicate = false;
  #jobIdOf: (() => string) | undefined;

  /** Creates an id without checking its parts. Use `MessageId.of` instead. */
  constructor(
    ledgerId: number,
    entryId: number,
    partition: number,
    batchIndex: number,
    batchSize: number,
    topic: string | undefined,
    chunks?: readonly ChunkPlace[],
  ) {
    this.ledgerId = ledgerId;
    this.entryId = entryId;
    this.partition = partition;
    this.batchIndex = batchIndex;
    this.#batchSize = batchSize;
    this.#topic = topic;
    this.#chunks = chunks;
  }

  /** The number of messages in the batch, or 0 if there is no batch or its size is unknown. */
  get batchSize(): number {
    return this.#batchSize;
  }

  /** The full name of the topic or partition, if the id comes from a producer or a consumer. `toBytes` omits it. */
  get topic(): string | undefined {
    return this.#topic;
  }

  /**
   * The positions of the chunks of a chunked message, in order. The last chunk has the position of this id. A
   * deserialized id contains only the first and the last chunk.
   */
  get chunks(): readonly ChunkPlace[] | undefined {
    return this.#chunks;
  }

  /**
   * Whether this is the result of a send that the broker has dropped, because its producer's name had already used the
   * sequence id. The id then has no position. It is also true for a message that was stored, and that the client has sent
   * again because a lost connection took the receipt.
   */
  get isDuplicate(): boolean {
    return this.#isDuplicate;
  }

  /**
   * The id of a job, if this is the result of a send to a queue. The job's handler gets it in each attempt, and `QueueAdmin`
   * accepts it. It finds nothing in another cluster. With `isDuplicate`, it lacks the ending that names the job's position.
   */
  get jobId(): string | undefined {
    return this.#jobIdOf?.();
  }

  /** @internal Few senders read the id of a job, so it is computed on demand. */
  markAsJob(idOf: () => string): void {
    this.#jobIdOf = idOf;
  }

  /** @internal */
  markAsDuplicate(): void {
    this.#isDuplicate = true;
  }

  /** @internal Identifies the entry of a received message. See `fingerprintOf`. */
  get fingerprint(): number | undefined {
    return this.#fingerprint;
  }

  /** @internal */
  set fingerprint(fingerprint: number | undefined) {
    this.#fingerprint = fingerprint;
  }

  /** @internal Tells a consumer whether it has received the message before it moved to another cluster. */
  get life(): number | undefined {
    return this.#life;
  }

  /** @internal */
  set life(life: number) {
    this.#life = life;
  }

  /** @internal Tells a consumer whether the broker has taken the message back since. */
  get generation(): number | undefined {
    return this.#generation;
  }

  /** @internal */
  set generation(generation: number) {
    this.#generation = generation;
  }

  /** Creates an id from its parts. Throws `InvalidConfigurationError` for numbers that no message can have. */
  static of(fields: MessageIdFields): MessageId {
    checkObject(fields, "MessageId.of needs { ledgerId, entryId }");
    const { ledgerId, entryId, partition = -1, batchIndex = -1, batchSize = 0, topic } = fields;
    checkNumber("ledgerId", ledgerId, -1, LONG_MAX);
    checkNumber("entryId", entryId, -1, LONG_MAX);
    checkNumber("partition", partition, -1, INT_MAX);
    checkNumber("batchSize", batchSize, 0, INT_MAX);
    checkNumber("batchIndex", batchIndex, -1, batchSize > 0 ? batchSize - 1 : INT_MAX);
    if (topic !== undefined) text("a message id's topic", topic);
    return new MessageId(ledgerId, entryId, partition, batchIndex, batchSize, topic);
  }

  /** Serializes the id in the format of the official clients. */
  toBytes(): Uint8Array {
    return serializeMessageId(this.#data());
  }

  /** Reads an id serialized by `toBytes` or another client. Throws a `PulsarError` for invalid bytes. */
  static fromBytes(bytes: Uint8Array): MessageId {
    try {
      return messageIdOf(deserializeMessageId(bytes), undefined);
    } catch (error) {
      throw toPulsarError(error);
    }
  }

  /** Returns whether both ids have the same position. */
  equals(other: MessageId): boolean {
    return this.compareTo(other) === 0;
  }

  /**
   * Returns a negative number if this id comes before `other`, a positive number if it comes after, and 0 for the same
   * position. Compares the ledger, entry, partition and batch index, in this order.
   */
  compareTo(other: MessageId): number {
    return compareMessageIds(this, other);
  }

  /** Returns `ledger:entry:partition`, or `ledger:entry:partition:index` for a message in a batch. */
  toString(): string {
    const place = `${this.ledgerId}:${this.entryId}:${this.partition}`;
    return this.batchIndex < 0 ? place : `${place}:${this.batchIndex}`;
  }

  /** Returns what `JSON.stringify` writes. `MessageId.of` accepts it. */
  toJSON(): MessageIdFields {
    const { ledgerId, entryId, partition, batchIndex, batchSize, topic } = this;
    return { ledgerId, entryId, partition, batchIndex, batchSize, ...(topic !== undefined && { topic }) };
  }

  #data(): MessageIdData {
    const { ledgerId, entryId, partition, batchIndex, batchSize } = this;
    const data: MessageIdData = { ledgerId, entryId };
    if (partition >= 0) data.partition = partition;
    if (batchIndex >= 0) data.batchIndex = batchIndex;
    if (batchSize > 0) data.batchSize = batchSize;
    const first = this.chunks?.[0];
    if (first !== undefined) data.firstChunkMessageId = { ledgerId: first.ledgerId, entryId: first.entryId };
    return data;
  }
}

/** Returns the text that `console.log` prints for an id in Node, Bun and Deno. */
function inspected(this: MessageId): string {
  return `MessageId ${this}`;
}

Object.defineProperty(MessageId.prototype, Symbol.for("nodejs.util.inspect.custom"), { value: inspected });

const INT_MAX = 2 ** 31 - 1;
/** The ledger and entry id of a topic's end in the admin API, rounded up to a JavaScript number. */
const LONG_MAX = 2 ** 63;

function checkNumber(name: string, value: unknown, min: number, max: number): void {
  if (typeof value === "number" && Number.isInteger(value) && value >= min && value <= max) return;
  throw new InvalidConfigurationError(
    `${name} of a message id must be a whole number from ${min} to ${max}, not ${describe(value)}`,
  );
}

/** Converts an id from the protocol. */
export function messageIdOf(data: MessageIdData, topic: string | undefined): MessageId {
  const { ledgerId, entryId, partition = -1, batchIndex = -1, batchSize = 0, firstChunkMessageId: first } = data;
  const chunks =
    first === undefined
      ? undefined
      : [
          { ledgerId: first.ledgerId, entryId: first.entryId },
          { ledgerId, entryId },
        ];
  return new MessageId(ledgerId, entryId, partition, batchIndex, batchSize, topic, chunks);
}
