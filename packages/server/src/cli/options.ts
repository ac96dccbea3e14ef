import { hostname } from "node:os";
import { ERRORS_ONLY, type Logger } from "@pulsewire/runtime";
import { CliParser, examples } from "@pulsewire/tools/cli-parser";
import type { GivenSetting } from "@pulsewire/tools/files/properties-file";
import { printable } from "@pulsewire/tools/printable";
import { collected, joined } from "@pulsewire/tools/repeated-option";
import { UsageError } from "@pulsewire/workbench/usage-error";
import { type Command, InvalidArgumentError, Option } from "commander";
import { PULSAR_VERSIONS, type PulsarVersion } from "../broker/settings/profiles.ts";
import type { ClusterOptions } from "../cluster/options/cluster-options.ts";
import { parsePulsarVersion } from "../cluster/options/pulsar-version.ts";
import type { RegionsOptions } from "../regions/region-options.ts";
import { VERSION } from "../version.ts";
import { withLogOptions } from "./command-log.ts";
import { PLAIN_PORTS, readSettings, type SortedSettings } from "./settings/read-settings.ts";
import { tlsOptions, tlsWarnings } from "./tls-options.ts";

/** The parsed command line. */
export interface CliOptions {
  cluster: ClusterOptions & { defaultBookies: number };
  /** Whether to print the cluster's addresses as one line of JSON once it is ready. */
  json: boolean;
  /** The clusters to start. Undefined for a single one. */
  regions: Pick<RegionsOptions, "regions" | "replicatedNamespaces"> | undefined;
  /** Whether the web console can inject faults and move time. */
  consoleControl: boolean;
  /** The paths of the seed files. */
  seeds: readonly string[];
  /** Warnings to print before the cluster starts. */
  warnings: readonly string[];
}

function integer(name: string, min: number, max: number): (text: string) => number {
  return (text) => {
    const value = Number(text);
    if (Number.isInteger(value) && value >= min && value <= max) return value;
    throw new InvalidArgumentError(`${name} must be an integer from ${min} to ${max}.`);
  };
}

function setting(text: string, before: Record<string, string>): Record<string, string> {
  const at = text.indexOf("=");
  if (at <= 0) throw new InvalidArgumentError("--set needs key=value, such as --set allowAutoTopicCreation=false.");
  return { ...before, [text.slice(0, at)]: text.slice(at + 1) };
}

function version(text: string): PulsarVersion {
  try {
    return parsePulsarVersion("--pulsar-version", text);
  } catch (error) {
    throw new InvalidArgumentError(`${(error as Error).message}.`);
  }
}

const port = (name: string) => integer(name, 0, 65535);

interface Parsed {
  port?: number;
  httpPort?: number;
  tlsPort?: number;
  httpsPort?: number;
  host?: string;
  pulsarVersion?: PulsarVersion;
  brokers: number;
  bookies?: number;
  defaultBookies?: number;
  zones?: number;
  dataDir?: string[];
  memory?: number;
  seed?: string[];
  controlPort?: number;
  consoleControl?: boolean;
  pitfalls?: boolean;
  clusters?: string[];
  replicate?: string;
  config?: string[];
  set: Record<string, string>;
  json?: boolean;
}

export function serveParser(): Command {
  return withServeOptions(new CliParser("pulsewire serve"))
    .description("Runs an Apache Pulsar cluster in one process. The word serve is optional.")
    .addHelpText(
      "after",
      examples(
        "pulsewire --data-dir ./data",
        "pulsewire --port 0 --http-port 0 --json",
        "pulsewire --brokers 3 --set allowAutoTopicCreation=false",
      ),
    )
    .allowExcessArguments(false);
}

