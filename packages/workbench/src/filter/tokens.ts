/** A part of a filter with its place in the text. */
export interface Token {
  readonly kind: "word" | "quoted" | "operator" | "open" | "close";
  readonly text: string;
  readonly at: number;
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

const NEXT = /\s*(?:(\()|(\))|(!=|>=|<=|[=<>~])|"((?:[^"\\]|\\.)*)"|'((?:[^'\\]|\\.)*)'|([^\s()=<>~!"']+))/sy;

/** Splits a filter into tokens. Throws a `FilterError` for a quotation mark without its partner. */
export function tokensOf(text: string): Token[] {
  const tokens: Token[] = [];
  NEXT.lastIndex = 0;
  while (text.slice(NEXT.lastIndex).trim() !== "") {
    const from = NEXT.lastIndex;
    const match = NEXT.exec(text);
    if (match === null) {
      const at = from + text.slice(from).search(/\S/);
      const isQuote = /["']/.test(text[at] as string);
      throw new FilterError(isQuote ? "The closing quotation mark is missing" : `${text[at]} is not expected here`, at);
    }
    tokens.push({ ...tokenOf(match), at: from + match[0].search(/\S/) });
  }
  return tokens;
}

function tokenOf([, open, close, operator, double, single, word]: RegExpExecArray): Omit<Token, "at"> {
  if (open !== undefined) return { kind: "open", text: "(" };
  if (close !== undefined) return { kind: "close", text: ")" };
  if (operator !== undefined) return { kind: "operator", text: operator };
  const quoted = double ?? single;
  if (quoted !== undefined) return { kind: "quoted", text: quoted.replaceAll(/\\(.)/gs, "$1") };
  return { kind: "word", text: word ?? "" };
}
