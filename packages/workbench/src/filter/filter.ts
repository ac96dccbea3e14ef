import { jsonForm, LogicalValue } from "@pulsewire/schemas";
import { jsonOf, type SeenMessage, textOf } from "../messages/seen-message.ts";
import { compareToId, hasId, parseId } from "../messages/written-id.ts";
import { parseTime } from "../times.ts";
import { FIELD_NAMES, type Field, fieldOf, isPath, isTime } from "./fields.ts";
import { requirePlainValue, requireSearchWord } from "./foreign-syntax.ts";
import { type Order, orderTo } from "./order.ts";
import { FilterError, type Token, tokensOf } from "./tokens.ts";

/** Returns whether a message matches a filter. */
export type Filter = (message: SeenMessage) => boolean;

/** Maximum number of brackets and negations inside each other. */
const DEPTH_MAX = 50;

/** A parsed filter. */
export interface CompiledFilter {
  readonly matches: Filter;
  /** The `value.…` and `properties.…` fields that it compares. */
  readonly paths: ReadonlySet<string>;
  readonly comparisons: readonly Comparison[];
}

/** A comparison of a field that can have any kind of value. */
export interface Comparison {
  readonly name: string;
  readonly written: string;
  readonly field: Field;
  /** Returns whether a value is of the kind of the written one. */
  fits(value: unknown): boolean;
}

/**
 * Parses a filter such as `value.quantity > 10 and not key = customer-7`. Throws a `FilterError` if it is invalid.
 *
 * A filter consists of comparisons (`=`, `!=`, `<`, `<=`, `>`, `>=`, `in`, and `~` for "contains") and of words that the
 * message must contain. `and`, `or`, `not` (or `&&`, `||`, `!`) and brackets combine them; `and` can be omitted. Times are
 * durations before now, such as `10m`, or dates.
 * @param doubted Fields whose comparisons never help a message to match, also under `not`.
 */
export function compileFilter(text: string, nowMs: number, doubted: ReadonlySet<string> = new Set()): CompiledFilter {
  const tokens = tokensOf(text);
  const parser = new Parser(tokens, text.length, nowMs, doubted);
  return {
    matches: tokens.length === 0 ? () => true : parser.whole(),
    paths: parser.paths,
    comparisons: parser.comparisons,
  };
}

/** The words that continue a time, each with the end of the text before it. */
const TIME_PARTS = [
  [/\d([-/])\d+\1\d+$/, /^\d\d?:\d\d/],
  [/:[\d.]+$/, /^[ap]m$/i],
  [/:[\d.]+( [ap]m)?$/i, /^(UTC|GMT|[-+]\d\d:?\d\d)$/],
] as const;

class Parser {
  readonly paths = new Set<string>();
  readonly comparisons: Comparison[] = [];
  readonly #tokens: readonly Token[];
  readonly #endAt: number;
  readonly #nowMs: number;
  readonly #doubted: ReadonlySet<string>;
  #next = 0;
  #depth = 0;
  /** Whether an odd number of negations applies to the next token. */
  #isNegated = false;

