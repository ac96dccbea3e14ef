import type { Authentication, PulsarClient } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { webSocketUrl } from "./cluster-url.ts";

/** The cluster that the console shows. Only this folder talks to it. */
export class Cluster {
  /** The address of the web service, such as `http://localhost:8080` or `https://example.com/pulsar`. */
  readonly url: string;
  /** The headers that requests need, apart from those of the admin client. */
  readonly headers: Readonly<Record<string, string>>;
  readonly #authentication: { authentication?: Authentication };
  #broker: { readonly url: string; readonly admin: PulsarAdmin };
  #client: Promise<PulsarClient> | undefined;
  /** Returns the cluster's time in ms since 1970. Uses the browser's clock unless the cluster reports its own. */
  now: () => number = () => Date.now();

  /** @param token The token to authenticate with. Undefined if the cluster needs none. */
  constructor(url: string, token: string | undefined) {
    this.url = url;
    this.headers = token === undefined ? {} : { authorization: `Bearer ${token}` };
    this.#authentication =
      token === undefined ? {} : { authentication: { methodName: "token", authData: () => token } };
    this.#broker = { url, admin: this.#adminAt(url) };
  }

  get admin(): PulsarAdmin {
    return this.#broker.admin;
  }

  /** Returns the time from which `10m` counts back. Other clients stamp the real time, also if the cluster's has moved. */
  earlierNow(): number {
    return Math.min(this.now(), Date.now());
  }

  /** Sends further requests to the first of these web services, unless the present one is among them. */
  chooseBroker(urls: readonly string[]): void {
    const [url] = urls;
    if (url === undefined || urls.includes(this.#broker.url)) return;
    this.#broker = { url, admin: this.#adminAt(url) };
    // The client's broker does not answer, so closing can only fail.
    this.close().catch(() => undefined);
    this.#client = undefined;
  }

  #adminAt(serviceUrl: string): PulsarAdmin {
    return new PulsarAdmin({ serviceUrl, timeoutMs: 10_000, ...this.#authentication });
  }

  /** Sends a GET request whose headers or stream the admin client does not give. */
  get(path: string, signal: AbortSignal | null = null): Promise<Response> {
    return fetch(`${this.#broker.url}${path}`, { headers: this.headers, signal });
  }

  /** Returns the client for messages. Loads it on first use, because the first view does not need it. */
  client(): Promise<PulsarClient> {
    this.#client ??= this.#connect();
    return this.#client;
  }

  async #connect(): Promise<PulsarClient> {
    const { PulsarClient } = await import("@pulsewire/client");
    // The client's warnings are about the code that calls it, which a user of the console cannot change.
    const ignore = (): void => undefined;
    const logger = { debug: ignore, info: ignore, warn: ignore, error: (text: string): void => console.error(text) };
    const serviceUrl = webSocketUrl(this.#broker.url);
    return new PulsarClient({ serviceUrl, logger, now: () => this.now(), ...this.#authentication });
  }

  async close(): Promise<void> {
    await (await this.#client)?.close();
  }
}
