// The libraries convert any value to the type of its field: "abc" becomes 0, and 5 becomes "5". This module accepts only
// values whose conversion loses nothing.

import { fromAnyBase64, isBytes } from "@pulsewire/runtime";
import { isUnicode } from "@pulsewire/schemas";
import type { EnumType, ScalarType } from "./message-type.ts";

/** A 64-bit number. */
interface Halves {
  readonly low: number;
  readonly high: number;
}

/** A value as the writer takes it. */
export type Scalar = string | boolean | number | Uint8Array | Halves;

const WHOLE_NUMBER = /^-?\d{1,20}$/;
export const NUMBER: RegExp = /^(-?(\d+(\.\d*)?|\.\d+)(e[-+]?\d+)?|NaN|-?Infinity)$/i;

export function misfit(path: string, expected: string, value: unknown): TypeError {
  const isShown = value === null || /^(number|bigint|boolean|undefined)$/.test(typeof value);
  return new TypeError(`${path || "the value"} must be ${expected}, not ${isShown ? String(value) : kindOf(value)}`);
}

/** Returns `Object`, `Array`, `Date`, `String` and so on. */
export const kindOf = (value: unknown): string => Object.prototype.toString.call(value).slice(8, -1);

/** Returns the key of a map as text. */
export function mapKey(type: ScalarType, key: unknown, path: string): string {
  if (type === "string") return scalar(type, key, path) as string;
  if (type !== "bool") {
    // A message that protobufjs has decoded has eight raw bytes for a 64-bit key.
    const isRaw = type.endsWith("64") && typeof key === "string" && key.length === 8 && /[^ -~]/.test(key);
    return String(integer(type, isRaw ? halvesOf(key) : key, path));
  }
  if (!/^(true|false)$/.test(String(key))) throw misfit(path, "true or false", key);
  return String(key);
}

function halvesOf(raw: string): Halves {
  const view = new DataView(Uint8Array.from(raw, (byte) => byte.charCodeAt(0)).buffer);
  return { low: view.getInt32(0, true), high: view.getInt32(4, true) };
}

export function enumNumber(type: EnumType, value: unknown, path: string): number {
  const named = type.numbers.get(value as string);
  if (named !== undefined) return named;
  if (typeof value === "number" && (type.isOpen ? (value | 0) === value : type.names.has(value))) return value | 0;
  const shown = typeof value === "string" ? JSON.stringify(value.slice(0, 100)) : undefined;
  const expected = `one of ${[...type.numbers.keys()].join(", ")}`;
  throw shown === undefined
    ? misfit(path, expected, value)
    : new TypeError(`${path} must be ${expected}, not ${shown}`);
}

/** Converts a scalar. As in Protobuf's JSON format, numbers can be text, and bytes can be base64. */
export function scalar(type: ScalarType, value: unknown, path: string): Scalar {
  switch (type) {
    case "string":
      if (typeof value !== "string") throw misfit(path, "a string", value);
      if (!isUnicode(value)) throw new TypeError(`${path} has half of a surrogate pair, which UTF-8 cannot store`);
      return value;
    case "bool":
      if (typeof value !== "boolean") throw misfit(path, "a boolean", value);
      return value;
    case "bytes":
      if (isBytes(value)) return value;
      if (typeof value === "string" && isBase64(value)) return fromAnyBase64(value);
      if (Array.isArray(value) && value.every((byte) => (byte & 255) === byte)) return Uint8Array.from(value);
      throw misfit(path, "a Uint8Array", value);
    case "float":
    case "double": {
      const number = typeof value === "string" && NUMBER.test(value) ? Number(value) : value;
      if (typeof number !== "number") throw misfit(path, "a number", value);
      const overflows = Number.isFinite(number) && type === "float" && !Number.isFinite(Math.fround(number));
      if (overflows) throw misfit(path, "in the range of float", value);
      return number;
    }
    default: {
      const whole = integer(type, value, path);
      if (type.endsWith("32")) return Number(whole);
      return { low: Number(BigInt.asIntN(32, whole)), high: Number(BigInt.asIntN(32, whole >> 32n)) };
    }
  }
}

/** Only the alphabet for URLs can go without padding, so that few words pass as base64. */
function isBase64(text: string): boolean {
  if (text.length % 4 === 0) return /^([A-Za-z\d+/]*|[\w-]*)={0,2}$/.test(text);
  return text.length % 4 !== 1 && /[-_]/.test(text) && /^[\w-]*$/.test(text);
}

function integer(type: string, value: unknown, path: string): bigint {
  const bits = type.endsWith("64") ? 64 : 32;
  const isUnsigned = type[0] === "u" || type[0] === "f";
  const whole = exactInteger(value, isUnsigned);
  if (whole !== undefined && (isUnsigned ? BigInt.asUintN(bits, whole) : BigInt.asIntN(bits, whole)) === whole)
    return whole;
  const hint = bits === 64 && Number.isInteger(value) && whole === undefined ? " (a bigint beyond 2^53)" : "";
  throw misfit(path, `a whole number in the range of ${type}${hint}`, value);
}

function exactInteger(value: unknown, isUnsigned: boolean): bigint | undefined {
  if (typeof value === "bigint") return value;
  if (Number.isSafeInteger(value) || (typeof value === "string" && WHOLE_NUMBER.test(value)))
    return BigInt(value as number);
  // An object of the package `long`.
  const { low, high, unsigned = isUnsigned } = (value ?? {}) as { low?: number; high?: number; unsigned?: boolean };
  if (!Number.isInteger(low) || !Number.isInteger(high)) return undefined;
  const bits = (BigInt((high as number) >>> 0) << 32n) | BigInt((low as number) >>> 0);
  return unsigned ? bits : BigInt.asIntN(64, bits);
}
