import { resolve } from "node:path";
import type { ClientTlsOptions, Logger } from "@pulsewire/runtime";
import { UsageError } from "@pulsewire/workbench/usage-error";
import { printable } from "../printable.ts";
import { Contexts } from "./contexts.ts";
import type { PrintedOptions, PrintedTarget } from "./printed-command.ts";
import { isLastingFile, openTlsFiles } from "./secret-files.ts";
import { fromClientConf, fromEnvironment, fromFlags, type SettingKey, type Source } from "./sources.ts";
import type { Environment, TargetOptions, TargetSettings } from "./target-options.ts";
import { areAmong, checkedAdminUrl, checkedUrl, impliedAdminUrl, shownUrl, unknownAdminUrl, usesTls } from "./urls.ts";

const DEFAULT_URL = "pulsar://127.0.0.1:6650";

/** The value of a setting, and what the user has to change to change it. */
export interface Given<T = string> {
  readonly value: T;
  readonly label: string;
}

export type Credentials =
  | { readonly kind: "token" | "tokenFile"; readonly given: Given }
  | { readonly kind: "plugin"; readonly given: Given; readonly parameters: Given };

/** The cluster that a command works with. */
export interface Target extends PrintedTarget {
  /** The URL for messages. If only the admin URL is known, the client asks it for the brokers. */
  readonly url: Given;
  /** Absent if it is not given, and does not follow from `url`. */
  readonly adminUrl: Given | undefined;
  /** A proxy that routes by server name. Use it through `proxyOptionsOf`. */
  readonly proxy: Given | undefined;
  /** Whether nothing names a cluster, so that the URLs are those of a local server. */
  readonly isDefault: boolean;
  readonly credentials: Credentials | undefined;
  /** The place whose credentials are not used, because they belong to another cluster. */
  readonly withheld: string | undefined;
  /** Opens the TLS files for a URL. Returns `undefined` for a URL without TLS. Throws a `UsageError`. */
  tlsFor(url: string, logger?: Logger): ClientTlsOptions | undefined;
}

/**
 * Combines the flags, the environment variables, and a context or `client.conf`. Rejects with a `UsageError`.
 *
 * The first place that has a URL chooses the cluster. A later place with the URL of another cluster is skipped as a
 * whole, so that its credentials stay with its own cluster.
 * @param isPulsarAdmin Uses the file in `PULSAR_CLIENT_CONF` with any URL, as `pulsar-admin` does.
 */
export async function resolveTarget(
  options: TargetOptions,
  env: Environment,
  warn: (line: string) => void = console.error,
  isPulsarAdmin = false,
): Promise<Target> {
  const named = await namedByFlag(options, env);
  const stored = named === undefined ? await namedByEnvironment(env) : undefined;
  const all = [fromFlags(options), named, fromEnvironment(env), stored].filter((source) => source !== undefined);
  const chosen = all.map(checkedUrlsOf).find((urls) => urls.length > 0) ?? [];
  const isSame = (source: Source): boolean => {
    const urls = checkedUrlsOf(source);
    const implied = source.settings.adminUrl === undefined ? urls.flatMap((url) => impliedAdminUrl(url) ?? []) : [];
    return urls.length === 0 || areAmong(chosen, [...urls, ...implied]);
  };
  if (named !== undefined && !isSame(named)) {
    throw new UsageError(printable(`The URL in the flags is not that of ${named.name}. Use only one of them`));
  }
  if (isPulsarAdmin && stored?.isClientConf && !isSame(stored)) {
    all[all.indexOf(stored)] = { ...stored, settings: { ...stored.settings, url: undefined, adminUrl: undefined } };
  }
  const withheld = all.find((source) => !isSame(source) && hasCredentials(source.settings))?.name;
  const sources = all.filter(isSame);
  const place = named ?? sources.find((source) => checkedUrlsOf(source).length > 0);
  const target = targetOf(sources, warn);
  return { ...target, withheld, flags: flagsOf(sources, place) };
}

