import type { Shape } from "@pulsewire/schemas";
import type { Schema } from "./schema.ts";

/** What an `encode` function reads of a value, so that a message that waits need not keep the rest. */
export interface EncoderInput {
  shape(): Shape;
  /** Returns a value that has the given payload. */
  restore?(payload: string): unknown;
}

/** By the function, because an application can replace the `encode` of a schema. */
const inputs = new WeakMap<object, EncoderInput>();

export function withInput<Encode extends object>(encode: Encode, input: EncoderInput): Encode {
  inputs.set(encode, input);
  return encode;
}

export function inputOf(schema: Schema<never, unknown> | undefined): EncoderInput | undefined {
  return typeof schema?.encode === "function" ? inputs.get(schema.encode) : undefined;
}
