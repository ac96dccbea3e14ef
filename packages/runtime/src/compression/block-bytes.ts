// What LZ4 and Snappy have in common.

const HASH_BITS_MAX = 14;
/** Up to this size, a loop copies bytes faster than a native call. */
const SHORT_BYTES = 48;

/** Reads a little-endian number of four bytes. */
export const read32 = (b: Uint8Array, i: number): number =>
  (b[i] as number) | ((b[i + 1] as number) << 8) | ((b[i + 2] as number) << 16) | ((b[i + 3] as number) << 24);

/** Returns the size of the hash for an input. Creating the largest table takes longer than compressing a small message. */
export function hashBitsFor({ length }: Uint8Array): number {
  return Math.min(HASH_BITS_MAX, 32 - Math.clz32(length));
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
