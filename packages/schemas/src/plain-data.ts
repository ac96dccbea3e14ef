/** Returns whether a value keeps its content in properties, unlike an array, a `Date`, a `Map` or bytes. */
export function isObject(value: unknown): value is Record<string, unknown> {
  if (typeof value !== "object" || value === null) return false;
  return value.constructor === Object || Object.prototype.toString.call(value) === "[object Object]";
}

/** Sets a property, also if its name is `__proto__`. */
export function setOwn(object: Record<PropertyKey, unknown>, key: PropertyKey, value: unknown): void {
  if (key !== "__proto__") object[key] = value;
  else Object.defineProperty(object, key, { value, enumerable: true, writable: true, configurable: true });
}

/** Returns a property, unless every object inherits it. */
export function fieldOf(value: Record<string, unknown>, name: string): unknown {
  const part = value[name];
  const mayBeInherited = typeof part === "function" || name === "__proto__";
  return mayBeInherited && !Object.hasOwn(value, name) ? undefined : part;
}

/** Returns the name of a value's built-in class. Unlike `instanceof`, this works for values of another realm. */
export function classOf(value: unknown): string {
  return Object.prototype.toString.call(value).slice(8, -1);
}

/** Returns whether UTF-8 can encode a string. It replaces half of a surrogate pair with another character. */
export function isUnicode(text: string): boolean {
  return (text as { isWellFormed?(): boolean }).isWellFormed?.() ?? !/\p{Surrogate}/u.test(text);
}

export function isInt(value: unknown): value is number {
  return typeof value === "number" && value === (value | 0);
}

export function isLong(value: unknown): value is bigint | number {
  return typeof value === "bigint" ? BigInt.asIntN(64, value) === value : Number.isSafeInteger(value);
}

/** Returns whether a value is a number that 32 bits can hold without turning it into zero or infinity. */
export function isFloat(value: unknown): value is number {
  if (typeof value !== "number") return false;
  const rounded = Math.fround(value);
  return rounded === value || (rounded !== 0 && Math.abs(rounded) !== Number.POSITIVE_INFINITY);
}

/** Returns a number if that keeps every digit. */
export function narrowed(value: bigint): number | bigint {
  return Number.isSafeInteger(Number(value)) ? Number(value) : value;
}

/** Returns the bytes of a text with one character for each byte, or undefined if it has a character above 255. */
export function fromLatin1(
  text: string,
  allocate: (length: number) => Uint8Array = (length) => new Uint8Array(length),
): Uint8Array | undefined {
  if (/[\u0100-\uffff]/.test(text)) return undefined;
  const bytes = allocate(text.length);
  for (let i = 0; i < text.length; i++) bytes[i] = text.charCodeAt(i);
  return bytes;
}
