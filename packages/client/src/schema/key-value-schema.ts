import { joinLengthPrefixed, splitLengthPrefixed } from "@pulsewire/protocol";
import type { Shape } from "@pulsewire/schemas";
import { InvalidConfigurationError, reasonOf, SchemaError } from "../errors/errors.ts";
import { bytesOf, type Stored, writeValue } from "../kit/text-codec.ts";
import { checkOptions, oneOf } from "../options/check-options.ts";
import { checkSchema } from "./check-schema.ts";
import { encoder } from "./codec-functions.ts";
import {
  abilitiesOf,
  inputOf,
  type Negotiator,
  negotiatorOf,
  type Reading,
  readerFor,
  withAbilities,
  withInput,
} from "./negotiator.ts";
import type { Schema, SchemaReader } from "./schema.ts";
import { isSchemaTypeName, type SchemaInfo } from "./schema-info.ts";

/** A pair of a key and a value, sent as one message. */
export interface KeyValue<K, V> {
  /** The key, or `null` if the pair has no key. */
  key: K | null;
  /** The value, or `null` if the pair has no value. */
  value: V | null;
}

/** Options of `keyValueSchema`. */
export interface KeyValueOptions {
  /**
   * `INLINE` stores both parts in the payload. `SEPARATED` sends the key as the key of the message, which then
   * determines its partition, compaction, and consumer on Key_Shared subscriptions. Default `INLINE`.
   */
  encoding?: "INLINE" | "SEPARATED";
}

/**
 * Sends pairs of a key and a value, each with its own schema.
 *
 * @example
 * const schema = keyValueSchema(stringSchema(), int32Schema(), { encoding: "SEPARATED" });
 * await producer.send({ value: { key: "apple", value: 3 } });
 */
export function keyValueSchema<K, V, KR = K, VR = V>(
  key: Schema<K, KR>,
  value: Schema<V, VR>,
  options: KeyValueOptions = {},
): Schema<KeyValue<K, V>, KeyValue<KR, VR>> {
  if (checkSchema(key) === undefined || checkSchema(value) === undefined) {
    throw new InvalidConfigurationError("keyValueSchema needs a schema for keys and a schema for values");
  }
  checkOptions("keyValueSchema", options, { encoding: true });
  const separated = oneOf("encoding", options.encoding, ["INLINE", "SEPARATED"] as const, "INLINE") === "SEPARATED";
  const pairOf = separated ? separatedSchema : inlineSchema;
  const bind = (registered: SchemaInfo | undefined): Schema<KeyValue<K, V>, KeyValue<KR, VR>> => {
    const parts = registered?.type === "KEY_VALUE" ? keyValueParts(registered) : undefined;
    return pairOf(bound(key, parts?.key), bound(value, parts?.value));
  };
  const schema = { ...pairOf(key, value), ...(adapts(key) || adapts(value) ? { bind } : {}) };
  withInput(schema.encode, { shape: () => pairShape({ key, value }) });
  const readerOf = (writer: SchemaInfo | undefined): SchemaReader<KeyValue<KR, VR>> => {
    const parts = writer === undefined ? undefined : keyValueParts(writer);
    return keyValueReader(readerFor(key, parts?.key), readerFor(value, parts?.value), parts?.separated ?? separated);
  };
  const needsWriter = key.readerFor !== undefined || value.readerFor !== undefined;
  const pair = needsWriter ? { ...schema, readerFor: readerOf } : schema;
  if (![key, value].some((part) => negotiatorOf(part) ?? abilitiesOf(part)?.readerFor)) return pair;
  return withAbilities(pair, {
    negotiator:
      (negotiatorOf(key) ?? negotiatorOf(value)) && pairNegotiator(pair as Schema<unknown>, [key, value], separated),
    readerFor: (writer) => (needsWriter || writer?.type === "KEY_VALUE" ? readerOf(writer) : pair),
  });
}

type Part = Schema<never, unknown>;

