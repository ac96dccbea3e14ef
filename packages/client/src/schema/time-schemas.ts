import { isDate } from "@pulsewire/runtime";
import { dayText, epochDay, nanoOfDay, SECOND_NANOS, splitDateTime, timeText } from "@pulsewire/schemas";
import { describe } from "../options/check-options.ts";
import { fixedSize, primitive } from "./primitive-schema.ts";
import type { Schema } from "./schema.ts";
import type { SchemaTypeName } from "./schema-info.ts";

function millisecondsSchema(type: SchemaTypeName, name: string): Schema<Date> {
  return primitive(
    type,
    name,
    fixedSize(type, 8, {
      check(value: Date): Date {
        if (isDate(value) && !Number.isNaN(value.getTime())) return value;
        throw new TypeError(`${type} must be a valid Date, not ${describe(value)}`);
      },
      write: (view, value) => view.setBigInt64(0, BigInt(value.getTime())),
      read(view) {
        const date = new Date(Number(view.getBigInt64(0)));
        if (!Number.isNaN(date.getTime())) return date;
        throw new RangeError(`${type} is ${view.getBigInt64(0)} ms, which is outside the range of a Date`);
      },
    }),
  );
}

/** Sends points in time in ms, as `java.util.Date` does. */
export function dateSchema(): Schema<Date> {
  return millisecondsSchema("DATE", "Date");
}

/** Sends times of day like `java.sql.Time`: as a point in time whose date is ignored. */
export function timeSchema(): Schema<Date> {
  return millisecondsSchema("TIME", "Time");
}

/** Sends points in time in ms, as `java.sql.Timestamp` does. */
export function timestampSchema(): Schema<Date> {
  return millisecondsSchema("TIMESTAMP", "Timestamp");
}

function badText(type: string, like: string, value: unknown): TypeError {
  return new TypeError(`${type} must be a string such as "${like}", not ${describe(value)}`);
}

/** Sends dates as text: `2026-11-30`. */
export function localDateSchema(): Schema<string> {
  return primitive(
    "LOCAL_DATE",
    "LocalDate",
    fixedSize("LOCAL_DATE", 8, {
      check(value: string): string {
        if (typeof value === "string" && epochDay(value) !== undefined) return value;
        throw badText("LOCAL_DATE", "2026-11-30", value);
      },
      write: (view, value) => view.setBigInt64(0, epochDay(value) as bigint),
      read: (view) => dayText(view.getBigInt64(0)),
    }),
  );
}

/** Sends times of day in nanoseconds, as text: `10:15:30.000000123`. */
export function localTimeSchema(): Schema<string> {
  return primitive(
    "LOCAL_TIME",
    "LocalTime",
    fixedSize("LOCAL_TIME", 8, {
      check(value: string): string {
        if (typeof value === "string" && nanoOfDay(value) !== undefined) return value;
        throw badText("LOCAL_TIME", "10:15:30", value);
      },
      write: (view, value) => view.setBigInt64(0, nanoOfDay(value) as bigint),
      read: (view) => timeText(view.getBigInt64(0)),
    }),
  );
}

/** Sends dates with a time but no time zone, as text: `2026-11-30T10:15:30`. */
export function localDateTimeSchema(): Schema<string> {
  const type = "LOCAL_DATE_TIME";
  return primitive(
    type,
    "LocalDateTime",
    fixedSize(type, 16, {
      check(value: string): string {
        if (splitDateTime(value) !== undefined) return value;
        throw badText(type, "2026-11-30T10:15:30", value);
      },
      write(view, value) {
        const [day, nanos] = splitDateTime(value) as [bigint, bigint];
        view.setBigInt64(0, day);
        view.setBigInt64(8, nanos);
      },
      read: (view) => `${dayText(view.getBigInt64(0))}T${timeText(view.getBigInt64(8))}`,
    }),
  );
}

/** Sends points in time in nanoseconds, as UTC text: `2026-11-30T10:15:30.000000123Z`. */
export function instantSchema(): Schema<string> {
  return primitive(
    "INSTANT",
    "Instant",
    fixedSize("INSTANT", 12, {
      check(value: string): string {
        if (typeof value === "string" && value.endsWith("Z") && splitDateTime(value.slice(0, -1)) !== undefined) {
          return value;
        }
        throw badText("INSTANT", "2026-11-30T10:15:30Z", value);
      },
      write(view, value) {
        const [day, nanos] = splitDateTime(value.slice(0, -1)) as [bigint, bigint];
        view.setBigInt64(0, day * 86_400n + nanos / SECOND_NANOS);
        view.setInt32(8, Number(nanos % SECOND_NANOS));
      },
      read(view) {
        const seconds = view.getBigInt64(0);
        const secondOfDay = ((seconds % 86_400n) + 86_400n) % 86_400n;
        const nanos = secondOfDay * SECOND_NANOS + BigInt(view.getInt32(8));
        return `${dayText((seconds - secondOfDay) / 86_400n)}T${timeText(nanos)}Z`;
      },
    }),
  );
}
