// The scalars of Avro's binary format.
import { fail } from "./misfit.ts";
import { isUnicode } from "./plain-data.ts";

/** Number of values that each byte may describe, because records contain other values. */
const VALUES_PER_BYTE = 8;
/** Length up to which a loop converts ASCII text faster than a call of the platform does. */
const SHORT_READ = 48;
const SHORT_WRITE = 63;
/** Length up to which a loop copies bytes faster than a view of them is made. */
const SHORT_COPY = 64;
/** Bundlers drop an unused literal, but would keep `64 * 1024`. */
const KEPT_BYTES_MAX = 65_536;

const strictUtf8 = /* @__PURE__ */ new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });
const utf8 = /* @__PURE__ */ new TextEncoder();

/** Eight bytes through which numbers change their type. They hold nothing between calls. */
const wordBuffer = /* @__PURE__ */ new ArrayBuffer(8);
const word = /* @__PURE__ */ new DataView(wordBuffer);
const wordBytes = /* @__PURE__ */ new Uint8Array(wordBuffer);

/** Reads one payload. All methods throw a `FoundMisfit` for invalid bytes. */
export class Input {
  depth = 0;
  at = 0;
  readonly data: Uint8Array;
  /** Number of values that can still be read. A short payload could otherwise describe billions of them. */
  #valuesLeft: number;

  constructor(data: Uint8Array, emptyValuesMax: number) {
    this.data = data;
    this.#valuesLeft = emptyValuesMax + VALUES_PER_BYTE * data.length;
  }

  countValues(count: number): void {
    this.#valuesLeft -= count;
    if (this.#valuesLeft < 0) fail("has more items than the payload can hold");
  }

  /** Returns the number of items in the next block of an array or a map. */
  blockLength(): number {
    const length = this.roundedLong();
    // A negative length is followed by the size of the block in bytes.
    if (length < 0) this.roundedLong();
    this.countValues(Math.abs(length));
    return Math.abs(length);
  }

  byte(): number {
    return this.data[this.skip(1)]!;
  }

  int(): number {
    const value = this.roundedLong();
    return value === (value | 0) ? value | 0 : fail("has more than 32 bits");
  }

  /** Returns a number if that keeps every digit. */
  long(): number | bigint {
    const value = this.roundedLong();
    return Number.isSafeInteger(value) ? value : word.getBigInt64(0, true);
  }

  bigint(): bigint {
    this.#longToWord(this.byte());
    return word.getBigInt64(0, true);
  }

  roundedLong(): number {
    const first = this.byte();
    if (first < 0x80) return (first >> 1) ^ -(first & 1);
    this.#longToWord(first);
    const low = word.getInt32(0, true);
    const high = word.getInt32(4, true);
    return high === low >> 31 ? low : high * 2 ** 32 + (low >>> 0);
  }

  float(): number {
    copy(this.data, this.skip(4), 4, wordBytes);
    return word.getFloat32(0, true);
  }

  double(): number {
    copy(this.data, this.skip(8), 8, wordBytes);
    return word.getFloat64(0, true);
  }

  string(): string {
    const length = this.roundedLong();
    const start = this.skip(length);
    const { data, at } = this;
    try {
      const ascii = length <= SHORT_READ ? asciiText(data, start, at) : undefined;
      return ascii ?? strictUtf8.decode(data.subarray(start, at));
    } catch {
      return fail("is not valid UTF-8");
    }
  }

  bytes(length: number, allocate: (length: number) => Uint8Array): Uint8Array {
    const start = this.skip(length);
    return copy(this.data, start, length, allocate(length));
  }

  /** Returns the current position and moves behind the next bytes. */
  skip(length: number): number {
    const { at } = this;
    if (length < 0 || at + length > this.data.length) fail("is truncated: the payload is shorter than its value");
    this.at = at + length;
    return at;
  }

  /** Reads an integer in zigzag order, 7 bits per byte, as two halves. */
  #longToWord(first: number): void {
    let low = first & 0x7f;
    let high = 0;
    for (let byte = first, shift = 7; byte > 0x7f; shift += 7) {
      byte = this.byte();
      if (shift === 63 && byte > 1) fail("has more than 64 bits");
      if (shift < 32) low |= (byte & 0x7f) << shift;
      else high |= (byte & 0x7f) << (shift - 32);
      if (shift === 28) high = (byte & 0x7f) >> 4;
    }
    const sign = (low << 31) >> 31;
    word.setInt32(0, ((low >>> 1) | (high << 31)) ^ sign, true);
    word.setInt32(4, (high >>> 1) ^ sign, true);
  }
}

