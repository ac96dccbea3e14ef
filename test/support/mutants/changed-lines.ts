import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "../bundle.ts";
import { runSync, trySync } from "../program.ts";
import type { Mutant } from "./instrument.ts";

/** The numbers of lines, by the path of their file from the root of the repository. */
export type Lines = ReadonlyMap<string, ReadonlySet<number>>;

const SOURCE = /^(protocol|packages\/[^/]+)\/src\/.*(?<!\.test|\.d|-fixture)\.ts$/;
/** The client's fixtures, and the screens of the console with their hooks, which only its browser tests run. */
const LEFT_OUT = /^packages\/(client\/src\/testing\/|console\/src\/(?!cluster\/)|console\/.*\/use-)/;

const isSource = (file: string): boolean => SOURCE.test(file) && !LEFT_OUT.test(file);
const numbersFrom = (first: number, length: number): number[] => Array.from({ length }, (_, index) => first + index);

/** Returns all source files but the console's screens. */
export function allSources(cwd: string = root): string[] {
  const files = runSync("git", ["ls-files", "-z", "--cached", "--others", "--exclude-standard"], { cwd }).split("\0");
  return files.filter((file) => isSource(file) && existsSync(join(cwd, file)));
}

/**
 * Returns the new and changed source lines of the working tree, except those of the console's screens. A moved file counts only
 * with its changes. Returns `undefined` if the commit is unknown.
 */
export function changedLines(commit: string, cwd: string = root): Lines | undefined {
  const base = trySync("git", ["merge-base", "--end-of-options", "HEAD", commit], { cwd });
  if (base === undefined) return undefined;
  const git = (...words: string[]): string => runSync("git", ["-c", "core.quotePath=false", ...words], { cwd });
  const format = ["--unified=0", "--inter-hunk-context=0", "--no-prefix", "--no-color", "--no-ext-diff"];
  const diff = git("diff", ...format, "--find-renames", "-l0", base.trim(), "--", "protocol", "packages");
  const lines = new Map<string, Set<number>>();
  for (const section of diff.split(/^diff --git .*$/m)) {
    const file = /^\+\+\+ (.*?)\t?$/m.exec(section)?.[1] ?? "";
    const hunks = [...section.matchAll(/^@@ \S+ \+(\d+)(?:,(\d+))? @@/gm)];
    const added = hunks.flatMap(([, first, length = "1"]) => numbersFrom(Number(first), Number(length)));
    if (isSource(file) && added.length > 0) lines.set(file, new Set(added));
  }
  for (const file of git("ls-files", "-z", "--others", "--exclude-standard").split("\0").filter(isSource)) {
    lines.set(file, new Set(numbersFrom(1, readFileSync(join(cwd, file), "utf8").split("\n").length)));
  }
  return lines;
}

/**
 * Returns the lines of one file that no test runs: those inside a mutant that none reaches, and those on which only such
 * mutants start. Leaves out comments and lines with only punctuation.
 */
export function unreachedLines(mutants: readonly Mutant[], isReached: (mutant: Mutant) => boolean): Set<number> {
  const reached = new Set(mutants.filter(isReached).map(({ line }) => line));
  const isCode = (text: string): boolean => /\w/.test(text) && !/^\s*(\/\/|\/?\*)/.test(text);
  const lines = mutants
    .filter((mutant) => !isReached(mutant))
    .flatMap(({ line, from }) => from.split("\n").flatMap((text, index) => (isCode(text) ? [line + index] : [])));
  return new Set(lines.filter((line) => !reached.has(line)));
}
