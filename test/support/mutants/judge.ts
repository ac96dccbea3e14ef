import type { Mutant } from "./instrument.ts";
import type { Order, Outcome, TestProcess } from "./test-process.ts";

/** A test file, and its run without a mutant. */
export interface TestFile extends Outcome {
  readonly path: string;
}

export interface Verdict {
  readonly mutant: Mutant;
  /** `survived`: tests run the code, and pass. `uncovered`: no test runs it. */
  readonly result: "caught" | "survived" | "uncovered";
  /** The test file that has failed, and its failure. */
  readonly by?: string;
}

export const hitsOf = (hits: Outcome["hits"], { file, id }: Mutant): number => hits[file]?.[id] ?? 0;

/** Returns the test files that run the place of a mutant and fit into a time. The nearest and quickest come first. */
export function testsFor(mutant: Mutant, tests: readonly TestFile[], budgetMs: number): TestFile[] {
  const folders = mutant.file.split("/");
  const nearness = ({ path }: TestFile): number =>
    folders.findLastIndex((_, last) => path.includes(`/${folders.slice(0, last + 1).join("/")}/`));
  let spentMs = 0;
  return tests
    .filter(({ hits }) => hitsOf(hits, mutant) > 0)
    .sort((a, b) => nearness(b) - nearness(a) || a.durationMs - b.durationMs)
    .filter(({ durationMs }) => {
      const fits = spentMs < budgetMs;
      spentMs += durationMs;
      return fits;
    });
}

/**
 * Runs tests with a mutant until one fails. A failure counts only if the file then passes without the mutant, and
 * fails with it again. Otherwise it came from the leftovers of an earlier mutant, or from a busy machine.
 */
export async function judge(
  mutant: Mutant,
  tests: readonly TestFile[],
  runner: Pick<TestProcess, "run" | "stop">,
): Promise<Verdict> {
  for (const { path, durationMs, hits } of tests) {
    const without: Order = { path, timeoutMs: 1500 + 2 * durationMs };
    const mutated: Order = { ...without, mutant, hitsMax: 10_000 + 100 * hitsOf(hits, mutant) };
    if ((await runner.run(mutated)).failure === undefined) continue;
    if ((await runner.run(without)).failure !== undefined) {
      runner.stop();
      if ((await runner.run(without)).failure !== undefined) continue;
    }
    const { failure } = await runner.run(mutated);
    if (failure !== undefined) return { mutant, result: "caught", by: `${path}: ${failure}` };
  }
  return { mutant, result: tests.length === 0 ? "uncovered" : "survived" };
}
