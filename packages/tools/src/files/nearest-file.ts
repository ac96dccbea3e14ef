import { existsSync } from "node:fs";
import { dirname, join } from "node:path";

/** Returns the file with a name that lies beside an absolute path, or else in the nearest folder above it. */
export function nearestFile(path: string, name: string): string | undefined {
  const folder = dirname(path);
  if (folder === path) return undefined;
  const file = join(folder, name);
  return existsSync(file) ? file : nearestFile(folder, name);
}
