import { expect, it } from "vitest";
import { MaskedFrames } from "./masked-frames.ts";

/** Returns the payload of a frame with a length of 16 bits. */
const unmasked = (frame) => Buffer.from(frame.subarray(8)).map((byte, i) => byte ^ frame[4 + (i % 4)]);

it("reuses only the buffers of released frames, and only if they are large enough", () => {
  const frames = new MaskedFrames();
  const encode = (length, byte) => frames.encode(Buffer.alloc(length, byte), undefined);
  const released = encode(9000, 1);
  const pending = encode(9000, 2);
  frames.release(released);
  const smaller = encode(5001, 3);
  expect(smaller.buffer).toBe(released.buffer);
  expect(unmasked(smaller).equals(Buffer.alloc(5001, 3))).toBe(true);
  frames.release(smaller);
  expect(unmasked(encode(60_000, 4)).equals(Buffer.alloc(60_000, 4))).toBe(true);
  expect(unmasked(pending).equals(Buffer.alloc(9000, 2))).toBe(true);
  frames.close();
});

it.each([
  [0, "8280"],
  [1, "8281"],
  [125, "82fd"],
  [126, "82fe007e"],
  [65_535, "82feffff"],
  [65_536, "82ff0000000000010000"],
])("masks %d bytes after the shortest header, %s", (length, header) => {
  const payload = Buffer.alloc(length, "a text whose length is odd!");
  const frame = Buffer.from(new MaskedFrames().encode(payload.subarray(0, 3), payload.subarray(3)));
  const keyAt = header.length / 2;
  expect(frame.subarray(0, keyAt).toString("hex")).toBe(header);
  expect(payload.equals(frame.subarray(keyAt + 4).map((byte, i) => byte ^ frame[keyAt + (i % 4)]))).toBe(true);
});

it("masks each message with a new key", () => {
  const frames = new MaskedFrames();
  const masked = Array.from({ length: 200 }, () => Buffer.from(frames.encode(new Uint8Array(8), undefined)));
  const keys = masked.map((frame) => frame.toString("hex", 2, 6));
  expect(masked.map((frame) => frame.toString("hex", 6))).toEqual(keys.map((key) => key + key));
  // Random keys can coincide.
  expect(new Set(keys).size).toBeGreaterThan(190);
});

it("reuses neither Node's shared pool nor a buffer from before it closed", () => {
  const frames = new MaskedFrames();
  const small = frames.encode(Buffer.alloc(100), undefined);
  const large = frames.encode(Buffer.alloc(5000), undefined);
  frames.release(large);
  frames.close();
  frames.release(small);
  const { buffer } = frames.encode(Buffer.alloc(5000), undefined);
  expect([buffer === small.buffer, buffer === large.buffer]).toEqual([false, false]);
});
