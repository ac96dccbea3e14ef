import { isBytes } from "@pulsewire/runtime";
import type { Shape } from "@pulsewire/schemas";

/** Returns a value as it was: the value itself if it is unchanged, and otherwise a copy. Use the result at once. */
export type Snapshot<T> = () => T;

/** How to take one kind of object apart, and to build another one from the parts. */
interface Kind<T> {
  partsOf(value: T): unknown[];
  build(parts: unknown[], original: T): T;
}

const LIST: Kind<unknown[]> = { partsOf: (list) => [...list], build: (parts) => parts };
const DATE: Kind<Date> = { partsOf: (date) => [date.getTime()], build: ([ms]) => new Date(ms as number) };
const SET: Kind<Set<unknown>> = { partsOf: (set) => [...set], build: (parts) => new Set(parts) };
const MAP: Kind<Map<unknown, unknown>> = { partsOf: (map) => [...map].flat(), build: (parts) => new Map(pairs(parts)) };
const RECORD: Kind<Record<string, unknown>> = {
  partsOf(record) {
    const parts: unknown[] = [];
    for (const name of Object.keys(record)) parts.push(name, record[name]);
    return parts;
  },
  build: (parts, original) => asInstanceLike(original, Object.fromEntries(pairs(parts))),
};
/** An `ArrayBuffer`, or a view other than a `Uint8Array`. */
const BINARY: Kind<ArrayBuffer | ArrayBufferView> = {
  partsOf: (value) => [
    ArrayBuffer.isView(value)
      ? new Uint8Array(value.buffer, value.byteOffset, value.byteLength)
      : new Uint8Array(value),
  ],
  build([bytes], original) {
    const { buffer } = new Uint8Array(bytes as Uint8Array);
    return ArrayBuffer.isView(original) ? Reflect.construct(original.constructor, [buffer]) : (buffer as ArrayBuffer);
  },
};
const KINDS: Readonly<Record<string, Kind<object>>> = {
  "[object Array]": LIST,
  "[object ArrayBuffer]": BINARY,
  "[object Date]": DATE,
  "[object Set]": SET,
  "[object Map]": MAP,
};

/** Gives a copy the class of its original. A getter or method that needs a private field uses the original instead. */
function asInstanceLike<T extends object>(original: T, copy: T): T {
  const prototype: object | null = Object.getPrototypeOf(original);
  Object.setPrototypeOf(copy, prototype);
  if (prototype === null || Object.getPrototypeOf(prototype) === null) return copy;
  const onEither = (use: (receiver: T) => unknown): unknown => {
    try {
      return use(copy);
    } catch {
      return use(original);
    }
  };
  return new Proxy(copy, {
    get(_, name) {
      const member = onEither((receiver) => Reflect.get(receiver, name));
      if (typeof member !== "function" || name === "constructor") return member;
      return (...args: unknown[]) => onEither((receiver) => member.apply(receiver, args));
    },
  });
}

function pairs(parts: readonly unknown[]): [unknown, unknown][] {
  return Array.from({ length: parts.length / 2 }, (_, index) => [parts[2 * index], parts[2 * index + 1]]);
}

/** Returns a copy of the same class. The `slice` of a Buffer would share its memory. */
export function copyOfBytes(bytes: Uint8Array): Uint8Array {
  return bytes.length === 0 ? bytes : Uint8Array.prototype.slice.call(bytes);
}

const ALL: Shape = { kind: "any" };
/** All that `JSON.stringify` reads. */
export const JSON_DATA: Shape = { kind: "any" };

/**
 * Remembers a value that cannot be encoded yet. Unlike `structuredClone`, it keeps classes and their private fields.
 * It does not enter the objects outside `shape`, such as the relations of a database row.
 */
export function snapshotOf<T>(value: T, shape: Shape = ALL): Snapshot<T> {
  const states: States = new Map();
  remember(value, shape, states);
  return () => recall(value, states, new Map()) as T;
}

/** The parts of each object in a value, and the shapes under which it was found. */
type States = Map<unknown, { readonly parts: unknown[] | Uint8Array; readonly shapes: Shape[] }>;

function kindOf(value: object): Kind<object> {
  return KINDS[Object.prototype.toString.call(value)] ?? (ArrayBuffer.isView(value) ? BINARY : RECORD);
}

function remember(value: unknown, shape: Shape, states: States): void {
  if (typeof value !== "object" || value === null) return;
  const kind = kindOf(value);
  const state = states.get(value) ?? { parts: isBytes(value) ? copyOfBytes(value) : kind.partsOf(value), shapes: [] };
  const { parts, shapes } = state;
  states.set(value, state);
  if (!Array.isArray(parts) || shapes.includes(shape)) return;
  shapes.push(shape);
  if (shape.kind === "union") {
    for (const member of shape.members) remember(value, member, states);
  } else if (shape === JSON_DATA && kind === RECORD && hasToJson(value)) {
    parts.push("toJSON", snapshotOf(value.toJSON()));
  } else if (kind === BINARY || readsAll(shape)) {
    for (const part of parts) remember(part, shape === JSON_DATA ? shape : ALL, states);
  } else if (kind !== RECORD) {
    for (const inner of itemsOf(shape)) for (const part of parts) remember(part, inner, states);
  } else if (shape.kind === "object") {
    const fields = new Map(shape.fields?.map(({ name, shape }) => [name, shape]));
    // The getters of a class read state that the shape does not show.
    for (const name of fields.keys()) if (isInherited(value, name)) parts.push(name, Reflect.get(value, name));
    for (const [name, part] of pairs(parts)) {
      const inner = fields.get(name as string) ?? shape.items;
      if (inner !== undefined) remember(part, inner, states);
    }
  }
}

function readsAll(shape: Shape): boolean {
  return shape.kind === "any" || shape.kind === "hidden" || ("coerces" in shape && shape.coerces === true);
}

function hasToJson(value: object): value is { toJSON(): unknown } {
  return "toJSON" in value && typeof value.toJSON === "function";
}

function itemsOf(shape: Shape): Shape[] {
  if (shape.kind === "map") return [shape.keys, shape.items];
  if (shape.kind !== "array" && shape.kind !== "set")
    return shape.kind === "object" && shape.items ? [shape.items] : [];
  return [...(shape.first ?? []), ...(shape.items ? [shape.items] : []), ...(shape.last ?? [])];
}

function isInherited(value: object, name: string): boolean {
  return name in value && !Object.hasOwn(value, name) && !(name in Object.prototype);
}

function recall(value: unknown, states: States, recalled: Map<unknown, unknown>): unknown {
  // A lookup would have to hash each string.
  const state = typeof value === "object" ? states.get(value)?.parts : undefined;
  if (state === undefined) return value;
  if (recalled.has(value)) return recalled.get(value);
  if (!Array.isArray(state)) return isSame(state, value as Uint8Array) ? value : state;
  // A reference back to this object ends here.
  recalled.set(value, value);
  const original = value as object;
  const kind = kindOf(original);
  const parts = state.map((part) => recall(part, states, recalled));
  if (!isSame(parts, kind.partsOf(original))) recalled.set(value, kind.build(parts, original));
  return recalled.get(value);
}

function isSame(a: ArrayLike<unknown>, b: ArrayLike<unknown>): boolean {
  for (let index = 0; index < a.length; index++) if (!Object.is(a[index], b[index])) return false;
  return a.length === b.length;
}
