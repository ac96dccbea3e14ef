import { isBytes, isDate } from "@pulsewire/runtime";
import { type AvroType, typesAt } from "../avro-type.ts";
import { floorDivide } from "../calendar.ts";
import { differences, type Path, partAt } from "../json/differences.ts";
import type { ForeignJson } from "../json/foreign-json.ts";
import { dateOfInstant, fieldLike } from "../json/java-json.ts";
import { bytesOfBase64, JsonConversion, timeUnitOf } from "../json/json-conversion.ts";
import { inLayoutOf, type JsonDialect } from "../json/json-dialect.ts";
import { exactNumber, parseValue, valueText } from "../json/json-values.ts";
import { type PlainJson, plainJson } from "../json/plain-json.ts";
import { type Misfit, misfitError } from "../misfit.ts";
import { isObject, setOwn } from "../plain-data.ts";
import { issuesError, pathOf, type StandardResult, type StandardValidator, validate } from "./standard-validator.ts";

type Parts = Record<PropertyKey, unknown>;

/** The most validations of one value. Each one tries other forms for all parts that the previous one rejected. */
const ROUNDS_MAX = 128;

/** What the registered definition says about the JSON. */
interface Registered {
  readonly type: AvroType | undefined;
  readonly dialect: JsonDialect | undefined;
  /** Not set if payloads need no translation. */
  readonly foreign: ForeignJson | undefined;
}

/** Other readings of a payload. */
interface Readings {
  /** The JSON in the forms that the definition describes. */
  readonly defined: unknown;
  /** Returns the JSON with the digits of its decimals, if it can contain one of Java's instants. */
  digits(): unknown;
}

/** Carries the values of a validator through JSON, which lacks dates, bigints, bytes and `undefined`. */
export class ValidatedJson {
  readonly #validator: StandardValidator;
  readonly #type: AvroType | undefined;
  readonly #foreign: ForeignJson | undefined;
  readonly #dialect: JsonDialect | undefined;
  readonly #toPlain: PlainJson | undefined;
  readonly #fromPlain: PlainJson | undefined;
  readonly #parse: (text: string) => unknown;

  constructor(validator: StandardValidator, parse: (text: string) => unknown, { type, dialect, foreign }: Registered) {
    this.#validator = validator;
    this.#type = type;
    this.#foreign = foreign;
    this.#dialect = dialect;
    this.#parse = parse;
    this.#toPlain = type && plainJson(type, "validated", "number", dialect);
    this.#fromPlain = type && plainJson(type, "receive", "number", dialect);
  }

