type Compress = (bytes: Uint8Array) => Uint8Array;

/** The compression level that Pulsar uses. */
export const ZSTD_LEVEL = 3;

/**
 * Compresses with a WebAssembly version of ZSTD, which is loaded on first use. Calls return promises until it is
 * loaded, and bytes afterwards.
 */
export function zstdEncoder(load: () => Promise<Compress>): (bytes: Uint8Array) => Uint8Array | Promise<Uint8Array> {
  let compress: Compress | undefined;
  let loading: Promise<Compress> | undefined;
  const start = async (): Promise<Compress> => {
    try {
      compress = await load();
      return compress;
    } catch (error) {
      // Let the next call load ZSTD again. The page may have been offline.
      loading = undefined;
      const remedy = "use LZ4, ZLIB or SNAPPY, or in a page allow 'wasm-unsafe-eval'";
      throw new Error(`cannot load the WebAssembly that compresses with ZSTD; ${remedy}`, { cause: error });
    }
  };
  return (bytes) => {
    if (compress !== undefined) return compress(bytes);
    loading ??= start();
    return loading.then((loaded) => loaded(bytes));
  };
}
