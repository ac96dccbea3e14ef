// Repeats a day of mixed work and failures on the virtual clock. The server stores the same amount every evening, so it
// must need no more in the last week than in the first one after its bounded lists have filled.
import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { median } from "../../bench/figures.ts";
import { bundle, root } from "../../support/bundle.ts";
import { outputOf } from "../../support/process.ts";
import { firstOf, runsAll, wholeNumberIn } from "../../support/suite-options.ts";

const days = runsAll ? 365 : 42;
const seed = wholeNumberIn("TEST_SEED", 1);
const KB = 1024;

/** By how much the median of a week may grow. Names and ids get longer, and files are cleaned up in steps. */
const GROWTH_MAX = {
  heapBytes: 1500 * KB,
  timers: 4,
  metadataBytes: 2 * KB,
  storedBytes: 30 * KB,
  messageBytes: 300,
  idleBytes: 400 * KB,
  bookieFileBytes: 800 * KB,
  // LevelDB compacts after it has logged 4 MB.
  metadataFileBytes: 5000 * KB,
  files: 15,
  openFiles: 12,
  startBytes: 800 * KB,
};

/** Compiled code would otherwise make the heap grow for months. */
const FLAGS = [
  "--expose-gc",
  "--no-opt",
  "--no-maglev",
  "--no-sparkplug",
  "--no-flush-bytecode",
  "--no-lazy-feedback-allocation",
];

it.for(firstOf(["running", "restarted", "reset"], 1))(
  `a server that is %s every day does not grow in ${days} days, seed ${seed}`,
  { timeout: 3_600_000 },
  async (life, { signal, onTestFinished, annotate }) => {
    mkdirSync(join(root, ".cache"), { recursive: true });
    const folder = mkdtempSync(join(root, ".cache", "year-"));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const outfile = join(folder, "program.mjs");
    await bundle({ entry: "test/failures/leaks/year/program.ts", outfile });
    const args = [...FLAGS, outfile, life, `${days}`, `${seed}`, folder];
    const output = await outputOf(process.execPath, args, root, {}, signal);
    const evenings = (output.match(/^\{"day".*/gm) ?? []).map((line) => JSON.parse(line));
    expect(evenings).toHaveLength(14);
    await annotate(`the baseline starts on day ${evenings[0].day}`);
    for (const name of Object.keys(evenings[0]).filter((key) => key !== "day")) {
      const values = evenings.map((evening) => evening[name]);
      const early = median(values.slice(0, 7));
      const late = median(values.slice(7));
      await annotate(`${name}: from ${early} to ${late}`);
      expect.soft(late - early, `growth of ${name}: ${values.join(" ")}`).toBeLessThanOrEqual(GROWTH_MAX[name]);
    }
  },
);
