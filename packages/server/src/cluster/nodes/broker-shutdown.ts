import { type Clock, pause } from "@pulsewire/runtime";
import type { BrokerNode } from "./broker-node.ts";

/** Time in which a broker can answer the request to close it, in ms. */
const LAST_ANSWER_MS = 200;

export interface BrokerShutdownOptions {
  clock: Clock;
  brokers(): readonly BrokerNode[];
  onError(error: unknown): void;
}

/** Closes brokers when an administrator asks them to shut down. */
export class BrokerShutdown {
  readonly #options: BrokerShutdownOptions;
  readonly #closed = new WeakSet<BrokerNode>();
  readonly #lastClosed = Promise.withResolvers<void>();

  constructor(options: BrokerShutdownOptions) {
    this.#options = options;
  }

  /** Resolves when the last broker of the cluster has been shut down. */
  get lastClosed(): Promise<void> {
    return this.#lastClosed.promise;
  }

  /** Starts to close a broker. Its topics move to the other brokers. Without an id, closes the first broker. */
  start(brokerId: string | undefined): void {
    const brokers = this.#options.brokers();
    const node = brokers.find(({ broker }) => broker.urls.brokerId === brokerId) ?? brokers[0];
    if (node !== undefined) this.#close(node).catch(this.#options.onError);
  }

  async #close(node: BrokerNode): Promise<void> {
    await pause(this.#options.clock, LAST_ANSWER_MS);
    await node.close();
    this.#closed.add(node);
    if (this.#options.brokers().every((broker) => this.#closed.has(broker))) this.#lastClosed.resolve();
  }
}
