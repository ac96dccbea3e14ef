import type { AuthenticatingPeer, Authentication, Authenticator } from "../broker/auth/authenticator.ts";
import type { ClientRoles } from "../broker/auth/authorizer.ts";
import { clientRoles } from "../broker/auth/original-role.ts";
import type { Broker } from "../broker/broker.ts";

/** Credentials as an authenticator expects them. */
export interface Credentials {
  method: string;
  data: Uint8Array;
}

/** The role of an authenticated client, or the reason why the request is rejected. */
export type RequestAuthentication = Pick<Authentication, "role" | "roles"> | { refusal: string };

/**
 * Authenticates a request by the headers that Pulsar's clients send: `Authorization` and `X-Pulsar-Auth-Method-Name`.
 * If authentication fails, the returned promise resolves with a `refusal` and does not reject.
 */
export async function authenticateRequest(
  authenticator: Authenticator,
  headers: Headers,
  peer: Pick<AuthenticatingPeer, "remoteAddress" | "peerCertificate">,
  now: number,
): Promise<RequestAuthentication> {
  try {
    const { method, data } = credentialsOf(headers, peer.peerCertificate !== undefined);
    const outcome = await authenticator.authenticate(method, data, { ...peer, transport: "http" });
    if (typeof outcome === "string") return { role: outcome };
    if ("challenge" in outcome) {
      return { refusal: `Authentication with ${method} needs several steps, which HTTP does not support` };
    }
    const { role, roles, expiresAtMs = Number.POSITIVE_INFINITY } = outcome;
    return expiresAtMs > now ? { role, roles } : { refusal: "The credentials have expired" };
  } catch (error) {
    return { refusal: error instanceof Error ? error.message : String(error) };
  }
}

/**
 * Returns the roles of a request's client. Returns the response that rejects the request if authentication fails, or if
 * the client names an original role without being a proxy.
 */
export async function authenticatedClient(
  { authenticator, settings, clock }: Pick<Broker, "authenticator" | "settings" | "clock">,
  headers: Headers,
  peer: Pick<AuthenticatingPeer, "remoteAddress" | "peerCertificate">,
): Promise<ClientRoles | Response> {
  if (authenticator === undefined) return { role: undefined };
  const client = await authenticateRequest(authenticator, headers, peer, clock.now());
  if ("refusal" in client) {
    const hasCredentials = headers.has("authorization") || peer.peerCertificate !== undefined;
    // Programs look for Pulsar's words.
    return unauthorized(hasCredentials ? client.refusal : `Authentication required: ${client.refusal}`);
  }
  try {
    const named = clientRoles(settings, client.role, headers.get("x-original-principal") ?? undefined);
    return client.roles === undefined ? named : { ...named, roles: client.roles };
  } catch (error) {
    return unauthorized((error as Error).message);
  }
}

function unauthorized(reason: string): Response {
  return Response.json({ reason }, { status: 401, headers: { "www-authenticate": "Bearer" } });
}

/** Returns the credentials in a request's headers. */
export function credentialsOf(headers: Headers, certified: boolean): Credentials {
  const [, scheme = "", value = ""] = /^(\S+)\s+(\S.*)$/.exec(headers.get("authorization") ?? "") ?? [];
  const isBasic = scheme.toLowerCase() === "basic";
  const byDefault = isBasic ? "basic" : scheme !== "" ? "token" : certified ? "tls" : "none";
  return {
    method: headers.get("x-pulsar-auth-method-name") ?? byDefault,
    data: isBasic ? Uint8Array.fromBase64(value) : new TextEncoder().encode(value),
  };
}
