import type { UpdateState } from "./crc32c-vectors.ts";

// CRC-32C (Castagnoli, reflected polynomial 0x82f63b78). Processes 16 bytes per step with 16 tables.
const TABLES = 16;
/** Table k starts at k * 256. It contains the effect of a byte that is followed by k more bytes. */
const TABLE: Int32Array = makeTable();

function makeTable(): Int32Array {
  const table = new Int32Array(TABLES * 256);
  for (let n = 0; n < 256; n++) {
    let c = n;
    for (let k = 0; k < 8; k++) c = c & 1 ? (c >>> 1) ^ 0x82f63b78 : c >>> 1;
    table[n] = c;
  }
  for (let i = 256; i < table.length; i++) {
    const c = table[i - 256] as number;
    table[i] = (table[c & 255] as number) ^ (c >>> 8);
  }
  return table;
}

/** Big-endian platforms, which are rare, do not use words. */
const LITTLE_ENDIAN: boolean = new Uint8Array(Uint32Array.of(1).buffer)[0] === 1;
/** For shorter messages, creating a view of words costs more than it saves. */
const WORDS_FROM_BYTES = 256;
/** For shorter messages, copying them to the memory of WebAssembly costs more than it saves. */
const VECTORS_FROM_BYTES = 32;
/** A shorter message gains little from WebAssembly, so it counts as one byte towards `LOADING_AFTER_BYTES`. */
const LOADING_FROM_BYTES = 256;
/** A program loads WebAssembly once its messages add up to this size. */
const LOADING_AFTER_BYTES = 16 * 1024;
/** Copying this many bytes before a message costs less than creating a view without them. */
const SKIPPED_BYTES_MAX = 1024;

/** Processes eight bytes per step, without a view of words. */
function updateBytes(state: number, bytes: Uint8Array, start: number, end: number): number {
  const t = TABLE;
  let c = state;
  let i = start;
  for (; i + 8 <= end; i += 8) {
    c =
      (t[1792 + ((c ^ (bytes[i] as number)) & 255)] as number) ^
      (t[1536 + (((c >>> 8) ^ (bytes[i + 1] as number)) & 255)] as number) ^
      (t[1280 + (((c >>> 16) ^ (bytes[i + 2] as number)) & 255)] as number) ^
      (t[1024 + ((c >>> 24) ^ (bytes[i + 3] as number))] as number) ^
      (t[768 + (bytes[i + 4] as number)] as number) ^
      (t[512 + (bytes[i + 5] as number)] as number) ^
      (t[256 + (bytes[i + 6] as number)] as number) ^
      (t[bytes[i + 7] as number] as number);
  }
  for (; i < end; i++) c = (TABLE[(c ^ (bytes[i] as number)) & 255] as number) ^ (c >>> 8);
  return c;
}

function updateWords(state: number, words: Int32Array): number {
  const t = TABLE;
  let s = state;
  for (let i = 0; i < words.length; i += 4) {
    const a = s ^ (words[i] as number);
    const b = words[i + 1] as number;
    const c = words[i + 2] as number;
    const d = words[i + 3] as number;
    s =
      (t[3840 + (a & 255)] as number) ^
      (t[3584 + ((a >>> 8) & 255)] as number) ^
      (t[3328 + ((a >>> 16) & 255)] as number) ^
      (t[3072 + (a >>> 24)] as number) ^
      (t[2816 + (b & 255)] as number) ^
      (t[2560 + ((b >>> 8) & 255)] as number) ^
      (t[2304 + ((b >>> 16) & 255)] as number) ^
      (t[2048 + (b >>> 24)] as number) ^
      (t[1792 + (c & 255)] as number) ^
      (t[1536 + ((c >>> 8) & 255)] as number) ^
      (t[1280 + ((c >>> 16) & 255)] as number) ^
      (t[1024 + (c >>> 24)] as number) ^
      (t[768 + (d & 255)] as number) ^
      (t[512 + ((d >>> 8) & 255)] as number) ^
      (t[256 + ((d >>> 16) & 255)] as number) ^
      (t[d >>> 24] as number);
  }
  return s;
}

function updateTable(crc: number, bytes: Uint8Array, start: number, end: number): number {
  if (!LITTLE_ENDIAN || end - start < WORDS_FROM_BYTES) return ~updateBytes(~crc, bytes, start, end) >>> 0;
  const first = start + (-(bytes.byteOffset + start) & 3);
  const words = new Int32Array(bytes.buffer, bytes.byteOffset + first, ((end - first) >>> 4) * 4);
  const state = updateWords(updateBytes(~crc, bytes, start, first), words);
  return ~updateBytes(state, bytes, first + words.byteLength, end) >>> 0;
}

/** Maximum number of bytes in one call of `UpdateState`. Its memory in `crc32c-vectors.ts` has one more page. */
export const VECTORS_BYTES_MAX: number = 5 * 65536;

/** Set once the code for vectors is loaded, if the platform supports them. All calls share its memory. */
let vectors: UpdateState | undefined;
let bytesUntilLoading: number = LOADING_AFTER_BYTES;
let loading: Promise<void> | undefined;

/**
 * Loads the code for vectors, so that web pages do not need it to start. Until then, the tables are used. Resolves in any
 * case.
 */
export function loadVectors(): Promise<void> {
  loading ??= import("./crc32c-vectors.ts").then(
    ({ createVectors }) => {
      vectors = createVectors(TABLE);
    },
    () => undefined,
  );
  return loading;
}

function updateVectors(update: UpdateState, crc: number, bytes: Uint8Array, start: number, end: number): number {
  if (end === bytes.length && start <= SKIPPED_BYTES_MAX && end <= VECTORS_BYTES_MAX) {
    return ~update(bytes, start, ~crc) >>> 0;
  }
  let state = ~crc;
  let from = start;
  for (; end - from > VECTORS_BYTES_MAX; from += VECTORS_BYTES_MAX) {
    state = update(bytes.subarray(from, from + VECTORS_BYTES_MAX), 0, state);
  }
  // The last part can be too short for vectors.
  if (end - from < VECTORS_FROM_BYTES) return updateTable(~state, bytes, from, end);
  return ~update(bytes.subarray(from, end), 0, state) >>> 0;
}

/**
 * Returns the CRC-32C of `bytes[start, end)` as an unsigned number.
 * @param crc The checksum of the preceding bytes, to continue it. Default: 0.
 */
export function crc32c(bytes: Uint8Array, start = 0, end: number = bytes.length, crc = 0): number {
  if (end - start < VECTORS_FROM_BYTES) return updateTable(crc, bytes, start, end);
  if (vectors !== undefined) return updateVectors(vectors, crc, bytes, start, end);
  bytesUntilLoading -= end - start >= LOADING_FROM_BYTES ? end - start : 1;
  if (bytesUntilLoading <= 0) void loadVectors();
  return updateTable(crc, bytes, start, end);
}
