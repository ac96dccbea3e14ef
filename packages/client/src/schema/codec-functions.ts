// Makes the `encode` and `decode` of this package's schemas. Both carry `storedValue`, so that a client without schemas lacks it.
import { sameBytes } from "@pulsewire/runtime";
import { rejectingStripped } from "@pulsewire/schemas";
import {
  borrowing,
  bytesOf,
  type Codec,
  type EncoderCall,
  isTextDecoder,
  recordedCalls,
  textDecoders,
  WRITER,
  type Writer,
} from "../kit/text-codec.ts";

const strictUtf8 = new TextDecoder("utf-8", { fatal: true });

/** Returns the `decode` of a schema that parses the payload as UTF-8. It throws for other bytes. */
export function textDecoder<R>(parse: (text: string) => R): (data: Uint8Array) => R {
  const decode = (data: Uint8Array): R => parse(strictUtf8.decode(data));
  textDecoders.set(decode, storedValue);
  return borrowing(decode);
}

/** Returns the `encode` of a schema, which writes text as UTF-8. */
export function encoder<T>(write: Writer<T>): (value: T) => Uint8Array {
  const encode = (value: T): Uint8Array => {
    const calls = recordedCalls();
    if (calls === undefined) return bytesOf(write(value));
    const call: EncoderCall = { given: value, value, storedValue };
    call.data = bytesOf(write(value, call));
    calls.push(call);
    return call.data;
  };
  return Object.defineProperty(encode, WRITER, { value: { encode, write } });
}

/** Returns the value that a payload holds, given the calls of this package's `encode` functions that have led to it. */
function storedValue(schema: Codec, value: unknown, data: Uint8Array, calls: EncoderCall[]): unknown {
  // A schema of the application has no such call, or only turns its own text into bytes.
  const inner = calls.filter(({ given }) => typeof given === typeof value);
  // A wrapper can also compress or edit its payload, or encode a second value for a log.
  const exact = inner.find((one) => sameBytes(one.data as Uint8Array, data));
  const call = exact ?? inner.at(-1);
  const isChanged = call !== undefined && call.given !== value;
  try {
    // The `decode` of a JSON schema applies transforms, so it is the last resort. Only the application's can open an envelope.
    const decodes = isTextDecoder(schema.decode) ? exact === undefined : isChanged && lacksFields(call.value, value);
    if (decodes) return rejectingStripped(schema.decode(data), value);
  } catch {
    // A wrapper can lack a matching `decode`.
  }
  if (call === undefined) return value;
  return isChanged ? rejectingStripped(call.value, value) : call.value;
}

/** Returns whether a stored value can be an envelope of the given one. */
function lacksFields(stored: unknown, given: unknown): boolean {
  return Object.keys(Object(given)).some((name) => !(name in Object(stored)));
}