/** Adds the options that `parseCommandLine` reads. */
export function withServeOptions(command: Command): Command {
  return withLogOptions(
    command
      .option("--port <port>", "port of the binary protocol, 0 for a free port (default: 6650)", port("--port"))
      .option(
        "--http-port <port>",
        "port of the admin REST API, the metrics and WebSocket, 0 for a free port (default: 8080)",
        port("--http-port"),
      )
      .option(
        "--tls-port <port>",
        "port of the binary protocol over TLS (requires tlsCertificateFilePath and tlsKeyFilePath)",
        port("--tls-port"),
      )
      .option(
        "--https-port <port>",
        "port of the admin REST API, the metrics and WebSocket over TLS",
        port("--https-port"),
      )
      .option("--host <host>", "address to listen on (default: 127.0.0.1)")
      .option(
        "--pulsar-version <version>",
        `behave as this version of Pulsar: ${PULSAR_VERSIONS.join(", ")} (default: PULSEWIRE_PULSAR_VERSION, or none)`,
        version,
      )
      .option("--brokers <count>", "brokers", integer("--brokers", 1, 64), 1)
      .option(
        "--bookies <count>",
        "bookies (default: as many as the data directory has, or 3)",
        integer("--bookies", 1, 256),
      )
      // `pulsewire standalone` has another default.
      .addOption(new Option("--default-bookies <count>").argParser(integer("--default-bookies", 1, 256)).hideHelp())
      .option("--zones <count>", "number of zones to spread the bookies over", integer("--zones", 1, 256))
      .option("--data-dir <folder>", "store data in this folder (default: in memory)", collected)
      .option(
        "--memory <megabytes>",
        "memory for messages, caches and queues; older messages move to temporary files (default: 1024)",
        integer("--memory", 64, 1024 * 1024),
      )
      .option(
        "--seed <file>",
        "create the topics and messages of this YAML or JSON lines file, unless the topics exist; can be repeated",
        collected,
      )
      .option(
        "--control-port <port>",
        "port on which tests can reset the cluster, inject faults and move time (default: none)",
        port("--control-port"),
      )
      .option(
        "--pitfalls",
        "log what clients do that works in a test and hurts in production, and list it in the console",
      )
      .option("--console-control", "let the web console inject faults and move time (default: only without --data-dir)")
      .option("--no-console-control", "do not let the web console inject faults and move time")
      .option(
        "--clusters <names>",
        "start several clusters that can replicate topics to each other, such as east,west",
        collected,
      )
      .option(
        "--replicate <namespaces>",
        "namespaces to replicate between the clusters, such as public/default",
        joined,
      )
      .option(
        "--config <file>",
        "read settings from a file with key=value lines, such as Pulsar's broker.conf; can be repeated",
        collected,
      )
      .option(
        "--set <key=value>",
        "set one of `pulsewire settings` by its name in Pulsar; can be repeated",
        setting,
        {},
      )
      .version(VERSION, "--version", "print the version")
      .option("--json", "print the cluster's addresses as one line of JSON once it is ready"),
  );
}

function portSetting(options: SortedSettings["options"], name: keyof SortedSettings["options"]): number | undefined {
  const text = options[name];
  if (text === undefined) return undefined;
  if (text === "" && (name === "brokerServicePort" || name === "webServicePort")) {
    throw new UsageError(
      `${name}= closes the port without TLS, which is not supported. Remove the setting, or choose a port with ${PLAIN_PORTS[name]}`,
    );
  }
  const value = Number(text);
  if (Number.isInteger(value) && value >= 0 && value <= 65535) return value;
  throw new UsageError(`${name} must be an integer from 0 to 65535, not ${JSON.stringify(text)}`);
}

/** Splits a list at its commas. */
function list(text = ""): string[] {
  return text.split(",").flatMap((item) => item.trim() || []);
}

function regionsOf({ clusters, replicate }: Parsed): CliOptions["regions"] {
  if (clusters !== undefined)
    return { regions: list(clusters.at(-1)), replicatedNamespaces: [...new Set(list(replicate))] };
  if (replicate !== undefined) throw new UsageError("--replicate needs --clusters with the names of the clusters");
  return undefined;
}

/** Returns the warning about an option that has several values, of which only the last one counts. */
function replacedValues(option: string, values: readonly string[] = []): string[] {
  if (values.length < 2) return [];
  const ignored = values.slice(0, -1).join(" and ");
  return [printable(`${option} is repeated. The server uses ${values.at(-1)}, and ignores ${ignored}.`)];
}

