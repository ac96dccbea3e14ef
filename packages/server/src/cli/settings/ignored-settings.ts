import { nearestName } from "@pulsewire/runtime";
import { printable } from "../printable.ts";
import { UsageError } from "../usage-error.ts";
import type { GivenSetting } from "./given-settings.ts";
import { isPulsarDefault, isUnusedSetting, UNUSED_SETTINGS } from "./pulsar-settings.ts";
import { isOff, isSecuritySetting, SECURITY_NAMES } from "./security-settings.ts";

/** The number of unknown names that get a line of their own. */
const UNKNOWN_LINES_MAX = 10;

/**
 * Returns the warnings about settings that do not take effect. Throws a `UsageError` for an unknown name in `--set`, and
 * for one that may be meant to protect the cluster.
 * @param ours The names of the settings that this server has.
 * @param host The address to listen on, if the command line chooses one.
 */
export function warningsAbout(
  ignored: readonly GivenSetting[],
  ours: ReadonlySet<string>,
  host: string | undefined,
): string[] {
  const isKnown = ({ name }: GivenSetting): boolean => ours.has(name) || isUnusedSetting(name);
  const names = [...ours, ...UNUSED_SETTINGS.keys(), ...SECURITY_NAMES];
  const unknown = ignored.filter((setting) => !isKnown(setting));
  for (const setting of unknown) {
    if (setting.place === undefined) throw new UsageError(unknownName(setting, nearestName(setting.name, names)));
    checkSpelling(setting, names);
  }
  const lines = unknown
    .slice(0, UNKNOWN_LINES_MAX)
    .map((setting) => unknownName(setting, nearestName(setting.name, names)));
  if (unknown.length > lines.length) lines.push(`${unknown.length - lines.length} more settings are unknown.`);
  const isHost = ({ name, value }: GivenSetting): boolean => name === "bindAddress" && value === host;
  const unused = ignored.filter((setting) => isKnown(setting) && setting.value !== "" && !isHost(setting));
  return unused.length === 0 ? lines : [...lines, withoutEffect(unused, host !== undefined)];
}

function unknownName({ name, place }: GivenSetting, nearest: string | undefined): string {
  const start = place === undefined ? "Unknown" : `${place}: ignoring the unknown`;
  return printable(
    `${start} setting ${JSON.stringify(name)}${nearest === undefined ? "" : `; did you mean ${nearest}?`}`,
  );
}

/** Throws a `UsageError` if an unknown name is probably a mistake for a security setting. */
function checkSpelling({ name, value, place }: GivenSetting, names: readonly string[]): void {
  // Finds the name in lines of other formats too, such as `export authenticationEnabled=true`.
  const quoted = `${name} ${value}`.split(/[^A-Za-z]+/).find(isSecuritySetting);
  // The settings of plugins can resemble security settings. If they turn nothing on, only a slip of the finger counts.
  const similar = nearestName(name, SECURITY_NAMES, isOff(value) ? 2 : undefined);
  const meant = quoted ?? (similar && nearestName(name, names));
  const isMisspelt = meant !== undefined && isSecuritySetting(meant);
  if (!isMisspelt && (isOff(value) || !/^(enable|require)?[._-]?(auth|superuser)/i.test(name))) return;
  const advice = isMisspelt ? `did you mean ${meant}?` : "correct or remove it.";
  throw new UsageError(
    printable(
      `${place}: unknown setting ${JSON.stringify(name)}; ${advice} The server does not start without the protection that it may stand for`,
    ),
  );
}

function withoutEffect(unused: readonly GivenSetting[], hasHost: boolean): string {
  const changed = unused.filter(({ name, value, place }) => place === undefined || !isPulsarDefault(name, value));
  const names = printable(changed.map(({ name }) => name).join(", "));
  const counted = unused.length === 1 ? "1 setting has" : `${unused.length} settings have`;
  const differing =
    changed.length === 0 ? "None differs from Pulsar's default" : `These differ from Pulsar's default: ${names}`;
  const summary =
    changed.length === unused.length
      ? `These settings have no effect in this server: ${names}`
      : `${counted} no effect in this server. ${differing}`;
  const address = hasHost ? undefined : unused.find(({ name }) => name === "bindAddress")?.value;
  if (address === undefined || address === "127.0.0.1" || address === "localhost") return summary;
  return `${summary}. Only this machine can connect; to listen on bindAddress, add --host ${printable(address)}`;
}
