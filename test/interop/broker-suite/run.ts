// Runs Apache Pulsar's own broker tests on our server, and compares the results with the known ones.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "../../support/bundle.ts";
import { bundleCli } from "../../support/bundled-cli.ts";
import { run } from "../../support/process.ts";
import { exitCodeOf, readArguments, wholeArgument } from "../../support/run-arguments.ts";
import { Verdicts } from "./verdicts.ts";

const USAGE = `npm run suites -- broker-suite [options] [Class | Class#method | file with such names]...

  --sample      the tests of sample.txt, with two cases each (default: all of classes.txt)
  --jobs N      classes at a time (default 6)
  --cases N     the most cases of a test with parameters (default: all)
  --reference   runs the tests on Pulsar's own broker instead
  --verbose     also prints the cases that pass or cannot run
`;

const { values, positionals } = readArguments(USAGE, {
  allowPositionals: true,
  options: {
    sample: { type: "boolean", default: false },
    jobs: { type: "string", default: "6" },
    cases: { type: "string" },
    reference: { type: "boolean", default: false },
    verbose: { type: "boolean", default: false },
  },
});
const here = import.meta.dirname;
const folder = join(root, ".cache", "broker-suite");
const cases = values.cases ?? (values.sample ? "2" : undefined);

async function serverCommand(): Promise<string> {
  if (values.reference) return "reference";
  const outfile = join(folder, "server.mjs");
  await bundleCli(outfile);
  return `${process.execPath} ${outfile}`;
}

const env = {
  JOBS: `${wholeArgument("--jobs", values.jobs, USAGE, 1)}`,
  ...(cases === undefined ? {} : { CASES: `${wholeArgument("--cases", cases, USAGE, 1)}` }),
  LOGS: join(folder, "logs"),
  PULSEWIRE: await serverCommand(),
};
const verdicts = new Verdicts(values.reference ? "" : readFileSync(join(here, "known-results.tsv"), "utf8"));
const names = [...(values.sample ? [join(here, "sample.txt")] : []), ...positionals];
await run("bash", [join(here, "run.sh"), ...names], {
  env,
  onLine: (line) => {
    const verdict = verdicts.add(line);
    if (verdict === "failed" || verdict === "known" || (values.verbose && verdict !== "end")) console.log(line);
  },
});
const { passed, failed, known, skipped } = verdicts.counts;
if (!verdicts.hasEnded) console.error("The tests did not run to their end.");
if (failed > 0) console.log(`The stack traces are in ${env.LOGS}.`);
console.log(
  `${known} cases differ as test/interop/broker-suite/README.md says, and ${skipped} cannot run on a server in another process.`,
);
console.log(`${passed} passed, ${failed} failed`);
process.exitCode = verdicts.hasEnded ? exitCodeOf(passed, failed) : 1;
