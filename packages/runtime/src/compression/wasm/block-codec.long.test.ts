import { afterEach, describe, expect, it, vi } from "vitest";
import { createSeededRandom } from "../../memory/seeded-random.ts";
import type { Random } from "../../random.ts";
import { lz4Compress, lz4Decompress } from "../lz4-block.ts";
import { snappyCompress, snappyDecompress } from "../snappy-block.ts";
import type { BlockCodec } from "./block-codec.ts";
import { fastLz4 } from "./lz4.ts";
import { BYTES_MAX } from "./matches.ts";
import { fastSnappy } from "./snappy.ts";

const orders = [0, 1, 2, 3].map((n) => JSON.stringify({ id: n * 37, note: "ring twice", paid: true }));
const SAMPLE = new TextEncoder().encode(orders.join("") + "-".repeat(300));

/** Each `reference` is the sample, compressed by the Python package `lz4` or `python-snappy`. */
const formats = [
  {
    name: "LZ4",
    create: fastLz4,
    plain: { compress: lz4Compress, decompress: lz4Decompress },
    reference: "8hl7ImlkIjowLCJub3RlIjoicmluZyB0d2ljZSIsInBhaWQiOnRydWV9KAAvMzcpABQvNzQpABQ/MTExKgAOHy0BAP8UUC0tLS0t",
  },
  {
    name: "Snappy",
    create: fastSnappy,
    plain: { compress: snappyCompress, decompress: snappyDecompress },
    reference:
      "0AN4eyJpZCI6MCwibm90ZSI6InJpbmcgdHdpY2UiLCJwYQEdEHRydWV9CSgEMzeaKQAENzSaKQAIMTExgioAAC3+AQD+AQD+AQD+AQCqAQA=",
  },
];

/** Returns random bytes mixed with short and long repetitions, some from the largest offsets. */
function mixed(random: Random, length: number): Uint8Array {
  const bytes = random.bytes(length);
  const upTo = (): number => 1 + random.integer([20, 20, 300, 3000][random.integer(4)] as number);
  for (let at = upTo(); at < length; at += random.integer(2) * upTo()) {
    const offset = Math.min(at, random.integer(8) === 0 ? 65_530 + random.integer(10) : upTo());
    for (const end = Math.min(length, at + upTo()); at < end; at++) bytes[at] = bytes[at - offset] as number;
  }
  return bytes;
}

const isSame = (a: Uint8Array, b: Uint8Array): boolean => Buffer.compare(a, b) === 0;

function outcome(codec: BlockCodec, block: Uint8Array, size: number): string {
  try {
    return Buffer.from(codec.decompress(block, size)).toString("hex");
  } catch (error) {
    return String(error);
  }
}

describe.each(formats)("$name in WebAssembly", ({ name, create, plain, reference }) => {
  const codec = create();

  it("decompresses a block of another implementation, and compresses about as well", () => {
    const block = Uint8Array.fromBase64(reference);
    expect(codec.decompress(block, SAMPLE.length)).toEqual(SAMPLE);
    expect(codec.compress(SAMPLE).length).toBeLessThan(block.length * 1.1);
  });

  it("exchanges blocks of all sizes with the JavaScript code", () => {
    const random = createSeededRandom(1);
    for (const size of [...Array(300).keys(), 2048, 2049, 4096, 4097, 65_535, 65_536, 65_537, 140_000]) {
      for (const input of [mixed(random, size), random.bytes(size), new Uint8Array(size)]) {
        expect(isSame(plain.decompress(codec.compress(input), size), input), `compress ${size}`).toBe(true);
        expect(isSame(codec.decompress(plain.compress(input), size), input), `decompress ${size}`).toBe(true);
      }
    }
  });

  it.each([BYTES_MAX, BYTES_MAX + 1])("restores %i bytes", (size) => {
    const input = new Uint8Array(size).fill(7);
    input.set(mixed(createSeededRandom(2), 10_000), size - 10_000);
    expect(isSame(codec.decompress(codec.compress(input), size), input)).toBe(true);
  });

  it("treats damaged blocks like the JavaScript code, which has no memory of earlier messages", () => {
    const random = createSeededRandom(3);
    let rejected = 0;
    for (let round = 0; round < 1000; round++) {
      const input = mixed(random, 1 + random.integer(round % 2 === 0 ? 60 : 600));
      const block = codec.compress(input).slice();
      const damage = random.integer(4);
      if (damage < 2) block[random.integer(block.length)] = [0, 255, random.integer(256)][random.integer(3)] as number;
      const bytes = damage === 2 ? block.subarray(0, random.integer(block.length)) : block;
      const size = input.length + (damage === 3 ? random.integer(3) - 1 : 0);
      const expected = outcome(plain, bytes, size);
      expect(outcome(codec, bytes, size), `round ${round}`).toBe(expected);
      if (expected === `RangeError: corrupt ${name} block`) rejected++;
    }
    expect(rejected).toBeGreaterThan(400);
  });

  it("returns the same block whatever it has compressed before", () => {
    const random = createSeededRandom(4);
    const input = mixed(random, 20_000);
    const inputs = [input.subarray(0, 700), input.subarray(0, 9000), input.subarray(3), input];
    const blockOf = (bytes: Uint8Array): string => Buffer.from(codec.compress(bytes)).toString("hex");
    const blocks = inputs.map(blockOf);
    expect(inputs.reverse().map(blockOf)).toEqual(blocks.reverse());
  });

  it("never changes an earlier result", () => {
    const random = createSeededRandom(5);
    const inputs = Array.from({ length: 100 }, () => mixed(random, random.integer(6000)));
    const blocks = inputs.map((input) => codec.compress(input));
    const outputs = blocks.map((block, i) => codec.decompress(block, (inputs[i] as Uint8Array).length));
    expect(outputs.map((output, i) => isSame(output, inputs[i] as Uint8Array))).not.toContain(false);
    expect(Math.max(...outputs.map(({ buffer }) => buffer.byteLength))).toBeLessThanOrEqual(16 * 1024);
  });

  it("shares no buffer between codecs, and continues after a result is transferred", () => {
    const block = plain.compress(SAMPLE);
    const buffer = codec.decompress(block, SAMPLE.length).buffer as ArrayBuffer;
    expect(create().decompress(block, SAMPLE.length).buffer).not.toBe(buffer);
    structuredClone(buffer, { transfer: [buffer] });
    expect(codec.decompress(block, SAMPLE.length)).toEqual(SAMPLE);
  });
});

