// The forms in which Java's client writes times in JSON.
import { floorDivide, SECOND_NANOS } from "../calendar.ts";
import { nanosOf, type TimeType, textOfTime } from "../logical-types.ts";
import { NumberText } from "./json.ts";

const MILLISECOND = 1_000_000n;
const YEAR_10001_MS = 253_433_923_200_000;
const TEXT_LENGTH_MAX = 100;

/** Returns a time in the unit of its type, rounded down, or `undefined` if the JSON is not one of Java's forms. */
export function timeFromJava({ kind, unit }: TimeType, json: unknown, isJava: boolean): bigint | undefined {
  if (typeof json === "string") {
    const nanos = nanosOfText(kind, json);
    return nanos === undefined ? undefined : floorDivide(nanos, unit);
  }
  if (json instanceof NumberText) {
    const [, seconds, fraction = ""] = /^(-?\d{1,18})\.(\d{1,9})$/.exec(json.text) ?? [];
    if (kind !== "timestamp" || seconds === undefined || !(isJava || fraction.length === 9)) return undefined;
    // The fraction counts forward from the second, also before 1970: -2.25 is 1.75 seconds before it.
    return floorDivide(BigInt(seconds) * SECOND_NANOS + BigInt(fraction.padEnd(9, "0")), unit);
  }
  // Jackson writes a whole number only for milliseconds. A larger one comes from a `long` in the registered unit.
  if (isJava && kind === "timestamp" && Number.isInteger(json) && Math.abs(json as number) < YEAR_10001_MS) {
    return floorDivide(BigInt(json as number) * MILLISECOND, unit);
  }
  if (kind === "timestamp" || !Array.isArray(json) || !json.every(Number.isSafeInteger)) return undefined;
  const parts: number[] = kind === "time" ? [1970, 1, 1, ...json] : json;
  if (kind === "date" ? parts.length !== 3 : parts.length < 5 || parts.length > 7) return undefined;
  const [year = 0, month = 1, day = 1, hour = 0, minute = 0, second = 0, nanos = 0] = parts;
  const date = new Date(0);
  date.setUTCFullYear(year, month - 1, day);
  date.setUTCHours(hour, minute, second);
  const isValid = partsOf(date).every((part, i) => part === (parts[i] ?? 0)) && nanos >= 0 && nanos < SECOND_NANOS;
  return isValid ? floorDivide(BigInt(date.getTime()) * MILLISECOND + BigInt(nanos), unit) : undefined;
}

/** Also accepts what Java and Python add to ISO 8601: a space before the time, a short offset and a zone's name. */
function nanosOfText(kind: TimeType["kind"], text: string): bigint | undefined {
  if (text.length > TEXT_LENGTH_MAX) return undefined;
  const standard = text
    .replace(/(?<=\d) (?=\d)/, "T")
    .replace(/(?<=Z|[+-]\d\d:\d\d)\[[\w/+:-]+\]$/, "")
    .replace(/(?<=T[\d:.,]+) ?([+-]\d\d)(?::?(\d\d))?$/, (_, hours, minutes = "00") => `${hours}:${minutes}`)
    .replace(/(?<=\.\d{9})\d+/, "");
  return nanosOf(kind, standard);
}

/** Returns Java's form of a time, or `undefined` if the time is out of range. */
export function timeToJava({ kind, unit }: TimeType, units: bigint): unknown {
  const seconds = floorDivide(units * unit, SECOND_NANOS);
  const nanos = units * unit - seconds * SECOND_NANOS;
  // Java's clients 4.2 and 5.0.2 take a negative number with a fraction for different times, but both read the text.
  if (kind === "timestamp" && seconds < 0n && nanos > 0n) return textOfTime({ kind, unit }, units);
  if (kind === "timestamp") return new NumberText(`${seconds}.${String(nanos).padStart(9, "0")}`);
  const parts = [...partsOf(new Date(Number(seconds) * 1000)), Number(nanos)];
  if (Number.isNaN(parts[0])) return undefined;
  if (kind === "time") return seconds >= 0n && seconds < 86_400n ? parts.slice(3) : undefined;
  return kind === "date" ? parts.slice(0, 3) : parts;
}

function partsOf(date: Date): number[] {
  const day = [date.getUTCFullYear(), date.getUTCMonth() + 1, date.getUTCDate()];
  return [...day, date.getUTCHours(), date.getUTCMinutes(), date.getUTCSeconds()];
}
