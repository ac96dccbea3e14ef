import {
  type BrokerEntryMetadata,
  type Decoded,
  decodeBatchedMetadata,
  type KeyValue,
  type MessageMetadata,
  type SingleMessageMetadata,
} from "@pulsewire/protocol";
import { type DataKey, keepUnwrapped } from "@pulsewire/runtime";
import type { MemoryShare } from "../../../context/memory-limit.ts";
import { copied, copiedBytes } from "../../../kit/copied.ts";
import { shortTextBytes } from "../../../kit/short-text.ts";
import { type EncryptionContext, encryptionContextOf } from "../../../messages/encryption-context.ts";
import type { Message } from "../../../messages/message.ts";
import { type ChunkPlace, MessageId } from "../../../messages/message-id.ts";
import type { AttemptObserver } from "../../../observability/attempt-observer.ts";
import type { ResolvedConsumerOptions } from "../../options/consumer-options.ts";
import { fingerprintOf } from "./fingerprint.ts";
import type { AckPlace } from "./places.ts";
import { asJson, type ShownMessage, shortened, shown } from "./shown-message.ts";
import type { ValueReader } from "./value-reader.ts";

/** Receives the messages of one partition, and keeps them from then on. */
export interface MessageSink {
  /** The number of messages that the application has received but not settled. */
  readonly unsettled: number;
  /** Whether finished messages can be acknowledged only at their next delivery. */
  readonly owesAcknowledgements?: boolean;
  /** Drops the messages that the application has not started. `finishesBatches` keeps the started batches. */
  drain(finishesBatches: boolean): void;
  /** Accepts the messages of one entry. */
  deliver(messages: readonly ReceivedMessage[]): void;
  /** Removes the messages in the receiver queue for which `picked` returns true. Returns their number. */
  discard(picked: (message: ReceivedMessage) => boolean): number;
  /** Returns the messages in the receiver queue. */
  queued(): Generator<ReceivedMessage>;
  /** Records a message that leaves the receiver queue for the application. */
  taken(message: ReceivedMessage): void;
  /** Called when the consumer is inactive, or detached with or without its connection. */
  onLost?(what: "activeRole" | "attachment" | "connection"): void;
  /** Called before the broker delivers all unacknowledged messages again. */
  onRedelivering?(): void;
  /** Called when all earlier messages have lost their meaning, after a seek or a migration. */
  onMoved?(): void;
  /** Called before `onEnded` if the broker refuses the consumer for good, as after its subscription was deleted. */
  onRefused?(): void;
  /** Called when the partition's consumer has ended. */
  onEnded(): void;
}

/** The consumer of the partition that delivered a message. */
export interface MessageOwner {
  readonly options: ResolvedConsumerOptions;
  readonly topic: string;
  readonly partition: number;
  /**
   * Incremented when all messages received so far are dropped, either because they will be redelivered or because they
   * are no longer wanted.
   */
  readonly generation: number;
  /** Incremented by a migration, a failover or a new topic of the same name, where earlier ids have no meaning. */
  readonly life: number;
  /** The cluster that has the topic and its schema versions after a migration. */
  readonly migratedToUrl?: string | undefined;
  /** The name of the partitioned or scalable topic, or of the topic itself. */
  readonly base: string;
  readonly isRetryTopic: boolean;
  /** Returns the topic that a message of a retry topic shows in place of its own, if it is a returned letter. */
  sourceOf(message: ReceivedMessage): string | undefined;
  /** Resolves with the key that a message was encrypted with. Rejects with code `CryptoError`. */
  dataKeyOf(message: ReceivedMessage): Promise<DataKey>;
  /** Keeps the partition's messages. */
  readonly messages: MessageSink;
  readonly observer: AttemptObserver;
  /** Counts the messages that wait in the client. */
  readonly memory: MemoryShare;
  /** See `decodeBatchedMetadata`. */
  readonly recentStrings: string[];
}

/** The data shared by all messages of one entry. */
export interface EntryContext {
  readonly owner: MessageOwner;
  /** The owner's generation when it received the entry. */
  readonly generation: number;
  /** The owner's `life` when it received the entry. */
  readonly life: number;
  readonly topic: string;
  readonly partition: number;
  readonly ledgerId: number;
  readonly entryId: number;
  /** Set with the first id of a message. */
  fingerprint: number | undefined;
  readonly redeliveryCount: number;
  readonly metadata: Decoded<MessageMetadata>;
  readonly brokerEntryMetadata: BrokerEntryMetadata | undefined;
  /** The number of messages in the batch, or 0 if the entry has no batch. */
  readonly batchSize: number;
  /** Whether the broker has delivered only one message of the entry. */
  readonly isAlone: boolean;
  /** The number of messages of the entry that the application has started. Copies share it. */
  readonly started: { count: number };
  /** The uncompressed batch, or the payload of an entry without a batch. */
  readonly batch: Uint8Array;
  /** The positions of the chunks of a chunked message. */
  readonly chunks: readonly ChunkPlace[] | undefined;
  /** Whether decryption failed. */
  readonly encrypted: boolean;
  /** See `ReceivedEntry`. */
  readonly failure?: Error | undefined;
  /** Set if the consumer has a schema. */
  readonly values?: ValueReader | undefined;
}

