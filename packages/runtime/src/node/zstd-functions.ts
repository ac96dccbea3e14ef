// Names what `zstd-library.ts` loads on demand. In a bundle, an `import()` of the CommonJS library has only a default export.
export { compressUsingDict, createCCtx, createDCtx, decompressUsingDict, init } from "@bokuweb/zstd-wasm";
