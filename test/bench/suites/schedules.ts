import { join } from "node:path";
import { bundle, root } from "../../support/bundle.ts";
import type { Suite } from "../context.ts";
import { type Figure, type Findings, OURS } from "../figures.ts";
import { output } from "../program.ts";
import { summaryOf } from "../rounds.ts";

/** The most CPU time in ms that a tick may cost a test. */
const TICK_MS_MAX = 15;
const ROWS = [
  { what: "everyMs, one worker", kind: "interval", workers: 1 },
  { what: "cron with a zone, one worker", kind: "cron", workers: 1 },
  { what: "cron with a zone, three workers", kind: "cron", workers: 3 },
];

export const schedules: Suite = {
  name: "schedules",
  title: "CPU time of a tick in a test cluster",
  needsNoBundles: true,
  async run({ quick, progress }): Promise<Findings> {
    const program = join(root, ".cache/bench/schedule-ticks.mjs");
    await bundle({ entry: "test/bench/programs/schedule-ticks.ts", outfile: program });
    const figures: Figure[] = [];
    for (const { what, kind, workers } of ROWS) {
      progress(what);
      const { lines } = await output([process.execPath, program, kind, String(workers), quick ? "2" : "5"]);
      const rounds = lines.filter((line) => line !== "").map(Number);
      figures.push({ what, who: OURS, unit: "ms/tick", more: false, target: TICK_MS_MAX, ...summaryOf(rounds) });
    }
    return { figures, notes: ["A round is one call of t.time.advance over 200 ticks. The first round is cold."] };
  },
};
