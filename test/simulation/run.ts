import { startProgram } from "../support/program.ts";
import { exitCodeOf } from "../support/run-arguments.ts";
import type { AllowanceCounts } from "./allowance-counter.ts";
import { type ClientSeedResult, runClientSeed } from "./clients/run-client-seed.ts";
import type { PlannedStorage } from "./plan.ts";
import { planLines } from "./plan-lines.ts";
import { type RegionSeedResult, runRegionSeed } from "./regions/run-region-seed.ts";
import { kindsOf, type Options, parseOptions, type What } from "./run-options.ts";
import { type ClusterSeedResult, runSeed } from "./run-seed.ts";
import { runScalableSeed, type ScalableSeedResult } from "./scalable/run-scalable-seed.ts";
import { type SeedOptions, type SeedResult, stackOf } from "./seed-runner.ts";
import { runStorageSeed, type StorageSeedResult } from "./storage/run-storage-seed.ts";
import { Totals } from "./totals.ts";
import { namesOf } from "./workers/queue/queue-features.ts";
import { runWorkerSeed, type WorkerSeedResult } from "./workers/run-worker-seed.ts";

/** Uncaught errors. They count as failures of the seed that was running. */
const stray: unknown[] = [];
process.on("unhandledRejection", (error) => stray.push(error));
process.on("uncaughtException", (error) => stray.push(error));

interface Outcome {
  failures: string[];
  simulatedMs: number;
  faults: Readonly<Record<string, number>>;
  allowances: AllowanceCounts;
  description: string;
}

function describeCluster({ plan, events, sent, delivered }: ClusterSeedResult): string {
  const { brokers, bookies, ensembleSize, writeQuorum, ackQuorum } = plan.cluster;
  return [
    `${brokers} brokers, ${bookies} bookies ${plan.storage === "disks" ? "on disks" : "in memory"}, E/Qw/Qa ${ensembleSize}/${writeQuorum}/${ackQuorum}`,
    `${plan.deduplication ? "" : "no "}deduplication, ${plan.topics.length} topics, ${plan.producers.length} producers`,
    `${plan.consumers.length} consumers, ${sent} sent, ${delivered} delivered, ${events} events`,
  ].join(", ");
}

function describeStorage({ plan, events, appended, stored, tenures, orphans }: StorageSeedResult): string {
  const { ensembleSize, writeQuorum, ackQuorum } = plan.ledger;
  return [
    `${plan.bookies} bookies, E/Qw/Qa ${ensembleSize}/${writeQuorum}/${ackQuorum}, ${plan.logs.length} logs`,
    `${tenures} takeovers, ${orphans} orphans, ${appended} appended, ${stored} acknowledged, ${events} events`,
  ].join(", ");
}

function describeRegions({ plan, events, sent, stored, connects }: RegionSeedResult): string {
  const { regions, cluster, deduplication } = plan;
  return [
    `${regions.length} regions with ${cluster.brokers} brokers, ${deduplication ? "" : "no "}deduplication`,
    `${connects} connections between regions, ${sent} sent, ${stored} stored, ${events} events`,
  ].join(", ");
}

function describeScalable({ plan, events, sent, delivered, changes, segments }: ScalableSeedResult): string {
  const { cluster, deduplication, groups } = plan;
  return [
    `${cluster.brokers} brokers, ${deduplication ? "" : "no "}deduplication, ${groups.length} consumers`,
    `${changes} layout changes, ${segments} segments, ${sent} sent, ${delivered} delivered, ${events} events`,
  ].join(", ");
}

function describeWorkers({ plan, events, workers, attempts, deadLetters }: WorkerSeedResult): string {
  return [
    `${plan.queue ? `queue, ${plan.queue.profile}` : plan.profile}${plan.trouble === undefined ? "" : ` (${plan.trouble})`}, ${plan.type}, ${workers} workers with ${[...new Set(plan.ways)].join(" and ")}`,
    ...(plan.features ? namesOf(plan.features) : []),
    ...(plan.blocking ? [`blocks of ${plan.blocking.blockMs} ms`] : []),
    `${plan.jobs} jobs, ${attempts} attempts, ${deadLetters} dead letters, ${events} events`,
  ].join(", ");
}

function describeClients({ plan, events, calls, delivered, gaps }: ClientSeedResult): string {
  const roles = plan.applications.map(({ role }) => role).join(", ");
  return `${roles}, ${calls} calls, ${delivered} delivered, ${gaps} reported gaps, ${events} events`;
}

/** Whether a trace line is a message between nodes. */
const isMessage = (line: string): boolean => / [>~] /.test(line);

type Output = Pick<SeedOptions<object>, "onPlan" | "onLine">;

/** For a single seed, prints its plan and errors. Messages are printed only with `--trace`. */
function outputOf({ seeds, quiet, trace }: Options): Output {
  if (quiet || (seeds > 1 && !trace)) return {};
  return {
    onPlan: (plan) => {
      for (const line of planLines(plan)) console.log(line);
    },
    onLine: (line) => {
      if (trace || !isMessage(line)) console.log(line);
    },
  };
}

/** The options of a seed, whatever its kind. */
interface Playing extends SeedOptions<object> {
  storage?: PlannedStorage;
}

type Played = SeedResult<object>;

type Simulate = (options: Playing) => Promise<[result: Played, description: string]>;

function described<R extends Played>(run: (options: Playing) => Promise<R>, describe: (result: R) => string): Simulate {
  return async (options) => {
    const result = await run(options);
    return [result, describe(result)];
  };
}