function pairShape(parts: Readonly<Record<string, Part>>): Shape {
  const fields = Object.entries(parts).map(
    ([name, part]) => ({ name, shape: inputOf(part)?.shape() ?? { kind: "any" }, presence: "required" }) as const,
  );
  return { kind: "object", fields, items: undefined };
}

function pairNegotiator(pair: Schema<unknown>, [key, value]: [Part, Part], separated: boolean): Negotiator {
  const encoding = separated ? "SEPARATED" : "INLINE";
  /** Calls a function for the key and the value, with their parts of the topic's schema. */
  const both = <T>(versions: SchemaInfo[], use: (part: Part, info: SchemaInfo, earlier: SchemaInfo[]) => T): [T, T] => {
    const [latest, ...earlier] = versions.filter(({ type }) => type === "KEY_VALUE").map(keyValueParts);
    const of = (part: Part, name: "key" | "value"): T =>
      use(
        part,
        latest![name],
        earlier.map((parts) => parts[name]),
      );
    return [of(key, "key"), of(value, "value")];
  };
  return {
    writerFor(registered) {
      if (registered?.type !== "KEY_VALUE") return pair;
      const parts = both([registered], (part, info) => negotiatorOf(part)?.writerFor(info) ?? bound(part, info));
      return (
        parts[0] === key && parts[1] === value ? pair : keyValueSchema(...parts, { encoding })
      ) as Schema<unknown>;
    },
    fallbackFor(registered, earlier = []) {
      if (registered.type !== "KEY_VALUE") throw new TypeError(`the topic has a schema of the type ${registered.type}`);
      return keyValueInfo(
        ...both(
          [registered, ...earlier],
          (part, info, before) => negotiatorOf(part)?.fallbackFor(info, before) ?? part.info,
        ),
        encoding,
      );
    },
    readingOf(registered, earlier = []) {
      if (registered?.type !== "KEY_VALUE") return { offer: pair.info };
      // The broker still checks a part without a validator.
      const [first, second] = both([registered, ...earlier], (part, info, before): Reading => {
        const reading = negotiatorOf(part)?.readingOf(info, before);
        return reading === undefined ? { offer: part.info } : { ...reading, offer: reading.offer ?? info };
      });
      return { offer: keyValueInfo(first.offer, second.offer, encoding), problem: first.problem ?? second.problem };
    },
  };
}

/** Returns whether a part takes its dialect of JSON from the topic. */
function adapts(part: Schema<never, unknown>): boolean {
  return part.info?.type === "JSON" && part.bind !== undefined;
}

function bound<T, R>(part: Schema<T, R>, registered: SchemaInfo | undefined): Schema<T, R> {
  return (adapts(part) ? part.bind?.(registered) : undefined) ?? part;
}

function inlineSchema<K, V, KR, VR>(
  key: Schema<K, KR>,
  value: Schema<V, VR>,
): Schema<KeyValue<K, V>, KeyValue<KR, VR>> {
  return {
    info: keyValueInfo(key.info, value.info, "INLINE"),
    encode: encoder((pair: KeyValue<K, V>, stored) => {
      checkPair(pair);
      const storedKey = stored && { value: pair.key };
      const storedValue = stored && { value: pair.value };
      const parts = [encodePart("key", key, pair.key, storedKey), encodePart("value", value, pair.value, storedValue)];
      if (stored !== undefined) stored.value = { key: storedKey?.value, value: storedValue?.value };
      return joinLengthPrefixed(parts);
    }),
    ...keyValueReader(key, value, false),
  };
}

function separatedSchema<K, V, KR, VR>(
  key: Schema<K, KR>,
  value: Schema<V, VR>,
): Schema<KeyValue<K, V>, KeyValue<KR, VR>> {
  return {
    info: keyValueInfo(key.info, value.info, "SEPARATED"),
    encode(pair: KeyValue<K, V>): Uint8Array | null {
      checkPair(pair);
      return encodePart("value", value, pair.value);
    },
    keyOf(pair: KeyValue<K, V>): Uint8Array | undefined {
      try {
        return encodePart("key", key, pair.key) ?? undefined;
      } catch (error) {
        const detail = `the value does not match the KEY_VALUE schema: ${reasonOf(error)}`;
        throw new SchemaError("SchemaEncoding", detail, { cause: error });
      }
    },
    ...keyValueReader(key, value, true),
  };
}

