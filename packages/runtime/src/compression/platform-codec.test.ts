// Node and the web have separate implementations of each type, so each judges the other.
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { createSeededRandom } from "../memory/seeded-random.ts";
import { createNodeCodec } from "../node/node-codec.ts";
import { createWebCodec } from "../web/web-codec.ts";

const [node, web] = [createNodeCodec(), createWebCodec()];

/** A length in a format can be 1 or 4 less than the number of bytes. */
const around = (...steps: number[]): number[] => steps.flatMap((step) => [-1, 0, 1, 2, 3, 4, 5].map((n) => step + n));
/** LZ4 needs another byte at 15 and after each 255. Snappy changes its form at 12, 60, 64, 128 and 256. */
const LENGTHS = around(1, 8, 15, 59, 64, 128, 255, 15 + 255, 15 + 510);
const OFFSETS = [1, 2, 7, 15, 16, 17, 255, 256, 257, 2047, 2048, 2049];

async function expectExchange(type, input: Uint8Array): Promise<void> {
  for (const [writer, reader] of [
    [node, web],
    [web, node],
  ]) {
    const output = await reader.decompress(type, await writer.compress(type, input), input.length);
    expect(Buffer.compare(output, input), `${input.length} bytes from ${writer === node ? "Node" : "the web"}`).toBe(0);
  }
}

/** Returns random bytes that alternate with repetitions of exactly the given lengths. */
function inputOf(
  seed: number,
  sequences: [literals: number, offset: number, match: number][],
  last: number,
): Uint8Array {
  const bytes = createSeededRandom(seed).bytes(sequences.reduce((sum, [a, , b]) => sum + a + b, last));
  let at = 0;
  for (const [literals, wanted, match] of sequences) {
    at += literals;
    const offset = Math.min(at, wanted);
    if (offset === 0) continue;
    for (const end = at + match; at < end; at++) bytes[at] = bytes[at - offset];
    if (bytes[at] === bytes[at - offset]) bytes[at] ^= 1;
  }
  return bytes;
}

const lengths = fc.shuffledSubarray(LENGTHS, { minLength: LENGTHS.length });
const offsets = fc.array(fc.constantFrom(...OFFSETS), { minLength: LENGTHS.length, maxLength: LENGTHS.length });

it.each([...node.compressions])("exchanges %s data with literals and matches around each step", async (type) => {
  const property = fc.property(fc.nat(), lengths, offsets, lengths, async (seed, literals, offsets, matches) => {
    const sequences = literals.map((length, i) => [length, offsets[i], matches[i]]);
    await expectExchange(type, inputOf(seed, sequences, literals[0]));
  });
  await fc.assert(property, { seed: 1, numRuns: /LZ4|SNAPPY/.test(type) ? 12 : 2 });
});

it.each([...node.compressions])("exchanges %s data of each size at which its header changes", async (type) => {
  const isBlock = /LZ4|SNAPPY/.test(type);
  for (const size of isBlock ? [...LENGTHS, ...around(16_384, 65_535)] : [0, 1, 255, 256, 65_791, 65_792]) {
    await expectExchange(type, inputOf(size, [], size));
    await expectExchange(type, new Uint8Array(size));
  }
});

it.each(["LZ4", "SNAPPY"])("exchanges %s data with matches around the largest offset", async (type) => {
  for (const offset of [65_534, 65_535, 65_536, 65_537]) {
    // A run between the two copies leaves the first one in the compressor's table.
    const sequences = [
      [50, 1, offset - 60],
      [10, offset, 40],
    ];
    await expectExchange(type, inputOf(offset, sequences, 20));
  }
});
