import type { CursorRecord } from "./cursor-record.ts";

const BUFFER_BYTES = 4096;
/** Maximum number of bytes that UTF-8 needs for one unit of a string. */
const UNIT_BYTES_MAX = 3;

/** Encodes the states of cursors as JSON. Small states share a buffer, because allocating one costs more than filling it. */
export class RecordEncoder {
  readonly #utf8 = new TextEncoder();
  #free = new Uint8Array(0);

  encode(record: CursorRecord): Uint8Array {
    const text = JSON.stringify(record);
    const bytesMax = text.length * UNIT_BYTES_MAX;
    if (bytesMax > BUFFER_BYTES / 4) return this.#utf8.encode(text);
    const free = bytesMax > this.#free.length ? new Uint8Array(BUFFER_BYTES) : this.#free;
    const { written } = this.#utf8.encodeInto(text, free);
    this.#free = free.subarray(written);
    return free.subarray(0, written);
  }
}
