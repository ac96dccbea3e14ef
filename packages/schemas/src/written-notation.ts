import { type AvroField, type AvroType, type AvroUnion, branchName, oncePerType } from "./avro-type.ts";
import { avroDecoder } from "./decode.ts";
import { defaultIn } from "./default-value.ts";
import { avroEncoder } from "./encode.ts";
import { NumberText } from "./json/json.ts";
import { DEPTH_MAX, shortened, type WorkLimit } from "./limits.ts";
import { type LogicalText, logicalTextOf } from "./logical-types.ts";
import { LogicalValue, logicalValue } from "./logical-value.ts";
import { fail, type Misfit } from "./misfit.ts";
import type { Choice, Conversion, Notation } from "./notation.ts";
import { isObject } from "./plain-data.ts";
import { AS_IT_IS, fitOf, looksLikeBytes, rawOfMeaning, selectBranch, type View } from "./written-fit.ts";

// The values that people read and type survive a trip through JSON text:
//
// - A `long` is a number, or a `bigint` if a number would lose digits. A string of digits is accepted too.
// - `bytes` and `fixed` are a `Uint8Array`. A hexadecimal string is accepted too.
// - A `float` or `double` is also accepted as "NaN", "Infinity", "-Infinity" or "-0".
// - A decimal, a time or a UUID is a `LogicalValue`. Its text is accepted too, and so are a number for a decimal, the
//   raw number of a time, and `{ "raw": value }`.
// - A union is the value of its branch. Where that would select another branch, it is `{ "name of the branch": value }`.

/** Returns the text that stands for a value that JSON lacks. Returns all other values unchanged. */
export function jsonForm(value: unknown): unknown {
  if (value instanceof LogicalValue) return jsonForm(value.json);
  if (value instanceof Uint8Array) return value.toHex();
  if (Object.is(value, -0)) return "-0";
  return typeof value === "bigint" || (typeof value === "number" && !Number.isFinite(value)) ? String(value) : value;
}

/** Returns what a parser makes of the JSON form of a value. */
const AFTER_JSON: View = (value) => {
  const form = jsonForm(value);
  return typeof form === "number" && /^-?\d+$/.test(String(form)) ? BigInt(String(form)) : form;
};

/** Returns the value of a union, with the name of its branch if the value alone would not select the branch. */
export function inBranch(union: AvroUnion, branch: AvroType, value: unknown): unknown {
  const isClear = [AS_IT_IS, AFTER_JSON].every((view) => {
    const selected = selectBranch(union, value, view);
    return selected.candidates.length === 1 && selected.candidates[0] === branch && Object.is(selected.value, value);
  });
  return isClear ? value : { [branchName(branch)]: value };
}

/**
 * Returns the default of a field as a value of the codec, or undefined if it has none that fits. Throws a `RangeError`
 * above the limit of work.
 */
export function defaultValue(field: AvroField, work?: WorkLimit): unknown {
  return defaultIn(WRITTEN, field, work);
}

const WRITTEN: Notation = {
  fillsNull: true,
  // The console's page forbids it, and the server reads the definitions of any client.
  generatesCode: false,
  depthMax: DEPTH_MAX,
  emptyValuesMax: 10_000,
  allocate: (length) => new Uint8Array(length),
  hasBigints: () => false,
  conversion: conversionOf,
  wrapper: (union, branch) => (value) => inBranch(union, branch, value),
  selector: (union) => (value) => choose(union, value),
  errorOf: writtenError,
};

/** Returns the error for a part of a written value, with a path such as `lines[0].price`. */
export function writtenError({ path, problem }: Misfit): TypeError {
  const keys = path.map((key) => (typeof key === "number" ? `[${key}]` : `.${String(key)}`));
  return new TypeError(`${shortened(keys.join("").replace(/^\./, "")) || "The value"} ${problem}`);
}

const encoderOf = oncePerType((type) => avroEncoder(type, WRITTEN));
const decoderOf = oncePerType((type) => avroDecoder(type, WRITTEN));

/** Encodes a written value. Throws a `TypeError` with the path of the field if the value does not fit. */
export function encodeAvro(type: AvroType, value: unknown): Uint8Array {
  return encoderOf(type)(value);
}

/** Decodes a payload to a written value. Throws a `TypeError` if it does not match the type or exceeds a limit. */
export function decodeAvro(type: AvroType, data: Uint8Array): unknown {
  return decoderOf(type)(data);
}

function conversionOf(type: AvroType): Conversion | undefined {
  if (type.kind === "union") return undefined;
  const logical = logicalTextOf(type);
  if (logical !== undefined) {
    return { fromRaw: (raw) => logicalValue(type, logical, raw), toRaw: (value) => rawOfLogical(type, logical, value) };
  }
  const misfit = (value: unknown): never => fail(`must be of type ${branchName(type)}, not ${shown(value)}`);
  return { toRaw: (value) => (fitOf(type, value) ? rawOf(type, value) : misfit(value)) };
}

function rawOfLogical(type: AvroType, logical: LogicalText, value: unknown): unknown {
  const raw = value instanceof LogicalValue ? value.raw : rawOfMeaning(logical, value);
  if (raw !== undefined) return raw;
  if (fitOf(type, value)) return rawOf(type, isObject(value) ? value.raw : value);
  const isBytes = logical.kind === "decimal" && typeof value === "string" && value !== "" && looksLikeBytes(value);
  const hint = isBytes ? `. For bytes in hexadecimal, write {"raw":${shown(value)}}` : "";
  return fail(`must be ${logical.expected}, not ${shown(value)}${hint}`);
}

/** Expects a value that fits the type. */
function rawOf({ kind }: AvroType, given: unknown): unknown {
  const value = given instanceof NumberText ? Number(given.text) : given;
  if (kind === "int" || kind === "float" || kind === "double") return Number(value);
  if (typeof value !== "string") return value;
  if (kind === "long") return BigInt(value);
  return kind === "bytes" || kind === "fixed" ? Uint8Array.fromHex(value) : value;
}

function choose(union: AvroUnion, given: unknown): Choice {
  const { candidates, value } = selectBranch(union, given);
  const [branch] = candidates;
  if (branch === undefined) fail(`has no type for ${shown(given)}`);
  if (candidates.length > 1) {
    const names = shortened(candidates.map(branchName).join(", "));
    fail(`fits several types: ${names}. Name one, as in {${shown(branchName(branch))}: …}`);
  }
  return { index: union.branches.indexOf(branch), key: Object.is(value, given) ? undefined : branchName(branch) };
}

function shown(value: unknown): string {
  if (value instanceof NumberText) return shortened(value.text);
  if (Array.isArray(value)) return "a list";
  if (isObject(value)) return `an object with the fields [${shortened(Object.keys(value).join(", "))}]`;
  return shortened(typeof value === "string" ? JSON.stringify(value) : String(jsonForm(value)));
}
