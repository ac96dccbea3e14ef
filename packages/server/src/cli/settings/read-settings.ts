import { accessSync, constants } from "node:fs";
import type { GivenSetting } from "@pulsewire/tools/files/properties-file";
import { printable } from "@pulsewire/tools/printable";
import { UsageError } from "@pulsewire/workbench/usage-error";
import { BROKER_SETTINGS } from "../../broker/settings/broker-settings.ts";
import { STORAGE_SETTINGS } from "../../cluster/options/storage-settings.ts";
import { acceptedValue, describeValues, numberOf, type SettingSpec } from "../../setting-table.ts";
import { givenSettings, type SettingSources } from "./given-settings.ts";
import { checkProtection, isSecuritySetting } from "./security-settings.ts";

/** Settings that correspond to options of `startCluster`. */
export const OPTION_SETTINGS = [
  "advertisedAddress",
  "allowedHosts",
  "allowedOrigins",
  "brokerServicePort",
  "brokerServicePortTls",
  "clusterName",
  "tlsAllowInsecureConnection",
  "tlsCertificateFilePath",
  "tlsEnabled",
  "tlsEnabledWithKeyStore",
  "tlsKeyFilePath",
  "tlsKeyStore",
  "tlsKeyStorePassword",
  "tlsKeyStoreType",
  "tlsRequireTrustedClientCertOnConnect",
  "tlsTrustCertsFilePath",
  "tlsTrustStore",
  "tlsTrustStorePassword",
  "tlsTrustStoreType",
  "webServicePort",
  "webServicePortTls",
] as const;

/** The settings of ports without TLS, with the corresponding options. */
export const PLAIN_PORTS = { brokerServicePort: "--port", webServicePort: "--http-port" } as const;

export type OptionSetting = (typeof OPTION_SETTINGS)[number];

export interface SortedSettings {
  /** Values for options of `startCluster`. */
  options: Partial<Record<OptionSetting, string>>;
  /** Values for the option `settings` of `startCluster`. */
  settings: Record<string, string>;
  /** Lines to print before the start. */
  warnings: string[];
}

/** The journal directories in the files that Pulsar and BookKeeper ship. They are no choice of the user. */
const STOCK_JOURNAL = /^(data\/bookkeeper\/journal|\/tmp\/bk-txn)$/;

/** Values that Pulsar accepts for a setting of this server, but that have no effect here. */
const UNUSED_VALUES: Readonly<Record<string, RegExp>> = {
  // Pulsar reads a URL without the name of a listener as a listener without a URL.
  advertisedListeners: /^[a-z+]+:\/\/[^,]*(,\s*[a-z+]+:\/\/[^,]*)*$/i,
  // A list with a Java class of the user's own.
  brokerEntryMetadataInterceptors: /(^|,)\s*(?!org\.apache\.pulsar\.common\.intercept\.)\w+\.\w/,
  journalDirectories: STOCK_JOURNAL,
  journalDirectory: STOCK_JOURNAL,
  loadManagerClassName: /^(?!.*\.((Modular|Extensible|Simple)LoadManagerImpl|NoopLoadManager)$)\w+(\.\w+)+$/,
  managedLedgerOffloadDriver: /^aliyun-oss$/i,
  schemaCompatibilityStrategy: /^UNDEFINED$/,
};

/** Settings that keep messages from being lost or stored twice. A guess at their value could weaken that. */
const DURABILITY_SETTINGS: ReadonlySet<string> = new Set([
  "autoRecoveryDaemonEnabled",
  "bookkeeperClientEnforceMinNumRacksPerWriteQuorum",
  "bookkeeperClientMinNumRacksPerWriteQuorum",
  "bookkeeperClientRackawarePolicyEnabled",
  "bookkeeperClientRegionawarePolicyEnabled",
  "brokerDeduplicationEnabled",
  "createTopicToRemoteClusterForReplication",
  "enableReplicatedSubscriptions",
  "journalSyncData",
  "managedLedgerDefaultAckQuorum",
  "managedLedgerDefaultEnsembleSize",
  "managedLedgerDefaultWriteQuorum",
  "topicCompactionRetainNullKey",
]);

/** The number of ambiguous lines that get a warning of their own. */
const PROBLEM_LINES_MAX = 10;

/**
 * Reads the settings of all sources, and sorts them into options of `startCluster` and values for its option
 * `settings`. Files and the environment are written for Pulsar, so what Pulsar accepts there is at most a warning.
 * Rejects with a `UsageError` for an invalid value, for an unknown name in `--set`, and for a security setting that is
 * misspelt or not supported.
 */
