import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { root } from "../../support/bundle.ts";
import type { Context, Suite } from "../context.ts";
import { type Figure, type Findings, median, OURS } from "../figures.ts";
import { output } from "../program.ts";

/** Maximum delay of another client's messages during an attack, in ms. */
const LATENCY_MS = 100;

interface Report {
  testResults: { assertionResults: { title: string; meta: { latencyMs?: number } }[] }[];
}

/** Runs the attacks of `test/failures/hostile`, and returns the latency that each of them has recorded. */
async function latencies(): Promise<[title: string, latencyMs: number][]> {
  const file = join(root, ".cache", `bench-attacks-${process.pid}.json`);
  const vitest = [process.execPath, join(root, "node_modules", "vitest", "vitest.mjs"), "run", "--root", root];
  const reporting = ["--reporter=dot", "--reporter=json", `--outputFile.json=${file}`];
  try {
    await output([...vitest, "--mode=long", "--maxWorkers=1", ...reporting, "attacks.test.ts"]);
    const { testResults }: Report = JSON.parse(readFileSync(file, "utf8"));
    return testResults
      .flatMap(({ assertionResults }) => assertionResults)
      .flatMap(({ title, meta: { latencyMs } }) => (latencyMs === undefined ? [] : [[title, latencyMs]]));
  } finally {
    rmSync(file, { force: true });
  }
}

async function run({ quick, progress }: Context): Promise<Findings> {
  const times = new Map<string, number[]>();
  for (let round = 1; round <= (quick ? 1 : 3); round++) {
    progress(`attacks, round ${round}`);
    for (const [title, latencyMs] of await latencies()) times.set(title, [...(times.get(title) ?? []), latencyMs]);
  }
  const figures = [...times].map(
    ([what, values]): Figure => ({
      what,
      who: OURS,
      value: median(values),
      unit: "ms",
      more: false,
      target: LATENCY_MS,
    }),
  );
  return {
    figures,
    notes: ["Each attack runs once in a server, so the times include compiling the code that it reaches."],
  };
}

export const attacks: Suite = { name: "attacks", title: "Longest delay of another client while the server", run };
