import { isDate, isRegExp, isThenable, nearestName } from "@pulsewire/runtime";
import { InvalidConfigurationError } from "../errors/errors.ts";
import { ownName } from "./foreign-names.ts";

/**
 * Returns a whole number of at least `min`, or the default if `value` is undefined. Throws `InvalidConfigurationError`
 * for any other value.
 */
export function wholeNumber(name: string, value: unknown, otherwise: number, min = 0): number {
  if (value === undefined) return otherwise;
  if (typeof value !== "number" || !Number.isSafeInteger(value) || value < min) {
    throw new InvalidConfigurationError(`${name} must be a whole number of at least ${min}, not ${describe(value)}`);
  }
  return value;
}

/**
 * Returns a whole duration of at least `min`, or the default if `value` is undefined. Applications compute durations, so
 * a fraction is rounded up. Throws `InvalidConfigurationError` for any other value.
 */
export function duration(name: string, value: unknown, otherwise: number, min = 0): number {
  if (value === undefined) return otherwise;
  const whole = typeof value === "number" && value >= 0 ? Math.ceil(value) : Number.NaN;
  if (Number.isSafeInteger(whole) && whole >= min) return whole;
  const finite = `a finite number${name.endsWith("Ms") ? ` of milliseconds, such as ${otherwise || 1000}` : ""}`;
  const expected = typeof value === "number" && value < min ? `at least ${min}` : finite;
  throw new InvalidConfigurationError(`${name} must be ${expected}, not ${describe(value)}`);
}

/** Same as `duration`, for the time until something happens. A negative time has already passed, so it is 0. */
export function delay(name: string, value: unknown, otherwise: number): number {
  return duration(name, typeof value === "number" && value < 0 ? 0 : value, otherwise);
}

export function trueOrFalse(name: string, value: unknown, otherwise: boolean): boolean {
  if (value === undefined) return otherwise;
  if (typeof value !== "boolean") {
    throw new InvalidConfigurationError(`${name} must be true or false, not ${describe(value)}`);
  }
  return value;
}

/** Returns a non-empty string. Throws `InvalidConfigurationError` for any other value. */
export function text(name: string, value: unknown): string {
  if (typeof value !== "string" || value === "") {
    throw new InvalidConfigurationError(`${name} must be a non-empty string, not ${describe(value)}`);
  }
  return value;
}

export function optionalText(name: string, value: unknown): string | undefined {
  return value === undefined ? undefined : text(name, value);
}

export function oneOf<T extends string>(name: string, value: unknown, allowed: readonly T[], otherwise: T): T {
  if (value === undefined) return otherwise;
  const found = allowed.find((a) => a === value);
  if (found === undefined) {
    const nearest = typeof value === "string" ? nearestName(value, allowed) : undefined;
    const hint = nearest === undefined ? "" : `; did you mean ${nearest}?`;
    throw new InvalidConfigurationError(`${name} must be one of ${allowed.join(", ")}, not ${describe(value)}${hint}`);
  }
  return found;
}

/** Throws `InvalidConfigurationError` unless a value is an object. The message starts with `expected`. */
export function checkObject(value: unknown, expected: string): asserts value is object {
  if (typeof value !== "object" || value === null)
    throw new InvalidConfigurationError(`${expected}, not ${describe(value)}`);
}

/** Returns a function, or `undefined`. Throws `InvalidConfigurationError` for any other value. */
export function optionalFunction<T>(name: string, value: T | undefined): T | undefined {
  if (value !== undefined && typeof value !== "function") {
    throw new InvalidConfigurationError(`${name} must be a function, not ${describe(value)}`);
  }
  return value;
}

/**
 * Returns an object with strings as values, such as headers. Throws `InvalidConfigurationError` for any other value.
 */
export function textRecord(name: string, value: unknown): Readonly<Record<string, string>> | undefined {
  if (value === undefined) return undefined;
  checkObject(value, `${name} must be an object with strings as values`);
  const record = recordOf(value);
  for (const [key, entry] of Object.entries(record)) {
    if (typeof entry !== "string") {
      throw new InvalidConfigurationError(`${name}.${key} must be a string, not ${describe(entry)}`);
    }
  }
  return record as Readonly<Record<string, string>>;
}

/** Same as `textRecord`, but leaves out the values that are `undefined`. */
export function propertyRecord(name: string, value: unknown): Readonly<Record<string, string>> | undefined {
  return textRecord(name, isPlainObject(value) ? definedEntriesOf(value as object) : value);
}

/** A call whose options are easily given to another one. */
interface RelatedCall {
  readonly call: string;
  readonly names: Readonly<Record<string, true>>;
}

/**
 * Throws for an unknown option and suggests a similar one, because a misspelled option would otherwise be ignored. The
 * keys of `names` are the names of all options. `what` is the owner of the options in the error message, such as "a
 * producer".
 */