/** Returns the default number of bookies. The file of a large cluster can need more than three for each ledger. */
function bookiesFor({ managedLedgerDefaultEnsembleSize: text }: SortedSettings["settings"]): number {
  const size = Number(text);
  return Number.isInteger(size) && size > 3 && size <= 256 ? size : 3;
}

function journalWarnings(
  { journalDirectories, journalDirectory }: SortedSettings["settings"],
  dataDir: string | undefined,
): string[] {
  const [first = journalDirectory, ...others] = list(journalDirectories);
  if (first !== undefined && dataDir === undefined) return ["The journal directory has no effect without --data-dir."];
  return others.length === 0
    ? []
    : [printable(`journalDirectories has several folders. The server uses only ${first}.`)];
}

/** Returns the host names and ports. Options take precedence over settings. */
function addressOptions({ options }: SortedSettings, parsed: Parsed): ClusterOptions {
  const { advertisedAddress, clusterName } = options;
  const { host = "127.0.0.1" } = parsed;
  // Allow this machine's host name if the server listens on a network, because other machines use it.
  const ownName = host === "127.0.0.1" ? [] : [hostname()];
  return {
    host,
    port: parsed.port ?? portSetting(options, "brokerServicePort") ?? 6650,
    httpPort: parsed.httpPort ?? portSetting(options, "webServicePort") ?? 8080,
    allowedHosts: [...list(options.allowedHosts), ...ownName],
    allowedOrigins: list(options.allowedOrigins),
    ...(advertisedAddress === undefined ? {} : { advertisedAddress }),
    ...(clusterName === undefined ? {} : { clusterName }),
  };
}

/**
 * Parses the command line. Options take precedence over `--set`, `--set` over the environment, and the environment over
 * `--config`. Rejects with a `UsageError` for invalid settings. Rejects with a `CommanderError` with an exit code for
 * invalid options, and also after `--help` has printed the help text.
 * @param fileSettings The settings of a file that the caller has read, in place of `--config`.
 */
export async function parseCommandLine(
  args: readonly string[],
  env: NodeJS.ProcessEnv = process.env,
  fileSettings?: readonly GivenSetting[],
  logger: Logger = ERRORS_ONLY,
): Promise<CliOptions> {
  const parsed = serveParser()
    .parse([...args], { from: "user" })
    .opts<Parsed>();
  const sorted = await readSettings({ file: fileSettings ?? parsed.config, env, set: parsed.set, host: parsed.host });
  const { settings, warnings } = sorted;
  const { brokers, bookies, zones = 1, memory, controlPort, pulsarVersion } = parsed;
  const ports = {
    tlsPort: parsed.tlsPort ?? portSetting(sorted.options, "brokerServicePortTls"),
    httpsPort: parsed.httpsPort ?? portSetting(sorted.options, "webServicePortTls"),
  };
  const dataDir = parsed.dataDir?.at(-1);
  const data = dataDir === undefined ? {} : { dataDir };
  return {
    cluster: {
      ...addressOptions(sorted, parsed),
      brokers,
      ...(bookies === undefined ? {} : { bookies }),
      defaultBookies: parsed.defaultBookies ?? bookiesFor(settings),
      zones,
      settings,
      ...data,
      ...(memory === undefined ? {} : { memoryLimitBytes: memory * 1024 * 1024 }),
      ...(controlPort === undefined ? {} : { controlPort }),
      ...(parsed.pitfalls === true ? { pitfalls: true } : {}),
      ...(pulsarVersion === undefined ? {} : { pulsarVersion }),
      ...(await tlsOptions(sorted, ports, logger)),
    },
    regions: regionsOf(parsed),
    consoleControl: parsed.consoleControl ?? dataDir === undefined,
    seeds: parsed.seed ?? [],
    json: parsed.json === true,
    warnings: [
      ...replacedValues("--data-dir", parsed.dataDir),
      ...replacedValues("--clusters", parsed.clusters),
      ...warnings,
      ...journalWarnings(settings, dataDir),
      ...tlsWarnings(sorted),
    ],
  };
}
