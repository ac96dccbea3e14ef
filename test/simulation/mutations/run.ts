// Adds known defects to the product, one at a time, and checks that the simulation finds each of them.

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { buildEdited, type Edit } from "../../support/edited-program.ts";
import { startProgram } from "../../support/program.ts";
import { exitCodeOf, readArguments, wholeArgument, wrongUsage } from "../../support/run-arguments.ts";
import { KINDS } from "../run-options.ts";
import type { Mutation } from "./mutation.ts";
import { MUTATIONS } from "./mutations.ts";

const PAGE = join(import.meta.dirname, "..", "README.md");
const [BEGIN, END] = [
  "<!-- mutations: written by npm run suites -- sim:mutations --write -->",
  "<!-- mutations: end -->",
];
/** Virtual seconds with faults for each seed. */
const SECONDS = 10;
/** Time limit of a process in ms, because a defect can cause an endless loop. */
const PROCESS_MS_MAX = 400_000;

const USAGE = `npm run suites -- sim:mutations [options]

  --only TEXT   run only mutations whose name contains the text
  --every N     run only every N-th mutation
  --jobs N      number of processes (default 2)
  --write       update the table in test/simulation/README.md
`;

const { values } = readArguments(USAGE, {
  options: {
    only: { type: "string", default: "" },
    every: { type: "string", default: "1" },
    jobs: { type: "string", default: "2" },
    write: { type: "boolean", default: false },
  },
});

const buildSimulation = (name: string, edits: readonly Edit[]): Promise<string> =>
  buildEdited({ entry: "test/simulation/run.ts", name, edits });

interface Ran {
  code: number;
  output: string;
}

async function run(program: string, of: Mutation["of"], first: number, seeds: number): Promise<Ran> {
  const given = [
    "--of",
    of,
    "--seed",
    String(first),
    "--seeds",
    String(seeds),
    "--seconds",
    String(SECONDS),
    "--stop",
    "--quiet",
  ];
  const simulation = startProgram(process.execPath, [program, ...given], { errors: "pipe" });
  using _timer = setTimeout(() => simulation.stop(), PROCESS_MS_MAX);
  const exit = await simulation.exit;
  return { code: typeof exit === "number" ? exit : -1, output: simulation.stdout + simulation.stderr };
}

interface Verdict {
  mutation: Mutation;
  caught: boolean;
  /** The seed that found the defect. `by` contains the checkers, or the error. */
  seed: string;
  by: string;
}

/** The cells of the table's rows, by the names of their mutations. */
const RECORDED = new Map(
  readFileSync(PAGE, "utf8")
    .split("\n")
    .map((line) => line.slice(2, -2).split(" | "))
    .map((cells) => [cells[0], cells]),
);

/** Tries the seed of the table first, because it usually still finds the defect. */
async function search(program: string, { name, of, firstSeed = 1, seedsMax }: Mutation): Promise<Ran> {
  const recorded = Number.parseInt(RECORDED.get(name)?.[2] ?? "", 10);
  const again = recorded > firstSeed ? await run(program, of, recorded, 1) : undefined;
  return again?.code === 1 ? again : run(program, of, firstSeed, seedsMax);
}

async function judge(mutation: Mutation): Promise<Verdict> {
  const program = await buildSimulation(mutation.name, mutation.edits);
  const { code, output } = await search(program, mutation);
  const seed = /FAIL \w+ (\d+)/.exec(output)?.[1] ?? "";
  const lines = output.split("\n").filter((line) => line.startsWith("  ") && !line.startsWith("  replay"));
  const names = lines.map((line) => /^ {2}(\w+): /.exec(line)?.[1]).filter((name) => name !== undefined);
  const by = names.length > 0 ? [...new Set(names)].join(", ") : (lines[0]?.trim() ?? "");
  // An edit that uses a name which no longer exists fails every seed, whatever the checkers can find.
  const isOutdated = output.includes("ReferenceError");
  const verdict = { mutation, caught: code === 1 && seed !== "" && !isOutdated, seed, by };
  console.log(`${verdict.caught ? "caught" : "MISSED"} ${mutation.name}: seed ${seed || "none"} ${by.slice(0, 160)}`);
  if (!verdict.caught && code !== 0) console.log(output.slice(-1_500));
  return verdict;
}

/** Runs the seeds that found a defect without one. If one fails, the results are meaningless. */
async function judgeUnbroken(verdicts: readonly Verdict[]): Promise<boolean> {
  const program = await buildSimulation("unbroken", []);
  let good = true;
  for (const of of KINDS) {
    const finding = verdicts.filter(({ mutation, caught }) => caught && mutation.of === of);
    for (const seed of new Set(finding.map((verdict) => Number(verdict.seed)))) {
      const { code, output } = await run(program, of, seed, 1);
      console.log(`${code === 0 ? "ok" : "FAILED"}: seed ${seed} of ${of} without a defect`);
      if (code !== 0) console.log(output);
      good &&= code === 0;
    }
  }
  return good;
}

function cellsOf({ mutation: { name, breaks, firstSeed = 1, seedsMax }, seed, by }: Verdict): string[] {
  return [name, breaks, `${seed} of ${firstSeed - 1 + seedsMax}`, by.replaceAll("|", "/")];
}

/** Keeps the rows of the mutations that have not run. */
function table(verdicts: readonly Verdict[]): string {
  const rows = MUTATIONS.flatMap((mutation) => {
    const verdict = verdicts.find((one) => one.mutation === mutation);
    const cells = verdict === undefined ? RECORDED.get(mutation.name) : cellsOf(verdict);
    return cells === undefined ? [] : `| ${cells.join(" | ")} |`;
  });
  return ["| mutation | effect | found by seed | checkers |", "|---|---|---|---|", ...rows].join("\n");
}

function writePage(verdicts: readonly Verdict[]): void {
  const page = readFileSync(PAGE, "utf8");
  const [before, rest] = page.split(BEGIN);
  const after = rest?.split(END)[1];
  if (before === undefined || after === undefined) throw new Error(`${PAGE} lacks the markers of the table`);
  writeFileSync(PAGE, `${before}${BEGIN}\n\n${table(verdicts)}\n\n${END}${after}`);
}

async function main(): Promise<void> {
  const every = wholeArgument("--every", values.every, USAGE, 1);
  const wanted = MUTATIONS.filter(({ name }) => name.includes(values.only)).filter((_, i) => i % every === 0);
  if (wanted.length === 0) {
    wrongUsage(
      `no mutation contains "${values.only}". Mutations: ${MUTATIONS.map(({ name }) => name).join(", ")}`,
      USAGE,
    );
  }
  const jobs = wholeArgument("--jobs", values.jobs, USAGE, 1);
  const verdicts = new Map<Mutation, Verdict>();
  // The longest searches start first, so that none runs alone at the end.
  const left = wanted.toSorted((a, b) => b.seedsMax - a.seedsMax);
  const worker = async (): Promise<void> => {
    for (let next = left.shift(); next !== undefined; next = left.shift()) verdicts.set(next, await judge(next));
  };
  await Promise.all(Array.from({ length: jobs }, worker));
  const inOrder = wanted.map((mutation) => verdicts.get(mutation) as Verdict);
  const good = await judgeUnbroken(inOrder);
  const caught = inOrder.filter((verdict) => verdict.caught).length;
  console.log(`found ${caught} of ${wanted.length} defects`);
  if (values.write && good && caught === wanted.length) writePage(inOrder);
  process.exitCode = good ? exitCodeOf(caught, wanted.length - caught) : 1;
}

await main();