export function knownOptions(
  what: string,
  options: object,
  names: Readonly<Record<string, true>>,
  related?: RelatedCall,
): void {
  for (const name of Object.keys(options)) {
    if (Object.hasOwn(names, name)) continue;
    const advice =
      related && Object.hasOwn(related.names, name) ? `; pass it to ${related.call}` : suggestion(name, names);
    throw new InvalidConfigurationError(`${what} has no option ${JSON.stringify(name)}${advice}`);
  }
}

/**
 * Same as `knownOptions`, for options that can be omitted. Also throws if `options` is not an object. `what` is the
 * name of the call or option in the error message.
 */
export function checkOptions(
  what: string,
  options: unknown,
  names: Readonly<Record<string, true>>,
  related?: RelatedCall,
): void {
  if (options === undefined) return;
  if (typeof options !== "object" || options === null || Array.isArray(options)) {
    const known = Object.keys(names).join(", ");
    throw new InvalidConfigurationError(`${what} accepts an object with ${known}, not ${describe(options)}`);
  }
  knownOptions(what, options, names, related);
}

/**
 * Throws for a function whose name resembles that of a supported one. Use it for objects that the application defines,
 * because they can have other members.
 */
export function knownFunctions(what: string, object: object, names: Readonly<Record<string, true>>): void {
  for (const [name, value] of Object.entries(object)) {
    if (typeof value !== "function" || Object.hasOwn(names, name)) continue;
    const hint = suggestion(name, names);
    if (hint !== "") throw new InvalidConfigurationError(`${what} has no function ${JSON.stringify(name)}${hint}`);
  }
}

/**
 * Returns the end of an error message, with a suggestion: the option that corresponds to another client's name, or the
 * most similar name. Returns an empty string if no name is similar.
 */
export function suggestion(name: string, names: Readonly<Record<string, unknown>>): string {
  const meant = ownName(name, names) ?? nearestName(name, Object.keys(names));
  return meant === undefined ? "" : `; did you mean ${meant}?`;
}

/** Returns a description of a value for error messages. */
export function describe(value: unknown): string {
  if (typeof value === "string") return JSON.stringify(value);
  if (typeof value === "function") return "a function";
  if (typeof value === "bigint") return `${value}n`;
  if (typeof value !== "object" || value === null) return String(value);
  if (isThenable(value)) return "a promise (await it first)";
  if (isDate(value)) return "a Date";
  if (isRegExp(value)) return "a regular expression";
  if (Reflect.get(value, "kind") === "TopicDefinition") return "a definition (pass its name)";
  return Array.isArray(value) ? "an array" : "an object";
}

/** Returns whether a value is an object literal of any realm, or an object without a prototype. */
export function isPlainObject(value: unknown): value is Record<string, unknown> {
  // Each realm, such as a sandbox of Jest, has its own `Object.prototype`.
  return (
    typeof value === "object" && value !== null && Object.getPrototypeOf(Object.getPrototypeOf(value) ?? value) === null
  );
}

/** Returns the entries of a `Map`, `Headers` or `URLSearchParams` as an object with texts. Returns other objects as they are. */
export function recordOf<T extends object>(given: T): T | Record<string, string> {
  if (Array.isArray(given) || !(Symbol.iterator in given) || !("get" in given)) return given;
  const entries = [...(given as Iterable<[unknown, unknown]>)];
  return Object.fromEntries(entries.flatMap(([name, value]) => (value === undefined ? [] : [[name, String(value)]])));
}

/** Returns a copy of `recordOf`, without the values that are `undefined`. */
export function definedEntriesOf(given: object): Record<string, unknown> {
  const copy: Record<string, unknown> = { ...recordOf(given) };
  for (const name in copy) if (copy[name] === undefined) delete copy[name];
  return copy;
}

/** Same as `checkOptions`, for a function whose caller can pass a secret in place of the options. */
export function checkSecretOptions(...[what, options, known]: Parameters<typeof checkOptions>): void {
  if (typeof options === "string") throw new InvalidConfigurationError(`${what} accepts an object, not a string`);
  checkOptions(what, options, known);
}

/** Describes a value that can be a secret, without quoting it. */
export function describeSecret(value: unknown): string {
  return value && typeof value !== "object" ? `a ${typeof value}` : describe(value);
}

/**
 * Returns whether an argument is not meant as options. A method that is used as a listener gets such arguments, as in
 * `process.on("SIGTERM", client.close.bind(client))`: a signal, an exit code, an error or an event.
 * @param option An option by which instances of classes are recognized as options.
 */
export function isStrayArgument(argument: unknown, option: string): boolean {
  return typeof argument !== "object" || argument === null || !(isPlainObject(argument) || option in argument);
}

/** Returns the error for an option `signal` that is given and is not an `AbortSignal`. */
export function signalError(signal: AbortSignal | null | undefined): InvalidConfigurationError | undefined {
  if (signal === undefined || typeof signal?.addEventListener === "function") return undefined;
  return new InvalidConfigurationError(`signal must be an AbortSignal, not ${describe(signal)}`);
}
