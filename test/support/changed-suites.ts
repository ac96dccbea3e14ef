// Selects the suites that changed files need.
import { execFileSync, spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join, posix } from "node:path";
import { SUBJECTS, SUITES, type Subject } from "../suites.ts";
import { root } from "./bundle.ts";

const isIn = (file: string, path: string): boolean => file === path || file.startsWith(`${path}/`);

/** Returns the files and folders of a subject, from the root of the repository. */
export function pathsOf(subject: Subject): string[] {
  return Object.entries(SUBJECTS[subject]).flatMap(([folder, names]) =>
    names.split(" ").map((name) => posix.join(folder, name)),
  );
}

function subjectsOf(file: string): Subject[] {
  const matches = (Object.keys(SUBJECTS) as Subject[]).flatMap((subject) =>
    pathsOf(subject).flatMap((path) => (isIn(file, path) ? { subject, path } : [])),
  );
  // The folder of one suite can contain those of others, which do not affect it.
  const isOuter = (path: string): boolean =>
    file.startsWith("test/") && matches.some((m) => m.path.length > path.length);
  return matches.filter(({ path }) => !isOuter(path)).map(({ subject }) => subject);
}

/** Returns the files besides tests that belong to no subject. */
export function filesWithoutSubject(files: readonly string[]): string[] {
  return files.filter((file) => !file.endsWith(".test.ts") && subjectsOf(file).length === 0);
}

/** Returns the arguments of `npm run suites` for each run that the files need. A test beside the code needs only itself. */
export function commandsFor(files: readonly string[]): string[] {
  const sources = files.filter((file) => !/^(packages|protocol)\/.*\.test\.ts$/.test(file));
  const subjects = [...new Set(sources.flatMap(subjectsOf))];
  const longTests = files.filter((file) => file.endsWith(".long.test.ts") && existsSync(join(root, file)));
  return SUITES.flatMap(({ name, after = {} }) => {
    const runs = [...new Set(subjects.flatMap((subject) => after[subject] ?? []))];
    if (name !== "long") return runs.map((args) => `${name} ${args}`.trim());
    // One run of the long tests loads the product once, and runs no file twice.
    const words = new Set([...runs.flatMap((args) => args.split(" ")), ...longTests]);
    return words.size > 0 ? [`long ${[...words].join(" ")}`] : [];
  });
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
