import { jsonOf, type SeenMessage, textOf } from "../messages/seen-message.ts";
import { compareToId, parseId } from "../messages/written-id.ts";
import { FIELD_NAMES, type Field, fieldOf, isTime } from "./fields.ts";
import { parseTime } from "./times.ts";
import { FilterError, type Token, tokensOf } from "./tokens.ts";

/** Returns whether a message matches a filter. */
export type Filter = (message: SeenMessage) => boolean;

/** Maximum number of brackets and negations inside each other. */
const DEPTH_MAX = 50;

/**
 * Parses a filter such as `value.quantity > 10 and not key = customer-7`. Throws a `FilterError` if it is invalid.
 *
 * A filter consists of comparisons (`=`, `!=`, `<`, `<=`, `>`, `>=`, and `~` for "contains") and of words that the message
 * must contain. `and`, `or`, `not` and brackets combine them; `and` can be omitted. Times are durations before now, such
 * as `10m`, or dates.
 */
export function parseFilter(text: string, nowMs: number = Date.now()): Filter {
  const tokens = tokensOf(text);
  if (tokens.length === 0) return () => true;
  return new Parser(tokens, text.length, nowMs).whole();
}

class Parser {
  readonly #tokens: readonly Token[];
  readonly #endAt: number;
  readonly #nowMs: number;
  #next = 0;
  #depth = 0;

  constructor(tokens: readonly Token[], endAt: number, nowMs: number) {
    this.#tokens = tokens;
    this.#endAt = endAt;
    this.#nowMs = nowMs;
  }

  whole(): Filter {
    const filter = this.#either();
    const rest = this.#tokens[this.#next];
    if (rest !== undefined) throw new FilterError(`${rest.text} is not expected here`, rest.at);
    return filter;
  }

