// LZ4's block format: sequences of a token, literals and a match of at least 4 bytes within the last 64 KiB.

import { copyLiterals, copyMatch, findMatches, MIN_MATCH } from "./block-bytes.ts";

/**
 * Minimum distance between the start of the last match and the end of the block. The last 5 bytes are always literals.
 */
const MATCH_MARGIN = 12;
const LAST_LITERALS = 5;

/** Returns the maximum compressed size of `length` bytes. */
export function lz4Bound(length: number): number {
  return length + Math.floor(length / 255) + 16;
}

function writeLength(out: Uint8Array, at: number, length: number): number {
  let rest = length;
  let o = at;
  for (; rest >= 255; rest -= 255) out[o++] = 255;
  out[o++] = rest;
  return o;
}

function writeSequence(out: Uint8Array, at: number, input: Uint8Array, from: number, to: number): number {
  const literals = to - from;
  let o = at + 1;
  out[at] = Math.min(literals, 15) << 4;
  if (literals >= 15) o = writeLength(out, o, literals - 15);
  copyLiterals(out, o, input, from, to);
  return o + literals;
}

/** Compresses bytes to one LZ4 block, as Pulsar does. */
export function lz4Compress(input: Uint8Array): Uint8Array {
  const out = new Uint8Array(lz4Bound(input.length));
  const end = input.length;
  let o = 0;
  const anchor = findMatches(input, end - MATCH_MARGIN, end - LAST_LITERALS, (from, at, offset, length) => {
    const token = o;
    o = writeSequence(out, o, input, from, at);
    out[o++] = offset & 255;
    out[o++] = offset >>> 8;
    out[token] = (out[token] as number) | Math.min(length - MIN_MATCH, 15);
    if (length - MIN_MATCH >= 15) o = writeLength(out, o, length - MIN_MATCH - 15);
  });
  o = writeSequence(out, o, input, anchor, end);
  return out.slice(0, o);
}

const CORRUPT = "corrupt LZ4 block";

/** Decompresses one LZ4 block. Throws unless it has exactly `uncompressedSize` bytes. */
export function lz4Decompress(input: Uint8Array, uncompressedSize: number): Uint8Array {
  const out = new Uint8Array(uncompressedSize);
  let i = 0;
  let o = 0;
  while (i < input.length) {
    const token = input[i++] as number;
    let literals = token >>> 4;
    if (literals === 15) {
      for (let b = 255; b === 255; literals += b) {
        if (i >= input.length) throw new RangeError(CORRUPT);
        b = input[i++] as number;
      }
    }
    if (i + literals > input.length || o + literals > uncompressedSize) throw new RangeError(CORRUPT);
    copyLiterals(out, o, input, i, i + literals);
    i += literals;
    o += literals;
    if (i === input.length) break;
    if (i + 2 > input.length) throw new RangeError(CORRUPT);
    const offset = (input[i] as number) | ((input[i + 1] as number) << 8);
    i += 2;
    let length = token & 15;
    if (length === 15) {
      for (let b = 255; b === 255; length += b) {
        if (i >= input.length) throw new RangeError(CORRUPT);
        b = input[i++] as number;
      }
    }
    length += MIN_MATCH;
    if (offset === 0 || offset > o || o + length > uncompressedSize) throw new RangeError(CORRUPT);
    copyMatch(out, o, offset, length);
    o += length;
  }
  if (o !== uncompressedSize) throw new RangeError(CORRUPT);
  return out;
}
