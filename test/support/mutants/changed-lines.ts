import { execFileSync, spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "../bundle.ts";
import type { Mutant } from "./instrument.ts";

/** The numbers of lines, by the path of their file from the root of the repository. */
export type Lines = ReadonlyMap<string, ReadonlySet<number>>;

const SOURCE = /^(protocol|packages\/(?!console\/)[^/]+)\/src\/.*(?<!\.test|\.d|-fixture)\.ts$/;
const CLIENT_FIXTURES = "packages/client/src/testing/";

const isSource = (file: string): boolean => SOURCE.test(file) && !file.startsWith(CLIENT_FIXTURES);
const numbersFrom = (first: number, length: number): number[] => Array.from({ length }, (_, index) => first + index);

/**
 * Returns the new and changed source lines of the working tree, in all packages but the console. A moved file counts only
 * with its changes. Returns `undefined` if the commit is unknown.
 */
export function changedLines(commit: string, cwd: string = root): Lines | undefined {
  const options = { cwd, encoding: "utf8", maxBuffer: 2 ** 28 } as const;
  const base = spawnSync("git", ["merge-base", "--end-of-options", "HEAD", commit], options);
  if (base.status !== 0) return undefined;
  const git = (...words: string[]): string => execFileSync("git", ["-c", "core.quotePath=false", ...words], options);
  const format = ["--unified=0", "--inter-hunk-context=0", "--no-prefix", "--no-color", "--no-ext-diff"];
  const diff = git("diff", ...format, "--find-renames", "-l0", base.stdout.trim(), "--", "protocol", "packages");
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
