import { Buffer } from "node:buffer";
import { open } from "node:fs/promises";
import { expect, it, vi } from "vitest";
import { readRange } from "./read-range.ts";

it("leaves no uninitialized memory behind a short read", async () => {
  await using handle = await open(import.meta.filename);
  const { size } = await handle.stat();
  using _dirty = vi.spyOn(Buffer, "allocUnsafeSlow").mockReturnValueOnce(Buffer.alloc(4, 0xff));
  const bytes = await readRange(handle, size - 1, 4);
  expect(bytes).toEqual(Uint8Array.of(10));
  expect([...new Uint8Array(bytes.buffer)]).toEqual([10, 0, 0, 0]);
});
