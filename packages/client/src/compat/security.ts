import type { ClientTlsOptions } from "@pulsewire/runtime";
import type { Authentication } from "../auth/authentication.ts";
import { isTls, parseServiceUrl } from "../connection/service-url.ts";
import { AuthenticationBasic, AuthenticationOauth2, AuthenticationTls, AuthenticationToken } from "./authentication.ts";
import type { Edition } from "./edition.ts";
import { readPem } from "./platform.ts";
import { type Accepted, anyIn, type Conversion, flagIn, type OnIgnored, objectIn, present, textIn } from "./values.ts";

/** The options of a client that determine its credentials and whom it trusts. */
export const SECURITY_OPTIONS: {
  readonly authentication: Conversion<unknown>;
  readonly tlsTrustCertsFilePath: Conversion<string>;
  readonly tlsCertificateFilePath: Conversion<string>;
  readonly tlsPrivateKeyFilePath: Conversion<string>;
  readonly tlsValidateHostname: Conversion<boolean>;
  readonly tlsAllowInsecureConnection: Conversion<boolean>;
} = {
  authentication: anyIn,
  tlsTrustCertsFilePath: textIn,
  tlsCertificateFilePath: textIn,
  tlsPrivateKeyFilePath: textIn,
  tlsValidateHostname: flagIn,
  tlsAllowInsecureConnection: flagIn,
};

/** The credentials and the TLS settings for one cluster. */
export interface Security {
  readonly authentication: Authentication | undefined;
  readonly tls: ClientTlsOptions | undefined;
}

/** Returns the settings for a cluster. Its own options replace those of the client. */
export type SecurityOf = (url: string, own: { authentication?: unknown; tlsTrustCertsFilePath?: unknown }) => Security;

/** Converts the official client's options. Throws if a file that the connection needs cannot be read. */
export function securityFrom(
  options: Accepted<typeof SECURITY_OPTIONS>,
  edition: Edition,
  onIgnored: OnIgnored,
): SecurityOf {
  const pemIn = (name: string, path: string | undefined, isNeeded: boolean): string | undefined => {
    try {
      return path === undefined ? undefined : readPem(name, path);
    } catch (error) {
      if (isNeeded) throw error;
      onIgnored(name, "it is not needed and cannot be read");
      return undefined;
    }
  };
  return (url, own) => {
    const service = parseServiceUrl(url);
    const trustPath = textIn(own.tlsTrustCertsFilePath) ?? options.tlsTrustCertsFilePath;
    const allowInsecure = options.tlsAllowInsecureConnection;
    const ca = pemIn("tlsTrustCertsFilePath", trustPath, isTls(service) && allowInsecure !== true);
    const cert = pemIn("tlsCertificateFilePath", options.tlsCertificateFilePath, isTls(service));
    const key = pemIn("tlsPrivateKeyFilePath", options.tlsPrivateKeyFilePath, isTls(service));
    const tls = { verifyHostname: options.tlsValidateHostname ?? false, ...present({ ca, cert, key, allowInsecure }) };
    return {
      authentication: authenticationOf(
        own.authentication ?? options.authentication,
        ca && trustPath,
        edition,
        onIgnored,
      ),
      // An HTTP lookup can be redirected to a URL with TLS.
      tls: service.scheme === "pulsar" ? undefined : tls,
    };
  };
}

const AUTHENTICATIONS = [AuthenticationTls, AuthenticationToken, AuthenticationBasic, AuthenticationOauth2] as const;

function authenticationOf(
  given: unknown,
  trustCertsPath: string | undefined,
  edition: Edition,
  onIgnored: OnIgnored,
): Authentication | undefined {
  if (given === undefined) return undefined;
  for (const type of AUTHENTICATIONS) if (given instanceof type) return given.credentials(trustCertsPath);
  // These objects come from the official client or from an earlier release of this one. Their credentials must not get lost.
  const { binding, credentials } = objectIn(given) ?? {};
  if (objectIn(binding) !== undefined || typeof credentials === "function") {
    throw new Error("Authentication must be a Pulsar authentication object of the same package as the client");
  }
  // Programs write `token && new AuthenticationToken(…)`.
  if (given && !edition.isLenient) throw new Error("Authentication must be a Pulsar authentication object");
  // The official client connects without credentials if the value has no `binding`.
  onIgnored("authentication", "it is not a Pulsar authentication object");
  return undefined;
}