const utf8 = new TextDecoder();
const NO_PROPERTIES: Readonly<Record<string, string>> = Object.freeze({});

/**
 * A message delivered by the broker. Decodes its metadata on first access. Also is its own position, so that an
 * acknowledgement creates no other object.
 *
 * The received bytes share their buffer with other messages. The application gets only copies, which it can change or
 * transfer.
 */
export class ReceivedMessage implements Message<unknown>, AckPlace {
  static {
    keepUnwrapped(ReceivedMessage);
  }

  /** The size of the payload in bytes. Unlike `data.length`, it copies nothing and never changes. */
  readonly size: number;
  /** The size of the payload, the keys and the properties in bytes. */
  readonly heldBytes: number;
  readonly entry: EntryContext;
  /** The index in the batch, or -1. */
  readonly batchIndex: number;
  /** What the owner's `MessageSink` has noted about this delivery. */
  note: unknown;
  /** Keeps `renewed` from replacing this object. Code that stores or changes a queued message must set this or `note`. */
  keepsIdentity: boolean;
  readonly #start: number;
  readonly #end: number;
  #data: Uint8Array | undefined;
  #single: Decoded<SingleMessageMetadata> | undefined;
  #messageId: MessageId | undefined;
  #properties: Readonly<Record<string, string>> | undefined;

  /** Creates a message of an entry. The message has the bytes from `start` to `end` of `entry.batch`, of which the last `size` are its payload. */
  constructor(
    entry: EntryContext,
    batchIndex: number,
    start: number,
    end: number,
    size: number,
    heldBytes: number = batchIndex < 0 ? size + labelBytesOf(entry.metadata) : end - start,
  ) {
    this.entry = entry;
    this.batchIndex = batchIndex;
    this.size = size;
    this.heldBytes = heldBytes;
    this.note = undefined;
    this.keepsIdentity = false;
    this.#start = start;
    this.#end = end;
  }

