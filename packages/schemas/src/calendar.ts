// Dates and times as ISO 8601 text, with nanoseconds and the years of Java.

const DAY_MS = 86_400_000n;
export const SECOND_NANOS = 1_000_000_000n;
export const DAY_NANOS = 86_400_000_000_000n;

/** The calendar repeats after 400 years. This maps Java's billion years to the range of a `Date`. */
const DAYS_IN_400_YEARS = 146_097n;

const ISO_DATE = /^(\d{4}|[+-]\d{6,9}|[+-]1000000000)(-\d\d-\d\d)$/;
const ISO_TIME = /^(\d\d):(\d\d)(?::(\d\d)(?:[.,](\d{1,9}))?)?$/;

/** Returns the number of days since 1970, or `undefined` if the text is not a valid date. */
export function epochDay(text: string): bigint | undefined {
  const [, year, rest] = ISO_DATE.exec(text) ?? [];
  if (year === undefined) return undefined;
  const near = `${2400n + (BigInt(year) % 400n)}${rest}`;
  const ms = Date.parse(`${near}T00:00:00Z`);
  // Reject dates such as February 30, which JavaScript interprets as a date in March.
  if (Number.isNaN(ms) || !new Date(ms).toISOString().startsWith(near)) return undefined;
  return BigInt(ms) / DAY_MS + (BigInt(year) / 400n - 6n) * DAYS_IN_400_YEARS;
}

/** Returns the nanoseconds since midnight, or `undefined` if the text is not a valid time. */
export function nanoOfDay(text: string): bigint | undefined {
  const match = ISO_TIME.exec(text);
  if (match === null) return undefined;
  const [, hours = "", minutes = "", seconds = "0", fraction = ""] = match;
  if (Number(hours) > 23 || Number(minutes) > 59 || Number(seconds) > 59) return undefined;
  const whole = BigInt(Number(hours) * 3600 + Number(minutes) * 60 + Number(seconds));
  return whole * SECOND_NANOS + BigInt(fraction.padEnd(9, "0"));
}

export function dayText(epochDay: bigint): string {
  const near = new Date(Number((epochDay % DAYS_IN_400_YEARS) * DAY_MS)).toISOString();
  const year = BigInt(near.slice(0, 4)) + (epochDay / DAYS_IN_400_YEARS) * 400n;
  const sign = year < 0n ? "-" : year > 9999n ? "+" : "";
  return `${sign}${String(year < 0n ? -year : year).padStart(sign === "" ? 4 : 6, "0")}${near.slice(4, 10)}`;
}

export function timeText(nanoOfDay: bigint): string {
  if (nanoOfDay < 0n || nanoOfDay >= DAY_NANOS) throw new RangeError(`${nanoOfDay} ns is not a time of day`);
  const seconds = Number(nanoOfDay / SECOND_NANOS);
  const nanos = nanoOfDay % SECOND_NANOS;
  const parts = [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60, seconds % 60];
  const clock = parts.map((part) => String(part).padStart(2, "0")).join(":");
  return nanos === 0n ? clock : `${clock}.${String(nanos).padStart(9, "0").replace(/0+$/, "")}`;
}

export function splitDateTime(value: unknown): [day: bigint, nanos: bigint] | undefined {
  if (typeof value !== "string") return undefined;
  const [date = "", ...time] = value.split("T");
  const day = epochDay(date);
  const nanos = nanoOfDay(time.join("T"));
  return day === undefined || nanos === undefined ? undefined : [day, nanos];
}

export function floorDivide(dividend: bigint, divisor: bigint): bigint {
  return dividend / divisor - (dividend % divisor < 0n ? 1n : 0n);
}
