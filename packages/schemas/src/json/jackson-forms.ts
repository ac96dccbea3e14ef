// What Jackson's annotations make of a field. Java derives its definition from the class without them.
import type { AvroType } from "../avro-type.ts";
import { type TimeType, timeTypeOf } from "../logical-types.ts";
import { isFloat, isInt, isLong, isObject, narrowed } from "../plain-data.ts";

/** The text of a number in JSON. */
export const NUMBER_TEXT: RegExp = /^-?(0|[1-9]\d*)(\.\d+)?(e[+-]?\d+)?$/i;

const BOOLEANS: ReadonlyMap<unknown, boolean> = new Map<unknown, boolean>([
  ["true", true],
  ["false", false],
  [1, true],
  [0, false],
]);

/** Same as `timeTypeOf`, but also knows the type that `jsonTypeOf` gives to `java.util.Date`. */
export function jsonTimeOf(type: AvroType): TimeType | undefined {
  const isDate = type.kind === "long" && type.logicalType === "epoch-millis";
  return isDate ? { kind: "timestamp", unit: 1_000_000n } : timeTypeOf(type);
}

/** Returns the number or boolean that `@JsonFormat` has written in another shape, or else `undefined`. */
export function unformatted(type: AvroType, json: unknown): number | bigint | boolean | undefined {
  const { kind } = type;
  if (kind === "boolean") return BOOLEANS.get(json);
  // The digits of a time can come from a pattern, such as yyyyMMdd.
  if (typeof json !== "string" || !NUMBER_TEXT.test(json) || jsonTimeOf(type) !== undefined) return undefined;
  if (kind === "float" || kind === "double") {
    const real = Number(json);
    return Number.isFinite(real) && (kind === "double" || isFloat(real)) ? real : undefined;
  }
  const whole = /^-?\d{1,19}$/.test(json) ? narrowed(BigInt(json)) : undefined;
  return (kind === "int" && isInt(whole)) || (kind === "long" && isLong(whole)) ? whole : undefined;
}

/** Returns whether an annotation can give a field this form. Only the class knows what most of these forms mean. */
export function isJacksonForm(type: AvroType, json: unknown): boolean {
  // `@JsonValue` replaces an enum or an object with any value.
  if (type.kind === "enum") return true;
  if (type.kind === "record") return !isObject(json);
  if (jsonTimeOf(type) !== undefined) return typeof json === "string" && /\d/.test(json);
  return unformatted(type, json) !== undefined;
}
