import { type Code, type Instance, instantiate } from "@pulsewire/protocol/wasm-code";
import { BYTES_MAX, INPUT, OUTPUT, PAGES, VARIABLES } from "./matches.ts";

export interface BlockCodec {
  compress(bytes: Uint8Array): Uint8Array;
  /** Throws a `RangeError` unless the result has exactly `uncompressedSize` bytes. */
  decompress(bytes: Uint8Array, uncompressedSize: number): Uint8Array;
}

interface BlockFormat {
  readonly name: string;
  assemble(): Record<keyof BlockCodec, Code>;
  /** Used for large blocks, and where WebAssembly is missing. */
  readonly fallback: BlockCodec;
}

interface Compiled {
  readonly functions: Instance<keyof BlockCodec>;
  readonly memory: Uint8Array<ArrayBuffer>;
  /** The buffer of `memory`. The constructor creates a view of it three times faster than `subarray`. */
  readonly buffer: ArrayBuffer;
}

/** Allocating a buffer takes longer than compressing a small message, so small results share one. */
const SHARED_BYTES = 16 * 1024;
const SMALL_BYTES_MAX = SHARED_BYTES / 4;

/** Copies results out of the memory of WebAssembly. Each byte of a shared buffer is written only once. */
class Results {
  #shared = new Uint8Array(0);
  #buffer = this.#shared.buffer;
  #used = 0;

  copy({ memory, buffer }: Compiled, length: number): Uint8Array {
    if (length === 0 || length > SMALL_BYTES_MAX) return memory.slice(OUTPUT, OUTPUT + length);
    // The length is also 0 after an application has transferred the buffer to another thread.
    if (this.#used + length > this.#shared.length) {
      this.#shared = new Uint8Array(SHARED_BYTES);
      this.#buffer = this.#shared.buffer;
      this.#used = 0;
    }
    const result = new Uint8Array(this.#buffer, this.#used, length);
    result.set(new Uint8Array(buffer, OUTPUT, length));
    // Align the next result, so that applications can view it as any typed array.
    this.#used += (length + 7) & ~7;
    return result;
  }
}

/**
 * Returns a function that creates codecs for a format. They share one instance of WebAssembly, because each reserves
 * gigabytes of addresses. It is compiled for the first block, and no call depends on an earlier one.
 */
export function blockCodecs({ name, assemble, fallback }: BlockFormat): () => BlockCodec {
  let compiled: Compiled | "unsupported" | undefined;
  const compile = (): Compiled | "unsupported" => {
    const functions = instantiate({ pages: PAGES, variables: VARIABLES, functions: assemble() });
    if (functions === undefined) return "unsupported";
    const { buffer } = functions.memory;
    return { functions, buffer, memory: new Uint8Array(buffer) };
  };
  return () => {
    const results = new Results();
    return {
      compress(bytes) {
        compiled ??= compile();
        if (compiled === "unsupported" || bytes.length > BYTES_MAX) return fallback.compress(bytes);
        compiled.memory.set(bytes, INPUT);
        return results.copy(compiled, compiled.functions.compress(bytes.length, 0));
      },
      decompress(bytes, size) {
        compiled ??= compile();
        const fits = bytes.length <= BYTES_MAX && size >= 0 && size <= BYTES_MAX;
        if (compiled === "unsupported" || !fits) return fallback.decompress(bytes, size);
        compiled.memory.set(bytes, INPUT);
        if (compiled.functions.decompress(bytes.length, size) === 0) throw new RangeError(`corrupt ${name} block`);
        return results.copy(compiled, size);
      },
    };
  };
}
