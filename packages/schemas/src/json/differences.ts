import { isBytes } from "@pulsewire/runtime";
import { isObject } from "../plain-data.ts";
import { NumberText } from "./json.ts";
import { valueText } from "./json-values.ts";

export type Path = readonly PropertyKey[];

/** Returns the part of a value at a path, or `undefined`. Ignores inherited properties. */
export function partAt(value: unknown, path: Path): unknown {
  return path.reduce(ownPart, value);
}

function ownPart(value: unknown, key: PropertyKey): unknown {
  return typeof value === "object" && value !== null && Object.hasOwn(value, key) ? value[key as never] : undefined;
}

/** Returns the paths at which two values differ. A missing property equals `undefined`, and 5 equals `5n`. */
export function differences(a: unknown, b: unknown, path: PropertyKey[] = [], found: Path[] = []): Path[] {
  if (a === b || (path.length === 0 && isCopy(a, b))) return found;
  const compare = (key: PropertyKey): void => {
    const [left, right] = [ownPart(a, key), ownPart(b, key)];
    if (left === right) return;
    path.push(key);
    differences(left, right, path, found);
    path.pop();
  };
  if (Array.isArray(a) && Array.isArray(b)) {
    for (let i = 0; i < Math.max(a.length, b.length); i++) compare(i);
  } else if (isObject(a) && isObject(b) && typeof a.toJSON !== "function" && typeof b.toJSON !== "function") {
    for (const key of Object.keys(a)) compare(key);
    for (const key of Object.keys(b)) if (!Object.hasOwn(a, key)) compare(key);
  } else if (contentOf(a) === undefined || contentOf(a) !== contentOf(b)) found.push([...path]);
  return found;
}

/** Returns quickly whether two values are plain data with the same content, as most validators return it. */
function isCopy(a: unknown, b: unknown): boolean {
  if (typeof a !== "object" || typeof b !== "object" || a === null || b === null) return false;
  if (Array.isArray(a) && Array.isArray(b)) {
    for (let i = 0; i < a.length; i++) if (a[i] !== b[i] && !isCopy(a[i], b[i])) return false;
    return a.length === b.length;
  }
  if (a.constructor !== Object || b.constructor !== Object) return false;
  let count = 0;
  for (const _ in b) count++;
  for (const key in a) {
    const part: unknown = a[key as never];
    const other: unknown = b[key as never];
    if (part === undefined || key === "__proto__" || (part !== other && !isCopy(part, other))) return false;
    count--;
  }
  return count === 0;
}

/** Returns a text that equal values share, or `undefined` if the value cannot be compared. */
function contentOf(value: unknown): string | undefined {
  if (typeof value === "bigint" || Number.isSafeInteger(value)) return String(value);
  if (value instanceof NumberText) return value.text;
  if (isBytes(value)) return `bytes ${value.join()}`;
  const { toJSON, constructor: type } = Object(value) as { toJSON?: unknown; constructor?: { name: string } };
  return typeof toJSON === "function" ? `${type?.name} ${valueText(toJSON.call(value))}` : undefined;
}
