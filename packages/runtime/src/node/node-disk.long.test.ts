import { constants, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { whileBusy } from "./busy-files.ts";
import { BUFFER_BYTES } from "./direct-writer.ts";
import { createNodeDisk, createReadOnlyDisk, durableFlag } from "./node-disk.ts";

let root: string;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), "pulsewire-disk-"));
});
afterEach(() => rmSync(root, { recursive: true, force: true }));

describe.each(["linux", "darwin", "win32"] as const)("the disk on %s", (platform) => {
  it("stores and replaces files", async () => {
    const disk = createNodeDisk(root, platform);
    for (const text of ["first", "second"]) {
      const file = await disk.open("folder/new");
      await file.truncate(0);
      await file.appendDurably(new TextEncoder().encode(text), 100);
      await file.sync();
      await file.close();
      await disk.rename("folder/new", "folder/file");
      await disk.syncFolder("folder");
      expect(readFileSync(join(root, "folder/file"), "utf8").slice(0, text.length)).toBe(text);
    }
    expect(await disk.list("folder")).toEqual(["file"]);
  });
});

it.runIf(process.platform === "linux")("the disk rejects a folder that the file system cannot create", async () => {
  await expect(createNodeDisk("/proc/missing/folder").open("file")).rejects.toMatchObject({ code: "ENOENT" });
  writeFileSync(join(root, "file"), "");
  await expect(createNodeDisk(join(root, "file")).open("other")).rejects.toMatchObject({ code: "EEXIST" });
});

it.runIf(process.platform === "linux")("a failed sync names its file", async () => {
  const file = await createReadOnlyDisk("/dev").open("null");
  await expect(file.sync()).rejects.toThrow("fdatasync /dev/null");
  await file.close();
});

it("a read-only disk reads files, but does not create or change them", async () => {
  writeFileSync(join(root, "file"), "text");
  const disk = createReadOnlyDisk(root);
  const file = await disk.open("file");
  expect([file.sizeBytes, Buffer.from(await file.read(0, 10)).toString()]).toEqual([4, "text"]);
  await expect(file.append(Buffer.from("more"))).rejects.toMatchObject({
    code: "EBADF",
    message: expect.stringContaining(join(root, "file")),
  });
  await file.close();
  await expect(disk.open("missing")).rejects.toMatchObject({ code: "ENOENT" });
  await expect(disk.remove("file")).rejects.toThrow("can only be read");
  expect(await disk.list("")).toEqual(["file"]);
});

it.skipIf(process.platform === "win32")("does not write to a file that has taken the path of an open one", async () => {
  const file = await createNodeDisk(root).open("file");
  rmSync(join(root, "file"));
  writeFileSync(join(root, "file"), "other");
  await Promise.allSettled([file.appendDurably(Buffer.from("own"))]);
  await file.close();
  expect(readFileSync(join(root, "file"), "utf8")).toBe("other");
});

describe("a durable write", () => {
  it("keeps all bytes across blocks, other writes, a truncation and reopening", async () => {
    const disk = createNodeDisk(root);
    let file = await disk.open("file");
    let expected = Buffer.alloc(0);
    let writes = 0;
    const write = async (method: "append" | "appendDurably", length: number, roomBytes = 0) => {
      const bytes = Buffer.alloc(length, `write ${++writes};`);
      await file[method](bytes, roomBytes);
      expected = Buffer.concat([expected, bytes]);
      const stored = readFileSync(join(root, "file"));
      expect(file.sizeBytes).toBe(expected.length);
      expect(stored.length).toBeGreaterThanOrEqual(expected.length + roomBytes);
      expect(stored.equals(Buffer.concat([expected], stored.length)), `zeros follow write ${writes}`).toBe(true);
    };
    const truncate = (length: number) => {
      expected = expected.subarray(0, length);
      return file.truncate(length);
    };
    await write("append", 16);
    for (const length of [1, 4079, 4096, 4097, 0, 30]) await write("appendDurably", length);
    await write("appendDurably", 10, 70_000);
    await write("append", 5);
    await write("appendDurably", 7);
    // The file gets the same size again, with other bytes.
    await truncate(expected.length - 7);
    await write("append", 7);
    await write("appendDurably", 3);
    await truncate(expected.length);
    await file.close();
    file = await disk.open("file");
    await write("appendDurably", BUFFER_BYTES + 100_000, 100);
    await write("appendDurably", 9);
    await file.close();
  });

  it("uses the flag of the system only where the flag also flushes the cache of the disk", () => {
    expect(durableFlag("linux")).toBe(constants.O_DSYNC);
    expect(durableFlag("darwin")).toBeUndefined();
  });
});

describe("an operation on a file that another program has open", () => {
  const busy = Object.assign(new Error("operation not permitted"), { code: "EPERM" });

  it("is repeated on Windows, with growing pauses", async () => {
    const pauses: number[] = [];
    const pause = async (ms: number): Promise<void> => void pauses.push(ms);
    const failing = (times: number) => async (): Promise<string> => {
      if (pauses.length < times) throw busy;
      return "done";
    };
    expect(await whileBusy(failing(3), "win32", pause)).toBe("done");
    expect(pauses).toEqual([10, 20, 40]);
    await expect(whileBusy(failing(100), "win32", pause)).rejects.toBe(busy);
    expect(pauses).toHaveLength(10);
  });

  it("fails at once on other systems, and for other errors", async () => {
    const pause = (): Promise<never> => Promise.reject(new Error("unexpected pause"));
    await expect(whileBusy(() => Promise.reject(busy), "linux", pause)).rejects.toBe(busy);
    const full = Object.assign(new Error("no space"), { code: "ENOSPC" });
    await expect(whileBusy(() => Promise.reject(full), "win32", pause)).rejects.toBe(full);
  });
});
