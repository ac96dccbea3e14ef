import { NetworkError, ReachError, unbracketed } from "@pulsewire/runtime";
import type { WebService } from "@pulsewire/runtime/web-service";
import { isFromPulsar } from "@pulsewire/runtime/web-service";

const TIMEOUT_MS = 10_000;

export interface ClusterMembersOptions {
  /** The cluster's admin REST API. Without it, only `hosts` and `allow` count. */
  admin: WebService | undefined;
  /** Hosts of the cluster that are already known. */
  hosts: readonly string[];
  /** Further addresses that clients may reach, such as `broker-*.example.com:6650`. */
  allow: readonly string[];
}

/**
 * Decides whether an address belongs to the cluster. Its answers are not enough: a client that may register other
 * clusters can make the cluster redirect to any address, such as one in the private network.
 */
export class ClusterMembers {
  readonly #options: ClusterMembersOptions;
  readonly #hosts: Set<string>;
  readonly #patterns: readonly RegExp[];
  readonly #requests = new Set<AbortController>();

  constructor(options: ClusterMembersOptions) {
    this.#options = options;
    this.#hosts = new Set(options.hosts.map(normalized));
    this.#patterns = options.allow.map(patternOf);
  }

  /**
   * Returns whether clients may reach an address that the cluster has named.
   * @param ports The ports that brokers use. Other ports need the option `allow`.
   * @param authorization The client's credentials, as an HTTP header.
   */
  async include(
    host: string,
    port: number,
    ports: ReadonlySet<number>,
    authorization: string | undefined,
  ): Promise<boolean> {
    if (this.isAllowed(`${host}:${port}`)) return true;
    if (!ports.has(port)) return false;
    return this.#hosts.has(normalized(host)) || this.#isListed(normalized(host), authorization);
  }

  /** Returns whether the option `allow` contains an address. */
  isAllowed(address: string): boolean {
    return this.#patterns.some((pattern) => pattern.test(address));
  }

  /** Aborts the open requests for the list of brokers. */
  close(): void {
    for (const request of this.#requests) request.abort();
  }

  async #isListed(host: string, authorization: string | undefined): Promise<boolean> {
    const { admin } = this.#options;
    if (admin === undefined) return false;
    const headers = authorization === undefined ? {} : { authorization };
    const request = new AbortController();
    this.#requests.add(request);
    try {
      const response = await admin.send({
        method: "GET",
        path: "/admin/v2/brokers",
        headers,
        timeoutMs: TIMEOUT_MS,
        signal: request.signal,
        checkHost: (url) => Promise.reject(notMember(url)),
      });
      // A client that may not list the brokers may not register other clusters either. A proxy's refusal says
      // nothing about the client's rights.
      if (response.status === 401 || response.status === 403) return await isFromPulsar(response);
      if (!response.ok) return false;
      for (const broker of (await response.json()) as string[]) this.#hosts.add(hostOf(broker));
      return this.#hosts.has(host);
    } catch (error) {
      if (error instanceof NetworkError || error instanceof ReachError || error instanceof SyntaxError) return false;
      throw error;
    } finally {
      this.#requests.delete(request);
    }
  }
}

/** Returns the error for a redirect to a host outside the cluster. */
export function notMember({ host }: URL): ReachError {
  const reason = `The cluster redirects to ${host}, which is not one of its brokers. Allow it with --allow`;
  return new ReachError("ProtocolViolation", reason);
}

/** Returns the host of an address such as `broker-3:8080`. */
function hostOf(address: string): string {
  return normalized(address.replace(/:\d+$/, ""));
}

function normalized(host: string): string {
  return unbracketed(host).toLowerCase();
}

/** In a pattern, `*` stands for any text without a dot or colon. Without a port, all ports are allowed. */
function patternOf(allow: string): RegExp {
  const text = allow.split("*").map(RegExp.escape).join("[^.:]*");
  return new RegExp(`^${text}${/:\d+$/.test(allow) ? "" : ":\\d+"}$`);
}
