import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Context, Suite } from "../context.ts";
import { type Findings, OURS } from "../figures.ts";
import { output } from "../program.ts";

const PERCENT_MAX = 2;

async function run({ bundles, quick, progress }: Context): Promise<Findings> {
  const topics = quick ? 5_000 : 20_000;
  const folder = await mkdtemp(join(tmpdir(), "bench-sweep-"));
  const program = async (...rest: string[]) => (await output([process.execPath, bundles.sweep, ...rest])).lines.at(-1);
  try {
    progress(`storing ${topics} topics`);
    await program(join(folder, "full"), "store", `${topics}`);
    progress("two idle servers");
    const [full, empty] = await Promise.all(
      ["full", "empty"].map(async (name) => JSON.parse(await program(join(folder, name)))),
    );
    const share = { who: OURS, unit: "% of a core", more: false };
    const added = (phase: string) => ({ ...share, value: full[phase] - empty[phase] });
    const figures = [
      { ...share, what: "an idle server without topics", value: empty.reading },
      { ...added("reading"), what: `added by ${topics} stored topics`, target: PERCENT_MAX },
      { ...added("expiring"), what: "added while all of them have messages to expire" },
    ];
    return { figures, notes: [`The sweep loaded ${full.loads} topics in the minute of the last row.`] };
  } finally {
    await rm(folder, { recursive: true });
  }
}

export const sweep: Suite = { name: "sweep", title: "Topics that are not loaded", run };
