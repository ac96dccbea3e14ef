import { root } from "../../support/bundle.ts";
import type { Context, Suite } from "../context.ts";
import { addProgram, install } from "../everyday/installation.ts";
import { type Figure, type Findings, OURS } from "../figures.ts";
import { output } from "../program.ts";
import { summaryOf } from "../rounds.ts";
import type { Costs } from "../tenfold/measure-row.ts";
import { ROWS } from "../tenfold/rows.ts";

async function run({ quick, progress, show, buildPackages, everyday }: Context): Promise<Findings> {
  buildPackages();
  using installation = await install(root);
  const program = await addProgram(installation.folder, "tenfold/measure-row.ts");
  await addProgram(installation.folder, "tenfold/serve.ts");
  const figures: Figure[] = [];
  for (const [index, { what, size, ratioMax, growthMax, isOnlyTarget }] of ROWS.entries()) {
    if (everyday.rows?.test(what) === false) continue;
    progress(what);
    const rounds: [small: Costs, large: Costs][] = [];
    while (rounds.length < (everyday.rounds ?? (quick ? 1 : 5))) {
      const { lines } = await output([process.execPath, "--expose-gc", program, `${index}`]);
      rounds.push(JSON.parse(lines.at(-1) as string));
    }
    const common = { what: `${what}: ${(10 * size).toLocaleString("en")}`, who: OURS, unit: "×", more: false };
    const ratios = rounds.map(([, large]) => large.feature / large.baseline);
    const growths = rounds.map(([small, large]) => large.feature / small.feature);
    if (rounds.every(([, large]) => large.baseline > 0)) {
      const limits = ratioMax !== undefined && { target: ratioMax, ...(isOnlyTarget && { required: false as const }) };
      figures.push({ ...common, section: "Beside the baseline", ...summaryOf(ratios), ...limits });
    }
    figures.push({ ...common, section: "Beside a tenth of the input", ...summaryOf(growths), target: growthMax });
    show(figures);
  }
  return {
    figures,
    notes: [
      "Unless a row names its meter, the values are ratios of the CPU time of all processes. A growth of 10 is linear.",
    ],
  };
}

export const tenfold: Suite = { name: "tenfold", title: "Features on a tenfold input", needsNoBundles: true, run };
