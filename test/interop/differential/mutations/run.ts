// Puts defects back into the product, one at a time and each in a process of its own, and checks that the random walks notice.

import { buildEdited } from "../../../support/edited-program.ts";
import { startProgram } from "../../../support/program.ts";
import { startRealBroker } from "../../../support/real-broker.ts";
import { exitCodeOf, readArguments, wholeArgument } from "../../../support/run-arguments.ts";
import { MUTATIONS, type Mutation } from "./mutations.ts";

const USAGE = `npm run suites -- differential:mutations [options]

  --only TEXT    those whose name contains the text
  --steps N      steps until a defect counts as missed (default 2000)
  --real URL,URL service URL and admin URL of a running Pulsar broker (default: starts one)
`;

const { values } = readArguments(USAGE, {
  options: {
    only: { type: "string", default: "" },
    steps: { type: "string", default: "2000" },
    real: { type: "string" },
  },
});
const steps = wholeArgument("--steps", values.steps, USAGE, 1);

/** Returns the first failed walk and what went wrong in it. */
async function firstFailure(mutation: Mutation, real: string): Promise<string | undefined> {
  const program = await buildEdited({ entry: "test/interop/differential/run.ts", ...mutation });
  const args = [program, "--seed", "1", "--steps", String(steps), "--stop", "--real", real];
  const walks = startProgram(process.execPath, args, { errors: "pipe" });
  await walks.exit;
  const [, walk, problem = ""] = /^FAIL walk (\d+).*?^ {2}\* (.*?)$/ms.exec(walks.stdout + walks.stderr) ?? [];
  return walk === undefined ? undefined : `walk ${walk}: ${problem.slice(0, 160)}`;
}

async function main(): Promise<void> {
  const chosen = MUTATIONS.filter(({ name }) => name.includes(values.only));
  const broker = values.real === undefined ? await startRealBroker() : undefined;
  const real = values.real ?? `${broker?.serviceUrl},${broker?.adminUrl}`;
  let noticed = 0;
  for (const mutation of chosen) {
    const failure = await firstFailure(mutation, real);
    if (failure !== undefined) noticed++;
    console.log(`${failure === undefined ? "MISSED" : "noticed"} ${mutation.name}: ${failure ?? mutation.breaks}`);
  }
  await broker?.stop();
  console.log(`${noticed} passed, ${chosen.length - noticed} failed`);
  process.exitCode = exitCodeOf(noticed, chosen.length - noticed);
}

await main();
