import { shareIdentity } from "@pulsewire/runtime";
import { sharedPayloadOf } from "../consuming/engine/way-in.ts";
import type { Message as CoreMessage } from "../messages/message.ts";
import type { MessageId as CoreMessageId } from "../messages/message-id.ts";
import { type ProducerMessage as CoreProducerMessage, payloadOf, wireKey } from "../messages/producer-message.ts";
import { innerOf, setInner } from "./inner.ts";
import { MessageId, wrapId } from "./message-id.ts";
import { type Buffer, bufferOf, copyOf } from "./platform.ts";
import type { CompressionType } from "./producer-message.ts";

/** A data key that encrypts a message, itself encrypted with a public key. */
export interface EncryptionKey {
  /** The name of the public key. */
  key: string;
  /** The encrypted data key. */
  value: Buffer;
  /** The metadata of the public key. */
  metadata: { [key: string]: string };
}

/** Describes how a message was encrypted. */
export interface EncryptionContext {
  /** The encrypted data keys. */
  keys: EncryptionKey[];
  /** The initialization vector. */
  param: Buffer;
  /** The algorithm named by the producer. */
  algorithm: string;
  /** How the payload was compressed before it was encrypted. */
  compressionType: CompressionType;
  /** The size of the payload in bytes before compression. 0 if it was not compressed. */
  uncompressedMessageSize: number;
  /** The number of messages in the payload. 1 if it is not a batch. */
  batchSize: number;
  /** Whether the payload is still encrypted. */
  isDecryptionFailed: boolean;
}

/** A received message with its consumer or reader, or an outgoing message that is passed to a message router. */
type Held =
  | { readonly kind: "received"; readonly message: CoreMessage; readonly receiver: object }
  | { readonly kind: "outgoing"; readonly message: CoreProducerMessage };

const utf8 = new TextDecoder("utf-8", { ignoreBOM: true });

/** The official client's `Message`. */
export class Message {
  static {
    shareIdentity(Message, "compat.Message");
  }

  /** Returns the full name of the topic or partition. */
  getTopicName(): string {
    return receivedOf(this)?.topic ?? "";
  }

  /** Returns the application's properties. */
  getProperties(): { [key: string]: string } {
    return { ...heldBy(this).message.properties };
  }

  /** Returns a copy of the payload. */
  getData(): Buffer {
    const { kind, message } = heldBy(this);
    // `data` of a received message would be another copy.
    return copyOf(kind === "received" ? sharedPayloadOf(message) : payloadOf(message));
  }

  /** Returns the id of the message. */
  getMessageId(): MessageId {
    const id = receivedOf(this)?.messageId;
    return id === undefined ? MessageId.earliest() : wrapId(id);
  }

  /** Returns the time at which the message was sent, in ms since 1970. */
  getPublishTimestamp(): number {
    return receivedOf(this)?.publishTime ?? 0;
  }

  /** Returns the time of the event in ms since 1970, or 0 if the producer did not set it. */
  getEventTimestamp(): number {
    return heldBy(this).message.eventTime ?? 0;
  }

  /** Returns the number of earlier deliveries of the message. */
  getRedeliveryCount(): number {
    return receivedOf(this)?.redeliveryCount ?? 0;
  }

  /** Returns the key, or an empty string if the message has no key. */
  getPartitionKey(): string {
    const { key = "" } = heldBy(this).message;
    return wireKey(key).text;
  }

  /** Returns the ordering key, or an empty string if the message has none. */
  getOrderingKey(): string {
    const { orderingKey = "" } = heldBy(this).message;
    return typeof orderingKey === "string" ? orderingKey : utf8.decode(orderingKey);
  }

  /** Returns the name of the producer. */
  getProducerName(): string {
    return receivedOf(this)?.producerName ?? "";
  }

  /** Returns whether the message comes from another cluster. */
  isReplicated(): boolean {
    return this.getReplicatedFrom() !== "";
  }

  /** Returns the cluster that the message was replicated from, or an empty string if it was not replicated. */
  getReplicatedFrom(): string {
    return receivedOf(this)?.replicatedFrom ?? "";
  }

  /** Returns how the message was encrypted, or `null` if the message was not encrypted. */
  getEncryptionContext(): EncryptionContext | null {
    const received = receivedOf(this);
    return received === undefined ? null : encryptionContextOf(received);
  }
}

export function wrapReceived(message: CoreMessage, receiver: object): Message {
  return holding({ kind: "received", message, receiver });
}

export function wrapOutgoing(message: CoreProducerMessage): Message {
  return holding({ kind: "outgoing", message });
}

/** Returns what a consumer needs to acknowledge a message. It accepts the message of another consumer only by its id. */
export function targetOf(message: Message, consumer: object): CoreMessage | CoreMessageId {
  if (!(message instanceof Message)) throw new TypeError("Expected a Message");
  const held = heldBy(message);
  if (held.kind === "outgoing") throw new TypeError("Expected a received Message");
  return held.receiver === consumer ? held.message : held.message.messageId;
}

function holding(held: Held): Message {
  const message = new Message();
  setInner(message, held);
  return message;
}

function heldBy(message: Message): Held {
  const held = innerOf<Held>(message);
  if (held === undefined) throw new Error("Message has not been built");
  return held;
}

function receivedOf(message: Message): CoreMessage | undefined {
  const held = heldBy(message);
  return held.kind === "received" ? held.message : undefined;
}

const COMPRESSIONS: Readonly<Record<string, CompressionType>> = {
  NONE: "None",
  ZLIB: "Zlib",
  LZ4: "LZ4",
  ZSTD: "ZSTD",
  SNAPPY: "SNAPPY",
};

function encryptionContextOf(message: CoreMessage): EncryptionContext | null {
  const context = message.encryptionContext;
  if (context === undefined) return null;
  const compressionType = COMPRESSIONS[context.compressionType] ?? "None";
  return {
    keys: Object.entries(context.keys).map(([key, { value, metadata }]) => ({
      key,
      value: bufferOf(value),
      metadata: { ...metadata },
    })),
    param: bufferOf(context.param),
    algorithm: context.algorithm,
    compressionType,
    uncompressedMessageSize: compressionType === "None" ? 0 : context.uncompressedMessageSize,
    batchSize: context.batchSize ?? 1,
    isDecryptionFailed: context.isEncrypted,
  };
}
