import type { Context, Suite } from "../context.ts";
import { type Figure, type Findings, leadsOf, OURS } from "../figures.ts";
import { output } from "../program.ts";
import { type BenchServer, flagsOf, hasReal, REAL, startOurs, startReal } from "../servers.ts";

/** The cost of a message may grow by a fifth. */
const GROWTH_MAX = 1.2;

/** Something that grows. */
interface Growing {
  readonly what: string;
  /** The first size is the smallest. */
  readonly sizes: readonly number[];
  /** For the name of each curve, the number of consecutive messages that go to the same topic. */
  readonly bursts: Readonly<Record<string, number>>;
}

const TOPICS: Growing = {
  what: "topics",
  sizes: [1, 100, 1000, 10_000],
  bursts: {
    "topics, 1 message each in turn": 1,
    "topics, 100 messages each in turn": 100,
    "topics, all but one idle": Number.POSITIVE_INFINITY,
  },
};
const OTHERS: readonly Growing[] = [
  { what: "subscriptions", sizes: [1, 10, 100, 1000], bursts: { subscriptions: 1 } },
  { what: "consumers", sizes: [1, 10, 100, 1000], bursts: { consumers: 1 } },
  { what: "backlog", sizes: [0, 100_000, 1_000_000, 10_000_000], bursts: { backlog: 1 } },
  { what: "holes", sizes: [0, 1000, 10_000, 100_000], bursts: { holes: 1 } },
];
const MESSAGES = [10_000, 100_000, 1_000_000];
/** Work that piles up and is then finished: its name in `programs/piles.ts`, its title, and its sizes. */
const PILES: readonly (readonly [kind: string, what: string, sizes: readonly number[]])[] = [
  ["delayed", "delayed messages", MESSAGES],
  ["delayed-keys", "delayed messages of an idle consumer's keys", MESSAGES],
  ["redelivered", "messages of a consumer that leaves", MESSAGES],
  ["negative", "negative acknowledgements", MESSAGES],
  ["holes", "holes that are closed", MESSAGES],
  ["blocked-keys", "messages of blocked keys", MESSAGES],
  ["expired", "expired messages", MESSAGES],
  ["transactions", "open transactions", [1000, 10_000, 100_000]],
  ["consumers", "Shared consumers that join and leave", [1000, 3000, 10_000]],
  ["key-consumers", "Key_Shared consumers that join and leave", [1000, 3000, 10_000]],
];
/** Java still compiles the broker during the first passes. */
const WARM_UP_PASSES = 6;
const QUICK_SIZES = 3;
/** Otherwise, the broker stops the delivery to a consumer with many holes. */
const NO_LIMITS = ["maxUnackedMessagesPerConsumer=0", "maxUnackedMessagesPerSubscription=0"];

async function measure(who: string, server: BenchServer, growing: Growing, context: Context): Promise<Figure[]> {
  const { what, sizes, bursts } = growing;
  const { quick, bundles, progress } = context;
  const costsAt = async (size: number): Promise<number[]> => {
    const args = [server.serviceUrl, server.pid, what, size, quick ? 100_000 : 300_000, ...Object.values(bursts)];
    const { lines } = await output([process.execPath, bundles.growth, ...args.map(String)], {}, 900_000);
    const costs = JSON.parse(lines.at(-1) as string) as number[];
    progress(`${who}: ${size} ${what}: ${costs.map((cost) => cost.toFixed(1)).join(", ")} s`);
    return costs;
  };
  progress(`${who}: warm up`);
  // Each call makes one pass for each curve.
  for (let passes = 0; passes < WARM_UP_PASSES; passes += Object.keys(bursts).length) await costsAt(2);
  const results: { size: number; costs: number[] }[] = [];
  for (const size of quick ? sizes.slice(0, QUICK_SIZES) : sizes) results.push({ size, costs: await costsAt(size) });
  return Object.keys(bursts).flatMap((curve, i) => {
    const target = Number(results[0]?.costs[i]) * GROWTH_MAX;
    const figure = { who, unit: "s/M msg", more: false, ...(who === OURS && { target }) };
    return results.map(({ size, costs }) => ({ ...figure, what: nameOf(curve, size), value: Number(costs[i]) }));
  });
}

/** Measures our server alone, each time after the smallest pile has warmed it up. */
async function measurePiles({ bundles, quick, progress }: Context): Promise<Figure[]> {
  const figures: Figure[] = [];
  const limits = flagsOf([...NO_LIMITS, "maxProducersAndConsumersPerConnection=20000"]);
  for (const [kind, what, sizes] of PILES) {
    const server = await startOurs(bundles.cli, ["--memory", "4000", ...limits]);
    const costAt = async (size: number): Promise<number> => {
      progress(nameOf(what, size));
      const args = [server.serviceUrl, server.adminUrl, server.pid, kind, size].map(String);
      const command = [process.execPath, "--max-old-space-size=6000", bundles.piles, ...args];
      return JSON.parse((await output(command, {}, 900_000)).lines.at(-1) as string)[0];
    };
    try {
      await costAt(sizes[0] as number);
      let target = Number.POSITIVE_INFINITY;
      for (const size of quick ? sizes.slice(0, 2) : sizes) {
        const value = await costAt(size);
        // Compare with the lowest cost so far, because fixed costs dominate the smallest pile.
        target = Math.min(target, value * GROWTH_MAX);
        figures.push({ what: nameOf(what, size), who: OURS, value, unit: "s/M msg", more: false, target });
      }
    } finally {
      await server.stop();
    }
  }
  return figures;
}

const nameOf = (what: string, size: number): string => `${what}: ${size.toLocaleString("en")}`;

async function run(context: Context): Promise<Findings> {
  const figures: Figure[] = [];
  const measureOn = async (who: string, server: BenchServer, growing: Growing): Promise<void> => {
    figures.push(...(await measure(who, server, growing, context).finally(server.stop)));
  };
  // Each gets a new server, so that its topics do not affect the next one.
  for (const growing of [TOPICS, ...OTHERS]) {
    await measureOn(OURS, await startOurs(context.bundles.cli, ["--memory", "4000", ...flagsOf(NO_LIMITS)]), growing);
  }
  if (hasReal(context)) await measureOn(REAL, await startReal(NO_LIMITS), TOPICS);
  figures.push(...leadsOf(figures, /in turn: 10,000$/, 2).map((lead) => ({ ...lead, required: 2 })));
  const notes = ["The server's CPU time to store, deliver and acknowledge a message of 100 bytes without batches."];
  return { figures, notes };
}

/** Measures how the cost of a message changes as the cluster grows. */
export const growth: Suite = { name: "growth", title: "Growth", run };

/** Measures how the cost of an item changes with the number of those that wait. */
export const piles: Suite = {
  name: "growth-piles",
  title: "Growth of work that piles up",
  run: async (context) => ({ figures: await measurePiles(context), notes: ["The server's CPU time for each item."] }),
};