export async function readSettings(sources: SettingSources & { host: string | undefined }): Promise<SortedSettings> {
  const given = await givenSettings(sources);
  const sorted: SortedSettings = { options: {}, settings: {}, warnings: problemsOf(given) };
  const tables = { ...BROKER_SETTINGS, ...STORAGE_SETTINGS };
  const specs = new Map(Object.entries<readonly [SettingSpec, unknown]>(tables).map(([name, [spec]]) => [name, spec]));
  const others: GivenSetting[] = [];
  for (const setting of given) {
    const { name, value, place } = setting;
    const spec = specs.get(name);
    // An empty value stands for the default in Pulsar's files. Only an empty port is different: it disables the port.
    if ((OPTION_SETTINGS as readonly string[]).includes(name)) {
      if (value !== "" || name in PLAIN_PORTS) sorted.options[name as OptionSetting] = value;
    } else if (spec === undefined) {
      if (!checkProtection(name, value, place)) others.push(setting);
    } else if (place !== undefined && UNUSED_VALUES[name]?.test(value)) others.push(setting);
    else if (isJournalOfAnotherMachine(setting)) {
      sorted.warnings.push(printable(`${place}: ${name} has no effect, because ${value} is not a writable folder.`));
    } else if (value !== "") {
      // The cluster reads a version itself, and also accepts a release.
      const isAsGiven = place === undefined || name === "pulsarVersion";
      sorted.settings[name] = isAsGiven ? value : fitted(setting, spec, sorted.warnings);
    }
  }
  if (others.length === 0) return sorted;
  const { warningsAbout } = await import("./ignored-settings.ts");
  sorted.warnings.push(...warningsAbout(others, new Set([...specs.keys(), ...OPTION_SETTINGS]), sources.host));
  return sorted;
}

/**
 * Returns whether a file or a variable names a journal directory that this machine lacks. In a container, creating it
 * could put the journals outside all volumes. A data directory that needs it stops the start itself.
 */
function isJournalOfAnotherMachine({ name, value, place }: GivenSetting): boolean {
  if (place === undefined || value === "" || !/^journalDirector(y|ies)$/.test(name)) return false;
  try {
    accessSync(`${value.split(",")[0]?.trim()}/.`, constants.W_OK);
    return false;
  } catch {
    return true;
  }
}

/** Returns the warnings about lines that may not mean what the user expects, those of security settings first. */
function problemsOf(given: readonly GivenSetting[]): string[] {
  const ambiguous = given.filter(({ problem }) => problem !== undefined);
  const others = ambiguous.filter(({ name }) => !isSecuritySetting(name));
  const shown = [...ambiguous.filter(({ name }) => isSecuritySetting(name)), ...others.slice(0, PROBLEM_LINES_MAX)];
  const lines = shown.map(({ name, place, problem }) => printable(`${place}: ${name} ${problem}.`));
  const more = ambiguous.length - shown.length;
  return more === 0 ? lines : [...lines, `${more} more settings have an ambiguous backslash.`];
}

/** Returns a value of a file or the environment as this server accepts it. Adds a warning if it has to change. */
function fitted({ name, value, place }: GivenSetting, spec: SettingSpec, warnings: string[]): string {
  if (acceptedValue(spec, value) !== undefined) return value;
  const problem = printable(`${place}: ${name} must be ${describeValues(spec)}, not ${JSON.stringify(value)}`);
  const meansOff = spec.kind === "boolean" && /^["']?(false|no|off|0)\b/i.test(value);
  const mustBeExact = isSecuritySetting(name) || (DURABILITY_SETTINGS.has(name) && !meansOff);
  const closest = mustBeExact ? undefined : closestValue(spec, value);
  if (closest === undefined) throw new UsageError(problem);
  warnings.push(`${problem}. The server uses ${closest}.`);
  return closest;
}

/** Returns the replacement of a value that only Pulsar accepts, or undefined if Pulsar rejects the value too. */
function closestValue(spec: SettingSpec, value: string): string | undefined {
  // Java reads every other word as false.
  if (spec.kind === "boolean") return "false";
  if (spec.kind !== "integer" && spec.kind !== "number") return undefined;
  const number = numberOf(value, spec.kind);
  const isValid = spec.kind === "integer" ? Number.isInteger(number) : Number.isFinite(number);
  return isValid ? String(Math.min(Math.max(number, spec.min), spec.max)) : undefined;
}
