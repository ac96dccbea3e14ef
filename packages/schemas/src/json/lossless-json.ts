// JSON without a schema. It is the platform's JSON, but keeps every digit and rejects what the platform would lose.
import { isBytes, isDate } from "@pulsewire/runtime";
import { checkValueDepth } from "../limits.ts";
import { misfitError, mustBe } from "../misfit.ts";
import { classOf } from "../plain-data.ts";
import { writeJson } from "./json.ts";
import { dataOf } from "./json-values.ts";

interface WithJson {
  toJSON(key: string): unknown;
}

/**
 * Returns the JSON of a value, with every digit of a `bigint`. Throws with the path of a part that JSON would empty or
 * turn into `null`.
 * @param write Writes the checked value in place of `JSON.stringify`.
 */
export function losslessText(value: unknown, write?: (value: unknown) => string): string {
  const hasBigint = check(value, [], 0, isLost);
  return write ? write(value) : hasBigint ? writeJson(dataOf(value, "", 0), JSON.stringify) : JSON.stringify(value);
}

/** Throws with the path of a part that JSON would empty, such as a `Set`. Accepts a part that would become `null`. */
export function checkNothingEmptied(value: unknown): void {
  // Bytes that are the whole value are a payload already.
  if (!isBytes(value)) check(value, [], 0, (part) => isEmptied(part, false));
}

/**
 * Throws if a value would lose a part. Returns whether it contains a `bigint`.
 * @param path Starts with the keys of the value. Later items are left from other parts.
 */
function check(given: unknown, path: (string | number)[], depth: number, loses: typeof isLost): boolean {
  if (typeof given === "string" || typeof given === "boolean" || Number.isFinite(given)) return false;
  const key = depth === 0 ? "" : path[depth - 1];
  const value = typeof (given as WithJson | undefined)?.toJSON === "function" ? formOf(given as WithJson, key) : given;
  if (loses(value, typeof key === "number")) {
    const advice = ArrayBuffer.isView(value) ? "; convert it to base64 or an array" : "";
    throw misfitError({ path: path.slice(0, depth), problem: mustBe("a value that JSON can hold", value) + advice });
  }
  if (typeof value !== "object" || value === null) return typeof value === "bigint";
  checkValueDepth(depth);
  let hasBigint = false;
  if (Array.isArray(value)) {
    for (let i = 0; i < value.length; i++) {
      path[depth] = i;
      if (check(value[i], path, depth + 1, loses)) hasBigint = true;
    }
  } else {
    for (const name in value) {
      const part: unknown = value[name as never];
      if (typeof part === "string" || typeof part === "boolean" || Number.isFinite(part)) continue;
      if (!Object.hasOwn(value, name)) continue;
      path[depth] = name;
      if (check(part, path, depth + 1, loses)) hasBigint = true;
    }
  }
  return hasBigint;
}

/** Returns what to check in place of a value with `toJSON`. That of a `Buffer` returns an object, which arrives as such. */
function formOf(given: WithJson, key: string | number | undefined): unknown {
  if (isDate(given)) return +given;
  const form = given.toJSON(`${key}`);
  return ArrayBuffer.isView(given) && (form as { type?: unknown } | undefined)?.type === "Buffer" ? given : form;
}

function isLost(value: unknown, isItem: boolean): boolean {
  if (typeof value === "number") return !Number.isFinite(value);
  // JSON leaves out a field with such a value, but writes `null` for an item.
  if (typeof value !== "object") return isItem && /undefined|function|symbol/.test(typeof value);
  return isEmptied(value);
}

/**
 * Returns whether JSON would write an object without its content, or a typed array as a plain object.
 * @param withMessages Whether an error counts although it has fields, because JSON leaves its message out.
 */
export function isEmptied(value: unknown, withMessages = true): boolean {
  if (typeof value !== "object" || value === null) return false;
  if (Array.isArray(value) || value.constructor === Object) return false;
  if (ArrayBuffer.isView(value)) return true;
  const name = classOf(value);
  if (/^(Set|Map)$/.test(name) || (withMessages && (value instanceof Error || name === "Error"))) return true;
  if (Object.keys(value).length > 0 || /^(Number|Boolean|String)$/.test(name)) return false;
  // An instance without fields can only show private ones through the members of its class.
  const prototype: object = Object.getPrototypeOf(value) ?? value;
  return name !== "Object" || (Object.getPrototypeOf(prototype) !== null && Reflect.ownKeys(prototype).length > 1);
}
