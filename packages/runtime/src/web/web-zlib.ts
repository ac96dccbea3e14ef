// ZLIB with the compression streams of the platform.
import { wrongSize } from "../compression/errors.ts";
import { joined } from "../kit/joined.ts";

async function through(bytes: Uint8Array, stream: CompressionStream | DecompressionStream, bytesMax: number) {
  const reader = new Blob([bytes as Uint8Array<ArrayBuffer>]).stream().pipeThrough(stream).getReader();
  const parts: Uint8Array[] = [];
  let size = 0;
  for (;;) {
    const { done, value } = await reader.read();
    if (done) break;
    size += value.length;
    if (size > bytesMax) {
      await reader.cancel();
      throw wrongSize("ZLIB", size, bytesMax);
    }
    parts.push(value);
  }
  return joined(parts);
}

/** An empty last block in the raw deflate format. */
const LAST_BLOCK = [3, 0];

/**
 * Completes a stream that was flushed but not ended. Pulsar's Java client creates such streams, but the platform's
 * decoder rejects them. They end with 00 00 FF FF, which cannot be the checksum of a complete stream. Returns
 * `undefined` if the stream is already complete.
 */
function ended(bytes: Uint8Array): Uint8Array | undefined {
  const { length } = bytes;
  if (length < 6) return undefined;
  const flushed =
    bytes[length - 1] === 255 && bytes[length - 2] === 255 && bytes[length - 3] === 0 && bytes[length - 4] === 0;
  if (!flushed) return undefined;
  const raw = new Uint8Array(length);
  raw.set(bytes.subarray(2));
  raw.set(LAST_BLOCK, length - 2);
  return raw;
}

export async function inflate(bytes: Uint8Array, uncompressedSize: number): Promise<Uint8Array> {
  const raw = ended(bytes);
  const stream = new DecompressionStream(raw === undefined ? "deflate" : "deflate-raw");
  const out = await through(raw ?? bytes, stream, uncompressedSize);
  if (out.length !== uncompressedSize) throw wrongSize("ZLIB", out.length, uncompressedSize);
  return out;
}

export function deflate(bytes: Uint8Array): Promise<Uint8Array> {
  return through(bytes, new CompressionStream("deflate"), Number.POSITIVE_INFINITY);
}
