import { fromUtf8 } from "@pulsewire/workbench/messages/bytes";
import { isUnedited, type MessageLine, parseLine, valueSource } from "@pulsewire/workbench/messages/line-parser";
import { type LineSchema, UNKNOWN_TYPE } from "@pulsewire/workbench/messages/line-schema";
import type { SeedMessage, SeedSchema, SeedTopic } from "./seed-record.ts";
import { readNumber, WrittenJson } from "./written-number.ts";

/** Marks a record whose messages have exactly its schema, or none, instead of the latest one of the topic. */
export const OWN_SCHEMA: unique symbol = Symbol("own schema");

export interface ExportedRecord extends SeedTopic {
  readonly [OWN_SCHEMA]?: boolean;
}

/** The line of a message whose schema can be binary. Only its codec can tell what the value means. */
export const LINE: unique symbol = Symbol("line");

export interface ExportedMessage extends SeedMessage {
  readonly [LINE]?: MessageLine;
}

/** Returns whether a line of a seed is a single message, as the console and `pulsewire tail --json` write it. */
export function isExportedLine(record: unknown): boolean {
  if (typeof record !== "object" || record === null || "messages" in record) return false;
  return "topic" in record && ("value" in record || "base64" in record);
}

/** Converts the exported lines of one file to records. */
export class ExportedLines {
  readonly #schemas = new Map<string, SeedSchema>();
  /** The topics that have got a schema from a line. */
  readonly #typedTopics = new Set<string | undefined>();

  /** Throws a `TypeError` if the line is invalid. */
  recordOf(text: string, { publishTime }: { readonly publishTime?: number }): ExportedRecord {
    const [line] = parseLine(text) as [MessageLine];
    const { topic, key, orderingKey, properties, eventTime, deliverAfterMs, deliverAt } = line;
    const known = line.schema && this.#schemaOf(line.schema);
    if (known !== undefined) this.#typedTopics.add(topic);
    const isTyped = this.#typedTopics.has(topic);
    const message = {
      ...payloadOf(line, known),
      ...(typeof key === "object" ? { keyBase64: key.toBase64() } : { key }),
      ...{ orderingKey: orderingKey?.toBase64(), properties, eventTime, publishTime },
      ...{ deliverAfterMs, deliverAt },
    };
    return { topic, schema: known, messages: [message], [OWN_SCHEMA]: isTyped } as ExportedRecord;
  }

  #schemaOf({ type, hash, definition, properties = {} }: LineSchema): SeedSchema {
    const name = hash ?? JSON.stringify([type, definition]);
    let known = this.#schemas.get(name);
    if (known !== undefined) return known;
    if (type === UNKNOWN_TYPE)
      throw new TypeError("The schema of the message was not available. Delete its member schema");
    if (hash !== undefined && definition === undefined) {
      throw new TypeError(`No earlier line has the definition of the ${type} schema ${hash}`);
    }
    const schema =
      typeof definition === "object"
        ? `{"key":${definition.key || '""'},"value":${definition.value || '""'}}`
        : definition;
    known = { type, schema: schema ?? "", properties };
    this.#schemas.set(name, known);
    return known;
  }
}

function payloadOf(line: MessageLine, schema: SeedSchema | undefined): ExportedMessage {
  const { data, json, string } = line;
  const value = valueSource(line);
  const isText = schema === undefined || schema.type === "STRING" || schema.type === "JSON";
  if (data !== undefined) {
    const base64 = data.toBase64();
    if (value === undefined) return { base64 };
    if (!isText) return { base64, [LINE]: line };
    const decoded = fromUtf8(data);
    if (decoded === undefined || decoded === string || isUnedited(value, decoded)) return { base64 };
    throw new TypeError("The value is not the one in base64. Delete one of them, or use pulsewire send");
  }
  if (json === "null") return { value: null };
  const given = string ?? (/^-?\d/.test(json as string) ? readNumber(json as string) : new WrittenJson(json as string));
  return isText && line.notation === "logical" ? { value: given } : { value: given, [LINE]: line };
}
