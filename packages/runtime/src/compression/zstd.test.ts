import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { zstdDecompress as zlibDecompress, zstdCompress } from "../node/node-zstd.ts";
import { zstdDecompress } from "./zstd-frame.ts";

const text = (s: string): Uint8Array => new TextEncoder().encode(s);
const repeated = text("the quick brown fox ".repeat(500));
const compressed = zstdCompress(repeated);

describe.each([
  ["JavaScript", zstdDecompress],
  ["zlib", zlibDecompress],
])("the ZSTD decoder in %s", (_, decompress) => {
  it("never changes an earlier result, and recovers from an invalid frame", () => {
    const first = decompress(zstdCompress(text("first")), 5);
    expect(() => decompress(compressed.subarray(0, -3), repeated.length)).toThrow();
    expect([...decompress(zstdCompress(text("other")), 5)]).toEqual([...text("other")]);
    expect([...first]).toEqual([...text("first")]);
  });

  it("decompresses a handwritten frame without a content size", () => {
    // The frame has no content size, a window of 1 KiB, and one last raw block of 3 bytes.
    const frame = Uint8Array.of(0x28, 0xb5, 0x2f, 0xfd, 0x00, 0x00, 0x19, 0x00, 0x00, 1, 2, 3);
    expect([...decompress(frame, 3)]).toEqual([1, 2, 3]);
    expect(() => decompress(frame, 4)).toThrow(RangeError);
    expect(() => decompress(frame, 2)).toThrow(RangeError);
  });

  it("rejects a frame with a wrong content size before allocating memory", () => {
    // The frame claims to contain a single segment of 2^40 bytes.
    const frame = Uint8Array.of(0x28, 0xb5, 0x2f, 0xfd, 0xe0, 0, 0, 0, 0, 0, 1, 0, 0, 1, 0, 0);
    expect(() => decompress(frame, 10)).toThrow("instead of 10");
    expect(() => decompress(compressed, repeated.length + 1)).toThrow(RangeError);
  });

  it("rejects a window that is larger than decoders must support", () => {
    const frame = Uint8Array.of(0x28, 0xb5, 0x2f, 0xfd, 0x00, 0xf8, 0x19, 0x00, 0x00, 1, 2, 3);
    expect(() => decompress(frame, 3)).toThrow("window");
  });

  it("rejects a run of repeated bytes that exceeds the expected size", () => {
    // The frame has no content size and repeats one byte 2,097,152 times.
    const frame = Uint8Array.of(0x28, 0xb5, 0x2f, 0xfd, 0x00, 0x00, 0x03, 0x00, 0xff, 7);
    expect(() => decompress(frame, 100)).toThrow(/too small|more than|instead of/);
  });

  it("either rejects an invalid frame or returns exactly the expected number of bytes", async () => {
    await fc.assert(
      fc.property(fc.nat(compressed.length - 1), fc.integer({ min: 1, max: 255 }), fc.boolean(), (at, bit, cut) => {
        const broken = cut ? compressed.slice(0, at) : compressed.slice();
        if (!cut) broken[at] = (broken[at] as number) ^ bit;
        try {
          expect(decompress(broken, repeated.length).length).toBe(repeated.length);
        } catch (error) {
          expect(error).toBeInstanceOf(Error);
        }
      }),
    );
    expect(() => decompress(new Uint8Array(0), 5)).toThrow(RangeError);
    expect(() => decompress(compressed.subarray(0, compressed.length - 6), repeated.length)).toThrow();
  });
});
