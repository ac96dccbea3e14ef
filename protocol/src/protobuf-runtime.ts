import { Reader, type Writer } from "./protobufjs.ts";
import { ProtocolError } from "./protocol-error.ts";

/** A 64-bit word of a bit set, as two unsigned halves. All other 64-bit fields are numbers. */
export interface Bits64 {
  low: number;
  high: number;
}

/**
 * An exact, signed 64-bit number: a `number` if that is exact, otherwise a `bigint`. It is used for request ids, which some
 * official clients start at a random value, and for sequence ids, which applications choose. Each value has only one
 * form, so `<` and `===` work.
 */
export type Int64 = number | bigint;

type RepeatedKeys<T> = { [K in keyof T]-?: NonNullable<T[K]> extends readonly unknown[] ? K : never }[keyof T];

/** A decoded message, whose repeated fields are always present. */
export type Decoded<T> = Omit<T, RepeatedKeys<T>> & { [K in RepeatedKeys<T>]-?: NonNullable<T[K]> };

export type Mutable<T> = { -readonly [K in keyof T]: T[K] };

export const NONE: readonly never[] = Object.freeze([]);
export const EMPTY_BYTES: Uint8Array = new Uint8Array(0);

const TWO_32 = 4294967296;
const TWO_63 = 2 ** 63;
const LONG_MAX: Bits64 = { low: -1, high: 0x7fffffff };

/**
 * Reads a 64-bit varint as a signed number. Pulsar's 64-bit fields are Java longs, so -1 is encoded as 2^64 - 1.
 * `MessageId.latest` is 2^63 - 1, which is rounded to 2^63 and written as 2^63 - 1 again. All other values are below 2^53.
 */
export function readInt64(r: Reader): number {
  const buf = r.buf;
  let pos = r.pos;
  let byte = buf[pos++] as number;
  // Beyond the end of the buffer, `buf` returns undefined and the comparison below fails.
  if (byte < 128 && pos <= r.len) {
    r.pos = pos;
    return byte;
  }
  let low = byte & 127;
  let high = 0;
  for (let shift = 7; byte >= 128; shift += 7) {
    if (pos >= r.len) throw overrun();
    if (shift > 63) throw new ProtocolError("InvalidVarint", "a varint longer than 10 bytes");
    byte = buf[pos++] as number;
    const bits = byte & 127;
    if (shift < 28) low |= bits << shift;
    else if (shift === 28) {
      low |= bits << 28;
      high |= bits >>> 4;
    } else high |= bits << (shift - 32);
  }
  if (pos > r.len) throw overrun();
  r.pos = pos;
  // After one result of the multiplication, V8 would keep the ids of all positions in boxes on the heap.
  if (high === 0) return low >>> 0;
  return (high | 0) * TWO_32 + (low >>> 0);
}

/** Reads a 64-bit varint as two halves. */
export function readBits64(r: Reader): Bits64 {
  let low = 0;
  let high = 0;
  for (let shift = 0; ; shift += 7) {
    if (r.pos >= r.len) throw overrun();
    if (shift > 63) throw new ProtocolError("InvalidVarint", "a varint longer than 10 bytes");
    const byte = r.buf[r.pos++] as number;
    const bits = byte & 127;
    if (shift < 28) low |= bits << shift;
    else if (shift === 28) {
      low |= bits << 28;
      high |= bits >>> 4;
    } else high |= bits << (shift - 32);
    if (byte < 128) return { low: low >>> 0, high: high >>> 0 };
  }
}

/** Reads a 64-bit varint as an exact, signed number. */
export function readExact64(r: Reader): Int64 {
  const start = r.pos;
  const value = readInt64(r);
  if (Number.isSafeInteger(value)) return value;
  r.pos = start;
  const { low, high } = readBits64(r);
  return BigInt.asIntN(64, (BigInt(high) << 32n) | BigInt(low));
}

/** Writes an exact, signed number as a 64-bit varint. */
export function writeExact64(w: Writer, value: Int64): Writer {
  if (typeof value === "number") return writeInt64(w, value);
  const bits = BigInt.asUintN(64, value);
  return w.uint64({ low: Number(bits & 0xffffffffn), high: Number(bits >> 32n) } as never);
}

/** Writes a signed number of at most 2^63 - 1 as a 64-bit varint. */
export function writeInt64(w: Writer, value: number): Writer {
  if (value >= 0 && value < TWO_32) return w.uint32(value);
  if (value >= TWO_32 && value <= Number.MAX_SAFE_INTEGER) return writeLarge(w, value);
  if (value >= TWO_63) return w.uint64(LONG_MAX as never);
  const high = Math.floor(value / TWO_32);
  return w.uint64({ low: (value - high * TWO_32) >>> 0, high: high | 0 } as never);
}

/** Writes a number such as a time without the objects of `uint64`: its first four groups of seven bits, and then the rest. */
function writeLarge(w: Writer, value: number): Writer {
  const low = value >>> 0;
  const groups = (low & 0x7f) | ((low << 1) & 0x7f00) | ((low << 2) & 0x7f0000) | ((low << 3) & 0x7f000000);
  return w.fixed32(groups | 0x80808080).uint32(Math.floor(value / 2 ** 28));
}

/**
 * Returns an array that always starts in V8's young generation. Once most objects of a literal have survived one collection,
 * as in a full queue, V8 allocates all later ones in the old generation. Each then keeps what it refers to until a major
 * collection. Rest parameters, copies and instances of classes are exempt.
 */
export function listOf<T>(...values: T[]): T[] {
  return values;
}

/** Adds a value to a repeated field. Most have one or two, and `push` would reserve room for 17. */
export function appended<T>(values: readonly T[], value: T): readonly T[] {
  if (values === NONE) return listOf(value);
  if (values.length === 1) return listOf(values[0] as T, value);
  (values as T[]).push(value);
  return values;
}

/** Returns where a message ends. Without a length, it fills the rest of the input. */
export function endOf(r: Reader, length: number | undefined): number {
  if (length === undefined) return r.len;
  const end = r.pos + length;
  if (end > r.len) throw overrun();
  return end;
}

export function expectWireType(tag: number, wireType: number): void {
  if ((tag & 7) !== wireType) {
    throw new ProtocolError("InvalidMessage", `field ${tag >>> 3} has wire type ${tag & 7}, expected ${wireType}`);
  }
}

export function overrun(): ProtocolError {
  return new ProtocolError("Truncated", "the message is shorter than its declared length");
}

/** Each of the `bits` stands for the field at its place in `fields`. */
export function missingField(message: string, fields: object, bits: number): ProtocolError {
  const missing = Object.keys(fields).filter((_, i) => (bits & (2 ** i)) !== 0);
  return new ProtocolError("InvalidMessage", `${message} has no ${missing.join(", ")}`);
}

export function unknownCommand(type: number, bodyType: number): ProtocolError {
  return bodyType === 0
    ? new ProtocolError("UnknownCommand", `unknown command type ${type}`)
    : new ProtocolError("UnknownCommand", `a command of type ${type} has a body of type ${bodyType}`);
}

/** Decodes a message. Throws a `ProtocolError` if it is invalid. */
export function decodeMessage<T>(decode: (r: Reader, length?: number) => T, bytes: Uint8Array): T {
  try {
    return decode(Reader.create(bytes));
  } catch (error) {
    throw ProtocolError.from(error);
  }
}
