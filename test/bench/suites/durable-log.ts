import { join } from "node:path";
import type { Context, Suite } from "../context.ts";
import { settleDisk } from "../disk.ts";
import { type Figure, type Findings, LEAD, OURS } from "../figures.ts";
import { cpuSeconds, FROM_SOURCES, output, residentMb } from "../program.ts";
import { mediansOf, orderOf, summaryOf } from "../rounds.ts";
import { type BenchServer, flagsOf, hasReal, REAL, startDurable, startTunedReal, subscribe } from "../servers.ts";
import { shippedFile } from "../shipped.ts";

const WRITERS = [1, 16, 256];
const ROUNDS = 3;
const ENTRY_BYTES = 1024;
const programs = join(import.meta.dirname, "../programs");
/** Small caches, so that the backlog is read from files and memory stays bounded. */
const SMALL_CACHES = [
  "managedLedgerCacheSizeMB=16",
  "dbStorage_writeCacheMaxSizeMb=32",
  "dbStorage_readAheadCacheMaxSizeMb=32",
];

/** One bookie on both sides, because the standalone mode of the real broker has only one. */
const ONE_COPY = [
  "managedLedgerDefaultEnsembleSize=1",
  "managedLedgerDefaultWriteQuorum=1",
  "managedLedgerDefaultAckQuorum=1",
];

const startOurs = (cli: string): Promise<BenchServer> =>
  startDurable(cli, ["--bookies", "1", ...flagsOf(SMALL_CACHES)]);

interface Measured {
  perSecond: number;
  /** p99 latency of a receipt, in ms. */
  p99Ms: number;
}

async function measured(program: string, ...args: (string | number)[]): Promise<Measured> {
  const { lines } = await output([process.execPath, ...FROM_SOURCES, join(programs, program), ...args.map(String)]);
  return JSON.parse(lines[0] ?? "{}") as Measured;
}

async function perSecond(...args: Parameters<typeof measured>): Promise<number> {
  return (await measured(...args)).perSecond;
}

/** A running server. */
interface Side {
  who: string;
  server: BenchServer;
}

async function writers({ who, server }: Side, count: number, round: number, { quick }: Context): Promise<Figure[]> {
  const topic = `persistent://public/default/bench-writers-${count}-${round}`;
  const { perSecond, p99Ms } = await measured(
    "writers.ts",
    server.serviceUrl,
    topic,
    count,
    ENTRY_BYTES,
    quick ? 3 : 6,
  );
  const by = `1 KiB, ${count} ${count === 1 ? "writer" : "writers"}`;
  return [
    { what: `fsynced entries, ${by}`, who, value: perSecond, unit: "entries/s" },
    { what: `p99 of a receipt, ${by}`, who, value: p99Ms, unit: "ms", more: false },
  ];
}

/** Measures the peak memory of a process during an operation. */
async function peakWhile(pid: number, work: Promise<number>): Promise<{ value: number; peakMb: number }> {
  let peakMb = residentMb(pid);
  const watch = setInterval(() => {
    peakMb = Math.max(peakMb, residentMb(pid));
  }, 200);
  try {
    return { value: await work, peakMb };
  } finally {
    clearInterval(watch);
  }
}

async function backlog({ who, server }: Side, round: number, { quick }: Context): Promise<Figure[]> {
  const entries = quick ? 100_000 : 400_000;
  const topic = `persistent://public/default/bench-backlog-${round}`;
  await subscribe(server, topic, "s");
  const beforeWrite = cpuSeconds(server.pid);
  const write = perSecond("catch-up.ts", server.serviceUrl, topic, entries, ENTRY_BYTES, "write");
  const written = await peakWhile(server.pid, write);
  const writing = (cpuSeconds(server.pid) - beforeWrite) / (entries / 1e6);
  const read = await perSecond("catch-up.ts", server.serviceUrl, topic, entries, ENTRY_BYTES, "read");
  const count = entries.toLocaleString("en");
  return [
    { what: `memory at most, ${count} entries written`, who, value: written.peakMb, unit: "MB", more: false },
    { what: `written by one, ${count} entries`, who, value: written.value, unit: "entries/s" },
    { what: "server's CPU for that", who, value: writing, unit: "s/M msg", more: false },
    { what: `caught up, ${count} entries`, who, value: read, unit: "entries/s" },
  ];
}

/** Starts our server and its peer, which is the baseline or the real broker. */
async function startSides(context: Context, stack: AsyncDisposableStack): Promise<Side[]> {
  const started = async (who: string, starting: Promise<BenchServer>): Promise<Side> => ({
    who,
    server: stack.adopt(await starting, (server) => server.stop()),
  });
  const { baseline } = context.everyday;
  context.buildPackages();
  const ours = await started(OURS, startOurs(shippedFile("server", "cli.cjs")));
  if (baseline !== undefined) {
    return [ours, await started("baseline", startOurs(join(baseline, "packages/server/dist/cli.cjs")))];
  }
  if (!hasReal(context)) return [ours];
  return [ours, await started(REAL, startTunedReal(["journalSyncData=true", ...ONE_COPY, ...SMALL_CACHES]))];
}

/** Returns our lead in each row, from the ratios within each round. */
function leadsByRound(figures: readonly Figure[]): Figure[] {
  return [...Map.groupBy(figures, ({ what }) => what)].flatMap(([what, row]) => {
    const ours = row.filter(({ who }) => who === OURS);
    const theirs = row.filter(({ who }) => who !== OURS);
    const leads = theirs.map(({ value, more = true }, round) => {
      const ratio = (ours[round] as Figure).value / value;
      return more ? ratio : 1 / ratio;
    });
    if (leads.length === 0) return [];
    const limits =
      theirs[0]?.who === REAL ? { target: theirs[0].more === false ? 1 : 1.25 } : { required: false as const };
    return { ...LEAD, what, ...summaryOf(leads), ...limits };
  });
}

async function run(context: Context): Promise<Findings> {
  const { quick, progress } = context;
  const rounds = quick ? 1 : ROUNDS;
  await using stack = new AsyncDisposableStack();
  const sides = await startSides(context, stack);
  for (const { who, server } of sides) {
    progress(`${who}: warm up`);
    await measured("writers.ts", server.serviceUrl, "bench-warm-up", 16, ENTRY_BYTES, quick ? 3 : 10);
  }
  const figures: Figure[] = [];
  const inTurns = async (what: string, measure: (side: Side, round: number) => Promise<Figure[]>): Promise<void> => {
    const all: Figure[] = [];
    for (let round = 0; round < rounds; round++) {
      for (const side of orderOf(sides, round)) {
        progress(`${side.who}: ${what}, round ${round + 1} of ${rounds}`);
        settleDisk();
        all.push(...(await measure(side, round)));
      }
    }
    figures.push(...context.show([...mediansOf(all), ...leadsByRound(all)]));
  };
  for (const count of WRITERS) await inTurns(`${count} writers`, (side, round) => writers(side, count, round, context));
  await inTurns("backlog", (side, round) => backlog(side, round, context));
  const notes = [
    "One bookie, E/Qw/Qa 1/1/1, synced journals. Each writer waits for its receipt. Small caches, so that the backlog is read from files.",
    `The servers take turns in ${rounds} rounds. A lead is the median of the ratios within each round.`,
  ];
  return { figures, notes };
}

/** Measures durable messages from client to disk, with one and with many writers. */
export const durableLog: Suite = { name: "durable-log", title: "The durable log", needsNoBundles: true, run };
