import { join } from "node:path";
import { bundle } from "../../support/bundle.ts";
import type { Context, Suite } from "../context.ts";
import type { Stage } from "../everyday/entrants.ts";
import { startInstalled } from "../everyday/installation.ts";
import { columnOf, withStages } from "../everyday/stages.ts";
import { type Figure, type Findings, OURS } from "../figures.ts";
import { output } from "../program.ts";
import { summaryOf } from "../rounds.ts";

/** The number of active topics in each row. */
const ROWS = { "1 topic": 1, "10,000 topics": 10_000 };

async function measure(stages: readonly Stage[], { quick, everyday, progress }: Context): Promise<Findings> {
  const { rows, inTurns, messages = quick ? 50_000 : 100_000, rounds = quick ? 3 : 7 } = everyday;
  // Every server gets its load from the client of this checkout.
  const program = join((stages[0] as Stage).installation.folder, "growth.mjs");
  await bundle({ entry: "test/bench/programs/growth.ts", outfile: program });
  /** Returns the cost in each round, without a first round that warms up the server. */
  const costsOf = async ({ server }: Stage, topics: number): Promise<number[]> => {
    const args = [server.serviceUrl, server.pid, "topics", topics, messages, ...Array(rounds + 1).fill(1)];
    const { lines } = await output([process.execPath, program, ...args.map(String)], {}, 900_000);
    return (JSON.parse(lines.at(-1) as string) as number[]).slice(1);
  };
  const figures: Figure[] = [];
  for (const [what, topics] of Object.entries(ROWS)) {
    if (rows?.test(what) === false) continue;
    progress(what);
    const costs: number[][] = [];
    if (inTurns) for (const stage of stages) costs.push(await costsOf(stage, topics));
    else costs.push(...(await Promise.all(stages.map((stage) => costsOf(stage, topics)))));
    for (const [i, stage] of stages.entries()) {
      figures.push({ what, who: columnOf(stage), unit: "µs/msg", more: false, ...summaryOf(costs[i] ?? []) });
    }
    const [now = [], before] = costs;
    if (before === undefined) continue;
    const ratio = summaryOf(now.map((cost, round) => cost / (before[round] as number)));
    figures.push({ what: `${what} : baseline`, who: OURS, unit: "×", more: false, ...ratio });
  }
  const notes = [
    "The server's CPU time to store, deliver and acknowledge a message of 100 bytes. The topics get one message each in turn.",
    `Medians and ranges of ${rounds} rounds of ${messages} messages. A baseline runs ${inTurns ? "afterwards" : "at the same time"}.`,
  ];
  return { figures, notes };
}

export const singleMessages: Suite = {
  name: "single-messages",
  title: "The server's cost of a message without a batch",
  needsNoBundles: true,
  run: (context) =>
    withStages(
      context,
      (installation) => startInstalled(installation, ["--memory", "4000"]),
      (stages) => measure(stages, context),
    ),
};
