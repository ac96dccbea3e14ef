// Lists the large suites, or runs one of them, or those that a change needs.
import { spawnSync } from "node:child_process";
import { LARGE_SUITES, type LargeSuite } from "../suites.ts";
import { changedFiles, commandsFor, filesWithoutRow, readTable } from "./changed-suites.ts";
import { chosenArgument, readArguments, wrongUsage } from "./run-arguments.ts";

const USAGE = `npm run suites                               lists the suites
npm run suites -- NAME [ARGUMENT...]         runs one
npm run suites -- changed [COMMIT] [--list]  runs or lists those that the changes since COMMIT need (default: main)

Most suites run a sample, and all their cases with TEST_ALL=1. .ci/all runs all of them. See test/README.md.`;

const nameOf = ({ script }: Pick<LargeSuite, "script">): string => script.replace(/^test:/, "");

function descriptionOf(suite: LargeSuite): string {
  const { checks, minutes, needs = "only Node", isInGate, one } = suite;
  const facts = [minutes && `about ${minutes} min`, `needs ${needs}`, isInGate && "sampled by .ci/run"];
  return `${nameOf(suite)} (${facts.filter(Boolean).join("; ")})\n  ${checks}\n  npm run suites -- ${nameOf(suite)} ${one}`;
}

/** Returns the exit code. */
function runSuite([name = "", ...rest]: readonly string[]): number {
  const names = LARGE_SUITES.map(nameOf);
  const { script } = LARGE_SUITES[
    names.indexOf(chosenArgument("NAME", nameOf({ script: name }), names, USAGE))
  ] as LargeSuite;
  // Node starts npm without a shell, which would split the arguments on Windows.
  const npm = [process.env.npm_execpath as string, "run", script, "--", ...rest];
  const { status, signal } = spawnSync(process.execPath, npm, { stdio: "inherit" });
  if (signal !== null) process.kill(process.pid, signal);
  return status ?? 1;
}

const wordsOf = (command: string): string[] =>
  Array.from(command.matchAll(/"(.*?)"|\S+/g), ([word, quoted]) => quoted ?? word);

/** Returns the exit code. */
function runChanged(args: string[]): number {
  const { values, positionals } = readArguments(USAGE, {
    args,
    allowPositionals: true,
    options: { list: { type: "boolean", default: false } },
  });
  const [base = "main", other] = positionals;
  if (other !== undefined) wrongUsage(`changed takes one commit, not also ${JSON.stringify(other)}`, USAGE);
  const files = changedFiles(base) ?? wrongUsage(`${JSON.stringify(base)} is no commit of this history`, USAGE);
  const table = readTable();
  const commands = commandsFor(files, table);
  console.log(
    `Files changed since ${base}: ${files.length}. Suites that they need besides .ci/run: ${commands.length}.`,
  );
  for (const command of commands) console.log(`  npm run suites -- ${command}`);
  const others = filesWithoutRow(files, table);
  if (others.length > 0) console.log(`CONTRIBUTING.md names no suite for: ${others.join(", ")}`);
  if (values.list || commands.length === 0) return 0;
  const failed = commands.filter((command) => runSuite(wordsOf(command)) !== 0);
  for (const command of failed) console.log(`FAILED: npm run suites -- ${command}`);
  console.log(`${commands.length - failed.length} passed, ${failed.length} failed`);
  return failed.length === 0 ? 0 : 1;
}

const args = process.argv.slice(2);
if (args[0] === undefined || args[0] === "--help" || args[0] === "-h")
  console.log([...LARGE_SUITES.map(descriptionOf), USAGE].join("\n\n"));
else process.exitCode = args[0] === "changed" ? runChanged(args.slice(1)) : runSuite(args);
