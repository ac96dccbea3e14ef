/** The functions of a schema. */
export interface Codec {
  encode(value: never): Uint8Array | null;
  decode(data: Uint8Array): unknown;
}

/** A value to encode. A writer replaces it with the value that the payload holds, with its masks and defaults. */
export interface Stored {
  value: unknown;
}

/** Does the work of an `encode` function, and can leave the payload as text. */
export type Writer<T> = (value: T, stored?: Stored) => string | Uint8Array;

/** Returns the value that the payload of a wrapped `encode` holds. */
type StoredValue = (schema: Codec, value: unknown, data: Uint8Array, calls: EncoderCall[]) => unknown;

/** A call of an `encode` of this package. */
export interface EncoderCall extends Stored {
  readonly given: unknown;
  readonly storedValue: StoredValue;
  data?: Uint8Array;
}

/** Other copies of this package use the same keys. */
export const WRITER: unique symbol = Symbol.for("pulsewire.writer");
const CALLS: unique symbol = Symbol.for("pulsewire.encoderCalls");
/** Has a list only during `writeValue`, which is synchronous. */
const shared = globalThis as { [CALLS]?: EncoderCall[] | undefined };
const utf8 = new TextEncoder();

/** The `decode` functions of this package that parse text. */
export const textDecoders: WeakMap<object, StoredValue> = new WeakMap();

const borrowers = new WeakSet<object>();

export function isTextDecoder(decode: object): boolean {
  return textDecoders.has(decode);
}

/** Marks a `decode` that neither keeps nor changes its bytes, and returns it. */
export function borrowing<R>(decode: (data: Uint8Array) => R): (data: Uint8Array) => R {
  borrowers.add(decode);
  return decode;
}

/** Returns whether a `decode` needs no copy of its bytes. */
export function borrowsBytes(decode: object): boolean {
  return borrowers.has(decode);
}

/** Returns the list to which an `encode` of this package adds its call, if any. */
export function recordedCalls(): EncoderCall[] | undefined {
  return shared[CALLS];
}

/**
 * Encodes a value, and can leave the payload as text.
 * @param stored Gets the value that the payload holds, also if the application has wrapped `encode`.
 */
export function writeValue(schema: Codec, value: unknown, stored?: Stored): string | Uint8Array | null {
  // A spy can copy the property, but must still be called.
  const known = (schema.encode as { [WRITER]?: { encode: object; write: Writer<never> } })[WRITER];
  if (known?.encode === schema.encode) return known.write(value as never, stored);
  if (stored === undefined) return schema.encode(value as never);
  const calls: EncoderCall[] = [];
  const data = recordingCalls(calls, () => schema.encode(value as never));
  const storedValue = calls[0]?.storedValue ?? textDecoders.get(schema.decode);
  if (data !== null && storedValue !== undefined) stored.value = storedValue(schema, value, data, calls);
  return data;
}

/** Runs an application's `encode`, and adds its calls of this package's `encode` functions to a list. */
function recordingCalls<R>(calls: EncoderCall[], encode: () => R): R {
  const outer = shared[CALLS];
  shared[CALLS] = calls;
  try {
    return encode();
  } finally {
    shared[CALLS] = outer;
  }
}

export function bytesOf(payload: string | Uint8Array): Uint8Array {
  return typeof payload === "string" ? utf8.encode(payload) : payload;
}
