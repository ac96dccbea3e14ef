import type { BrokerSettings } from "../../broker/settings/broker-settings.ts";
import { PULSAR_VERSIONS, type PulsarVersion, profileOf } from "../../broker/settings/profiles.ts";

const VARIABLE = "PULSEWIRE_PULSAR_VERSION";

/**
 * Returns the version that a text such as `3.2` or `3.2.3` names. Throws a `TypeError` that lists the known versions.
 * @param source The option or variable, for the error.
 */
export function parsePulsarVersion(source: string, given: unknown): PulsarVersion {
  const line = typeof given === "string" ? given.trim().replace(/^(\d+\.\d+)\.\d+$/, "$1") : undefined;
  const version = PULSAR_VERSIONS.find((known) => known === line);
  if (version !== undefined) return version;
  // A number cannot tell 2.10 from 2.1.
  const kind = typeof given === "string" ? "one of" : "one of the strings";
  const shown = typeof given === "string" ? JSON.stringify(given) : String(given);
  throw new TypeError(`${source} must be ${kind} ${PULSAR_VERSIONS.join(", ")}, not ${shown}${adviceFor(line)}`);
}

/** Names the profile that comes closest to a version between the known ones. */
function adviceFor(line = ""): string {
  const isAfter = (known: string): boolean => line.localeCompare(known, "en", { numeric: true }) > 0;
  const before = /^\d+\.\d+$/.test(line) ? PULSAR_VERSIONS.findLast(isAfter) : undefined;
  return before === undefined ? "" : `; the closest earlier one is ${before}`;
}

/** Returns the version that the option names, else that of the setting, else that of the environment, else `otherwise`. */
export function chosenPulsarVersion(option: unknown, setting: unknown, otherwise = "none"): PulsarVersion {
  if (option !== undefined) return parsePulsarVersion("pulsarVersion", option);
  if (setting !== undefined) return parsePulsarVersion("settings.pulsarVersion", setting);
  // A web page has no `process`.
  return parsePulsarVersion(VARIABLE, globalThis.process?.env?.[VARIABLE] || otherwise);
}

/** Throws a `TypeError` if the settings would not work in their version. */
export function checkVersionSettings(settings: BrokerSettings): void {
  const { transactionsNeedSystemTopics } = profileOf(settings);
  if (transactionsNeedSystemTopics && settings.transactionCoordinatorEnabled && !settings.systemTopicEnabled) {
    throw new TypeError(`transactions need the setting systemTopicEnabled=true in Pulsar ${settings.pulsarVersion}`);
  }
}
