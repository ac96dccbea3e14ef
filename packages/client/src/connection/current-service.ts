import type { ClientTlsOptions } from "@pulsewire/runtime";
import type { BoundAuthentication } from "../auth/authentication.ts";
import type { ServiceUrl } from "./service-url.ts";

/** The cluster that a client uses, with its credentials and certificates. A service URL provider can change them. */
export class CurrentService {
  /** The number of times that the URL has changed. Ids from before such a switch have no meaning after it. */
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
    const isSwitch = serviceUrl.text !== this.#serviceUrl.text;
    if (isSwitch) this.switches++;
    this.#serviceUrl = serviceUrl;
    this.#authentication = authentication;
    this.#tls = tls;
    for (const listener of [...this.#listeners]) listener(isSwitch);
  }
}
