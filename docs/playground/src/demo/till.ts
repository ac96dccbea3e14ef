import type { MessageId, PulsarClient } from "@pulsewire/client";
import { shop } from "../shop.ts";
import type { Order } from "./contract.ts";
import type { Journeys } from "./journeys.ts";
import { pause } from "./pause.ts";
import type { Problem } from "./problem.ts";
import type { Tally } from "./tally.ts";

export const CUSTOMERS: readonly string[] = ["Ada", "Ben", "Eva", "Ian", "Ken", "Leo", "Mia"];
const ITEMS = ["apples", "bread", "cheese", "olives", "tea"];
const INTERVAL_MS = 500;
const QUEUED_MAX = 30;
/** The ordinary orders leave room for those of the visitor. */
const ORDINARY_QUEUED_MAX = 12;

/**
 * Sends the orders one at a time, and each until the broker confirms it. If a later sequence id overtook a failed one,
 * the broker would drop the failed order as a duplicate.
 */
export class Till {
  readonly problem: Problem;
  readonly #client: PulsarClient;
  readonly #tally: Tally;
  readonly #journeys: Journeys;
  #queue: Promise<unknown> = Promise.resolve();
  #queued = 0;
  #last: Order | undefined;

  constructor(client: PulsarClient, tally: Tally, journeys: Journeys, problem: Problem) {
    this.problem = problem;
    this.#client = client;
    this.#tally = tally;
    this.#journeys = journeys;
  }

  /** Sends ordinary orders for as long as the page is open. */
  async run(): Promise<never> {
    for (;;) {
      if (this.#hasRoom && this.#queued < ORDINARY_QUEUED_MAX) void this.order({});
      await pause(INTERVAL_MS);
    }
  }

  /** Sends a new order. Rejects if too many orders are waiting. */
  async order(wishes: Partial<Pick<Order, "item" | "card">>): Promise<Order & { position: MessageId | undefined }> {
    this.#requireRoom();
    const id = this.#tally.begin();
    return this.#inTurn(async () => {
      const customer = CUSTOMERS[id % CUSTOMERS.length] as string;
      const order = { id, customer, item: ITEMS[id % ITEMS.length] as string, card: "valid", ...wishes };
      this.#journeys.sending(id);
      const receipt = await this.#send(order);
      const position = receipt.isDuplicate ? undefined : receipt;
      this.#tally.confirmed(id, position);
      this.#journeys.confirmed(id, position);
      this.#last = order;
      return { ...order, position };
    });
  }

  /** Sends the latest order again. Call it after `run`. Rejects if too many orders are waiting. */
  async repeat(): Promise<{ order: Order; isDropped: boolean }> {
    this.#requireRoom();
    return this.#inTurn(async () => {
      const order = this.#last as Order;
      const { isDuplicate } = await this.#send(order);
      if (isDuplicate) this.#journeys.dropped(order.id);
      return { order, isDropped: isDuplicate };
    });
  }

  get #hasRoom(): boolean {
    return this.#queued < QUEUED_MAX && !this.#tally.isFull;
  }

  #requireRoom(): void {
    if (!this.#hasRoom) throw new Error("The shop did not take this order, because too many others were waiting.");
  }

  #inTurn<T>(send: () => Promise<T>): Promise<T> {
    this.#queued++;
    const sending = this.#queue.then(send).finally(() => this.#queued--);
    this.#queue = sending;
    return sending;
  }

  async #send(order: Order): Promise<MessageId> {
    for (;;) {
      const receipt = await this.problem.watch(() => shop.placeOrder(this.#client, order)).catch(() => undefined);
      if (receipt !== undefined) return receipt;
      await pause(INTERVAL_MS);
    }
  }
}
