import type { CompressionName } from "../codec.ts";
import { shareIdentity } from "../kit/identity.ts";

export function unsupportedCompression(type: CompressionName): Error {
  return new Error(`the compression type ${type} is not supported on this platform`);
}

export function wrongSize(type: CompressionName, actual: number, expected: number): RangeError {
  return new RangeError(`invalid ${type} data: its uncompressed size is ${actual} bytes instead of ${expected}`);
}

/** The code for a compression type cannot be loaded. The data can still be valid. */
export class CodecUnavailableError extends Error {
  static {
    shareIdentity(CodecUnavailableError, "CodecUnavailableError");
  }

  constructor(type: CompressionName, cause: unknown) {
    super(`cannot load the code for ${type}: ${String(cause)}`, { cause });
    this.name = "CodecUnavailableError";
  }
}
