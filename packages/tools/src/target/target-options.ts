import { type Command, Option } from "commander";

/** How to reach a cluster. Flags, environment variables, contexts and `client.conf` all have these settings. */
export interface TargetSettings {
  readonly url?: string | undefined;
  readonly adminUrl?: string | undefined;
  /** A token, or `file:` and the path of a file that contains one. */
  readonly token?: string | undefined;
  readonly tokenFile?: string | undefined;
  readonly authPlugin?: string | undefined;
  readonly authParams?: string | undefined;
  readonly tlsTrustCertPath?: string | undefined;
  readonly tlsCertPath?: string | undefined;
  readonly tlsKeyPath?: string | undefined;
  readonly tlsAllowInsecure?: boolean | undefined;
  readonly tlsEnableHostnameVerification?: boolean | undefined;
  /** A proxy that routes TLS connections to brokers by server name. */
  readonly proxyServiceUrl?: string | undefined;
}

/** The options that `withTargetOptions` adds. */
export interface TargetOptions extends TargetSettings {
  readonly context?: string | undefined;
  readonly clientConf?: string | undefined;
}

export type Environment = Readonly<Record<string, string | undefined>>;

const GROUP = "Connection (see `pulsewire context --help`):";

/** Adds the options with which every command names a cluster. */
export function withTargetOptions(
  command: Command,
  { credentials }: { credentials: boolean } = { credentials: true },
): Command {
  for (const option of targetOptions()) {
    if (credentials || !/^(token|auth|tls-cert|tls-key)/.test(option.name()))
      command.addOption(option.helpGroup(GROUP));
  }
  return command;
}

/** Returns the flags of the settings, and those that name a place with settings. */
export function targetOptions(): Option[] {
  return [
    ...settingOptions(),
    new Option("--context <name>", "use this context instead of the current one").conflicts("clientConf"),
    new Option("--client-conf <file>", "use this client.conf of Pulsar's tools"),
  ];
}

/** Returns the flags of the settings. */
export function settingOptions(): Option[] {
  return [
    new Option("--url <url>", "URL for messages, such as pulsar://host:6650"),
    new Option("--admin-url <url>", "URL of the admin API, such as http://host:8080"),
    new Option("--token <token>", "token to authenticate with, or file:PATH").conflicts([
      "tokenFile",
      "authPlugin",
      "authParams",
    ]),
    new Option("--token-file <file>", "file with the token").conflicts(["authPlugin", "authParams"]),
    new Option("--auth-plugin <class>", "plugin for tokens, TLS, passwords or OAuth 2.0"),
    new Option("--auth-params <params>", "parameters of the plugin"),
    new Option("--tls-trust-cert-path <file>", "PEM file with the trusted certificates"),
    new Option("--tls-cert-path <file>", "PEM file with the client's certificate"),
    new Option("--tls-key-path <file>", "PEM file with the client's private key"),
    new Option("--tls-allow-insecure", "accept any certificate"),
  ];
}