  /**
   * Returns another delivery of this message, which the client makes itself. It has the payload as received, and keeps
   * neither the rest of the batch nor the rest of the socket's read in memory.
   */
  again(redeliveryCount: number): ReceivedMessage {
    const { owner, metadata, batch } = this.entry;
    const entry = { ...this.entry, redeliveryCount, generation: owner.generation, metadata: copied(metadata) };
    entry.batch = compact(batch.subarray(this.#start, this.#end));
    return new ReceivedMessage(entry, this.batchIndex, 0, entry.batch.length, this.size);
  }

  /**
   * Returns this delivery as a new object, unless something else refers to it. A message that has waited is in the old
   * generation of the heap, and would keep the data that it decodes alive until a major collection.
   */
  renewed(): ReceivedMessage {
    if (this.keepsIdentity || this.note !== undefined) return this;
    return new ReceivedMessage(this.entry, this.batchIndex, this.#start, this.#end, this.size, this.heldBytes);
  }

  /**
   * The payload as received. Never pass it to the application. The view is created for each use, because it is larger than
   * the rest of a queued message.
   */
  get payload(): Uint8Array {
    const { batch } = this.entry;
    // The constructor is faster than `batch.subarray`.
    return this.batchIndex < 0
      ? batch
      : new Uint8Array(batch.buffer, batch.byteOffset + this.#end - this.size, this.size);
  }

  get data(): Uint8Array {
    this.#data ??= copiedBytes(this.payload);
    return this.#data;
  }

  /** Lets an interceptor replace the payload that the application sees. */
  set data(data: Uint8Array) {
    this.#data = data;
  }

  /** Makes `data` an own property, so that `{ ...message }` has it. That is slow, so it waits until the application gets it. */
  exposeData(): void {
    Reflect.defineProperty(this, "data", OWN_DATA);
  }

  get value(): unknown {
    const { values } = this.entry;
    return values === undefined ? this.data : values.read(this, this.entry.metadata, this.#data ?? this.payload);
  }

  toString(): string {
    return `message ${this.messageId} of ${this.topic}`;
  }

  /** Returns what `JSON.stringify` writes. */
  toJSON(): ShownMessage {
    return asJson(this);
  }

  text(): string {
    return utf8.decode(this.#data ?? this.payload);
  }

  get messageId(): MessageId {
    if (this.#messageId === undefined) {
      const { ledgerId, entryId, partition, batchSize, topic, chunks } = this.entry;
      this.#messageId = new MessageId(ledgerId, entryId, partition, this.batchIndex, batchSize, topic, chunks);
      this.#messageId.life = this.life;
      this.#messageId.generation = this.generation;
      this.entry.fingerprint ??= fingerprintOf(this.entry.metadata);
      this.#messageId.fingerprint = this.entry.fingerprint;
    }
    return this.#messageId;
  }

  get life(): number {
    return this.entry.life;
  }

  get generation(): number {
    return this.entry.generation;
  }

  get ledgerId(): number {
    return this.entry.ledgerId;
  }

  get entryId(): number {
    return this.entry.entryId;
  }

  get batchSize(): number {
    return this.entry.batchSize;
  }

  get chunks(): readonly ChunkPlace[] | undefined {
    return this.entry.chunks;
  }

  get topic(): string {
    const { owner, topic } = this.entry;
    return (owner.isRetryTopic && owner.sourceOf(this)) || topic;
  }

  get properties(): Readonly<Record<string, string>> {
    this.#properties ??= propertiesOf(this.own.properties);
    return this.#properties;
  }

  get key(): string | undefined {
    return this.own.partitionKey;
  }

  get keyBytes(): Uint8Array | undefined {
    const { partitionKey, partitionKeyB64Encoded } = this.own;
    if (partitionKey === undefined) return undefined;
    return partitionKeyB64Encoded === true ? Uint8Array.fromBase64(partitionKey) : shortTextBytes(partitionKey);
  }

  get hasBase64EncodedKey(): boolean {
    return this.own.partitionKeyB64Encoded ?? false;
  }

  get orderingKey(): Uint8Array | undefined {
    return copied(this.own.orderingKey);
  }

  get eventTime(): number {
    return this.own.eventTime ?? 0;
  }

  get publishTime(): number {
    return this.entry.metadata.publishTime;
  }

  get producerName(): string {
    return this.entry.metadata.producerName;
  }

  get sequenceId(): number {
    if (this.batchIndex < 0) return Number(this.entry.metadata.sequenceId);
    return Number(this.batched.sequenceId ?? this.entry.metadata.sequenceId);
  }

  get redeliveryCount(): number {
    return this.entry.redeliveryCount;
  }

  get hasNullValue(): boolean {
    return this.own.nullValue ?? false;
  }

  get schemaVersion(): Uint8Array | undefined {
    return copied(this.entry.metadata.schemaVersion);
  }

  get encryptionContext(): EncryptionContext | undefined {
    return copied(encryptionContextOf(this.entry.metadata, this.entry.encrypted));
  }

  get replicatedFrom(): string | undefined {
    return this.entry.metadata.replicatedFrom;
  }

  get brokerPublishTime(): number | undefined {
    return this.entry.brokerEntryMetadata?.brokerTimestamp;
  }

  get index(): number | undefined {
    const last = this.entry.brokerEntryMetadata?.index;
    if (last === undefined || this.batchIndex < 0) return last;
    return last - this.entry.batchSize + 1 + this.batchIndex;
  }

  /**
   * The metadata with the fields of this message: its own metadata in a batch, and otherwise the metadata of the entry.
   */
  // A `#` accessor would add a hidden field to every message.
  private get own(): Decoded<SingleMessageMetadata> | Decoded<MessageMetadata> {
    return this.batchIndex < 0 ? this.entry.metadata : this.batched;
  }

  private get batched(): Decoded<SingleMessageMetadata> {
    this.#single ??= decodeBatchedMetadata(this.entry.batch, this.#start, this.entry.owner.recentStrings);
    return this.#single;
  }
}

const OWN_DATA: PropertyDescriptor = {
  ...Object.getOwnPropertyDescriptor(ReceivedMessage.prototype, "data"),
  enumerable: true,
};

/** Returns the size of an entry's keys and properties in bytes. */
export function labelBytesOf({ partitionKey, orderingKey, properties }: Decoded<MessageMetadata>): number {
  let bytes = (partitionKey?.length ?? 0) + (orderingKey?.length ?? 0);
  // V8 would allocate an iterator for `of`, because the empty list is frozen and the others are not.
  for (let i = 0; i < properties.length; i++) {
    const { key, value } = properties[i] as KeyValue;
    bytes += key.length + value.length;
  }
  return bytes;
}

function propertiesOf(pairs: readonly KeyValue[]): Readonly<Record<string, string>> {
  if (pairs.length === 0) return NO_PROPERTIES;
  const properties: Record<string, string> = {};
  for (const { key, value } of pairs) {
    // An assignment is several times faster, but fails for inherited names such as `__proto__`.
    if (Object.hasOwn(Object.prototype, key)) return Object.fromEntries(pairs.map((pair) => [pair.key, pair.value]));
    properties[key] = value;
  }
  return properties;
}

/** Returns the bytes, or a copy if they would keep a much larger buffer in memory. */
function compact(bytes: Uint8Array): Uint8Array {
  return bytes.buffer.byteLength > 1.25 * bytes.length ? copiedBytes(bytes) : bytes;
}

/** Returns the text that `console.log` prints for a message in Node, Bun and Deno. */
function inspected(
  this: ReceivedMessage,
  _depth: number,
  options: object,
  inspect?: (value: object, options: object) => string,
) {
  const fields = shortened(shown(this));
  return inspect === undefined ? fields : `Message ${inspect(fields, options)}`;
}

Object.defineProperty(ReceivedMessage.prototype, Symbol.for("nodejs.util.inspect.custom"), { value: inspected });
