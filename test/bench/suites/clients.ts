import { type Context, SIZES, type Suite } from "../context.ts";
import { settleDisk } from "../disk.ts";
import { type Figure, type Findings, leadsOf } from "../figures.ts";
import { type Peer, type PeerLine, peerProcess, peers } from "../peers.ts";
import { orderOf, pairedRatio, summaryOf } from "../rounds.ts";
import { type BenchServer, deleteTopic, hasReal, startReal } from "../servers.ts";

interface Plan {
  what: string;
  messages: number;
  bytes: number;
  isSingle: boolean;
  /** In a full run, a multiple of the number of possible orders. */
  rounds: number;
  /** Earlier rounds, which do not count. Java and Node compile a function only after thousands of calls. */
  warmUpRounds: number;
  /** Number of new brokers on which the rounds run. The data of deleted topics would fill the disk of a single one. */
  brokers: number;
}

interface Result {
  plan: Plan;
  peer: Peer;
  run: PeerLine;
}

function plans(quick: boolean): Plan[] {
  const batched = SIZES.map(({ bytes, text }) => {
    // Large messages need more rounds, because flushes of the broker's write cache make their rate vary.
    const isLarge = bytes >= 1024;
    const full = isLarge ? { rounds: 12, warmUpRounds: 6, brokers: 4 } : { rounds: 12, warmUpRounds: 2, brokers: 1 };
    const counts = quick ? { rounds: 3, warmUpRounds: 2, brokers: 1 } : full;
    return { what: text, messages: isLarge ? 400_000 : 1_000_000, bytes, isSingle: false, ...counts };
  });
  const single = { what: "1 KiB, one at a time", messages: 200, bytes: 1024, isSingle: true };
  // The clients differ by about 1 % here, and the rounds of one client by 20 %.
  return [...batched, { ...single, rounds: quick ? 24 : 480, warmUpRounds: 40, brokers: 1 }];
}

type Verb = "produced" | "consumed" | "single";

function valuesOf(runs: readonly PeerLine[], verb: Verb): number[] {
  return runs.flatMap((run) => run[`${verb}_per_s`] ?? []);
}

function figuresOf(who: string, { what, messages }: Plan, runs: readonly PeerLine[]): Figure[] {
  const rate = (verb: Verb): Figure => ({
    what: `${verb === "single" ? "sent" : verb}, ${what}`,
    who,
    ...summaryOf(valuesOf(runs, verb)),
    unit: "msg/s",
  });
  // The mean, because Java counts its CPU time in steps of 10 ms.
  const value = runs.reduce((sum, { cpu_s }) => sum + Number(cpu_s), 0) / ((runs.length * messages) / 1e6);
  const cpu = { what: `CPU, ${what}`, who, value, unit: "s/M msg", more: false };
  return [rate("produced"), rate("consumed"), rate("single"), cpu].filter((f) => !Number.isNaN(f.value));
}

/** Runs the clients in turn, each round in another order, so that the state of the broker affects them similarly. */
async function measure(plan: Plan, who: readonly Peer[], server: BenchServer, context: Context): Promise<Result[]> {
  const workload = [server.serviceUrl, `${plan.messages}`, `${plan.bytes}`, ...(plan.isSingle ? ["single"] : [])];
  const clients = who.map((peer) => ({ peer, process: peerProcess(peer, workload) }));
  const results: Result[] = [];
  const rounds = plan.warmUpRounds + plan.rounds;
  try {
    for (let round = 0; round < rounds; round++) {
      for (const { peer, process } of orderOf(clients, round)) {
        settleDisk();
        const run = await process.run();
        context.progress(`${peer.name}, ${plan.what}, round ${round + 1} of ${rounds}: ${ratesOf(run)} msg/s`);
        if (round >= plan.warmUpRounds) results.push({ plan, peer, run });
        await deleteTopic(server, run.topic);
      }
    }
  } finally {
    for (const { process } of clients) await process[Symbol.asyncDispose]();
  }
  return results;
}

function findingsOf(plan: Plan, who: readonly Peer[], results: readonly Result[]): Findings {
  const clients = who.map((peer) => ({
    peer,
    runs: results.flatMap((r) => (r.plan === plan && r.peer === peer ? [r.run] : [])),
  }));
  const figures = clients.flatMap(({ peer, runs }) => figuresOf(peer.name, plan, runs));
  const order = [...new Set(figures.map((f) => f.what))];
  const [ours, ...others] = clients;
  return {
    figures: order.flatMap((what) => figures.filter((f) => f.what === what)),
    notes: others.map(
      ({ peer, runs }) => `Ratio to ${peer.name} by round, ${plan.what}: ${ratiosOf(plan, ours?.runs ?? [], runs)}`,
    ),
  };
}

function ratiosOf({ isSingle }: Plan, ours: readonly PeerLine[], theirs: readonly PeerLine[]): string {
  const ratio = (verb: Verb): string => pairedRatio(valuesOf(ours, verb), valuesOf(theirs, verb));
  return isSingle ? ratio("single") : `produced ${ratio("produced")}, consumed ${ratio("consumed")}`;
}

function ratesOf({ produced_per_s, consumed_per_s, single_per_s }: PeerLine): string {
  return [produced_per_s, consumed_per_s, single_per_s].flatMap((rate) => rate?.toFixed(0) ?? []).join(" and ");
}

async function run(context: Context): Promise<Findings> {
  if (!hasReal(context, { needsTools: true })) return { figures: [], notes: [] };
  const ready = await peers(context);
  const all = plans(context.quick);
  const results: Result[] = [];
  for (let left = Math.max(...all.map(({ brokers }) => brokers)); left > 0; left--) {
    const server = await startReal();
    try {
      for (const plan of all) if (plan.brokers >= left) results.push(...(await measure(plan, ready, server, context)));
    } finally {
      await server.stop();
    }
  }
  const findings = all.map((plan) => findingsOf(plan, ready, results));
  const figures = findings.flatMap((found) => found.figures);
  figures.push(...leadsOf(figures, /^(produced|consumed)/, 1.1), ...leadsOf(figures, /^sent/, 1));
  const notes = findings.flatMap((found) => found.notes);
  notes.push(
    "Batches of at most 1,000 messages, 128 KiB and 1 ms, at most 50,000 pending sends, receiver queue of 10,000. CPU time is for producing and consuming together.",
  );
  return { figures, notes };
}

export const clients: Suite = { name: "clients", title: "Clients on a real Apache Pulsar broker", run };
