import { fieldOf, isPath } from "./fields.ts";
import { FilterError, type Token } from "./tokens.ts";

/** What to write instead of the operators that SQL, jq and shells spell as words. */
const OPERATORS: readonly (readonly [spelling: RegExp, advice: string])[] = [
  [/^is$/, "Write = or !=, as in key != null"],
  [
    /^(i?like|rlike|regexp?|similar|glob|match(es)?|contains|includes|has|(starts|ends)_?(with)?)$/,
    'Write ~ for "contains"',
  ],
  [/^between$/, "Write two comparisons, as in size >= 1 and size <= 5"],
  [/^exists$/, "Write != null"],
  [/^(eq|neq?|gte?|ge|lte?|le|equals)$/, "Write =, !=, <, <=, > or >="],
];

/** Words that mean something else in other languages, and that are too unusual for a search without quotation marks. */
const WORDS: readonly (readonly [spelling: RegExp, advice: string])[] = [
  [/\|/, "Write or between alternatives"],
  [/^&|&$|^-a$/, "Write and between conditions"],
  [/^-o$/, "Write or between alternatives"],
  [/^-(eq|ne|gt|ge|lt|le)$/i, "Write =, !=, <, <=, > or >="],
  [/^(value|properties)[.[].|^\$?\.[a-z_[]/i, "Compare a field with a value, as in value.paid = true"],
  [/^[!-/:-@[-`{-~≠≤≥]+$/, "Filters have comparisons, and, or, not and round brackets"],
  [/^[*%]|\*$/, "A word matches any part of a text, so it needs no wildcard"],
  [/^[`“„‘]/, "Use straight quotation marks"],
];

const lower = (token: Token | undefined): string => (token?.kind === "word" ? token.text.toLowerCase() : "");

function unexpected({ text, at }: Token, advice: string): FilterError {
  return new FilterError(
    `${text} is not expected here. ${advice}. To search for the text, put it in quotation marks`,
    at,
  );
}

/** Throws a `FilterError` if the word at an index is the syntax of another language, and not a word to search for. */
export function requireSearchWord(tokens: readonly Token[], index: number): void {
  const word = tokens[index] as Token;
  const next = tokens[index + 1];
  const isField = fieldOf(word.text) !== undefined;
  const operatorIndex = index + (lower(next) === "not" ? 2 : 1);
  const operator = tokens[operatorIndex];
  const instead = OPERATORS.find(([spelling]) => spelling.test(lower(operator)))?.[1];
  if (operator !== undefined && instead !== undefined && (isField || isOperand(tokens, operatorIndex + 1))) {
    throw unexpected(operator, instead);
  }
  if (next?.kind === "open" && next.at === word.end) throw unexpected(word, "Filters have no functions");
  const advice = WORDS.find(([spelling]) => spelling.test(word.text))?.[1];
  if (advice !== undefined) throw unexpected(word, advice);
  const [, name = ""] = /^([^:]+):/.exec(word.text) ?? [];
  if (fieldOf(name) !== undefined) throw unexpected(word, `Write ${name} = and the value`);
  if (isField && tokens[index - 1]?.kind === "not") throw unexpected(word, `Write ${word.text} = null`);
  if (isKeyword(tokens, index)) throw unexpected(word, "Write only conditions, joined by and, or and not");
}

/** Returns whether the token at an index looks like the right side of a comparison, and not like prose. */
function isOperand(tokens: readonly Token[], index: number): boolean {
  const token = tokens[lower(tokens[index]) === "not" ? index + 1 : index];
  if (lower(tokens[index - 1]) === "is") return /^(null|true|false)$/.test(lower(token));
  if (lower(tokens[index - 1]) === "has") return token?.kind === "quoted";
  return token?.kind === "quoted" || /^-?[\d.]+$|%/.test(lower(token));
}

/** Returns whether the word at an index joins or surrounds conditions, as in `where key = a limit 5`. */
function isKeyword(tokens: readonly Token[], index: number): boolean {
  const [word, next] = [lower(tokens[index]), lower(tokens[index + 1])];
  if (word === "and" || word === "or") return tokens.length > 1;
  const isClause = index === 0 ? /^(where|select) / : /^(xor|nor|nand) |^(limit \d+|(order|group) by)$/;
  if (!isClause.test(`${word} ${next}`)) return false;
  return tokens.some(
    (token, i) => token.kind === "operator" || (lower(token) === "in" && tokens[i + 1]?.kind === "open"),
  );
}

/** Throws a `FilterError` if a value without quotation marks has taken in the syntax of another language. */
export function requirePlainValue({ kind, text, at }: Token): void {
  if (kind !== "word") return;
  const quote = "If it is the value, put it in straight quotation marks";
  if (isPath(text)) throw new FilterError(`${text} is a field, but a value is expected. ${quote}`, at);
  const [mark] = /^[|&`“„‘]|[|&,;]$/.exec(text) ?? [];
  if (mark !== undefined)
    throw new FilterError(`${mark} is not expected in ${text}. Join conditions with and or or. ${quote}`, at);
}
