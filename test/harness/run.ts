// Lists the large suites, or runs one of them.
import { spawnSync } from "node:child_process";
import { chosenArgument } from "../run-arguments.ts";
import { LARGE_SUITES, type LargeSuite } from "./large-suites.ts";

const USAGE = `npm run suites                         lists the suites
npm run suites -- NAME [ARGUMENT...]   runs one

Most suites run a sample, and all their cases with TEST_ALL=1. See test/README.md.`;

const nameOf = ({ script }: Pick<LargeSuite, "script">): string => script.replace(/^test:/, "");

function descriptionOf(suite: LargeSuite): string {
  const { checks, minutes, needs = "only Node", isNightly, one } = suite;
  const facts = [minutes && `about ${minutes} min`, `needs ${needs}`, isNightly && "not in .ci/run"];
  return `${nameOf(suite)} (${facts.filter(Boolean).join("; ")})\n  ${checks}\n  npm run suites -- ${nameOf(suite)} ${one}`;
}

const [name, ...rest] = process.argv.slice(2);
if (name === undefined || name === "--help" || name === "-h")
  console.log([...LARGE_SUITES.map(descriptionOf), USAGE].join("\n\n"));
else {
  const names = LARGE_SUITES.map(nameOf);
  const { script } = LARGE_SUITES[
    names.indexOf(chosenArgument("NAME", nameOf({ script: name }), names, USAGE))
  ] as LargeSuite;
  // Node starts npm without a shell, which would split the arguments on Windows.
  const npm = [process.env.npm_execpath as string, "run", script, "--", ...rest];
  process.exitCode = spawnSync(process.execPath, npm, { stdio: "inherit" }).status ?? 1;
}
