import type { Codec, CompressionName } from "../codec.ts";
import { CodecUnavailableError } from "../compression/errors.ts";
import { type Code, onDemand } from "../compression/on-demand.ts";
import { platformCodec } from "../compression/platform-codec.ts";
import { ZSTD_LEVEL, zstdEncoder } from "../compression/zstd-encoder.ts";
import { createWebEncryption } from "./web-encryption.ts";

async function loadZstd(): Promise<(bytes: Uint8Array) => Uint8Array> {
  const { Zstd } = await import("@hpcc-js/wasm-zstd");
  const zstd = await Zstd.load();
  return (bytes) => zstd.compress(bytes, ZSTD_LEVEL);
}

/** Loads a part of a compression type for its first use. */
function later<Arguments extends unknown[]>(
  type: CompressionName,
  load: () => Promise<Code<Arguments>>,
): Code<Arguments> {
  return onDemand(load, (cause) => new CodecUnavailableError(type, cause));
}

/**
 * Creates the codec for browsers. Uses the compression streams of the platform, JavaScript, and, to compress with ZSTD,
 * WebAssembly.
 */
export function createWebCodec(): Codec {
  const zlib = (): Promise<typeof import("./web-zlib.ts")> => import("./web-zlib.ts");
  const lz4 = (): Promise<typeof import("../compression/lz4-block.ts")> => import("../compression/lz4-block.ts");
  const snappy = (): Promise<typeof import("../compression/snappy-block.ts")> =>
    import("../compression/snappy-block.ts");
  return platformCodec({
    encryption: createWebEncryption(),
    zlib: {
      compress: later("ZLIB", async () => (await zlib()).deflate),
      decompress: later("ZLIB", async () => (await zlib()).inflate),
    },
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
