// The logical types of Avro's specification, as exact text.
import { type AvroType, hasType, oncePerType } from "./avro-type.ts";
import {
  DAY_NANOS,
  dayText,
  epochDay,
  floorDivide,
  nanoOfDay,
  SECOND_NANOS,
  splitDateTime,
  timeText,
} from "./calendar.ts";
import { narrowed } from "./plain-data.ts";

/** Converts between the raw values of a logical type and their text. */
export interface LogicalText {
  readonly kind: TimeType["kind"] | "decimal" | "uuid";
  /** Describes the valid texts, for "must be …". */
  readonly expected: string;
  /** Returns undefined if the raw value has no meaning, such as a time of day of 25 hours. */
  format(raw: unknown): string | undefined;
  /** Returns undefined if the text is invalid, or if the type would lose a part of it. */
  parse(text: string): unknown;
}

export interface TimeType {
  readonly kind: "timestamp" | "local-timestamp" | "date" | "time";
  /** The nanoseconds in one unit. */
  readonly unit: bigint;
}

const UNITS: Readonly<Record<string, bigint>> = { millis: 1_000_000n, micros: 1000n, nanos: 1n };
const EXAMPLES = {
  timestamp: 'a time with its zone, such as "2026-11-30T10:15:30Z"',
  "local-timestamp": 'a time without a zone, such as "2026-11-30T10:15:30"',
  date: 'a date such as "2026-11-30"',
  time: 'a time of day such as "10:15:30"',
} as const;
/** Limits the digits and the bytes of a decimal, because the time to convert them grows faster than their number. */
const DIGITS_MAX = 1000;
const DECIMAL = /^([+-]?)(?=\.?\d)(\d{0,1000})(?:\.(\d{0,1000}))?(?:e([+-]?\d{1,3}))?$/i;
const UUID = /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/i;

export function timeTypeOf(type: AvroType): TimeType | undefined {
  if ((type.kind !== "long" && type.kind !== "int") || type.logicalType === undefined) return undefined;
  if (type.logicalType === "date") return { kind: "date", unit: DAY_NANOS };
  const [, name, unit = ""] = /^(timestamp|local-timestamp|time)-(millis|micros|nanos)$/.exec(type.logicalType) ?? [];
  return name === undefined ? undefined : { kind: name as TimeType["kind"], unit: UNITS[unit] as bigint };
}

/** Returns undefined if the logical type is missing, unknown or invalid. Avro then uses the underlying type. */
export function logicalTextOf(type: AvroType): LogicalText | undefined {
  return type.kind === "union" || type.logicalType === undefined ? undefined : prepared(type).text;
}

const prepared = /* @__PURE__ */ oncePerType((type) => ({ text: textOf(type) }));

function textOf(type: AvroType): LogicalText | undefined {
  const time = timeTypeOf(type);
  if (time !== undefined) return timeAsText(type, time);
  if (type.kind !== "string" && type.kind !== "bytes" && type.kind !== "fixed") return undefined;
  const size = type.kind === "fixed" ? type.size : undefined;
  if (type.logicalType === "uuid" && (type.kind === "string" || size === 16)) return uuidAsText(size === 16);
  const { precision, scale = 0n } = type.properties;
  if (type.logicalType !== "decimal" || type.kind === "string" || (size ?? 0) > DIGITS_MAX) return undefined;
  if (typeof precision !== "bigint" || typeof scale !== "bigint" || scale < 0n || scale > precision) return undefined;
  return precision > 0n && scale <= DIGITS_MAX ? decimalAsText(Number(precision), Number(scale), size) : undefined;
}

/** Returns the ISO 8601 text of a time in its unit, or undefined for a time of day beyond its day. */
export function textOfTime({ kind, unit }: TimeType, units: bigint): string | undefined {
  const nanos = units * unit;
  const day = floorDivide(nanos, DAY_NANOS);
  if (kind === "date") return dayText(day);
  if (kind === "time") return day === 0n ? timeText(nanos) : undefined;
  return `${dayText(day)}T${timeText(nanos - day * DAY_NANOS)}${kind === "timestamp" ? "Z" : ""}`;
}

function timeAsText(type: AvroType, time: TimeType): LogicalText {
  const { kind, unit } = time;
  return {
    kind,
    expected: EXAMPLES[kind] + (kind === "date" ? "" : `, with at most ${10 - String(unit).length} decimals`),
    format: (raw) => textOfTime(time, BigInt(raw as number | bigint)),
    parse(text) {
      const nanos = nanosOf(kind, text);
      const raw = nanos !== undefined && nanos % unit === 0n ? narrowed(nanos / unit) : undefined;
      return hasType(type, raw) ? raw : undefined;
    },
  };
}

