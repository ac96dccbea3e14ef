import type { Context, Suite } from "../context.ts";
import { type Figure, type Findings, median, OURS } from "../figures.ts";
import { cpuSeconds, output } from "../program.ts";
import type { CompactionRun } from "../programs/compaction.ts";
import type { TransactionTimes } from "../programs/transactions.ts";
import { type BenchServer, deleteTopic, realMissing, startOurs, startReal } from "../servers.ts";

const REAL = "Apache Pulsar";
const WHOLE = "transaction of 100 messages over 4 partitions";
const COMMIT_MS = 5;
const RATIO = 1.5;
const COMPACTION_MB_PER_SECOND = 200;

interface Side {
  who: string;
  server: BenchServer;
  /** CPU time of the server in each round, in ms per transaction. */
  cpuMs: number[];
}

async function startAll({ bundles }: Context): Promise<{ sides: Side[]; notes: string[] }> {
  const sides: Side[] = [{ who: OURS, server: await startOurs(bundles.cli, ["--bookies", "1"]), cpuMs: [] }];
  const missing = realMissing();
  if (missing !== undefined) return { sides, notes: [`${REAL} skipped: ${missing}`] };
  sides.push({ who: REAL, server: await startReal(["transactionCoordinatorEnabled=true"]), cpuMs: [] });
  return { sides, notes: [] };
}

async function runProgram<T>(program: string, { serviceUrl, adminUrl }: BenchServer, args: string[]): Promise<T> {
  const { lines } = await output([process.execPath, program, serviceUrl, adminUrl, ...args]);
  return JSON.parse(lines[0] ?? "{}") as T;
}

/** Measures both servers in each round, so that other load on the machine affects them equally. */
async function measureTransactions(
  sides: readonly Side[],
  { bundles, quick, progress }: Context,
): Promise<Map<string, TransactionTimes>> {
  const times = new Map(sides.map(({ who }) => [who, { whole: [], commit: [], plain: [] } as TransactionTimes]));
  for (let round = 0; round < (quick ? 2 : 5); round++) {
    for (const { who, server, cpuMs } of sides) {
      progress(`${who}: transactions, round ${round + 1}`);
      const count = quick ? 100 : 300;
      const args = [`persistent://public/default/bench-txn-${round}`, String(count)];
      const before = cpuSeconds(server.pid);
      const run = await runProgram<TransactionTimes>(bundles.transactions, server, args);
      // Half of the transactions are for warming up.
      cpuMs.push((1000 * (cpuSeconds(server.pid) - before)) / (2 * count));
      for (const key of ["whole", "commit", "plain"] as const) times.get(who)?.[key].push(...run[key]);
    }
  }
  return times;
}

/** Returns the value below which a tenth of the values are. */
function tenth(values: readonly number[]): number {
  return [...values].sort((a, b) => a - b)[Math.floor(values.length / 10)] ?? Number.NaN;
}

function figuresOf(times: ReadonlyMap<string, TransactionTimes>): Figure[] {
  const figures = (["whole", "commit", "plain"] as const).flatMap((key) =>
    [...times].map(([who, run]): Figure => {
      const what = { whole: WHOLE, commit: "its commit alone", plain: "the messages without a transaction" }[key];
      const target = key === "whole" && who === OURS ? { target: COMMIT_MS } : {};
      return { what, who, value: median(run[key]), unit: "ms", more: false, ...target };
    }),
  );
  // Other load on the machine hardly affects the fastest ones.
  const what = "the fastest tenth of these transactions";
  for (const [who, { whole }] of times) {
    figures.push({ what, who, value: tenth(whole), unit: "ms", more: false });
  }
  const [ours, real] = [times.get(OURS), times.get(REAL)];
  if (ours === undefined || real === undefined) return figures;
  const value = median(real.whole) / median(ours.whole);
  return [
    ...figures,
    { what: "real broker's transaction over ours", who: OURS, value, unit: "×", target: RATIO, isAgainstJvm: true },
  ];
}

async function measureCompaction(server: BenchServer, { bundles, quick, progress }: Context): Promise<Figure[]> {
  const runs: CompactionRun[] = [];
  for (let round = 0; round < (quick ? 1 : 3); round++) {
    progress(`compaction, round ${round + 1}`);
    const topic = `persistent://public/default/bench-compaction-${round}`;
    runs.push(await runProgram<CompactionRun>(bundles.compaction, server, [topic, "300000"]));
    await deleteTopic(server, topic);
  }
  const of = (pick: (run: CompactionRun) => number): number => median(runs.map(pick));
  const read = of((run) => run.readMbPerSecond);
  const target = Math.min(COMPACTION_MB_PER_SECOND, read / 2);
  return [
    { what: "compacted while in use", who: OURS, value: of((run) => run.compactedMbPerSecond), unit: "MB/s", target },
    { what: "the same topic read by a client", who: OURS, value: read, unit: "MB/s" },
    {
      what: "p99 latency of a producer during compaction",
      who: OURS,
      value: of((run) => run.p99Ms),
      unit: "ms",
      more: false,
    },
  ];
}

async function run(context: Context): Promise<Findings> {
  const { sides, notes } = await startAll(context);
  try {
    const times = await measureTransactions(sides, context);
    const [{ server }] = sides as [Side];
    const cpu = sides.map(({ who, cpuMs }): Figure => {
      const what = "server's CPU for a transaction and the messages without one";
      return { what, who, value: median(cpuMs), unit: "ms", more: false };
    });
    return { figures: [...figuresOf(times), ...cpu, ...(await measureCompaction(server, context))], notes };
  } finally {
    for (const { server } of sides) await server.stop();
  }
}

/** Measures transactions and compaction, in memory and with one bookie. */
export const transactions: Suite = { name: "transactions", title: "Transactions and compaction", run };
