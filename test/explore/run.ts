// Checks that `explore` fails the wrong form of each application with every seed, and never the right form.

import { ExploreError, explore } from "@pulsewire/server/testing";
import { exitCodeOf, readArguments, wholeArgument } from "../run-arguments.ts";
import { APPLICATIONS, type Application } from "./applications.ts";

const USAGE = `npm run test:explore -- [options]

  --seeds N     seeds with which each wrong form must fail (default 20)
  --runs N      runs that each right form must pass (default 2000)
  --only WORD   the applications with this word in their name
  --verbose     prints the first report and summary of each
`;

const { values } = readArguments(USAGE, {
  options: {
    seeds: { type: "string", default: "20" },
    runs: { type: "string", default: "2000" },
    only: { type: "string", default: "" },
    verbose: { type: "boolean", default: false },
  },
});
const seeds = wholeArgument("--seeds", values.seeds, USAGE, 1);
const runsMin = wholeArgument("--runs", values.runs, USAGE, 1);

async function checkWrong({ test, options, causes }: Application): Promise<void> {
  for (let seed = 0; seed < seeds; seed++) {
    const outcome: unknown = await explore((t, more) => test(t, false, more), { ...options, seed }).catch((e) => e);
    if (!(outcome instanceof ExploreError)) throw new Error(`seed ${seed} finds nothing: ${outcome}`);
    if (values.verbose && seed === 0) console.log(outcome.message);
    const isExplained = outcome.behaviours.length > 0 && outcome.behaviours.some((name) => causes.includes(name));
    if (!isExplained) throw new Error(`seed ${seed} names another cause: ${outcome.message}`);
  }
}

async function checkRight({ test, options }: Application): Promise<void> {
  for (let [seed, runs] = [0, 0]; runs < runsMin; seed++) {
    const summary = await explore((t, more) => test(t, true, more), { ...options, seed, runs: runsMin - runs });
    if (values.verbose && seed === 0) console.log(String(summary));
    runs += summary.runs;
  }
}

let [passed, failed] = [0, 0];
for (const application of APPLICATIONS.filter(({ name }) => name.includes(values.only))) {
  for (const [form, check] of [
    ["wrong", checkWrong],
    ["right", checkRight],
  ] as const) {
    const startMs = performance.now();
    try {
      await check(application);
      passed++;
      console.log(`ok   ${application.name}, ${form} form, ${Math.round(performance.now() - startMs)} ms`);
    } catch (error) {
      failed++;
      console.log(`FAIL ${application.name}, ${form} form: ${(error as Error).message}`);
    }
  }
}
console.log(`${passed} passed, ${failed} failed`);
process.exitCode = exitCodeOf(passed, failed);
