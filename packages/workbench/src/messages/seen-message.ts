import type { GenericRecord, Message, Schema, SchemaInfo } from "@pulsewire/client";
import { jsonForm, LogicalValue, parseValue } from "@pulsewire/schemas";
import { fromBase64, textIn } from "./bytes.ts";

/** What a message contains, as far as it could be decoded. */
export type Content =
  /** The value that its schema describes, or JSON without a schema. */
  | { readonly kind: "value"; readonly value: unknown }
  | { readonly kind: "text"; readonly text: string }
  | { readonly kind: "bytes" }
  /** Sent without a value, such as a tombstone. */
  | { readonly kind: "nothing" }
  | { readonly kind: "encrypted" };

/** A message that has been read. */
export interface SeenMessage {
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
  readonly content: Content;
  /** Why the value could not be decoded. Undefined if it could. */
  readonly problem: string | undefined;
}

/** Larger payloads are not parsed, because that could stop the page. */
const PARSED_BYTES_MAX = 1024 * 1024;

/** Values that are nested more often are shown as text. Reading them would exhaust the stack. */
const DEPTH_MAX = 100;

/** A value that is not decoded yet, with the schema that it was written with. */
export interface Written {
  readonly writer: SchemaInfo | undefined;
  decode(): GenericRecord;
}

/** Wraps an `autoConsumeSchema`, so that a message tells its schema even if its value cannot be decoded. */
export function withWriter(auto: Schema<never, GenericRecord>): Schema<never, Written> {
  const readerFor = (writer: SchemaInfo | undefined): Pick<Schema<never, Written>, "decode"> => {
    let reader: Pick<typeof auto, "decode"> | undefined;
    const decode = (data: Uint8Array, key?: Uint8Array): GenericRecord => {
      reader ??= auto.readerFor?.(writer) ?? auto;
      return reader.decode(data, key);
    };
    return { decode: (data, key) => ({ writer, decode: () => decode(data, key) }) };
  };
  return { info: undefined, encode: auto.encode, ...readerFor(undefined), readerFor };
}

/** Copies what the console shows of a message, so that the rest of its batch can be released. */
export function seenMessage(message: Message<Written>, parsedBytesMax: number = PARSED_BYTES_MAX): SeenMessage {
  const view = new MessageView(message, parsedBytesMax);
  return {
    id: view.id,
    topic: view.topic,
    ledgerId: view.ledgerId,
    entryId: view.entryId,
    partition: view.partition,
    batchIndex: view.batchIndex,
    batchSize: view.batchSize,
    key: view.key,
    publishTime: view.publishTime,
    eventTime: view.eventTime,
    producerName: view.producerName,
    sequenceId: view.sequenceId,
    schemaVersion: view.schemaVersion,
    schema: view.schema,
    replicatedFrom: view.replicatedFrom,
    content: view.content,
    problem: view.problem,
    sentKey: view.sentKey?.slice(),
    orderingKey: view.orderingKey && new Uint8Array(view.orderingKey),
    properties: { ...view.properties },
    data: new Uint8Array(view.data),
  };
}

/** A message whose value is decoded on first use. It keeps the whole batch in memory. */
export class MessageView implements SeenMessage {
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
  readonly #message: Message<Written>;
  readonly #parsedBytesMax: number;
  #decoded: Pick<SeenMessage, "content" | "problem"> | undefined;

  constructor(message: Message<Written>, parsedBytesMax: number = Number.POSITIVE_INFINITY) {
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
    this.#parsedBytesMax = parsedBytesMax;
  }

  get id(): string {
    return this.#message.messageId.toString();
  }

  get sentKey(): string | Uint8Array | undefined {
    const { key } = this;
    return key !== undefined && this.#message.hasBase64EncodedKey ? (fromBase64(key) ?? key) : key;
  }

  get content(): Content {
    this.#decoded ??= contentOf(this.#message, this.#parsedBytesMax);
    return this.#decoded.content;
  }

  get problem(): string | undefined {
    this.#decoded ??= contentOf(this.#message, this.#parsedBytesMax);
    return this.#decoded.problem;
  }

