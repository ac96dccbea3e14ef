import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { open } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { DirectWriter } from "./direct-writer.ts";

/** Opens a writer without `O_DIRECT`, so that it works on every file system. */
async function writerOf(path: string, flags = "w") {
  const writer = new DirectWriter(await open(path, flags), new ArrayBuffer(5_000_000));
  onTestFinished(() => writer.close());
  return writer;
}

function newPath() {
  const folder = mkdtempSync(join(tmpdir(), "pulsewire-direct-"));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  return join(folder, "file");
}

it("writes whole blocks, and reads the start of a block only once", async () => {
  const path = newPath();
  const writer = await writerOf(path);
  const read = vi.fn(async () => new Uint8Array(0));
  const [first, second] = [Buffer.alloc(5000, "first"), Buffer.alloc(10, "second")];
  expect(await writer.write(first, 0, 0, read)).toBe(true);
  expect(await writer.write(second, 5000, 1, read)).toBe(true);
  expect(readFileSync(path).equals(Buffer.concat([first, second], 3 * 4096))).toBe(true);
  expect(read).toHaveBeenCalledTimes(1);
});

it.runIf(process.platform === "linux")("leaves a write to its caller if the disk is full", async () => {
  const writer = await writerOf("/dev/full");
  expect(await writer.write(Buffer.from("a"), 0, 0, async () => new Uint8Array(0))).toBe(false);
});

it("rejects with other errors", async () => {
  const path = newPath();
  await writerOf(path);
  const writer = await writerOf(path, "r");
  await expect(writer.write(Buffer.from("a"), 0, 0, async () => new Uint8Array(0))).rejects.toThrow(/EBADF|EPERM/);
});
