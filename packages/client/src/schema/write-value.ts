import { sameBytes } from "@pulsewire/runtime";
import { rejectingStripped } from "@pulsewire/schemas";
import { type EncoderCall, isTextDecoder, recordingCalls, type Stored, writerOf } from "../kit/text-codec.ts";
import type { Schema } from "./schema.ts";

/**
 * Encodes a value, and can leave the payload as text.
 * @param stored Gets the value that the payload holds, also if the application has wrapped `encode`.
 */
export function writeValue(
  schema: Schema<never, unknown>,
  value: unknown,
  stored?: Stored,
): string | Uint8Array | null {
  const write = writerOf(schema.encode);
  if (write !== undefined) return write(value as never, stored);
  if (stored === undefined) return schema.encode(value as never);
  const calls: EncoderCall[] = [];
  const data = recordingCalls(calls, () => schema.encode(value as never));
  if (data !== null) stored.value = storedValue(schema, value, data, calls);
  return data;
}

/** Returns the value that a payload holds, given the calls of this package's `encode` functions that have led to it. */
function storedValue(schema: Schema<never, unknown>, value: unknown, data: Uint8Array, calls: EncoderCall[]): unknown {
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
