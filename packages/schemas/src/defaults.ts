import type { AvroField, AvroType, AvroUnion } from "./avro-type.ts";
import { isJsonArray, isJsonObject, type Json, jsonText } from "./json/json.ts";
import { shortened, type WorkLimit } from "./limits.ts";

// Avro's Java library has two rules for defaults, and Pulsar applies both. Its parser has one, and its check of
// compatibility has another for the defaults that a reader needs. Neither rule implies the other.

/**
 * Returns why Java's parser rejects the default of a field, or undefined if it does not. `unfinished` are the records whose
 * fields the parser has not read yet, for which it accepts no value.
 */
export function whyInvalidDefault(
  field: AvroField,
  unfinished: ReadonlySet<AvroType>,
  work: WorkLimit,
  defaultsToFirstBranch = false,
): string | undefined {
  const isValid = (type: AvroType, value: Json | undefined): boolean =>
    work.nested(() => {
      switch (type.kind) {
        case "int":
        case "long":
          return typeof value === "bigint" && value === BigInt.asIntN(type.kind === "int" ? 32 : 64, value);
        case "array":
          return isJsonArray(value) && value.every((item) => isValid(type.items, item));
        case "map":
          return isJsonObject(value) && Object.values(value).every((item) => isValid(type.values, item));
        case "union":
          return defaultBranches(type, defaultsToFirstBranch).some((branch) => isValid(branch, value));
        case "record":
          if (!isJsonObject(value) || unfinished.has(type)) return false;
          return type.fields.every((inner) => isValid(inner.type, fieldValue(inner, value)));
        default:
          return hasKind(type, value);
      }
    });
  if (field.default === undefined || isValid(field.type, field.default)) return undefined;
  const expected = defaultsToFirstBranch && field.type.kind === "union" ? "the first branch of its union" : "its type";
  return `Invalid default for field ${shortened(field.name)}: ${shortened(jsonText(field.default))} does not fit ${expected}`;
}

/** Returns whether a reader in Java can make a value of a field's default. An endless one needs itself as a part. */
export function usability(
  root: AvroField,
  work: WorkLimit,
  defaultsToFirstBranch: boolean,
): "usable" | "unusable" | "endless" {
  /** The fields whose defaults are being made. */
  const started = new Set<AvroField>();
  let isEndless = false;

  function hasUsableDefault(field: AvroField): boolean {
    isEndless ||= started.has(field);
    if (isEndless || field.default === undefined) return false;
    started.add(field);
    const result = isUsable(field.type, field.default);
    started.delete(field);
    return result;
  }

  function isUsable(type: AvroType, value: Json): boolean {
    return work.nested(() => {
      switch (type.kind) {
        case "enum":
          work.count(type.symbols.length);
          return type.symbols.some((symbol) => symbol === value);
        case "array":
          return itemsOf(value).every((item) => isUsable(type.items, item));
        case "map":
          return isJsonArray(value) ? value.length === 0 : itemsOf(value).every((item) => isUsable(type.values, item));
        case "record":
          return type.fields.every((field) => {
            const given = isJsonObject(value) ? value[field.name] : undefined;
            return given === undefined ? hasUsableDefault(field) : isUsable(field.type, given);
          });
        case "union": {
          // Java takes the first record, enum, array or map without looking at the value.
          work.count(type.branches.length);
          const branch = defaultBranches(type, defaultsToFirstBranch).find(
            (b) => /^(record|enum|array|map)$/.test(b.kind) || hasKind(b, value),
          );
          return branch !== undefined && isUsable(branch, value);
        }
        default:
          return hasKind(type, value);
      }
    });
  }

  if (hasUsableDefault(root)) return "usable";
  return isEndless ? "endless" : "unusable";
}

/** Returns the value of a field in the default of its record. */
export function fieldValue(field: AvroField, record: Json): Json | undefined {
  return isJsonObject(record) && field.name in record ? record[field.name] : field.default;
}

function defaultBranches({ branches }: AvroUnion, defaultsToFirstBranch: boolean): readonly AvroType[] {
  return defaultsToFirstBranch ? branches.slice(0, 1) : branches;
}

function itemsOf(value: Json): readonly Json[] {
  return typeof value === "object" && value !== null ? Object.values(value) : [];
}

/** Returns whether a value is of the kind of JSON that a type without parts is written as. */
function hasKind({ kind }: AvroType, value: Json | undefined): boolean {
  if (kind === "null") return value === null;
  if (kind === "boolean") return typeof value === "boolean";
  if (/^(int|long|float|double)$/.test(kind)) return typeof value === "bigint" || typeof value === "number";
  return typeof value === "string";
}
