import { type Credentials, isHeaderValue } from "./credentials.ts";
import { ReachError } from "./reach-error.ts";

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
    return { ...method, authorization: `Basic ${new TextEncoder().encode(text).toBase64()}` };
  }
  if (!isHeaderValue(text)) {
    throw new ReachError("AuthenticationError", "the token contains a line break or another invalid character");
  }
  return { ...method, authorization: `Bearer ${text.trim()}` };
}
