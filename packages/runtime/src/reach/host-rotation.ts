import type { ServiceHost } from "./service-url.ts";

/** The fields of an error that decide which host comes next. `serverError` shows that a broker has answered. */
type Failure = { readonly code?: string; readonly serverError?: string };

/**
 * The order in which to try the hosts of a service URL. A host that fails moves to the end. Each call has its own copy
 * of the order, so concurrent calls do not make each other skip a host.
 */
export class HostRotation {
  #hosts: readonly ServiceHost[];

  constructor(hosts: readonly ServiceHost[]) {
    this.#hosts = hosts;
  }

  /** Whether the next host has no port in the URL, and has not responded at either of its possible ports yet. */
  get isGuessing(): boolean {
    return this.otherPortOf(this.#hosts[0] as ServiceHost) !== undefined;
  }

  /** Whether there are several hosts, and all their ports are known. */
  get hasChoice(): boolean {
    return this.#hosts.length > 1 && this.#hosts.every((host) => this.otherPortOf(host) === undefined);
  }

  /**
   * Resolves with the first successful attempt. Rejects once all hosts have failed, or if
   * `mayRepeat` returns false for an error.
   */
  async first<T>(attempt: (host: ServiceHost) => Promise<T>, mayRepeat: (error: unknown) => boolean): Promise<T> {
    const failures: Failure[] = [];
    for (const host of this.#hosts) {
      if (!this.#hosts.includes(host)) continue;
      try {
        const result = await attempt(host);
        this.keepPort(host);
        return result;
      } catch (error) {
        const failure = (error ?? {}) as Failure;
        if (failure.serverError !== undefined) this.keepPort(host);
        if (failure.code !== "Aborted") this.leave(host);
        if (!mayRepeat(error)) throw error;
        failures.push(failure);
      }
    }
    // A rejection or a bad certificate says more than a port at which nothing listens.
    throw failures.find(({ code }) => code !== "ConnectFailed" && code !== "ConnectTimeout") ?? failures[0];
  }

  /** Tries all hosts at once, and resolves with the earliest result. Its host comes first from then on. */
  async fastest<T>(attempt: (host: ServiceHost) => Promise<T>): Promise<T> {
    const { host, result } = await Promise.any(
      this.#hosts.map(async (host) => ({ host, result: await attempt(host) })),
    );
    if (this.#hosts.includes(host)) this.#hosts = [host, ...this.#hosts.filter((one) => one !== host)];
    return result;
  }

  /** Moves a host to the end. Returns whether another one comes first. */
  leave(host: ServiceHost): boolean {
    if (this.#hosts.includes(host)) this.#hosts = [...this.#hosts.filter((one) => one !== host), host];
    return this.#hosts[0] !== host;
  }

  protected otherPortOf({ host, guess }: ServiceHost): ServiceHost | undefined {
    if (guess === undefined) return undefined;
    return this.#hosts.find((other) => other.host === host && other.guess !== undefined && other.guess !== guess);
  }

  /** Forgets the other possible port of a host that has responded. */
  protected keepPort(host: ServiceHost): void {
    const other = this.#hosts.includes(host) ? this.otherPortOf(host) : undefined;
    if (other !== undefined) this.#hosts = this.#hosts.filter((one) => one !== other);
  }
}
