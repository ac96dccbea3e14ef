import { type AvroType, branchName } from "./avro-type.ts";
import { type LogicalText, timeTypeOf } from "./logical-types.ts";

/** A decoded decimal, time or UUID. It has its meaning for people and filters, and its raw value for the encoder. */
export class LogicalValue {
  readonly kind: LogicalText["kind"];
  /** The meaning, such as `12.50` or `2026-11-30`. Undefined if the raw value has none. */
  readonly text: string | undefined;
  /** The value in JSON: its text if the encoder accepts that, or else its raw value. */
  readonly json: unknown;
  readonly raw: unknown;
  /** A time in nanoseconds since 1970, or since midnight. */
  readonly nanos: bigint | undefined;
  /** The name of its Avro type in a union. */
  readonly branch: string | undefined;

  constructor({ kind, text, json, raw, nanos, branch }: Omit<LogicalValue, symbol>) {
    this.kind = kind;
    this.text = text;
    this.json = json;
    this.raw = raw;
    this.nanos = nanos;
    this.branch = branch;
  }

  /** Keeps `isObject` from taking the value for a record. */
  get [Symbol.toStringTag](): string {
    return "LogicalValue";
  }
}

/** Returns the meaning of a raw value of a logical type. */
export function logicalValue(type: AvroType, { kind, format, parse }: LogicalText, raw: unknown): LogicalValue {
  const text = raw instanceof Uint8Array && raw.length === 0 ? undefined : format(raw);
  const branch = branchName(type);
  const time = timeTypeOf(type);
  if (time !== undefined) {
    const nanos = BigInt(raw as number | bigint) * time.unit;
    return new LogicalValue({ kind, text, json: text ?? raw, raw, nanos, branch });
  }
  // Writers check neither the precision of a decimal nor the text of a UUID.
  const isValid = text !== undefined && parse(text) !== undefined;
  const json = isValid ? text : { raw: typeof raw === "string" ? raw : (raw as Uint8Array).toHex() };
  return new LogicalValue({ kind, text, json, raw, nanos: undefined, branch });
}
