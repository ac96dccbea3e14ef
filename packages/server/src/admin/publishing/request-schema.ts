import { joinLengthPrefixed, type MessageMetadata, type Schema, SchemaType } from "@pulsewire/protocol";
import { fromAnyBase64 } from "@pulsewire/runtime";
import { BYTES_TYPE, schemaInfoOf, schemaTypeName, schemaTypeNamed } from "../../broker/schemas/schema-info.ts";
import type { AdminCall } from "../admin-call.ts";
import { AdminError } from "../admin-error.ts";
import { isRecord } from "../request-body.ts";
import { schemaTypeOf } from "../schemas/schemas.ts";
import { encodeValue } from "./encode-value.ts";

const TEXT: Schema = {
  name: "String",
  type: SchemaType.String,
  schemaData: new Uint8Array(0),
  properties: [{ key: "__charset", value: "UTF-8" }],
};

const BYTES: Schema = { name: "Bytes", type: SchemaType.None, schemaData: new Uint8Array(0) };

/**
 * Returns the schema of the messages in a request: a version of the topic's schema, or the given schema. Without either,
 * messages are text.
 */
export async function requestSchema(call: AdminCall, request: Record<string, unknown>): Promise<Schema> {
  const { keySchema, valueSchema, schemaVersion = -1 } = request;
  if (!Number.isInteger(schemaVersion)) throw new AdminError(400, "schemaVersion must be an integer");
  const schema =
    schemaVersion === -1 ? givenSchemas(keySchema, valueSchema) : await storedSchema(call, schemaVersion as number);
  const { key = SchemaType.String, value } = encodingOf(schema);
  const unsupported = [key, value].find((type) => !isSupported(type));
  if (unsupported !== undefined) {
    const type = schemaTypeName(unsupported);
    throw new AdminError(501, `This server does not publish messages with the schema ${type} over HTTP.`);
  }
  return schema;
}

/** Returns the schema of the values, or a KEY_VALUE schema with separate keys if the keys have a schema too. */
function givenSchemas(keySchema: unknown, valueSchema: unknown): Schema {
  const value = givenSchema("valueSchema", valueSchema);
  if (!keySchema) return value;
  const key = givenSchema("keySchema", keySchema);
  const described = Object.entries({ key, value }).flatMap(([part, schema]) => [
    { key: `${part}.schema.name`, value: schema.name },
    { key: `${part}.schema.type`, value: schema === BYTES ? "BYTES" : schemaTypeName(schema.type) },
    { key: `${part}.schema.properties`, value: JSON.stringify(schemaInfoOf(schema).properties) },
  ]);
  return {
    name: "KeyValue",
    type: SchemaType.KeyValue,
    schemaData: joinLengthPrefixed([key.schemaData, value.schemaData]),
    properties: [...described, { key: "kv.encoding.type", value: "SEPARATED" }],
  };
}

/** Returns the types with which keys and values are encoded, and whether the payload contains both. */
function encodingOf(schema: Schema): { key?: number; value: number; isInline?: boolean } {
  if (schema.type !== SchemaType.KeyValue) return { value: schema.type };
  const { properties } = schemaInfoOf(schema);
  const typeOf = (part: string): number => {
    const type = schemaTypeNamed(properties[`${part}.schema.type`] ?? "BYTES") ?? SchemaType.KeyValue;
    return type === BYTES_TYPE ? SchemaType.None : type;
  };
  return { key: typeOf("key"), value: typeOf("value"), isInline: properties["kv.encoding.type"] !== "SEPARATED" };
}

async function storedSchema({ context, topic }: AdminCall, version: number): Promise<Schema> {
  const found = await context.resources.schemas.get(topic, version);
  if (found === undefined) throw new AdminError(404, `Topic ${topic} has no version ${version} of its schema`);
  const properties = Object.entries(found.properties).map(([key, value]) => ({ key, value }));
  return { name: "", type: found.type as SchemaType, schemaData: found.data, properties };
}

/** Parses a schema as Pulsar's clients describe it: JSON text, whose definition is in base64. */
function givenSchema(field: string, text: unknown): Schema {
  if (text === undefined || text === null || text === "") return TEXT;
  try {
    const info: unknown = JSON.parse(String(text));
    if (!isRecord(info)) throw new TypeError("it is not an object");
    const { name = "", schema = "", type, properties } = info;
    if (schemaTypeOf(type) === BYTES_TYPE) return BYTES;
    return {
      name: String(name),
      type: schemaTypeOf(type) as SchemaType,
      schemaData: fromAnyBase64(String(schema)),
      properties: Object.entries(isRecord(properties) ? properties : {}).map(([key, v]) => ({ key, value: String(v) })),
    };
  } catch (cause) {
    throw new AdminError(400, `${field} is invalid: ${(cause as Error).message}`, { cause });
  }
}

function isSupported(type: number): boolean {
  const sample = type === SchemaType.Bool ? true : 0;
  return encodeValue(sample, type) !== undefined;
}

type EncodedMessage = { payload: Uint8Array } & Pick<MessageMetadata, "partitionKey" | "partitionKeyB64Encoded">;

/** Encodes the texts of a message as its schema requires. Throws a `TypeError` or `SyntaxError` for other texts. */
export function encodeMessage(schema: Schema, keyText: string | undefined, valueText: string): EncodedMessage {
  const types = encodingOf(schema);
  const payload = encodeText(valueText, types.value);
  const key = types.key === undefined || keyText === undefined ? null : encodeText(keyText, types.key);
  if (types.isInline) return { payload: joinLengthPrefixed([key, payload]) };
  return key === null ? { payload } : { payload, partitionKey: key.toBase64(), partitionKeyB64Encoded: true };
}

function encodeText(text: string, type: number): Uint8Array {
  // JSON is only checked, because writing it again would round large numbers.
  if (type === SchemaType.Json) {
    JSON.parse(text);
    return new TextEncoder().encode(text);
  }
  return encodeValue(parsed(text, type), type) as Uint8Array;
}

function parsed(text: string, type: number): unknown {
  if (type === SchemaType.None || type === SchemaType.String) return text;
  if (type === SchemaType.Bool) return /^(true|false)$/i.test(text) ? text.toLowerCase() === "true" : text;
  // An `Int64` can be larger than the largest exact `number`.
  if (type === SchemaType.Int64 && /^[+-]?\d+$/.test(text)) return BigInt(text.replace("+", ""));
  return text.trim() === "" || Number.isNaN(Number(text)) ? text : Number(text);
}