  #either(): Filter {
    const options = [this.#all()];
    while (this.#accept("or")) options.push(this.#all());
    return options.length === 1 ? (options[0] as Filter) : (message) => options.some((matches) => matches(message));
  }

  #all(): Filter {
    const parts = [this.#one()];
    for (;;) {
      const isJoined = this.#accept("and");
      const next = this.#tokens[this.#next];
      if (!isJoined && (next === undefined || next.kind === "close" || isWord(next, "or"))) break;
      parts.push(this.#one());
    }
    return parts.length === 1 ? (parts[0] as Filter) : (message) => parts.every((matches) => matches(message));
  }

  #one(): Filter {
    if (++this.#depth > DEPTH_MAX) throw new FilterError(`More than ${DEPTH_MAX} brackets are open`, this.#at());
    const filter = this.#simple();
    this.#depth--;
    return filter;
  }

  #simple(): Filter {
    if (this.#accept("not")) {
      const inner = this.#one();
      return (message) => !inner(message);
    }
    const token = this.#take("a field or a word");
    if (token.kind === "open") {
      const inner = this.#either();
      const end = this.#tokens[this.#next++];
      if (end?.kind !== "close") throw new FilterError("A closing bracket is missing", end?.at ?? this.#endAt);
      return inner;
    }
    if (token.kind === "close" || token.kind === "operator") {
      throw new FilterError(`Write a field or a word before ${token.text}`, token.at);
    }
    return this.#tokens[this.#next]?.kind === "operator" ? this.#comparison(token) : containing(token.text);
  }

  #comparison(name: Token): Filter {
    const operator = this.#take("an operator");
    const value = this.#take(`a value after ${operator.text}`);
    if (value.kind !== "word" && value.kind !== "quoted") {
      throw new FilterError(`Write a value after ${operator.text}`, value.at);
    }
    const field = fieldOf(name.text);
    if (field === undefined) {
      throw new FilterError(`${name.text} is not a field. The fields are ${FIELD_NAMES.join(", ")}`, name.at);
    }
    if (/^id$/i.test(name.text) && operator.text !== "~") return comparingId(operator.text, value);
    if (/^size$/i.test(name.text)) return compare(field, operator.text, String(bytesOf(value)), false);
    if (!isTime(name.text)) return compare(field, operator.text, value.text, value.kind === "quoted");
    return compare(field, operator.text, String(this.#time(value)), false);
  }

  /** Parses a duration before now, or a date. */
  #time({ text, at }: Token): number {
    const ms = parseTime(text, this.#nowMs);
    if (ms !== undefined) return ms;
    throw new FilterError(`${text} is not a time. Write a duration before now, such as 10m, or 2026-12-20T12:00`, at);
  }

  #accept(word: string): boolean {
    const token = this.#tokens[this.#next];
    if (token === undefined || !isWord(token, word) || this.#tokens[this.#next + 1]?.kind === "operator") return false;
    this.#next++;
    return true;
  }

  #take(what: string): Token {
    const token = this.#tokens[this.#next++];
    if (token === undefined) throw new FilterError(`The filter ends where ${what} is expected`, this.#endAt);
    return token;
  }

  #at(): number {
    return this.#tokens[this.#next]?.at ?? this.#endAt;
  }
}

/** Parses a size in bytes, such as `1000` or `1.5kb`. */
function bytesOf({ text, at }: Token): number {
  const [, amount, unit = ""] = /^(\d+(?:\.\d+)?)(kb|mb)?$/i.exec(text) ?? [];
  if (amount === undefined) throw new FilterError(`${text} is not a size. Write a number of bytes, 10kb or 1mb`, at);
  return Number(amount) * (unit === "" ? 1 : unit.toLowerCase() === "kb" ? 1000 : 1_000_000);
}

function isWord({ kind, text }: Token, word: string): boolean {
  return kind === "word" && text.toLowerCase() === word;
}

/** Matches messages that contain a word in their key, value or properties. */
function containing(word: string): Filter {
  const wanted = word.toLowerCase();
  const has = (text: string | undefined): boolean => text?.toLowerCase().includes(wanted) === true;
  return (message) => has(message.key) || has(textOf(message)) || Object.values(message.properties).some(has);
}

/** Compares the positions of messages with an id. */
function comparingId(operator: string, { text, at }: Token): Filter {
  const [single, partitioned] = [parseId(text, false), parseId(text, true)];
  if (single === undefined || partitioned === undefined) {
    throw new FilterError(`${text} is not the id of a message. Write it as 7:7:-1:25, or as 7:7 for a whole entry`, at);
  }
  return compare((message) => compareToId(message, message.partition < 0 ? single : partitioned), operator, "0", false);
}

function compare(field: Field, operator: string, wanted: string, isText: boolean): Filter {
  const number = isText || wanted.trim() === "" ? Number.NaN : Number(wanted);
  const lower = wanted.toLowerCase();
  const order = (value: unknown): number => {
    const text = plainText(value);
    if (!isText && isLong(text) && isLong(wanted)) return Number(BigInt(text) - BigInt(wanted));
    const numeric = text.trim() === "" ? Number.NaN : Number(text);
    if (!Number.isNaN(number) && !Number.isNaN(numeric)) return numeric - number;
    return text < wanted ? -1 : text > wanted ? 1 : 0;
  };
  const tests: Readonly<Record<string, (value: unknown) => boolean>> = {
    "=": (value) => same(value, wanted, isText),
    "!=": (value) => !same(value, wanted, isText),
    "~": (value) => value !== undefined && plainText(value).toLowerCase().includes(lower),
    "<": (value) => value !== undefined && order(value) < 0,
    "<=": (value) => value !== undefined && order(value) <= 0,
    ">": (value) => value !== undefined && order(value) > 0,
    ">=": (value) => value !== undefined && order(value) >= 0,
  };
  const test = tests[operator] as (value: unknown) => boolean;
  return (message) => test(field(message));
}

/** Returns whether a value is the written one. `null` without quotation marks also matches missing values. */
function same(value: unknown, wanted: string, isText: boolean): boolean {
  if (!isText && wanted === "null") return value === null || value === undefined;
  if (value === undefined) return false;
  if (typeof value === "bigint" && isLong(wanted)) return value === BigInt(wanted);
  if (typeof value === "number" || typeof value === "bigint")
    return wanted.trim() !== "" && Number(wanted) === Number(value);
  return plainText(value) === wanted;
}

/** Returns whether a text is an integer that may have more digits than a number. */
function isLong(text: string): boolean {
  return /^-?\d{16,40}$/.test(text);
}

/** Returns a value as text. Objects become JSON, because their own conversion can fail. */
function plainText(value: unknown): string {
  return typeof value === "object" && value !== null ? jsonOf(value) : String(value);
}
