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
