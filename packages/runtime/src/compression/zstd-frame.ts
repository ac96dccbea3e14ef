// Pages load this module on demand. An import of our other modules would split their first download into more chunks.
import { Decompress } from "fzstd";

/** Maximum window size that all decoders must support. A frame without a content size may not exceed it. */
const WINDOW_BYTES_MAX = 8 * 1024 * 1024;
const MAGIC: readonly number[] = [0x28, 0xb5, 0x2f, 0xfd];
const DICTIONARY_ID_BYTES = [0, 1, 2, 4] as const;

interface FrameHeader {
  /** Size of the uncompressed content, or `undefined` if the frame does not contain this size. */
  readonly contentSize: number | undefined;
  readonly windowBytes: number;
}

export const corruptZstdFrame = (): RangeError => new RangeError("corrupt ZSTD frame");
const wrongSize = (actual: number, expected: number): RangeError =>
  new RangeError(`invalid ZSTD data: its uncompressed size is ${actual} bytes instead of ${expected}`);

function numberAt(bytes: Uint8Array, at: number, length: number): number {
  if (at + length > bytes.length) throw corruptZstdFrame();
  let value = 0;
  for (let k = length - 1; k >= 0; k--) value = value * 256 + (bytes[at + k] as number);
  return value;
}

/** Reads the header of a frame, so that it can be checked before the decoder allocates memory. */
function readHeader(bytes: Uint8Array): FrameHeader {
  for (let i = 0; i < 4; i++) if (bytes[i] !== MAGIC[i]) throw corruptZstdFrame();
  const descriptor = numberAt(bytes, 4, 1);
  const single = (descriptor & 0x20) !== 0;
  const window = single ? 0 : numberAt(bytes, 5, 1);
  const sizeFlag = descriptor >> 6;
  const sizeBytes = sizeFlag === 0 ? (single ? 1 : 0) : 1 << sizeFlag;
  const at = 5 + (single ? 0 : 1) + (DICTIONARY_ID_BYTES[descriptor & 3] as number);
  const contentSize = sizeBytes === 0 ? undefined : numberAt(bytes, at, sizeBytes) + (sizeFlag === 1 ? 256 : 0);
  const base = 2 ** (10 + (window >> 3));
  return { contentSize, windowBytes: single ? (contentSize ?? 0) : base + (base / 8) * (window & 7) };
}

/**
 * Decompresses one ZSTD frame. Throws unless the result has exactly `uncompressedSize` bytes. Checks the size in the
 * frame before allocating memory.
 */
export function zstdDecompress(bytes: Uint8Array, uncompressedSize: number): Uint8Array {
  checkZstdFrame(bytes, uncompressedSize);
  const out = new Uint8Array(uncompressedSize);
  let size = 0;
  const decoder = new Decompress((part) => {
    if (size + part.length > uncompressedSize) throw wrongSize(size + part.length, uncompressedSize);
    out.set(part, size);
    size += part.length;
  });
  decoder.push(bytes, true);
  if (size !== uncompressedSize) throw wrongSize(size, uncompressedSize);
  return out;
}

/**
 * Throws if the header of a frame contains a size that differs from `uncompressedSize`, or if the frame needs too much
 * memory.
 */
export function checkZstdFrame(bytes: Uint8Array, uncompressedSize: number): void {
  const { contentSize, windowBytes } = readHeader(bytes);
  if (contentSize !== undefined && contentSize !== uncompressedSize) {
    throw wrongSize(contentSize, uncompressedSize);
  }
  if (windowBytes > Math.max(WINDOW_BYTES_MAX, uncompressedSize)) {
    throw new RangeError(
      `invalid ZSTD data: its window has ${windowBytes} bytes, but the maximum is ${WINDOW_BYTES_MAX}`,
    );
  }
}
