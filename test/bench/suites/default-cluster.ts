import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { Context, Suite } from "../context.ts";
import { settleDisk } from "../disk.ts";
import { type Figure, type Findings, OURS } from "../figures.ts";
import { cpuSeconds, output, TSX } from "../program.ts";
import { orderOf, summaryOf } from "../rounds.ts";
import { type BenchServer, startDurable, subscribe } from "../servers.ts";
import { shippedFile } from "../shipped.ts";

const BYTES = 1024;

/** The rows, each with the ratio to the baseline that it needs and the one that it aims for. */
const ROWS = {
  batchCpu: { what: "CPU for batches", unit: "s/M msg", more: false, required: 0.75, target: 0.55 },
  batchRate: { what: "produced in batches", unit: "msg/s", required: 0.95, target: 1.5 },
  singleRate: { what: "produced without batches", unit: "msg/s", required: 0.9, target: 1 },
  batchLag: { what: "consumed a minute later, in batches", unit: "msg/s", required: 0.9, target: 1 },
  singleLag: { what: "consumed a minute later, without batches", unit: "msg/s", required: 0.9, target: 1 },
  p99: { what: "p99 at 5,000 msg/s", unit: "ms", more: false, required: 1.2, target: 1 },
} as const;

type Round = Record<keyof typeof ROWS, number>;

const topicOf = (name: string): string => `persistent://public/default/bench-${name}`;

async function resultOf<T>(program: string, server: BenchServer, name: string, ...rest: unknown[]): Promise<T> {
  const args = [join(import.meta.dirname, "../programs", program), server.serviceUrl, topicOf(name), ...rest];
  const { lines } = await output([process.execPath, ...TSX, ...args.map(String)]);
  return JSON.parse(lines[0] ?? "{}") as T;
}

async function rateOf(server: BenchServer, name: string, messages: number, mode: string): Promise<number> {
  return (await resultOf<{ perSecond: number }>("catch-up.ts", server, name, messages, BYTES, mode)).perSecond;
}

async function measure(server: BenchServer, quick: boolean): Promise<Round> {
  const batched = quick ? 300_000 : 600_000;
  const single = batched / 4;
  for (const name of ["warm-up", "batches", "single"]) await subscribe(server, topicOf(name), "s");
  await rateOf(server, "warm-up", 100_000, "write-batches");
  const before = cpuSeconds(server.pid);
  const startMs = performance.now();
  const batchRate = await rateOf(server, "batches", batched, "write-batches");
  const batchCpu = (cpuSeconds(server.pid) - before) / (batched / 1e6);
  const singleRate = await rateOf(server, "single", single, "write");
  // These messages also push the earlier ones out of the server's own caches.
  const { p99Ms } = await resultOf<{ p99Ms: number }>("fixed-rate.ts", server, "latency", 5000, BYTES, 26);
  await sleep(Math.max(0, startMs + 60_000 - performance.now()));
  const batchLag = await rateOf(server, "batches", batched, "read");
  const singleLag = await rateOf(server, "single", single, "read");
  return { batchCpu, batchRate, singleRate, batchLag, singleLag, p99: p99Ms };
}

async function run({ everyday, quick, progress, buildPackages }: Context): Promise<Findings> {
  const { baseline, rounds = quick ? 2 : 5 } = everyday;
  if (baseline === undefined) return { figures: [], notes: ["skipped: it needs --baseline"] };
  buildPackages(["server"]);
  const ours = { who: OURS, cli: shippedFile("server", "cli.cjs"), rounds: [] as Round[] };
  const theirs = { who: "baseline", cli: join(baseline, "packages/server/dist/cli.cjs"), rounds: [] as Round[] };
  for (let round = 0; round < rounds; round++) {
    for (const version of orderOf([ours, theirs], round)) {
      settleDisk();
      const server = await startDurable(version.cli);
      try {
        version.rounds.push(await measure(server, quick));
        progress(`${version.who}: ${JSON.stringify(version.rounds.at(-1))}`);
      } finally {
        await server.stop();
      }
    }
  }
  const figures = (Object.keys(ROWS) as (keyof Round)[]).flatMap((key): Figure[] => {
    const { required, target, ...row } = ROWS[key];
    const ratios = ours.rounds.map((values, round) => values[key] / (theirs.rounds[round] as Round)[key]);
    return [
      ...[ours, theirs].map(({ who, rounds }) => ({ ...row, who, ...summaryOf(rounds.map((values) => values[key])) })),
      { ...row, section: "Against the baseline", who: OURS, unit: "×", ...summaryOf(ratios), required, target },
    ];
  });
  return { figures, notes: [`Medians of ${rounds} alternating rounds, each with a new server and messages of 1 KiB.`] };
}

/** Compares the default cluster, with three copies in one data directory, with that of another checkout. */
export const defaultCluster: Suite = {
  name: "default-cluster",
  title: "The default cluster on a disk",
  needsNoBundles: true,
  run,
};
