import { createReadStream } from "node:fs";
import { lstat, mkdir, readFile, rm, stat, writeFile } from "node:fs/promises";
import { dirname, isAbsolute, join, relative, resolve, sep } from "node:path";

/** Reads a whole file. Returns undefined if it has more than `bytesMax` bytes. Rejects with the system error. */
export async function readBytesUpTo(path: string, bytesMax: number): Promise<Uint8Array | undefined> {
  const found = await stat(path);
  if (found.isFile()) return found.size > bytesMax ? undefined : readFile(path);
  // Pipes and devices have no size, and some never end.
  const chunks: Buffer[] = [];
  let length = 0;
  for await (const chunk of createReadStream(path) as AsyncIterable<Buffer>) {
    length += chunk.length;
    if (length > bytesMax) return undefined;
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}

/** Removes a file, or a folder with everything in it. Does nothing if the path does not exist. */
export function removeAll(path: string): Promise<void> {
  // On Windows, a virus scanner can keep a file open for a moment.
  return rm(path, { force: true, recursive: true, maxRetries: 10, retryDelay: 100 });
}

/**
 * Creates a folder, and its parents if necessary. Does nothing if the folder exists.
 *
 * The option `recursive` of `mkdir` would never end in a file system that cannot create folders, such as `/proc`. It
 * would occupy a thread of the process forever.
 */
export async function createFolder(path: string): Promise<void> {
  try {
    await mkdir(path);
  } catch (error) {
    const parent = dirname(path);
    if ((error as NodeJS.ErrnoException).code === "ENOENT" && parent !== path) {
      await createFolder(parent);
      await mkdir(path).catch((again) => acceptFolder(path, again));
    } else {
      await acceptFolder(path, error);
    }
  }
}

/** Throws the error of `mkdir` unless the folder exists. Systems report an existing folder with different codes. */
async function acceptFolder(path: string, error: unknown): Promise<void> {
  if (!(await isFolder(path))) throw error;
}

/** Returns whether a folder exists and can be reached. */
export async function isFolder(path: string): Promise<boolean> {
  return (await stat(path).catch(() => undefined))?.isDirectory() === true;
}

/** Returns the number of a folder within its file system, or `undefined` if the path leads to no folder. */
export async function inodeOfFolder(path: string): Promise<bigint | undefined> {
  const found = await stat(path, { bigint: true }).catch(() => undefined);
  return found?.isDirectory() ? found.ino : undefined;
}

/** Returns whether two existing paths lead to one file or folder, also through links and mounts. */
export async function isSameFile(a: string, b: string): Promise<boolean> {
  const [first, second] = await Promise.all([stat(a, { bigint: true }), stat(b, { bigint: true })]);
  return first.dev === second.dev && first.ino === second.ino;
}

/** Resolves a path against the working directory. */
export function absolutePath(path: string): string {
  return resolve(path);
}

/**
 * Writes a text file that only the current user can read. On Windows, the permissions of the folder apply instead.
 * Creates the folder if necessary.
 */
export async function writePrivateFile(path: string, text: string): Promise<void> {
  await createFolder(dirname(path));
  // An existing file would keep its permissions.
  await removeAll(path);
  await writeFile(path, text, { mode: 0o600, flag: "wx" });
}

/** Creates an empty file, and its folder if necessary. Returns false if the file already exists. */
export async function createFile(path: string): Promise<boolean> {
  await createFolder(dirname(path));
  try {
    await writeFile(path, "", { flag: "wx" });
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "EEXIST") return false;
    throw error;
  }
}

/** Returns whether a path is a folder, or is inside it. */
export function isInside(path: string, folder: string): boolean {
  const rest = relative(folder, path);
  // On Windows, the relative path to another drive is absolute.
  return !isAbsolute(rest) && rest.split(sep)[0] !== "..";
}

/**
 * Returns whether any part of a path below a folder is a symbolic link, a pipe or a device. Returns false if the path
 * does not exist.
 */
export async function hasSpecialFile(folder: string, path: string): Promise<boolean> {
  let at = folder;
  for (const part of path.split("/")) {
    at = join(at, part);
    try {
      const found = await lstat(at);
      if (!found.isFile() && !found.isDirectory()) return true;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === "ENOENT") return false;
      throw error;
    }
  }
  return false;
}
