import { type ClientTlsOptions, isBytes, pemText } from "@pulsewire/runtime";
import { describe, describeSecret, knownOptions, trueOrFalse } from "./check-options.ts";
import { InvalidConfigurationError } from "./errors.ts";
import { ERRORS_ONLY, guardedLogger, type Logger } from "./logger.ts";
import type { Telemetry } from "./observability/telemetry.ts";

const TLS: Record<keyof ClientTlsOptions, true> = {
  ca: true,
  cert: true,
  key: true,
  allowInsecure: true,
  verifyHostname: true,
  serverName: true,
};

/**
 * Returns the TLS settings, with certificates and keys as text. Throws `InvalidConfigurationError` for an invalid
 * setting, because ignoring it could weaken security.
 */
export function checkTls(tls: ClientTlsOptions | undefined): ClientTlsOptions | undefined {
  if (tls === undefined) return undefined;
  if (typeof tls !== "object" || tls === null) {
    throw new InvalidConfigurationError(`tls must be an object, not ${describeSecret(tls)}`);
  }
  knownOptions("tls", tls, TLS);
  const resolved = { ...tls };
  for (const name of ["ca", "cert", "key"] as const) {
    const pem = tls[name];
    if (pem !== undefined) resolved[name] = checkPem(`tls.${name}`, pem);
  }
  if (tls.serverName !== undefined && typeof tls.serverName !== "string") {
    throw new InvalidConfigurationError(`tls.serverName must be a string, not ${describe(tls.serverName)}`);
  }
  trueOrFalse("tls.allowInsecure", tls.allowInsecure, false);
  trueOrFalse("tls.verifyHostname", tls.verifyHostname, true);
  return resolved;
}

function checkPem(name: string, pem: unknown): string {
  if (typeof pem !== "string" && !isBytes(pem)) {
    throw new InvalidConfigurationError(`${name} must be a string or a Uint8Array, not ${describe(pem)}`);
  }
  const text = pemText(pem);
  if (text.includes("-----BEGIN ")) return text;
  const found = text === "" ? "an empty text" : typeof pem === "string" ? "a file path" : "another format";
  throw new InvalidConfigurationError(`${name} must be the PEM text itself, starting with -----BEGIN, not ${found}`);
}

const LEVELS = ["debug", "info", "warn", "error"] as const;

export function checkLogger(logger: Logger | undefined): Logger {
  if (logger === undefined) return ERRORS_ONLY;
  const missing = LEVELS.find((level) => typeof (logger as Partial<Logger> | null)?.[level] !== "function");
  if (missing === undefined) return guardedLogger(logger);
  throw new InvalidConfigurationError(`logger must have the function ${missing}, like console`);
}

export function checkRuntime<T extends object>(runtime: T | undefined): void {
  if (runtime === undefined) return;
  const { clock, network, random, codec } = (runtime ?? {}) as Record<string, unknown>;
  if ([clock, network, random, codec].every((port) => typeof port === "object" && port !== null)) return;
  throw new InvalidConfigurationError("runtime must be an object with clock, random, network and codec");
}

export function checkTelemetry(telemetry: Telemetry | undefined): Telemetry | undefined {
  if (telemetry === undefined) return undefined;
  const { producer, consumer, close } = (telemetry ?? {}) as Partial<Telemetry>;
  if ([producer, consumer, close].every((hook) => typeof hook === "function")) return telemetry;
  throw new InvalidConfigurationError(
    "telemetry must be an object such as openTelemetry() from @pulsewire/client/opentelemetry",
  );
}
