import type { Codec, CompressionName } from "../codec.ts";
import type { Encryption } from "../encryption.ts";
import { unsupportedCompression } from "./errors.ts";

/**
 * Compresses and decompresses one compression type. `decompress` throws or rejects unless the result has exactly
 * `uncompressedSize` bytes.
 */
interface Compressor {
  compress(bytes: Uint8Array): Uint8Array | Promise<Uint8Array>;
  decompress(bytes: Uint8Array, uncompressedSize: number): Uint8Array | Promise<Uint8Array>;
}

/** The parts of a codec that differ between platforms. */
interface PlatformParts {
  readonly encryption: Encryption | undefined;
  readonly zlib: Compressor;
  readonly zstd: Compressor;
  readonly lz4: Compressor;
  readonly snappy: Compressor;
}

const NONE: Compressor = { compress: (bytes) => bytes, decompress: (bytes) => bytes };

/** Creates the codec of a platform from its parts. */
export function platformCodec({ encryption, zlib, zstd, lz4, snappy }: PlatformParts): Codec {
  const compressors = new Map<CompressionName, Compressor>([
    ["NONE", NONE],
    ["LZ4", lz4],
    ["ZLIB", zlib],
    ["ZSTD", zstd],
    ["SNAPPY", snappy],
  ]);
  const get = (type: CompressionName): Compressor => {
    const compressor = compressors.get(type);
    if (compressor === undefined) throw unsupportedCompression(type);
    return compressor;
  };
  return {
    encryption,
    compressions: new Set(compressors.keys()),
    compress: (type, bytes) => get(type).compress(bytes),
    decompress: (type, bytes, uncompressedSize) => get(type).decompress(bytes, uncompressedSize),
  };
}
