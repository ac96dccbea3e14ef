import { type FileHandle, open, stat, statfs } from "node:fs/promises";
import { join } from "node:path";
import type { Disk } from "../disk.ts";
import { createNodeDisk } from "./node-disk.ts";
import { system } from "./system-timers.ts";

/** Smaller files are freed at once. */
const LARGE_BYTES = 8 * 1024 * 1024;
/** A disk that discards freed blocks needs about a millisecond for each megabyte. */
const STEP_BYTES = 512 * 1024;
/** Size of a step while other files wait, so that the freeing keeps up with a busy bookie. */
const HURRIED_STEP_BYTES = 4 * 1024 * 1024;
const PAUSE_MS = 10;
/** Each pending file needs a descriptor. Further files are freed at once. */
const PENDING_FILES_MAX = 16;
/** Share of a disk that must be free. A fuller disk gets the space back at once. */
const FREE_SHARE_MIN = 0.2;

const pauseBetweenSteps = (): Promise<void> =>
  new Promise((resolve) => void system.setTimeout(resolve, PAUSE_MS).unref());

/**
 * Creates a disk that frees the space of a large deleted file in steps, because freeing it at once delays the syncs of
 * other files. The name is deleted immediately, and the system frees the rest if the process ends.
 */
export function createGraduallyFreedDisk(root: string, pause: () => Promise<void> = pauseBetweenSteps): Disk {
  const disk = createNodeDisk(root);
  /** Files are freed one at a time, so that many deletions are as gentle as one. */
  let freeing = Promise.resolve();
  let pendingFiles = 0;
  const stepBytes = (): number => (pendingFiles > 1 ? HURRIED_STEP_BYTES : STEP_BYTES);
  const onFreed = (): void => void pendingFiles--;
  const free = (handle: FileHandle): void => {
    pendingFiles++;
    // The system frees the space at once if a step fails.
    freeing = freeing.then(() => shrinkAndClose(handle, root, pause, stepBytes)).then(onFreed, onFreed);
  };
  return {
    ...disk,
    async remove(path: string): Promise<void> {
      const handle = pendingFiles < PENDING_FILES_MAX ? await openIfLarge(join(root, path)) : undefined;
      try {
        await disk.remove(path);
      } finally {
        if (handle !== undefined) free(handle);
      }
    },
  };
}

async function openIfLarge(path: string): Promise<FileHandle | undefined> {
  // Windows can keep the name of a file until it is closed.
  if (process.platform === "win32") return undefined;
  try {
    if ((await stat(path)).size <= LARGE_BYTES) return undefined;
    return (await isNearlyFull(path)) ? undefined : await open(path, "r+");
  } catch {
    // The deletion reports any problem that matters.
    return undefined;
  }
}

async function isNearlyFull(path: string): Promise<boolean> {
  const { bavail, blocks } = await statfs(path);
  return bavail < blocks * FREE_SHARE_MIN;
}

async function shrinkAndClose(
  handle: FileHandle,
  root: string,
  pause: () => Promise<void>,
  stepBytes: () => number,
): Promise<void> {
  try {
    const { nlink, size } = await handle.stat();
    // The file still has a name if the deletion failed, or if a copy of the folder was made with links.
    if (nlink > 0) return;
    for (let left = size - stepBytes(); left > 0; left -= stepBytes()) {
      await pause();
      if (await isNearlyFull(root)) return;
      await handle.truncate(left);
    }
  } finally {
    await handle.close();
  }
}
