/** A part of a filter with its place in the text. */
export interface Token {
  readonly kind: "word" | "quoted" | "operator" | "and" | "or" | "not" | "open" | "close";
  readonly text: string;
  readonly at: number;
  /** The place after its last character. */
  readonly end: number;
}

/** Thrown for a filter that cannot be parsed. */
export class FilterError extends Error {
  /** The place of the error in the text of the filter. */
  readonly at: number;

  constructor(message: string, at: number) {
    super(message);
    this.at = at;
  }
}

const NEXT =
  /\s*(?:(&&|\|\||[()]|!(?![=~]))|([=!<>~][=<>~]*)|"((?:[^"\\]|\\.)*)"|'((?:[^'\\]|\\.)*)'|((?:(?!&&|\|\|)[^\s()=<>~!"'])+))/sy;

const SIGNS: Readonly<Record<string, Token["kind"]>> = {
  "&&": "and",
  "||": "or",
  "!": "not",
  "(": "open",
  ")": "close",
};

const OPERATORS: readonly string[] = ["=", "!=", "<", "<=", ">", ">=", "~", "!~"];
const SYNONYMS: Readonly<Record<string, string>> = { "==": "=", "===": "=", "!==": "!=", "<>": "!=" };

/** Splits a filter into tokens. Throws a `FilterError` for an unknown operator or a misplaced quotation mark. */
export function tokensOf(text: string): Token[] {
  const tokens: Token[] = [];
  const end = text.trimEnd().length;
  NEXT.lastIndex = 0;
  while (NEXT.lastIndex < end) {
    const at = NEXT.lastIndex + text.slice(NEXT.lastIndex).search(/\S/);
    const match = NEXT.exec(text);
    if (match === null) throw new FilterError("The closing quotation mark is missing", at);
    const { kind, text: own } = tokenOf(match, at);
    const token = { kind, text: own, at, end: NEXT.lastIndex };
    const before = tokens.at(-1);
    if (before?.end === at) requireSeparable(before, token);
    tokens.push(token);
  }
  return tokens;
}

function tokenOf([, sign, operator, double, single, word]: RegExpExecArray, at: number): Pick<Token, "kind" | "text"> {
  if (sign !== undefined) return { kind: SIGNS[sign] as Token["kind"], text: sign };
  if (operator !== undefined) {
    const text = SYNONYMS[operator] ?? operator;
    if (OPERATORS.includes(text)) return { kind: "operator", text };
    const advice = operator.includes("~")
      ? 'Write ~ for "contains". Filters have no regular expressions'
      : `The operators are ${OPERATORS.join(" ")}`;
    throw new FilterError(`${operator} is not an operator. ${advice}`, at);
  }
  const quoted = double ?? single;
  if (quoted !== undefined) return { kind: "quoted", text: quoted.replaceAll(/\\(.)/gs, "$1") };
  return { kind: "word", text: word ?? "" };
}

/** Throws a `FilterError` if two tokens without a space between them were meant as one text. */
function requireSeparable(before: Token, { kind, at }: Token): void {
  if (kind === "quoted" && before.kind === "quoted") {
    throw new FilterError("Write a backslash before a quotation mark inside a text", at);
  }
  if (kind === "not" && before.kind === "word" && !/^(and|or|not)$/i.test(before.text)) {
    throw new FilterError("! is not expected here. If it is part of a text, put that in quotation marks", at);
  }
}
