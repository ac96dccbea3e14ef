// Runs a command beside a real broker of a chosen version.

import { run } from "../../support/process.ts";
import { VERSIONS } from "../../support/real-broker.ts";
import { chosenArgument, readArguments, wrongUsage } from "../../support/run-arguments.ts";
import { startVersion } from "./start-version.ts";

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

const isProxied = values.proxy ?? false;
const broker = await startVersion({ version, isProxied, settings: values.set });
const interrupt = (): void => void broker.stop().finally(() => process.exit(130));
process.once("SIGINT", interrupt).once("SIGTERM", interrupt);
try {
  const env = {
    PULSAR_URL: broker.serviceUrl,
    PULSAR_ADMIN_URL: broker.adminUrl,
    PULSAR_VERSION: version,
    IS_APACHE: "true",
    IS_PROXIED: `${isProxied}`,
  };
  process.exitCode = await run(command, rest, { env, cwd: process.env.INIT_CWD ?? process.cwd() });
} finally {
  process.off("SIGINT", interrupt).off("SIGTERM", interrupt);
  await broker.stop();
}
