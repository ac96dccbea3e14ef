const strictUtf8 = new TextDecoder("utf-8", { fatal: true });
const textDecoders = new WeakSet<object>();

/** Returns the `decode` of a schema that parses the payload as UTF-8. It throws for other bytes. */
export function textDecoder<R>(parse: (text: string) => R): (data: Uint8Array) => R {
  const decode = (data: Uint8Array): R => parse(strictUtf8.decode(data));
  textDecoders.add(decode);
  return decode;
}

/** Returns whether a `decode` neither keeps nor changes its bytes, so that it needs no copy of them. */
export function isTextDecoder(decode: object): boolean {
  return textDecoders.has(decode);
}

/** A value to encode. A writer replaces it with the value that the payload holds, with its masks and defaults. */
export interface Stored {
  value: unknown;
}

/** Does the work of an `encode` function, and can leave the payload as text. */
type Writer<T> = (value: T, stored?: Stored) => string | Uint8Array;

/** A call of an `encode` that `encoder` has made. */
export interface EncoderCall extends Stored {
  readonly given: unknown;
  data?: Uint8Array;
}

/** Other copies of this package use the same keys. */
const WRITER: unique symbol = Symbol.for("pulsewire.writer");
const CALLS: unique symbol = Symbol.for("pulsewire.encoderCalls");
/** Has a list only during `recordingCalls`, which is synchronous. */
const shared = globalThis as { [CALLS]?: EncoderCall[] | undefined };
const utf8 = new TextEncoder();

/** Returns the `encode` of a schema, which writes text as UTF-8. */
export function encoder<T>(write: Writer<T>): (value: T) => Uint8Array {
  const encode = (value: T): Uint8Array => {
    const calls = shared[CALLS];
    if (calls === undefined) return bytesOf(write(value));
    const call: EncoderCall = { given: value, value };
    call.data = bytesOf(write(value, call));
    calls.push(call);
    return call.data;
  };
  return Object.defineProperty(encode, WRITER, { value: { encode, write } });
}

/** Runs an application's `encode`, and adds its calls of this package's `encode` functions to a list. */
export function recordingCalls<R>(calls: EncoderCall[], encode: () => R): R {
  const outer = shared[CALLS];
  shared[CALLS] = calls;
  try {
    return encode();
  } finally {
    shared[CALLS] = outer;
  }
}

/** Returns the writer of an `encode`, if it has one. A spy can copy the property, but must still be called. */
export function writerOf(encode: object): Writer<never> | undefined {
  const known = (encode as { [WRITER]?: { encode: object; write: Writer<never> } })[WRITER];
  return known?.encode === encode ? known.write : undefined;
}

export function bytesOf(payload: string | Uint8Array): Uint8Array {
  return typeof payload === "string" ? utf8.encode(payload) : payload;
}
