import type { Context, Suite } from "../context.ts";
import { entrantsOf, prepareTools } from "../everyday/entrants.ts";
import { startInstalled } from "../everyday/installation.ts";
import { type Entrant, measure, type Plan } from "../everyday/measure.ts";
import { type PageName, pageBytes } from "../everyday/page-size.ts";
import { TICK_MS } from "../everyday/pauses.ts";
import { figuresOf } from "../everyday/report.ts";
import { countOf, ROWS, type RowName } from "../everyday/rows.ts";
import { withStages } from "../everyday/stages.ts";
import { type Findings, OURS } from "../figures.ts";
import { type BenchServer, hasReal, startReal } from "../servers.ts";

const PLAN: Plan = { messages: 50_000, rounds: 7, warmUp: { rounds: 2, ms: 2000 } };
const REAL_PLAN: Plan = { messages: 40_000, rounds: 9, warmUp: { rounds: 3, ms: 0, untilLevel: true } };
const QUICK_PLAN: Plan = { messages: 10_000, rounds: 2, warmUp: { rounds: 2, ms: 0 } };
const REAL_ROWS: readonly RowName[] = ["Java", "Java's work", "typed service", "Go"];
const TRANSACTION_ROWS: readonly RowName[] = ["transactions", "Java, transactions", "Java's transactions"];
/** In KB. */
const PAGE_TARGETS: readonly [PageName, number?][] = [
  ["watch$", 90],
  ["watch$ with jsonSchema", 120],
  ["send$", 70],
  ["PulsarClient with jsonSchema"],
];

function chosen<T extends RowName>(names: readonly T[], { everyday: { rows } }: Context): T[] {
  const found = names.filter((name) => rows?.test(name) ?? true);
  if (found.length === 0) throw new Error(`--rows matches none of these rows: ${names.join("; ")}`);
  return found;
}

async function findingsOf(entrants: readonly Entrant[], full: Plan, context: Context): Promise<Findings> {
  const usual = context.quick ? QUICK_PLAN : full;
  const { messages = usual.messages, rounds = usual.rounds } = context.everyday;
  // The CPU time of a shared server cannot be divided between two rows.
  const together = !context.everyday.inTurns && new Set(entrants.map(({ server }) => server)).size > 1;
  const series = await measure(entrants, { ...usual, messages, rounds, together }, context.progress);
  const sizes = [...new Set(entrants.map(({ row }) => countOf(row, messages)))].sort((a, b) => b - a);
  const notes = [
    `Medians and ranges of ${rounds} alternating rounds of ${sizes.join(" or ")} messages. Ratios are taken within each round.`,
    `A pause is the time between two ticks of a timer of ${TICK_MS} ms, so an idle event loop shows about ${TICK_MS} ms.`,
  ];
  if (together) notes.push("Each row ran at the same time as its baseline. For rates and pauses, use --in-turns.");
  return { figures: [...context.show(figuresOf(series))], notes };
}

async function onOurServer(context: Context): Promise<Findings> {
  const names = chosen(Object.keys(ROWS) as (keyof typeof ROWS)[], context);
  const remarks: string[] = [];
  const tools = await prepareTools(names, context, remarks);
  return withStages(context, startInstalled, async (stages) => {
    const { figures, notes } = await findingsOf(entrantsOf(names, stages, tools), PLAN, context);
    for (const { side, installation, server } of stages) {
      if (side !== "now" || server.webSocketUrl === undefined) continue;
      for (const [what, target] of PAGE_TARGETS) {
        const value = (await pageBytes(installation.folder, what, "Vite", server.webSocketUrl)) / 1024;
        figures.push({
          section: "Size of a page until its first message, gzipped",
          what,
          who: OURS,
          value,
          unit: "KB",
          more: false,
          ...(target && { target }),
          required: false,
        });
      }
    }
    return { figures, notes: [...notes, ...remarks, "The suite everyday-real has the ratio to Java and Go."] };
  });
}

const VALIDATION =
  "Our typed service checks each order with zod when it sends and when it receives, and the rows with Java's work check nothing. Java (Schema.JSON, with Jackson) and Go (NewJSONSchema, with encoding/json) check nothing when they send. When they receive, they reject a value that does not fit the type of its field, but accept missing fields.";

const COMPRESSION =
  "Our client and Java compress no entry below 1 KiB, and almost every entry has one smaller order. Go has no such threshold, so it runs without compression.";

async function onRealBroker(context: Context): Promise<Findings> {
  if (!hasReal(context)) return { figures: [], notes: [] };
  const names = chosen([...REAL_ROWS, ...TRANSACTION_ROWS], context);
  const tools = await prepareTools(names, context);
  const all: Findings[] = [];
  for (const rows of [REAL_ROWS, TRANSACTION_ROWS]) {
    const wanted = rows.filter((name) => names.includes(name));
    if (wanted.length === 0) continue;
    // Transactions are off by default. With them, the broker sometimes needs 30 s to deliver from a new topic.
    const setting = `transactionCoordinatorEnabled=${rows === TRANSACTION_ROWS}`;
    let broker: Promise<BenchServer> | undefined;
    const sharedBroker = (): Promise<BenchServer> => (broker ??= startReal([setting]));
    all.push(
      await withStages(context, sharedBroker, (stages) =>
        findingsOf(entrantsOf(wanted, stages, tools), REAL_PLAN, context),
      ),
    );
  }
  const notes = new Set(all.flatMap((findings) => findings.notes));
  return { figures: all.flatMap(({ figures }) => figures), notes: [...notes, VALIDATION, COMPRESSION] };
}

export const everyday: Suite = {
  name: "everyday",
  title: "Programs as the guides show them",
  needsNoBundles: true,
  run: onOurServer,
};
export const everydayReal: Suite = {
  name: "everyday-real",
  title: "A typed service on a real Apache Pulsar broker",
  needsNoBundles: true,
  run: onRealBroker,
};
