import { existsSync, mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { onTestFinished } from "vitest";
import { currentFormat } from "../cluster/data-folder/data-format.ts";

export interface TestFolder {
  readonly path: string;
  /** Returns those of the names that exist in the folder. */
  existing(names: readonly string[]): string[];
}

/** Creates a folder with these files, which is deleted after the test. */
export function folderWith(files: Readonly<Record<string, string>> = {}): TestFolder {
  const path = realpathSync(mkdtempSync(join(tmpdir(), "pulsewire-folder-")));
  onTestFinished(() => rmSync(path, { recursive: true }));
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(path, name)), { recursive: true });
    writeFileSync(join(path, name), content);
  }
  return { path, existing: (names) => names.filter((name) => existsSync(join(path, name))) };
}

/** Returns the files of a small data directory. A reset deletes its file `metadata/witness`. */
export function dataFiles(prefix = "", cluster = "standalone"): Record<string, string> {
  return { [`${prefix}FORMAT`]: JSON.stringify(currentFormat(cluster)), [`${prefix}metadata/witness`]: "" };
}
