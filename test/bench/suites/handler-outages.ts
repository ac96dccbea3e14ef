import { join } from "node:path";
import { PulsarClient } from "@pulsewire/client";
import { bundle } from "../../support/bundle.ts";
import type { Context, Suite } from "../context.ts";
import type { Stage } from "../everyday/entrants.ts";
import { addProgram, startInstalled } from "../everyday/installation.ts";
import { withStages } from "../everyday/stages.ts";
import { type Findings, OURS } from "../figures.ts";
import { output } from "../program.ts";
import { orders, subscribe } from "../programs/billing.ts";
import { orderOf, pairedRatio, summaryOf } from "../rounds.ts";

const WAYS = ["run", "runBatches"];
/** A million orders, and those that a worker stores before its outage. */
const ORDERS = 1_002_000;
const BURST = 2000;
const CUSTOMERS = 100;
const COST_MAX = 1.03;
const LOWER = { who: OURS, more: false };

async function placeOrders(serviceUrl: string, count: number): Promise<void> {
  await using client = new PulsarClient({ serviceUrl });
  await (await subscribe(client, "keep")).close();
  for (let sent = 0; sent < count; sent += BURST) {
    await Promise.all(
      Array.from({ length: BURST }, (_, amount) =>
        client.send(orders, { customer: `c-${amount % CUSTOMERS}`, amount }),
      ),
    );
  }
}

async function resultOf<T>(command: readonly string[]): Promise<T> {
  return JSON.parse((await output(command)).lines.at(-1) as string);
}

async function measureOutage({ installation, server }: Stage, way: string, signal: string): Promise<Findings> {
  const outfile = join(installation.folder, "billing-outage.mjs");
  await bundle({ entry: "test/bench/programs/billing-outage.ts", outfile });
  type Result = { calls: number; logEntries: number; bytes: number[]; resumedMs: number };
  const command = [process.execPath, "--expose-gc", outfile, server.serviceUrl, way, signal];
  const { calls, logEntries, bytes, resumedMs } = await resultOf<Result>(command);
  const what = `outage, ${way}, ${signal}`;
  const growth = (Math.max(...bytes) - (bytes[0] as number)) / 1e6;
  return {
    figures: [
      { ...LOWER, what: `${what}: calls in an hour`, value: calls, unit: "calls", target: 499 },
      { ...LOWER, what: `${what}: warnings and errors`, value: logEntries, unit: "entries" },
      { ...LOWER, what: `${what}: growth of the memory`, value: growth, unit: "MB", target: 2 },
      { ...LOWER, what: `${what}: work resumes after`, value: resumedMs / 1000, unit: "s", target: 30 },
    ],
    notes: [`${what}, MB every five minutes: ${bytes.map((one) => (one / 1e6).toFixed(1)).join(", ")}`],
  };
}

/**
 * The variants run at the same time on one processor, so that changes of its speed affect them alike. Each round has new
 * processes, because the compiler's results vary.
 */
async function measureCost(stages: readonly Stage[], way: string, rounds: number, messages: number): Promise<Findings> {
  const { serviceUrl } = (stages[0] as Stage).server;
  const variants: { name: string; command: string[]; costs: number[] }[] = [];
  for (const { side, installation } of stages) {
    const program = await addProgram(installation.folder, "programs/healthy-billing.ts");
    for (const breaker of side === "now" ? ["probe", "off"] : ["off"]) {
      const command = ["taskset", "-c", "0", process.execPath, program, serviceUrl, way, breaker, `${messages}`];
      variants.push({ name: side === "now" ? `breaker ${breaker}` : side, command, costs: [] });
    }
  }
  for (let round = 0; round < rounds; round++) {
    await Promise.all(
      orderOf(variants, round).map(async ({ command, costs }) =>
        costs.push((await resultOf<{ cpuNs: number }>(command)).cpuNs),
      ),
    );
  }
  const findings: Findings = { figures: [], notes: [] };
  for (const [i, { name, costs }] of variants.entries()) {
    findings.figures.push({ ...LOWER, what: `healthy, ${way}, ${name}: CPU time`, ...summaryOf(costs), unit: "ns" });
    for (const other of variants.slice(i + 1)) {
      const what = `healthy, ${way}, ${name} against ${other.name}`;
      const ratios = costs.map((cost, round) => cost / (other.costs[round] as number));
      findings.figures.push({ ...LOWER, what, ...summaryOf(ratios), unit: "×", target: COST_MAX });
      findings.notes.push(`${what}: mean ratio ${pairedRatio(costs, other.costs)}`);
    }
  }
  return findings;
}

async function measure(stages: readonly Stage[], { quick, everyday, progress }: Context): Promise<Findings> {
  const { rows = /./, rounds = quick ? 6 : 18, messages = 400_000 } = everyday;
  const ours = stages[0] as Stage;
  await placeOrders(ours.server.serviceUrl, Math.max(ORDERS, 2 * messages));
  const all: Findings[] = [];
  const add = async (name: string, row: () => Promise<Findings>): Promise<void> => {
    if (!rows.test(name)) return;
    progress(name);
    all.push(await row());
  };
  for (const way of WAYS) {
    for (const signal of ["UnavailableError", "probe"])
      await add(`outage, ${way}, ${signal}`, () => measureOutage(ours, way, signal));
  }
  for (const way of WAYS) await add(`healthy, ${way}`, () => measureCost(stages, way, rounds, messages));
  return { figures: all.flatMap(({ figures }) => figures), notes: all.flatMap(({ notes }) => notes) };
}

export const handlerOutages: Suite = {
  name: "handler-outages",
  title: "Outages of a handler's database",
  needsNoBundles: true,
  run: (context) => withStages(context, startInstalled, (stages) => measure(stages, context)),
};
