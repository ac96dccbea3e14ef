import { wrongSize } from "../compression/errors.ts";
import { zstdEncoder } from "../compression/zstd-encoder.ts";
import { checkZstdFrame, zstdDecompress } from "../compression/zstd-frame.ts";
import { loadZlib } from "./node-libraries.cjs";
import { type OutputOptions, outputOptions } from "./zlib-output.ts";
import { loadZstdLibrary, type ZstdLibrary } from "./zstd-library.ts";

/** The ZSTD functions of Node.js 22.15 and later. They are missing from the types for Node.js 20. */
interface ZlibWithZstd {
  zstdCompressSync?(bytes: Uint8Array): Uint8Array;
  zstdDecompressSync?(bytes: Uint8Array, options: OutputOptions): Uint8Array;
}

/**
 * Compresses and decompresses ZSTD. Uses the platform's functions if available, and otherwise JavaScript and
 * WebAssembly.
 */
export interface Zstd {
  compress(bytes: Uint8Array): Uint8Array | Promise<Uint8Array>;
  decompress(bytes: Uint8Array, uncompressedSize: number): Uint8Array;
}

/** JavaScript decompresses larger messages, because the memory of WebAssembly never shrinks. */
const LIBRARY_BYTES_MAX = 6 * 1024 * 1024;

/** Loads the library for the first message. Until it is loaded, or if that fails, JavaScript decompresses. */
function withLibrary(): Zstd {
  let library: ZstdLibrary | undefined;
  let isRequested = false;
  const load = async (): Promise<ZstdLibrary> => {
    isRequested = true;
    library = await loadZstdLibrary();
    return library;
  };
  return {
    compress: zstdEncoder(async () => (await load()).compress),
    decompress(bytes, uncompressedSize) {
      if (!isRequested) load().catch(() => undefined);
      const isLarge = Math.max(bytes.length, uncompressedSize) > LIBRARY_BYTES_MAX;
      if (library === undefined || isLarge) return zstdDecompress(bytes, uncompressedSize);
      return library.decompress(bytes, uncompressedSize);
    },
  };
}

/** @param platform Default: Node's zlib, which loads with the first message. */
export function createZstd(platform?: ZlibWithZstd): Zstd {
  let zstd: Zstd | undefined;
  const chosen = (): Zstd => (zstd ??= zstdOf(platform ?? (loadZlib() as ZlibWithZstd)));
  return {
    compress: (bytes) => chosen().compress(bytes),
    decompress: (bytes, uncompressedSize) => chosen().decompress(bytes, uncompressedSize),
  };
}

function zstdOf({ zstdCompressSync, zstdDecompressSync }: ZlibWithZstd): Zstd {
  if (zstdCompressSync === undefined || zstdDecompressSync === undefined) return withLibrary();
  return {
    compress: (bytes) => zstdCompressSync(bytes),
    decompress(bytes, uncompressedSize) {
      checkZstdFrame(bytes, uncompressedSize);
      const out = zstdDecompressSync(bytes, outputOptions(uncompressedSize));
      if (out.length !== uncompressedSize) throw wrongSize("ZSTD", out.length, uncompressedSize);
      return out;
    },
  };
}
