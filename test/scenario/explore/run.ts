// Runs both forms of each application in each variant. `explore` must accuse no right form, and clear no wrong one.

import {
  type ExploredTest,
  ExploreError,
  type ExploreOptions,
  type ExploreSummary,
  explore,
} from "@pulsewire/server/testing";
import { exitCodeOf, readArguments, wholeArgument } from "../../support/run-arguments.ts";
import { APPLICATIONS, type Application } from "./applications.ts";
import { BACKENDS } from "./backends.ts";
import { NestJS } from "./nest-style.ts";
import { STYLES } from "./styles.ts";
import { fits, testOf, usesRealTime, type Variant } from "./variants.ts";

const USAGE = `npm run suites -- explore [options]

  --seeds N      seeds with which each wrong form must be found (default 1)
  --runs N       runs that each right form must pass (default 20)
  --only WORDS   the cases with all these words in their name, such as "saga RxJS http settle wrong"
  --jobs N       cases that run at the same time (default 4)
  --verbose      prints each report and summary
`;

const { values } = readArguments(USAGE, {
  options: {
    seeds: { type: "string", default: "1" },
    runs: { type: "string", default: "20" },
    only: { type: "string", default: "" },
    jobs: { type: "string", default: "4" },
    verbose: { type: "boolean", default: false },
  },
});
const seeds = wholeArgument("--seeds", values.seeds, USAGE, 1);
const runsMin = wholeArgument("--runs", values.runs, USAGE, 1);
const jobs = wholeArgument("--jobs", values.jobs, USAGE, 1);

/** Leaves room for a busy machine, on which loading the sources alone takes seconds. */
const TIMEOUT_MS = 10_000;

async function search(test: ExploredTest, options: ExploreOptions): Promise<ExploreSummary | ExploreError> {
  const outcome = await explore(test, { timeoutMs: TIMEOUT_MS, ...options }).catch((error) =>
    error instanceof ExploreError ? error : Promise.reject(error),
  );
  if (values.verbose) console.log(String(outcome));
  return outcome;
}

function isInconclusive(outcome: ExploreSummary | ExploreError): boolean {
  if (outcome instanceof ExploreError) return outcome.message.startsWith("The search is inconclusive");
  return outcome.inconclusive > 0;
}

/** Resolves with the result in a few words. Rejects if it is unacceptable. */
type Check = (application: Application, variant: Variant) => Promise<string>;

const checkWrong: Check = async (application, variant) => {
  const { options, causes, races } = application;
  let result = "found";
  for (let seed = 0; seed < seeds; seed++) {
    // More runs only repeat what polling cannot see.
    const runs = variant.waiting === "polling" ? 30 : 100;
    const outcome = await search(testOf(application, false, variant), { ...options, seed, runs });
    if (variant.waiting === "polling" && isInconclusive(outcome)) result = "inconclusive";
    else if (!(outcome instanceof ExploreError) || isInconclusive(outcome)) throw new Error(`seed ${seed}: ${outcome}`);
    else if (outcome.behaviours.some((name) => causes.includes(name))) continue;
    else if (races && usesRealTime(variant)) result = "found by its own timing";
    else throw new Error(`seed ${seed} names another cause: ${outcome.message}`);
  }
  return result;
};

const checkRight: Check = async (application, variant) => {
  let result = "passed";
  for (let [seed, runs] = [0, 0]; runs < runsMin; seed++) {
    const options = { ...application.options, seed, runs: runsMin - runs };
    const outcome = await search(testOf(application, true, variant), options);
    if (variant.waiting === "polling" && isInconclusive(outcome)) {
      if (outcome instanceof ExploreError) return "inconclusive";
      result = "passed, with inconclusive runs";
    } else if (outcome instanceof ExploreError) throw outcome;
    else if (outcome.inconclusive > 0) throw new Error(`runs with settle are inconclusive: ${outcome}`);
    runs += (outcome as ExploreSummary).runs;
  }
  return result;
};

function* casesOf(backendName: string): Generator<[string, Check, Application, Omit<Variant, "backend">]> {
  const words = values.only.split(" ");
  for (const waiting of ["settle", "polling"] as const) {
    for (const application of APPLICATIONS) {
      for (const [styleName, style] of Object.entries({ ...STYLES, NestJS })) {
        for (const [form, check] of Object.entries({ wrong: checkWrong, right: checkRight })) {
          const name = `${application.name}, ${styleName}, ${backendName}, ${waiting}, ${form} form`;
          const isWanted = fits(application, style) && words.every((word) => name.includes(word));
          if (isWanted) yield [name, check, application, { style, waiting }];
        }
      }
    }
  }
}

const results = new Map<string, number>();
let [passed, failed] = [0, 0];
for (const [backendName, open] of Object.entries(BACKENDS)) {
  const cases = [...casesOf(backendName)];
  if (cases.length === 0) continue;
  await using backend = await open();
  const work = async (): Promise<void> => {
    for (let next = cases.shift(); next !== undefined; next = cases.shift()) {
      const [name, check, application, variant] = next;
      const startMs = performance.now();
      try {
        const result = await check(application, { ...variant, backend });
        const kind = `${name.split(", ").slice(-2).join(", ")}: ${result}`;
        results.set(kind, (results.get(kind) ?? 0) + 1);
        passed++;
        console.log(`ok   ${name}: ${result}, ${Math.round(performance.now() - startMs)} ms`);
      } catch (error) {
        failed++;
        console.log(`FAIL ${name}: ${(error as Error).message}`);
      }
    }
  };
  await Promise.all(Array.from({ length: jobs }, work));
}
for (const [kind, count] of [...results].sort()) console.log(`${String(count).padStart(4)} ${kind}`);
console.log(`${passed} passed, ${failed} failed`);
process.exitCode = exitCodeOf(passed, failed);