  /**
   * Returns the JSON of the validated value. Consumers validate it again, so a part that the validator transforms keeps
   * the form in which it was given. Throws unless a consumer gets the validated value back.
   */
  write(input: unknown): string {
    const result = validate(this.#validator, input);
    if (result.issues !== undefined) throw issuesError(result.issues);
    const changes = differences(input, result.value);
    const plain = changes.length === 0 ? this.#toPlain?.(result.value, 0) : undefined;
    if (plain !== undefined) return inLayoutOf(this.#dialect, JSON.stringify(plain));
    const dropped = changes.find((path) => path.at(-1) === "__proto__" && partAt(result.value, path) === undefined);
    if (dropped !== undefined) throw misfitError({ path: dropped, problem: "is a key that the validator drops" });
    let value = result.value;
    for (let round = 1; ; round++) {
      const conversion = new JsonConversion("validated", "bigint", this.#dialect);
      const json = conversion.convert(this.#type, value);
      const text = inLayoutOf(this.#dialect, valueText(json));
      const isUntouched = round === 1 && conversion.isPlain && changes.length === 0;
      if (isUntouched && conversion.misfits.length === 0) return text;
      const misfits =
        conversion.misfits.length > 0 ? conversion.misfits : this.#losses(text, result.value, value, input);
      if (misfits[0] === undefined) return text;
      if (Object.is(value, input)) throw misfitError(misfits[0]);
      const edit = new Edit(value);
      for (const { path } of misfits) {
        // Take the smallest part around the misfit that the validator has changed.
        const part = [...path];
        const isChanged = (given: unknown): boolean => given !== undefined && given !== partAt(value, part);
        while (part.length > 0 && !isChanged(partAt(input, part))) part.pop();
        edit.set(part, partAt(input, part));
      }
      value = round < ROUNDS_MAX ? edit.value : input;
    }
  }

  /** Returns the validated value of a text. Throws if it is invalid. */
  read(text: string): unknown {
    const restored = this.#restoreText(text);
    if (restored.issues !== undefined) throw issuesError(restored.issues);
    if (!text.includes("null")) return restored.value;
    // A coercion turns the null of an optional field into 0, false, "null" or the year 1970. Validate without it.
    const coerced = coercedNulls(restored.given, restored.value);
    if (coerced.length === 0) return restored.value;
    const edit = new Edit(restored.given);
    for (const path of coerced) edit.set(path, undefined);
    const without = validate(this.#validator, edit.value);
    return without.issues === undefined ? without.value : restored.value;
  }

  /** Returns the parts of the validated value that a consumer of a text would not get back. */
  #losses(text: string, validated: unknown, written: unknown, input: unknown): Misfit[] {
    const back = this.#restoreText(text);
    if (back.issues !== undefined) {
      return back.issues.map((issue) => ({ path: pathOf(issue), problem: `cannot be read back: ${issue.message}` }));
    }
    // A transform can return a new value each time. It is enough that the consumer's validator gets the same input.
    if (written === input && differences(back.given, input).length === 0) return [];
    const problem = "would be received as another value; declare its type in the validator, or convert it first";
    // A validator that keeps unknown keys also returns the second name of a field in Java's JSON.
    const isLost = (path: Path): boolean => this.#dialect !== "java" || partAt(validated, path) !== undefined;
    return differences(back.value, validated)
      .filter(isLost)
      .map((path) => ({ path, problem }));
  }

  /** Validates a text. If the validator drops a key that stands for a field, offers it under the field's name. */
  #restoreText(text: string) {
    const json = this.#parse(text);
    const foreign = this.#foreign;
    let exact: unknown;
    const digits = (): unknown =>
      (exact ??= this.#parse === parseValue && /\.\d{9}/.test(text) && parseValue(text, true));
    if (foreign === undefined || (foreign.isLiteral(text) && this.#fromPlain?.(json, 0) !== undefined))
      return this.#search(json, { defined: json, digits });
    const { json: defined, renamed } = foreign.read(text, { values: true, names: "both" });
    const written = this.#restore(json, { defined, digits });
    const isKept = (path: Path): boolean => written.issues === undefined && partAt(written.value, path) !== undefined;
    if (renamed.every(isKept)) return written;
    for (const names of ["both", "defined"] as const) {
      const restored = this.#restore(foreign.read(text, { values: false, names }).json, { defined, digits });
      if (restored.issues === undefined) return restored;
    }
    return written;
  }

  /** Validates parsed JSON, and corrects the times that a coercion has misread. */
  #restore(json: unknown, readings: Readings) {
    const restored = this.#search(json, readings);
    if (restored.issues !== undefined) return restored;
    // A coercion takes Java's seconds for milliseconds, and its arrays for local time. Give it the right value.
    const edit = new Edit(restored.given);
    for (const path of differences(restored.given, readings.defined)) {
      const [given, result] = [partAt(restored.given, path), partAt(restored.value, path)];
      if (typeof given === "object" ? !Array.isArray(given) : typeof given !== "number") continue;
      const forms = [...this.#formsOf(given, path, readings)];
      const form = forms.find((form) => (isDate(result) ? isDate(form) : typeof form === "bigint"));
      if (form !== undefined && (isDate(result) || typeof result === "bigint")) edit.set(path, form);
    }
    const corrected = edit.value === restored.given ? restored : this.#search(edit.value, readings);
    return corrected.issues === undefined ? corrected : restored;
  }

  /** Validates parsed JSON. Where the validator rejects a part, tries the values that the part can stand for. */
  #search(json: unknown, readings: Readings) {
    const first = validate(this.#validator, json);
    if (first.issues === undefined) return { value: first.value, issues: undefined, given: json };
    const forms = new Map<string, Iterator<unknown>>();
    let given = json;
    let result: StandardResult<unknown> = first;
    for (let round = 1; result.issues !== undefined && round < ROUNDS_MAX; round++) {
      const edit = new Edit(given);
      for (const [key, path] of new Map(result.issues.map(pathOf).map((path) => [valueText(path), path]))) {
        const others = forms.get(key) ?? this.#formsOf(partAt(given, path), path, readings);
        forms.set(key, others);
        const next = others.next();
        if (next.done !== true) edit.set(path, next.value);
      }
      if (edit.value === given) break;
      given = edit.value;
      result = validate(this.#validator, given);
    }
    if (result.issues === undefined) return { ...result, given };
    // Report the issues of the value as it was received, without those that another form has solved.
    const open = new Set(result.issues.map((issue) => valueText(pathOf(issue))));
    const issues = first.issues.filter((issue) => open.has(valueText(pathOf(issue))));
    return { issues: issues.length > 0 ? issues : result.issues };
  }

  /** Yields the other values that a part of parsed JSON can stand for. */
  *#formsOf(written: unknown, path: Path, readings: Readings): Generator<unknown> {
    const other = partAt(readings.defined, path);
    const isForeign = /^(string|number|bigint)$/.test(typeof other) && other !== written;
    // Never offer the base64 of a text as a string.
    if (isForeign && (typeof written !== "string" || typeof other !== "string")) yield other;
    const instant =
      isForeign || typeof written !== "number" ? undefined : dateOfInstant(partAt(readings.digits(), path));
    if (instant !== undefined) return yield instant;
    const json = isForeign ? other : written;
    if (json === null || json === undefined) {
      if (typeof path.at(-1) === "string") yield json === null ? undefined : null;
    } else if (typeof json === "string") {
      if (/^([+-]\d\d)?\d{4}-\d\d-\d\dT[\d:]+(\.\d{1,3}0*)?(Z|[+-]\d\d:?\d\d)$/.test(json)) yield new Date(json);
      else if (bytesOfBase64(json) !== undefined) yield bytesOfBase64(json);
    } else if (typeof json === "bigint" || Number.isSafeInteger(json)) {
      const integer = BigInt(json as number);
      yield typeof json === "bigint" ? (exactNumber(json) ?? json) : integer;
      const [ms, per] = timeUnitOf(
        typesAt(this.#type, path, fieldLike).find(({ kind }) => kind === "long" || kind === "int"),
      );
      // Java's clock has more digits than a `Date`, so its times are rounded down.
      if (isForeign || integer % per === 0n) yield new Date(Number(floorDivide(integer, per) * ms));
    } else if (isObject(json) || Array.isArray(json)) {
      // A validator reports a union as a whole. Try the forms of its parts: first by kind, then by field.
      const parts = leavesOf(json, []).flatMap(([at, leaf]) =>
        [...this.#formsOf(leaf, [...path, ...at], readings)].map((form) => ({ at, form })),
      );
      const kindOf = ({ form }: (typeof parts)[number]): string => `${(form as object | undefined)?.constructor.name}`;
      const fieldOf = (part: (typeof parts)[number]): string =>
        `${part.at.filter((k) => typeof k === "string")} ${kindOf(part)}`;
      const withForms = (isChosen: (part: (typeof parts)[number]) => boolean): unknown => {
        const edit = new Edit(json);
        for (const part of parts.filter(isChosen)) edit.set(part.at, part.form);
        return edit.value;
      };
      for (const kinds of subsetsOf(new Set(parts.map(kindOf))))
        yield withForms((part) => kinds.includes(kindOf(part)));
      for (const fields of subsetsOf(new Set(parts.map(fieldOf)))) {
        yield withForms((part) => fields.includes(fieldOf(part)));
        // Most nulls stand for a missing field, so also try the choice the other way round for them.
        yield withForms((part) => fields.includes(fieldOf(part)) !== (part.form === undefined));
      }
    }
  }
}

/** Changes parts of a value without changing the original. Copies each object on the way once. */
class Edit {
  value: unknown;
  readonly #copies = new Set<unknown>();

  constructor(value: unknown) {
    this.value = value;
  }

  /** `undefined` removes the part. Does nothing if the object that would contain the part does not exist. */
  set(path: Path, part: unknown): void {
    this.value = this.#with(this.value, path, part);
  }

  #with(value: unknown, [key, ...rest]: Path, part: unknown): unknown {
    if (key === undefined) return part;
    if (!isObject(value) && !Array.isArray(value)) return value;
    const copy = (this.#copies.has(value) ? value : Array.isArray(value) ? [...value] : { ...value }) as Parts;
    this.#copies.add(copy);
    const inner = this.#with(partAt(copy, [key]), rest, part);
    if (inner === undefined) delete copy[key];
    else setOwn(copy, key, inner);
    return copy;
  }
}

function leavesOf(value: unknown, path: Path): [Path, unknown][] {
  if (!isObject(value) && !Array.isArray(value)) return [[path, value]];
  const entries = Array.isArray(value) ? [...value.entries()] : Object.entries(value);
  return entries.flatMap(([key, part]) => leavesOf(part, [...path, key]));
}

/** Yields the subsets of a set that are not empty, the smallest first. */
function* subsetsOf<T>(set: ReadonlySet<T>): Generator<T[]> {
  const items = [...set];
  const queue: [T[], number][] = [[[], 0]];
  for (const [subset, from] of queue) {
    for (let i = from; i < items.length; i++) {
      const larger = [...subset, items[i] as T];
      queue.push([larger, i + 1]);
      yield larger;
    }
  }
}

/** Returns the paths of the fields whose null has become what a coercion makes of it. */
function coercedNulls(given: unknown, validated: unknown, path: PropertyKey[] = [], found: Path[] = []): Path[] {
  if (typeof given !== "object" || given === null || typeof validated !== "object" || validated === null) return found;
  if (given === validated || isBytes(given)) return found;
  for (const key in given) {
    const [before, after] = [(given as Parts)[key], (validated as Parts)[key]];
    if (before === after) continue;
    path.push(key);
    if (before !== null) coercedNulls(before, after, path, found);
    else if (!Array.isArray(given) && [0, 0n, false, "null"].includes((isDate(after) ? +after : after) as number)) {
      found.push([...path]);
    }
    path.pop();
  }
  return found;
}