  constructor(tokens: readonly Token[], endAt: number, nowMs: number, doubted: ReadonlySet<string>) {
    this.#tokens = tokens;
    this.#endAt = endAt;
    this.#nowMs = nowMs;
    this.#doubted = doubted;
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
      this.#isNegated = !this.#isNegated;
      const inner = this.#one();
      this.#isNegated = !this.#isNegated;
      return (message) => !inner(message);
    }
    const token = this.#take("a field or a word");
    if (token.kind === "open") {
      const inner = this.#either();
      const end = this.#tokens[this.#next++];
      if (end?.kind !== "close") throw new FilterError("A closing bracket is missing", end?.at ?? this.#endAt);
      return inner;
    }
    if (!isValue(token)) throw new FilterError(`Write a field or a word before ${token.text}`, token.at);
    if (this.#tokens[this.#next]?.kind === "operator") {
      const { text: operator } = this.#take("an operator");
      const value = this.#value(token, `a value after ${operator}`);
      if (!isValue(value)) throw new FilterError(`Write a value after ${operator}`, value.at);
      return this.#about(token, this.#comparison(token, operator, value));
    }
    if (this.#isMembership(token)) return this.#about(token, this.#membership(token));
    if (token.text === "") throw new FilterError("Write a text between the quotation marks", token.at);
    if (token.kind === "word") requireSearchWord(this.#tokens, this.#next - 1);
    return containing(token.text);
  }

  /** Notes that a condition depends on a field. */
  #about({ text }: Token, condition: Filter): Filter {
    if (isPath(text)) this.paths.add(text);
    const isNegated = this.#isNegated;
    if (this.#doubted.has(text)) return () => isNegated;
    return text.startsWith("value.")
      ? (message) => (hasUnknownFields(message) ? isNegated : condition(message))
      : condition;
  }

  /** Returns whether `in` follows as an operator, and not as a word of a search such as `payment in progress`. */
  #isMembership(name: Token): boolean {
    const ahead = this.#tokens.slice(this.#next, this.#next + 3);
    const [word, list] = ahead[0] !== undefined && isWord(ahead[0], "not") ? ahead.slice(1) : ahead;
    if (word === undefined || !isWord(word, "in")) return false;
    if (list?.kind === "open") return true;
    const isList = list?.kind === "word" && list.text.startsWith("[");
    return isList || (name.kind === "word" && fieldOf(name.text) !== undefined);
  }

  /** Parses the rest of `key in (a, b)` or `key not in (a, b)`. */
  #membership(name: Token): Filter {
    const isExcluding = this.#accept("not");
    this.#next++;
    const malformed = ({ at }: Token): FilterError => new FilterError('Write a list after in, such as (a, "b c")', at);
    const open = this.#take("a list");
    if (open.kind !== "open") throw malformed(open);
    const items: Token[] = [];
    let end = this.#value(name, "a value");
    for (; isValue(end); end = this.#value(name, "a closing bracket")) items.push(...splitAtCommas(end));
    const misplaced = items.find(({ kind, text }, i) => (kind === "word" && text === ",") !== (i % 2 === 1));
    if (misplaced !== undefined || end.kind !== "close" || items.length % 2 === 0) throw malformed(misplaced ?? end);
    const options = items.filter((_, i) => i % 2 === 0).map((value) => this.#comparison(name, "=", value));
    return (message) => options.some((matches) => matches(message)) !== isExcluding;
  }

  #comparison(name: Token, operator: string, value: Token): Filter {
    const field = fieldOf(name.text);
    if (field === undefined) throw new FilterError(`${name.text} is not a field. ${fieldAdvice(name.text)}`, name.at);
    requirePlainValue(value);
    if (/^id$/i.test(name.text) && !operator.endsWith("~")) return comparingId(operator, value);
    if (/^size$/i.test(name.text)) return compare(field, operator, String(bytesOf(value)), false);
    if (isTime(name.text)) return compare(field, operator, String(this.#time(value)), false);
    if (value.text === "" && operator.endsWith("~"))
      throw new FilterError("Write a text between the quotation marks", value.at);
    const order = orderTo(value.text, value.kind === "quoted", this.#nowMs);
    const fits = (found: unknown): boolean =>
      /^[<>]/.test(operator) ? !Number.isNaN(order(found)) : canEqual(found, value.text, order);
    if (!operator.endsWith("~")) this.comparisons.push({ name: name.text, written: value.text, field, fits });
    return compare(field, operator, value.text, value.kind === "quoted", order);
  }

  /** Takes a value for a field. A date, its time and its zone are one value if the field is a time. */
  #value(name: Token, what: string): Token {
    let value = this.#take(what);
    for (const [before, part] of isTime(name.text) && value.kind === "word" ? TIME_PARTS : []) {
      const next = this.#tokens[this.#next];
      if (next?.kind === "word" && before.test(value.text) && part.test(next.text))
        value = { ...value, text: `${value.text} ${this.#take(what).text}`, end: next.end };
    }
    return value;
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

/** Returns whether a message may have fields that cannot be read. Comparing them never helps it to match. */
function hasUnknownFields({ content, problem }: SeenMessage): boolean {
  return content.kind === "encrypted" || (problem !== undefined && content.kind !== "value");
}

/** Parses a size in bytes, such as `1000` or `1.5kb`. */
function bytesOf({ text, at }: Token): number {
  const [, amount, unit = ""] = /^(\d+(?:\.\d+)?)(kb|mb)?$/i.exec(text) ?? [];
  if (amount === undefined) throw new FilterError(`${text} is not a size. Write a number of bytes, 10kb or 1mb`, at);
  return Number(amount) * (unit === "" ? 1 : unit.toLowerCase() === "kb" ? 1000 : 1_000_000);
}

function isWord({ kind, text }: Token, word: string): boolean {
  return kind === word || (kind === "word" && text.toLowerCase() === word);
}

function isValue({ kind }: Token): boolean {
  return kind === "word" || kind === "quoted";
}

/** Splits a word of a list into its values and commas. */
function splitAtCommas(token: Token): Token[] {
  if (token.kind === "quoted") return [token];
  return [...token.text.matchAll(/,|[^,]+/g)].map(({ 0: text, index }) => ({ ...token, text, at: token.at + index }));
}

/** Says what to write instead of an unknown field. In jq, `.key` can be the message's key or a field of its value. */
function fieldAdvice(name: string): string {
  const [, path] = /^\$?\.(.+)$/s.exec(name) ?? [];
  if (path === undefined) return `The fields are ${FIELD_NAMES.join(", ")}`;
  if (isPath(path)) return `Write ${path}`;
  return fieldOf(path) === undefined ? `Write value.${path}` : `Write ${path} or value.${path}`;
}

/** Matches messages that contain a word in their key, value or properties, or whose id it is. */
function containing(word: string): Filter {
  const wanted = word.toLowerCase();
  const has = (text: string | undefined): boolean => text?.toLowerCase().includes(wanted) === true;
  return (message) =>
    has(message.key) || has(textOf(message)) || Object.values(message.properties).some(has) || hasId(message, word);
}

/** Compares the positions of messages with an id. */
function comparingId(operator: string, { text, at }: Token): Filter {
  const [single, partitioned] = [parseId(text, false), parseId(text, true)];
  if (single === undefined || partitioned === undefined) {
    throw new FilterError(`${text} is not the id of a message. Write it as 7:7:-1:25, or as 7:7 for a whole entry`, at);
  }
  return compare((message) => compareToId(message, message.partition < 0 ? single : partitioned), operator, "0", false);
}

function compare(
  field: Field,
  operator: string,
  wanted: string,
  isText: boolean,
  order: Order = (value) => Number(value) - Number(wanted),
): Filter {
  const lower = wanted.toLowerCase();
  const tests: Readonly<Record<string, (value: unknown) => boolean>> = {
    "=": (value) => same(value, wanted, isText, order),
    "!=": (value) => !same(value, wanted, isText, order),
    "~": (value) => value !== undefined && plainText(value).toLowerCase().includes(lower),
    "!~": (value) => value === undefined || !plainText(value).toLowerCase().includes(lower),
    "<": (value) => order(value) < 0,
    "<=": (value) => order(value) <= 0,
    ">": (value) => order(value) > 0,
    ">=": (value) => order(value) >= 0,
  };
  const test = tests[operator] as (value: unknown) => boolean;
  return (message) => test(field(message));
}

/** Returns whether a value is the written one. `null` without quotation marks also matches missing values. */
function same(value: unknown, wanted: string, isText: boolean, order: Order): boolean {
  if (!isText && wanted === "null") return value === null || value === undefined;
  if (value === undefined) return false;
  if (typeof value === "boolean" && !isText) return String(value) === wanted.toLowerCase();
  if (value instanceof LogicalValue || typeof value === "bigint" || typeof value === "number")
    return order(value) === 0;
  return plainText(value) === wanted;
}

/** Returns whether `same` is true for any value of this one's kind. */
function canEqual(value: unknown, wanted: string, order: Order): boolean {
  if (typeof value === "string" || wanted === "null") return true;
  if (value instanceof LogicalValue) return !Number.isNaN(order(value));
  if (typeof value === "boolean") return /^(true|false)$/i.test(wanted);
  if (typeof value === "object") return plainText(value)[0] === wanted[0];
  return wanted.trim() !== "" && !Number.isNaN(Number(wanted));
}

/** Returns a value as text. Objects become JSON, because their own conversion can fail. */
function plainText(value: unknown): string {
  if (value instanceof LogicalValue) return value.text ?? String(jsonForm(value.raw));
  return typeof value === "object" && value !== null ? jsonOf(value) : String(value);
}
