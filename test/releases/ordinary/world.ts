import * as today from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import type { Simulation } from "@pulsewire/simulator";
import type { RunningCluster } from "../../../packages/server/src/cluster/running-cluster.ts";
import { sleep } from "../../simulation/producing.ts";
import type { SimulatedCluster } from "../../simulation/simulated-cluster.ts";
import { Observations } from "./observations.ts";
import {
  BILLING,
  DEAD_LETTERS,
  INVOICES,
  ORDERS,
  type Order,
  orderIn,
  SHOP,
  SUBSCRIPTION,
  SUPPORT,
  topicOf,
  valueToSend,
} from "./orders.ts";
import { type EventName, hasWay, type Plan } from "./plan.ts";

/** The node of the program. */
export const APPLICATION = "application";

const ENDLESS = { retentionTimeInMinutes: -1, retentionSizeInMB: -1 };

/** Everything around the program: the cluster, its operator, and the shop that sends the orders. */
export class World {
  readonly plan: Plan;
  readonly simulation: Simulation;
  readonly cluster: RunningCluster;
  readonly admin: PulsarAdmin;
  readonly observed: Observations = new Observations();
  /** Adds a line to the story of the day. */
  readonly note: (line: string) => void;
  readonly isTraced: boolean;
  /** Makes the program send invoices. `undefined` until the program has started. */
  sendInvoices: ((count: number) => void) | undefined;
  /** The event that is happening. */
  event: EventName | undefined;
  readonly #client: today.PulsarClient;
  #shop!: today.Producer<unknown>;
  #orders = 0;

  constructor(plan: Plan, simulated: SimulatedCluster, onLine: ((line: string) => void) | undefined) {
    const { simulation, cluster } = simulated;
    this.plan = plan;
    this.simulation = simulation;
    this.cluster = cluster;
    this.admin = new PulsarAdmin({ serviceUrl: cluster.adminUrl, runtime: simulation.runtimeFor("operator") });
    this.note = (line) => onLine?.(`${(simulation.elapsedMs / 1000).toFixed(3).padStart(9)} ${line}`);
    this.isTraced = onLine !== undefined;
    this.#client = simulated.client("shop");
  }

  /** Creates the topics, and stores the history. */
  async open(): Promise<void> {
    const { namespaces, topics } = this.admin;
    const { day, program } = this.plan;
    for (const namespace of [SHOP, BILLING, SUPPORT]) {
      await namespaces.create(namespace);
      if (namespace !== SHOP || day.retention === "endless")
        await namespaces.setPolicy(namespace, "retention", ENDLESS);
    }
    for (const topic of [ORDERS, INVOICES]) {
      await (day.partitions > 0 ? topics.createPartitioned(topic, day.partitions) : topics.create(topic));
    }
    await topics.create(DEAD_LETTERS);
    await this.admin.subscriptions.create(INVOICES, "archive");
    // The shop waits out every event, so that both versions face the same orders.
    this.#shop = await this.#client.createProducer({ topic: topicOf(today, ORDERS, program), sendTimeoutMs: 0 });
    if (!hasWay(this.plan, "sick", "switched")) return this.sendOrders(day.history);
    await this.admin.subscriptions.create(ORDERS, SUBSCRIPTION, "earliest");
    // The batches are small, because a broker gives a whole batch to one worker.
    for (let left = day.history; left > 0; left -= 20) await this.sendOrders(20);
  }

  async sendOrders(count: number): Promise<void> {
    const { event } = this;
    const isOld = this.sendInvoices === undefined;
    const sending = Array.from({ length: count }, async () => {
      const id = this.#orders++;
      const order = { id, key: `customer-${id % this.plan.day.keys}` };
      const message = { value: valueToSend(order, this.plan.program), key: order.key };
      const { partition, ledgerId, entryId } = await this.#shop.send(message);
      const atMs = this.simulation.elapsedMs;
      this.observed.stored.push({ ...order, partition: Math.max(0, partition), ledgerId, entryId, atMs, isOld, event });
    });
    await Promise.all(sending);
  }

  /** Starts to send a few orders and invoices. */
  trade(): void {
    void this.sendOrders(3);
    this.sendInvoices?.(2);
  }

  sleep(ms: number): Promise<void> {
    return sleep(this.simulation.clock, ms);
  }

  /** Ends the program's connections, and refuses new ones until `meanwhile` has ended. */
  async cutLink(meanwhile: () => Promise<unknown>): Promise<void> {
    const { network } = this.simulation;
    const nodes = Array.from({ length: this.plan.day.brokers }, (_, i) => this.cluster.faults.broker(i).node);
    for (const node of nodes) network.refuse(node, true);
    network.cut(APPLICATION);
    await this.whileUnreachable(meanwhile);
    for (const node of nodes) network.refuse(node, false);
  }

  async whileUnreachable(work: () => Promise<unknown>): Promise<void> {
    const fromMs = this.simulation.elapsedMs;
    await work();
    this.observed.unreachableMs += this.simulation.elapsedMs - fromMs;
  }

  /** Returns the stored values of a topic, which no validator has read. */
  async valuesIn(topic: string): Promise<Order[]> {
    const values: Order[] = [];
    await using reader = await this.#client.createReader({ topic, startMessageId: today.MessageId.earliest });
    while (await reader.hasMessageAvailable()) values.push(orderIn((await reader.readNext()).data));
    return values;
  }
}
