import { AdminError } from "../admin-error.ts";
import { isRecord } from "../request-body.ts";

/**
 * Converts a JSON value to the type of a policy. Throws an `AdminError` with status 400 for a wrong type. `what` is the
 * name of the value, for the error message.
 */
export type Read<T = unknown> = (value: unknown, what: string) => T;

function wrong(what: string, expected: string, value: unknown): AdminError {
  return new AdminError(400, `${what} must be ${expected}, not ${JSON.stringify(value)}`);
}

/** Converts a number in text form, as Pulsar does. `null` stands for 0. */
function numeric(value: unknown): unknown {
  return typeof value === "string" && value.trim() !== "" ? Number(value) : (value ?? 0);
}

/** A number that can have a fraction, such as a rate. */
export const double: Read<number> = (value, what) => {
  const number = numeric(value);
  if (typeof number !== "number" || !Number.isFinite(number)) throw wrong(what, "a number", value);
  return number;
};

/** Accepts a number, and removes the part after the decimal point. */
function wholeNumber(max: number): Read<number> {
  return (value, what) => {
    const number = numeric(value);
    if (typeof number !== "number" || !(Math.abs(number) <= max)) throw wrong(what, `an integer up to ${max}`, value);
    return Math.trunc(number);
  };
}

/** An integer with 32 bits. */
export const integer: Read<number> = wholeNumber(2 ** 31 - 1);

/** An integer with up to 53 bits, such as a number of bytes. */
export const long: Read<number> = wholeNumber(Number.MAX_SAFE_INTEGER);

export const flag: Read<boolean> = (value, what) => {
  if (value === true || value === "true") return true;
  if (value === false || value === "false" || value === null) return false;
  throw wrong(what, "true or false", value);
};

export const text: Read<string> = (value, what) => {
  if (typeof value !== "string") throw wrong(what, "a string", value);
  return value;
};

/** Accepts one of the given names. Ignores an unknown name, as Pulsar does. */
export function choice<T extends string>(names: readonly T[]): Read<T | undefined> {
  return (value, what) => names.find((name) => name === text(value, what));
}

export function listOf<T>(read: Read<T>): Read<NonNullable<T>[]> {
  return (value, what) => {
    if (!Array.isArray(value)) throw wrong(what, "a list", value);
    return value
      .map((item) => read(item, `each item of ${what}`))
      .filter((item) => item !== undefined && item !== null);
  };
}

/** Accepts an object with any names and values of one type. */
export function mapOf<T>(read: Read<T>): Read<Record<string, T>> {
  return (value, what) => {
    if (!isRecord(value)) throw wrong(what, "an object", value);
    return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, read(item, `${what}.${key}`)]));
  };
}

export const textMap: Read<Record<string, string>> = mapOf(text);

/**
 * Accepts an object with the given fields, each with its default. Ignores other fields. A field without a default is
 * optional. A third item replaces `null`, if that differs from the default.
 */
export function object(
  fields: Readonly<Record<string, readonly [Read, unknown?, unknown?]>>,
): Read<Record<string, unknown>> {
  return (value, what) => {
    if (!isRecord(value)) throw wrong(what, "an object", value);
    const entries = Object.entries(fields).map(([name, [read, byDefault, forNull = byDefault]]) => {
      const given = value[name];
      if (given === null) return [name, forNull] as const;
      return [name, given === undefined ? byDefault : read(given, name)] as const;
    });
    return Object.fromEntries(entries.filter(([, item]) => item !== undefined));
  };
}
