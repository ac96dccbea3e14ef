import { isBytes } from "@pulsewire/runtime";
import { classOf, isObject, setOwn } from "../plain-data.ts";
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
  } else if (classOf(a) === classOf(b) && collectionData(a) !== undefined) {
    if (differences(collectionData(a), collectionData(b)).length > 0) found.push([...path]);
  } else if (contentOf(a) === undefined || contentOf(a) !== contentOf(b)) found.push([...path]);
  return found;
}

/** Returns quickly whether two values are plain data with the same content, as most validators return it. */
export function isCopy(a: unknown, b: unknown): boolean {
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

/** Changes parts of a value without changing the original. Copies each object on the way once. */
export class Edit {
  value: unknown;
  readonly #copies = new Set<unknown>();

  constructor(value: unknown) {
    this.value = value;
  }

  /** `undefined` removes the part. Does nothing if the object that would contain the part does not exist. */
  set(path: Path, part: unknown): void {
    this.value = this.#with(this.value, path, part);
  }

  #with(value: unknown, [key, ...rest]: Path, part: unknown): unknown {
    if (key === undefined) return part;
    if (!isObject(value) && !Array.isArray(value)) return value;
    const copy = (this.#copies.has(value) ? value : Array.isArray(value) ? [...value] : { ...value }) as Record<
      PropertyKey,
      unknown
    >;
    this.#copies.add(copy);
    const inner = this.#with(partAt(copy, [key]), rest, part);
    if (inner === undefined) delete copy[key];
    else setOwn(copy, key, inner);
    return copy;
  }
}

/** Returns the array or object in which JSON holds a `Set` or a `Map`, or `undefined` for other values. */
export function collectionData(value: unknown): unknown[] | Record<string, unknown> | undefined {
  const name = classOf(value);
  if (name !== "Set" && name !== "Map") return undefined;
  const entries = [...(value as Map<unknown, unknown>)];
  const isDictionary = name === "Map" && entries.every(([key]) => typeof key === "string");
  return isDictionary ? Object.fromEntries(entries) : entries;
}
