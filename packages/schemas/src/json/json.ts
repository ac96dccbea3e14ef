import { DEPTH_MAX, LimitError } from "../limits.ts";
import { isObject, setOwn } from "../plain-data.ts";

/** A JSON value. A number that is written without a fraction or an exponent is a `bigint`, so it keeps every digit. */
export type Json = null | boolean | string | bigint | number | NumberText | readonly Json[] | JsonObject;

/** An object without a prototype, so `__proto__` is an ordinary key. */
export interface JsonObject {
  readonly [key: string]: Json;
}

/** A number with the digits that it has in JSON text. */
export class NumberText {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }

  /** Keeps `isObject` from taking the number for a record. */
  get [Symbol.toStringTag](): string {
    return "NumberText";
  }
}

const LENGTH_MAX = 16 * 1024 * 1024;
const VALUES_MAX = 500_000;
export const DIGITS_MAX = 1000;

const NUMBER = /-?(?:0|[1-9]\d*)(\.\d+)?([eE][+-]?\d+)?/y;
const WORD = /true|false|null/y;
const NOT_FINITE = /NaN|-?Infinity/y;
const LINE = /[^\r\n]*/y;

/**
 * Parses JSON as Avro's Java library does: comments may stand before and inside the value. Throws a `SyntaxError`, or a
 * `RangeError` for a text that is too large or too deep.
 */
export function parseJson(text: string): Json {
  return parseWith(text, Number);
}

/** Same as `parseJson`, but a number with a fraction or an exponent is a `NumberText`, so no number loses a digit. */
export function parseWrittenJson(text: string): Json {
  return parseWith(text, (digits) => new NumberText(digits));
}

function parseWith(text: string, real: (digits: string) => Json): Json {
  if (text.length > LENGTH_MAX) throw new LimitError(`the JSON has more than ${LENGTH_MAX} characters`);
  const number = (digits: string, isInteger: boolean): Json => {
    if (digits.length > DIGITS_MAX) throw new LimitError(`the JSON has a number of more than ${DIGITS_MAX} digits`);
    return isInteger ? BigInt(digits) : real(digits);
  };
  return readJson(text, { number, prototype: null, valuesMax: VALUES_MAX }) as Json;
}

export interface JsonRules {
  /** Returns the value of a number. An integer is written without a fraction or an exponent. */
  number(digits: string, isInteger: boolean): unknown;
  readonly prototype: object | null;
  readonly valuesMax: number;
  /** Whether `NaN`, `Infinity` and `-Infinity` are values, as in Python. */
  readonly allowsNaN?: boolean;
}

/** Same as `parseJson`, with other types of numbers and objects. */
export function readJson(text: string, rules: JsonRules): unknown {
  return new JsonReader(text, rules).document();
}

export function isJsonObject(value: Json | undefined): value is JsonObject {
  return typeof value === "object" && value !== null && !isJsonArray(value) && !(value instanceof NumberText);
}

export function isJsonArray(value: Json | undefined): value is readonly Json[] {
  return Array.isArray(value);
}

/** Returns compact JSON with every digit of a `bigint`. A number that is not finite becomes a string, as in Avro. */
export function jsonText(value: Json): string {
  return indentedJson(value, "");
}

/** Returns the same as `jsonText`, with a line for each member unless the indentation is empty. */
export function indentedJson(value: Json, indentation = "  "): string {
  const scalarText = (part: unknown): string => (typeof part === "number" ? numberText(part) : JSON.stringify(part));
  return writeJson(value, scalarText, indentation);
}

/** Writes plain data with every digit of a `bigint`. `scalarText` writes the other values that have no parts. */
export function writeJson(value: unknown, scalarText: (part: unknown) => string, indentation = ""): string {
  const colon = indentation === "" ? ":" : ": ";
  const write = (part: unknown, margin: string): string => {
    if (part instanceof NumberText) return part.text;
    if (!Array.isArray(part) && !isObject(part)) return typeof part === "bigint" ? String(part) : scalarText(part);
    const inner = margin + indentation;
    const members = Array.isArray(part)
      ? part.map((item) => write(item, inner))
      : Object.keys(part)
          .filter((key) => part[key] !== undefined)
          .map((key) => JSON.stringify(key) + colon + write(part[key], inner));
    const body = members.length === 0 ? "" : inner + members.join(`,${inner}`) + margin;
    return Array.isArray(part) ? `[${body}]` : `{${body}}`;
  };
  return write(value, indentation === "" ? "" : "\n");
}

