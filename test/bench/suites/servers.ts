import { type Context, SIZES, type Suite } from "../context.ts";
import { type Figure, type Findings, OURS } from "../figures.ts";
import { cpuSeconds, residentMb } from "../program.ts";
import { hasPulsarPerf, perfConsume, perfProduce } from "../pulsar-perf.ts";
import {
  type BenchServer,
  deleteTopic,
  flagsOf,
  realMissing,
  startDurable,
  startOurs,
  startReal,
  subscribe,
} from "../servers.ts";

interface Kind {
  who: string;
  start(context: Context): Promise<BenchServer>;
}

const REAL = "Apache Pulsar";

const inMemory: readonly Kind[] = [
  { who: OURS, start: ({ bundles }) => startOurs(bundles.cli, ["--bookies", "1"]) },
  { who: `${OURS} 3/3/2`, start: ({ bundles }) => startOurs(bundles.cli) },
  { who: REAL, start: () => startReal() },
];

/** Settings that both servers get. */
const DURABLE = ["journalSyncData=true", "journalMaxSizeMB=256", "dbStorage_writeCacheMaxSizeMb=128"];

const onDisk: readonly Kind[] = [
  { who: OURS, start: ({ bundles }) => startDurable(bundles.cli, ["--bookies", "1", ...flagsOf(DURABLE)]) },
  { who: `${OURS} 3/3/2, defaults`, start: ({ bundles }) => startDurable(bundles.cli) },
  { who: REAL, start: () => startReal(DURABLE) },
];

const LATENCY_PER_SECOND = 5000;
const CONSUMED_MAX = 3_000_000;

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
  const beforeConsume = cpuSeconds(pid);
  progress(`${who}: consume, ${text}`);
  const messages = Math.min(produced.messages, CONSUMED_MAX);
  const consumed = await perfConsume({ serviceUrl, topic }, "s", messages);
  const producing = (beforeConsume - beforeProduce) / (produced.messages / 1e6);
  const consuming = (cpuSeconds(pid) - beforeConsume) / (messages / 1e6);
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

async function measureInMemory(who: string, server: BenchServer, context: Context): Promise<Figure[]> {
  const figures: Figure[] = [];
  for (const size of SIZES) figures.push(...(await measureSize(who, server, size, context)));
  const rate = `${LATENCY_PER_SECOND.toLocaleString("en")} msg/s`;
  context.progress(`${who}: latency at ${rate}`);
  const at = { serviceUrl: server.serviceUrl, topic: "persistent://public/default/bench-latency" };
  const seconds = context.quick ? 22 : 42;
  const steady = await perfProduce(at, { bytes: 1024, seconds, perSecond: LATENCY_PER_SECOND });
  figures.push({ what: `p99 at ${rate}, 1 KiB`, who, value: steady.p99Ms, unit: "ms", more: false });
  figures.push({ what: "resident memory after that", who, value: residentMb(server.pid), unit: "MB", more: false });
  return figures;
}

async function measureAll(
  kinds: readonly Kind[],
  context: Context,
  measure: typeof measureInMemory,
): Promise<Findings> {
  if (!hasPulsarPerf) return { figures: [], notes: ["skipped: pulsar-perf was not found; set REAL_PULSAR_HOME"] };
  const missing = realMissing();
  const notes = missing === undefined ? [] : [`${REAL} skipped: ${missing}`];
  const figures: Figure[] = [];
  for (const kind of kinds) {
    if (kind.who === REAL && missing !== undefined) continue;
    const server = await kind.start(context);
    try {
      figures.push(...(await measure(kind.who, server, context)));
    } finally {
      await server.stop();
    }
  }
  notes.push("Java's pulsar-perf uses most of the CPU. E/Qw/Qa is 1/1/1 unless the column says otherwise.");
  return { figures, notes };
}

async function runInMemory(context: Context): Promise<Findings> {
  const { figures, notes } = await measureAll(inMemory, context, measureInMemory);
  return { figures, notes: [...notes, "Ours stores messages in memory, and the real broker writes without fsync."] };
}

async function runOnDisk(context: Context): Promise<Findings> {
  const { figures, notes } = await measureAll(onDisk, context, (who, server) =>
    measureSize(who, server, SIZES[0] as (typeof SIZES)[number], context),
  );
  return { figures, notes: [...notes, "Both sync their journal before they acknowledge."] };
}

/** Starts a durable server, and lets it store and delete some gigabytes. That also warms it up. */
async function startUsed({ who, start }: Kind, context: Context): Promise<BenchServer> {
  context.progress(`${who}: warm up`);
  const server = await start(context);
  const at = { serviceUrl: server.serviceUrl, topic: "persistent://public/default/bench-earlier" };
  try {
    await subscribe(server, at.topic, "s");
    await perfProduce(at, { bytes: 1024, seconds: 12 });
    await deleteTopic(server, at.topic);
    return server;
  } catch (error) {
    await server.stop();
    throw error;
  }
}

/** Measures the servers in turn, several times, because a single run can miss a stall. */
async function runLatencies(context: Context): Promise<Findings> {
  const missing = hasPulsarPerf ? realMissing() : "pulsar-perf was not found; set REAL_PULSAR_HOME";
  if (missing !== undefined) return { figures: [], notes: [`skipped: ${missing}`] };
  const started = new Map<string, BenchServer>();
  const figures: Figure[] = [];
  try {
    for (const kind of onDisk) started.set(kind.who, await startUsed(kind, context));
    for (let run = 1; run <= (context.quick ? 2 : 5); run++) {
      for (const [who, { serviceUrl }] of started) {
        const at = { serviceUrl, topic: "persistent://public/default/bench-latency" };
        const { p99Ms } = await perfProduce(at, { bytes: 1024, seconds: 21, perSecond: LATENCY_PER_SECOND });
        context.progress(`${who}: run ${run}: ${p99Ms} ms`);
        figures.push({ what: `p99, run ${run}`, who, value: p99Ms, unit: "ms", more: false });
      }
    }
  } finally {
    for (const server of started.values()) await server.stop();
  }
  const rate = LATENCY_PER_SECOND.toLocaleString("en");
  return { figures, notes: [`${rate} messages of 1 KiB per second. The last ten seconds of each run count.`] };
}

export const servers: Suite = { name: "servers", title: "Servers under pulsar-perf", run: runInMemory };
export const durable: Suite = { name: "durable", title: "Durable servers under pulsar-perf", run: runOnDisk };
export const durableLatency: Suite = {
  name: "durable-latency",
  title: "Latency of durable servers",
  run: runLatencies,
};
