// What LZ4 and Snappy share in WebAssembly. Both write their input as literals and as matches, which repeat earlier bytes.
import { PAGE_BYTES } from "@pulsewire/protocol/wasm-code";
import {
  add,
  and,
  type Code,
  clear,
  code,
  copyVector,
  decrease,
  differingBytes,
  doWhile,
  increase,
  isAtMost,
  isBelow,
  isEqual,
  load8,
  load16,
  load32,
  min,
  multiply,
  or,
  returns,
  set,
  shiftLeft,
  shiftRight,
  store8,
  store16,
  subtract,
  trailingZeros,
  type Value,
  type Variable,
  VECTOR_BYTES,
  variable,
  when,
  whileTrue,
} from "./expressions.ts";

/** Maximum size of an input and of its uncompressed form. It is above Pulsar's default limit for a message. */
export const BYTES_MAX: number = 96 * PAGE_BYTES;

// The memory contains the hash table, the input and the output. Copies move whole vectors, so they read and write a few
// bytes beyond their end. The output has room for Snappy's worst case. Pages take no memory until they are used.
export const INPUT: number = PAGE_BYTES;
export const OUTPUT: number = INPUT + BYTES_MAX + PAGE_BYTES;
export const PAGES: number = (OUTPUT + BYTES_MAX * 1.25) / PAGE_BYTES;

// The parameters of `compress(inputBytes)` and `decompress(inputBytes, outputBytes)`.
export const INPUT_BYTES: Variable = variable(0);
export const OUTPUT_BYTES: Variable = variable(1);

/** The addresses of the next byte to read and to write. */
export const FROM: Variable = variable(2);
export const TO: Variable = variable(3);
export const INPUT_END: Variable = variable(4);
const OUTPUT_END = variable(5);
/** The length of a match, and its distance from the bytes that it repeats. */
export const LENGTH: Variable = variable(6);
export const OFFSET: Variable = variable(7);
/** The number of literals before a match. */
export const LITERALS: Variable = variable(8);
/** Free for the format to use. */
export const TOKEN: Variable = variable(9);
export const REST: Variable = variable(10);
/** The address at which the compressor looks for a match. */
const AT = variable(11);
const SLOT = variable(12);
const HASH_SHIFT = variable(13);
const DIFFERING = variable(14);
const DONE = variable(15);
/** The number of variables after the two parameters. */
export const VARIABLES: number = DONE.index - OUTPUT_BYTES.index;

export const MIN_MATCH = 4;
/** LZ4 requires that the last match starts 12 bytes before the end of a block, and that the last 5 bytes are literals. */
const MATCH_MARGIN = 12;
const LAST_LITERALS = 5;

export const writeByte = (value: Value): Code => code(store8(TO, value), increase(TO, 1));
export const readByte = (target: Variable): Code => code(set(target, load8(FROM)), increase(FROM, 1));

/** Copies at least `bytes` bytes to the output, in vectors. */
function copyVectors(from: Value, bytes: Variable): Code {
  return code(
    copyVector(TO, from),
    set(DONE, VECTOR_BYTES),
    whileTrue(isBelow(DONE, bytes), [copyVector(add(TO, DONE), add(from, DONE)), increase(DONE, VECTOR_BYTES)]),
  );
}

export function copyLiterals(): Code {
  return code(copyVectors(FROM, LITERALS), increase(FROM, LITERALS), increase(TO, LITERALS));
}

/**
 * Clears the hash table, so that the result depends only on the input. A small input gets a small table. An entry has the
 * low 16 bits of the last address with that hash, which is enough for the largest offset.
 */
function clearTable(): Code {
  return code(
    set(HASH_SHIFT, 32 - 13),
    when(isAtMost(INPUT_BYTES, 2048), [set(HASH_SHIFT, 32 - 11)]),
    clear(0, shiftLeft(2, subtract(32, HASH_SHIFT))),
  );
}

/** Returns the address of the table's entry for five bytes. They find longer matches than four. */
function slotOf(address: Value): Code {
  const hash = add(multiply(load32(address), 0x9e3779b1 | 0), multiply(load32(add(address, 1)), 0x85ebca6b | 0));
  return shiftLeft(shiftRight(hash, HASH_SHIFT), 1);
}

