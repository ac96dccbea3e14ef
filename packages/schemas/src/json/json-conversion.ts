import { isBytes, isDate } from "@pulsewire/runtime";
import {
  type AvroField,
  type AvroRecord,
  type AvroType,
  type AvroUnion,
  branchesOf,
  fieldNamed,
  hasType,
  typeUnder,
} from "../avro-type.ts";
import { defaultIn } from "../default-value.ts";
import { checkValueDepth } from "../limits.ts";
import { timeTypeOf } from "../logical-types.ts";
import { type Misfit, misfitError, mustBe, namesOf } from "../misfit.ts";
import { SAFE_LONG, type ValueForms } from "../notation.ts";
import { fieldOf, isFloat, isInt, isLong, isObject, setOwn } from "../plain-data.ts";
import { differences } from "./differences.ts";
import { isJacksonForm, NUMBER_TEXT } from "./jackson-forms.ts";
import { beanName, fieldLike, isBigNumber, nameLike } from "./java-json.ts";
import { timeToJava } from "./java-times.ts";
import { NumberText } from "./json.ts";
import { hasOtherKeys, isOpaque, type JsonDialect, javaClassOf } from "./json-dialect.ts";
import { exactNumber } from "./json-values.ts";
import { isEmptied } from "./lossless-json.ts";

/**
 * - `send`: from an application's value to JSON.
 * - `validated`: the same for a validator's value, which can also have dates and fields that the definition lacks.
 * - `receive`: from JSON to an application's value.
 * - `relay`: checks JSON that another program wrote, and accepts every language's form of bytes, enums and dates.
 */
export type Direction = "send" | "validated" | "receive" | "relay";

const DAY_MS = 86_400_000;

/** Converts one value to or from plain JSON data, and collects every part that does not fit its type. */
export class JsonConversion {
  misfits: Misfit[] = [];
  /** Whether `JSON.parse` returns every part as it was given. */
  isPlain = true;
  readonly #direction: Direction;
  readonly #sending: boolean;
  readonly #longs: "bigint" | "number";
  readonly #dialect: JsonDialect | undefined;
  readonly #path: PropertyKey[] = [];
  /** The outcome for each object in a union. Without it, nested unions would take exponential time. */
  #chosen: Map<AvroType, Map<unknown, [unknown, Misfit[]]>> | undefined;
  #consumer: JsonConversion | undefined;

  constructor(direction: Direction, longs: "bigint" | "number" = "bigint", dialect?: JsonDialect) {
    this.#dialect = dialect;
    this.#direction = direction;
    this.#sending = direction === "send" || direction === "validated";
    this.#longs = longs;
  }

  /** Returns the converted value, or throws for the first part that does not fit. */
  whole(type: AvroType | undefined, value: unknown): unknown {
    const converted = this.convert(type, value);
    if (this.misfits[0] !== undefined) throw misfitError(this.misfits[0]);
    return converted;
  }

  /** Without a type, any value that JSON can hold fits. */
  convert(type: AvroType | undefined, given: unknown): unknown {
    return this.#convert(type !== undefined && this.#isAnnotated(type, given) ? undefined : type, given);
  }

