import { existsSync } from "node:fs";
import { join } from "node:path";
import { type Command, Option } from "commander";
import { CliParser } from "../cli-parser.ts";
import { withLongFlags } from "../long-flags.ts";
import { printable } from "../printable.ts";
import { type GivenSetting, givenSettings } from "../settings/given-settings.ts";
import { UsageError } from "../usage-error.ts";

/** Pulsar's defaults where this server has others. They apply if the configuration file lacks the setting. */
export const PULSAR_DEFAULTS: Readonly<Record<string, string>> = {
  brokerDeleteInactiveTopicsEnabled: "true",
  transactionCoordinatorEnabled: "false",
};

const DEFAULT_FILE = join("conf", "standalone.conf");

/** Pulsar's flags for parts that this server does not have. */
const UNUSED_FLAGS: readonly string[] = [
  "--no-stream-storage",
  "--functions-worker-conf <file>",
  "--metadata-dir <folder>",
  "--metadata-url <url>",
  "--zookeeper-dir <folder>",
  "--zookeeper-port <port>",
  "--bookkeeper-port <port>",
  "--stream-storage-port <port>",
];

const LONG_FLAGS: Readonly<Record<string, string>> = {
  "-nfw": "--no-functions-worker",
  "-nss": "--no-stream-storage",
  "-fwc": "--functions-worker-conf",
};

/** Flags of `pulsewire` that this command passes on. */
const OWN_FLAGS: readonly string[] = ["--port", "--http-port", "--tls-port", "--https-port", "--host", "--seed"];

interface Flags {
  config?: string;
  advertisedAddress?: string;
  bookkeeperDir: string;
  dataDir?: string;
  numBookies?: string;
  wipeData?: boolean;
  functionsWorker: boolean;
  broker: boolean;
  onlyBroker?: boolean;
  inContainer?: boolean;
}

/** How to start the server in place of `pulsar standalone`. */
export interface StandaloneStart {
  /** The arguments of `pulsewire`. */
  args: string[];
  /** The settings of the configuration file. It can be a pipe, which can be read only once. */
  fileSettings: GivenSetting[];
  dataDir: string;
  wipesData: boolean;
  /** Lines to print after the start. */
  notes: string[];
}

function command(passedOn: string[]): Command {
  const standalone = new CliParser("pulsewire standalone")
    .description("Runs a cluster with the flags, the configuration file and the log lines of `pulsar standalone`.")
    .option("-c, --config <file>", `the configuration file (default: $PULSAR_STANDALONE_CONF, or ${DEFAULT_FILE})`)
    .option("-a, --advertised-address <host>", "the host name in the URLs that clients get")
    .option("--bookkeeper-dir <folder>", "store the data in the subfolder pulsewire of this folder", "data")
    .option("--data-dir <folder>", "store the data in this folder instead")
    .option("--num-bookies <count>", "bookies (default: the ensemble size of the file, or 1)")
    .addOption(new Option("--wipe-data", "delete the subfolder pulsewire before the start").conflicts("dataDir"))
    .option("--no-functions-worker", "also -nfw; this server never runs functions")
    .option("--in-container", "listen on bindAddress or all addresses, and accept all host names")
    .addHelpText("after", `\nAccepted without an effect: -nss, -fwc, ${UNUSED_FLAGS.join(", ")}`)
    .allowExcessArguments(false);
  for (const flag of [...UNUSED_FLAGS, "--no-broker", "--only-broker"])
    standalone.addOption(new Option(flag).hideHelp());
  for (const flag of OWN_FLAGS) {
    standalone.option(`${flag} <value>`, "as for pulsewire", (value: string) => passedOn.push(`${flag}=${value}`));
  }
  return standalone;
}

/**
 * Translates the flags and the environment of `pulsar standalone`. Rejects with a `CommanderError` for invalid flags, and
 * with a `UsageError` for an unreadable configuration file.
 */
export async function standaloneStart(given: readonly string[], env: NodeJS.ProcessEnv): Promise<StandaloneStart> {
  const passedOn: string[] = [];
  const flags = command(passedOn).parse(withLongFlags(given, LONG_FLAGS), { from: "user" }).opts<Flags>();
  if (!flags.broker || flags.onlyBroker) {
    const flag = flags.broker ? "--only-broker" : "--no-broker";
    throw new UsageError(`${flag} is not supported, because brokers and bookies run in one process. Remove it`);
  }
  const file = flags.config ?? (env.PULSAR_STANDALONE_CONF || (existsSync(DEFAULT_FILE) ? DEFAULT_FILE : undefined));
  const fileSettings = await givenSettings({ file, env: {}, set: {} });
  const inFile = new Map(fileSettings.map(({ name, value }) => [name, value]));
  const javaOptions = `${env.PULSAR_MEM ?? ""} ${env.PULSAR_EXTRA_OPTS ?? ""}`;
  const defaults = {
    ...PULSAR_DEFAULTS,
    basicAuthConf: /-Dpulsar\.auth\.basic\.conf=([^\s"']+)/.exec(javaOptions)?.[1],
  };
  const settings = {
    ...Object.fromEntries(Object.entries(defaults).filter(([name]) => !inFile.get(name))),
    ...(flags.inContainer && !inFile.get("allowedHosts") ? { allowedHosts: "*" } : {}),
    advertisedAddress: flags.advertisedAddress,
  };
  const dataDir = flags.dataDir ?? join(flags.bookkeeperDir, "pulsewire");
  return {
    args: [
      ...(flags.inContainer ? [`--host=${inFile.get("bindAddress") || "0.0.0.0"}`] : []),
      `--data-dir=${dataDir}`,
      `--bookies=${flags.numBookies ?? (inFile.get("managedLedgerDefaultEnsembleSize") || "1")}`,
      ...Object.entries(settings).flatMap(([name, value]) => (value === undefined ? [] : [`--set=${name}=${value}`])),
      ...passedOn,
    ],
    fileSettings,
    dataDir,
    wipesData: flags.wipeData === true,
    notes: notesAbout(flags, unappliedVariables(env, inFile)),
  };
}

/** Returns the variables with settings that the file lacks. Pulsar reads only the file, and so does this command. */
function unappliedVariables(env: NodeJS.ProcessEnv, inFile: ReadonlyMap<string, string>): string[] {
  return Object.entries(env).flatMap(([variable, value = ""]) => {
    const name = /^PULSAR_PREFIX_(.+)/.exec(variable)?.[1];
    const isApplied = name === undefined || inFile.get(name) === value.trim();
    // The file's escapes have changed a value with a backslash.
    return isApplied || (value.includes("\\") && inFile.get(name)) ? [] : [variable];
  });
}

function notesAbout({ functionsWorker, bookkeeperDir }: Flags, unapplied: readonly string[]): string[] {
  const notes: string[] = [];
  if (unapplied.length > 0) {
    const advice = "As with Pulsar, run `bin/apply-config-from-env.py conf/standalone.conf` first.";
    notes.push(`These variables have no effect: ${printable(unapplied.join(", "))}. ${advice}`);
  }
  if (["current", join("standalone", "bookkeeper")].some((folder) => existsSync(join(bookkeeperDir, folder)))) {
    notes.push(`${printable(bookkeeperDir)} contains data of Apache Pulsar. This server neither reads nor changes it.`);
  }
  if (functionsWorker) notes.push("This server does not run Pulsar Functions and connectors.");
  return notes;
}
