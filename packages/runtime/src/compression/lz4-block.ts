// LZ4's block format: sequences of a token, literals and a match of at least 4 bytes within the last 64 KiB.

import { copyLiterals, copyMatch, hashBitsFor, read32 } from "./block-bytes.ts";

const MIN_MATCH = 4;
/**
 * Minimum distance between the start of the last match and the end of the block. The last 5 bytes are always literals.
 */
const MATCH_MARGIN = 12;
const LAST_LITERALS = 5;
const WINDOW = 65535;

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
  const hashBits = hashBitsFor(input);
  const table = new Int32Array(1 << hashBits).fill(-1);
  const matchLimit = input.length - MATCH_MARGIN;
  const end = input.length - LAST_LITERALS;
  let o = 0;
  let anchor = 0;
  let i = 0;
  while (i <= matchLimit) {
    const word = read32(input, i);
    const hash = Math.imul(word, 0x9e3779b1) >>> (32 - hashBits);
    const candidate = table[hash] as number;
    table[hash] = i;
    if (candidate < 0 || i - candidate > WINDOW || read32(input, candidate) !== word) {
      // Skip more bytes the longer no match is found, to process incompressible data faster.
      i += 1 + ((i - anchor) >> 6);
      continue;
    }
    let length = MIN_MATCH;
    while (i + length < end && input[candidate + length] === input[i + length]) length++;
    const token = o;
    o = writeSequence(out, o, input, anchor, i);
    const offset = i - candidate;
    out[o++] = offset & 255;
    out[o++] = offset >>> 8;
    out[token] = (out[token] as number) | Math.min(length - MIN_MATCH, 15);
    if (length - MIN_MATCH >= 15) o = writeLength(out, o, length - MIN_MATCH - 15);
    i += length;
    anchor = i;
  }
  o = writeSequence(out, o, input, anchor, input.length);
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
