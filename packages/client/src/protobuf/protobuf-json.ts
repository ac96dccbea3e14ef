// Converts between JSON and plain values. A value can mix Protobuf's standard JSON with the form of plain values. What is
// neither passes unchanged, so that the encoder rejects it with its path.
import { create, type DescMessage, fromJson, toJson } from "@bufbuild/protobuf";
import { DurationSchema, FieldMaskSchema, TimestampSchema } from "@bufbuild/protobuf/wkt";
import { EnumType, isList, type MessageField, MessageType, type Plain, type ValueType } from "./message-type.ts";
import { checkDepth, packedAny, packedType } from "./protobuf-value.ts";
import { kindOf, misfit, NUMBER } from "./scalar-value.ts";

interface TextForm {
  readonly schema: DescMessage;
  readonly expected: string;
  /** Rejects what the library would misread, such as February 30. */
  isValid(text: string): boolean;
}

const TEXT_FORMS: ReadonlyMap<string, TextForm> = new Map<string, TextForm>([
  [
    "Timestamp",
    {
      schema: TimestampSchema,
      expected: "a time such as 2026-12-20T12:00:00Z",
      isValid: (text) => new Date(text.slice(0, 10)).toISOString().startsWith(text.slice(0, 10)),
    },
  ],
  [
    "Duration",
    {
      schema: DurationSchema,
      expected: "a duration such as 1.5s",
      isValid: (text) => /^-?\d+(\.\d{1,9})?s$/.test(text),
    },
  ],
  ["FieldMask", { schema: FieldMaskSchema, expected: "paths such as user.displayName,photo", isValid: () => true }],
]);
const WRAPPER = /^(Double|Float|U?Int(32|64)|Bool|String|Bytes)Value$/;
const DYNAMIC = /^(Struct|Value|ListValue)$/;
/** The index of the field of a Value that holds each kind of JSON. */
const KINDS: Readonly<Record<string, number>> = {
  Null: 0,
  Number: 1,
  BigInt: 1,
  String: 2,
  Boolean: 3,
  Object: 4,
  Array: 5,
};
const TIMESTAMP_SECONDS = { min: -62_135_596_800n, max: 253_402_300_799n };

const isObject = (value: unknown): value is Plain => kindOf(value) === "Object";
const below = (path: string, name: string | number): string => (path === "" ? String(name) : `${path}.${name}`);

/** Returns the name of a type in the package of Protobuf itself, or an empty string. */
function wellKnownName(type: ValueType): string {
  return typeof type === "object" && type.fullName.startsWith("google.protobuf.") ? type.fullName.slice(16) : "";
}

/** Converts each item of a list or a map, or the value of another field. */
function mapItems(
  field: MessageField,
  value: unknown,
  path: string,
  convert: (item: unknown, path: string) => unknown,
): unknown {
  if (isList(field))
    return Array.isArray(value) ? value.map((item, index) => convert(item, below(path, index))) : value;
  if (field.key === undefined) return convert(value, path);
  if (!isObject(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, convert(item, below(path, key))]));
}

/** Returns a plain value with bytes in base64, and timestamps as text. */
export function readable(type: ValueType, value: unknown): unknown {
  if (type === "bytes") return (value as Uint8Array).toBase64();
  if (!(type instanceof MessageType) || !isObject(value)) return value;
  if (wellKnownName(type) === "Timestamp") {
    const { seconds, nanos } = value as { seconds: bigint; nanos: number };
    const hasText = seconds >= TIMESTAMP_SECONDS.min && seconds <= TIMESTAMP_SECONDS.max && nanos >= 0 && nanos < 1e9;
    if (hasText) return toJson(TimestampSchema, create(TimestampSchema, { seconds, nanos }));
  }
  return Object.fromEntries(
    Object.entries(value).map(([name, part]) => {
      const field = type.fields.get(name) as MessageField;
      return [name, mapItems(field, part, "", (item) => readable(field.type, item))];
    }),
  );
}

/** Returns the plain value that JSON stands for. Its integers can be `bigint`. */
export function plainOfJson(type: ValueType, json: unknown, path = "", depth = 0): unknown {
  if (!(type instanceof MessageType)) return scalarOfJson(type, json);
  checkDepth(depth);
  const name = wellKnownName(type);
  const form = TEXT_FORMS.get(name);
  if (form !== undefined && typeof json === "string") return parsed(form, json, path);
  if (DYNAMIC.test(name)) return spelledOut(type, json, depth) ?? dynamic(type, json, path, depth);
  if (WRAPPER.test(name) && json !== null && !isObject(json)) return fieldsOfJson(type, { value: json }, path, depth);
  if (!isObject(json)) return json;
  if (name !== "Any" || typeof json["@type"] !== "string") return fieldsOfJson(type, json, path, depth);
  const { "@type": url, ...fields } = json;
  const packed = packedType(type, url as string, path);
  const inner = wellKnownName(packed);
  const isWrapped =
    Object.keys(fields).join() === "value" && (TEXT_FORMS.has(inner) || DYNAMIC.test(inner) || inner === "Any");
  const value = plainOfJson(packed, isWrapped ? fields.value : fields, path, depth + 1);
  return packedAny(type, url as string, value, path, depth);
}

