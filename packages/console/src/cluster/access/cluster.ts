import type { Authentication, PulsarClient } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { webSocketUrl } from "./cluster-url.ts";

/** The cluster that the console shows. Only this folder talks to it. */
export class Cluster {
  /** The address of the web service, such as `http://localhost:8080` or `https://example.com/pulsar`. */
  readonly url: string;
  readonly admin: PulsarAdmin;
  /** The headers that requests need, apart from those of the admin client. */
  readonly headers: Readonly<Record<string, string>>;
  readonly #authentication: { authentication?: Authentication };
  #client: Promise<PulsarClient> | undefined;

  /** @param token The token to authenticate with. Undefined if the cluster needs none. */
  constructor(url: string, token: string | undefined) {
    this.url = url;
    this.headers = token === undefined ? {} : { authorization: `Bearer ${token}` };
    this.#authentication =
      token === undefined ? {} : { authentication: { methodName: "token", authData: () => token } };
    this.admin = new PulsarAdmin({ serviceUrl: url, timeoutMs: 10_000, ...this.#authentication });
  }

  /** Sends a GET request whose headers or stream the admin client does not give. */
  get(path: string, signal: AbortSignal | null = null): Promise<Response> {
    return fetch(`${this.url}${path}`, { headers: this.headers, signal });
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
    return new PulsarClient({ serviceUrl: webSocketUrl(this.url), logger, ...this.#authentication });
  }

  async close(): Promise<void> {
    await (await this.#client)?.close();
  }
}
