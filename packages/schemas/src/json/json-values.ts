// The exact JSON of values. Most values go through the platform's JSON, which is much faster than our own.

import { checkValueDepth, DEPTH_MAX } from "../limits.ts";
import { isObject, setOwn } from "../plain-data.ts";
import { DIGITS_MAX, NumberText, readJson, writeJson } from "./json.ts";
import { PYTHON_START } from "./json-dialect.ts";

const UNSAFE = 2 ** 53;
/** Above this size, digits that a double prints are that double. JavaScript and Go write 1e20 without an exponent. */
const DOUBLES_FROM = 2 ** 64;

/**
 * Parses JSON text. An integer that is not a safe integer becomes a `bigint`, so that it keeps every digit. With
 * `keepsDigits`, a number with a fraction or an exponent becomes a `NumberText`. Text in the layout of Python's client
 * can have `NaN`, `Infinity` and `-Infinity`.
 */
export function parseValue(text: string, keepsDigits = false): unknown {
  const standard = text.startsWith(PYTHON_START) ? text.replace(/NaN|-?Infinity/g, "null") : text;
  const allowsNaN = standard !== text;
  const parsed: unknown = JSON.parse(standard);
  if (!allowsNaN && !keepsDigits && !(hasLongNumber(text) && needsCare(parsed, 0))) return parsed;
  const number = (digits: string, isInteger: boolean): unknown => {
    if (!isInteger) return keepsDigits ? new NumberText(digits) : Number(digits);
    const rounded = Number(digits);
    const isDouble = digits.length > DIGITS_MAX || (Math.abs(rounded) > DOUBLES_FROM && String(rounded) === digits);
    return isDouble || Number.isSafeInteger(rounded) ? rounded : BigInt(digits);
  };
  return readJson(text, { number, prototype: Object.prototype, valuesMax: Number.POSITIVE_INFINITY, allowsNaN });
}

/** Returns whether a text has 16 digits in a row. Reads each possible row from its end, and so skips most characters. */
function hasLongNumber(text: string): boolean {
  for (let start = 0, at = 15; at < text.length;) {
    const code = text.charCodeAt(at);
    if (code < 48 || code > 57) {
      start = at + 1;
      at += 16;
    } else if (at-- === start) return true;
  }
  return false;
}

/** Returns the number that an integer in JSON stands for, or `undefined` if a number would lose some of its digits. */
export function exactNumber(integer: bigint): number | undefined {
  const number = Number(integer);
  return String(number) === String(integer) || (Number.isFinite(number) && BigInt(number) === integer)
    ? number
    : undefined;
}

/**
 * Writes what `JSON.stringify` would. A `bigint` becomes a number of any size, as in Pulsar's clients for other
 * languages.
 */
export function valueText(value: unknown): string {
  return needsCare(value, 0) ? writeJson(dataOf(value, "", 0), scalarText) : JSON.stringify(value);
}

/** Calls `toJSON`, and leaves out what JSON cannot hold, as `JSON.stringify` does. */
export function dataOf(given: unknown, key: string, depth: number): unknown {
  const toJSON = typeof given === "object" ? (given as { toJSON?: unknown } | null)?.toJSON : undefined;
  const value: unknown = typeof toJSON === "function" ? toJSON.call(given, key) : given;
  if (typeof value === "function" || typeof value === "symbol") return undefined;
  if (typeof value !== "object" || value === null) return value;
  checkValueDepth(depth);
  if (Array.isArray(value)) return Array.from(value, (item, i) => dataOf(item, String(i), depth + 1) ?? null);
  if (!isObject(value)) return value;
  const data = {};
  for (const name of Object.keys(value)) setOwn(data, name, dataOf(value[name], name, depth + 1));
  return data;
}

/** Returns whether the platform's JSON carries a number exactly, also to and from other languages. */
export function isPlainNumber(value: number): boolean {
  return Math.abs(value) < UNSAFE && !Object.is(value, -0);
}

function needsCare(value: unknown, depth: number): boolean {
  if (typeof value === "number") return !isPlainNumber(value);
  if (typeof value !== "object" || value === null) return typeof value === "bigint";
  if (depth > DEPTH_MAX || value instanceof NumberText) return true;
  if (Array.isArray(value)) {
    for (const item of value) if (needsCare(item, depth + 1)) return true;
  } else for (const key in value) if (needsCare(value[key as never], depth + 1)) return true;
  return false;
}

function scalarText(value: unknown): string {
  if (typeof value !== "number" || isPlainNumber(value) || !Number.isFinite(value)) return JSON.stringify(value);
  // The exponent tells readers that a large number is a double and not an integer.
  return value === 0 ? "-0.0" : value.toExponential();
}
