import type { Schema, SchemaInfo, SchemaTypeName } from "@pulsewire/client";
import { isHex } from "@pulsewire/runtime/hex";
import {
  type AvroType,
  decodeAvro,
  encodeAvro,
  encodeAvroJson,
  eventChecker,
  isJsonArray,
  isJsonObject,
  type Json,
  logicalTextOf,
  parseAvro,
  parseJson,
  parseWrittenJson,
  typesIn,
} from "@pulsewire/schemas";
import { parseDate } from "../times.ts";
import { fromUtf8, textIn, toUtf8 } from "./bytes.ts";
import { isJson, memberOf } from "./json-source.ts";
import { pairDefinitions } from "./line-schema.ts";
import { loadProtobuf, type ProtobufLibrary, protobufFormat, requireProtobuf } from "./protobuf-format.ts";
import { jsonOf } from "./seen-message.ts";

/** An encoded value. */
export interface Encoded {
  readonly data: Uint8Array | null;
  /** Set if the schema stores a part of the value as the key of the message. */
  readonly key?: Uint8Array | undefined;
}

/** Converts between the payloads of one schema and the source of JSON. All methods throw if a value does not fit. */
export interface ValueCodec {
  /** Whether a payload is the text of its value, so that it can be read without the schema. */
  readonly isText: boolean;
  toJson(data: Uint8Array, key?: Uint8Array): string;
  fromJson(source: string): Encoded;
  /** Encodes what a user has typed: the text itself for strings and times, and otherwise JSON. */
  fromText(text: string): Encoded;
  /** The codec with the raw values that earlier versions exported. Only set if the schema can have logical types. */
  readonly raw?: ValueCodec | undefined;
  /** The codec without Avro's standard JSON, in which any text is valid as bytes. Only set if it differs. */
  readonly strict?: ValueCodec | undefined;
}

/** The code that codecs need. It is large, so pages and commands load it on demand. */
export interface CodecLibraries {
  readonly client: typeof import("@pulsewire/client/codecs");
  readonly protobuf: ProtobufLibrary | undefined;
}

/** Loads the code for the codecs of some schemas. Default: for all. */
export async function loadCodecLibraries(schemas?: readonly (SchemaInfo | undefined)[]): Promise<CodecLibraries> {
  const hasProtobuf = (info: SchemaInfo | undefined): boolean =>
    info !== undefined && [info.type, ...Object.values(info.properties)].includes("PROTOBUF_NATIVE");
  return {
    client: await import("@pulsewire/client/codecs"),
    protobuf: (schemas?.some(hasProtobuf) ?? true) ? await loadProtobuf() : undefined,
  };
}

export async function loadCodec(info: SchemaInfo | undefined): Promise<ValueCodec> {
  return codecOf(info, await loadCodecLibraries([info]));
}

/** Returns the codec of a schema. If the schema is invalid or of an unsupported type, its methods throw. */
export function codecOf(info: SchemaInfo | undefined, libraries: CodecLibraries): ValueCodec {
  if (info === undefined) return textCodec(textIn);
  try {
    return typedCodec(info, libraries);
  } catch (error) {
    const fail = (): never => {
      throw error;
    };
    return { isText: false, toJson: fail, fromJson: fail, fromText: fail };
  }
}

function typedCodec(info: SchemaInfo, libraries: CodecLibraries): ValueCodec {
  switch (info.type) {
    case "NONE":
    case "BYTES":
      return textCodec(textIn);
    case "STRING":
      return textCodec(fromUtf8);
    case "JSON":
      return jsonCodec(info, libraries);
    case "AVRO":
      return avroCodec(new TextDecoder().decode(info.schema));
    case "PROTOBUF_NATIVE":
      return protobufCodec(info, libraries);
    case "KEY_VALUE":
      return pairCodec(info, libraries);
    default:
      return scalarCodec(info.type, libraries);
  }
}

/** Returns a text as JSON: an object or an array as it is, and any other text as a string. */
export function textSource(text: string): string {
  return /^\s*[[{]/.test(text) && /[\]}]$/.test(text.trimEnd()) && isJson(text) ? text : JSON.stringify(text);
}

function textCodec(read: (data: Uint8Array) => string | undefined): ValueCodec {
  return {
    isText: true,
    toJson(data) {
      const text = read(data);
      if (text === undefined) throw new TypeError("The payload is not text");
      return textSource(text);
    },
    fromJson: (source) => ({ data: toUtf8(source[0] === '"' ? JSON.parse(source) : source) }),
    fromText: (text) => ({ data: toUtf8(text) }),
  };
}

