import { randomBytes } from "node:crypto";
import { mkdtemp, open, rm } from "node:fs/promises";
import { join } from "node:path";
import { root } from "../support/bundle.ts";
import { runSync } from "../support/program.ts";

const WRITE_BYTES = 32 * 1024 * 1024;

/** Writes the page cache to disk, so that the data of one measurement does not slow down the next. */
export function settleDisk(): void {
  runSync("sync", []);
}

/** Measures the bytes per second that two writers store durably, as a journal and an entry log do. */
export async function diskBytesPerSecond(seconds: number): Promise<number> {
  const folder = await mkdtemp(join(root, ".cache/bench-data-"));
  const bytes = randomBytes(WRITE_BYTES);
  let written = 0;
  settleDisk();
  const startMs = performance.now();
  const write = async (name: string): Promise<void> => {
    await using file = await open(join(folder, name), "a");
    while (performance.now() - startMs < seconds * 1000) {
      await file.appendFile(bytes);
      await file.datasync();
      written += bytes.length;
    }
  };
  try {
    await Promise.all(["journal", "log"].map(write));
    return written / ((performance.now() - startMs) / 1000);
  } finally {
    await rm(folder, { recursive: true });
  }
}
