import * as fs from "node:fs";
import type { FileHandle } from "node:fs/promises";
import { syncBuiltinESMExports } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { createGraduallyFreedDisk } from "./gradual-removal.ts";

const MIB = 1024 * 1024;

/** Creates a file, and records its size before each step. */
function setUp({ sizeBytes = 14 * MIB, freeBlocks = 50 } = {}) {
  const root = fs.mkdtempSync(join(tmpdir(), "pulsewire-removal-"));
  const path = join(root, "file");
  const fd = fs.openSync(path, "w");
  fs.ftruncateSync(fd, sizeBytes);
  // Test files share their modules, so `vi.mock` would not reach one that is already loaded.
  const open = vi.spyOn(fs.promises, "open");
  const statfs = vi.spyOn(fs.promises, "statfs").mockResolvedValue({ blocks: 100, bavail: freeBlocks } as never);
  syncBuiltinESMExports();
  onTestFinished(() => {
    open.mockRestore();
    statfs.mockRestore();
    syncBuiltinESMExports();
    fs.closeSync(fd);
    fs.rmSync(root, { recursive: true });
  });
  const opened = () => open.mock.results[open.mock.calls.findIndex(([name]) => name === path)]?.value;
  const sizes: number[] = [];
  const disk = createGraduallyFreedDisk(root, async () => void sizes.push(fs.fstatSync(fd).size / MIB));
  const closed = async () => {
    const handle: FileHandle = await opened();
    await vi.waitUntil(() => handle.fd === -1, { interval: 1, timeout: 30_000 });
  };
  return { root, path, disk, sizes, statfs, opened, closed };
}

describe.skipIf(process.platform === "win32")("a gradually freed disk", () => {
  it("deletes the name at once, and frees the space in steps", async () => {
    const { disk, sizes, closed } = setUp();
    await disk.remove("file");
    expect(await disk.list(".")).toEqual([]);
    await closed();
    expect(sizes).toEqual(Array.from({ length: 27 }, (_, step) => 14 - step / 2));
  });

  it("frees the rest at once if the disk fills up meanwhile", async () => {
    const { disk, sizes, statfs, closed } = setUp();
    statfs.mockImplementation(async () => ({ blocks: 100, bavail: sizes.length < 2 ? 50 : 19 }) as never);
    await disk.remove("file");
    await closed();
    expect(sizes).toEqual([14, 13.5]);
  });

  it("frees one file at a time, in larger steps while another one waits", async () => {
    const { root, path, closed } = setUp();
    fs.copyFileSync(path, join(root, "earlier"));
    const { promise, resolve } = Promise.withResolvers<void>();
    const pause = vi.fn(() => promise);
    const disk = createGraduallyFreedDisk(root, pause);
    await disk.remove("earlier");
    await vi.waitUntil(() => pause.mock.calls.length > 0);
    await disk.remove("file");
    expect(await disk.list(".")).toEqual([]);
    expect(pause).toHaveBeenCalledTimes(1);
    resolve();
    await closed();
    expect(pause).toHaveBeenCalledTimes(4 + 27);
  });

  it.each([
    ["another hard link", (path: string, copy: string) => fs.linkSync(path, copy)],
    [
      "the target of a symbolic link",
      (path: string, copy: string) => {
        fs.renameSync(path, copy);
        fs.symlinkSync(copy, path);
      },
    ],
  ])("leaves %s whole", async (_, link) => {
    const { root, path, disk, closed } = setUp();
    link(path, join(root, "copy"));
    await disk.remove("file");
    await closed();
    expect(await disk.list(".")).toEqual(["copy"]);
    expect(fs.statSync(join(root, "copy")).size).toBe(14 * MIB);
  });

  it.each([
    ["a small file", { sizeBytes: MIB }],
    ["a file on a nearly full disk", { freeBlocks: 19 }],
  ])("frees %s at once", async (_, options) => {
    const { disk, opened } = setUp(options);
    await disk.remove("file");
    expect(await disk.list(".")).toEqual([]);
    expect(opened()).toBeUndefined();
  });

  it("leaves a file whole if it cannot be deleted", async () => {
    const { path, disk, closed } = setUp();
    const rm = vi.spyOn(fs.promises, "rm").mockRejectedValue(new Error("EIO"));
    syncBuiltinESMExports();
    onTestFinished(() => {
      rm.mockRestore();
      syncBuiltinESMExports();
    });
    await expect(disk.remove("file")).rejects.toThrow("EIO");
    await closed();
    expect(fs.statSync(path).size).toBe(14 * MIB);
  });

  it("keeps at most 16 deleted files open", async () => {
    const { root } = setUp();
    const { promise, resolve } = Promise.withResolvers<void>();
    const disk = createGraduallyFreedDisk(root, () => promise);
    const path = join(root, "other");
    for (let i = 0; i < 20; i++) {
      fs.writeFileSync(path, "");
      fs.truncateSync(path, 9 * MIB);
      await disk.remove("other");
    }
    const { calls, results } = vi.mocked(fs.promises.open).mock;
    const handles = await Promise.all(results.filter((_, i) => calls[i]?.[0] === path).map(({ value }) => value));
    resolve();
    await expect.poll(() => handles.map(({ fd }) => fd)).toEqual(new Array(16).fill(-1));
    expect(await disk.list(".")).toEqual(["file"]);
  });

  it("ignores a missing file", async () => {
    await expect(setUp().disk.remove("other")).resolves.toBeUndefined();
  });
});
