import type { Codec, CompressionName } from "../codec.ts";
import { CodecUnavailableError, wrongSize } from "../compression/errors.ts";
import { onDemand } from "../compression/on-demand.ts";
import { platformCodec } from "../compression/platform-codec.ts";
import { ZSTD_LEVEL, zstdEncoder } from "../compression/zstd-encoder.ts";
import { joined } from "../kit/joined.ts";
import { createWebEncryption } from "./web-encryption.ts";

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

async function inflate(bytes: Uint8Array, uncompressedSize: number): Promise<Uint8Array> {
  const raw = ended(bytes);
  const stream = new DecompressionStream(raw === undefined ? "deflate" : "deflate-raw");
  const out = await through(raw ?? bytes, stream, uncompressedSize);
  if (out.length !== uncompressedSize) throw wrongSize("ZLIB", out.length, uncompressedSize);
  return out;
}

function deflate(bytes: Uint8Array): Promise<Uint8Array> {
  return through(bytes, new CompressionStream("deflate"), Number.POSITIVE_INFINITY);
}

async function loadZstd(): Promise<(bytes: Uint8Array) => Uint8Array> {
  const { Zstd } = await import("@hpcc-js/wasm-zstd");
  const zstd = await Zstd.load();
  return (bytes) => zstd.compress(bytes, ZSTD_LEVEL);
}

/** Loads a part of a compression type for its first use. */
function later<Arguments extends unknown[]>(
  type: CompressionName,
  load: () => Promise<(...all: Arguments) => Uint8Array>,
): (...all: Arguments) => Uint8Array | Promise<Uint8Array> {
  return onDemand(load, (cause) => new CodecUnavailableError(type, cause));
}

/**
 * Creates the codec for browsers. Uses the compression streams of the platform, JavaScript, and, to compress with ZSTD,
 * WebAssembly.
 */
export function createWebCodec(): Codec {
  const lz4 = (): Promise<typeof import("../compression/lz4-block.ts")> => import("../compression/lz4-block.ts");
  const snappy = (): Promise<typeof import("../compression/snappy-block.ts")> =>
    import("../compression/snappy-block.ts");
  return platformCodec({
    encryption: createWebEncryption(),
    zlib: { compress: deflate, decompress: inflate },
    zstd: {
      compress: zstdEncoder(loadZstd),
      decompress: later("ZSTD", async () => (await import("../compression/zstd-frame.ts")).zstdDecompress),
    },
    lz4: {
      compress: later("LZ4", async () => (await lz4()).lz4Compress),
      decompress: later("LZ4", async () => (await lz4()).lz4Decompress),
    },
    snappy: {
      compress: later("SNAPPY", async () => (await snappy()).snappyCompress),
      decompress: later("SNAPPY", async () => (await snappy()).snappyDecompress),
    },
  });
}
