import { SchemaType } from "@pulsewire/protocol";
import { sameBytes } from "@pulsewire/runtime";
import { type MessageLine, valueSource } from "@pulsewire/workbench/messages/line-parser";
import { encodeValue, isValueOfPayload } from "@pulsewire/workbench/messages/line-value";
import type { Encoded, ValueCodec } from "@pulsewire/workbench/messages/value-codec";
import { type SchemaInfo, schemaTypeName } from "../../broker/schemas/schema-info.ts";
import { type ExportedMessage, LINE } from "./exported-lines.ts";
import type { SeedMessage } from "./seed-record.ts";
import { exactJson, typedJson, WrittenNumber } from "./written-number.ts";

/** The types whose values have parts. The others have one number, time or truth value. */
const COMPOSITE: readonly number[] = [SchemaType.Avro, SchemaType.ProtobufNative, SchemaType.KeyValue];

const encoder = new TextEncoder();

/** Returns whether a topic stores its values as text, without checking them. */
export function isText(schema: SchemaInfo | undefined): boolean {
  return schema === undefined || schema.type === SchemaType.None || schema.type === SchemaType.String;
}

/** Returns the payload of a value in a topic for text or JSON, with the digits that a file has. */
export function textPayload(value: unknown, schema: SchemaInfo | undefined): Uint8Array {
  const isLiteral = isText(schema) && (typeof value === "string" || value instanceof WrittenNumber);
  return encoder.encode(isLiteral ? String(value) : exactJson(value));
}

/** Loads the codec that `pulsewire send` uses for a schema. */
export async function loadSchemaCodec({ type, data, properties }: SchemaInfo): Promise<ValueCodec> {
  const { loadCodec } = await import("@pulsewire/workbench/messages/value-codec");
  return loadCodec({ name: "", type: schemaTypeName(type) as never, schema: data, properties });
}

/** Encodes a value with the codec of a schema. Throws a `TypeError` that names the field if the value does not fit. */
export function typedPayload(message: ExportedMessage, { type }: SchemaInfo, codec: ValueCodec): Encoded {
  const { value, [LINE]: line } = message;
  try {
    if (line !== undefined) return linePayload(line, codec);
    if (type === SchemaType.Json) return codec.fromJson(exactJson(value));
    return codec.fromJson((COMPOSITE.includes(type) ? undefined : numberText(value)) ?? typedJson(value));
  } catch (cause) {
    const { message } = cause as Error;
    throw new TypeError(`the value does not fit the ${schemaTypeName(type)} schema: ${message}`, { cause });
  }
}

/** Returns the payload of an exported line, or encodes its value if that has been edited. */
function linePayload(line: MessageLine, codec: ValueCodec): Encoded {
  const { data, key, notation } = line;
  const value = valueSource(line) as string;
  const keyBytes = typeof key === "string" ? encoder.encode(key) : key;
  if (data !== undefined && isValueOfPayload(codec, value, line, keyBytes)) return { data };
  return value === "null" ? { data: null } : encodeValue(codec, value, notation);
}

/** Returns all digits of a number in decimal, or undefined for other values. */
function numberText(value: unknown): string | undefined {
  if (value instanceof WrittenNumber) return value.decimal;
  return Number.isInteger(value) && value !== 0 ? String(BigInt(value as number)) : undefined;
}

/** Returns the most readable form of a payload from which a seed restores the same bytes. */
export function readablePayload(
  data: Uint8Array,
  schema: SchemaInfo | undefined,
): Pick<SeedMessage, "value" | "base64"> {
  if (!isText(schema) && schema?.type !== SchemaType.Json) return { base64: data.toBase64() };
  const text = new TextDecoder().decode(data);
  try {
    const value: unknown = isText(schema) ? text : JSON.parse(text);
    if (value !== null && sameBytes(textPayload(value, schema), data)) return { value };
  } catch {
    // The payload is not JSON.
  }
  return { base64: data.toBase64() };
}
