// Selects the suites that changed files need, from the table in CONTRIBUTING.md.
import { execFileSync, spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "./bundle.ts";

export interface Row {
  /** Folders and files, from the root of the repository. */
  readonly paths: readonly string[];
  /** The arguments of `npm run suites`, as a shell takes them. */
  readonly commands: readonly string[];
}

const codeIn = (cell: string): string[] => Array.from(cell.matchAll(/`(.+?)`/g), ([, code]) => code as string);

/** Expands `a/{b, c}`, and the table's short forms for the sources of the client and the server. */
function pathsOf(code: string): string[] {
  const [, start = code, names = ""] = /^(.*)\{(.*)\}$/.exec(code) ?? [];
  return names.split(/, */).map((name) => (start + name).replace(/^(client|server)\//, "packages/$1/src/"));
}

export function readTable(): Row[] {
  const page = readFileSync(join(root, "CONTRIBUTING.md"), "utf8");
  const table = /^\| after you change .*\r?\n\|-.*\r?\n((?:\|.*\r?\n)+)/m.exec(page)?.[1];
  if (table === undefined) throw new Error('CONTRIBUTING.md has no table with the heading "after you change"');
  return table
    .trim()
    .split("\n")
    .map((line) => line.split("|"))
    .map(([, , paths = "", commands = ""]) => ({ paths: codeIn(paths).flatMap(pathsOf), commands: codeIn(commands) }));
}

export const isIn = (file: string, path: string): boolean => file === path || file.startsWith(`${path}/`);

/** Returns the files besides quick and long tests for which the table has no row. */
export function filesWithoutRow(files: readonly string[], table: readonly Row[]): string[] {
  return files.filter(
    (file) => !file.endsWith(".test.ts") && !table.some(({ paths }) => paths.some((path) => isIn(file, path))),
  );
}

/** Returns each command of the rows that contain one of the files, once. A test beside the code needs only itself. */
export function commandsFor(files: readonly string[], table: readonly Row[]): string[] {
  const sources = files.filter((file) => !/^(packages|protocol)\/.*\.test\.ts$/.test(file));
  const rows = table.filter(({ paths }) => paths.some((path) => sources.some((file) => isIn(file, path))));
  const commands = new Set(rows.flatMap((row) => row.commands));
  const longTests = files.filter((file) => file.endsWith(".long.test.ts") && existsSync(join(root, file)));
  // One run of the long tests loads the product once, and runs no file twice.
  const isLong = (command: string): boolean => /^long( [^-]\S*)+$/.test(command);
  const words = new Set([...[...commands].filter(isLong).flatMap((one) => one.split(" ").slice(1)), ...longTests]);
  return [...(words.size > 0 ? [`long ${[...words].join(" ")}`] : []), ...[...commands].filter((one) => !isLong(one))];
}

/**
 * Returns the files that differ from the last common commit with `base`, also uncommitted and new ones. Returns
 * `undefined` if `base` is no commit of this history.
 */
export function changedFiles(base: string): string[] | undefined {
  const options = { cwd: root, encoding: "utf8", maxBuffer: 2 ** 26 } as const;
  const common = spawnSync("git", ["merge-base", "--end-of-options", "HEAD", base], options);
  if (common.status !== 0) return undefined;
  const changed = execFileSync("git", ["diff", "-z", "--name-only", "--no-renames", common.stdout.trim()], options);
  const added = execFileSync("git", ["ls-files", "-z", "--others", "--exclude-standard"], options);
  return (changed + added).split("\0").filter((file) => file !== "");
}
