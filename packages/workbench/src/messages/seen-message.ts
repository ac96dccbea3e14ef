import type { GenericRecord, Message } from "@pulsewire/client";
import {
  gapOf,
  MessageFields,
  type ReadMessage,
  type Undecoded,
  versionOf,
} from "@pulsewire/client/inspection/read-message";
import { jsonForm, LogicalValue, parseValue } from "@pulsewire/schemas";
import { textIn } from "./bytes.ts";

export { withWriter } from "@pulsewire/client/inspection/read-message";

/** What a message contains, as far as it could be decoded. */
export type Content =
  /** The value that its schema describes, or JSON without a schema. */
  | { readonly kind: "value"; readonly value: unknown }
  | { readonly kind: "text"; readonly text: string }
  | { readonly kind: "bytes" }
  /** Sent without a value, such as a tombstone. */
  | { readonly kind: "nothing" }
  | { readonly kind: "encrypted" };

/** A message that has been read and decoded. */
export interface SeenMessage extends ReadMessage {
  readonly content: Content;
  /** Why the value could not be decoded. Undefined if it could. */
  readonly problem: string | undefined;
}

/** Larger payloads are not parsed, because that could stop the page. */
const PARSED_BYTES_MAX = 1024 * 1024;

/** Values that are nested more often are shown as text. Reading them would exhaust the stack. */
const DEPTH_MAX = 100;

/** A value of any schema that is not decoded yet. */
export type Written = Undecoded<GenericRecord>;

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
export class MessageView extends MessageFields implements SeenMessage {
  readonly #message: Message<Written>;
  readonly #parsedBytesMax: number;
  #decoded: Pick<SeenMessage, "content" | "problem"> | undefined;

  constructor(message: Message<Written>, parsedBytesMax: number = Number.POSITIVE_INFINITY) {
    super(message);
    this.#message = message;
    this.#parsedBytesMax = parsedBytesMax;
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