/** Writes one payload after the other. The caller checks the range of numbers. */
export class Output {
  depth = 0;
  #bytes = new Uint8Array(1024);
  #view = new DataView(this.#bytes.buffer);
  #at = 0;

  /** Whether the buffer is small enough to keep for the next payload. */
  get isSmall(): boolean {
    return this.#bytes.length <= KEPT_BYTES_MAX;
  }

  /** Returns a copy of the payload, and starts the next one. */
  finish(allocate: (length: number) => Uint8Array): Uint8Array {
    const length = this.#at;
    this.#at = 0;
    return copy(this.#bytes, 0, length, allocate(length));
  }

  byte(value: number): void {
    this.#reserve(1)[this.#at++] = value;
  }

  int(value: number): void {
    this.#halves(value, value >> 31);
  }

  long(value: number | bigint): void {
    if (typeof value === "number") this.#halves(value | 0, Math.floor(value / 2 ** 32));
    else {
      word.setBigInt64(0, value, true);
      this.#halves(word.getInt32(0, true), word.getInt32(4, true));
    }
  }

  float(value: number): void {
    this.#reserve(4);
    this.#view.setFloat32(this.#at, value, true);
    this.#at += 4;
  }

  double(value: number): void {
    this.#reserve(8);
    this.#view.setFloat64(this.#at, value, true);
    this.#at += 8;
  }

  bytes(bytes: Uint8Array): void {
    this.#reserve(bytes.length).set(bytes, this.#at);
    this.#at += bytes.length;
  }

  /** Returns false, and writes nothing, if UTF-8 cannot encode the text. */
  string(text: string): boolean {
    const { length } = text;
    const bytes = this.#reserve(3 * length + 10);
    const at = this.#at;
    let i = 0;
    for (; length <= SHORT_WRITE && i < length; i++) {
      const code = text.charCodeAt(i);
      if (code > 0x7f) break;
      bytes[at + 1 + i] = code;
    }
    if (i === length) {
      bytes[at] = length << 1;
      this.#at += length + 1;
      return true;
    }
    if (!isUnicode(text)) return false;
    // The length comes first, and takes up to five bytes.
    const { written } = utf8.encodeInto(text, bytes.subarray(at + 5));
    this.int(written);
    bytes.copyWithin(this.#at, at + 5, at + 5 + written);
    this.#at += written;
    return true;
  }

  #halves(lower: number, upper: number): void {
    const bytes = this.#reserve(10);
    const sign = upper >> 31;
    let at = this.#at;
    let low = (lower << 1) ^ sign;
    for (let high = ((upper << 1) | (lower >>> 31)) ^ sign; high !== 0 || low >>> 7 !== 0; high >>>= 7) {
      bytes[at++] = low | 0x80;
      low = (low >>> 7) | (high << 25);
    }
    bytes[at] = low;
    this.#at = at + 1;
  }

  #reserve(length: number): Uint8Array {
    if (this.#at + length > this.#bytes.length) {
      this.#bytes = copy(this.#bytes, 0, this.#at, new Uint8Array(2 * this.#bytes.length + length));
      this.#view = new DataView(this.#bytes.buffer);
    }
    return this.#bytes;
  }
}

function copy<T extends Uint8Array>(source: Uint8Array, start: number, length: number, target: T): T {
  if (length > SHORT_COPY) target.set(source.subarray(start, start + length));
  else for (let i = 0; i < length; i++) target[i] = source[start + i]!;
  return target;
}

/** Returns the text of bytes, or undefined if they are not ASCII. */
function asciiText(data: Uint8Array, start: number, end: number): string | undefined {
  const codes = new Array<number>(end - start);
  let seen = 0;
  for (let i = start; i < end; i++) {
    seen |= data[i]!;
    codes[i - start] = data[i]!;
  }
  return seen > 0x7f ? undefined : String.fromCharCode(...codes);
}
