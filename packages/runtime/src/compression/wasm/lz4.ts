// LZ4's block format in WebAssembly. `lz4-block.ts` has the same in JavaScript.
import { lz4Compress, lz4Decompress } from "../lz4-block.ts";
import { type BlockCodec, blockCodecs } from "./block-codec.ts";
import {
  and,
  type Code,
  code,
  decrease,
  doWhile,
  increase,
  isAtMost,
  isBelow,
  isEqual,
  load16,
  min,
  or,
  set,
  shiftLeft,
  shiftRight,
  store16,
  subtract,
  type Value,
  type Variable,
  when,
  whileTrue,
} from "./expressions.ts";
import {
  compressing,
  copyLiterals,
  decompressing,
  FROM,
  INPUT_END,
  LENGTH,
  LITERALS,
  MIN_MATCH,
  OFFSET,
  REST,
  readByte,
  readLiterals,
  readMatch,
  TO,
  TOKEN,
  writeByte,
} from "./matches.ts";

/** A token has four bits for each of its two lengths. After this value, more bytes add to the length. */
const LONG = 15;

function writeLongLength(length: Variable): Code {
  return when(isAtMost(LONG, length), [
    set(REST, subtract(length, LONG)),
    whileTrue(isAtMost(255, REST), [writeByte(255), decrease(REST, 255)]),
    writeByte(REST),
  ]);
}

function readLongLength(length: Variable): Code {
  // A truncated length stops one byte after the input, which makes the block invalid.
  const continues = and(isEqual(REST, 255), isAtMost(FROM, INPUT_END));
  return when(isEqual(length, LONG), [doWhile([readByte(REST), increase(length, REST)], continues)]);
}

function writeLiterals(matchBits: Value): Code {
  return code(writeByte(or(shiftLeft(min(LITERALS, LONG), 4), matchBits)), writeLongLength(LITERALS), copyLiterals());
}

function compress(): Code {
  const sequence = code(
    decrease(LENGTH, MIN_MATCH),
    writeLiterals(min(LENGTH, LONG)),
    store16(TO, OFFSET),
    increase(TO, 2),
    writeLongLength(LENGTH),
  );
  return compressing({ header: [], sequence, lastLiterals: writeLiterals(0) });
}

function decompress(): Code {
  const match = [
    set(OFFSET, load16(FROM)),
    increase(FROM, 2),
    set(LENGTH, and(TOKEN, LONG)),
    readLongLength(LENGTH),
    increase(LENGTH, MIN_MATCH),
    readMatch(),
  ];
  const sequence = code(
    readByte(TOKEN),
    set(LITERALS, shiftRight(TOKEN, 4)),
    readLongLength(LITERALS),
    readLiterals(),
    when(isBelow(FROM, INPUT_END), match),
  );
  return decompressing([], sequence);
}

/** Creates a codec for LZ4 that uses WebAssembly where it can. */
export const fastLz4: () => BlockCodec = blockCodecs({
  name: "LZ4",
  assemble: () => ({ compress: compress(), decompress: decompress() }),
  fallback: { compress: lz4Compress, decompress: lz4Decompress },
});
