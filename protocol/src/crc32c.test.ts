import { afterEach, beforeAll, describe, expect, it, vi } from "vitest";
import { crc32c, loadVectors, VECTORS_BYTES_MAX } from "./crc32c.ts";
import { createVectors } from "./crc32c-vectors.ts";

/** One bit at a time, as the definition has it. */
function bitwise(bytes: Uint8Array, before = 0): number {
  let c = ~before;
  for (const byte of bytes) {
    c ^= byte;
    for (let k = 0; k < 8; k++) c = c & 1 ? (c >>> 1) ^ 0x82f63b78 : c >>> 1;
  }
  return ~c >>> 0;
}

describe("CRC-32C", () => {
  beforeAll(loadVectors);

  it("matches the examples in RFC 3720", () => {
    expect(crc32c(new Uint8Array(32))).toBe(0x8a9136aa);
    expect(crc32c(new Uint8Array(32).fill(255))).toBe(0x62a8ab43);
    expect(crc32c(Uint8Array.from({ length: 32 }, (_, i) => i))).toBe(0x46dd794e);
    expect(crc32c(new TextEncoder().encode("123456789"))).toBe(0xe3069283);
  });

  it("is the same at every offset and length, and when computed in two parts", () => {
    const all = Uint8Array.from({ length: 700 }, (_, i) => (i * 31 + (i >> 3)) & 255);
    for (let start = 0; start < 9; start++) {
      for (let end = start; end <= all.length; end += 7) {
        const expected = bitwise(all.subarray(start, end));
        expect(crc32c(all, start, end)).toBe(expected);
        expect(crc32c(all.subarray(start), 0, end - start)).toBe(expected);
        const middle = start + ((end - start) >> 1);
        expect(crc32c(all, middle, end, crc32c(all, start, middle))).toBe(expected);
      }
    }
  });

  it("is correct for messages that are larger than the memory for vectors", () => {
    const all = Uint8Array.from({ length: 2 * VECTORS_BYTES_MAX + 300 }, (_, i) => (i * i * 31 + (i >> 5)) & 255);
    const before = crc32c(all, 0, 1000);
    let expected = 0;
    let from = 1;
    for (const more of [-1, 0, 1, 3, 127, 128, 400, VECTORS_BYTES_MAX]) {
      const end = 1 + VECTORS_BYTES_MAX + more;
      expected = bitwise(all.subarray(from, end), expected);
      from = end;
      expect(crc32c(all, 1, end)).toBe(expected);
    }
    expect(crc32c(all, 1000, all.length, before)).toBe(bitwise(all));
  });

  it("ignores the bytes before a message that ends with its array", () => {
    const all = Uint8Array.from({ length: 1700 }, (_, i) => (i * 29 + (i >> 4) + 1) & 255);
    for (const start of [1, 6, 15, 16, 17, 300, 1024, 1025]) {
      const expected = [0];
      for (let at = start; at < start + 599; at++) expected.push(bitwise(all.subarray(at, at + 1), expected.at(-1)));
      expect(expected.map((_, length) => crc32c(all.subarray(0, start + length), start))).toEqual(expected);
    }
  });

  it("does not depend on earlier messages", () => {
    const long = new Uint8Array(5000).fill(255);
    const short = Uint8Array.from({ length: 300 }, (_, i) => i & 255);
    const expected = bitwise(short);
    for (const length of [5000, 600, 290, 289, 288, 287, 130]) {
      crc32c(long, 0, length);
      expect(crc32c(short)).toBe(expected);
    }
  });
});

describe("CRC-32C with WebAssembly", () => {
  afterEach(() => void vi.unstubAllGlobals());

  it("is available on this platform", () => {
    expect(createVectors(new Int32Array(4096))).toBeDefined();
  });

  it("is unavailable if WebAssembly is missing or forbidden", () => {
    vi.stubGlobal("WebAssembly", undefined);
    expect(createVectors(new Int32Array(4096))).toBeUndefined();
    const forbidden = class {
      constructor() {
        throw new Error("unsafe-eval is not allowed");
      }
    };
    vi.stubGlobal("WebAssembly", { Module: forbidden });
    expect(createVectors(new Int32Array(4096))).toBeUndefined();
  });

  it("is replaced by tables until it is loaded", async () => {
    vi.resetModules();
    const { crc32c: withTables } = await import("./crc32c.ts");
    for (const length of [128, 1000, 5000]) {
      const message = Uint8Array.from({ length }, (_, i) => (i * 7) & 255);
      expect(withTables(message)).toBe(bitwise(message));
    }
  });
});
