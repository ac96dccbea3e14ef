// Runs the simulations of the client and the oracles of the tools with seeds that no earlier run has used. The gate's fixed seeds find nothing new.

import { randomInt } from "node:crypto";
import { root } from "../bundle.ts";
import { startProgram } from "../program.ts";
import { exitCodeOf, readArguments, wholeArgument } from "../run-arguments.ts";

const USAGE = `npm run suites -- new-seeds [options]

Runs new seeds of the simulations \`clients\` and \`workers\`, of \`ordinary\` against the last release,
and of the properties in test/oracles.
Ends with the commands that repeat the failures.

  --seeds N   number of seeds of each (default 100)
  --seed N    first seed (default: a random one)
`;

const SUITES = [["sim", "--of", "clients", "--quiet"], ["sim", "--of", "workers", "--quiet"], ["ordinary"]];

const { values } = readArguments(USAGE, {
  options: { seeds: { type: "string", default: "100" }, seed: { type: "string" } },
});
const seeds = wholeArgument("--seeds", values.seeds, USAGE, 1);
const seed =
  values.seed === undefined ? randomInt(1_000_000, 2_000_000_000) : wholeArgument("--seed", values.seed, USAGE);

/** Runs a script of npm and prints its output. Returns the commands that repeat its failures. */
async function failuresOf(
  script: string,
  words: readonly string[],
  variables: NodeJS.ProcessEnv = {},
): Promise<string[]> {
  const settings = Object.entries(variables).map(([name, value]) => `${name}=${value} `);
  const command = `${settings.join("")}npm run ${script} -- ${words.join(" ")}`;
  console.log(command);
  const args = [process.env.npm_execpath as string, "run", "--silent", script, "--", ...words];
  const replays: string[] = [];
  const output = (line: string): void => {
    if (!line.includes("✓ test/oracles")) console.log(`  ${line}`);
    replays.push(...(/^\s*replay: (.+)/.exec(line)?.slice(1) ?? []));
    const oracle = /× (test\/oracles\/\S+) .*\(seed (\d+)\)/.exec(line);
    if (oracle) replays.push(`TEST_SEED=${oracle[2]} npm test -- ${oracle[1]}`);
  };
  const status = await startProgram(process.execPath, args, { cwd: root, env: variables, output }).exit;
  // A suite that crashes names no seed.
  return status !== 0 && replays.length === 0 ? [command] : replays;
}

const failures: string[][] = [];
for (const suite of SUITES)
  failures.push(await failuresOf("suites", [...suite, "--seed", `${seed}`, "--seeds", `${seeds}`]));
const oracles = ["test/oracles", "--reporter=verbose", "--no-color"];
failures.push(await failuresOf("test", oracles, { TEST_SEED: seed, TEST_RUNS: seeds }));
for (const command of failures.flat()) console.log(`FAILED: ${command}`);
const failed = failures.filter(({ length }) => length > 0).length;
console.log(`${failures.length - failed} passed, ${failed} failed`);
process.exitCode = exitCodeOf(failures.length - failed, failed);
