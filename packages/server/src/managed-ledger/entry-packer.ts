/** Maximum size of a buffer that small entries share. An idle topic keeps its last one. */
const BUFFER_BYTES_MAX = 16 * 1024;
/** A buffer has room for at least this many entries of the size that opens it, so that little of it stays unused. */
const ENTRIES_MIN = 4;
/** An entry stays in its buffer if that is at most this many times as large. */
const KEPT_RATIO_MAX = 1.5;
const utf8 = new TextEncoder();

/**
 * Copies the entries of one managed ledger out of the buffers in which they have arrived. An entry is a view of a socket
 * read, which can also contain the messages of other topics. Bookies and caches count only the entry, but would keep the
 * whole read in memory. The entries of one log can share a buffer, because they are released in order.
 */
export class EntryPacker {
  #buffer = new ArrayBuffer(0);
  #usedBytes = 0;

  /** Returns the same bytes in a buffer that contains little else than entries of this log. */
  pack(entry: Uint8Array): Uint8Array {
    const { length } = entry;
    const keptBytesMax = length * KEPT_RATIO_MAX;
    // The offset usually decides, and reading `buffer` is slow.
    if (entry.byteOffset + length <= keptBytesMax && entry.buffer.byteLength <= keptBytesMax) return entry;
    if (length * ENTRIES_MIN > BUFFER_BYTES_MAX) return new Uint8Array(entry);
    const copy = this.#reserve(length);
    copy.set(entry);
    return copy;
  }

  /** Returns a text in UTF-8. */
  packText(text: string): Uint8Array {
    if (text.length * ENTRIES_MIN <= BUFFER_BYTES_MAX) {
      const ascii = this.#reserve(text.length);
      if (utf8.encodeInto(text, ascii).read === text.length) return ascii;
      this.#usedBytes -= text.length;
    }
    return utf8.encode(text);
  }

  #reserve(length: number): Uint8Array {
    if (this.#usedBytes + length > this.#buffer.byteLength) {
      // Start small, because most topics get few messages.
      this.#buffer = new ArrayBuffer(Math.min(BUFFER_BYTES_MAX, Math.max(length * ENTRIES_MIN, 2 * this.#usedBytes)));
      this.#usedBytes = 0;
    }
    this.#usedBytes += length;
    return new Uint8Array(this.#buffer, this.#usedBytes - length, length);
  }
}
