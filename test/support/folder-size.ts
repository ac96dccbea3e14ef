import { readdirSync, statSync } from "node:fs";
import { join } from "node:path";

/** Returns the size of everything in a folder and its subfolders. Files may be deleted meanwhile. */
export function folderBytes(folder: string): number {
  const names = readdirSync(folder, { recursive: true, encoding: "utf8" });
  return names.reduce((sum, name) => sum + (statSync(join(folder, name), { throwIfNoEntry: false })?.size ?? 0), 0);
}
