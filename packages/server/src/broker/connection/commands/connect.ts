// CONNECT, all versions. Answered by CONNECTED with the lower protocol version of both sides, the maximum message size
// and the broker's features, or by AUTH_CHALLENGE if the authenticator requires another step. Invalid credentials and
// an unknown `proxy_to_broker_url` are answered by ERROR and close the connection. A second CONNECT also closes the
// connection.
// A proxy names the role of its client in `original_principal`, or sends the client's credentials in `original_auth_data`
// if the broker checks them. Invalid roles are answered by ERROR too.
import { type CommandConnect, CommandType, ServerError } from "@pulsewire/protocol";
import { SERVER_VERSION } from "../../auth/authentication-round.ts";
import type { ClientRoles } from "../../auth/authorizer.ts";
import { clientRoles } from "../../auth/original-role.ts";
import { BrokerError } from "../../broker-error.ts";
import { profileOf } from "../../settings/profiles.ts";
import { secondConnect } from "../../violations.ts";
import type { BrokerConnection } from "../broker-connection.ts";

/** The request id in an ERROR that answers CONNECT, which has no request id. */
const CONNECT_REQUEST = -1;
const NO_SCALABLE_TOPICS = { supportsScalableTopics: false, supportsTcMetadataDiscovery: false };

export function handleConnect(connection: BrokerConnection, body: CommandConnect): void | Promise<void> {
  if (connection.state.kind !== "awaiting-connect") {
    connection.reject(secondConnect());
    return;
  }
  // Clients of Pulsar 5 send an empty address if they need no certain broker.
  if (body.proxyToBrokerUrl && !route(connection, body.proxyToBrokerUrl)) return;
  const { authentication } = connection;
  if (authentication === undefined) {
    completeHandshake(connection, body, { role: undefined });
    return;
  }
  connection.connecting(body);
  const credentials = { method: body.authMethodName ?? "none", data: body.authData ?? new Uint8Array(0) };
  return judge(connection, authentication.judge(credentials));
}

/** Waits for the result of an authentication, and completes the handshake if it was pending. */
export async function judge(connection: BrokerConnection, verdict: Promise<string | undefined>): Promise<void> {
  try {
    const role = await verdict;
    const { state } = connection;
    if (role === undefined || state.kind !== "connecting") return;
    const client = await rolesOf(connection, state.connect, role);
    completeHandshake(connection, state.connect, { ...client, roles: connection.authentication?.roles });
  } catch (error) {
    refuse(connection, error);
  }
}

/** Returns the roles of a client. Rejects with a `BrokerError` if the original one is invalid. */
async function rolesOf(connection: BrokerConnection, body: CommandConnect, role: string): Promise<ClientRoles> {
  const { settings, authenticator } = connection.broker;
  const { originalPrincipal, originalAuthData, originalAuthMethod = "none" } = body;
  const isChecked = settings.authenticateOriginalAuthData && settings.proxyRoles.includes(role);
  if (!isChecked || authenticator === undefined) return clientRoles(settings, role, originalPrincipal);
  if (originalAuthData === undefined) {
    throw new BrokerError(ServerError.AuthenticationError, "The proxy did not send the credentials of its client");
  }
  const { transport, remoteAddress } = connection.channel;
  const data = new TextEncoder().encode(originalAuthData);
  const peer = { transport, remoteAddress, peerCertificate: undefined };
  const outcome = await authenticator.authenticate(originalAuthMethod, data, peer);
  if (typeof outcome !== "string" && "challenge" in outcome) {
    throw new Error(`a proxy cannot answer the challenges of ${originalAuthMethod}`);
  }
  if (typeof outcome === "string") return clientRoles(settings, role, outcome);
  if (outcome.expiresAtMs !== undefined) connection.authentication?.endAt(outcome.expiresAtMs);
  return { ...clientRoles(settings, role, outcome.role), originalRoles: outcome.roles };
}

function route(connection: BrokerConnection, address: string): boolean {
  const target = connection.broker.peer(address);
  if (target === undefined) {
    refuse(
      connection,
      new BrokerError(ServerError.ServiceNotReady, `Broker ${address} does not exist in this cluster`),
    );
    return false;
  }
  connection.routeTo(target);
  return true;
}

function refuse(connection: BrokerConnection, error: unknown): void {
  const known = error instanceof BrokerError;
  const message = error instanceof Error ? error.message : String(error);
  connection.broker.counters.rejected++;
  connection.answerError(CONNECT_REQUEST, known ? error : new BrokerError(ServerError.AuthenticationError, message));
  connection.close();
}

function completeHandshake(connection: BrokerConnection, body: CommandConnect, roles: ClientRoles): void {
  if (connection.state.kind === "closed" || connection.state.kind === "closing") return;
  const { settings } = connection.broker;
  const profile = profileOf(settings);
  const protocolVersion = Math.min(body.protocolVersion ?? 0, profile.protocolVersion);
  const disabled = settings.scalableTopicsEnabled ? {} : NO_SCALABLE_TOPICS;
  connection.connected({
    protocolVersion,
    clientVersion: body.clientVersion,
    features: body.featureFlags ?? {},
    ...roles,
  });
  connection.send({
    type: CommandType.CONNECTED,
    body: {
      serverVersion: `${SERVER_VERSION} (like Pulsar Server${profile.release})`,
      protocolVersion,
      maxMessageSize: settings.maxMessageSize,
      featureFlags: { ...profile.features, ...disabled },
    },
  });
}
