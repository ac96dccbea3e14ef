// Computes CRC-32C with WebAssembly, 16 bytes at a time.
//
// The polynomial of CRC-32C divides x^266 + x^143 + x^121 + x^88 + x^71 + 1, also with x^8 in place of x. Therefore the
// first byte of a message can be removed if it is XORed into the bytes 123, 145, 178, 195 and 266 positions after it. This
// needs no tables. Only the last 272 bytes use them.
import {
  ADD,
  AND,
  get,
  IS_BELOW,
  instantiate,
  load,
  loadVector,
  number,
  PAGE_BYTES,
  repeat,
  SHIFT_LEFT,
  SHIFT_RIGHT,
  SUBTRACT,
  set,
  store,
  storeVector,
  tee,
  when,
  XOR,
  XOR_VECTOR,
  ZERO_VECTOR,
} from "./wasm-code.ts";

const DISTANCES = [123, 145, 178, 195, 266] as const;
const STEP_BYTES = 16;
/** Number of bytes that remain: the largest distance, rounded up to whole steps. */
const REST_BYTES = 272;
const TABLE_BYTES = 1024;

// The memory contains the tables, zeros, the message, and a copy of its rest. The message always ends at the same address.
const PAGES = 6;
const END = PAGES * PAGE_BYTES - REST_BYTES;

// The parameters and variables of the function.
const ADDRESS = 0;
const STATE = 1;
const STOP = 2;
const BEFORE = 3;
const WORDS = [4, 5, 6, 7] as const;
const VARIABLES = 6;

/** Moves to the next step. Its result is true if the address is then below `STOP`. */
const NEXT = [...get(ADDRESS), ...number(STEP_BYTES), ...ADD, ...tee(ADDRESS), ...get(STOP), ...IS_BELOW];

/** XORs the bytes at all distances before the address into the vector on the stack. */
const XOR_EARLIER = DISTANCES.flatMap((distance) => [
  ...get(BEFORE),
  ...loadVector(REST_BYTES - distance),
  ...XOR_VECTOR,
]);
const SET_BEFORE = [...get(ADDRESS), ...number(REST_BYTES), ...SUBTRACT, ...set(BEFORE)];

/** Removes one step of the message. Later steps read what remains of it at its place. */
const REMOVE = [
  ...SET_BEFORE,
  ...[...get(ADDRESS), ...get(ADDRESS), ...loadVector(0), ...XOR_EARLIER, ...storeVector(0)],
];

/** Copies a step of the rest to the end of the memory, and replaces it by zeros, because it is not removed. */
const COPY_REST = [
  ...[...get(ADDRESS), ...get(ADDRESS), ...loadVector(0), ...storeVector(REST_BYTES)],
  ...[...get(ADDRESS), ...ZERO_VECTOR, ...storeVector(0)],
];
const COMPLETE_REST = [
  ...SET_BEFORE,
  ...[...get(ADDRESS), ...get(ADDRESS), ...loadVector(REST_BYTES), ...XOR_EARLIER, ...storeVector(REST_BYTES)],
];

const ZEROS_BEFORE = Array.from({ length: REST_BYTES / STEP_BYTES }, (_, i) => [
  ...[...get(BEFORE), ...ZERO_VECTOR, ...storeVector(i * STEP_BYTES)],
]).flat();
const TO_REST = [...number(END - REST_BYTES), ...set(ADDRESS), ...number(END), ...set(STOP)];

/** Reduces the message to its rest, which is then at the end of the memory. */
const SHORTEN = [
  ...[...number(END - REST_BYTES), ...set(STOP), ...SET_BEFORE, ...ZEROS_BEFORE],
  ...[...repeat(REMOVE, NEXT), ...TO_REST, ...repeat(COPY_REST, NEXT), ...TO_REST, ...repeat(COMPLETE_REST, NEXT)],
  ...[...number(END + REST_BYTES), ...set(STOP)],
];

/** Pushes the effect of one byte of a step: the entry of a table. Entries have four bytes. */
function lookUp(index: number): readonly number[] {
  const [word, byte] = [get(WORDS[index >> 2] as number), index & 3];
  const entry = [
    [...word, ...number(255), ...AND, ...number(2), ...SHIFT_LEFT],
    [...word, ...number(6), ...SHIFT_RIGHT, ...number(1020), ...AND],
    [...word, ...number(14), ...SHIFT_RIGHT, ...number(1020), ...AND],
    [...word, ...number(24), ...SHIFT_RIGHT, ...number(2), ...SHIFT_LEFT],
  ][byte] as readonly number[];
  return [...entry, ...load((STEP_BYTES - 1 - index) * TABLE_BYTES), ...(index === 0 ? [] : XOR)];
}

const USE_TABLES = [
  ...WORDS.flatMap((word, i) => [
    ...[...get(ADDRESS), ...load(4 * i), ...(i === 0 ? [...get(STATE), ...XOR] : []), ...set(word)],
  ]),
  ...[...Array.from({ length: STEP_BYTES }, (_, index) => lookUp(index)).flat(), ...set(STATE)],
];

/** The function `update(address, state)`. Returns the state after the message from `address` to `END`. */
const UPDATE = [
  // XOR the state into the first bytes. Fill the first step with zeros, which do not change an empty state.
  ...[...get(ADDRESS), ...get(ADDRESS), ...load(0), ...get(STATE), ...XOR, ...store(0)],
  ...[...get(ADDRESS), ...number(STEP_BYTES), ...SUBTRACT, ...ZERO_VECTOR, ...storeVector(0)],
  ...[...get(ADDRESS), ...number(-STEP_BYTES), ...AND, ...set(ADDRESS), ...number(0), ...set(STATE)],
  ...[...number(END), ...set(STOP)],
  ...when([...get(ADDRESS), ...number(END - REST_BYTES), ...IS_BELOW], SHORTEN),
  ...repeat(USE_TABLES, NEXT),
  ...get(STATE),
];

/**
 * Returns the internal state of the checksum after the bytes from `start` to the end. It needs at least four of them.
 * The whole array must fit into `VECTORS_BYTES_MAX`.
 */
export type UpdateState = (bytes: Uint8Array, start: number, state: number) => number;

/**
 * Returns `undefined` if the platform does not support WebAssembly with vectors.
 * @param tables 16 tables of 256 numbers. Table k contains the effect of a byte that is followed by k more bytes.
 */
export function createVectors(tables: Int32Array): UpdateState | undefined {
  const instance = instantiate({ pages: PAGES, variables: VARIABLES, functions: { update: UPDATE } });
  if (instance === undefined) return undefined;
  new Int32Array(instance.memory.buffer).set(tables);
  const memory = new Uint8Array(instance.memory.buffer);
  return (bytes, start, state) => {
    const address = END - bytes.length;
    memory.set(bytes, address);
    return instance.update(address + start, state);
  };
}
