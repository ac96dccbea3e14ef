import type { Context, Suite } from "../context.ts";
import type { Stage } from "../everyday/entrants.ts";
import { addProgram, startInstalled } from "../everyday/installation.ts";
import { columnOf, withStages } from "../everyday/stages.ts";
import type { Figure, Findings } from "../figures.ts";
import { output } from "../program.ts";

async function measure(stages: readonly Stage[], { quick, progress }: Context): Promise<Findings> {
  const figures: Figure[] = [];
  for (const stage of stages) {
    const program = await addProgram(stage.installation.folder, "programs/outage.ts");
    const common = {
      who: columnOf(stage),
      more: false,
      ...(stage.side === "baseline" && { required: false as const }),
    };
    for (const seconds of quick ? [10] : [10, 65]) {
      for (const outage of ["refused", "reset", "silent"]) {
        const what = `${outage} for ${seconds} s`;
        progress(what);
        const { lines } = await output([
          process.execPath,
          program,
          stage.server.serviceUrl,
          outage,
          `${seconds * 1000}`,
        ]);
        const { storedMs, dialsPerSecond } = JSON.parse(lines.at(-1) as string);
        figures.push(
          { ...common, what: `${what}: all sends stored after`, value: storedMs, unit: "ms", target: 3000 },
          { ...common, what: `${what}: connections`, value: dialsPerSecond, unit: "per s", target: 1 },
        );
      }
    }
  }
  return { figures, notes: ["One send waits on each of 1,000 topics. The time counts from the end of the outage."] };
}

export const outages: Suite = {
  name: "outages",
  title: "Outages",
  needsNoBundles: true,
  run: (context) => withStages(context, startInstalled, (stages) => measure(stages, context)),
};
