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
  // A wrapper can also compress its payload, or encode a second value for a log.
  const call = calls.find((one) => one.data === data) ?? calls.at(-1);
  // A schema of the application has no such call, or only turns its own text into bytes.
  if (call === undefined || data === null || typeof call.given !== typeof value) return data;
  stored.value = call.given === value ? call.value : rejectingStripped(changedValue(schema, data, call), value);
  return data;
}

/** Returns the stored value of a wrapper that has passed on another value, such as a masked copy or an envelope. */
function changedValue(schema: Schema<never, unknown>, data: Uint8Array, call: EncoderCall): unknown {
  try {
    // Only the application's own `decode` can open an envelope. That of a JSON schema would apply transforms.
    return isTextDecoder(schema.decode) ? call.value : schema.decode(data);
  } catch {
    return call.value;
  }
}
