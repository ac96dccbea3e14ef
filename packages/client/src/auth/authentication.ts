import { type ClientRuntime, isThenable } from "@pulsewire/runtime";
import { InvalidConfigurationError, PulsarError, reasonOf, TimeoutError } from "../errors/errors.ts";
import { withFetch } from "../kit/abortable-requests.ts";
import { Waits } from "../kit/waits.ts";
import { checkSecretOptions, describe, describeSecret } from "../options/check-options.ts";

/** A client certificate and its private key. */
export interface ClientCertificate {
  /** The certificate as PEM text. */
  readonly cert: string;
  /** The private key as PEM text. */
  readonly key: string;
  /** The passphrase, if the key is encrypted. */
  readonly passphrase?: string;
}

/**
 * Provides the client's credentials. Called for each new connection, for each HTTP request, and each time the broker
 * asks for new credentials. WebSockets that open together share one token. Create one with a function such as `tokenAuthentication`.
 */
export interface Authentication {
  /** The name of the authentication method in Pulsar's protocol, such as `token`. */
  readonly methodName: string;
  /**
   * Returns the credentials. If this method throws or rejects, the client tries again. `challenge` is set if the broker
   * asked for new credentials, or has rejected a token. `runtime` is the client's runtime.
   */
  authData(challenge?: Uint8Array, runtime?: ClientRuntime): Uint8Array | string | Promise<Uint8Array | string>;
  /** @internal Whether a plain URL is accepted although it leaves `certificate` unused, as in Pulsar's own clients. */
  readonly allowsPlainUrl?: boolean;
  /** Returns the client certificate, if the method uses one. The service URL must then use TLS. */
  certificate?(runtime: ClientRuntime): ClientCertificate | Promise<ClientCertificate>;
  /** @internal Called when a broker has accepted credentials. */
  onAccepted?(authData: Uint8Array | string): void;
  /** @internal Returns the newest token if it is still valid, without asking for another one. */
  keptToken?(runtime: ClientRuntime): string | undefined;
}

/**
 * Authenticates with a token (JWT). If `token` is a function, it is called each time a token is needed. White space
 * around the token is removed, such as the newline at the end of a file.
 *
 * @example
 * const client = new PulsarClient({ serviceUrl, authentication: tokenAuthentication(process.env.PULSAR_TOKEN) });
 */
export function tokenAuthentication(token: string | (() => string | Promise<string>)): Authentication {
  if (typeof token === "function") {
    return {
      methodName: "token",
      authData: async () => checkToken(await token(), "the function given to tokenAuthentication must return a token"),
    };
  }
  const text = checkToken(token, "tokenAuthentication needs a token or a function that returns one");
  return { methodName: "token", authData: async () => text };
}

/** Returns the token without white space around it. Throws if the value is not a token. */
function checkToken(token: unknown, rule: string): string {
  const trimmed = typeof token === "string" ? token.trim() : "";
  if (trimmed !== "") return trimmed;
  throw new InvalidConfigurationError(`${rule}, not ${describe(token)}`);
}

/** Authenticates with a user name and a password. */
export function basicAuthentication(options: {
  /** The name of the user. Must not contain a colon. */
  userId: string;
  /** The password of the user. */
  password: string;
}): Authentication {
  checkSecretOptions("basicAuthentication", options, { userId: true, password: true });
  const { userId, password } = options ?? {};
  if (typeof userId !== "string" || userId === "" || userId.includes(":") || typeof password !== "string") {
    throw new InvalidConfigurationError("basicAuthentication needs a password and a userId without a colon");
  }
  return { methodName: "basic", authData: () => `${userId}:${password}` };
}

/** Throws `InvalidConfigurationError` if the value is not an authentication. */
export function checkAuthentication(value: unknown): Authentication | undefined {
  if (value === undefined) return undefined;
  const candidate = value as Partial<Authentication> | null;
  if (typeof candidate?.authData === "function" && typeof candidate.methodName === "string")
    return candidate as Authentication;
  throw new InvalidConfigurationError(
    `authentication must be an object such as tokenAuthentication(...), not ${describeSecret(value)}`,
  );
}

/** An authentication that is bound to the client's runtime. */
export interface BoundAuthentication {
  readonly methodName: string;
  authData(challenge?: Uint8Array): Uint8Array | string | Promise<Uint8Array | string>;
  readonly certificate: (() => ClientCertificate | Promise<ClientCertificate>) | undefined;
  onAccepted(authData: Uint8Array | string): void;
  keptToken(): string | undefined;
}

/** Default time limit in ms for an authentication to return credentials. */
const CREDENTIALS_MS_MAX = 10_000;

/** For each authentication, the runtime of the client of each call that is waiting for its credentials. */
const askersOf = new WeakMap<Authentication, ClientRuntime[]>();

/**
 * Binds an authentication to the client's runtime. Waiting for credentials ends after `timeoutMs`, or when `waits`
 * ends.
 */
export function bindAuthentication(
  authentication: Authentication | undefined,
  own: ClientRuntime,
  waits: Waits = new Waits(own.clock),
  timeoutMs: number = CREDENTIALS_MS_MAX,
): BoundAuthentication | undefined {
  if (authentication === undefined) return undefined;
  const { methodName } = authentication;
  const askers = askersOf.getOrInsertComputed(authentication, () => []);
  // A closed client refuses requests, but the authentication can have kept its runtime for later clients. The client that
  // now waits for credentials then sends the request, and aborts it when it closes itself.
  const sender = (): ClientRuntime => (waits.ended === undefined ? own : (askers.at(-1) ?? own));
  const runtime = withFetch(own, (request, options) => sender().network.fetch(request, options));
  const late = (): PulsarError =>
    new TimeoutError(`the authentication (${methodName}) returned no credentials within ${timeoutMs} ms`);
  const ask = async <T>(give: () => T | Promise<T>): Promise<T> => {
    askers.push(own);
    try {
      const given = give();
      return isThenable(given) ? await waits.bounded(given, timeoutMs, late) : given;
    } catch (error) {
      throw error instanceof PulsarError ? error : new CredentialsError(methodName, error);
    } finally {
      askers.splice(askers.indexOf(own), 1);
    }
  };
  return {
    methodName,
    authData: (challenge) => ask(() => authentication.authData(challenge, runtime)),
    onAccepted: (authData) => authentication.onAccepted?.(authData),
    keptToken: () => authentication.keptToken?.(runtime),
    certificate:
      authentication.certificate === undefined
        ? undefined
        : () =>
            ask(() => authentication.certificate?.(runtime) as ReturnType<NonNullable<Authentication["certificate"]>>),
  };
}

/** The error of an authentication that threw or rejected. Its source, such as a web service, may work again. */
export class CredentialsError extends PulsarError {
  static {
    // The class is internal, so applications see the name of its base class.
    Object.defineProperty(CredentialsError, "name", { value: PulsarError.name });
  }

  constructor(methodName: string, cause: unknown) {
    const detail = `the authentication (${methodName}) failed to return credentials: ${reasonOf(cause)}`;
    super("AuthenticationError", detail, { cause, retryable: true });
  }
}
