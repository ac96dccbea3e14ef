// Finds and copies matches for LZ4 and Snappy.

export const MIN_MATCH = 4;
/** Maximum distance between a match and the earlier bytes. */
const WINDOW = 65_535;
const HASH_BITS_MAX = 14;
/** Up to this size, a loop copies bytes faster than a native call. */
const SHORT_BYTES = 48;

const read32 = (b: Uint8Array, i: number): number =>
  (b[i] as number) | ((b[i + 1] as number) << 8) | ((b[i + 2] as number) << 16) | ((b[i + 3] as number) << 24);

/** Receives the literals from `from` to `at`, and the match that follows them. */
export type OnMatch = (from: number, at: number, offset: number, length: number) => void;

/**
 * Finds the repetitions in the input. A match starts at `lastStart` at the latest, and ends before `end`. Returns where the
 * remaining literals start.
 */
export function findMatches(input: Uint8Array, lastStart: number, end: number, onMatch: OnMatch): number {
  // Creating the largest table takes longer than compressing a small message.
  const hashBits = Math.min(HASH_BITS_MAX, 32 - Math.clz32(input.length));
  const table = new Int32Array(1 << hashBits).fill(-1);
  let anchor = 0;
  let i = 0;
  while (i <= lastStart) {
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
    onMatch(anchor, i, i - candidate, length);
    i += length;
    anchor = i;
  }
  return anchor;
}

/** Copies the bytes from `from` to `to` of the input. */
export function copyLiterals(out: Uint8Array, at: number, input: Uint8Array, from: number, to: number): void {
  if (to - from > SHORT_BYTES) out.set(input.subarray(from, to), at);
  else for (let k = 0; k < to - from; k++) out[at + k] = input[from + k] as number;
}

/** Repeats earlier bytes of the output. They can overlap the new ones. */
export function copyMatch(out: Uint8Array, at: number, offset: number, length: number): void {
  const from = at - offset;
  if (length > SHORT_BYTES && offset >= length) out.copyWithin(at, from, from + length);
  else for (let k = 0; k < length; k++) out[at + k] = out[from + k] as number;
}
