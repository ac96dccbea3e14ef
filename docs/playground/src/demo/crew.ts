import type { Consumer, PulsarClient, SubscriptionType } from "@pulsewire/client";
import { billOrders, type Order, openWorker } from "../shop.ts";
import { pause } from "./pause.ts";
import type { Tally } from "./tally.ts";

export const WORKERS_MAX = 4;
const RETRY_MS = 500;

export interface Worker {
  readonly name: string;
  readonly type: SubscriptionType;
  readonly consumer: Consumer<Order>;
  charges: number;
  latest: Order | undefined;
}

/**
 * The workers of the subscription. A click only changes the wish, and one loop opens and closes consumers until they
 * match it. Clicks are therefore safe at any time, also while no broker answers.
 */
export class Crew {
  /** The open workers, oldest first. */
  workers: readonly Worker[] = [];
  /** Why the last worker could not start. Undefined if it has started. */
  problem: string | undefined;
  #type: SubscriptionType = "Key_Shared";
  #size = 1;
  /** The number of workers that the broker allows. An Exclusive subscription lowers it until the next wish. */
  #allowed = WORKERS_MAX;
  #opened = 0;
  #isAdjusting = false;
  readonly #client: PulsarClient;
  readonly #tally: Tally;

  constructor(client: PulsarClient, tally: Tally) {
    this.#client = client;
    this.#tally = tally;
  }

  get type(): SubscriptionType {
    return this.#type;
  }

  /** The number of workers that are wanted and allowed. */
  get size(): number {
    return Math.min(this.#size, this.#allowed);
  }

  /** Changes the wish. Resolves when the workers match it, or at once if an earlier call is still at work. */
  async want({ type = this.#type, size = this.#size }: { type?: SubscriptionType; size?: number }): Promise<void> {
    this.#type = type;
    this.#size = Math.max(0, Math.min(size, WORKERS_MAX));
    this.#allowed = WORKERS_MAX;
    this.problem = undefined;
    if (this.#isAdjusting) return;
    this.#isAdjusting = true;
    for (let step = this.#nextStep(); step !== undefined; step = this.#nextStep()) {
      await step.catch((error: unknown) => {
        this.problem = String(error);
        return pause(RETRY_MS);
      });
    }
    this.#isAdjusting = false;
  }

  #nextStep(): Promise<unknown> | undefined {
    const [oldest] = this.workers;
    // A subscription takes another type only when it has no consumers.
    if (oldest !== undefined && (oldest.type !== this.#type || this.workers.length > this.#size)) {
      this.workers = this.workers.slice(1);
      return oldest.consumer.close({ drain: true });
    }
    return this.workers.length < this.size ? this.#open(this.#type) : undefined;
  }

  async #open(type: SubscriptionType): Promise<void> {
    const name = `worker-${this.#opened + 1}`;
    try {
      const consumer = await openWorker(this.#client, name, type);
      this.#opened++;
      this.problem = undefined;
      void this.#employ({ name, type, consumer, charges: 0, latest: undefined });
    } catch (error) {
      const isTaken = (error as { code?: string }).code === "ConsumerBusy" && this.workers.length > 0;
      if (!isTaken || type !== "Exclusive") throw error;
      if (this.#type !== type) return;
      this.#allowed = this.workers.length;
      this.problem = `The broker has rejected ${name} with ConsumerBusy, because an Exclusive subscription has only one consumer.`;
    }
  }

  async #employ(worker: Worker): Promise<void> {
    this.workers = [...this.workers, worker];
    try {
      await billOrders(worker.consumer, (order) => {
        this.#tally.charged(order.id);
        worker.charges++;
        worker.latest = order;
      });
    } catch (error) {
      console.warn(`${worker.name} has stopped`, error);
    }
    if (!this.workers.includes(worker)) return;
    // The consumer has ended by itself, for example because a visitor has deleted its topic.
    this.workers = this.workers.filter((other) => other !== worker);
    await worker.consumer.close();
    await this.want({});
  }
}
