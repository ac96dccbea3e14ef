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
  const isFile = (path: string): boolean => existsSync(path) && !isFolder(path);
  // The name of a topic can end like that of a module.
  if (args.length === 2 && !isModuleName(second) && (isFileName(second) || isFile(second))) return undefined;
  if (!args.some(isModuleName)) {
    if (args.length === 2 && extname(second) !== "") return undefined;
    const last = args.at(-1) ?? first;
    const meant = ENDINGS.flatMap((ending) => [last + ending, join(last, `index${ending}`)]).find(isFile);
    if (args.length === 2 && meant === undefined) return undefined;
    const problem = args.length > 2 ? "too many arguments" : "missing required argument 'file'";
    const example = meant ?? (isFolder(last) ? join(last, "*.ts") : "src/topics.ts");
    throw new UsageError(`error: ${problem}. Name a topic and a schema file, or modules such as ${example}`);
  }
  const option = (["type", "root", "include"] as const).find((name) => options[name] !== undefined);
  if (option !== undefined) throw new UsageError(`--${option} is only for schema files, not for modules`);
  const file = args.find(isFileName);
  if (file !== undefined) throw new UsageError(`${file} is a schema file, which needs a command without modules`);
  const paths = [...new Set(expandSources(args.filter(isModuleName)).map(normalize))];
  const missing = paths.find((path) => !isFile(path));
  if (missing !== undefined) throw new UsageError(`The module ${missing} does not exist`);
  return { paths, topics: args.filter((argument) => !isModuleName(argument)) };
}
