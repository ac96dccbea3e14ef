import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
import { CliParser, examples } from "@pulsewire/tools/cli-parser";
import type { GivenSetting } from "@pulsewire/tools/files/properties-file";
import { printable } from "@pulsewire/tools/printable";
import { collected } from "@pulsewire/tools/repeated-option";
import { UsageError } from "@pulsewire/workbench/usage-error";
import { type Command, InvalidArgumentError, Option } from "commander";
import { absoluteKeyPath } from "../key-path.ts";
import { withLongFlags } from "../long-flags.ts";
import { givenSettings } from "../settings/given-settings.ts";
import { securityVariables } from "./security-variables.ts";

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
const OWN_FLAGS: readonly string[] = [
  "--port",
  "--http-port",
  "--tls-port",
  "--https-port",
  "--host",
  "--pulsar-version",
  "--seed",
  "--set",
  "--log-level",
  "--log-format",
];

const BOOKIES_MAX = 256;
const KEY_SETTING = /^(tls\w+FilePath|tls(Key|Trust)Store|token(Secret|Public)Key|basicAuthConf)$/;

interface Flags {
  config?: string[];
  advertisedAddress?: string;
  bookkeeperDir: string;
  dataDir?: string;
  numBookies?: number;
  addressFile?: string;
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
  wipesData: boolean;
  /** Where to write the URL of the running server. */
  addressFile: string | undefined;
  /** Information to print after the start. */
  hints: string[];
  /** Warnings to print after the start. */
  notes: string[];
}

export function standaloneParser(passedOn: string[]): Command {
  const standalone = new CliParser("pulsewire standalone")
    .description("Runs a cluster with the flags, the configuration file and the log lines of `pulsar standalone`.")
    .option(
      "-c, --config <file>",
      `the configuration file; several are merged in order (default: $PULSAR_STANDALONE_CONF, or ${DEFAULT_FILE})`,
      collected,
    )
    .option("-a, --advertised-address <host>", "the host name in the URLs that clients get")
    .option("--bookkeeper-dir <folder>", "store the data in the subfolder pulsewire of this folder", "data")
    .option("--data-dir <folder>", "store the data in this folder instead")
    .option(
      "--num-bookies <count>",
      "bookies (default: as many as the data has, the ensemble size of the file, or 1)",
      bookies,
    )
    .addOption(
      new Option("--wipe-data", "delete the server's files in the subfolder pulsewire first").conflicts("dataDir"),
    )
    .option("--no-functions-worker", "also -nfw; this server never runs functions")
    .option("--in-container", "listen on bindAddress or all addresses, and accept all host names")
    .option("--address-file <file>", "keep the local URL of the admin REST API in this file while the server runs")
    .addHelpText("after", `\nAccepted without an effect: -nss, -fwc, ${UNUSED_FLAGS.join(", ")}`)
    .addHelpText(
      "after",
      examples("pulsewire standalone -nfw -nss", "pulsewire standalone --config conf/standalone.conf --wipe-data"),
    )
    .allowExcessArguments(false);
  for (const flag of [...UNUSED_FLAGS, "--no-broker", "--only-broker"])
    standalone.addOption(new Option(flag).hideHelp());
  for (const flag of OWN_FLAGS) {
    standalone.option(`${flag} <value>`, "as for pulsewire", (value: string) =>
      passedOn.push(`${flag}=${flag === "--seed" ? resolve(value) : value}`),
    );
  }
  return standalone;
}

function bookies(text: string): number {
  const count = Number(text);
  if (Number.isInteger(count) && count >= 1 && count <= BOOKIES_MAX) return count;
  throw new InvalidArgumentError(`--num-bookies must be an integer from 1 to ${BOOKIES_MAX}.`);
}

/** Returns the number of bookies for an ensemble size. The check of the settings reports an invalid size. */
function bookiesFor(ensembleSize: string | undefined): number {
  const size = Number(ensembleSize);
  return Number.isInteger(size) ? Math.min(Math.max(size, 1), BOOKIES_MAX) : 1;
}

/**
 * Translates the flags and the environment of `pulsar standalone`. Rejects with a `CommanderError` for invalid flags, and
 * with a `UsageError` for an unreadable configuration file, or one that has lost the protection of a variable.
 */
