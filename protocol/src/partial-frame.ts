/** Smaller chunks are copied into one buffer, because a view needs more memory than their bytes. */
const SMALL_BYTES = 1024;
/** Size of the buffer for small chunks. */
const BUFFER_BYTES = 4096;
/** The first chunks of a frame are never copied. Most frames span only two or three chunks. */
const PLAIN_PIECES = 8;

/** Collects the chunks of an incomplete frame. Needs little more memory than the received bytes, even for tiny chunks. */
export class PartialFrame {
  #pieces: Uint8Array[] = [];
  #length = 0;
  /** Buffer for small chunks, of which `#used` bytes are filled. */
  #buffer: Uint8Array | undefined;
  #used = 0;

  get length(): number {
    return this.#length;
  }

  add(piece: Uint8Array): void {
    this.#length += piece.length;
    if (piece.length >= SMALL_BYTES || this.#pieces.length < PLAIN_PIECES) {
      this.#endBuffer();
      this.#pieces.push(piece);
      return;
    }
    if (this.#used + piece.length > BUFFER_BYTES) this.#endBuffer();
    this.#buffer ??= new Uint8Array(BUFFER_BYTES);
    this.#buffer.set(piece, this.#used);
    this.#used += piece.length;
  }

  /** Returns all bytes in one buffer and resets this object. */
  take(): Uint8Array {
    this.#endBuffer();
    const pieces = this.#pieces;
    const length = this.#length;
    this.#pieces = [];
    this.#length = 0;
    if (pieces.length === 1) return pieces[0] as Uint8Array;
    const all = new Uint8Array(length);
    let offset = 0;
    for (const piece of pieces) {
      all.set(piece, offset);
      offset += piece.length;
    }
    return all;
  }

  #endBuffer(): void {
    if (this.#buffer !== undefined) this.#pieces.push(this.#buffer.subarray(0, this.#used));
    this.#buffer = undefined;
    this.#used = 0;
  }
}
