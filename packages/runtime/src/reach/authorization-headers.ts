import { toBase64 } from "../kit/base64.ts";
import type { ClientTlsOptions } from "../network.ts";
import { ReachError } from "./reach-error.ts";

/** A source of credentials, as the binary protocol uses them. */
export interface Credentials {
  readonly methodName: string;
  authData(challenge?: Uint8Array): Uint8Array | string | Promise<Uint8Array | string>;
  readonly certificate?: (() => ClientTlsOptions | undefined | Promise<ClientTlsOptions | undefined>) | undefined;
}

/**
 * Returns the HTTP headers with the credentials, or no headers for a certificate. `challenge` asks for new credentials.
 */
export async function authorizationHeaders(
  auth: Credentials | undefined,
  challenge?: Uint8Array,
): Promise<Record<string, string>> {
  if (auth === undefined || auth.methodName === "tls" || auth.methodName === "none") return {};
  const data = await auth.authData(challenge);
  const text = typeof data === "string" ? data : new TextDecoder().decode(data);
  const method = { "X-Pulsar-Auth-Method-Name": auth.methodName };
  if (auth.methodName === "basic") {
    return { ...method, authorization: `Basic ${toBase64(new TextEncoder().encode(text))}` };
  }
  if (!isHeaderValue(text)) {
    throw new ReachError("AuthenticationError", "the token contains a line break or another invalid character");
  }
  return { ...method, authorization: `Bearer ${text.trim()}` };
}

/** Returns whether a header can have this value. Check a secret first, because the platform's error quotes the value. */
export function isHeaderValue(value: string): boolean {
  return !/[^\t -\xff]/.test(value.trim());
}

/** Returns the challenge with which a broker asks for new credentials in the binary protocol. */
export function refreshChallenge(): Uint8Array {
  return new TextEncoder().encode("PulsarAuthRefresh");
}
