// The C library of ZSTD as WebAssembly, for versions of Node.js whose zlib lacks it.
import { instantiate } from "@pulsewire/protocol/wasm-code";
import { wrongSize } from "../compression/errors.ts";
import { ZSTD_LEVEL } from "../compression/zstd-encoder.ts";
import { checkZstdFrame, corruptZstdFrame } from "../compression/zstd-frame.ts";

export interface ZstdLibrary {
  compress(bytes: Uint8Array): Uint8Array;
  /** Throws a `RangeError` unless the result has exactly `uncompressedSize` bytes. */
  decompress(bytes: Uint8Array, uncompressedSize: number): Uint8Array;
}

/** The input and the output must fit into the library's 2 GiB, because it does not check its allocations. */
const INPUT_BYTES_MAX = 512 * 1024 * 1024;
/** Only the functions for dictionaries accept a context. Creating one for each call is slow for small messages. */
const NO_DICTIONARY = new Uint8Array(0);

/** The memory with which the library starts, in pages of 64 KiB. */
const LIBRARY_PAGES = 258;

async function load(): Promise<ZstdLibrary> {
  // Test the platform first, because the library's `init` never settles if it cannot start.
  if (instantiate({ pages: LIBRARY_PAGES, variables: 0, functions: {} }) === undefined) {
    throw new Error("WebAssembly is not available");
  }
  const zstd = await import("./zstd-functions.ts");
  // A second `init` would replace the library's memory. Store the promise on `init` itself, because a test runner can
  // evaluate this module again without the library.
  const init: { (): Promise<void>; done?: Promise<void> } = zstd.init;
  init.done ??= init();
  await init.done;
  const compressing = zstd.createCCtx();
  const decompressing = zstd.createDCtx();
  return {
    compress(bytes) {
      if (bytes.length > INPUT_BYTES_MAX) {
        throw new RangeError(`cannot compress ${bytes.length} bytes with ZSTD; the maximum is ${INPUT_BYTES_MAX}`);
      }
      return zstd.compressUsingDict(compressing, bytes, NO_DICTIONARY, ZSTD_LEVEL);
    },
    decompress(bytes, uncompressedSize) {
      checkZstdFrame(bytes, uncompressedSize);
      let out: Uint8Array;
      try {
        out = zstd.decompressUsingDict(decompressing, bytes, NO_DICTIONARY, { defaultHeapSize: uncompressedSize });
      } catch {
        // The library's error has only a number, and speaks of compressing.
        throw corruptZstdFrame();
      }
      if (out.length !== uncompressedSize) throw wrongSize("ZSTD", out.length, uncompressedSize);
      return out;
    },
  };
}

let loading: Promise<ZstdLibrary> | undefined;

/** Loads the library for the first caller. All codecs share its contexts, because each call is synchronous. */
export function loadZstdLibrary(): Promise<ZstdLibrary> {
  loading ??= load().catch((error: unknown) => {
    loading = undefined;
    throw error;
  });
  return loading;
}
