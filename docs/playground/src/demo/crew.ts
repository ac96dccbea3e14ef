import type { Consumer, Message, PulsarClient, SubscriptionType } from "@pulsewire/client";
import { shop } from "../shop.ts";
import type { Order } from "./contract.ts";
import type { Journeys } from "./journeys.ts";
import { pause } from "./pause.ts";
import type { Problem } from "./problem.ts";
import type { Tally } from "./tally.ts";
import { CUSTOMERS } from "./till.ts";

const WORKERS = 4;
const WORKERS_AT_START = 2;
const RETRY_MS = 500;

export interface Worker {
  readonly name: string;
  /** What the visitor wants. A worker is `off` until its first start. */
  wish: "off" | "running" | "dead";
  /** Whether an Exclusive subscription has turned the worker away since the last wish. */
  isRejected: boolean;
  open: { readonly consumer: Consumer<Order>; readonly type: SubscriptionType } | undefined;
  charges: number;
}

/**
 * The workers of the subscription. A click only changes the wish, and one loop opens and closes consumers until they
 * match it. Clicks are therefore safe at any time, also while no broker answers.
 */
export class Crew {
  readonly workers: readonly Worker[] = Array.from({ length: WORKERS }, (_, i) => ({
    name: `worker-${i + 1}`,
    wish: i < WORKERS_AT_START ? "running" : "off",
    isRejected: false,
    open: undefined,
    charges: 0,
  }));
  /** For each customer of the shop, the open worker that got the latest order. */
  readonly keys: Map<string, Worker> = new Map();
  readonly problem: Problem;
  #type: SubscriptionType = "Key_Shared";
  #isAdjusting = false;
  readonly #client: PulsarClient;
  readonly #tally: Tally;
  readonly #journeys: Journeys;

  constructor(client: PulsarClient, tally: Tally, journeys: Journeys, problem: Problem) {
    this.problem = problem;
    this.#client = client;
    this.#tally = tally;
    this.#journeys = journeys;
  }

  get type(): SubscriptionType {
    return this.#type;
  }

  /** Whether the consumers match the wish. */
  get isSettled(): boolean {
    return !this.#isAdjusting;
  }

  customersOf(worker: Worker): string[] {
    return [...this.keys.keys()].filter((customer) => this.keys.get(customer) === worker).sort();
  }

  changeType(type: SubscriptionType): void {
    this.#type = type;
    void this.adjust();
  }

  /** Kills a running worker, or starts any other. */
  toggle(worker: Worker): void {
    worker.wish = worker.wish === "running" ? "dead" : "running";
    void this.adjust();
  }

  /** Resolves when the consumers match the wish, or at once if an earlier call is still at work. */
  async adjust(): Promise<void> {
    for (const worker of this.workers) worker.isRejected = false;
    this.problem.forget();
    if (this.#isAdjusting) return;
    this.#isAdjusting = true;
    for (let step = this.#nextStep(); step !== undefined; step = this.#nextStep()) {
      await this.problem.watch(() => step).catch(() => pause(RETRY_MS));
    }
    this.#isAdjusting = false;
  }

  #nextStep(): Promise<unknown> | undefined {
    // A subscription takes another type only when it has no consumers.
    const leaving = this.workers.find(({ open, wish }) => open && (open.type !== this.#type || wish !== "running"));
    if (leaving !== undefined) return this.#close(leaving);
    const joining = this.workers.find(({ open, wish, isRejected }) => !open && wish === "running" && !isRejected);
    return joining && this.#open(joining, this.#type);
  }

  async #close(worker: Worker): Promise<void> {
    const { open } = worker;
    worker.open = undefined;
    for (const customer of this.customersOf(worker)) this.keys.delete(customer);
    await open?.consumer.close({ drain: true });
  }

  async #open(worker: Worker, type: SubscriptionType): Promise<void> {
    try {
      const consumer = await shop.openWorker(this.#client, worker.name, type);
      worker.open = { consumer, type };
      void this.#employ(worker, consumer, type);
    } catch (error) {
      const isTaken = (error as { code?: string }).code === "ConsumerBusy" && this.workers.some(({ open }) => open);
      if (!isTaken || type !== "Exclusive") throw error;
      // The wish may have changed while the broker answered.
      worker.isRejected = this.#type === type && this.workers.some(({ open, wish }) => open && wish === "running");
    }
  }

  async #employ(worker: Worker, consumer: Consumer<Order>, type: SubscriptionType): Promise<void> {
    try {
      await shop.billOrders(consumer, (order) => this.#charge(worker, type, order));
    } catch (error) {
      console.warn(`${worker.name} has stopped`, error);
    }
    if (worker.open?.consumer !== consumer) return;
    // The consumer has ended by itself, for example because a visitor has deleted its topic.
    await this.#close(worker);
    await this.adjust();
  }

  #charge(worker: Worker, type: SubscriptionType, order: Message<Order>): void {
    const { customer, card } = order.value;
    const id = this.#tally.idOf(order);
    // A visitor can send any customer from the console.
    if (worker.open !== undefined && CUSTOMERS.includes(customer)) this.keys.set(customer, worker);
    const hasFailed = card === "expired";
    this.#journeys.called(id, worker.name, type, hasFailed);
    if (hasFailed) throw new Error("the card has expired");
    this.#tally.charged(id);
    worker.charges++;
  }
}
