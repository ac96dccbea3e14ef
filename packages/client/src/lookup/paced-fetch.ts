import type { Clock, FetchOptions, Network } from "@pulsewire/runtime";
import { isFromPulsar, isOutage } from "@pulsewire/runtime/web-service";
import type { ConnectionPool } from "../connection/connection-pool.ts";
import { DIAL_MS_MAX } from "../connection/dialer.ts";
import { hedged } from "../connection/hedged.ts";
import { PulsarError, toPulsarError } from "../errors/errors.ts";

/** What is known of a web service. */
interface Origin {
  /** The pool's number of lost connections at the last response. A later loss can be the start of an outage. */
  answeredAt: number | undefined;
  requests: number;
  probe: Promise<void> | undefined;
}

/** The response of a reverse proxy whose brokers are down. */
class Outage extends PulsarError {
  readonly body: string;
  readonly status: number;

  constructor(status: number, body: string) {
    super("ServiceNotReady", `status ${status}`, { retryable: true });
    this.status = status;
    this.body = body;
  }
}

/** Sends lookups over HTTP. Each one opens a connection, so they share one probe while their host may be down. */
export class PacedFetch {
  readonly #network: Network;
  readonly #clock: Clock;
  readonly #pool: ConnectionPool;
  readonly #origins = new Map<string, Origin>();

  constructor(network: Network, clock: Clock, pool: ConnectionPool) {
    this.#network = network;
    this.#clock = clock;
    this.#pool = pool;
  }

  async fetch(request: Request, options?: FetchOptions): Promise<Response> {
    const key = new URL(request.url).origin;
    const origin = this.#origins.getOrInsertComputed(key, () => ({
      answeredAt: undefined,
      requests: 0,
      probe: undefined,
    }));
    const dialer = this.#pool.dialer(key);
    const send = async (url: string, signal: AbortSignal): Promise<Response> => {
      const { headers, redirect } = request;
      const response = await this.#network.fetch(new Request(url, { headers, redirect, signal }), options);
      if (isOutage(response.status) && !(await isFromPulsar(response)))
        throw new Outage(response.status, await response.text());
      origin.answeredAt = this.#pool.losses;
      return response;
    };
    const probe = (): Promise<void> => {
      // Any response will do. Unlike a lookup, this request does not wait for a topic's owner.
      const url = request.url.replace(/\/(admin|lookup)\/v2\/.*/, "/admin/v2/clusters");
      origin.probe ??= dialer
        .dial(async (signal) => void (await send(url, signal)))
        .finally(() => {
          origin.probe = undefined;
        });
      return origin.probe;
    };
    const controller = new AbortController();
    let isRepeating = false;
    const repeat = async (): Promise<Response> => {
      isRepeating = true;
      await probe().catch((error: unknown) => {
        isRepeating = false;
        throw error;
      });
      return send(request.url, controller.signal);
    };
    const isInDoubt = origin.requests++ > 0 && origin.answeredAt !== this.#pool.losses;
    try {
      if (isInDoubt || dialer.failure !== undefined || origin.probe !== undefined) await probe();
      const response = await hedged(this.#clock, send(request.url, controller.signal), {
        delayMs: () => DIAL_MS_MAX,
        again: () => (isRepeating ? undefined : repeat()),
      });
      dialer.reset();
      return response;
    } catch (error) {
      if (dialer.failure === undefined) dialer.onFailed(toPulsarError(error));
      if (error instanceof Outage) return new Response(error.body, { status: error.status });
      throw error;
    } finally {
      origin.requests--;
      if (isRepeating) controller.abort();
    }
  }
}
