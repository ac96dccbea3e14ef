import type { Disk } from "@pulsewire/runtime";
import { isContent } from "../../../folder-content.ts";
import { replaceFile } from "../replace-file.ts";
import { StorageError } from "../storage-error.ts";

/** The properties that identify the owner of a folder. */
export type Cookie = Readonly<Record<string, string | number>>;

/** Returns the owner that a cookie names as one text. */
export function ownerOf(cookie: Cookie): string {
  return Object.values(cookie).sort().join(" ");
}

/**
 * Claims a folder for its owner. Writes the cookie to a file if the folder is empty. Otherwise compares the existing
 * cookie.
 * @param name The name of the cookie's file.
 * @param what The name of the folder in error messages.
 * @throws StorageError `Foreign` if the folder has a different cookie, or other files but no cookie.
 */
export async function claimFolder(disk: Disk, name: string, cookie: Cookie, what: string): Promise<void> {
  if (!(await isClaimed(disk, name, cookie, what))) await writeCookie(disk, name, cookie);
}

/** Returns true if a folder has the cookie, and false if it is empty. Otherwise rejects like `claimFolder`. */
export async function isClaimed(disk: Disk, name: string, cookie: Cookie, what: string): Promise<boolean> {
  const found = await readCookie(disk, name, what);
  if (found !== undefined) {
    checkCookie(found, cookie, what);
    return true;
  }
  const foreign = (await disk.list("")).filter(
    (other) => isContent(other) && other !== name && other !== `${name}.new`,
  );
  if (foreign.length > 0) {
    throw new StorageError(
      "Foreign",
      `${what} contains other files (${foreign.slice(0, 3).join(", ")}) but no ${name}`,
    );
  }
  return false;
}

/**
 * Returns the cookie in a file, or `undefined` if the file is missing or empty.
 * @param what The name of the folder in error messages.
 * @throws StorageError `Foreign` if the file is damaged.
 */
export async function readCookie(disk: Disk, path: string, what: string): Promise<Cookie | undefined> {
  const slash = path.lastIndexOf("/");
  if (!(await disk.list(path.slice(0, Math.max(0, slash)))).includes(path.slice(slash + 1))) return undefined;
  const file = await disk.open(path);
  try {
    const text = new TextDecoder().decode(await file.read(0, file.sizeBytes));
    if (text === "") return undefined;
    const cookie: unknown = JSON.parse(text);
    if (typeof cookie !== "object" || cookie === null) throw new SyntaxError("the file has no object");
    return cookie as Cookie;
  } catch (cause) {
    if (!(cause instanceof SyntaxError)) throw cause;
    throw new StorageError("Foreign", `${what}/${path.slice(slash + 1)} is damaged`, { cause });
  } finally {
    await file.close();
  }
}

/** Replaces a cookie atomically. Resolves when the new cookie is durable. */
export async function writeCookie(disk: Disk, path: string, cookie: Cookie): Promise<void> {
  await replaceFile(disk, path, [new TextEncoder().encode(JSON.stringify(cookie))]);
}

function checkCookie(stored: Cookie, cookie: Cookie, what: string): void {
  for (const [key, wanted] of Object.entries(cookie)) {
    if (stored[key] === wanted) continue;
    throw new StorageError("Foreign", `${what} belongs to ${key} ${String(stored[key])}, not ${wanted}`);
  }
}
