import type { SchemaInfo } from "@pulsewire/client";
import { wholeName } from "../topics/topic-name.ts";
import { fromUtf8, isPlainText, toUtf8 } from "./bytes.ts";
import { inPieces } from "./in-pieces.ts";
import { compact, hasLongInteger } from "./json-source.ts";
import { describeSchema, UNKNOWN_TYPE } from "./line-schema.ts";
import { MessageView, type SeenMessage } from "./seen-message.ts";
import { type CodecLibraries, codecOf, loadCodecLibraries, textSource, type ValueCodec } from "./value-codec.ts";

/** Characters that end a line, control a terminal, or are invisible. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: These are the characters to escape.
const UNSAFE = /[\0-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069\ufeff]/;
const ALL_UNSAFE = new RegExp(UNSAFE, "g");

/** Matches a text that may be JSON, or that needs escapes. */
const NEEDS_CARE = new RegExp(`${UNSAFE.source.slice(0, -1)}"\\\\[{]`);

/** Escapes what `JSON.stringify` leaves in strings. The source must have no line breaks or tabs between its tokens. */
function safe(source: string): string {
  if (!UNSAFE.test(source)) return source;
  const escaped = (character: string): string => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`;
  return inPieces(source, (piece) => piece.replace(ALL_UNSAFE, escaped));
}

interface KnownSchema {
  readonly codec: ValueCodec;
  /** The members `schema` and `logicalTypes` of the next line, with their commas. */
  member: string;
  readonly later: string;
}

/** Writes messages as JSON lines, from which `LineEncoder` makes the same payloads. */
export class LineWriter {
  readonly #libraries: CodecLibraries;
  readonly #schemas = new Map<SchemaInfo | undefined, KnownSchema>();
  /** The start of the lines of each partition. */
  readonly #heads = new Map<string, string>();
  /** The members that the messages of a batch share. */
  #origin = { publishTime: -1, producerName: "", members: "" };

  /** Resolves with a writer for messages with these schemas. Default: with any schema. */
  static async open(schemas?: readonly (SchemaInfo | undefined)[]): Promise<LineWriter> {
    return new LineWriter(await loadCodecLibraries(schemas));
  }

  constructor(libraries: CodecLibraries) {
    this.#libraries = libraries;
  }

  /** Returns the line of a message, without a line break. */
  lineOf(message: SeenMessage): string {
    const { id, partition, publishTime, eventTime, producerName, sentKey, orderingKey, properties } = message;
    const schema = this.#schemaOf(message);
    let line = `${this.#headOf(message.topic, partition)}${id}`;
    if (publishTime !== this.#origin.publishTime || producerName !== this.#origin.producerName) {
      // Joining makes one string, whereas a template makes a tree that each line would have to walk.
      const members = ['","publishTime":', publishTime, ',"producer":', safe(JSON.stringify(producerName))].join("");
      this.#origin = { publishTime, producerName, members };
    }
    line += this.#origin.members;
    if (eventTime !== 0) line += `,"eventTime":${eventTime}`;
    if (typeof sentKey === "string") line += `,"key":${safe(JSON.stringify(sentKey))}`;
    else if (sentKey !== undefined) line += `,"keyBase64":"${sentKey.toBase64()}"`;
    if (orderingKey !== undefined) line += `,"orderingKey":"${orderingKey.toBase64()}"`;
    for (const _ in properties) {
      line += `,"properties":${safe(JSON.stringify(properties))}`;
      break;
    }
    const gap = MessageView.gapOf(message);
    if (gap === "encrypted") return `${line},"encrypted":true,"base64":"${message.data.toBase64()}"}`;
    line += gap === "nothing" ? ',"value":null' : payloadMembers(message, schema.codec);
    const { member } = schema;
    schema.member = schema.later;
    const isUnknown = gap === undefined && message.schema === undefined && message.schemaVersion !== undefined;
    return `${line}${isUnknown ? `,"schema":{"type":"${UNKNOWN_TYPE}","version":${message.schemaVersion}}` : member}}`;
  }

  #headOf(topic: string, partition: number): string {
    let head = this.#heads.get(topic);
    if (head === undefined) {
      const name = safe(JSON.stringify(partition < 0 ? topic : wholeName(topic)));
      head = ['{"topic":', name, partition < 0 ? "" : `,"partition":${partition}`, ',"id":"'].join("");
      this.#heads.set(topic, head);
    }
    return head;
  }

  #schemaOf({ schema: info, schemaVersion }: SeenMessage): KnownSchema {
    let known = this.#schemas.get(info);
    if (known === undefined) {
      const isNone = info === undefined || info.type === "NONE" || info.type === "BYTES";
      const codec = codecOf(info, this.#libraries);
      const notation = codec.raw === undefined ? "" : ',"logicalTypes":true';
      const [member = "", later = ""] = (isNone ? [] : Object.values(describeSchema(info, schemaVersion))).map(
        (schema) => `${notation},"schema":${safe(JSON.stringify(schema))}`,
      );
      known = { codec, member, later };
      this.#schemas.set(info, known);
    }
    return known;
  }
}

/** Returns `value` if the payload can be decoded, and `base64` unless `value` has exactly its bytes. */
function payloadMembers({ data, sentKey, schema }: SeenMessage, codec: ValueCodec): string {
  const text = schema === undefined || schema.type === "STRING" ? fromUtf8(data) : undefined;
  if (text !== undefined && !NEEDS_CARE.test(text)) return `,"value":"${text}"`;
  let source: string;
  try {
    source =
      text !== undefined && (schema !== undefined || isPlainText(text))
        ? textSource(text)
        : codec.toJson(data, typeof sentKey === "string" && !codec.isText ? toUtf8(sentKey) : (sentKey as Uint8Array));
  } catch (error) {
    const problem = schema === undefined ? "" : `,"error":${safe(JSON.stringify((error as Error).message))}`;
    return `,"base64":"${data.toBase64()}"${problem}`;
  }
  // Without a schema or with STRING, a string stands for its text, so escapes change nothing.
  if (codec.isText && schema?.type !== "JSON" && source[0] === '"') return `,"value":${safe(source)}`;
  if (codec.isText && standsAlone(source) && fits(source, schema, codec)) return `,"value":${source}`;
  return `,"value":${safe(codec.isText || UNSAFE.test(source) ? compact(source) : source)},"base64":"${data.toBase64()}"`;
}

/** Returns whether JSON can be its own payload in a line. Beside `base64`, a sender notices if jq has rounded a number. */
function standsAlone(source: string): boolean {
  return source !== "null" && !UNSAFE.test(source) && source.trim() === source && !hasLongInteger(source);
}

/** Returns whether a sender would accept a value. Brokers store JSON without checking it against its schema. */
function fits(source: string, schema: SchemaInfo | undefined, codec: ValueCodec): boolean {
  try {
    return schema?.type !== "JSON" || codec.fromJson(source) !== undefined;
  } catch {
    return false;
  }
}

/** Resolves with the lines of messages, in their order. */
export async function toJsonLines(messages: readonly SeenMessage[]): Promise<string> {
  const writer = await LineWriter.open(messages.map(({ schema }) => schema));
  return messages.map((message) => `${writer.lineOf(message)}\n`).join("");
}