function scalarOfJson(type: ValueType, json: unknown): unknown {
  if (json === null && wellKnownName(type) === "NullValue") return 0;
  if (typeof json === "bigint" && (type === "float" || type === "double" || type instanceof EnumType)) {
    return Number.isFinite(Number(json)) ? Number(json) : json;
  }
  if (typeof json !== "string" || typeof type !== "string") return json;
  if (type === "bytes") return json.includes("=") ? json : json.padEnd(Math.ceil(json.length / 4) * 4, "=");
  const isInteger =
    /\d$/.test(type) && /^-?\d{1,15}(\.0+|(\.\d{1,15})?e\+?\d+)$/i.test(json) && Number.isSafeInteger(Number(json));
  return isInteger ? Number(json) : json;
}

function parsed({ schema, expected, isValid }: TextForm, text: string, path: string): Plain {
  let cause: unknown;
  try {
    const { $typeName: _, ...fields } = fromJson(schema, text);
    if (isValid(text)) return fields;
  } catch (error) {
    cause = error;
  }
  throw new TypeError(`${path || "the value"} must be ${expected}, not ${JSON.stringify(text.slice(0, 100))}`, {
    cause,
  });
}

function fieldsOfJson(type: MessageType, json: Plain, path: string, depth: number): Plain {
  const plain: Plain = Object.create(null);
  for (const [given, value] of Object.entries(json)) {
    const field = type.fieldInJson(given);
    const name = field?.name ?? given;
    if (name in plain) throw new TypeError(`${below(path, name)} is given twice, under two of its names`);
    // Outside a oneof, `null` is how a received value shows a message that is not set.
    const isUnset = value === undefined || (value === null && field?.oneof === undefined);
    plain[name] =
      field === undefined || isUnset
        ? value
        : mapItems(field, value, below(path, name), (item, at) => plainOfJson(field.type, item, at, depth + 1));
  }
  return plain;
}

/** Returns a Struct, Value or ListValue that is written as a message, such as `{"fields":{"a":{"boolValue":true}}}`. */
function spelledOut(type: ValueType, json: unknown, depth: number): unknown {
  if (!(type instanceof MessageType)) return fitsValue(type, json) ? scalarOfJson(type, json) : undefined;
  checkDepth(depth);
  const [only, other] = isObject(json) ? Object.entries(json) : [];
  const field = only && type.fieldInJson(only[0]);
  if (only === undefined || field === undefined || other !== undefined) return undefined;
  const [, value] = only;
  let fits = isList(field) ? Array.isArray(value) : field.key === undefined || isObject(value);
  const items = mapItems(field, value, "", (item) => {
    const isEmpty = field.type instanceof MessageType && isObject(item) && Object.keys(item).length === 0;
    const plain = isEmpty ? item : spelledOut(field.type, item, depth + 1);
    fits &&= plain !== undefined;
    return plain;
  });
  return fits ? { [field.name]: items } : undefined;
}

function fitsValue(type: ValueType, json: unknown): boolean {
  if (type === "string") return typeof json === "string";
  if (type === "bool") return typeof json === "boolean";
  if (type !== "double") return json === "NULL_VALUE" || json === 0 || json === 0n;
  return typeof json === "number" || typeof json === "bigint" || (typeof json === "string" && NUMBER.test(json));
}

/** Returns the Struct, Value or ListValue that holds any JSON. */
function dynamic(type: ValueType, json: unknown, path: string, depth: number): unknown {
  if (!(type instanceof MessageType)) {
    const value = scalarOfJson(type, json);
    const isRounded = typeof json === "bigint" && BigInt(value as number) !== json && String(value) !== String(json);
    if (isRounded) throw misfit(path, "a string, or a number that a double can hold", json);
    return value;
  }
  checkDepth(depth);
  const field = type.sorted[wellKnownName(type) === "Value" ? (KINDS[kindOf(json)] ?? -1) : 0];
  if (field === undefined) throw misfit(path, "JSON", json);
  if (isList(field) && !Array.isArray(json)) throw misfit(path, "an array", json);
  if (field.key !== undefined && !isObject(json)) throw misfit(path, "an object", json);
  return { [field.name]: mapItems(field, json, path, (item, at) => dynamic(field.type, item, at, depth + 1)) };
}
