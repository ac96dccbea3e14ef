import { describe } from "../options/check-options.ts";
import { encoder } from "./codec-functions.ts";
import type { Schema } from "./schema.ts";
import type { SchemaTypeName } from "./schema-info.ts";

const NOTHING = /* @__PURE__ */ new Uint8Array(0);

interface ByteForm<T> {
  encode(value: T): Uint8Array;
  decode(data: Uint8Array): T;
}

/** Returns a schema without a definition. `name` is the name that Pulsar's own clients register. */
export function primitive<T>(type: SchemaTypeName, name: string, form: ByteForm<T>): Schema<T> {
  return { info: { name, type, schema: NOTHING, properties: {} }, encode: encoder(form.encode), decode: form.decode };
}

interface FixedForm<T> {
  /** Returns the value, or throws if it cannot be encoded. */
  check(value: T): T;
  write(view: DataView, value: T): void;
  read(view: DataView): T;
}

/** Encodes values with a fixed number of bytes, in big-endian order as in Java. */
export function fixedSize<T>(type: SchemaTypeName, bytes: number, form: FixedForm<T>): ByteForm<T> {
  return {
    encode(value: T): Uint8Array {
      const checked = form.check(value);
      const data = new Uint8Array(bytes);
      form.write(new DataView(data.buffer), checked);
      return data;
    },
    decode(data: Uint8Array): T {
      if (data.length !== bytes) throw new RangeError(`${type} has ${bytes} bytes, not ${data.length}`);
      return form.read(new DataView(data.buffer, data.byteOffset, data.byteLength));
    },
  };
}

export function rangedNumber(type: SchemaTypeName, min: number, max: number): (value: number) => number {
  return (value) => {
    if (Number.isInteger(value) && value >= min && value <= max) return value;
    throw new TypeError(`${type} must be a whole number from ${min} to ${max}, not ${describe(value)}`);
  };
}
