import { loadavg } from "node:os";
import { setTimeout as delay } from "node:timers/promises";
import type { Context, Suite } from "../context.ts";
import { prepareTools, type Stage, type Tools } from "../everyday/entrants.ts";
import { addProgram, startInstalled } from "../everyday/installation.ts";
import { columnOf, withStages } from "../everyday/stages.ts";
import { type Figure, type Findings, median, OURS, percentile } from "../figures.ts";
import { type Dialogue, residentMb, startDialogue } from "../program.ts";
import type { Period, Service, Transport } from "../programs/steady-service.ts";
import { orderOf, summaryOf } from "../rounds.ts";
import { type BenchServer, createPartitionedTopic } from "../servers.ts";

const OFFICIAL = "pulsar-client";
const PARTITIONS = 8;
const ROUND_MS = 4000;
/** At 100 messages a second, V8 compiles for a long time. */
const WARM_UP_MS = { full: 75_000, quick: 8000 };

type Limits = Pick<Figure, "required" | "target">;

const LIMITS = {
  start: { required: 1.55, target: 1.2 },
  cpu: { required: 0.9, target: 0.9 },
  latency: { required: 1, target: 0.7 },
} satisfies Record<string, Limits>;

interface Entrant {
  readonly who: string;
  readonly program: string;
  readonly transport: Transport;
  readonly env?: Readonly<Record<string, string>>;
}

/** The values of each program, round by round. */
type Rounds = ReadonlyMap<string, readonly number[]>;

function medians(what: string, unit: string, rounds: Rounds): Figure[] {
  return [...rounds].map(([who, values]) => ({
    section: "Values",
    what,
    who,
    unit,
    more: false,
    ...summaryOf(values),
  }));
}

function ratioOf(what: string, who: string, values: readonly number[], limits: Limits): Figure {
  return { section: "Ratios", what, who, unit: "×", more: false, ...summaryOf(values), ...(who === OURS && limits) };
}

/** Divides our values by those of the official client within each round. Returns no figures if it did not run. */
function ratios(what: string, rounds: Rounds, limits: Limits): Figure[] {
  const divisors = rounds.get(OFFICIAL);
  if (divisors === undefined) return [];
  return [...rounds].flatMap(([who, values]) => {
    const quotients = values.map((value, round) => value / (divisors[round] as number));
    return who.startsWith(OURS) ? ratioOf(`${what} : ${OFFICIAL}`, who, quotients, limits) : [];
  });
}

/** Starts the programs at the same time, each with a new topic, and ends them after `use`. */
async function withServices(
  entrants: readonly Entrant[],
  server: BenchServer,
  use: (services: ReadonlyMap<string, Dialogue<Period>>) => Promise<void>,
): Promise<void> {
  const prefix = `persistent://public/default/steady-${crypto.randomUUID().slice(0, 8)}`;
  for (const i of entrants.keys()) await createPartitionedTopic(server, `${prefix}-${i}`, PARTITIONS);
  const services = new Map<string, Dialogue<Period>>();
  for (const [i, { who, program, transport, env = {} }] of entrants.entries()) {
    const service: Service = { ...transport, serviceUrl: server.serviceUrl, topic: `${prefix}-${i}` };
    const variables = Object.entries(env).map((variable) => variable.join("="));
    services.set(who, startDialogue(["env", ...variables, process.execPath, program, JSON.stringify(service)]));
  }
  try {
    await use(services);
  } finally {
    await Promise.all([...services.values()].map((service) => service[Symbol.asyncDispose]()));
  }
}

async function measureStart(
  row: string,
  entrants: readonly Entrant[],
  server: BenchServer,
  { quick, everyday: { rounds = quick ? 5 : 21 } }: Context,
): Promise<Figure[]> {
  const cpuMs = new Map(entrants.map(({ who }) => [who, [] as number[]]));
  // The first round only fills the page cache and warms up the server.
  for (let round = 0; round <= rounds; round++) {
    await withServices(orderOf(entrants, round), server, async (services) => {
      for (const [who, service] of services) {
        const period = await service.answer();
        if (round > 0) cpuMs.get(who)?.push(period.cpuMs);
      }
    });
  }
  return [...ratios(`${row}, CPU`, cpuMs, LIMITS.start), ...medians(`${row}, CPU`, "ms", cpuMs)];
}

