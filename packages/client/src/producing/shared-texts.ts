const utf8 = new TextEncoder();
const SHARED_BYTES = 8192;
/** UTF-8 needs at most three bytes for each UTF-16 unit, so this text fits into a new buffer. */
const SHARED_LENGTH_MAX = 2048;

/**
 * Encodes texts as UTF-8. Short ones share a buffer, because allocating one takes longer than encoding them. The
 * application must not get these bytes, because it could transfer their buffer.
 */
export class SharedTexts {
  #free: Uint8Array = new Uint8Array(0);

  encode(text: string): Uint8Array {
    if (text.length > SHARED_LENGTH_MAX) return utf8.encode(text);
    const free = this.#free;
    const { read, written } = utf8.encodeInto(text, free);
    if (read < text.length) {
      this.#free = new Uint8Array(SHARED_BYTES);
      return this.encode(text);
    }
    this.#free = free.subarray(written);
    return free.subarray(0, written);
  }
}