/** Combines places that all describe the same cluster. The first that has a setting wins. Throws a `UsageError`. */
export function targetOf(sources: readonly Source[], warn: (line: string) => void = console.error): Target {
  const get = <K extends SettingKey>(key: K): Given<NonNullable<TargetSettings[K]>> | undefined => {
    const source = sources.find(({ settings }) => settings[key] !== undefined);
    return source && { value: source.settings[key] as NonNullable<TargetSettings[K]>, label: source.label(key) };
  };
  const [givenUrl, givenAdminUrl] = [checked(get("url"), checkedUrl), checked(get("adminUrl"), checkedAdminUrl)];
  const url = givenUrl ?? givenAdminUrl ?? { value: DEFAULT_URL, label: "--url" };
  const implied = impliedAdminUrl(url.value);
  const first = sources.find(({ settings }) => CREDENTIAL_KEYS.some((key) => settings[key] !== undefined));
  const kind = (["token", "tokenFile"] as const).find((key) => first?.settings[key] !== undefined);
  const given = get(kind ?? "authPlugin");
  const parameters = get("authParams") ?? { value: "", label: "--auth-params" };
  if (kind === undefined && !given?.value && parameters.value !== "") {
    warn(printable(`Warning: ${parameters.label} has no effect without --auth-plugin. For a token, use --token`));
  }
  return {
    url,
    adminUrl: givenAdminUrl ?? (implied === undefined ? undefined : { value: implied, label: "--admin-url" }),
    proxy: get("proxyServiceUrl"),
    isDefault: givenUrl === undefined && givenAdminUrl === undefined,
    credentials: !given?.value ? undefined : kind ? { kind, given } : { kind: "plugin", given, parameters },
    withheld: undefined,
    flags: flagsOf(sources),
    tlsFor(address, logger) {
      if (!usesTls(address)) return undefined;
      const [ca, cert, key] = [get("tlsTrustCertPath"), get("tlsCertPath"), get("tlsKeyPath")];
      if (ca === undefined && sources.some(({ usesKeyStores }) => usesKeyStores)) {
        throw new UsageError("useKeyStoreTls is not supported. Name PEM files, for example with tlsTrustCertsFilePath");
      }
      return {
        allowInsecure: get("tlsAllowInsecure")?.value ?? false,
        verifyHostname: get("tlsEnableHostnameVerification")?.value ?? true,
        ...openTlsFiles({ ca, cert, key }, logger),
      };
    },
  };
}

/**
 * Returns the options that choose the same cluster again, and trust the same certificates.
 * @param place The place to name, if an option can name it. Its own settings are then not repeated.
 */
function flagsOf(sources: readonly Source[], place?: Source): PrintedOptions {
  const repeated = <K extends SettingKey>(key: K): TargetSettings[K] => {
    const source = sources.find(({ settings }) => settings[key] !== undefined);
    return source === place && place?.flag !== undefined ? undefined : source?.settings[key];
  };
  const urls = sources.flatMap(checkedUrlsOf);
  const url = urls.length === 0 ? DEFAULT_URL : repeated("url");
  const adminUrl = repeated("adminUrl");
  const trusted = repeated("tlsTrustCertPath");
  const hasTls = urls.some(usesTls);
  return {
    ...place?.flag,
    url: url && shownUrl(checkedUrl(url, "--url")),
    "admin-url": adminUrl && checkedAdminUrl(adminUrl, "--admin-url"),
    "tls-trust-cert-path": hasTls && trusted !== undefined && isLastingFile(trusted) && resolve(trusted),
    "tls-allow-insecure": hasTls && repeated("tlsAllowInsecure"),
  };
}

/** Returns the admin URL. Throws a `UsageError` if it is unknown. */
export function adminUrlOf({ adminUrl, url }: Target): Given {
  if (adminUrl !== undefined) return adminUrl;
  throw unknownAdminUrl(url.value, "--admin-url");
}

/** Returns the client's option for the proxy. Throws a `UsageError` for an invalid URL. */
export function proxyOptionsOf(
  { proxy, url }: Target,
  warn: (line: string) => void = console.error,
): { proxyServiceUrl?: string } {
  if (proxy === undefined) return {};
  if (!/^(pulsar\+ssl|https):/.test(url.value)) {
    warn(printable(`Warning: ${proxy.label} has no effect, because ${url.label} is not a pulsar+ssl:// URL`));
    return {};
  }
  const proxyServiceUrl = checkedUrl(proxy.value, proxy.label);
  if (/^pulsar\+ssl:[^,;]*$/.test(proxyServiceUrl)) return { proxyServiceUrl };
  throw new UsageError(printable(`${proxy.label} must be a pulsar+ssl:// URL with one host`));
}

const CREDENTIAL_KEYS = ["token", "tokenFile", "authPlugin", "authParams"] as const;

function hasCredentials(settings: TargetSettings): boolean {
  return [...CREDENTIAL_KEYS, "tlsKeyPath" as const].some((key) => settings[key]);
}

function checked(given: Given | undefined, check: (text: string, label: string) => string): Given | undefined {
  return given && { ...given, value: check(given.value, given.label) };
}

function checkedUrlsOf({ settings: { url, adminUrl }, label }: Source): string[] {
  return [
    ...(url === undefined ? [] : [checkedUrl(url, label("url"))]),
    ...(adminUrl === undefined ? [] : [checkedAdminUrl(adminUrl, label("adminUrl"))]),
  ];
}

async function namedByFlag({ context, clientConf }: TargetOptions, env: Environment): Promise<Source | undefined> {
  if (context !== undefined) return new Contexts(env).read(context);
  return clientConf === undefined ? undefined : fromClientConf("--client-conf", clientConf);
}

async function namedByEnvironment(env: Environment): Promise<Source | undefined> {
  const contexts = new Contexts(env);
  if (env.PULSEWIRE_CONTEXT) return contexts.read(env.PULSEWIRE_CONTEXT);
  if (env.PULSAR_CLIENT_CONF) return fromClientConf("PULSAR_CLIENT_CONF", env.PULSAR_CLIENT_CONF);
  const current = contexts.current();
  return current === undefined ? undefined : contexts.read(current);
}
