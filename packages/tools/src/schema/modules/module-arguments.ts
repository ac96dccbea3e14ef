import { existsSync } from "node:fs";
import { extname, join, normalize } from "node:path";
import { UsageError } from "@pulsewire/workbench/usage-error";
import { expandSources, isFolder } from "../files/expand-sources.ts";
import { isFileName, isModuleName } from "../files/schema-files.ts";
import type { FileOptions } from "../schema-options.ts";

const ENDINGS = [".ts", ".mts", ".cts", ".js", ".mjs", ".cjs"];

export interface ModuleArguments {
  readonly paths: readonly string[];
  /** The topics to select. Empty for all. */
  readonly topics: readonly string[];
}

/** Reads the arguments of `check` and `upload`. Returns `undefined` for a topic and a schema file. Throws a `UsageError`. */
export function moduleArguments(args: readonly string[], options: FileOptions): ModuleArguments | undefined {
  const [first = "", second = ""] = args;
  // The name of a topic can end like that of a module.
  if (args.length === 2 && !isModuleName(second) && (isFileName(second) || isFile(second))) return undefined;
  if (!args.some(isModuleName)) {
    if (args.length === 2 && extname(second) !== "") return undefined;
    const last = args.at(-1) ?? first;
    if (args.length === 2 && meantBy(last) === undefined) return undefined;
    const problem = args.length > 2 ? "too many arguments" : "missing required argument 'file'";
    throw new UsageError(`error: ${problem}. Name a topic and a schema file, or modules such as ${exampleFor(last)}`);
  }
  const option = (["type", "root", "include"] as const).find((name) => options[name] !== undefined);
  if (option !== undefined) throw new UsageError(`--${option} is only for schema files, not for modules`);
  const file = args.find(isFileName);
  if (file !== undefined) throw new UsageError(`${file} is a schema file, which needs a command without modules`);
  return { paths: modulePaths(args.filter(isModuleName)), topics: args.filter((argument) => !isModuleName(argument)) };
}

/** Returns the files that names of modules stand for, each once. Throws a `UsageError`. */
export function modulePaths(names: readonly string[]): string[] {
  const other = names.find((name) => !isModuleName(name));
  if (other !== undefined) throw new UsageError(`${other} is not a module. Name files such as ${exampleFor(other)}`);
  const paths = [...new Set(expandSources(names).map(normalize))];
  const missing = paths.find((path) => !isFile(path));
  if (missing !== undefined) throw new UsageError(`The module ${missing} does not exist`);
  return paths;
}

/** Returns the module that a name without an ending stands for, if there is one. */
function meantBy(name: string): string | undefined {
  return ENDINGS.flatMap((ending) => [name + ending, join(name, `index${ending}`)]).find(isFile);
}

function exampleFor(name: string): string {
  return meantBy(name) ?? (isFolder(name) ? join(name, "*.ts") : "src/topics.ts");
}

function isFile(path: string): boolean {
  return existsSync(path) && !isFolder(path);
}
