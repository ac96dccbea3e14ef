// Selects the suites that changed files need.

import { existsSync } from "node:fs";
import { join, posix } from "node:path";
import { SUBJECTS, SUITES, type Subject } from "../suites.ts";
import { root } from "./bundle.ts";
import { runSync, trySync } from "./program.ts";

const isIn = (file: string, path: string): boolean => file === path || file.startsWith(`${path}/`);

/** Returns the files and folders of a subject, from the root of the repository. */
export function pathsOf(subject: Subject): string[] {
  return Object.entries(SUBJECTS[subject]).flatMap(([folder, names]) =>
    names.split(" ").map((name) => posix.join(folder, name)),
  );
}

/** A path, and the arguments of `npm run suites` for each run that a change in it needs. */
interface Need {
  readonly path: string;
  readonly commands: readonly string[];
}

const OF_SUBJECTS = (Object.keys(SUBJECTS) as Subject[]).flatMap((subject): Need[] => {
  const commands = SUITES.flatMap(({ name, after }) =>
    (after?.[subject] ?? []).map((args) => `${name} ${args}`.trim()),
  );
  return pathsOf(subject).map((path) => ({ path, commands }));
});

/** The folders of the suites that no subject names. */
const OF_SUITES = SUITES.flatMap(({ name, command }): Need[] => {
  if (command.kind === "script") return [];
  const path = command.kind === "program" ? posix.dirname(command.file) : command.files.replace(/\/\*.*/, "");
  return OF_SUBJECTS.some((need) => need.path === path) ? [] : [{ path, commands: [name] }];
});

/** Returns the runs that one file needs. */
function commandsOf(file: string): readonly string[] {
  const itself = file.endsWith(".long.test.ts") && existsSync(join(root, file)) ? [`long ${file}`] : [];
  // A test beside the code needs only itself.
  if (/^(packages|protocol)\/.*\.test\.ts$/.test(file)) return itself;
  const needs = [...OF_SUBJECTS, ...OF_SUITES].filter(({ path }) => isIn(file, path));
  if (!file.startsWith("test/")) return needs.flatMap(({ commands }) => commands);
  // The fixtures of a scenario serve the tests of their folder.
  if (needs.length === 0 && file.startsWith("test/scenario/") && !file.endsWith(".test.ts"))
    return [`long ${posix.dirname(file)}`];
  // The folder of one suite can contain those of others, which do not affect it.
  const innermost = needs.filter((need) => needs.every(({ path }) => path.length <= need.path.length));
  return [...innermost.flatMap(({ commands }) => commands), ...itself];
}

/** Returns the files besides tests that select no suite. */
export function filesWithoutSuite(files: readonly string[]): string[] {
  return files.filter((file) => !file.endsWith(".test.ts") && commandsOf(file).length === 0);
}

/** Returns the arguments of `npm run suites` for each run that the files need, once, and in the order of the list. */
export function commandsFor(files: readonly string[]): string[] {
  const commands = [...new Set(files.flatMap(commandsOf))];
  return SUITES.flatMap(({ name }) => {
    const runs = commands.filter((command) => command.split(" ")[0] === name);
    // One run of the long tests loads the product once, and runs no file twice.
    return name === "long" && runs.length > 0 ? [...new Set(runs.join(" ").split(" "))].join(" ") : runs;
  });
}

/** Returns the files of the repository at a path, also those that git does not track yet. */
export function filesAt(path: string): string[] {
  const args = ["--literal-pathspecs", "ls-files", "-z", "--cached", "--others", "--exclude-standard", "--", path];
  return runSync("git", args, { cwd: root }).split("\0").slice(0, -1);
}

/**
 * Returns the files that differ from the last common commit with `base`, also uncommitted and new ones. Returns
 * `undefined` if `base` is no commit of this history.
 */
export function changedFiles(base: string): string[] | undefined {
  const options = { cwd: root };
  const common = trySync("git", ["merge-base", "--end-of-options", "HEAD", base], options);
  if (common === undefined) return undefined;
  const changed = runSync("git", ["diff", "-z", "--name-only", "--no-renames", common.trim()], options);
  const added = runSync("git", ["ls-files", "-z", "--others", "--exclude-standard"], options);
  return (changed + added).split("\0").filter((file) => file !== "");
}