async function measureRate(
  perSecond: number,
  entrants: readonly Entrant[],
  server: BenchServer,
  { quick, everyday: { rounds = quick ? 3 : 5 } }: Context,
): Promise<Figure[]> {
  const periods = new Map(entrants.map(({ who }) => [who, [] as Period[]]));
  const memoryMb = new Map<string, number[]>();
  await withServices(entrants, server, async (services) => {
    for (const service of services.values()) {
      await service.answer();
      service.say(`${perSecond}`);
      await service.answer();
    }
    for (let round = 0; round <= rounds; round++) {
      await delay(round > 0 ? ROUND_MS : WARM_UP_MS[quick ? "quick" : "full"]);
      for (const service of services.values()) service.say("");
      for (const [who, service] of services) {
        const period = await service.answer();
        if (round > 0) periods.get(who)?.push(period);
        memoryMb.set(who, [residentMb(service.pid)]);
      }
    }
  });
  const each = (read: (period: Period) => number): Rounds =>
    new Map([...periods].map(([who, all]) => [who, all.map(read)]));
  const handled = each(({ latenciesMs, elapsedMs }) => (1000 * latenciesMs.length) / elapsedMs);
  const cpu = each(({ cpuMs, elapsedMs }) => (100 * cpuMs) / elapsedMs);
  const latency = each(({ latenciesMs }) => median(latenciesMs));
  const highLatency = each(({ latenciesMs }) => percentile(latenciesMs, 99));
  const wakeUps = each((period) => period.wakeUps / period.latenciesMs.length);
  const row = `${perSecond}/s`;
  return [
    ...ratios(`${row}, CPU`, cpu, LIMITS.cpu),
    ...ratios(`${row}, median latency`, latency, perSecond === 1000 ? LIMITS.latency : {}),
    // The other figures of a consumer that has fallen behind mean nothing.
    ...medians(`${row}, handled`, "msg/s", handled).map((figure) => ({
      ...figure,
      more: true,
      required: 0.95 * perSecond,
    })),
    ...medians(`${row}, CPU`, "% of a core", cpu),
    ...medians(`${row}, median latency`, "ms", latency),
    ...medians(`${row}, p99 latency`, "ms", highLatency),
    ...medians(`${row}, wake-ups`, "per message", wakeUps),
    ...medians(`${row}, resident memory`, "MB", memoryMb),
  ];
}

async function measureRows(stages: readonly Stage[], { addon }: Tools, context: Context): Promise<Findings> {
  const clients: Entrant[] = [];
  for (const stage of stages) {
    const program = await addProgram(stage.installation.folder, "programs/steady-service.ts");
    clients.push({ who: columnOf(stage), program, transport: { kind: "pulsewire" } });
  }
  const { program } = clients[0] as Entrant;
  if (addon)
    clients.push({ who: OFFICIAL, program, transport: { kind: "official", path: addon.path }, env: addon.env });
  // All clients use one server, so that its delays affect them alike.
  const { server } = stages[0] as Stage;
  const rows: Record<string, (row: string) => Promise<Figure[]>> = {
    start: (row) => measureStart(row, clients, server, context),
    "100/s": () => measureRate(100, clients, server, context),
    "1000/s": () => measureRate(1000, clients, server, context),
  };
  const chosen = Object.entries(rows).filter(([row]) => context.everyday.rows?.test(row) ?? true);
  if (chosen.length === 0) throw new Error(`--rows matches none of these rows: ${Object.keys(rows).join("; ")}`);
  const figures: Figure[] = [];
  const loads: string[] = [];
  for (const [row, measureRow] of chosen) {
    context.progress(row);
    figures.push(...(await measureRow(row)));
    loads.push(`${row} ${loadavg()[0]?.toFixed(1)}`);
  }
  const notes = [
    "A start lasts from the import to the first stored message. The programs run at the same time.",
    `Load average after each row: ${loads.join("; ")}. Latencies need an idle machine.`,
  ];
  return { figures, notes };
}

export const steady: Suite = {
  name: "steady",
  title: "A service at its start and at ordinary rates",
  needsNoBundles: true,
  async run(context) {
    const tools = await prepareTools(["official"], context);
    return withStages(context, startInstalled, (all) => measureRows(all, tools, context));
  },
};