export async function standaloneStart(given: readonly string[], env: NodeJS.ProcessEnv): Promise<StandaloneStart> {
  const passedOn: string[] = [];
  const flags = standaloneParser(passedOn).parse(withLongFlags(given, LONG_FLAGS), { from: "user" }).opts<Flags>();
  if (!flags.broker || flags.onlyBroker) {
    const flag = flags.broker ? "--only-broker" : "--no-broker";
    throw new UsageError(`${flag} is not supported, because brokers and bookies run in one process. Remove it`);
  }
  const usual = env.PULSAR_STANDALONE_CONF || (existsSync(DEFAULT_FILE) ? DEFAULT_FILE : "");
  const files = (flags.config ?? [usual]).filter((file) => file !== "").map((file) => resolve(file));
  const fileSettings = await givenSettings({ file: files, env: {}, set: {} });
  const inFile = new Map(fileSettings.map(({ name, value }) => [name, value]));
  checkSwitches(env, inFile, files.at(-1));
  const dataDir = flags.dataDir === "" ? "" : resolve(flags.dataDir ?? join(flags.bookkeeperDir, "pulsewire"));
  // Pulsar's default is no choice of the user, so it causes no warning where it does not apply.
  const isDefaultAddress = ({ name, value }: GivenSetting): boolean => name === "bindAddress" && value === "0.0.0.0";
  const hasHost = flags.inContainer || passedOn.some((argument) => argument.startsWith("--host="));
  const staysPrivate = !hasHost && fileSettings.some(isDefaultAddress);
  return {
    args: [
      ...(flags.inContainer ? [`--host=${inFile.get("bindAddress") || "0.0.0.0"}`] : []),
      `--data-dir=${dataDir}`,
      ...(flags.numBookies === undefined ? [] : [`--bookies=${flags.numBookies}`]),
      `--default-bookies=${bookiesFor(inFile.get("managedLedgerDefaultEnsembleSize"))}`,
      ...settingArguments(flags, env, inFile),
      ...passedOn,
    ],
    fileSettings: fileSettings.filter((setting) => !isDefaultAddress(setting)).map(withAbsolutePath),
    wipesData: flags.wipeData === true,
    addressFile: flags.addressFile && resolve(flags.addressFile),
    hints: staysPrivate ? ["Only this machine can connect. To listen on all addresses, add --host 0.0.0.0."] : [],
    notes: notesAbout(flags, unappliedVariables(env, inFile)),
  };
}

function withAbsolutePath(setting: GivenSetting): GivenSetting {
  return KEY_SETTING.test(setting.name) ? { ...setting, value: absoluteKeyPath(setting.value) } : setting;
}

/** Returns the settings that the flags choose, and Pulsar's defaults for those that the file lacks. */
function settingArguments(flags: Flags, env: NodeJS.ProcessEnv, inFile: ReadonlyMap<string, string>): string[] {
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
  return Object.entries(settings).flatMap(([name, value]) => (value === undefined ? [] : [`--set=${name}=${value}`]));
}

/** Throws a `UsageError` if a variable turns on access control, but had no line to replace. The server would be open. */
function checkSwitches(env: NodeJS.ProcessEnv, inFile: ReadonlyMap<string, string>, file = DEFAULT_FILE): void {
  for (const [name] of securityVariables(env)) {
    if (!/^auth(entic|oriz)ationEnabled$/.test(name) || inFile.has(name)) continue;
    const problem = `The variable ${name} has no effect, because ${resolve(file)} lacks that setting`;
    throw new UsageError(printable(`${problem}. Add the setting to the file, or remove the variable`));
  }
}

/** Returns the variables with settings that the file lacks. Pulsar reads only the file, and so does this command. */
function unappliedVariables(env: NodeJS.ProcessEnv, inFile: ReadonlyMap<string, string>): string[] {
  // A variable with the prefix overrides the one without it.
  const plain = securityVariables(env).flatMap(([name]) => (`PULSAR_PREFIX_${name}` in env ? [] : [name]));
  return Object.entries(env).flatMap(([variable, value = ""]) => {
    const name = plain.includes(variable) ? variable : /^PULSAR_PREFIX_(.+)/.exec(variable)?.[1];
    const isApplied = name === undefined || inFile.get(name) === value.trim();
    // The file's escapes have changed a value with a backslash.
    return isApplied || (value.includes("\\") && inFile.get(name)) ? [] : [variable];
  });
}

function notesAbout({ functionsWorker, bookkeeperDir }: Flags, unapplied: readonly string[]): string[] {
  const notes: string[] = [];
  if (unapplied.length > 0) {
    const advice =
      "As with Pulsar, run `bin/apply-config-from-env.py conf/standalone.conf` first. Only a variable with PULSAR_PREFIX_ adds a setting.";
    notes.push(`These variables have no effect: ${printable(unapplied.join(", "))}. ${advice}`);
  }
  if (["current", join("standalone", "bookkeeper")].some((folder) => existsSync(join(bookkeeperDir, folder)))) {
    notes.push(
      `${printable(resolve(bookkeeperDir))} contains data of Apache Pulsar. This server neither reads nor changes it.`,
    );
  }
  if (functionsWorker) notes.push("This server does not run Pulsar Functions and connectors.");
  return notes;
}
