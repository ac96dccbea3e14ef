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

/** `onKept` gets each field whose text is written although a transform has returned another text. */
type TextWriter<T> = (value: T, onKept?: (field: string) => void) => string;

const utf8 = new TextEncoder();
const textWriters = new WeakMap<object, TextWriter<never>>();

/** Returns the `encode` of a schema that writes text as UTF-8. */
export function textEncoder<T>(write: TextWriter<T>): (value: T) => Uint8Array {
  const encode = (value: T): Uint8Array => utf8.encode(write(value));
  textWriters.set(encode, write);
  return encode;
}

/** Returns the function that writes the text of an `encode`, if it has one. */
export function textWriterOf(encode: object): TextWriter<never> | undefined {
  return textWriters.get(encode);
}
