import { type Command, CommandType, type FeatureFlags, PROTOCOL_VERSION } from "@pulsewire/protocol";
import type { Channel, Clock, Timer, ViolationError } from "@pulsewire/runtime";
import { VERSION } from "../../version.ts";
import { setDateTimer } from "../turns/date-timer.ts";
import { againstPolicy } from "../violations.ts";
import type { Authentication, AuthenticationOutcome, Authenticator } from "./authenticator.ts";

/** The challenge by which a broker requests new credentials (Pulsar's `AuthData.REFRESH_AUTH_DATA`). */
const REFRESH_CHALLENGE: Uint8Array = new TextEncoder().encode("PulsarAuthRefresh");
/** The server version in CONNECTED and AUTH_CHALLENGE. */
export const SERVER_VERSION: string = `Pulsewire ${VERSION}`;

/** What an authentication needs from its connection. */
export interface AuthenticatedConnection {
  readonly channel: Channel;
  /** Undefined until the handshake is complete. */
  readonly client: { readonly features: FeatureFlags } | undefined;
  send(command: Command): void;
  reject(violation: ViolationError): void;
}

/** Credentials from CONNECT or AUTH_RESPONSE. */
export interface Credentials {
  method: string;
  data: Uint8Array;
}

/**
 * Authenticates the client of one connection. Sends the authenticator's challenges to the client, and requests new
 * credentials when the current ones expire. Disconnects a client that does not answer in time or cannot refresh its
 * credentials.
 */
export class AuthenticationRound {
  readonly #connection: AuthenticatedConnection;
  readonly #authenticator: Authenticator;
  readonly #clock: Clock;
  readonly #answerTimeoutMs: number;
  #method = "none";
  #expiry: Timer | undefined;
  #unanswered: Timer | undefined;
  #accepted: Authentication | undefined;
  #originalExpiry: Timer | undefined;
  #stopped = false;

  /** @param answerTimeoutMs Time limit for the answer to a challenge (`authenticationRefreshCheckSeconds`). */
  constructor(
    connection: AuthenticatedConnection,
    authenticator: Authenticator,
    clock: Clock,
    answerTimeoutMs: number,
  ) {
    this.#connection = connection;
    this.#authenticator = authenticator;
    this.#clock = clock;
    this.#answerTimeoutMs = answerTimeoutMs;
  }

  /** The roles whose permissions the client has, if its credentials list them. */
  get roles(): readonly string[] | undefined {
    return this.#accepted?.roles;
  }

  /**
   * Checks credentials. Returns the role of the client, or undefined if the client has to answer a challenge first.
   * Rejects with the authenticator's error.
   */
  async judge({ method, data }: Credentials): Promise<string | undefined> {
    this.#method = method;
    const { transport, remoteAddress, peerCertificate } = this.#connection.channel;
    const peer = { transport, remoteAddress, peerCertificate };
    const outcome = await this.#authenticator.authenticate(method, data, peer);
    // A timer would keep the closed connection in memory.
    if (this.#stopped) throw new Error("the connection closed during authentication");
    const accepted = acceptedOf(outcome);
    if (accepted === undefined) {
      this.#challenge((outcome as { challenge: Uint8Array }).challenge);
      return undefined;
    }
    if (this.#accepted !== undefined && !haveSameRoles(this.#accepted, accepted))
      throw new Error("the refreshed credentials belong to a different role");
    this.#accepted = accepted;
    this.#unanswered?.cancel();
    this.#expiry?.cancel();
    if (accepted.expiresAtMs !== undefined) this.#awaitExpiry(accepted.expiresAtMs);
    return accepted.role;
  }

  /** Closes the connection when the credentials of a proxy's client expire, because the proxy cannot refresh them. */
  endAt(expiresAtMs: number): void {
    const end = (): void =>
      this.#connection.reject(againstPolicy("the credentials of the proxy's client have expired"));
    this.#originalExpiry = setDateTimer(this.#clock, expiresAtMs, end);
  }

  stop(): void {
    this.#stopped = true;
    this.#originalExpiry?.cancel();
    this.#expiry?.cancel();
    this.#unanswered?.cancel();
  }

  #awaitExpiry(expiresAtMs: number): void {
    if (expiresAtMs <= this.#clock.now()) this.#expired();
    else this.#expiry = setDateTimer(this.#clock, expiresAtMs, () => this.#awaitExpiry(expiresAtMs));
  }

  #expired(): void {
    if (this.#connection.client?.features.supportsAuthRefresh !== true) {
      this.#connection.reject(
        againstPolicy("the client's credentials have expired, and the client cannot refresh them"),
      );
    } else this.#challenge(REFRESH_CHALLENGE);
  }

  #challenge(authData: Uint8Array): void {
    this.#connection.send({
      type: CommandType.AUTH_CHALLENGE,
      body: {
        serverVersion: SERVER_VERSION,
        challenge: { authMethodName: this.#method, authData },
        protocolVersion: PROTOCOL_VERSION,
      },
    });
    this.#unanswered?.cancel();
    this.#unanswered = this.#clock.setTimer(this.#answerTimeoutMs, () =>
      this.#connection.reject(againstPolicy("the client did not answer an authentication challenge in time")),
    );
  }
}

function haveSameRoles(a: Authentication, b: Authentication): boolean {
  const rolesOf = ({ role, roles = [role] }: Authentication): string => JSON.stringify([...roles].sort());
  return a.role === b.role && rolesOf(a) === rolesOf(b);
}

function acceptedOf(outcome: AuthenticationOutcome): Authentication | undefined {
  if (typeof outcome === "string") return { role: outcome };
  return "challenge" in outcome ? undefined : outcome;
}
