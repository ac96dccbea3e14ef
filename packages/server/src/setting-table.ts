/** The valid values of a setting. */
export type SettingSpec =
  /** With `offBelowMin`, a smaller value disables the limit or the periodic task, and so stands for `max`. */
  | { kind: "integer" | "number"; min: number; max: number; offBelowMin?: true }
  | { kind: "boolean" }
  | { kind: "choice"; of: readonly string[] }
  | { kind: "text" }
  /** An array of strings, or a string with commas between them. `of` limits the values. */
  | { kind: "list"; of?: readonly string[] };

/** The valid values and the default of each setting. */
export type SettingTable<T> = { readonly [K in keyof T]: readonly [spec: SettingSpec, byDefault: T[K]] };

export const INT_MAX: number = 2 ** 31 - 1;

export const count: SettingSpec = { kind: "integer", min: 0, max: INT_MAX };
export const positive: SettingSpec = { kind: "integer", min: 1, max: INT_MAX };
/** A positive limit or period. As in Pulsar, 0 and negative values disable it. */
export const positiveOrOff: SettingSpec = { kind: "integer", min: 1, max: INT_MAX, offBelowMin: true };
/** An integer, or -1 for no limit. */
export const orUnlimited: SettingSpec = { kind: "integer", min: -1, max: INT_MAX };
export const megabytes: SettingSpec = { kind: "integer", min: 1, max: 1024 * 1024 };
export const share: SettingSpec = { kind: "number", min: 0, max: 1 };
export const flag: SettingSpec = { kind: "boolean" };
export const text: SettingSpec = { kind: "text" };
export const list: SettingSpec = { kind: "list" };

/**
 * Checks settings and adds defaults. Values can be strings, as on a command line. Ignores settings that are not in the
 * table. Throws a `TypeError` for an invalid value.
 */
export function parseSettingsOf<T extends object>(
  table: SettingTable<T>,
  given: Readonly<Record<string, unknown>> = {},
): T {
  const settings: Record<string, unknown> = {};
  for (const [name, [spec, byDefault]] of Object.entries<readonly [SettingSpec, unknown]>(table)) {
    settings[name] = given[name] === undefined ? byDefault : parseValue(name, spec, given[name]);
  }
  return settings as T;
}

function parseValue(name: string, spec: SettingSpec, given: unknown): unknown {
  const value = acceptedValue(spec, given);
  if (value !== undefined) return value;
  const shown = typeof given === "string" ? JSON.stringify(given) : String(given);
  throw new TypeError(`settings.${name} must be ${describeValues(spec)}, not ${shown}`);
}

/** Returns the converted value, or undefined if it is invalid. Ignores spaces around it and, in words, letter case. */
export function acceptedValue(spec: SettingSpec, given: unknown): unknown {
  const word = String(given).trim().toLowerCase();
  switch (spec.kind) {
    case "boolean":
      return word === "true" ? true : word === "false" ? false : undefined;
    case "choice":
      // The name of a Java class can be given without its package.
      return spec.of.find((one) => one.toLowerCase() === word || one.toLowerCase().endsWith(`.${word}`));
    case "text":
      return typeof given === "string" ? given : undefined;
    case "list": {
      const values = typeof given === "string" ? given.split(",").flatMap((item) => item.trim() || []) : given;
      if (!Array.isArray(values) || values.some((value) => typeof value !== "string")) return undefined;
      const { of } = spec;
      const items = of === undefined ? values : values.map((value) => acceptedValue({ kind: "choice", of }, value));
      return items.includes(undefined) ? undefined : items;
    }
    case "number":
    case "integer": {
      const value = typeof given === "string" ? numberOf(word, spec.kind) : given;
      if (typeof value !== "number" || (spec.kind === "integer" && !Number.isInteger(value))) return undefined;
      if (value < spec.min && spec.offBelowMin) return spec.max;
      return value >= spec.min && value <= spec.max ? value : undefined;
    }
  }
}

/** Parses a number. As in Java, a fraction can end with `f` or `d`. Returns `NaN` for other text. */
export function numberOf(text: string, kind: "integer" | "number"): number {
  if (text === "") return Number.NaN;
  return Number(kind === "number" ? text.replace(/^([-+\d.e]*[\d.])[fd]$/i, "$1") : text);
}

/** Describes the valid values, to follow "must be". */
export function describeValues(spec: SettingSpec): string {
  if (spec.kind === "boolean") return "true or false";
  if (spec.kind === "text") return "a string";
  if (spec.kind === "choice") return `one of ${spec.of.filter((one) => one !== "").join(", ")}`;
  if (spec.kind === "list") return spec.of === undefined ? "an array of strings" : `a list of ${spec.of.join(", ")}`;
  return `${spec.kind === "number" ? "a number" : "an integer"} from ${spec.min} to ${spec.max}`;
}
