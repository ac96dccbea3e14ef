import type { Transport } from "@pulsewire/runtime";

/** Accepted credentials. */
export interface Authentication {
  /** The role of the client. */
  role: string;
  /** The roles whose permissions the client has. Any of them is enough. Default: `role`. */
  roles?: readonly string[] | undefined;
  /**
   * When the credentials expire, in ms since 1970. The broker then requests new credentials from the client. Default:
   * never.
   */
  expiresAtMs?: number;
}

/**
 * The result of an authentication: the client's role, the role with an expiry time, or a challenge that the client has
 * to answer first.
 */
export type AuthenticationOutcome =
  | string
  | Authentication
  | {
      /** Data that the client receives with AUTH_CHALLENGE. */
      challenge: Uint8Array;
    };

/** The connection that the credentials arrived on. */
export interface AuthenticatingPeer {
  /** How the client is connected. */
  readonly transport: Transport | "http";
  /** `host:port` of the client, if known. */
  readonly remoteAddress: string;
  /** The client's certificate in DER format, if TLS verified one. */
  readonly peerCertificate: Uint8Array | undefined;
}

/** Authenticates clients on the binary port, over WebSocket, and for each HTTP request. */
export interface Authenticator {
  /**
   * Checks the credentials in a CONNECT command, in the answer to a challenge, or in an HTTP request. If the returned
   * promise rejects, the connection closes with `AuthenticationError`, or with the code of the `BrokerError` that the
   * promise rejects with. An HTTP request gets status 401.
   *
   * @param method The authentication method that the client names, or `none` if the client names no method. A client
   *   with a certificate can also have the method `none`, so check `peer.peerCertificate`. An HTTP request with a
   *   certificate and no other credentials has the method `tls`.
   */
  authenticate(method: string, data: Uint8Array, peer: AuthenticatingPeer): Promise<AuthenticationOutcome>;
}
