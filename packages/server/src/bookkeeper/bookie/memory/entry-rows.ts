import type { LedgerEntry } from "../../wire/ledger-entry.ts";

const LEDGER_ID = 0;
const ENTRY_ID = 1;
const LAC = 2;
const LENGTH_BYTES = 3;
const CRC = 4;
const PAYLOAD_OFFSET = 5;
const PAYLOAD_BYTES = 6;
const COLUMNS = 7;
/** The memory of a row, used or not: its numbers, and the reference to its buffer. */
export const ROW_BYTES: number = 8 * (COLUMNS + 1);

/**
 * Keeps entries as rows of numbers, without copying their payloads. As objects, millions of entries would keep the garbage
 * collector busy.
 */
export class EntryRows {
  readonly #numbers: Float64Array;
  readonly #buffers: (ArrayBufferLike | undefined)[];

  constructor(rows: number) {
    this.#numbers = new Float64Array(rows * COLUMNS);
    this.#buffers = new Array(rows).fill(undefined);
  }

  set(row: number, entry: LedgerEntry): void {
    const numbers = this.#numbers;
    const at = row * COLUMNS;
    numbers[at + LEDGER_ID] = entry.ledgerId;
    numbers[at + ENTRY_ID] = entry.entryId;
    numbers[at + LAC] = entry.lac;
    numbers[at + LENGTH_BYTES] = entry.lengthBytes;
    numbers[at + CRC] = entry.crc32c;
    numbers[at + PAYLOAD_OFFSET] = entry.payload.byteOffset;
    numbers[at + PAYLOAD_BYTES] = entry.payload.length;
    this.#buffers[row] = entry.payload.buffer;
  }

  /** Returns whether a row has this entry, with its payload in the same memory. */
  holds(row: number, entry: LedgerEntry): boolean {
    const numbers = this.#numbers;
    const at = row * COLUMNS;
    return (
      numbers[at + LEDGER_ID] === entry.ledgerId &&
      numbers[at + ENTRY_ID] === entry.entryId &&
      numbers[at + LAC] === entry.lac &&
      numbers[at + LENGTH_BYTES] === entry.lengthBytes &&
      numbers[at + CRC] === entry.crc32c &&
      numbers[at + PAYLOAD_OFFSET] === entry.payload.byteOffset &&
      numbers[at + PAYLOAD_BYTES] === entry.payload.length &&
      this.#buffers[row] === entry.payload.buffer
    );
  }

  get(row: number): LedgerEntry | undefined {
    const buffer = this.#buffers[row];
    if (buffer === undefined) return undefined;
    // `Math.trunc` lets V8 store a small integer instead of a heap number.
    const read = (column: number): number => Math.trunc(this.#numbers[row * COLUMNS + column] as number);
    return {
      ledgerId: read(LEDGER_ID),
      entryId: read(ENTRY_ID),
      lac: read(LAC),
      lengthBytes: read(LENGTH_BYTES),
      crc32c: read(CRC),
      payload: new Uint8Array(buffer, read(PAYLOAD_OFFSET), read(PAYLOAD_BYTES)),
    };
  }

  delete(row: number): void {
    this.#buffers[row] = undefined;
  }
}