function numberText(value: number): string {
  if (!Number.isFinite(value)) return `"${value}"`;
  return Object.is(value, -0) ? "-0.0" : String(value).replace(/^-?\d+$/, "$&.0");
}

/** Compares two values. The order of keys does not matter, but `1` differs from `1.0`. */
export function sameJson(a: Json | undefined, b: Json | undefined): boolean {
  if (isJsonArray(a)) return isJsonArray(b) && a.length === b.length && a.every((item, i) => sameJson(item, b[i]));
  if (!isJsonObject(a) || !isJsonObject(b)) return Object.is(a, b);
  const keys = Object.keys(a);
  return (
    keys.length === Object.keys(b).length && keys.every((key) => Object.hasOwn(b, key) && sameJson(a[key], b[key]))
  );
}

class JsonReader {
  readonly #text: string;
  readonly #rules: JsonRules;
  #at = 0;
  #values = 0;

  constructor(text: string, rules: JsonRules) {
    this.#rules = rules;
    this.#text = text;
  }

  document(): unknown {
    const value = this.#value(1);
    while (this.#text.charCodeAt(this.#at) <= 0x20) this.#at++;
    if (this.#at < this.#text.length) throw this.#expected("the end of the text");
    return value;
  }

  #value(depth: number): unknown {
    if (++this.#values > this.#rules.valuesMax)
      throw new LimitError(`the JSON has more than ${this.#rules.valuesMax} values`);
    const first = this.#peek();
    if (first === '"') return this.#string();
    if (first !== "{" && first !== "[") return this.#literal();
    if (depth > DEPTH_MAX) throw new LimitError(`the JSON is nested more than ${DEPTH_MAX} levels deep`);
    this.#at++;
    return first === "{" ? this.#object(depth) : this.#array(depth);
  }

  #object(depth: number): unknown {
    const object: Record<string, unknown> = Object.create(this.#rules.prototype);
    if (this.#take("}")) return object;
    do {
      if (this.#peek() !== '"') throw this.#expected("a name in double quotes");
      const key = this.#string();
      if (!this.#take(":")) throw this.#expected('":"');
      setOwn(object, key, this.#value(depth + 1));
    } while (this.#take(","));
    if (!this.#take("}")) throw this.#expected('"," or "}"');
    return object;
  }

  #array(depth: number): unknown[] {
    const items: unknown[] = [];
    if (this.#take("]")) return items;
    do items.push(this.#value(depth + 1));
    while (this.#take(","));
    if (!this.#take("]")) throw this.#expected('"," or "]"');
    return items;
  }

  #string(): string {
    const text = this.#text;
    let end = this.#at + 1;
    while (end < text.length && text[end] !== '"') end += text[end] === "\\" ? 2 : 1;
    try {
      const value: string = JSON.parse(text.slice(this.#at, end + 1));
      this.#at = end + 1;
      return value;
    } catch {
      throw this.#expected("a valid string");
    }
  }

  #literal(): unknown {
    const word = this.#match(WORD);
    if (word !== null) return JSON.parse(word[0]);
    const special = this.#rules.allowsNaN ? this.#match(NOT_FINITE) : null;
    if (special !== null) return Number(special[0]);
    const number = this.#match(NUMBER);
    if (number === null) throw this.#expected("a value");
    const [digits, fraction, exponent] = number;
    return this.#rules.number(digits, fraction === undefined && exponent === undefined);
  }

  #match(pattern: RegExp): RegExpExecArray | null {
    pattern.lastIndex = this.#at;
    const match = pattern.exec(this.#text);
    if (match !== null) this.#at = pattern.lastIndex;
    return match;
  }

  #take(character: string): boolean {
    const found = this.#peek() === character;
    if (found) this.#at++;
    return found;
  }

  /** Skips spaces and comments, and returns the next character. */
  #peek(): string | undefined {
    const text = this.#text;
    for (;;) {
      const next = text[this.#at];
      if (next === " " || next === "\n" || next === "\t" || next === "\r") this.#at++;
      else if (next !== "/") return next;
      else if (text[this.#at + 1] === "/") this.#match(LINE);
      else {
        const end = text[this.#at + 1] === "*" ? text.indexOf("*/", this.#at + 2) : -1;
        if (end < 0) throw this.#expected("a complete comment");
        this.#at = end + 2;
      }
    }
  }

  #expected(what: string): SyntaxError {
    return new SyntaxError(`expected ${what} at position ${this.#at} of the JSON`);
  }
}
