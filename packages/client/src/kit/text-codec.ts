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

const utf8 = new TextEncoder();
const textWriters = new WeakMap<object, (value: never) => string>();

/** Returns the `encode` of a schema that writes text as UTF-8. */
export function textEncoder<T>(write: (value: T) => string): (value: T) => Uint8Array {
  const encode = (value: T): Uint8Array => utf8.encode(write(value));
  textWriters.set(encode, write);
  return encode;
}

/** Returns the function that writes the text of an `encode`, if it has one. */
export function textWriterOf(encode: object): ((value: never) => string) | undefined {
  return textWriters.get(encode);
}

const SHARED_BYTES = 8192;
/** UTF-8 needs at most three bytes for each UTF-16 unit, so this text fits into a new buffer. */
const SHARED_LENGTH_MAX = 2048;

/**
 * Encodes texts as UTF-8. Short ones share a buffer, because allocating one takes longer than encoding them. The
 * application must not get these bytes, because it could transfer their buffer.
 */
export class SharedTexts {
  #free: Uint8Array = new Uint8Array(0);

  encode(text: string): Uint8Array {
    if (text.length > SHARED_LENGTH_MAX) return utf8.encode(text);
    const free = this.#free;
    const { read, written } = utf8.encodeInto(text, free);
    if (read < text.length) {
      this.#free = new Uint8Array(SHARED_BYTES);
      return this.encode(text);
    }
    this.#free = free.subarray(written);
    return free.subarray(0, written);
  }
}
