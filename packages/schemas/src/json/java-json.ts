// The forms in which Java's client writes large numbers, instants and the names of fields in JSON.
import type { AvroType } from "../avro-type.ts";
import { javaClassOf } from "./json-dialect.ts";

/** Returns whether a type is `BigDecimal` or `BigInteger`, which Java registers as a string and writes as a number. */
export function isBigNumber(type: AvroType): boolean {
  return type.kind === "string" && /^java\.math\.Big(Decimal|Integer)$/.test(javaClassOf(type));
}

/** Returns whether a type is Avro's decimal, with which an annotation can register a `BigDecimal`. */
export function isDecimal(type: AvroType): boolean {
  return (type.kind === "bytes" || type.kind === "fixed") && type.logicalType === "decimal";
}

/** Returns the name that Java derives from the usual getter of a field: `paid` for `isPaid`, and `etag` for `eTag`. */
export function beanName(field: string, isBoolean: boolean): string {
  const name = isBoolean ? field.replace(/^is(?=[A-Z])/, "") : field;
  return name.replace(/^[A-Za-z][A-Z]*/, (start) => start.toLowerCase());
}

/** Returns the one field that a key in Java's JSON resembles, as `orderId` for `order_id` and `isPaid` for `paid`. */
export function fieldLike(key: string, type: AvroType): string | undefined {
  return nameLike(key, type.kind === "record" ? type.fields.map(({ name }) => name) : []);
}

/** Returns the name that equals a key, or else the only one that resembles it. */
export function nameLike(key: string, names: readonly string[]): string | undefined {
  const bare = (name: string): string => name.replaceAll(/[_.-]/g, "").toLowerCase();
  const isLike = (field: string): boolean =>
    [field, field.replace(/^(is|m)(?=[A-Z_])/, "")].some((name) => bare(name) === bare(key));
  const found = names.includes(key) ? [key] : names.filter(isLike);
  return found.length === 1 ? found[0] : undefined;
}
