import { type Context, SIZES, type Suite } from "../context.ts";
import { diskBytesPerSecond, settleDisk } from "../disk.ts";
import { type Figure, type Findings, leadsOf, OURS } from "../figures.ts";
import { cpuSeconds, residentMb } from "../program.ts";
import { type Latencies, perfConsume, perfLatency, perfProduce } from "../pulsar-perf.ts";
import { mediansOf, orderOf } from "../rounds.ts";
import {
  type BenchServer,
  deleteTopic,
  flagsOf,
  hasReal,
  REAL,
  STORAGE_SIZES,
  startDurable,
  startOurs,
  startTunedReal,
  subscribe,
} from "../servers.ts";

interface Kind {
  who: string;
  /** Set for a configuration without a peer. */
  runsOnce?: true;
  start(context: Context): Promise<BenchServer>;
}

const inMemory: readonly Kind[] = [
  { who: OURS, start: ({ bundles }) => startOurs(bundles.cli, ["--bookies", "1"]) },
  { who: `${OURS} 3/3/2`, runsOnce: true, start: ({ bundles }) => startOurs(bundles.cli) },
  { who: REAL, start: () => startTunedReal() },
];

/** Settings that both servers get. */
const DURABLE = ["journalSyncData=true", ...STORAGE_SIZES];

const onDisk: readonly Kind[] = [
  { who: OURS, start: ({ bundles }) => startDurable(bundles.cli, ["--bookies", "1", ...flagsOf(DURABLE)]) },
  { who: `${OURS} 3/3/2, defaults`, runsOnce: true, start: ({ bundles }) => startDurable(bundles.cli) },
  { who: REAL, start: () => startTunedReal(DURABLE) },
];

const STEADY = { bytes: 1024, perSecond: 5000, warmUpSeconds: 10 };
/**
 * Seconds that count for a latency. Both durations include a flush of the write cache (every 13 s). Only the long one
 * always includes a new journal file (every 50 s).
 */
const COUNTED_SECONDS = { short: 20, long: 60 };
const STEADY_RATE = `${STEADY.perSecond.toLocaleString("en")} msg/s`;
/** Enough that `pulsar-perf` does not spend most of the time on compiling itself. */
const CONSUMED_MAX = { messages: 10_000_000, bytes: 3e9 };
/** A single round can be 30 % off. */
const ROUNDS = 3;
const RATES = /^(produced|consumed)/;

/** Produces at full speed and then consumes the messages. Deletes the topic afterwards. */
async function measureSize(
  who: string,
  server: BenchServer,
  { bytes, text }: (typeof SIZES)[number],
  { quick, progress }: Context,
): Promise<Figure[]> {
  const { serviceUrl, pid } = server;
  const topic = `persistent://public/default/bench-${bytes}`;
  await subscribe(server, topic, "s");
  progress(`${who}: produce, ${text}`);
  const beforeProduce = cpuSeconds(pid);
  const produced = await perfProduce({ serviceUrl, topic }, { bytes, seconds: quick ? 22 : 32 });
  settleDisk();
  const beforeConsume = cpuSeconds(pid);
  progress(`${who}: consume, ${text}`);
  const messages = Math.min(produced.messages, CONSUMED_MAX.messages, Math.floor(CONSUMED_MAX.bytes / bytes));
  const consumed = await perfConsume({ serviceUrl, topic }, "s", messages);
  const producing = (beforeConsume - beforeProduce) / (produced.messages / 1e6);
  const consuming = (cpuSeconds(pid) - beforeConsume) / (messages / 1e6);
  progress(`${who}: ${text}: ${produced.perSecond.toFixed(0)} and ${consumed.perSecond.toFixed(0)} msg/s`);
  await deleteTopic(server, topic);
  return [
    { what: `produced, ${text}`, who, value: produced.perSecond, unit: "msg/s" },
    { what: `consumed, ${text}`, who, value: consumed.perSecond, unit: "msg/s" },
    { what: `server's CPU producing, ${text}`, who, value: producing, unit: "s/M msg", more: false },
    { what: `server's CPU consuming, ${text}`, who, value: consuming, unit: "s/M msg", more: false },
    ...Object.entries({ producing: produced, consuming: consumed }).map(([verb, run]) => {
      const value = run.cpuSeconds / (run.messages / 1e6);
      return { what: `pulsar-perf's CPU ${verb}, ${text}`, who, value, unit: "s/M msg", more: false };
    }),
  ];
}

function latencyOf({ serviceUrl }: BenchServer, countedSeconds: number): Promise<Latencies> {
  const load = { ...STEADY, seconds: STEADY.warmUpSeconds + countedSeconds };
  return perfLatency({ serviceUrl, topic: "persistent://public/default/bench-latency" }, load);
}

