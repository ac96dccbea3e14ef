import { HIDDEN } from "@pulsewire/runtime";

/** Letters and digits. Libraries quote and escape what is between them in many ways, so that is not compared. */
const WORD = /(?:(?<!\\)|(?![nrt]))[\p{L}\p{N}]{1,32}/gu;
const FIRST_WORD = new RegExp(WORD, "u");
/** A string or a number of JSON. The name of a field has the second group. */
const JSON_TOKEN = /"((?:[^"\\]|\\.)*)"?(\s*:)?|[\d.]+/g;
/** What separates the values in other payloads, such as CSV or binary ones. */
const SEPARATOR = /[\p{C}\ufffd,;|&=<>]/u;
/** Minimum lengths at which a match with a value, or with the start of one, is no coincidence. */
const LENGTH_MIN = { value: 4, start: 24 };
/** Maximum number of characters to read. */
const READ_MAX = { value: 4000, payload: 16_384, message: 50_000, call: 1_000_000 };

const utf8 = new TextDecoder();

/** A message whose values an error may quote. */
export interface Quotable {
  readonly data: Uint8Array;
  /** The data without a copy. */
  readonly payload?: Uint8Array;
  readonly value?: unknown;
}

/** The values of the failed call that a message is a part of. */
export const valuesOfCall: WeakMap<Quotable, MessageValues> = new WeakMap();

/** Returns the start of a payload as a text. */
export function payloadText(message: Quotable): string {
  return utf8.decode((message.payload ?? message.data).subarray(0, READ_MAX.payload));
}

/** Finds the values of some messages in texts. Reads them once, so that the time for a text depends only on its length. */
export class MessageValues {
  readonly #unread: Quotable[];
  /** The values by their first word. They enter the trie once a text has that word, which few ever do. */
  readonly #byStart = new Map<string | undefined, string[]>();
  /** A trie of words: the next node for each node and word. The root is 0. */
  readonly #next = new Map<string, number>();
  /** The nodes at which a value ends. */
  readonly #ends = new Set<number>();

  constructor(messages: readonly Quotable[]) {
    this.#unread = [...messages];
  }

  /** Replaces the values. Before the index `strictFrom`, a short lower-case word stays unless it is quoted or listed. */
  hide(text: string, strictFrom: number): string {
    let left = READ_MAX.call;
    for (const message of this.#unread.splice(0)) if (left > 0) left -= this.#read(message);
    const words = matchesOf(WORD, text);
    let result = "";
    let copied = 0;
    for (let first = 0; first < words.length; first++) {
      const { 0: head, index: start } = words[first] as RegExpExecArray;
      const unadded = this.#byStart.get(head);
      if (unadded === undefined) continue;
      for (const value of unadded.splice(0)) this.#add(value);
      if (start < copied) continue;
      let end = start;
      for (let i = first, node: number | undefined = 0; i < words.length; i++) {
        const { 0: word, index } = words[i] as RegExpExecArray;
        node = this.#next.get(`${node} ${word}`);
        if (node === undefined) break;
        if (this.#ends.has(node) || index + word.length - start >= LENGTH_MIN.start) end = index + word.length;
      }
      const isProse =
        start < strictFrom &&
        /^[a-z]{1,7}$/.test(text.slice(start, end)) &&
        !/^["'`=(,[]|^.(["'`)]|,\S)/.test((text[start - 1] ?? " ") + text.slice(end, end + 2));
      if (end - start < LENGTH_MIN.value || isProse || text.startsWith(HIDDEN, start - 1)) continue;
      result += text.slice(copied, start) + HIDDEN;
      copied = end;
    }
    return result + text.slice(copied);
  }

  /** Adds the values of a message, and returns the effort in characters. */
  #read(message: Quotable): number {
    const seen = new Set<unknown>();
    let read = 0;
    const visit = (value: unknown): void => {
      read++;
      if (!value || value === true || seen.has(value) || ArrayBuffer.isView(value)) return;
      seen.add(value);
      if (value instanceof Date) visit(value.toJSON());
      else if (typeof value !== "object") {
        const text = String(value).slice(0, READ_MAX.value);
        const head = FIRST_WORD.exec(text)?.[0];
        if (!this.#byStart.get(head)?.push(text)) this.#byStart.set(head, [text]);
        read += text.length;
      } else {
        for (const inner of value instanceof Map || value instanceof Set ? value : Object.values(value)) {
          if (read < READ_MAX.message) visit(inner);
        }
      }
    };
    try {
      const text = payloadText(message);
      visit(matchesOf(JSON_TOKEN, text).map(({ 0: all, 1: inner, 2: colon }) => !colon && (inner ?? all)));
      if (!/^\s*[[{]/.test(text)) visit(text.split(SEPARATOR));
      visit(message.value);
      // Python escapes all letters outside ASCII.
      if (text.includes("\\u")) visit(JSON.parse(text));
    } catch {
      // The handler cannot have read such a value either.
    }
    // Decoding is much faster than adding values.
    return read + (message.payload?.length ?? 0) / 16;
  }

  #add(value: string): void {
    let node = 0;
    for (const word of value.match(WORD) ?? []) {
      const step = `${node} ${word}`;
      node = this.#next.getOrInsert(step, this.#next.size + 1);
    }
    this.#ends.add(node);
  }
}

/** Returns what `matchAll` would, which is slower because it copies the pattern. */
function matchesOf(pattern: RegExp, text: string): RegExpExecArray[] {
  const matches: RegExpExecArray[] = [];
  for (let match = pattern.exec(text); match !== null; match = pattern.exec(text)) matches.push(match);
  return matches;
}
