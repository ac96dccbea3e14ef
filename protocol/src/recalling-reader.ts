import { Reader } from "./protobufjs.ts";

/** The limits of what is remembered: the first strings of a message, if one byte holds their length. */
const STRINGS_MAX = 32;
const LENGTH_MAX = 127;
const VERSION_BYTES = 8;

/** The strings of the previous message, in order, and the latest bytes that had the size of a schema version. */
type Recent = string[] & { version?: Uint8Array };

/**
 * A reader that reuses the strings of the previous message. Consecutive messages mostly have the same names of
 * properties, and comparing a string is several times faster than decoding it.
 */
export class RecallingReader extends Reader {
  readonly #recent: Recent;
  #strings = 0;
  #decoder: Reader | undefined;

  /** The reader updates `recent`. */
  constructor(bytes: Uint8Array, recent: Recent) {
    super(bytes);
    this.#recent = recent;
  }

  override string(): string {
    const index = this.#strings++;
    const known = this.#recent[index];
    if (known !== undefined && this.#skips(known)) return known;
    // On Node, this is a reader with a native decoder.
    this.#decoder ??= Reader.create(this.buf);
    const decoder = this.#decoder;
    decoder.pos = this.pos;
    const text = decoder.string();
    this.pos = decoder.pos;
    if (index < STRINGS_MAX) this.#recent[index] = text.length <= LENGTH_MAX ? text : "";
    return text;
  }

  /** Lets messages share their schema version, because a view is slow to create and has a hundred bytes. */
  override bytes(): Uint8Array {
    const { buf, pos } = this;
    if (buf[pos] !== VERSION_BYTES) return super.bytes();
    const known = this.#recent.version;
    let same = 0;
    while (known !== undefined && same < VERSION_BYTES && known[same] === buf[pos + 1 + same]) same++;
    if (same === VERSION_BYTES) this.pos += 1 + VERSION_BYTES;
    // The `slice` of a `Buffer` would not copy.
    else this.#recent.version = Uint8Array.prototype.slice.call(super.bytes());
    return this.#recent.version as Uint8Array;
  }

  /** Moves past the next string if it is this text, and contains only ASCII. */
  #skips(text: string): boolean {
    const { buf, pos } = this;
    if (buf[pos] !== text.length) return false;
    // Keys and counters differ at their end.
    for (let i = text.length; i > 0; i--) {
      const code = text.charCodeAt(i - 1);
      if (code !== buf[pos + i] || code > 127) return false;
    }
    this.pos += 1 + text.length;
    return true;
  }
}
