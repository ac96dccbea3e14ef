export interface OutputOptions {
  readonly maxOutputLength: number;
  readonly chunkSize: number;
}

/** The default of zlib. */
const CHUNK_BYTES_MIN = 16 * 1024;
/** A message can announce any size, so zlib allocates at most this much before it has the data. */
const CHUNK_BYTES_MAX = 1024 * 1024;

/**
 * Returns the options with which zlib decompresses at most `size` bytes. They fit into one chunk, which saves a copy. The
 * chunk has a spare byte, because zlib allocates the next one when it is full.
 */
export function outputOptions(size: number): OutputOptions {
  const chunkSize = Math.min(Math.max(size + 1, CHUNK_BYTES_MIN), CHUNK_BYTES_MAX);
  return { maxOutputLength: Math.max(1, size), chunkSize };
}
