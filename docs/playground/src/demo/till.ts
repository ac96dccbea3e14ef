import type { MessageId, PulsarClient } from "@pulsewire/client";
import { type Order, placeOrder } from "../shop.ts";
import { pause } from "./pause.ts";
import type { Tally } from "./tally.ts";

const CUSTOMERS = ["Ada", "Brian", "Edsger", "Grace", "Ken", "Leslie", "Radia"];
const ITEMS = ["apples", "bread", "cheese", "olives", "tea"];
const INTERVAL_MS = 500;
const QUEUED_MAX = 20;

/**
 * Sends the orders one at a time, and each until the broker confirms it. If a later sequence id overtook a failed one,
 * the broker would drop the failed order as a duplicate.
 */
export class Till {
  /** Why the last attempt to send has failed. Undefined if it has succeeded. */
  problem: string | undefined;
  readonly #client: PulsarClient;
  readonly #tally: Tally;
  #queue: Promise<unknown> = Promise.resolve();
  #queued = 0;
  #last: Order | undefined;

  constructor(client: PulsarClient, tally: Tally) {
    this.#client = client;
    this.#tally = tally;
  }

  /** Sends ordinary orders for as long as the page is open. */
  async run(): Promise<never> {
    for (;;) {
      if (this.#hasRoom) await this.order({});
      await pause(INTERVAL_MS);
    }
  }

  /** Sends a new order. Rejects if too many orders are waiting. */
  order(wishes: Partial<Pick<Order, "item" | "card">>): Promise<Order> {
    return this.#inTurn(async () => {
      const id = this.#tally.begin();
      const customer = CUSTOMERS[id % CUSTOMERS.length] as string;
      const order = { id, customer, item: ITEMS[id % ITEMS.length] as string, card: "valid", ...wishes };
      const receipt = await this.#send(order);
      this.#tally.confirmed(id, receipt.isDuplicate ? undefined : receipt);
      this.#last = order;
      return order;
    });
  }

  /** Sends the latest order again. Call it after `run`. Rejects if too many orders are waiting. */
  repeat(): Promise<{ order: Order; isDropped: boolean }> {
    return this.#inTurn(async () => {
      const order = this.#last as Order;
      return { order, isDropped: (await this.#send(order)).isDuplicate };
    });
  }

  get #hasRoom(): boolean {
    return this.#queued < QUEUED_MAX && !this.#tally.isFull;
  }

  async #inTurn<T>(send: () => Promise<T>): Promise<T> {
    if (!this.#hasRoom) throw new Error("Too many orders are waiting. Restart the dead nodes, or add a worker.");
    this.#queued++;
    const sending = this.#queue.then(send).finally(() => this.#queued--);
    this.#queue = sending;
    return sending;
  }

  async #send(order: Order): Promise<MessageId> {
    for (;;) {
      try {
        const receipt = await placeOrder(this.#client, order);
        this.problem = undefined;
        return receipt;
      } catch (error) {
        this.problem = String(error);
        await pause(INTERVAL_MS);
      }
    }
  }
}