function jsonCodec(info: SchemaInfo, { client }: CodecLibraries): ValueCodec {
  const checked = client.autoProduceSchema().bind?.(info) as Schema<Uint8Array>;
  const checkEvents = eventChecker(new TextDecoder().decode(info.schema), info.properties);
  const fromJson = (source: string): Encoded => ({ data: checked.encode(toUtf8(source)) });
  return {
    isText: true,
    toJson(data) {
      const text = fromUtf8(data);
      if (text === undefined || !isJson(text)) throw new TypeError("The payload is not JSON");
      return text;
    },
    fromJson,
    // Only what a user types must be a whole event. A copy or a test's seed can be a bad one on purpose.
    fromText(text) {
      const encoded = fromJson(text);
      checkEvents?.(text);
      return encoded;
    },
  };
}

function binaryCodec(decode: (data: Uint8Array) => unknown, encode: (source: string) => Uint8Array | null): ValueCodec {
  const fromJson = (source: string): Encoded => ({ data: encode(source) });
  return { isText: false, toJson: (data) => jsonOf(decode(data)), fromJson, fromText: fromJson };
}

function avroCodec(definition: string): ValueCodec {
  const type = parseAvro(definition, { lenient: true });
  const codecFor = (type: AvroType, encode: (type: AvroType, source: string) => Uint8Array): ValueCodec =>
    binaryCodec(
      (data) => decodeAvro(type, data),
      (source) => encode(type, source),
    );
  const strictly = (type: AvroType, source: string): Uint8Array => encodeAvro(type, parseWrittenJson(source));
  const raw = typesIn(type).some(logicalTextOf)
    ? codecFor(parseAvro(definition, { lenient: true, ignoresLogicalTypes: true }), strictly)
    : undefined;
  return { ...codecFor(type, encodeAvroJson), raw, strict: codecFor(type, strictly) };
}

function protobufCodec(info: SchemaInfo, { protobuf }: CodecLibraries): ValueCodec {
  const schema = requireProtobuf(protobuf).protobufNativeSchema(new TextDecoder().decode(info.schema));
  const encode = (source: string): Uint8Array | null => schema.encode(withNumbers(parseJson(source)));
  const raw = binaryCodec(protobufFormat(protobuf, { rawTimes: true }).reader(info).decode, encode);
  return { ...binaryCodec(protobufFormat(protobuf).reader(info).decode, encode), raw };
}

/** Converts the integers that fit to numbers, which Protobuf's enums and floating-point fields require. */
function withNumbers(value: Json): unknown {
  if (typeof value === "bigint") return Number.isSafeInteger(Number(value)) ? Number(value) : value;
  if (isJsonArray(value)) return value.map(withNumbers);
  if (!isJsonObject(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([name, part]) => [name, withNumbers(part)]));
}

function scalarCodec(type: SchemaTypeName, { client }: CodecLibraries): ValueCodec {
  const scalars: Partial<Record<SchemaTypeName, [() => Schema<never, unknown>, (text: string) => unknown]>> = {
    BOOLEAN: [client.booleanSchema, booleanOf],
    INT8: [client.int8Schema, numberOf],
    INT16: [client.int16Schema, numberOf],
    INT32: [client.int32Schema, numberOf],
    INT64: [client.int64Schema, integerOf],
    FLOAT: [client.floatSchema, numberOf],
    DOUBLE: [client.doubleSchema, numberOf],
    DATE: [client.dateSchema, dateOf],
    TIME: [client.timeSchema, dateOf],
    TIMESTAMP: [client.timestampSchema, dateOf],
    INSTANT: [client.instantSchema, String],
    LOCAL_DATE: [client.localDateSchema, String],
    LOCAL_TIME: [client.localTimeSchema, String],
    LOCAL_DATE_TIME: [client.localDateTimeSchema, String],
  };
  const [create, parse] = scalars[type] ?? [];
  if (create === undefined || parse === undefined) {
    throw new TypeError(`A schema of the type ${type} does not describe its payloads. They can only be sent as base64`);
  }
  const schema = create();
  const fromText = (given: string): Encoded => {
    const text = given.trim();
    return { data: schema.encode(parse(text[0] === '"' ? JSON.parse(text) : text) as never) };
  };
  const toJson = (data: Uint8Array): string => {
    const value = schema.decode(data);
    return jsonOf(typeof value === "bigint" && Number.isSafeInteger(Number(value)) ? Number(value) : value);
  };
  return { isText: false, toJson, fromJson: fromText, fromText };
}

