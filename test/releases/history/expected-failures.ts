import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Outcome } from "./released-tests.ts";

interface ExpectedFailure {
  readonly file: string;
  readonly name: string;
  matches(outcome: Outcome): boolean;
}

/** Reads `expected-failures.txt`. Throws for a paragraph without a reason. */
export function expectedFailuresOf(release: string): ExpectedFailure[] {
  const paragraphs = readFileSync(join(import.meta.dirname, "expected-failures.txt"), "utf8").split("\n\n");
  return paragraphs.flatMap((paragraph) => {
    if (!paragraph.startsWith("# ")) throw new Error(`These expected failures have no reason:\n${paragraph}`);
    return [...paragraph.matchAll(/^([^#\s]\S*) (\S+) (.+)/gm)].flatMap(([, releases = "", file = "", name = ""]) => {
      const matches = (outcome: Outcome): boolean => outcome.file === file && outcome.name === name;
      return releases.split(",").includes(release) ? [{ file, name, matches }] : [];
    });
  });
}
