import type { ClientTlsOptions } from "@pulsewire/runtime";
import type { BoundAuthentication } from "../auth/authentication.ts";
import { hostAndPort, type ServiceUrl } from "./service-url.ts";

/** The cluster that a client uses, with its credentials and certificates. A service URL provider can change them. */
export class CurrentService {
  /** The number of times that the client has moved to another cluster. Ids from before such a switch have no meaning after it. */
  switches = 0;
  readonly #listeners = new Set<(isSwitch: boolean) => void>();
  #serviceUrl: ServiceUrl;
  #authentication: BoundAuthentication | undefined;
  #tls: ClientTlsOptions | undefined;

  constructor(
    serviceUrl: ServiceUrl,
    authentication: BoundAuthentication | undefined,
    tls: ClientTlsOptions | undefined,
  ) {
    this.#serviceUrl = serviceUrl;
    this.#authentication = authentication;
    this.#tls = tls;
  }

  get serviceUrl(): ServiceUrl {
    return this.#serviceUrl;
  }

  get authentication(): BoundAuthentication | undefined {
    return this.#authentication;
  }

  get tls(): ClientTlsOptions | undefined {
    return this.#tls;
  }

  /** Calls a listener after each change. Returns a function that removes it. */
  onChange(listener: (isSwitch: boolean) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  change(
    serviceUrl: ServiceUrl,
    authentication: BoundAuthentication | undefined,
    tls: ClientTlsOptions | undefined,
  ): void {
    const isSwitch = !isSameCluster(serviceUrl, this.#serviceUrl);
    if (isSwitch) this.switches++;
    this.#serviceUrl = serviceUrl;
    this.#authentication = authentication;
    this.#tls = tls;
    for (const listener of [...this.#listeners]) listener(isSwitch);
  }
}

/** Brokers do not name their cluster, so only a common address shows that two URLs lead to the same one. */
function isSameCluster(a: ServiceUrl, b: ServiceUrl): boolean {
  const addresses = new Set(a.hosts.map(hostAndPort));
  return a.path === b.path && b.hosts.some((host) => addresses.has(hostAndPort(host)));
}