async function measureInMemory(who: string, server: BenchServer, context: Context): Promise<Figure[]> {
  const figures: Figure[] = [];
  for (const size of SIZES) figures.push(...(await measureSize(who, server, size, context)));
  context.progress(`${who}: latency at ${STEADY_RATE}`);
  const { p99Ms } = await latencyOf(server, COUNTED_SECONDS.short);
  figures.push({ what: `p99 at ${STEADY_RATE}, 1 KiB`, who, value: p99Ms, unit: "ms", more: false });
  figures.push({ what: "resident memory after that", who, value: residentMb(server.pid), unit: "MB", more: false });
  return figures;
}

/** Starts each server anew for each round, and returns the medians. */
async function measureAll(
  kinds: readonly Kind[],
  context: Context,
  measure: typeof measureInMemory,
  rounds: number = context.quick ? 1 : ROUNDS,
): Promise<Findings> {
  if (!hasReal(context, { needsTools: true })) return { figures: [], notes: [] };
  const figures: Figure[] = [];
  const compared = kinds.filter(({ runsOnce }) => !runsOnce);
  const turns = Array.from({ length: rounds }, (_, round) => (round === 0 ? kinds : orderOf(compared, round)));
  for (const kind of turns.flat()) {
    settleDisk();
    const server = await kind.start(context);
    try {
      figures.push(...(await measure(kind.who, server, context)));
    } finally {
      await server.stop();
    }
  }
  const notes = ["Java's pulsar-perf uses most of the CPU. E/Qw/Qa is 1/1/1 unless the column says otherwise."];
  if (rounds > 1) notes.push(`A figure with a range is the median of ${rounds} rounds. The others are from one round.`);
  return { figures: mediansOf(figures), notes };
}

async function runInMemory(context: Context): Promise<Findings> {
  const { figures, notes } = await measureAll(inMemory, context, measureInMemory);
  const small = figures.find(({ what, who }) => what === "produced, 100 B" && who === `${OURS} 3/3/2`);
  if (small !== undefined) Object.assign(small, { target: 1_200_000, required: false });
  figures.push(...leadsOf(figures, RATES, 1.5), ...leadsOf(figures, /^p99/, 1));
  return { figures, notes: [...notes, "Ours stores messages in memory, and the real broker writes without fsync."] };
}

async function runOnDisk(context: Context): Promise<Findings> {
  const size = SIZES[0] as (typeof SIZES)[number];
  const { figures, notes } = await measureAll(onDisk, context, (who, server) =>
    measureSize(who, server, size, context),
  );
  if (figures.length === 0) return { figures, notes };
  // A bookie writes each message twice: to its journal and to an entry log.
  const value = (await diskBytesPerSecond(context.quick ? 3 : 10)) / (2 * size.bytes);
  figures.push(
    { what: `produced, ${size.text}`, who: "bare disk", value, unit: "msg/s" },
    ...leadsOf(figures, RATES, 1.25),
  );
  return { figures, notes: [...notes, "Both sync their journal before they acknowledge."] };
}

const durableSeconds = (quick: boolean): number => (quick ? COUNTED_SECONDS.short : COUNTED_SECONDS.long);

/** Measures several times, because a single run can miss a stall. First stores and deletes some gigabytes. */
async function measureLatencies(who: string, server: BenchServer, { quick, progress }: Context): Promise<Figure[]> {
  progress(`${who}: warm up`);
  const earlier = { serviceUrl: server.serviceUrl, topic: "persistent://public/default/bench-earlier" };
  await subscribe(server, earlier.topic, "s");
  await perfProduce(earlier, { bytes: 1024, seconds: 12 });
  await deleteTopic(server, earlier.topic);
  const figures: Figure[] = [];
  for (let run = 1; run <= (quick ? 2 : 5); run++) {
    const { p50Ms, p99Ms, maxMs } = await latencyOf(server, durableSeconds(quick));
    progress(`${who}: run ${run}: ${p99Ms} ms`);
    // A single pause does not show in the p99 unless it takes a hundredth of the run.
    const values = Object.entries({ p50: p50Ms, p99: p99Ms, maximum: maxMs });
    figures.push(...values.map(([what, value]) => ({ what, who, value, unit: "ms", more: false })));
  }
  return figures;
}

/** Runs each server alone, because an idle one would write its cache during the measurement of another. */
async function runLatencies(context: Context): Promise<Findings> {
  const { figures, notes } = await measureAll(onDisk, context, measureLatencies, 1);
  const method = `${STEADY_RATE} of 1 KiB. The last ${durableSeconds(context.quick)} seconds of each run count.`;
  return { figures: [...figures, ...leadsOf(figures, /^p99/, 1)], notes: [...notes, method] };
}

export const servers: Suite = { name: "servers", title: "Servers under pulsar-perf", run: runInMemory };
export const durable: Suite = { name: "durable", title: "Durable servers under pulsar-perf", run: runOnDisk };
export const durableLatency: Suite = {
  name: "durable-latency",
  title: "Latency of durable servers",
  run: runLatencies,
};
