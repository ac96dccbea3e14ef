import { createHash } from "node:crypto";
import { copyFileSync, existsSync, mkdirSync, readdirSync, readFileSync, statSync } from "node:fs";
import { dirname, join } from "node:path";

/** Returns the relative paths of all files below a folder. */
export function filesBelow(folder: string): string[] {
  const names = readdirSync(folder, { recursive: true, encoding: "utf8" });
  return names.filter((name) => statSync(join(folder, name), { throwIfNoEntry: false })?.isFile()).sort();
}

/** Returns a checksum of the names and contents of all files. */
export function fingerprint(folder: string): string {
  const hash = createHash("sha1");
  for (const name of filesBelow(folder)) hash.update(name).update(readFileSync(join(folder, name)));
  return hash.digest("hex");
}

/** Copies a file between two folders. Returns false if it has vanished. */
export function copyFile(name: string, from: string, to: string): boolean {
  mkdirSync(dirname(join(to, name)), { recursive: true });
  try {
    copyFileSync(join(from, name), join(to, name));
    return true;
  } catch (error) {
    if (error.code === "ENOENT") return false;
    throw error;
  }
}

/** Returns the files of `original` that `copy` lacks, or has with other bytes. */
export function changedFiles(original: string, copy: string): string[] {
  return filesBelow(original).filter(
    (name) =>
      !existsSync(join(copy, name)) || !readFileSync(join(original, name)).equals(readFileSync(join(copy, name))),
  );
}
