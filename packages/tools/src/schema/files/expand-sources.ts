import { existsSync, readdirSync, realpathSync, statSync } from "node:fs";
import { basename, dirname, join, sep } from "node:path";
import { UsageError } from "@pulsewire/workbench/usage-error";
import { isFileName, isModuleName } from "./schema-files.ts";

/**
 * Replaces each folder with the .avsc and .proto files in and below it, and each name with `*` with the files that match.
 * Not every shell expands such a name. Throws a `UsageError` if a path leads to no file.
 */
export function expandSources(sources: readonly string[]): string[] {
  return sources.flatMap((source) => {
    const isPattern = (isFileName(source) || isModuleName(source)) && source.includes("*") && !existsSync(source);
    // A name that a topic can have stays a topic, even if a folder has it too.
    if (!isPattern && (TOPIC.test(source) || !isFolder(source))) return source;
    if (!isPattern) {
      const files = filesBelow(source);
      if (files.length > 0) return files;
      throw new UsageError(
        `${source} matches no schema file. In a folder, the command reads files that end with .avsc or .proto`,
      );
    }
    const folder = dirname(source);
    const pattern = patternOf(basename(source));
    const names = isFolder(folder) ? namesIn(folder).filter((name) => pattern.test(name)) : [];
    if (names.length === 0)
      throw new UsageError(`${source} matches no schema file. Only the name of a file can have a *`);
    return names.map((name) => join(folder, name));
  });
}

/** Returns the files of a folder before those of its subfolders, because the first file that wants a name gets it. */
function filesBelow(root: string): string[] {
  const files: string[] = [];
  const folders = [root];
  const seen = new Set<string>();
  const realRoot = realpathSync(root);
  for (const folder of folders) {
    // A link can lead to a folder that has been read, or to one above the root.
    const real = realpathSync(folder);
    if (seen.has(real) || (real !== realRoot && realRoot.startsWith(join(real, sep)))) continue;
    seen.add(real);
    for (const name of namesIn(folder)) {
      const path = join(folder, name);
      if (isFolder(path)) {
        if (name !== "node_modules" && !name.startsWith(".")) folders.push(path);
      } else if (/\.(avsc|proto)$/i.test(name)) files.push(path);
    }
  }
  return files;
}

function namesIn(folder: string): string[] {
  try {
    return readdirSync(folder).sort();
  } catch (error) {
    throw new UsageError(`cannot read the folder ${folder}: ${(error as Error).message}`, { cause: error });
  }
}

const TOPIC = /^(?!\.)([^/\\]+\/[^/\\]+\/)?[^/\\]+$/;

export function isFolder(path: string): boolean {
  return existsSync(path) && statSync(path).isDirectory();
}

function patternOf(name: string): RegExp {
  return new RegExp(`^${name.split(/\*+/).map(RegExp.escape).join(".*")}$`);
}
