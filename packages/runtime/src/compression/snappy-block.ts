// Snappy's raw block format: the uncompressed length as a varint, then literals and copies of earlier bytes.

import { copyLiterals, copyMatch, findMatches, MIN_MATCH } from "./block-bytes.ts";

/** Number of bytes at the end that are always literals, so that matches can be compared four bytes at a time. */
const MATCH_MARGIN = 15;
const COPY_MAX = 64;
const CORRUPT = "corrupt Snappy block";

/** Returns the maximum compressed size of `length` bytes. */
function snappyBound(length: number): number {
  return 32 + length + Math.floor(length / 6);
}

function writeLength(out: Uint8Array, length: number): number {
  let o = 0;
  let rest = length;
  for (; rest >= 128; rest = Math.floor(rest / 128)) out[o++] = (rest % 128) | 128;
  out[o++] = rest;
  return o;
}

function writeLiteral(out: Uint8Array, at: number, input: Uint8Array, from: number, to: number): number {
  const length = to - from;
  if (length === 0) return at;
  let o = at;
  const n = length - 1;
  if (n < 60) {
    out[o++] = n << 2;
  } else {
    const bytes = n < 256 ? 1 : n < 65_536 ? 2 : n < 16_777_216 ? 3 : 4;
    out[o++] = (59 + bytes) << 2;
    for (let k = 0; k < bytes; k++) out[o++] = n >>> (8 * k);
  }
  copyLiterals(out, o, input, from, to);
  return o + length;
}

function writeCopy(out: Uint8Array, at: number, offset: number, length: number): number {
  let o = at;
  let rest = length;
  while (rest > 0) {
    // Shorten this part if fewer than 4 bytes would remain, because the short form cannot encode them.
    const part = rest > COPY_MAX && rest < COPY_MAX + MIN_MATCH ? COPY_MAX - MIN_MATCH : Math.min(rest, COPY_MAX);
    if (part >= 4 && part < 12 && offset < 2048) {
      out[o++] = 1 | ((part - 4) << 2) | ((offset >>> 8) << 5);
      out[o++] = offset & 255;
    } else {
      out[o++] = 2 | ((part - 1) << 2);
      out[o++] = offset & 255;
      out[o++] = offset >>> 8;
    }
    rest -= part;
  }
  return o;
}

/** Compresses bytes to one raw Snappy block, as Pulsar does. */
export function snappyCompress(input: Uint8Array): Uint8Array {
  const out = new Uint8Array(snappyBound(input.length));
  let o = writeLength(out, input.length);
  const anchor = findMatches(input, input.length - MATCH_MARGIN, input.length, (from, at, offset, length) => {
    o = writeLiteral(out, o, input, from, at);
    o = writeCopy(out, o, offset, length);
  });
  o = writeLiteral(out, o, input, anchor, input.length);
  return out.slice(0, o);
}

interface Cursor {
  at: number;
}

function readLength(input: Uint8Array, cursor: Cursor): number {
  let length = 0;
  let scale = 1;
  for (let k = 0; k < 5; k++) {
    if (cursor.at >= input.length) break;
    const byte = input[cursor.at++] as number;
    length += (byte & 127) * scale;
    if (byte < 128) return length;
    scale *= 128;
  }
  throw new RangeError(CORRUPT);
}

/** Reads a little-endian number of up to four bytes. */
function readNumber(input: Uint8Array, cursor: Cursor, bytes: number): number {
  if (cursor.at + bytes > input.length) throw new RangeError(CORRUPT);
  let value = 0;
  for (let k = bytes - 1; k >= 0; k--) value = value * 256 + (input[cursor.at + k] as number);
  cursor.at += bytes;
  return value;
}

/** Decompresses one raw Snappy block. Throws a `RangeError` unless it has exactly `uncompressedSize` bytes. */
export function snappyDecompress(input: Uint8Array, uncompressedSize: number): Uint8Array {
  const cursor: Cursor = { at: 0 };
  // Check the length before allocating memory, because the length in the block may be wrong.
  if (readLength(input, cursor) !== uncompressedSize) throw new RangeError(CORRUPT);
  const out = new Uint8Array(uncompressedSize);
  let o = 0;
  while (cursor.at < input.length) {
    const tag = input[cursor.at++] as number;
    const kind = tag & 3;
    if (kind === 0) {
      const n = tag >>> 2;
      const length = (n < 60 ? n : readNumber(input, cursor, n - 59)) + 1;
      const end = cursor.at + length;
      if (end > input.length || o + length > out.length) throw new RangeError(CORRUPT);
      copyLiterals(out, o, input, cursor.at, end);
      cursor.at = end;
      o += length;
      continue;
    }
    const length = kind === 1 ? ((tag >>> 2) & 7) + 4 : (tag >>> 2) + 1;
    const high = kind === 1 ? (tag >>> 5) << 8 : 0;
    const offset = high + readNumber(input, cursor, kind === 3 ? 4 : kind);
    if (offset === 0 || offset > o || o + length > out.length) throw new RangeError(CORRUPT);
    copyMatch(out, o, offset, length);
    o += length;
  }
  if (o !== uncompressedSize) throw new RangeError(CORRUPT);
  return out;
}