describe("LZ4 in WebAssembly", () => {
  /** Returns where the last match of a block starts and ends in the output. */
  function lastMatch(block: Uint8Array): { start: number; end: number } | undefined {
    let at = 0;
    const length = (bits: number): number => {
      let sum = bits;
      for (let more = bits === 15; more; more = block[at++] === 255) sum += block[at] as number;
      return sum;
    };
    for (let match: ReturnType<typeof lastMatch>; ;) {
      const token = block[at++] as number;
      const literals = length(token >> 4);
      at += literals + 2;
      if (at > block.length) return match;
      const start = (match?.end ?? 0) + literals;
      match = { start, end: start + 4 + length(token & 15) };
    }
  }

  it("starts the last match 12 bytes before the end of a block, and ends with 5 literals", () => {
    const random = createSeededRandom(6);
    const margins = Array.from({ length: 2000 }, (_, round) => {
      const input = random.bytes(round % 100).map((byte) => byte % (1 + (round % 3)));
      const match = lastMatch(fastLz4().compress(input));
      return match === undefined ? [] : [{ start: input.length - match.start, end: input.length - match.end }];
    }).flat();
    expect(Math.min(...margins.map(({ start }) => start))).toBe(12);
    expect(Math.min(...margins.map(({ end }) => end))).toBe(5);
  });

  it.each([
    ["an offset of 0", [0x10, 1, 0, 0, 0x00]],
    ["an offset before the output", [0x10, 1, 2, 0, 0x00]],
    ["half of an offset", [0x10, 1, 1]],
    ["more literals than it contains", [0x50, 1, 2]],
    ["an endless length", [0x1f, 1, 1, 0, ...new Array<number>(70_000).fill(255)]],
  ])("rejects a block with %s", (_, block) => {
    expect(() => fastLz4().decompress(Uint8Array.from(block), 5)).toThrow("corrupt LZ4 block");
  });
});

describe("Snappy in WebAssembly", () => {
  it("reads the longest forms of sizes, lengths and offsets", () => {
    const block = Uint8Array.of(0x85, 0x80, 0x80, 0x80, 0, 63 << 2, 1, 0, 0, 0, 7, 8, 3 | (2 << 2), 2, 0, 0, 0);
    expect([...fastSnappy().decompress(block, 5)]).toEqual([7, 8, 7, 8, 7]);
  });

  it.each([
    ["a size of six bytes", [0x81, 0x80, 0x80, 0x80, 0x80, 0, 0, 7]],
    ["a literal of 2^32 bytes", [1, 63 << 2, 255, 255, 255, 255, 0, 7]],
  ])("rejects a block with %s", (_, block) => {
    expect(() => fastSnappy().decompress(Uint8Array.from(block), 1)).toThrow("corrupt Snappy block");
  });
});

describe("the codecs for blocks", () => {
  afterEach(() => void vi.unstubAllGlobals());

  it.each([
    ["missing", undefined],
    [
      "forbidden",
      {
        Module: vi.fn(
          class {
            constructor() {
              throw new Error("refused to compile");
            }
          },
        ),
      },
    ],
  ])("use JavaScript if WebAssembly is %s", async (_, platform) => {
    vi.resetModules();
    const codec = (await import("./lz4.ts")).fastLz4();
    vi.stubGlobal("WebAssembly", platform);
    expect(codec.compress(SAMPLE)).toEqual(lz4Compress(SAMPLE));
    expect(codec.decompress(lz4Compress(SAMPLE), SAMPLE.length)).toEqual(SAMPLE);
    if (platform !== undefined) expect(platform.Module).toHaveBeenCalledOnce();
  });

  it("use WebAssembly if it is available", () => {
    // The JavaScript code returns whole buffers.
    for (const { create } of formats) expect(create().compress(SAMPLE).buffer.byteLength).toBe(16 * 1024);
  });
});