const simulations: Readonly<Record<What, Simulate>> = {
  cluster: described(runSeed, describeCluster),
  offload: described((options) => runSeed({ ...options, offload: true }), describeCluster),
  regions: described(runRegionSeed, describeRegions),
  scalable: described(runScalableSeed, describeScalable),
  storage: described(runStorageSeed, describeStorage),
  workers: described(runWorkerSeed, describeWorkers),
  queues: described((options) => runWorkerSeed({ ...options, isQueue: true }), describeWorkers),
  clients: described(runClientSeed, describeClients),
};

async function play(what: What, seed: number, given: Options): Promise<Outcome> {
  const { seconds, storage } = given;
  const seedOptions = { seed, seconds, ...outputOf(given) };
  const kept = storage === undefined ? {} : { storage };
  const fromMs = performance.now();
  const [result, said] = await simulations[what]({ ...seedOptions, ...kept });
  const failures = [...result.failures, ...stray.splice(0).map((error) => `uncaught error: ${stackOf(error)}`)];
  const { simulatedMs, hash, faults, allowances } = result;
  const took = `${(simulatedMs / 1000).toFixed(1)} s in ${((performance.now() - fromMs) / 1000).toFixed(1)} s`;
  return { failures, simulatedMs, faults, allowances, description: `${said}, ${took}, hash ${hash}` };
}

/** Runs some of the seeds in another process and prints its output. Returns the number of passed and failed seeds. */
async function playElsewhere(
  given: Options,
  seed: number,
  seeds: number,
  totals: Totals,
): Promise<[passed: number, failed: number]> {
  const args = ["--seed", String(seed), "--seeds", String(seeds), "--seconds", String(given.seconds)];
  if (given.durationMs !== undefined) args.push("--hours", String(given.durationMs / 3_600_000));
  if (given.what !== undefined) args.push("--of", given.what);
  if (given.storage !== undefined) args.push("--storage", given.storage);
  for (const flag of ["stop", "trace", "quiet"] as const) if (given[flag]) args.push(`--${flag}`);
  // If the process ends without a summary, all of its seeds have failed.
  let sum: [number, number] = [0, given.durationMs === undefined ? seeds * (given.what === undefined ? 2 : 1) : 1];
  const output = (line: string): void => {
    const found = /^(\d+) passed, (\d+) failed$/.exec(line);
    if (found === null && !totals.addLine(line)) console.log(line);
    if (found !== null) sum = [Number(found[1]), Number(found[2])];
  };
  await startProgram(process.execPath, [...process.execArgv, process.argv[1] as string, ...args], { output }).exit;
  return sum;
}

async function shared(given: Options): Promise<void> {
  const { seed, seeds, jobs } = given;
  const part = Math.ceil(seeds / jobs);
  const parts = Array.from({ length: jobs }, (_, i) => Math.max(0, Math.min(part, seeds - i * part)));
  const totals = new Totals();
  const played = parts.map((count, i) =>
    count === 0 ? ([0, 0] as const) : playElsewhere(given, seed + i * part, count, totals),
  );
  const sums = await Promise.all(played);
  const sumOf = (at: 0 | 1): number => sums.reduce((sum, one) => sum + one[at], 0);
  const [passed, failed] = [sumOf(0), sumOf(1)];
  console.log(totals.lines.join("\n"));
  console.log(`${passed} passed, ${failed} failed`);
  process.exitCode = exitCodeOf(passed, failed);
}

async function main(): Promise<void> {
  const given = parseOptions();
  if (given.jobs > 1) return shared(given);
  const { seed: first, seeds, seconds, what, stop, quiet, storage } = given;
  const { durationMs = Number.POSITIVE_INFINITY } = given;
  const last = Number.isFinite(durationMs)
    ? `on, for ${(durationMs / 3_600_000).toFixed(2)} hours,`
    : `to ${first + seeds - 1}`;
  console.log(`seeds ${first} ${last} of ${what ?? "all kinds"}, ${seconds} s each`);
  const startMs = performance.now();
  const totals = new Totals();
  let [passed, failed] = [0, 0];
  const isOver = (): boolean => performance.now() - startMs >= durationMs || (stop && failed > 0);
  for (let seed = first; seed < first + seeds && !isOver(); seed++) {
    for (const kind of kindsOf(seed, what)) {
      const { failures, description, faults, allowances, simulatedMs: ms } = await play(kind, seed, given);
      totals.add(faults, ms);
      totals.allowances.add(kind, allowances);
      if (!quiet) console.log(`${failures.length === 0 ? "ok  " : "FAIL"} ${kind} ${seed}: ${description}`);
      if (failures.length === 0) passed++;
      else {
        failed++;
        if (quiet) console.log(`FAIL ${kind} ${seed}`);
        for (const failure of failures) console.log(`  ${failure}`);
        const kept = storage === undefined || kind === "storage" ? "" : ` --storage ${storage}`;
        console.log(`  replay: npm run sim -- --of ${kind} --seed ${seed} --seconds ${seconds}${kept} --trace`);
      }
    }
  }
  console.log(totals.lines.join("\n"));
  console.log(`${(totals.simulatedMs / (performance.now() - startMs)).toFixed(0)} simulated seconds per second`);
  console.log(`${passed} passed, ${failed} failed`);
  process.exitCode = exitCodeOf(passed, failed);
}

// The listeners above would hide an error that is thrown here.
await main().catch((error: unknown) => {
  console.error(stackOf(error));
  process.exitCode = 1;
});
