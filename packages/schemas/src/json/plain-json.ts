// The quick way for most values: those that are the same in the application and in JSON, but for the type of longs, the
// order of fields and simple defaults. `JsonConversion` handles all others, and explains what does not fit.
import { type AvroField, type AvroRecord, type AvroType, hasType } from "../avro-type.ts";
import { DEPTH_MAX } from "../limits.ts";
import { timeTypeOf } from "../logical-types.ts";
import { isFloat, isInt, setOwn } from "../plain-data.ts";
import { beanName, isBigNumber } from "./java-json.ts";
import { defaultOf } from "./json-conversion.ts";
import { isOpaque, type JsonDialect } from "./json-dialect.ts";
import { isPlainNumber } from "./json-values.ts";

/** Returns what `JsonConversion` would, or undefined if the value is not plain. Copies only the objects that change. */
export type PlainJson = (value: unknown, depth: number) => unknown;

const NEVER: PlainJson = () => undefined;
const OMITTED = Symbol("omitted");

/** Prepares the conversion of values for `JSON.stringify`, or from `JSON.parse`. */
export function plainJson(
  root: AvroType,
  direction: "send" | "validated" | "receive",
  longs: "bigint" | "number",
  dialect: JsonDialect | undefined,
): PlainJson {
  const sends = direction !== "receive";
  const toJava = sends && dialect === "java";
  const prepared = new Map<AvroType, PlainJson>();

  function of(type: AvroType): PlainJson {
    return prepared.getOrInsertComputed(type, () => prepare(type));
  }

  function prepare(type: AvroType): PlainJson {
    if (isOpaque(type) || isBigNumber(type) || (toJava && timeTypeOf(type) !== undefined)) return NEVER;
    switch (type.kind) {
      case "string":
        return (value) => (typeof value === "string" ? value : undefined);
      case "int":
        return (value) => (isInt(value) && isPlainNumber(value) ? value : undefined);
      case "float":
        return (value) => (isFloat(value) && isPlainNumber(value) ? value : undefined);
      case "double":
        return (value) => (typeof value === "number" && isPlainNumber(value) ? value : undefined);
      case "long":
        return (value) => {
          const number = direction === "send" && typeof value === "bigint" ? Number(value) : (value as number);
          if (!Number.isInteger(number) || !isPlainNumber(number)) return undefined;
          return sends || longs === "number" ? number : BigInt(number);
        };
      case "null":
      case "boolean":
      case "enum":
        return (value) => (hasType(type, value) ? value : undefined);
      case "array":
        return plainArray(of(type.items));
      case "map":
        return plainMap(of(type.values));
      case "record":
        return toJava && type.fields.some(({ name }) => beanName(name, true) !== name) ? NEVER : record(type);
      case "union": {
        const others = type.branches.filter(({ kind }) => kind !== "null");
        const convert = others.length === 1 ? of(others[0]!) : NEVER;
        const ofNull = hasType(type, null) ? null : undefined;
        return (value, depth) => (value === null ? ofNull : convert(value, depth));
      }
      default:
        return NEVER;
    }
  }

  function record({ fields }: AvroRecord): PlainJson {
    const names = fields.map(({ name }) => name);
    const slots = new Map(names.map((name, slot) => [name, slot]));
    let converts: PlainJson[] | undefined;
    let fillers: unknown[] | undefined;
    return (value, depth) => {
      if (!isPlainObject(value, depth)) return undefined;
      // Prepared at the first use, because a record can contain itself.
      converts ??= fields.map(({ type }) => of(type));
      let result = value;
      let count = 0;
      let isOrdered = true;
      for (const key in value) {
        isOrdered &&= key === names[count];
        const slot = isOrdered ? count++ : slots.get(key);
        const part = value[key];
        const converted = slot === undefined ? undefined : converts[slot]!(part, depth + 1);
        if (converted === undefined) return undefined;
        if (converted === part) continue;
        if (result === value) result = { ...value };
        result[key] = converted;
      }
      if (isOrdered && count === names.length) return result;
      fillers ??= fields.map(filler);
      return completed(value, result, names, fillers);
    };
  }

  function filler(field: AvroField): unknown {
    const otherwise = defaultOf(field, longs);
    const isOptional = otherwise !== undefined || (direction !== "send" && hasType(field.type, null));
    if (!isOptional || (typeof otherwise === "object" && otherwise !== null) || field.aliases.length > 0)
      return undefined;
    if (direction === "validated") return OMITTED;
    return sends ? of(field.type)(otherwise, 0) : (otherwise ?? null);
  }

  return of(root);
}

/** Returns a record with all its fields in their order. */
function completed(
  given: object,
  converted: Record<string, unknown>,
  names: readonly string[],
  fillers: readonly unknown[],
): unknown {
  const record = {};
  for (const [slot, name] of names.entries()) {
    const isGiven = Object.prototype.propertyIsEnumerable.call(given, name);
    const part = isGiven ? converted[name] : fillers[slot];
    if (part === undefined || (!isGiven && name in given)) return undefined;
    if (part !== OMITTED) setOwn(record, name, part);
  }
  return record;
}

function plainArray(convert: PlainJson): PlainJson {
  return (value, depth) => {
    if (!Array.isArray(value) || "toJSON" in value || depth >= DEPTH_MAX) return undefined;
    let result: unknown[] = value;
    for (let i = 0; i < value.length; i++) {
      const converted = convert(value[i], depth + 1);
      if (converted === undefined) return undefined;
      if (converted === value[i]) continue;
      if (result === value) result = [...value];
      result[i] = converted;
    }
    return result;
  };
}

function plainMap(convert: PlainJson): PlainJson {
  return (value, depth) => {
    if (!isPlainObject(value, depth)) return undefined;
    let result = value;
    for (const key in value) {
      const converted = convert(value[key], depth + 1);
      if (converted === undefined) return undefined;
      if (converted === value[key]) continue;
      if (result === value) result = { ...value };
      result[key] = converted;
    }
    return result;
  };
}

/** Returns whether `JSON.stringify` writes exactly the properties that a loop finds. */
export function isPlainObject(value: unknown, depth: number): value is Record<string, unknown> {
  if (typeof value !== "object" || value === null || depth >= DEPTH_MAX) return false;
  return (value as { toJSON?: unknown }).toJSON === undefined && Object.getPrototypeOf(value) === Object.prototype;
}
