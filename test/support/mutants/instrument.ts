import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "../bundle.ts";

/** One small change to a source file. */
export interface Mutant {
  /** From the root of the repository. */
  readonly file: string;
  /** Unique within the file. */
  readonly id: string;
  readonly line: number;
  readonly from: string;
  readonly to: string;
}

export interface Instrumented {
  /** The source with all its mutants. `globalThis.__stryker__[file]` selects one, and counts which of them run. */
  readonly code: string;
  readonly mutants: readonly Mutant[];
}

const CACHE = join(root, ".cache", "mutants");
/** Texts are mostly messages, whose wording no test has to repeat. */
const EXCLUDED = ["StringLiteral"];

async function instrument(file: string, content: string): Promise<Instrumented> {
  const { Instrumenter } = await import("@stryker-mutator/instrumenter");
  const silent = { debug: () => undefined, info: () => undefined, warn: console.warn, isDebugEnabled: () => false };
  const { files, mutants } = await new Instrumenter(silent).instrument([{ name: file, content, mutate: true }], {
    plugins: null,
    excludedMutations: EXCLUDED,
    ignorers: [],
  });
  const lines = content.split("\n");
  const offsetOf = ({ line, column }: { line: number; column: number }): number =>
    lines.slice(0, line).reduce((sum, text) => sum + text.length + 1, column);
  return {
    code: files[0].content.replaceAll("g.__stryker__", `g.__stryker__[${JSON.stringify(file)}]`),
    mutants: mutants
      .filter(({ status }) => status !== "Ignored")
      .map(({ id, location: { start, end }, replacement }) => ({
        file,
        id,
        line: start.line + 1,
        from: content.slice(offsetOf(start), offsetOf(end)),
        to: replacement,
      })),
  };
}

/** Adds Stryker's mutants to a copy of a file. The result is cached, because Stryker takes long. */
export async function instrumented(file: string): Promise<Instrumented> {
  // Stryker prints `(a as number)++` without its brackets. Spaces keep the positions.
  const content = readFileSync(join(root, file), "utf8").replaceAll(/ as \w+(?=\)(\+\+|--))/g, (cast) =>
    " ".repeat(cast.length),
  );
  const cached = join(CACHE, `${createHash("sha1").update(`${file} ${EXCLUDED} ${content}`).digest("hex")}.json`);
  if (existsSync(cached)) return JSON.parse(readFileSync(cached, "utf8"));
  const result = await instrument(file, content);
  mkdirSync(CACHE, { recursive: true });
  writeFileSync(cached, JSON.stringify(result));
  return result;
}
