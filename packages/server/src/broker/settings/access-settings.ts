import { count, flag, list, type SettingTable, text } from "../../setting-table.ts";

const AUTHORIZATION = "org.apache.pulsar.broker.authorization";
const ONE_ROLE: string = `${AUTHORIZATION}.PulsarAuthorizationProvider`;
export const SEVERAL_ROLES: string = `${AUTHORIZATION}.MultiRolesTokenAuthorizationProvider`;

/** Settings that control who can use a cluster, with Pulsar's names. */
export interface AccessSettings {
  /** Requires clients to authenticate. Default: false. */
  authenticationEnabled: boolean;
  /**
   * Pulsar's class names of the authentication methods to accept: `AuthenticationProviderToken`,
   * `AuthenticationProviderBasic` and `AuthenticationProviderTls`, all in `org.apache.pulsar.broker.authentication`.
   * Default: none.
   */
  authenticationProviders: readonly string[];
  /**
   * The role of clients that send no credentials. Except over HTTP, a client whose method has no provider gets it too.
   * Default: empty, which rejects these clients.
   */
  anonymousUserRole: string;
  /**
   * The key that verifies tokens signed with HS256, HS384 or HS512: a file such as `file:///secret.key`, a `data:` URL,
   * or Base64. Default: none.
   */
  tokenSecretKey: string;
  /** The public key that verifies tokens signed with a private key, in the same formats. Default: none. */
  tokenPublicKey: string;
  /** The algorithm of `tokenPublicKey`, such as `RS256` or `ES256`. Default: `RS256`. */
  tokenPublicAlg: string;
  /** The claim of a token that contains the role. Default: none, which means `sub`. */
  tokenAuthClaim: string;
  /** The claim of a token that contains its audience. Default: none, so tokens for any audience are valid. */
  tokenAudienceClaim: string;
  /** The audience that tokens must have. Required if `tokenAudienceClaim` is set. Default: none. */
  tokenAudience: string;
  /** Seconds that a token stays valid after it has expired, because clocks differ. Default: 0. */
  tokenAllowedClockSkewSeconds: number;
  /** The users and hashed passwords of basic authentication, in the format of `htpasswd`. Default: none. */
  basicAuthConf: string;
  /** Requires credentials for the metrics too. Default: false. */
  authenticateMetricsEndpoint: boolean;
  /** Checks the permissions of clients. Default: false. */
  authorizationEnabled: boolean;
  /**
   * With `MultiRolesTokenAuthorizationProvider`, a token has the permissions of all roles in its claim `tokenAuthClaim`,
   * or in `roles` without that setting. Default: `PulsarAuthorizationProvider`, for one role.
   */
  authorizationProvider: string;
  /** Roles that can do everything. Default: none. */
  superUserRoles: readonly string[];
  /**
   * Roles of proxies. A proxy sends the role of its client (`original_principal`), and both roles need the permission.
   */
  proxyRoles: readonly string[];
  /** Authenticates the client of a proxy with the client's own credentials. Default: false. */
  authenticateOriginalAuthData: boolean;
  /** Allows `*` at the start or end of a role in a permission. Default: false. */
  authorizationAllowWildcardsMatching: boolean;
}

export const ACCESS_SETTINGS: SettingTable<AccessSettings> = {
  authenticationEnabled: [flag, false],
  authenticationProviders: [list, []],
  anonymousUserRole: [text, ""],
  tokenSecretKey: [text, ""],
  tokenPublicKey: [text, ""],
  tokenPublicAlg: [text, "RS256"],
  tokenAuthClaim: [text, ""],
  tokenAudienceClaim: [text, ""],
  tokenAudience: [text, ""],
  tokenAllowedClockSkewSeconds: [count, 0],
  basicAuthConf: [text, ""],
  authenticateMetricsEndpoint: [flag, false],
  authorizationEnabled: [flag, false],
  authorizationProvider: [{ kind: "choice", of: [ONE_ROLE, SEVERAL_ROLES] }, ONE_ROLE],
  superUserRoles: [list, []],
  proxyRoles: [list, []],
  authenticateOriginalAuthData: [flag, false],
  authorizationAllowWildcardsMatching: [flag, false],
};
