import { joinLengthPrefixed, SchemaType, splitLengthPrefixed } from "@pulsewire/protocol";
import {
  type AvroType,
  isJsonArray,
  isJsonObject,
  type Json,
  jsonText,
  type ParseOptions,
  parseAvro,
  parseJson,
} from "@pulsewire/schemas";
import { type SchemaInfo, schemaTypeNamed } from "./schema-info.ts";

/** Keeps a byte order mark, which Pulsar rejects. */
const decoder = new TextDecoder("utf-8", { ignoreBOM: true });
const encoder = new TextEncoder();

/**
 * Converts the definition of a schema from the text of the REST API to the bytes of the protocol. The text of a
 * KEY_VALUE schema is JSON with the definitions of both parts. Throws a `SyntaxError` if it is not.
 */
export function definitionBytes(type: number, text: string): Uint8Array {
  if (type !== SchemaType.KeyValue) return encoder.encode(text);
  const parts = parseJson(text === "" ? "{}" : text);
  if (!isJsonObject(parts)) throw new SyntaxError('expected an object with the fields "key" and "value"');
  const { key = "", value = "" } = parts;
  return joinLengthPrefixed([key, value].map((part) => encoder.encode(part === "" ? "" : jsonText(part))));
}

/** Returns the definition of a schema as the REST API shows it. */
export function definitionText({ type, data }: Pick<SchemaInfo, "type" | "data">): string {
  if (type !== SchemaType.KeyValue) return decoder.decode(data);
  try {
    const texts = splitLengthPrefixed(data, 2).map((part) => (part === null ? "" : decoder.decode(part)));
    const [key = "", value = ""] = texts.map((text) => (text === "" ? "" : parseJson(text)));
    return jsonText({ key, value });
  } catch {
    // The part of a schema without a definition can have any bytes.
    return decoder.decode(data);
  }
}

/** Returns a stored definition in the form of the protocol. Earlier versions stored uploaded KEY_VALUE schemas as text. */
export function storedDefinition(type: number, data: Uint8Array): Uint8Array {
  if (type !== SchemaType.KeyValue || data[0] === 0) return data;
  try {
    return definitionBytes(type, decoder.decode(data));
  } catch {
    return data;
  }
}

export function hasAvroDefinition(type: number): boolean {
  return type === SchemaType.Avro || type === SchemaType.Json || type === SchemaType.Protobuf;
}

/** Parses the definition of an AVRO, JSON or PROTOBUF schema. Returns the error if it is invalid. */
export function avroDefinition({ data }: SchemaInfo, options?: ParseOptions): AvroType | Error {
  try {
    return parseAvro(decoder.decode(data), options);
  } catch (error) {
    return error as Error;
  }
}

/** Returns the id of a definition in the JSON Schema format of Pulsar 2.0, or undefined for any other definition. */
export function legacyJsonDefinition({ data }: SchemaInfo): { id: Json | undefined } | undefined {
  try {
    const json = parseJson(decoder.decode(data));
    return isJsonObject(json) && isJsonSchema(json) ? { id: json.id } : undefined;
  } catch {
    return undefined;
  }
}

function isJsonSchema(json: Json): boolean {
  if (!isJsonObject(json) || typeof json.type !== "string") return false;
  if (!/^(object|array|string|integer|number|boolean|null|any)$/.test(json.type)) return false;
  const { properties = {}, items = [] } = json;
  if (json.type === "array") return isJsonArray(items) ? items.every(isJsonSchema) : isJsonSchema(items);
  return json.type !== "object" || (isJsonObject(properties) && Object.values(properties).every(isJsonSchema));
}

/** Returns the two schemas in a KEY_VALUE schema. Throws an error if its bytes or properties are invalid. */
export function keyValueParts({ data, properties }: SchemaInfo): { key: SchemaInfo; value: SchemaInfo } {
  const [key, value] = splitLengthPrefixed(data, 2);
  const part = (name: string, bytes: Uint8Array | null | undefined): SchemaInfo => {
    const typeName = properties[`${name}.schema.type`] ?? "BYTES";
    const type = schemaTypeNamed(typeName);
    if (type === undefined) throw new TypeError(`the ${name} has the unknown type ${typeName}`);
    const inner = parseJson(properties[`${name}.schema.properties`] || "{}") ?? {};
    if (!isJsonObject(inner)) throw new TypeError(`the properties of the ${name} are not an object`);
    const texts = Object.entries(inner).map(([k, v]) => [k, typeof v === "string" ? v : jsonText(v)]);
    return { type, data: bytes ?? new Uint8Array(0), properties: Object.fromEntries(texts) };
  };
  return { key: part("key", key), value: part("value", value) };
}