/** Returns the nanoseconds since 1970, or since midnight, of ISO 8601 text. Only a timestamp has a zone. */
export function nanosOf(kind: TimeType["kind"], text: string): bigint | undefined {
  if (kind === "time") return nanoOfDay(text);
  if (kind === "date") {
    const day = epochDay(text);
    return day === undefined ? undefined : day * DAY_NANOS;
  }
  const [zone = "", sign, hours = 0, minutes = 0] = /(?:Z|([+-])([01]\d|2[0-3]):?([0-5]\d))$/.exec(text) ?? [];
  const local = splitDateTime(text.slice(0, text.length - zone.length));
  if (local === undefined || (zone !== "") !== (kind === "timestamp")) return undefined;
  const offset = (BigInt(hours) * 60n + BigInt(minutes)) * 60n * SECOND_NANOS;
  return local[0] * DAY_NANOS + local[1] + (sign === "-" ? offset : -offset);
}

function uuidAsText(isBinary: boolean): LogicalText {
  return {
    kind: "uuid",
    expected: 'a UUID such as "123e4567-e89b-12d3-a456-426614174000"',
    format: (raw) =>
      isBinary ? (raw as Uint8Array).toHex().replace(/(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-") : String(raw),
    parse(text) {
      if (!UUID.test(text)) return undefined;
      return isBinary ? Uint8Array.fromHex(text.replaceAll("-", "")) : text;
    },
  };
}

/** The bytes are the number without its point, in two's complement. */
function decimalAsText(precision: number, scale: number, size: number | undefined): LogicalText {
  return {
    kind: "decimal",
    expected: `a number with at most ${precision - scale} digits before the point and ${scale} after it`,
    format(raw) {
      const bytes = raw as Uint8Array;
      if (bytes.length > DIGITS_MAX) return undefined;
      const unscaled = BigInt.asIntN(8 * bytes.length, BigInt(`0x0${bytes.toHex()}`));
      const digits = String(unscaled < 0n ? -unscaled : unscaled).padStart(scale + 1, "0");
      return (unscaled < 0n ? "-" : "") + (scale === 0 ? digits : `${digits.slice(0, -scale)}.${digits.slice(-scale)}`);
    },
    parse(text) {
      const unscaled = unscaledOf(text, scale);
      if (unscaled === undefined || String(unscaled).replace("-", "").length > Math.min(precision, DIGITS_MAX))
        return undefined;
      const needed = Math.floor((unscaled < 0n ? ~unscaled : unscaled).toString(2).length / 8) + 1;
      const length = size ?? needed;
      if (needed > length) return undefined;
      const bits = BigInt.asUintN(8 * length, unscaled);
      return Uint8Array.fromHex(bits.toString(16).padStart(2 * length, "0"));
    },
  };
}

/** Returns a number times ten to the power of `scale`, or undefined if that is not whole. */
function unscaledOf(text: string, scale: number): bigint | undefined {
  const number = decimalOf(text);
  if (number === undefined) return undefined;
  const shift = scale + number.exponent;
  const factor = 10n ** BigInt(Math.abs(shift));
  if (shift >= 0) return number.digits * factor;
  return number.digits % factor === 0n ? number.digits / factor : undefined;
}

function decimalOf(text: string): { digits: bigint; exponent: number } | undefined {
  const match = DECIMAL.exec(text);
  if (match === null) return undefined;
  const [, sign, whole, fraction = "", exponent = 0] = match;
  return { digits: BigInt(`${sign}${whole}${fraction}`), exponent: Number(exponent) - fraction.length };
}

export function isDecimalText(text: string): boolean {
  return DECIMAL.test(text);
}

/** Compares two numbers with all their digits. Returns -1, 0 or 1, or NaN if a text is not a number. */
export function compareDecimals(a: string, b: string): number {
  const first = decimalOf(a);
  const second = decimalOf(b);
  if (first === undefined || second === undefined) return Number.NaN;
  const shift = first.exponent - second.exponent;
  const factor = 10n ** BigInt(Math.abs(shift));
  return Math.sign(Number(shift >= 0 ? first.digits * factor - second.digits : first.digits - second.digits * factor));
}
