import { existsSync, readdirSync, statSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { UsageError } from "@pulsewire/workbench/usage-error";
import { isFileName, isModuleName } from "./schema-files.ts";

/**
 * Replaces each folder with its .avsc and .proto files, and each name with `*` with the files that match. Not every shell
 * expands such a name. Throws a `UsageError` if a path leads to no file.
 */
export function expandSources(sources: readonly string[]): string[] {
  return sources.flatMap((source) => {
    const isPattern = (isFileName(source) || isModuleName(source)) && source.includes("*") && !existsSync(source);
    // A name that a topic can have stays a topic, even if a folder has it too.
    if (!isPattern && (TOPIC.test(source) || !isFolder(source))) return source;
    const folder = isPattern ? dirname(source) : source;
    const pattern = isPattern ? patternOf(basename(source)) : /\.(avsc|proto)$/i;
    const names = isFolder(folder) ? readdirSync(folder).filter((name) => pattern.test(name)) : [];
    if (names.length === 0)
      throw new UsageError(`${source} matches no schema file. Only the name of a file can have a *`);
    return names.sort().map((name) => join(folder, name));
  });
}

const TOPIC = /^(?!\.)([^/\\]+\/[^/\\]+\/)?[^/\\]+$/;

export function isFolder(path: string): boolean {
  return existsSync(path) && statSync(path).isDirectory();
}

function patternOf(name: string): RegExp {
  return new RegExp(`^${name.replace(/[.+?^$()[\]{}|\\]/g, "\\$&").replace(/\*+/g, ".*")}$`);
}