function booleanOf(text: string): boolean {
  if (text !== "true" && text !== "false") throw new TypeError(`${text} is neither true nor false`);
  return text === "true";
}

function numberOf(text: string): number {
  const isDecimal = /^[-+]?(\d+\.?\d*|\.\d+)(e[-+]?\d+)?$/i.test(text) && Number.isFinite(Number(text));
  if (!isDecimal && !/^(NaN|-?Infinity)$/.test(text)) throw new TypeError(`${text} is not a number`);
  return Number(text);
}

function integerOf(text: string): bigint {
  if (!/^[-+]?\d+$/.test(text)) throw new TypeError(`${text} is not a whole number`);
  return BigInt(text);
}

function dateOf(text: string): Date {
  if (/^-?\d+$/.test(text)) return new Date(Number(text));
  if (/\.\d{3}\d*[1-9]/.test(text)) throw new TypeError(`${text} is more precise than the schema's milliseconds`);
  // A stored value lasts, so its date must be in the one form that is never ambiguous.
  const ms = /^[-+]?\d+-/.test(text) ? parseDate(text) : undefined;
  if (ms !== undefined) return new Date(ms);
  throw new TypeError(`${text} is not a time. Write it as 2026-12-20T12:00:00Z, or in ms since 1970`);
}

function pairCodec(info: SchemaInfo, libraries: CodecLibraries): ValueCodec {
  const definitions = pairDefinitions(info);
  const partOf = (name: "key" | "value"): ValueCodec => {
    const type = (info.properties[`${name}.schema.type`] ?? "BYTES") as SchemaTypeName;
    const properties = JSON.parse(info.properties[`${name}.schema.properties`] ?? "{}");
    const part = { name, type, schema: definitions[name], properties };
    return type === "BYTES" || type === "NONE" ? HEXADECIMAL : typedCodec(part, libraries);
  };
  const key = partOf("key");
  const value = partOf("value");
  const encoding = info.properties["kv.encoding.type"] === "SEPARATED" ? "SEPARATED" : "INLINE";
  const joined = (key: ValueCodec, value: ValueCodec): ValueCodec =>
    joinedCodec(libraries.client.keyValueSchema(sourceSchema(key), sourceSchema(value), { encoding }));
  const variant = (name: "raw" | "strict"): ValueCodec | undefined =>
    (key[name] ?? value[name]) && joined(key[name] ?? key, value[name] ?? value);
  return { ...joined(key, value), raw: variant("raw"), strict: variant("strict") };
}

/** Returns a schema whose values are the source of JSON. */
function sourceSchema(codec: ValueCodec): Schema<string> {
  return { info: undefined, encode: (source) => codec.fromJson(source).data, decode: (data) => codec.toJson(data) };
}

function joinedCodec(schema: Schema<{ key: string | null; value: string | null }>): ValueCodec {
  const fromJson = (source: string): Encoded => {
    if (
      Object.keys(JSON.parse(source) ?? {})
        .sort()
        .join() !== "key,value"
    ) {
      throw new TypeError('The value of a KEY_VALUE schema must be {"key": …, "value": …}');
    }
    const [key = null, value = null] = ["key", "value"].map((name) => {
      const part = memberOf(source, name);
      return part === "null" ? null : part;
    });
    return { data: schema.encode({ key, value }), key: schema.keyOf?.({ key, value }) };
  };
  const toJson = (data: Uint8Array, messageKey?: Uint8Array): string => {
    const { key, value } = schema.decode(data, messageKey, false);
    return `{"key":${key},"value":${value}}`;
  };
  return { isText: false, toJson, fromJson, fromText: fromJson };
}

/** Bytes in a pair, which are written as those of Avro. */
const HEXADECIMAL: ValueCodec = binaryCodec(
  (bytes) => bytes.toHex(),
  (source) => {
    const text = source.slice(1, -1);
    if (source[0] !== '"' || !isHex(text)) throw new TypeError("bytes must be hexadecimal");
    return Uint8Array.fromHex(text);
  },
);
