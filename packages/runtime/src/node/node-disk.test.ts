import { readdirSync, statSync } from "node:fs";
import { mkdtempDisposable, open } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, vi } from "vitest";
import { createNodeDisk } from "./node-disk.ts";

const descriptorsOf = (path) => {
  const { dev, ino } = statSync(path);
  return readdirSync("/proc/self/fd").filter((fd) => {
    const found = statSync(`/proc/self/fd/${fd}`, { throwIfNoEntry: false });
    return found?.dev === dev && found.ino === ino;
  });
};

it.runIf(process.platform === "linux")(
  "closes a synced folder without disposing of it, which Yarn cannot",
  async () => {
    await using folder = await mkdtempDisposable(join(tmpdir(), "disk-"));
    const handle = await open(folder.path);
    expect(descriptorsOf(folder.path)).toHaveLength(1);
    using dispose = vi.spyOn(Object.getPrototypeOf(handle), Symbol.asyncDispose);
    await handle.close();
    await createNodeDisk(folder.path).syncFolder("");
    expect(descriptorsOf(folder.path)).toEqual([]);
    expect(dispose).not.toHaveBeenCalled();
  },
);
