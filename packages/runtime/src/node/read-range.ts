import { Buffer } from "node:buffer";
import type { FileHandle } from "node:fs/promises";

/** Reads part of a file into a new buffer. Returns fewer bytes if the file ends earlier. */
export async function readRange(handle: FileHandle, offset: number, length: number): Promise<Uint8Array> {
  // Clear only what the read leaves unfilled, because clearing blocks the main thread.
  const bytes = new Uint8Array(Buffer.allocUnsafeSlow(length).buffer, 0, length);
  const { bytesRead } = await handle.read(bytes, 0, length, offset);
  return bytes.fill(0, bytesRead).subarray(0, bytesRead);
}