/** Sets `LENGTH` for the match at `AT`, and extends the match backwards over the literals. */
function measureMatch(): Code {
  const room = subtract(subtract(INPUT_END, LAST_LITERALS), AT);
  const next = add(AT, LENGTH);
  const before = subtract(AT, 1);
  const hasByteBefore = and(isBelow(FROM, AT), isBelow(INPUT, subtract(AT, OFFSET)));
  return code(
    set(LENGTH, MIN_MATCH),
    doWhile(
      [
        set(DIFFERING, differingBytes(next, subtract(next, OFFSET))),
        increase(LENGTH, trailingZeros(or(DIFFERING, 1 << VECTOR_BYTES))),
      ],
      and(isEqual(DIFFERING, 0), isBelow(LENGTH, room)),
    ),
    set(LENGTH, min(LENGTH, room)),
    whileTrue(and(hasByteBefore, isEqual(load8(before), load8(subtract(before, OFFSET)))), [
      decrease(AT, 1),
      increase(LENGTH, 1),
    ]),
  );
}

/** How a format writes a block. */
interface Writer {
  readonly header: Code;
  /** Writes `LITERALS` literals and the match after them. May change `LENGTH`. */
  readonly sequence: Code;
  readonly lastLiterals: Code;
}

/** Returns the function `compress`, whose result is the size of the output. */
export function compressing({ header, sequence, lastLiterals }: Writer): Code {
  const useMatch = [
    measureMatch(),
    set(LITERALS, subtract(AT, FROM)),
    increase(AT, LENGTH),
    sequence,
    set(FROM, AT),
    store16(slotOf(subtract(AT, 2)), subtract(AT, 2)),
  ];
  // Skip more bytes the longer no match is found, to process incompressible data faster.
  const skip = increase(AT, add(1, shiftRight(subtract(AT, FROM), 6)));
  return code(
    start(),
    clearTable(),
    header,
    set(AT, INPUT + 1),
    whileTrue(isAtMost(AT, subtract(INPUT_END, MATCH_MARGIN)), [
      set(SLOT, slotOf(AT)),
      // The input starts at a page, so an empty entry also refers to the input.
      set(OFFSET, and(subtract(AT, load16(SLOT)), 0xffff)),
      store16(SLOT, AT),
      when(isEqual(load32(AT), load32(subtract(AT, OFFSET))), [when(OFFSET, useMatch, [skip])], [skip]),
    ]),
    set(LITERALS, subtract(INPUT_END, FROM)),
    lastLiterals,
    subtract(TO, OUTPUT),
  );
}

const start = (): Code => code(set(FROM, INPUT), set(INPUT_END, add(INPUT, INPUT_BYTES)), set(TO, OUTPUT));

export const rejectIf = (condition: Code): Code => when(condition, [returns(0)]);

/** Copies `LITERALS` bytes, if they are within the input and the output. The number must be below 2^31. */
export function readLiterals(): Code {
  return code(
    rejectIf(isBelow(INPUT_END, add(FROM, LITERALS))),
    rejectIf(isBelow(OUTPUT_END, add(TO, LITERALS))),
    copyLiterals(),
  );
}

/** Copies a match, if it is within the output. The memory around the output has bytes of earlier messages. */
export function readMatch(): Code {
  const source = subtract(TO, OFFSET);
  const copyBytes = doWhile(
    [store8(add(TO, DONE), load8(add(source, DONE))), increase(DONE, 1)],
    isBelow(DONE, LENGTH),
  );
  return code(
    // An offset of 0 becomes the largest number.
    rejectIf(isAtMost(subtract(TO, OUTPUT), subtract(OFFSET, 1))),
    rejectIf(isBelow(OUTPUT_END, add(TO, LENGTH))),
    when(isBelow(OFFSET, VECTOR_BYTES), [set(DONE, 0), copyBytes], [copyVectors(source, LENGTH)]),
    increase(TO, LENGTH),
  );
}

/**
 * Returns the function `decompress`, whose result is 1 if the block is valid and fills the output, and 0 otherwise.
 * @param step Reads the next part of the block.
 */
export function decompressing(header: Code, step: Code): Code {
  return code(
    start(),
    set(OUTPUT_END, add(OUTPUT, OUTPUT_BYTES)),
    header,
    whileTrue(isBelow(FROM, INPUT_END), [step]),
    and(isEqual(FROM, INPUT_END), isEqual(TO, OUTPUT_END)),
  );
}
