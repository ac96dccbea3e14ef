import { join } from "node:path";
import type { Context, Suite } from "../context.ts";
import { settleDisk } from "../disk.ts";
import { type Figure, type Findings, median, OURS } from "../figures.ts";
import { cpuSeconds, FROM_SOURCES, output, residentMb } from "../program.ts";
import { type BenchServer, flagsOf, realMissing, startDurable, startTunedReal, subscribe } from "../servers.ts";
import { shippedFile } from "../shipped.ts";

const WRITERS = [1, 16, 256];
const ENTRY_BYTES = 1024;
const programs = join(import.meta.dirname, "../programs");
const REAL = "Apache Pulsar";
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

interface Kind {
  who: string;
  start(context: Context): Promise<BenchServer>;
}

const startOurs = (cli: string): Promise<BenchServer> =>
  startDurable(cli, ["--bookies", "1", ...flagsOf(SMALL_CACHES)]);

const kinds: readonly Kind[] = [
  { who: OURS, start: ({ bundles }) => startOurs(bundles.cli) },
  { who: REAL, start: () => startTunedReal(["journalSyncData=true", ...ONE_COPY, ...SMALL_CACHES]) },
];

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

async function writers(who: string, server: BenchServer, { quick, progress }: Context): Promise<Figure[]> {
  const figures: Figure[] = [];
  progress(`${who}: warm up`);
  await measured("writers.ts", server.serviceUrl, "bench-warm-up", 16, ENTRY_BYTES, quick ? 3 : 10);
  for (const count of WRITERS) {
    progress(`${who}: ${count} writers`);
    const rounds: Measured[] = [];
    for (let round = 0; round < (quick ? 1 : 3); round++) {
      const topic = `persistent://public/default/bench-writers-${count}-${round}`;
      rounds.push(await measured("writers.ts", server.serviceUrl, topic, count, ENTRY_BYTES, quick ? 3 : 6));
    }
    const by = `1 KiB, ${count} ${count === 1 ? "writer" : "writers"}`;
    const [rate, p99] = [rounds.map((m) => m.perSecond), rounds.map((m) => m.p99Ms)];
    figures.push({ what: `fsynced entries, ${by}`, who, value: median(rate), unit: "entries/s" });
    figures.push({ what: `p99 of a receipt, ${by}`, who, value: median(p99), unit: "ms", more: false });
  }
  return figures;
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

async function backlog(who: string, server: BenchServer, { quick, progress }: Context): Promise<Figure[]> {
  const entries = quick ? 100_000 : 1_000_000;
  const topic = "persistent://public/default/bench-backlog";
  await subscribe(server, topic, "s");
  progress(`${who}: ${entries} entries`);
  const beforeWrite = cpuSeconds(server.pid);
  const write = perSecond("catch-up.ts", server.serviceUrl, topic, entries, ENTRY_BYTES, "write");
  const written = await peakWhile(server.pid, write);
  const writing = (cpuSeconds(server.pid) - beforeWrite) / (entries / 1e6);
  progress(`${who}: read from the start`);
  const read = await perSecond("catch-up.ts", server.serviceUrl, topic, entries, ENTRY_BYTES, "read");
  const count = entries.toLocaleString("en");
  return [
    { what: `memory at most, ${count} entries written`, who, value: written.peakMb, unit: "MB", more: false },
    { what: `written by one, ${count} entries`, who, value: written.value, unit: "entries/s" },
    { what: "server's CPU for that", who, value: writing, unit: "s/M msg", more: false },
    { what: `caught up, ${count} entries`, who, value: read, unit: "entries/s" },
  ];
}

async function run(context: Context): Promise<Findings> {
  const missing = realMissing();
  const notes = missing === undefined ? [] : [`${REAL} skipped: ${missing}`];
  const figures: Figure[] = [];
  const { baseline } = context.everyday;
  if (baseline !== undefined) context.buildPackages();
  const ofBaseline = (folder: string): Kind[] => [
    { who: OURS, start: () => startOurs(shippedFile("server", "cli.cjs")) },
    { who: "baseline", start: () => startOurs(join(folder, "packages/server/dist/cli.cjs")) },
  ];
  for (const kind of baseline === undefined ? kinds : ofBaseline(baseline)) {
    if (kind.who === REAL && missing !== undefined) continue;
    settleDisk();
    const server = await kind.start(context);
    try {
      figures.push(...(await writers(kind.who, server, context)), ...(await backlog(kind.who, server, context)));
    } finally {
      await server.stop();
    }
  }
  notes.push(
    "One bookie, E/Qw/Qa 1/1/1, synced journals. Each writer waits for its receipt. Small caches, so that the backlog is read from files.",
  );
  return { figures, notes };
}

/** Measures durable messages from client to disk, with one and with many writers. */
export const durableLog: Suite = { name: "durable-log", title: "The durable log", run };