/** Returns a reader for pairs, from the readers of both parts. */
export function keyValueReader<KR, VR>(
  key: SchemaReader<KR>,
  value: SchemaReader<VR>,
  separated: boolean,
): SchemaReader<KeyValue<KR, VR>> {
  if (separated) {
    return {
      decode: (data, messageKey, hasNullValue) => ({
        key: messageKey === undefined ? null : key.decode(messageKey),
        value: data.length > 0 ? value.decode(data) : hasNullValue === false ? emptyValue(value, data) : null,
      }),
    };
  }
  return {
    decode(data) {
      const [keyData, valueData] = splitLengthPrefixed(data, 2);
      return {
        key: keyData === null || keyData === undefined ? null : key.decode(keyData),
        value: valueData === null || valueData === undefined ? null : value.decode(valueData),
      };
    },
  };
}

/** Returns the value that has no bytes, or `null` if the schema has none. Some clients send tombstones in this form. */
function emptyValue<R>(reader: SchemaReader<R>, data: Uint8Array): R | null {
  try {
    return reader.decode(data);
  } catch {
    return null;
  }
}

function encodePart<T>(
  name: "key" | "value",
  schema: Schema<T, unknown>,
  part: T | null,
  stored?: Stored,
): Uint8Array | null {
  if (part === null) return null;
  try {
    const data = writeValue(schema, part, stored);
    return data === null ? null : bytesOf(data);
  } catch (error) {
    throw new TypeError(`${name}: ${reasonOf(error)}`, { cause: error });
  }
}

function checkPair(pair: unknown): void {
  if (typeof pair === "object" && pair !== null && "key" in pair && "value" in pair) return;
  throw new TypeError("a KEY_VALUE value must be an object with a key and a value");
}

const BYTES: SchemaInfo = { name: "Bytes", type: "BYTES", schema: /* @__PURE__ */ new Uint8Array(0), properties: {} };

function keyValueInfo(
  key: SchemaInfo | undefined,
  value: SchemaInfo | undefined,
  encoding: "INLINE" | "SEPARATED",
): SchemaInfo {
  const parts = { key: key ?? BYTES, value: value ?? BYTES };
  const properties: Record<string, string> = { "kv.encoding.type": encoding };
  for (const [part, info] of Object.entries(parts)) {
    properties[`${part}.schema.name`] = info.name;
    properties[`${part}.schema.type`] = info.type;
    properties[`${part}.schema.properties`] = JSON.stringify(info.properties);
  }
  const schema = joinLengthPrefixed([parts.key.schema, parts.value.schema]);
  return { name: "KeyValue", type: "KEY_VALUE", schema, properties };
}

/** Splits a registered KEY_VALUE schema into its parts. Throws if the schema is invalid. */
export function keyValueParts(info: SchemaInfo): { key: SchemaInfo; value: SchemaInfo; separated: boolean } {
  const [keySchema, valueSchema] = splitLengthPrefixed(info.schema, 2);
  const part = (name: string, schema: Uint8Array | null | undefined): SchemaInfo => {
    const type = info.properties[`${name}.schema.type`] ?? "BYTES";
    if (!isSchemaTypeName(type)) throw new TypeError(`the ${name} of a KEY_VALUE schema has the unknown type ${type}`);
    const properties = JSON.parse(info.properties[`${name}.schema.properties`] ?? "{}") as Record<string, string>;
    return { name: info.properties[`${name}.schema.name`] ?? "", type, schema: schema ?? BYTES.schema, properties };
  };
  return {
    key: part("key", keySchema),
    value: part("value", valueSchema),
    separated: info.properties["kv.encoding.type"] === "SEPARATED",
  };
}