  /** Returns why a message has no readable payload, or undefined if it has one. Does not decode the value of a view. */
  static gapOf(message: SeenMessage): "encrypted" | "nothing" | undefined {
    if (#message in message) return gapOf(message.#message);
    const { kind } = message.content;
    return kind === "encrypted" || kind === "nothing" ? kind : undefined;
  }
}

function gapOf(message: Message<Written>): "encrypted" | "nothing" | undefined {
  if (message.encryptionContext?.isEncrypted === true) return "encrypted";
  return message.hasNullValue ? "nothing" : undefined;
}

function writerOf(message: Message<Written>): SchemaInfo | undefined {
  try {
    return message.value.writer;
  } catch {
    // The message has no value, or its version of the schema is deleted.
    return undefined;
  }
}

function versionOf(bytes: Uint8Array | undefined): number | undefined {
  if (bytes === undefined || bytes.length !== 8) return undefined;
  return Number(new DataView(bytes.buffer, bytes.byteOffset, 8).getBigInt64(0));
}

function contentOf(message: Message<Written>, parsedBytesMax: number): Pick<SeenMessage, "content" | "problem"> {
  const { data } = message;
  const gap = gapOf(message);
  if (gap !== undefined) return { content: { kind: gap }, problem: undefined };
  const guess = (): Content => guessed(data, parsedBytesMax);
  if (data.length > parsedBytesMax) return { content: guess(), problem: undefined };
  try {
    const { schemaType, nativeValue } = message.value.decode();
    if (schemaType === "BYTES" || schemaType === "NONE") return { content: guess(), problem: undefined };
    const text = nativeValue instanceof LogicalValue ? nativeValue.raw : nativeValue;
    if (typeof text === "string") return { content: { kind: "text", text }, problem: undefined };
    if (isNested(nativeValue, DEPTH_MAX)) throw new TypeError(`The value is nested more than ${DEPTH_MAX} times`);
    return { content: { kind: "value", value: nativeValue }, problem: undefined };
  } catch (error) {
    // The cluster has no schema for some messages, such as dead letters.
    if (versionOf(message.schemaVersion) === undefined) return { content: guess(), problem: undefined };
    return { content: guess(), problem: error instanceof Error ? error.message : String(error) };
  }
}

/** Returns the content of a payload without a schema: JSON, text or bytes. */
export function guessed(data: Uint8Array, parsedBytesMax: number = PARSED_BYTES_MAX): Content {
  const text = textIn(data)?.replace(/^\ufeff/, "");
  if (text === undefined) return { kind: "bytes" };
  if (data.length > parsedBytesMax || !/^\s*[[{]/.test(text)) return { kind: "text", text };
  try {
    const value = parseValue(text);
    return isNested(value, DEPTH_MAX) ? { kind: "text", text } : { kind: "value", value };
  } catch {
    return { kind: "text", text };
  }
}

/** Returns whether a value contains others more than `depth` levels deep. */
function isNested(value: unknown, depth: number): boolean {
  if (typeof value !== "object" || value === null || value instanceof Uint8Array) return false;
  if (depth === 0) return true;
  const parts = value instanceof Map ? [...value.values()] : Object.values(value);
  return parts.some((part) => isNested(part, depth - 1));
}

/** Returns a value as JSON. Bytes are hexadecimal. Large numbers, `NaN` and infinities are strings. */
export function jsonOf(value: unknown, indent?: number): string {
  function shown(this: Record<string, unknown>, name: string, part: unknown): unknown {
    // Node's `Buffer` has already converted itself to an object with an array.
    if (this[name] instanceof Uint8Array) return this[name].toHex();
    return part instanceof Map ? Object.fromEntries(part) : jsonForm(part);
  }
  return JSON.stringify(value, shown, indent) ?? String(value);
}

/** Returns the content as text, for lists and filters. Bytes are hexadecimal. */
export function textOf({ content, data }: Pick<SeenMessage, "content" | "data">): string {
  switch (content.kind) {
    case "text":
      return content.text;
    case "value":
      return jsonOf(content.value);
    case "nothing":
      return "";
    default:
      return data.subarray(0, 200).toHex();
  }
}
