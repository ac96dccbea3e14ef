import type { Context, Suite } from "../context.ts";
import { type Figure, type Findings, OURS } from "../figures.ts";
import { output } from "../program.ts";
import { realMissing, startReal } from "../servers.ts";

const SHARE_OF_START = 25;
const GROWTH = 1.1;

async function run({ bundles, quick, progress }: Context): Promise<Findings> {
  progress("explore");
  const { lines } = await output([process.execPath, "--expose-gc", bundles.explore, quick ? "500" : "5000"]);
  const { firstMs, laterMs, runs, earlyBytes, lateBytes } = JSON.parse(lines.at(-1) as string);
  const figure = (what: string, value: number, unit: string): Figure => ({ what, who: OURS, value, unit, more: false });
  const figures = [
    figure("the first 100 runs of a test with ten messages", firstMs, "ms"),
    figure("100 later runs", laterMs, "ms"),
    {
      ...figure(`memory after ${runs} more runs, against that before them`, lateBytes / earlyBytes, "×"),
      target: GROWTH,
    },
  ];
  const missing = realMissing();
  if (missing !== undefined) return { figures, notes: [missing] };
  progress("start of the real broker");
  const real = await startReal();
  await real.stop();
  const share = figure("the first 100 runs, of one start of Apache Pulsar", (100 * firstMs) / real.readyMs, "%");
  return {
    figures: [...figures, figure("start of Apache Pulsar", real.readyMs, "ms"), { ...share, target: SHARE_OF_START }],
    notes: [],
  };
}

export const exploring: Suite = { name: "explore", title: "Exploring a test", run };