  /** Returns whether a value has a form that an annotation in Java explains, so that it passes as it is. */
  #isAnnotated(type: AvroType, value: unknown): boolean {
    if (this.#dialect !== "java" || value === null) return false;
    const isReceived = this.#direction === "receive";
    if (this.#path.length === 0) return isReceived && type.kind === "record" && Array.isArray(value);
    if (this.#direction === "send") {
      return type.kind === "enum" && typeof value === "string" && nameLike(value, type.symbols) !== undefined;
    }
    // Java writes the JSON of `@JsonRawValue`, but cannot read it.
    return type.kind === "string" ? isReceived && typeof value === "object" : isJacksonForm(type, value);
  }

  #convert(type: AvroType | undefined, given: unknown): unknown {
    checkValueDepth(this.#path.length);
    if (type?.kind === "union") return this.#union(type, given);
    if (type !== undefined && isOpaque(type)) return this.convert(undefined, given);
    const foreign = type !== undefined && this.#sending ? this.#foreignForm(type, given) : undefined;
    if (foreign !== undefined) {
      this.isPlain = false;
      return foreign;
    }
    if (type !== undefined && this.#isFree(type, given)) return this.convert(undefined, given);
    const value = this.#direction === "validated" ? jsonForm(type, given) : given;
    if (value !== given || typeof value === "bigint" || isBytes(value)) this.isPlain = false;
    const kind = type?.kind ?? (Array.isArray(value) ? "array" : isObject(value) ? "map" : undefined);
    const inner = typeUnder(type);
    if (kind === "array" && Array.isArray(value)) return [...value].map((item, i) => this.#at(i, inner, item));
    if (type?.kind === "record" && isObject(value)) return this.#record(type, value);
    if (kind === "map" && isObject(value) && !isEmptied(value)) {
      const map = {};
      for (const key of Object.keys(value))
        if (value[key] !== undefined) setOwn(map, key, this.#at(key, inner, value[key]));
      return map;
    }
    const scalar = this.#scalar(type, value);
    if (scalar === undefined) this.#reject(mustBe(this.#expected(type, value), given));
    return scalar;
  }

  /** Returns the form in which Java or Python reads a value, if it differs from the definition. */
  #foreignForm(type: AvroType, given: unknown): unknown {
    const isValidated = this.#direction === "validated";
    if (isBigNumber(type) && typeof given === "string" && !isValidated) {
      if (NUMBER_TEXT.test(given)) return new NumberText(given);
      return this.#reject(mustBe("the text of a number", given)) ?? null;
    }
    if (this.#dialect === "python" && type.kind === "bytes" && isBytes(given)) {
      try {
        return new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(given);
      } catch {
        return this.#reject("must be UTF-8 text, because Python's JSON holds no other bytes") ?? null;
      }
    }
    const time = this.#dialect === "java" ? timeTypeOf(type) : undefined;
    // A validator's number is Java's own form of an instant, in seconds.
    if (time === undefined || (isValidated && time.kind === "timestamp" && typeof given === "number")) return undefined;
    const units = isValidated ? jsonForm(type, given) : given;
    if (!isLong(units)) return undefined;
    return timeToJava(time, BigInt(units)) ?? this.#reject(mustBe(`a valid ${time.kind}`, given)) ?? null;
  }

  /** Returns whether the definition does not say how JSON holds a value, as for Java's `BigDecimal`. */
  #isFree(type: Exclude<AvroType, AvroUnion>, value: unknown): boolean {
    const { kind, logicalType } = type;
    if (value === null || kind === "array" || kind === "map" || (kind === "record" && type.fields.length > 0))
      return false;
    const [direction, dialect] = [this.#direction, this.#dialect];
    if (kind === "enum") {
      // Python writes the value of a member, which the definition does not have.
      if (typeof value === "number") return dialect === "python" || direction === "relay" || direction === "validated";
      if (direction === "relay") return typeof value === "string" && (dialect === "python" || dialect === "java");
      return typeof value === "string" && dialect === "python" && !this.#sending;
    }
    const isClass = javaClassOf(type) !== "" || logicalType === "decimal";
    // Each language has its own forms of a time, but all of them have digits.
    const isWord = typeof value === "string" && timeTypeOf(type) !== undefined && !/\d/.test(value);
    if (direction === "relay") return isClass || (logicalType !== undefined && !isWord);
    if (direction !== "validated" || isDate(value) || isBytes(value)) return false;
    return isClass || (logicalType !== undefined && dialect === "java");
  }

  /** Returns `undefined` if the value does not fit. */
  #scalar(type: AvroType | undefined, value: unknown): unknown {
    const is = (fits: boolean): unknown => (fits ? value : undefined);
    switch (type?.kind) {
      case undefined:
        if (typeof value === "number") return is(Number.isFinite(value) || this.#readsPython());
        return is(value === null || /^(string|boolean|bigint)$/.test(typeof value));
      case "null":
        return is(value === null);
      case "boolean":
      case "string":
        return is(typeof value === type.kind);
      case "int":
        return isInt(value) ? value | 0 : undefined;
      case "long":
        if (!isLong(value)) return undefined;
        if (this.#sending) return value || 0;
        return this.#longs === "bigint" ? BigInt(value) : is(typeof value === "number");
      case "float":
      case "double": {
        if (typeof value === "number" && !Number.isFinite(value)) return is(this.#readsPython());
        const number = this.#sending ? is(typeof value === "number") : receivedNumber(value);
        return type.kind === "double" || isFloat(number) ? number : undefined;
      }
      case "enum": {
        const { symbols } = type;
        // By Avro's rules, an enum's own default stands for the symbols that a later version adds.
        const isNewer = this.#direction === "receive" && typeof value === "string" && !symbols.includes(value);
        return symbols.find((symbol) => symbol === (isNewer ? type.default : value));
      }
      case "bytes":
      case "fixed": {
        if (value instanceof NumberText && !this.#sending) return value.text;
        if (typeof value === "string" && /validated|relay/.test(this.#direction)) return value;
        const bytes = this.#sending ? value : typeof value === "string" && bytesOfBase64(value);
        if (!isBytes(bytes) || (type.kind === "fixed" && bytes.length !== type.size)) return undefined;
        return this.#sending ? bytes.toBase64() : bytes;
      }
      default:
        return undefined;
    }
  }

  /** Python writes `NaN` and infinities. From other writers, an infinity is a number that a double cannot hold. */
  #readsPython(): boolean {
    return this.#direction === "receive" && this.#dialect === "python";
  }

  #record(type: AvroRecord, value: Record<string, unknown>): unknown {
    const record = {};
    const isJava = this.#dialect === "java";
    const keepsOthers = isJava || hasOtherKeys(type);
    const others =
      this.#sending || keepsOthers
        ? Object.keys(value).filter((key) => !fieldNamed(type, key) && value[key] !== undefined)
        : [];
    // In Java's JSON, a key that is not a field can be the name that an annotation gives to one.
    const twins = others.map((key) =>
      isJava && this.#sending && !hasOtherKeys(type) ? fieldLike(key, type) : undefined,
    );
    for (const field of type.fields) {
      const { name, aliases } = field;
      let given = fieldOf(value, name);
      if (given === undefined && twins.includes(name)) continue;
      if (given === undefined && !this.#sending) {
        given = aliases.map((alias) => fieldOf(value, alias)).find((part) => part !== undefined);
      }
      const converted = given === undefined ? this.#missing(name, field) : this.#at(name, field.type, given);
      if (converted === undefined) continue;
      for (const key of isJava && this.#sending ? this.#javaNames(name, converted, type) : [name]) {
        setOwn(record, key, converted);
      }
    }
    for (const [i, name] of others.entries()) {
      const twin = fieldNamed(type, twins[i] ?? name);
      if (this.#direction === "validated" || keepsOthers) setOwn(record, name, this.#at(name, twin?.type, value[name]));
      else this.#reject("is not a field of the schema", name);
    }
    return record;
  }

  /** Java reads a field either by its own name or by that of its getter, and ignores the other one. */
  #javaNames(name: string, value: unknown, type: AvroRecord): string[] {
    const bean = beanName(name, typeof value === "boolean");
    if (fieldNamed(type, bean) || value === null) return [name];
    this.isPlain = false;
    // Two names in a record that contains itself would double the payload with each level.
    return this.#path.includes(name) ? [bean] : [name, bean];
  }

  #missing(name: string, field: AvroField): unknown {
    const { type } = field;
    // Java leaves out a field without a getter, and can write a field under any name.
    if (this.#dialect === "java" && /validated|relay/.test(this.#direction)) return undefined;
    const otherwise = defaultOf(field, this.#longs);
    const isNullable = branchesOf(type).some(({ kind }) => kind === "null");
    // Zero would be a guess: the field can be ignored, have another name, or have the default of its class.
    if (this.#dialect === "java" && !this.#sending && !isNullable) return otherwise;
    if (otherwise === undefined && (!isNullable || this.#direction === "send")) return this.#reject("is missing", name);
    if (this.#direction === "validated") return undefined;
    return this.#sending ? this.#at(name, type, otherwise) : (otherwise ?? null);
  }

  #union(union: AvroUnion, value: unknown): unknown {
    const branches = union.branches.filter(({ kind }) => (kind === "null") === (value === null));
    if (branches.length === 1) return this.convert(branches[0], value);
    this.#chosen ??= new Map();
    const chosen = this.#chosen.get(union) ?? new Map<unknown, [unknown, Misfit[]]>();
    const outcome = chosen.get(value) ?? this.#choose(union, branches, value);
    if (typeof value === "object" && value !== null) this.#chosen.set(union, chosen.set(value, outcome));
    this.misfits.push(...outcome[1].slice(0, 1000));
    return outcome[0];
  }

  /** Converts a value by the branch that fits best. JSON does not name the branch. */
  #choose(union: AvroUnion, branches: AvroType[], value: unknown): [unknown, Misfit[]] {
    const { misfits } = this;
    let closest: Misfit[] = [];
    const ranked = branches.sort((a, b) => cost(a, value) - cost(b, value));
    for (const branch of ranked) {
      this.misfits = [];
      const converted = this.#convert(branch, value);
      const found = this.misfits;
      this.misfits = misfits;
      if (found.length === 0) {
        if (this.#direction !== "send" || this.#isReadBack(union, branch, converted)) return [converted, found];
        return [undefined, [{ path: [...this.#path], problem: "would be read as another branch of its union" }]];
      }
      const isInside = (found[0] as Misfit).path.length > this.#path.length;
      if (isInside && (closest.length === 0 || found.length < closest.length)) closest = found;
    }
    const problem = mustBe(this.#expected(union, value), value);
    return [undefined, closest.length > 0 ? closest : [{ path: [...this.#path], problem }]];
  }

  /** Returns false if a consumer would receive another value of another branch, such as a string for bytes. */
  #isReadBack(union: AvroUnion, branch: AvroType, json: unknown): boolean {
    this.#consumer ??= new JsonConversion("receive", "bigint", this.#dialect);
    const [read, meant] = [this.#consumer.convert(union, json), this.#consumer.convert(branch, json)];
    return differences(read, meant).length === 0;
  }

  #expected(type: AvroType | undefined, value: unknown): string {
    if (type === undefined) return "a value that JSON can hold";
    const isSpecial = typeof value === "number" && !Number.isFinite(value);
    const isLarge = typeof value === "bigint" && this.#longs === "number" && !this.#sending;
    return `${namesOf(type)}${isSpecial ? " and finite" : isLarge ? " within 2^53" : ""}`;
  }

  #at(key: PropertyKey, type: AvroType | undefined, value: unknown): unknown {
    this.#path.push(key);
    const converted = this.convert(type, value);
    this.#path.pop();
    return converted;
  }

  #reject(problem: string, ...key: string[]): undefined {
    this.misfits.push({ path: [...this.#path, ...key], problem });
  }
}

/** Returns the default of a field, or `undefined` if it has none. Pulsar accepts and ignores a default that does not fit. */
export function defaultOf(field: AvroField, longs: "bigint" | "number"): unknown {
  if (field.default === undefined) return undefined;
  const forms: ValueForms = {
    conversion: ({ kind }) => (kind === "long" && longs === "number" ? SAFE_LONG : undefined),
    hasBigints: () => longs === "bigint",
    wrapper: () => undefined,
    allocate: (length) => new Uint8Array(length),
  };
  return defaultIn(forms, field);
}

/** Returns the bytes that a text encodes, or `undefined` if it is not base64. */
export function bytesOfBase64(text: string): Uint8Array | undefined {
  return text.length % 4 === 0 && /^[A-Za-z0-9+/]*={0,2}$/.test(text) ? Uint8Array.fromBase64(text) : undefined;
}

/** Returns the milliseconds that one unit of a whole number stands for, as a fraction. */
export function timeUnitOf(type: AvroType | undefined): [ms: bigint, per: bigint] {
  const logicalType = (type?.kind !== "union" && type?.logicalType) || "";
  if (logicalType === "date") return [BigInt(DAY_MS), 1n];
  return [1n, logicalType.endsWith("-micros") ? 1000n : logicalType.endsWith("-nanos") ? 1_000_000n : 1n];
}

/** Returns the form in which JSON holds an instance of a class. The caller checks that a consumer can restore it. */
function jsonForm(type: AvroType | undefined, value: unknown): unknown {
  if (typeof value !== "object" || value === null) return value;
  if (isBytes(value)) return type?.kind === "fixed" ? value : value.toBase64();
  if (isDate(value)) {
    if (Number.isNaN(value.getTime())) return value;
    if (type?.kind !== "long" && type?.kind !== "int") return value.toISOString();
    const [ms, per] = timeUnitOf(type);
    const units = (BigInt(value.getTime()) * per) / ms;
    return type.kind === "int" ? Number(units) : units;
  }
  return "toJSON" in value && typeof value.toJSON === "function" ? value.toJSON() : value;
}

/** Java writes the numbers that JSON lacks as strings. */
function receivedNumber(value: unknown): number | undefined {
  if (typeof value === "bigint") return exactNumber(value);
  if (typeof value === "string") return /^(NaN|-?Infinity)$/.test(value) ? Number(value) : undefined;
  return Number.isFinite(value) ? (value as number) : undefined;
}

/** Ranks a branch of a union for a value: the lower the cost, the less of the value's form it changes or drops. */
function cost(type: AvroType, value: unknown): number {
  const { kind } = type;
  if (kind === "record" && !isOpaque(type) && isObject(value)) {
    const keys = Object.keys(value).filter((key) => value[key] !== undefined);
    const known = keys.filter((key) => fieldNamed(type, key)).length;
    return (keys.length - known) * (hasOtherKeys(type) ? 1 : 2) + (known < type.fields.length ? 1 : 0);
  }
  if (kind === "long") return typeof value === "bigint" ? -1 : 1;
  if (kind === "enum") return hasType(type, value) ? 0 : 2;
  if (kind === "map") return 1.5;
  return typeof value === "string" && kind !== "string" ? 1 : 0;
}
