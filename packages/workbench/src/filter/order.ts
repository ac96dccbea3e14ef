import { compareDecimals, LogicalValue, nanoOfDay } from "@pulsewire/schemas";
import { parseDate, parseDuration } from "../times.ts";

/** Compares a value with a written one. Returns NaN, which fails every comparison, unless they are of one kind. */
export type Order = (value: unknown) => number;

/**
 * Returns the order for a written number, time or text. A value such as the property "12" counts as a number, and an ISO
 * date as a time, unless the written value has quotation marks.
 */
export function orderTo(wanted: string, isQuoted: boolean, nowMs: number): Order {
  const durationMs = parseDuration(wanted);
  const wantedMs = durationMs === undefined ? parseDate(wanted) : nowMs - durationMs;
  const wantedNumber = wanted.trim() === "" ? Number.NaN : Number(wanted);
  const order: Order = (value) => {
    if (value instanceof LogicalValue) {
      if (value.kind === "decimal") return compareDecimals(value.text ?? "", wanted);
      if (value.kind === "uuid") return compareTexts(digitsOfUuid(String(value.text)), digitsOfUuid(wanted));
      return Number.isNaN(wantedNumber) ? compareTimes(value, wanted, wantedMs) : order(value.raw);
    }
    if (value instanceof Date) return value.getTime() - (wantedMs ?? Number.NaN);
    if (typeof value !== "string" && typeof value !== "number" && typeof value !== "bigint") return Number.NaN;
    if (typeof value === "string" && isQuoted) return compareTexts(value, wanted);
    // A float of 32 bits holds 19.99 as 19.989999771118164.
    if (value === wantedNumber || (!Number.isInteger(value) && Math.fround(wantedNumber) === value)) return 0;
    const text = String(value).trim();
    if (typeof value !== "string" || DECIMAL.test(text)) {
      const difference = Number(value) - wantedNumber;
      // Two numbers that round to the same double can still differ, unless the value is itself a double.
      return difference === 0 && typeof value !== "number" ? compareDecimals(text, wanted) || 0 : difference;
    }
    if (wantedMs !== undefined) return compareDates(value, wanted, wantedMs);
    return wanted === "null" || !Number.isNaN(wantedNumber) ? Number.NaN : compareTexts(value, wanted);
  };
  return order;
}

/** JavaScript also finds numbers in hexadecimal texts, such as `0x10` and `04e2`. */
const DECIMAL = /^[-+]?(\d+|\d*\.\d+(e[-+]?\d+)?|\d+e[-+]\d+)$/i;
const WITHOUT_ZONE = /^\d{4}-\d\d-\d\d([T ][\d:.]+)?$/;

function compareDates(value: string, wanted: string, wantedMs: number): number {
  const ms = parseDate(value);
  if (ms === undefined || !WITHOUT_ZONE.test(value) || !WITHOUT_ZONE.test(wanted)) return (ms ?? Number.NaN) - wantedMs;
  // A date alone is UTC, and a date with a time is local. Read both in one zone.
  return (parseDate(`${value}Z`) ?? Number.NaN) - (parseDate(`${wanted}Z`) ?? Number.NaN);
}

/** Compares a date or a time to the nanosecond. */
function compareTimes({ kind, nanos }: LogicalValue, wanted: string, wantedMs: number | undefined): number {
  let other: bigint | undefined;
  if (kind === "time") other = nanoOfDay(wanted);
  else if (wantedMs !== undefined) {
    const ms = kind === "timestamp" ? wantedMs : withoutZone(wanted, wantedMs, kind === "local-timestamp");
    const [, belowMs = ""] = /:\d\d\.\d{3}(\d{1,6})/.exec(wanted) ?? [];
    if (Number.isFinite(ms)) other = BigInt(ms) * 1_000_000n + BigInt(belowMs.padEnd(6, "0"));
  }
  return nanos === undefined || other === undefined ? Number.NaN : Number(nanos - other);
}

/** Returns a written time for values without a zone. If it has one, a date counts as UTC, and a time as local. */
function withoutZone(wanted: string, wantedMs: number, isLocal: boolean): number {
  if (WITHOUT_ZONE.test(wanted)) return parseDate(`${wanted}Z`) ?? Number.NaN;
  return isLocal ? wantedMs - Math.round(new Date(wantedMs).getTimezoneOffset() * 60_000) : wantedMs;
}

function digitsOfUuid(text: string): string {
  return /^[\da-f-]{32,36}$/i.test(text) ? text.replaceAll("-", "").toLowerCase() : text;
}

function compareTexts(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}
