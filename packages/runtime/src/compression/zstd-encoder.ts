import { onDemand } from "./on-demand.ts";

type Compress = (bytes: Uint8Array) => Uint8Array;

/** The compression level that Pulsar uses. */
export const ZSTD_LEVEL = 3;

/** Compresses with a WebAssembly version of ZSTD, which is loaded on first use. */
export function zstdEncoder(load: () => Promise<Compress>): (bytes: Uint8Array) => Uint8Array | Promise<Uint8Array> {
  const remedy = "use LZ4, ZLIB or SNAPPY, or in a page allow 'wasm-unsafe-eval'";
  return onDemand(
    load,
    (cause) => new Error(`cannot load the WebAssembly that compresses with ZSTD; ${remedy}`, { cause }),
  );
}
