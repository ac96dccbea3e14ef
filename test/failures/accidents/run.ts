// Takes data directories through accidents, and judges `check` and `repair`. A seed fixes the workload and the accident,
// but the disks and sockets are real, so the content of the files varies.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { exitCodeOf, readArguments, wholeArgument } from "../../support/run-arguments.ts";
import { playAccident } from "./judge.ts";

const USAGE = `npm run suites -- accidents [options]

  --seed N   the first seed (default 1)
  --seeds N  how many (default 50)
  --keep     keep the folder of a seed that failed
`;

const { values } = readArguments(USAGE, {
  options: {
    seed: { type: "string", default: "1" },
    seeds: { type: "string", default: "50" },
    keep: { type: "boolean" },
  },
});
const first = wholeArgument("--seed", values.seed, USAGE);
const seeds = wholeArgument("--seeds", values.seeds, USAGE, 1);
const outcomes = new Map<string, number>();
let failed = 0;
for (let seed = first; seed < first + seeds; seed++) {
  const folder = mkdtempSync(join(tmpdir(), "pulsewire-accident-"));
  const story: string[] = [];
  try {
    const outcome = await playAccident(seed, folder, story);
    outcomes.set(outcome, (outcomes.get(outcome) ?? 0) + 1);
    console.log(`seed ${seed}: ${story.join("; ")}`);
  } catch (error) {
    failed++;
    console.log(`FAILED seed ${seed}: ${story.join("; ")}\n${error.stack}${values.keep ? `\n  in ${folder}` : ""}`);
    if (values.keep) continue;
  }
  rmSync(folder, { recursive: true, force: true });
}
console.log(Array.from(outcomes, ([outcome, count]) => `${outcome}: ${count}`).join(", "));
console.log(`${seeds - failed} passed, ${failed} failed`);
process.exit(exitCodeOf(seeds - failed, failed));
