// Snappy's raw block format in WebAssembly. `snappy-block.ts` has the same in JavaScript.
import { snappyCompress, snappyDecompress } from "../snappy-block.ts";
import { type BlockCodec, blockCodecs } from "./block-codec.ts";
import {
  add,
  and,
  type Code,
  code,
  decrease,
  doWhile,
  increase,
  isAtMost,
  isBelow,
  isEqual,
  load8,
  load16,
  load32,
  or,
  set,
  shiftLeft,
  shiftRight,
  store16,
  store32,
  subtract,
  type Value,
  when,
  whileTrue,
} from "./expressions.ts";
import {
  BYTES_MAX,
  compressing,
  copyLiterals,
  decompressing,
  FROM,
  INPUT_BYTES,
  LENGTH,
  LITERALS,
  MIN_MATCH,
  OFFSET,
  OUTPUT_BYTES,
  REST,
  readByte,
  readLiterals,
  readMatch,
  rejectIf,
  TO,
  TOKEN,
  writeByte,
} from "./matches.ts";

// The kinds of elements, in the two low bits of their first byte.
const LITERAL = 0;
const NEAR_COPY = 1;
const COPY = 2;

const COPY_MAX = 64;
/** From this value on, the first byte of a literal tells how many bytes its length has. */
const LONG = 60;

const tag = (kind: number, value: Value): Code => or(kind, shiftLeft(value, 2));

function writeSize(): Code {
  return code(
    set(REST, INPUT_BYTES),
    whileTrue(isAtMost(128, REST), [writeByte(or(REST, 128)), set(REST, shiftRight(REST, 7))]),
    writeByte(REST),
  );
}

function writeLiterals(): Code {
  const long = [
    set(TOKEN, add(isBelow(0xff, REST), isBelow(0xffff, REST))),
    writeByte(tag(LITERAL, add(LONG, TOKEN))),
    store32(TO, REST),
    increase(TO, add(TOKEN, 1)),
  ];
  return when(LITERALS, [
    set(REST, subtract(LITERALS, 1)),
    when(isBelow(REST, LONG), [writeByte(tag(LITERAL, REST))], long),
    copyLiterals(),
  ]);
}

function writeMatch(): Code {
  const copy = (length: Value): Code =>
    code(writeByte(tag(COPY, subtract(length, 1))), store16(TO, OFFSET), increase(TO, 2));
  const nearBits = or(subtract(LENGTH, MIN_MATCH), shiftLeft(shiftRight(OFFSET, 8), 3));
  const isNear = and(isBelow(subtract(LENGTH, MIN_MATCH), 8), isBelow(OFFSET, 2048));
  return code(
    whileTrue(isBelow(COPY_MAX, LENGTH), [copy(COPY_MAX), decrease(LENGTH, COPY_MAX)]),
    when(isNear, [writeByte(tag(NEAR_COPY, nearBits)), writeByte(OFFSET)], [copy(LENGTH)]),
  );
}

function compress(): Code {
  const sequence = code(writeLiterals(), writeMatch());
  return compressing({ header: writeSize(), sequence, lastLiterals: writeLiterals() });
}

/** Rejects the block unless it starts with the size of the output, in at most five groups of seven bits. */
function checkSize(): Code {
  const bits = LENGTH;
  return code(
    set(REST, OUTPUT_BYTES),
    doWhile(
      [
        readByte(TOKEN),
        rejectIf(or(isEqual(bits, 35), and(subtract(TOKEN, REST), 127))),
        set(REST, shiftRight(REST, 7)),
        increase(bits, 7),
      ],
      isAtMost(128, TOKEN),
    ),
    rejectIf(REST),
  );
}

function decompress(): Code {
  const kind = and(TOKEN, 3);
  const value = shiftRight(TOKEN, 2);
  const longLiteral = [
    set(REST, subtract(value, LONG - 1)),
    set(LITERALS, and(load32(FROM), shiftRight(-1, subtract(32, shiftLeft(REST, 3))))),
    increase(FROM, REST),
    rejectIf(isBelow(BYTES_MAX, LITERALS)),
  ];
  const literal = [
    set(LITERALS, value),
    when(isAtMost(LONG, LITERALS), longLiteral),
    increase(LITERALS, 1),
    readLiterals(),
  ];
  const nearCopy = [
    set(LENGTH, add(and(value, 7), MIN_MATCH)),
    set(OFFSET, or(shiftLeft(shiftRight(value, 3), 8), load8(FROM))),
    increase(FROM, 1),
  ];
  const otherCopy = [
    set(LENGTH, add(value, 1)),
    when(
      isEqual(kind, COPY),
      [set(OFFSET, load16(FROM)), increase(FROM, 2)],
      [set(OFFSET, load32(FROM)), increase(FROM, 4)],
    ),
  ];
  const copy = [when(isEqual(kind, NEAR_COPY), nearCopy, otherCopy), readMatch()];
  return decompressing(checkSize(), code(readByte(TOKEN), when(isEqual(kind, LITERAL), literal, copy)));
}

/** Creates a codec for Snappy that uses WebAssembly where it can. */
export const fastSnappy: () => BlockCodec = blockCodecs({
  name: "Snappy",
  assemble: () => ({ compress: compress(), decompress: decompress() }),
  fallback: { compress: snappyCompress, decompress: snappyDecompress },
});
