// Changes the core in one small place at a time, and checks that `npm test` notices. See README.md.
import { createHash } from "node:crypto";
import { createVitest } from "vitest/node";
import { root } from "../bundle.ts";
import { exitCodeOf, readArguments, wholeArgument, wrongUsage } from "../run-arguments.ts";
import { CORE } from "./core.ts";
import { instrumented, type Mutant } from "./instrument.ts";
import { hitsOf, judge, type TestFile, testsFor, type Verdict } from "./judge.ts";
import { TestProcess } from "./test-process.ts";

const USAGE = `npm run suites -- mutants [options]

  --seed N       selects the sample (default 1)
  --mutants N    size of the sample (default 600)
  --only TEXT    mutate only an area, or files whose path contains the text; can be repeated
  --tests TEXT   run only test files whose path contains the text; can be repeated
  --seconds N    give each mutant the nearest test files that take this long together (default 10)
  --at-least N   fail if less than N % of the sample is caught (default 0)
  --jobs N       number of processes (default 2)
  --verbose      also print each caught mutant, and the test that has failed
`;

const { values } = readArguments(USAGE, {
  options: {
    seed: { type: "string", default: "1" },
    mutants: { type: "string", default: "600" },
    only: { type: "string", multiple: true, default: [""] },
    tests: { type: "string", multiple: true, default: [] },
    seconds: { type: "string", default: "10" },
    "at-least": { type: "string", default: "0" },
    jobs: { type: "string", default: "2" },
    verbose: { type: "boolean", default: false },
  },
});
const seed = wholeArgument("--seed", values.seed, USAGE);
const sampleSize = wholeArgument("--mutants", values.mutants, USAGE, 1);
const budgetMs = wholeArgument("--seconds", values.seconds, USAGE, 1) * 1000;
const percentMin = wholeArgument("--at-least", values["at-least"], USAGE);
if (percentMin > 100) wrongUsage(`--at-least must be at most 100, not ${percentMin}`, USAGE);
const runners = Array.from({ length: wholeArgument("--jobs", values.jobs, USAGE, 1) }, () => new TestProcess());

async function inParallel<T, R>(items: readonly T[], work: (item: T, runner: TestProcess) => Promise<R>): Promise<R[]> {
  const results: R[] = [];
  const left = items.entries();
  await Promise.all(
    runners.map(async (runner) => {
      for (const [index, item] of left) results[index] = await work(item, runner);
    }),
  );
  return results;
}

async function selectedMutants(): Promise<Mutant[]> {
  const selected = (text: string): string[] => {
    const files = [...CORE].filter(([file, area]) => area === text || file.includes(text)).map(([file]) => file);
    const areas = [...new Set(CORE.values())].join(", ");
    return files.length > 0 ? files : wrongUsage(`"${text}" is in no path of the core. Areas: ${areas}`, USAGE);
  };
  const mutants: Mutant[] = [];
  for (const file of new Set(values.only.flatMap(selected))) mutants.push(...(await instrumented(file)).mutants);
  return mutants;
}

/** Runs the files of `npm test` without a mutant, to learn what each of them covers. */
async function selectedTests(): Promise<TestFile[]> {
  const vitest = await createVitest("test", { root, watch: false });
  const paths = (await vitest.globTestSpecifications(values.tests)).map(({ moduleId }) => moduleId).sort();
  await vitest.close();
  if (paths.length === 0) wrongUsage(`no file of npm test contains ${values.tests.join(" or ")}`, USAGE);
  console.log(`running ${paths.length} test files without mutants`);
  const tests = await inParallel(paths, async (path, runner) => ({
    path,
    ...(await runner.run({ path, timeoutMs: 60_000 })),
  }));
  const failed = tests.filter(({ failure }) => failure !== undefined);
  if (failed.length === 0) return tests;
  throw new Error(
    `Tests fail without a mutant:\n${failed.map(({ path, failure }) => `${path}: ${failure}`).join("\n")}`,
  );
}

/** Ranks mutants by their content, so that a change elsewhere keeps most of a sample. */
function sampleOf(mutants: readonly Mutant[]): Mutant[] {
  const seen = new Map<string, number>();
  const ranks = mutants.map(({ file, from, to }) => {
    const content = `${seed} ${file} ${from} ${to}`;
    seen.set(content, (seen.get(content) ?? 0) + 1);
    return createHash("sha1")
      .update(`${content} ${seen.get(content)}`)
      .digest("hex");
  });
  const chosen = new Set(ranks.toSorted().slice(0, sampleSize));
  return mutants.filter((_, index) => chosen.has(ranks[index] as string));
}

function shortened(text: string, length: number): string {
  const line = text.replaceAll(/\s+/g, " ");
  return line.length > length ? `${line.slice(0, length)}…` : line;
}

function print({ mutant: { file, line, from, to }, result, by }: Verdict): void {
  if (result === "caught" && !values.verbose) return;
  console.log(`${result} ${file}:${line}  ${shortened(from, 90)}  →  ${shortened(to, 90)}`);
  if (by !== undefined) console.log(`  ${shortened(by.replace(`${root}/`, ""), 200)}`);
}

function summaryOf(name: string, verdicts: readonly Verdict[]): string {
  const count = (wanted: Verdict["result"]): number => verdicts.filter(({ result }) => result === wanted).length;
  const share = ((100 * count("caught")) / verdicts.length).toFixed(1);
  return `${name}: ${count("caught")} of ${verdicts.length} caught (${share} %), ${count("survived")} survived, ${count("uncovered")} uncovered`;
}

async function main(): Promise<void> {
  const all = await selectedMutants();
  const tests = await selectedTests();
  // A module is loaded once, so its constants cannot be switched.
  const switchable = all.filter(
    (mutant) =>
      !tests.some(({ hitsAtLoad }) => hitsOf(hitsAtLoad, mutant) > 0) ||
      tests.some(({ hits }) => hitsOf(hits, mutant) > 0),
  );
  const sample = sampleOf(switchable);
  console.log(`trying ${sample.length} of ${switchable.length} mutants with seed ${seed}`);
  const verdicts = await inParallel(sample, async (mutant, runner) => {
    const verdict = await judge(mutant, testsFor(mutant, tests, budgetMs), runner);
    print(verdict);
    return verdict;
  });
  for (const area of new Set(sample.map(({ file }) => CORE.get(file) as string))) {
    console.log(
      summaryOf(
        area,
        verdicts.filter(({ mutant }) => CORE.get(mutant.file) === area),
      ),
    );
  }
  console.log(summaryOf("all", verdicts));
  const caught = verdicts.filter(({ result }) => result === "caught").length;
  const isTooFew = 100 * caught < percentMin * verdicts.length;
  if (isTooFew) console.error(`FAILED: less than ${percentMin} % are caught`);
  process.exitCode = exitCodeOf(verdicts.length, Number(isTooFew));
}

process.on("exit", () => {
  for (const runner of runners) runner.stop();
});
for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => process.exit(130));
await main();
process.exit();
