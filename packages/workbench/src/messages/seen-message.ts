import { jsonForm } from "@pulsewire/avro";
import type { GenericRecord, Message, Schema, SchemaInfo } from "@pulsewire/client";

/** What a message contains, as far as it could be decoded. */
export type Content =
  /** The value that its schema describes, or JSON without a schema. */
  | { readonly kind: "value"; readonly value: unknown }
  | { readonly kind: "text"; readonly text: string }
  | { readonly kind: "bytes" }
  /** Sent without a value, such as a tombstone. */
  | { readonly kind: "nothing" }
  | { readonly kind: "encrypted" };

/** A message that the console has read. */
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

const utf8 = new TextDecoder("utf-8", { fatal: true });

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
export function seenMessage(message: Message<Written>): SeenMessage {
  const { messageId, schemaVersion, properties, key } = message;
  const { ledgerId, entryId, partition, batchIndex, batchSize } = messageId;
  const data = message.data.slice();
  return {
    id: messageId.toString(),
    topic: message.topic,
    ledgerId,
    entryId,
    partition,
    batchIndex,
    batchSize,
    key,
    sentKey: message.hasBase64EncodedKey ? message.keyBytes?.slice() : key,
    orderingKey: message.orderingKey?.slice(),
    properties: { ...properties },
    publishTime: message.publishTime,
    eventTime: message.eventTime,
    producerName: message.producerName,
    sequenceId: message.sequenceId,
    schemaVersion: versionOf(schemaVersion),
    schema: writerOf(message),
    replicatedFrom: message.replicatedFrom,
    data,
    ...contentOf(message, data),
  };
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

function contentOf(message: Message<Written>, data: Uint8Array): Pick<SeenMessage, "content" | "problem"> {
  if (message.encryptionContext?.isEncrypted === true) return { content: { kind: "encrypted" }, problem: undefined };
  if (message.hasNullValue) return { content: { kind: "nothing" }, problem: undefined };
  if (data.length > PARSED_BYTES_MAX) return { content: guessed(data), problem: undefined };
  try {
    const { schemaType, nativeValue } = message.value.decode();
    if (schemaType === "BYTES" || schemaType === "NONE") return { content: guessed(data), problem: undefined };
    if (typeof nativeValue === "string") return { content: { kind: "text", text: nativeValue }, problem: undefined };
    if (isNested(nativeValue, DEPTH_MAX)) throw new TypeError(`The value is nested more than ${DEPTH_MAX} times`);
    return { content: { kind: "value", value: nativeValue }, problem: undefined };
  } catch (error) {
    // The cluster has no schema for some messages, such as dead letters.
    if (versionOf(message.schemaVersion) === undefined) return { content: guessed(data), problem: undefined };
    return { content: guessed(data), problem: error instanceof Error ? error.message : String(error) };
  }
}

/** Returns the content of a payload without a schema: JSON, text or bytes. */
export function guessed(data: Uint8Array): Content {
  let text: string;
  try {
    text = utf8.decode(data);
  } catch {
    // Not UTF-8, so it is not a text.
    return { kind: "bytes" };
  }
  // biome-ignore lint/suspicious/noControlCharactersInRegex: Texts do not contain these characters.
  if (/[\0-\x08\x0e-\x1f]/.test(text.slice(0, 1000))) return { kind: "bytes" };
  if (data.length > PARSED_BYTES_MAX || !/^\s*[[{]/.test(text)) return { kind: "text", text };
  try {
    const value: unknown = JSON.parse(text);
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
  const shown = (_: string, part: unknown): unknown =>
    part instanceof Map ? Object.fromEntries(part) : jsonForm(part);
  return JSON.stringify(value, shown, indent) ?? String(value);
}

export function hex(data: Uint8Array): string {
  return Array.from(data, (byte) => byte.toString(16).padStart(2, "0")).join("");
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
      return hex(data.subarray(0, 200));
  }
}

/** Returns whether a message has an id. The id of an entry also selects the first message of its batch. */
export function hasId(message: Pick<SeenMessage, "id" | "batchIndex">, id: string): boolean {
  return message.id === id || (message.batchIndex === 0 && message.id === `${id}:0`);
}
