import { ServerError } from "@pulsewire/protocol";
import { nearestName } from "@pulsewire/runtime";
import { BrokerError } from "../broker-error.ts";
import { ownValue } from "../policies/own-value.ts";
import type { BrokerSettings } from "../settings/broker-settings.ts";
import type { AuthenticatingPeer, Authentication, Authenticator } from "./authenticator.ts";
import type { AuthenticationProvider, ProviderRuntime } from "./providers/authentication-provider.ts";
import { TLS_PROVIDER } from "./providers/tls-provider.ts";

type Create = (
  settings: BrokerSettings,
  runtime: ProviderRuntime,
) => AuthenticationProvider | Promise<AuthenticationProvider>;

const PACKAGE = "org.apache.pulsar.broker.authentication.";

/** The supported providers by their class name in Pulsar. Loads their libraries on demand. */
const PROVIDERS: Readonly<Record<string, Create>> = {
  AuthenticationProviderToken: async (settings, runtime) =>
    (await import("./providers/token-provider.ts")).createTokenProvider(settings, runtime),
  AuthenticationProviderBasic: async (settings, runtime) =>
    (await import("./providers/basic-provider.ts")).createBasicProvider(settings, runtime),
  AuthenticationProviderTls: () => TLS_PROVIDER,
};

/**
 * Creates the authenticator that Pulsar's settings describe. Returns `undefined` if authentication is disabled. Rejects
 * with a `TypeError` for an invalid setting.
 *
 * @param onRejected Called with the reason when a client has invalid credentials. The client itself only learns that
 *   its authentication has failed.
 */
export async function configuredAuthenticator(
  settings: BrokerSettings,
  runtime: ProviderRuntime,
  onRejected: (reason: string) => void,
): Promise<Authenticator | undefined> {
  if (!settings.authenticationEnabled) return undefined;
  const providers = new Map<string, AuthenticationProvider>();
  for (const name of settings.authenticationProviders) {
    const provider = await creatorOf(name)(settings, runtime);
    providers.set(provider.method, provider);
  }
  if (providers.size === 0 && settings.anonymousUserRole === "") {
    throw new TypeError("authenticationEnabled needs authenticationProviders or anonymousUserRole");
  }
  return new ConfiguredAuthenticator(providers, settings.anonymousUserRole, onRejected);
}

function creatorOf(name: string): Create {
  const create = ownValue(PROVIDERS, name.startsWith(PACKAGE) ? name.slice(PACKAGE.length) : name);
  if (create !== undefined) return create;
  const known = Object.keys(PROVIDERS).map((provider) => PACKAGE + provider);
  const nearest = nearestName(name, [...known, ...Object.keys(PROVIDERS)]);
  const hint = nearest === undefined ? `the supported ones are ${known.join(", ")}` : `did you mean ${nearest}?`;
  throw new TypeError(`authenticationProviders: ${name} is not supported; ${hint}`);
}

/** Passes credentials to the provider of their authentication method. */
class ConfiguredAuthenticator implements Authenticator {
  readonly #providers: ReadonlyMap<string, AuthenticationProvider>;
  readonly #anonymousRole: string;
  readonly #onRejected: (reason: string) => void;

  constructor(
    providers: ReadonlyMap<string, AuthenticationProvider>,
    anonymousRole: string,
    onRejected: (reason: string) => void,
  ) {
    this.#providers = providers;
    this.#anonymousRole = anonymousRole;
    this.#onRejected = onRejected;
  }

  async authenticate(method: string, data: Uint8Array, peer: AuthenticatingPeer): Promise<Authentication> {
    const provider = this.#providers.get(method);
    // Without credentials, Java sends `none` and Go an empty name.
    const hasMethod = method !== "none" && method !== "";
    try {
      if (provider !== undefined) return await provider.authenticate(data, peer);
      // As in Pulsar, only HTTP rejects a method without a provider if there is an anonymous role.
      if ((!hasMethod || peer.transport !== "http") && this.#anonymousRole !== "") return { role: this.#anonymousRole };
      throw new Error(hasMethod ? `the method ${JSON.stringify(method)} is not accepted` : "no credentials");
    } catch (error) {
      this.#onRejected(`Rejected the client ${peer.remoteAddress}: ${(error as Error).message}`);
      const hasCredentials = method === "tls" ? peer.peerCertificate !== undefined : hasMethod;
      const isMissing = peer.transport === "http" && !hasCredentials;
      throw new BrokerError(
        ServerError.AuthenticationError,
        isMissing ? "Authentication required" : "Failed to authenticate",
      );
    }
  }
}
