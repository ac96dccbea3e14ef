import { stackOf } from "../../simulation/seed-runner.ts";
import { chosenArgument, exitCodeOf, readArguments, wholeArgument } from "../../support/run-arguments.ts";
import { ACCEPTED_DIFFERENCES } from "./accepted-differences.ts";
import { builtClient, COMPARED_RELEASES, TODAY } from "./built-client.ts";
import { compare } from "./comparison.ts";
import type { Observations } from "./observations.ts";
import { drawPlan, type Plan } from "./plan.ts";
import { play } from "./play.ts";

const USAGE = `
npm run suites -- ordinary [options]

Runs ordinary programs through ordinary days with two versions of the client, and fails if the candidate is worse.

  --seed N             The first seed. Default: 1.
  --seeds N            The number of seeds. Default: 100.
  --release NAME       The baseline: ${COMPARED_RELEASES.join(" or ")}. Can be repeated. Default: each of them.
  --candidate NAME     A release to judge. Default: ${TODAY}, the client in the working tree.
  --trace              Prints what each version sees, asks and gets.
`;

const { values } = readArguments(USAGE, {
  options: {
    seed: { type: "string", default: "1" },
    seeds: { type: "string", default: "100" },
    release: { type: "string", multiple: true, default: [...COMPARED_RELEASES] },
    candidate: { type: "string", default: TODAY },
    trace: { type: "boolean", default: false },
  },
});
const firstSeed = wholeArgument("--seed", values.seed, USAGE);
const seeds = wholeArgument("--seeds", values.seeds, USAGE, 1);
const releases = values.release.map((name) => chosenArgument("--release", name, COMPARED_RELEASES, USAGE));
const judged = chosenArgument("--candidate", values.candidate, [TODAY, ...COMPARED_RELEASES], USAGE);
const clients = new Map([judged, ...releases].map((version) => [version, builtClient(version)]));

/** Unhandled rejections. They are errors of the version that was running. */
const stray: string[] = [];
process.on("unhandledRejection", (error) => stray.push(`unhandled: ${stackOf(error)}`));

/** How often each accepted difference was needed, for each release. */
const uses: string[] = [];

async function observe(plan: Plan, version: string): Promise<Observations> {
  const onLine = values.trace ? (line: string) => console.log(`${version} ${line}`) : undefined;
  const observed = await play(plan, clients.get(version)!, onLine);
  observed.errors.push(...stray.splice(0));
  return observed;
}

/** Returns a line for each measure in which the candidate is worse than a release. */
async function failuresOf(plan: Plan): Promise<string[]> {
  const failures: string[] = [];
  const candidate = await observe(plan, judged);
  for (const release of releases) {
    const { regressions, accepted } = compare({ plan, release, candidate, baseline: await observe(plan, release) });
    for (const name of accepted) uses.push(`${release} ${name}`);
    for (const { measure, baseline, candidate, allowed } of regressions) {
      const allowance = allowed > 0 ? `, and ${allowed} more are accepted` : "";
      failures.push(`${measure}: ${candidate} with ${judged}, but ${baseline} with ${release}${allowance}`);
    }
  }
  return failures;
}

let failed = 0;
for (let seed = firstSeed; seed < firstSeed + seeds; seed++) {
  const plan = drawPlan(seed);
  const failures = await failuresOf(plan).catch((error: unknown) => [stackOf(error)]);
  if (failures.length === 0) continue;
  failed++;
  const versions = `${releases.map((release) => `--release ${release}`).join(" ")} --candidate ${judged}`;
  const replay = `replay: npm run suites -- ordinary --seed ${seed} --seeds 1 ${versions} --trace`;
  const about = [`day: ${JSON.stringify(plan.day)}`, `program: ${JSON.stringify(plan.program)}`];
  console.log([`FAIL seed ${seed}`, ...about, ...failures, replay].join("\n  "));
}

console.log("Accepted differences, and the number of seeds that needed them:");
for (const { name, reason } of ACCEPTED_DIFFERENCES) {
  const counts = releases.map(
    (release) => `${uses.filter((use) => use === `${release} ${name}`).length} against ${release}`,
  );
  console.log(`  ${name}: ${counts.join(", ")}\n    ${reason}`);
}
console.log(`${seeds - failed} passed, ${failed} failed`);
process.exitCode = exitCodeOf(seeds - failed, failed);
