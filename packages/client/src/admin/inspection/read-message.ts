import { fromBase64 } from "@pulsewire/runtime/base64";
import type { Message } from "../../messages/message.ts";
import type { Schema, SchemaReader } from "../../schema/schema.ts";
import type { SchemaInfo } from "../../schema/schema-info.ts";

/** A message that has been read. */
export interface ReadMessage {
  /** The id as clients write it, such as `15:204:-1` or `15:204:-1:3`. */
  readonly id: string;
  /** The topic or partition. */
  readonly topic: string;
  readonly ledgerId: number;
  readonly entryId: number;
  readonly partition: number;
  readonly batchIndex: number;
  readonly batchSize: number;
  readonly key: string | undefined;
  /** The key as it was sent: bytes if `key` is their base64 form. */
  readonly sentKey: string | Uint8Array | undefined;
  readonly orderingKey: Uint8Array | undefined;
  readonly properties: Readonly<Record<string, string>>;
  readonly publishTime: number;
  /** 0 if the producer did not set it. */
  readonly eventTime: number;
  readonly producerName: string;
  readonly sequenceId: number;
  /** The number of the schema's version, or undefined for a message without a schema. */
  readonly schemaVersion: number | undefined;
  /** The schema that the value was written with. Undefined if it has none, or if it cannot be loaded. */
  readonly schema: SchemaInfo | undefined;
  readonly replicatedFrom: string | undefined;
  readonly data: Uint8Array;
  /** The kinds `encrypted` and `nothing` have no readable payload. */
  readonly content: { readonly kind: "value" | "text" | "bytes" | "nothing" | "encrypted" };
}

/** A value that is not decoded yet, with the schema that it was written with. */
export interface Undecoded<T = unknown> {
  readonly writer: SchemaInfo | undefined;
  decode(): T;
}

/** Wraps a schema, so that a message tells its own even if its value cannot be decoded. A reader with it registers nothing. */
export function withWriter<T>(schema: Schema<never, T>): Schema<never, Undecoded<T>> {
  const readerFor = (writer: SchemaInfo | undefined): SchemaReader<Undecoded<T>> => {
    let reader: SchemaReader<T> | undefined;
    const decode = (data: Uint8Array, key?: Uint8Array): T => {
      reader ??= schema.readerFor?.(writer) ?? schema;
      return reader.decode(data, key);
    };
    return { decode: (data, key) => ({ writer, decode: () => decode(data, key) }) };
  };
  return { info: undefined, encode: schema.encode, ...readerFor(undefined), readerFor };
}

/** All of a message but its content. It keeps the whole batch in memory. */
export class MessageFields implements Omit<ReadMessage, "content"> {
  readonly topic: string;
  readonly ledgerId: number;
  readonly entryId: number;
  readonly partition: number;
  readonly batchIndex: number;
  readonly batchSize: number;
  readonly key: string | undefined;
  readonly orderingKey: Uint8Array | undefined;
  readonly properties: Readonly<Record<string, string>>;
  readonly publishTime: number;
  readonly eventTime: number;
  readonly producerName: string;
  readonly sequenceId: number;
  readonly schemaVersion: number | undefined;
  readonly schema: SchemaInfo | undefined;
  readonly replicatedFrom: string | undefined;
  readonly data: Uint8Array;
  readonly #message: Message<Undecoded>;

  constructor(message: Message<Undecoded>) {
    const { messageId } = message;
    this.topic = message.topic;
    this.ledgerId = messageId.ledgerId;
    this.entryId = messageId.entryId;
    this.partition = messageId.partition;
    this.batchIndex = messageId.batchIndex;
    this.batchSize = messageId.batchSize;
    this.key = message.key;
    this.orderingKey = message.orderingKey;
    this.properties = message.properties;
    this.publishTime = message.publishTime;
    this.eventTime = message.eventTime;
    this.producerName = message.producerName;
    this.sequenceId = message.sequenceId;
    this.schemaVersion = versionOf(message.schemaVersion);
    this.schema = this.schemaVersion === undefined ? undefined : writerOf(message);
    this.replicatedFrom = message.replicatedFrom;
    this.data = message.data;
    this.#message = message;
  }

  get id(): string {
    return this.#message.messageId.toString();
  }

  get sentKey(): string | Uint8Array | undefined {
    const { key } = this;
    return key !== undefined && this.#message.hasBase64EncodedKey ? (fromBase64(key) ?? key) : key;
  }
}

/** Returns why a message has no readable payload, or undefined if it has one. */
export function gapOf(message: Message<Undecoded>): "encrypted" | "nothing" | undefined {
  if (message.encryptionContext?.isEncrypted === true) return "encrypted";
  return message.hasNullValue ? "nothing" : undefined;
}

function writerOf(message: Message<Undecoded>): SchemaInfo | undefined {
  try {
    return message.value.writer;
  } catch {
    // The message has no value, or its version of the schema is deleted.
    return undefined;
  }
}

/** Returns the number of a schema's version. */
export function versionOf(bytes: Uint8Array | undefined): number | undefined {
  if (bytes === undefined || bytes.length !== 8) return undefined;
  return Number(new DataView(bytes.buffer, bytes.byteOffset, 8).getBigInt64(0));
}
