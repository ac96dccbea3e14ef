// Runs a command beside a real broker of a chosen version.

import { chosenArgument, readArguments, wrongUsage } from "../../run-arguments.ts";
import { run } from "../process.ts";
import { VERSIONS } from "../real-broker.ts";
import { besideBroker } from "./beside-broker.ts";

const USAGE = `npm run with-pulsar -- [options] VERSION COMMAND [ARGUMENT...]

  VERSION            ${VERSIONS.join(", ")}
  COMMAND            gets the broker's addresses in PULSAR_URL and PULSAR_ADMIN_URL
  --proxy            connects through Pulsar's proxy
  --set NAME=VALUE   changes a default setting of the broker; can be repeated
`;

// Options after the version belong to the command.
const args = process.argv.slice(2);
const at = args.findIndex((arg, i) => !arg.startsWith("-") && args[i - 1] !== "--set");
const { values } = readArguments(USAGE, {
  args: at < 0 ? args : args.slice(0, at),
  options: { proxy: { type: "boolean" }, set: { type: "string", multiple: true } },
});
const [text, command, ...rest] = at < 0 ? [] : args.slice(at);
if (text === undefined || command === undefined) wrongUsage("a version and a command are required", USAGE);
const version = chosenArgument("VERSION", text, VERSIONS, USAGE);

process.exitCode = await besideBroker({ version, isProxied: values.proxy, settings: values.set }, (env) =>
  run(command, rest, { env, cwd: process.env.INIT_CWD ?? process.cwd() }),
);
