// Changes the source in one small place at a time, and checks that `npm test` notices. See README.md.
import { createHash } from "node:crypto";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createVitest } from "vitest/node";
import { root } from "../bundle.ts";
import { exitCodeOf, readArguments, wholeArgument, wrongUsage } from "../run-arguments.ts";
import { allSources, changedLines, type Lines, unreachedLines } from "./changed-lines.ts";
import { CORE } from "./core.ts";
import { instrumented, type Mutant } from "./instrument.ts";
import { hitsOf, judge, type TestFile, testsFor, type Verdict } from "./judge.ts";
import { TestProcess } from "./test-process.ts";

const USAGE = `npm run suites -- mutants [options]

  --since COMMIT mutate the source lines that have changed since a commit, instead of the core
  --all          mutate all sources but the console's screens, instead of the core
  --seed N       selects the sample (default 1)
  --mutants N    size of the sample (default 600, or 100 with --since)
  --only TEXT    mutate only an area, or files whose path contains the text; can be repeated
  --tests TEXT   run only test files whose path contains the text; can be repeated
  --seconds N    give each mutant the nearest test files that take this long together (default 10)
  --at-least N   fail if less than N % of the sample is caught (default 0)
  --jobs N       number of processes (default 2)
  --verbose      also print each caught mutant, and the test that has failed
`;

const { values } = readArguments(USAGE, {
  options: {
    since: { type: "string" },
    all: { type: "boolean", default: false },
    seed: { type: "string", default: "1" },
    mutants: { type: "string" },
    only: { type: "string", multiple: true, default: [""] },
    tests: { type: "string", multiple: true, default: [] },
    seconds: { type: "string", default: "10" },
    "at-least": { type: "string", default: "0" },
    jobs: { type: "string", default: "2" },
    verbose: { type: "boolean", default: false },
  },
});
const seed = wholeArgument("--seed", values.seed, USAGE);
const sampleSize = wholeArgument("--mutants", values.mutants ?? (values.since === undefined ? "600" : "100"), USAGE, 1);
const budgetMs = wholeArgument("--seconds", values.seconds, USAGE, 1) * 1000;
const percentMin = wholeArgument("--at-least", values["at-least"], USAGE);
if (percentMin > 100) wrongUsage(`--at-least must be at most 100, not ${percentMin}`, USAGE);
const changed: Lines | undefined =
  values.since === undefined
    ? undefined
    : (changedLines(values.since) ??
      wrongUsage(`--since needs a commit of this repository, not "${values.since}"`, USAGE));
if (changed !== undefined && values.all) wrongUsage("--since and --all exclude each other", USAGE);
const isOfCore = changed === undefined && !values.all;
const scratch = mkdtempSync(join(tmpdir(), "pulsewire-mutants-"));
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

/** Returns all mutants of the selected files. */
async function selectedMutants(): Promise<Mutant[]> {
  const sources = values.all ? allSources() : [...(changed ?? CORE).keys()];
  const selected = (text: string): string[] => {
    const files = sources.filter((file) => CORE.get(file) === text || file.includes(text));
    if (files.length > 0 || text === "") return files;
    const areas = [...new Set(CORE.values())].join(", ");
    return wrongUsage(`"${text}" is in no selected path. Areas of the core: ${areas}`, USAGE);
  };
  const files = [...new Set(values.only.flatMap(selected))];
  const mutants: Mutant[] = [];
  for (const file of files) mutants.push(...(await instrumented(file)).mutants);
  return mutants;
}

const isWanted = ({ file, line }: Mutant): boolean => changed?.get(file)?.has(line) ?? true;

/** Tells the processes of the tests to load the files of these mutants with their switches, which slow them down. */
function switchOn(mutants: readonly Mutant[]): void {
  process.env.MUTANTS_FILES = join(scratch, "files.json");
  writeFileSync(process.env.MUTANTS_FILES, JSON.stringify([...new Set(mutants.map(({ file }) => file))]));
}

/** Returns what the summary counts a mutant under: its area of the core, or the top folder of its package. */
const groupOf = ({ file }: Mutant): string =>
  (isOfCore ? CORE.get(file) : /^.+?\/src(\/[^/]+(?=\/))?/.exec(file)?.[0]) as string;

function printUnreached(lines: Lines, mutants: readonly Mutant[], tests: readonly TestFile[]): void {
  const isReached = (mutant: Mutant): boolean =>
    tests.some(({ hits, hitsAtLoad }) => hitsOf(hits, mutant) + hitsOf(hitsAtLoad, mutant) > 0);
  for (const [file, numbers] of lines) {
    const ofFile = mutants.filter((mutant) => mutant.file === file);
    const unreached = [...unreachedLines(ofFile, isReached)].filter((line) => numbers.has(line)).sort((a, b) => a - b);
    if (unreached.length === 0) continue;
    console.log(
      `unreached ${file}: ${unreached.length} of ${numbers.size} changed lines: ${shortened(unreached.join(" "), 120)}`,
    );
  }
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
function ranked(mutants: readonly Mutant[]): Mutant[] {
  const seen = new Map<string, number>();
  const ranks = mutants.map(({ file, from, to }) => {
    const content = `${seed} ${file} ${from} ${to}`;
    seen.set(content, (seen.get(content) ?? 0) + 1);
    return createHash("sha1")
      .update(`${content} ${seen.get(content)}`)
      .digest("hex");
  });
  const byRank = new Map(mutants.map((mutant, index) => [ranks[index] as string, mutant]));
  return ranks.sort().map((rank) => byRank.get(rank) as Mutant);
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
  const wanted = all.filter(isWanted);
  if (changed !== undefined && wanted.length === 0) return console.log("no changed source line has a mutant");
  // The surplus replaces the mutants that turn out to run only while their module loads.
  const candidates = ranked(wanted).slice(0, Math.ceil(1.3 * sampleSize) + 20);
  switchOn(changed === undefined ? candidates : all);
  const tests = await selectedTests();
  if (changed !== undefined) printUnreached(changed, all, tests);
  // A module is loaded once, so its constants cannot be switched.
  const switchable = candidates.filter(
    (mutant) =>
      !tests.some(({ hitsAtLoad }) => hitsOf(hitsAtLoad, mutant) > 0) ||
      tests.some(({ hits }) => hitsOf(hits, mutant) > 0),
  );
  const chosen = new Set(switchable.slice(0, sampleSize));
  const sample = wanted.filter((mutant) => chosen.has(mutant));
  console.log(`trying ${sample.length} of ${wanted.length} mutants with seed ${seed}`);
  const verdicts = await inParallel(sample, async (mutant, runner) => {
    const verdict = await judge(mutant, testsFor(mutant, tests, budgetMs), runner);
    print(verdict);
    return verdict;
  });
  for (const area of new Set(sample.map(groupOf))) {
    console.log(
      summaryOf(
        area,
        verdicts.filter(({ mutant }) => groupOf(mutant) === area),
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
  rmSync(scratch, { recursive: true });
});
for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => process.exit(130));
await main();
process.exit();
