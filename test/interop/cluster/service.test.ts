// Runs three processes of `examples/service` on a real cluster. The orders arrive in waves, with one fault in each wave.
import { PulsarClient } from "@pulsewire/client";
import type { PulsarAdmin } from "@pulsewire/client/admin";
import { expect, it } from "vitest";
import { limitsOf } from "../client/broker-limits.ts";
import { sleep } from "../client/kit.ts";
import { type Postgres, startPostgres } from "../postgres.ts";
import { SERVICE_URL, startRealCluster } from "./real-cluster.ts";
import { ALWAYS, ServiceDatabase } from "./service-database.ts";
import { createServiceTopics, type Order, ServiceFleet } from "./service-fleet.ts";
import { findDisorder } from "./write-order.ts";

const PROCESSES = 3;
const CUSTOMERS = Array.from({ length: 500 }, (_, i) => `customer-${i}`);
/** The price and the number of attempts in the example. */
const PRICE = 2;
const ATTEMPTS = 6;
const PATIENCE_MS = 120_000;

/** Places orders, and remembers them for the checks. */
class Shop {
  readonly placed = new Map<string, Order[]>();
  /** The ids of the orders in the dead-letter topic. */
  readonly dead = new Set<string>();
  /** The ids of the orders that the database always rejects. */
  readonly failing = new Set<string>();
  readonly #fleet: ServiceFleet;
  readonly #database: ServiceDatabase;

  constructor(fleet: ServiceFleet, database: ServiceDatabase) {
    this.#fleet = fleet;
    this.#database = database;
  }

  /** Places orders for each customer, and causes a fault meanwhile. Resolves with their ids when they are processed. */
  async wave(name: string, ordersEach: number, fault: () => Promise<unknown>): Promise<string[]> {
    const startMs = Date.now();
    const orders = CUSTOMERS.map((customer) => this.#next(customer, ordersEach));
    const ids = orders.flat().map(({ id }) => id);
    await this.#database.reject(
      ids.filter((_, i) => i % 101 === 0),
      1,
    );
    const open = async (): Promise<number> => {
      const totals = await this.#database.totalsOf(ids);
      return ids.filter((id) => !totals.has(id) && !this.dead.has(id)).length;
    };
    const patience = { timeout: PATIENCE_MS, interval: 100, message: `unprocessed orders of ${name}` };
    await Promise.all([
      ...orders.map((own) => this.#place(own)),
      expect
        .poll(open, patience)
        .toBeLessThanOrEqual(0.8 * ids.length)
        .then(fault),
    ]);
    await expect.poll(open, patience).toBe(0);
    console.log(`${name}: ${ids.length} orders in ${Date.now() - startMs} ms`);
    return ids;
  }

  /** Places an order that always fails, between two good ones of a new customer. */
  async placeFailing(): Promise<void> {
    const orders = this.#next(`failing-${this.failing.size}`, 3);
    const { id } = orders[1] as Order;
    this.failing.add(id);
    await this.#database.reject([id], ALWAYS);
    return this.#place(orders);
  }

  #next(customer: string, count: number): Order[] {
    const before = this.placed.get(customer) ?? [];
    const amounts = Array.from({ length: count }, (_, i) => before.length + i + 1);
    const orders = amounts.map((amount) => ({ id: `${customer}.${amount}`, customer, amount }));
    this.placed.set(customer, [...before, ...orders]);
    return orders;
  }

  async #place(orders: readonly Order[]): Promise<void> {
    for (const order of orders) await this.#fleet.place(order);
  }
}

/** Places 100 orders for each customer. Resolves with the ids of those whose handlers a fault may have interrupted. */
async function disturb(shop: Shop, fleet: ServiceFleet, postgres: Postgres, admin: PulsarAdmin): Promise<Set<string>> {
  const interrupted: string[] = [];
  const restart = (signal: "SIGTERM" | "SIGKILL") => () => fleet.stop(signal).then(() => fleet.start());
  const unloadTopic = (): Promise<void> => admin.topics.unload("orders");
  const unloadNamespace = (): Promise<void> => admin.namespaces.unload("public/default");
  for (let round = 1; round <= 10; round++) {
    await shop.placeFailing();
    for (let i = 1; i <= PROCESSES; i++) await shop.wave(`restart ${round}.${i}`, 2, restart("SIGTERM"));
    if (round === 2 || round === 6) interrupted.push(...(await shop.wave("topic unload", 5, unloadTopic)));
    if (round === 4 || round === 8) interrupted.push(...(await shop.wave("namespace unload", 5, unloadNamespace)));
    if (round === 5) interrupted.push(...(await shop.wave("kill -9", 5, restart("SIGKILL"))));
  }
  // Keys move to a new process while their orders wait for a retry. No running handler can write meanwhile.
  await fleet.stop("SIGTERM");
  await shop.wave("database outage", 15, async () => {
    await postgres.stop();
    await Promise.all([fleet.start(), sleep(8000)]);
    await unloadTopic();
    await sleep(2000);
    await postgres.start();
  });
  return new Set(interrupted);
}

it.each(["4.2.4", "4.0.8"] as const)(
  "the example service survives restarts, unloads and outages on %s",
  async (version) => {
    // Each version has its own default for batch indexes.
    const admin = await startRealCluster(
      [`acknowledgmentAtBatchIndexLevelEnabled=${limitsOf(version, false).keepsBatchIndexes}`],
      version,
    );
    expect(await admin.brokers.version()).toBe(version);
    await createServiceTopics(admin, 4);
    await using client = new PulsarClient({ serviceUrl: SERVICE_URL });
    await using postgres = await startPostgres();
    const database = await ServiceDatabase.create(postgres);
    using fleet = new ServiceFleet({ PULSAR_URL: SERVICE_URL, DATABASE_URL: postgres.url });
    for (let i = 0; i < PROCESSES; i++) await fleet.start();
    const shop = new Shop(fleet, database);
    const letters = await client.subscribe({ topic: "orders-billing-DLQ", subscription: "inspection" });
    const inspecting = letters.run((letter) => void shop.dead.add(JSON.parse(letter.text()).id));

    const interrupted = await disturb(shop, fleet, postgres, admin);

    const patience = { timeout: PATIENCE_MS, interval: 500 };
    const backlog = async () => (await admin.topics.partitionedStats("orders")).subscriptions.billing?.msgBacklog;
    await expect.poll(backlog, patience).toBe(0);
    for (let i = 0; i < PROCESSES; i++) await fleet.stop("SIGTERM");
    await admin.topics.unload("orders");
    expect.soft(await backlog(), "the backlog after an unload").toBe(0);
    const unread = async () => (await admin.topics.stats("orders-billing-DLQ")).subscriptions.inspection?.msgBacklog;
    await expect.poll(unread, patience).toBe(0);
    await letters.close();
    await inspecting;

    const totals = await database.totalsOf([...shop.placed.values()].flat().map(({ id }) => id));
    const writes = await database.writes();
    console.log(
      `${totals.size} charges in ${[...writes.values()].flat().length} writes, ${shop.dead.size} dead letters`,
    );
    const problems = [...shop.placed].flatMap(([customer, orders]) => {
      const good = orders.filter(({ id }) => !shop.failing.has(id));
      const ids = good.map(({ id }) => id);
      const wrong = good.find(({ id, amount }) => totals.get(id) !== amount * PRICE);
      return (
        findDisorder(ids, writes.get(customer) ?? [], interrupted) ?? (wrong ? `${wrong.id} has a wrong total` : [])
      );
    });
    expect.soft(problems.slice(0, 20), `${problems.length} customers with a wrong state`).toEqual([]);
    expect.soft([...shop.dead].sort(), "dead letters").toEqual([...shop.failing].sort());
    for (const id of shop.failing)
      expect.soft(await database.attemptsOf(id), `attempts of ${id}`).toBeGreaterThanOrEqual(ATTEMPTS);
    expect(totals.size).toBeGreaterThanOrEqual(50_000);
  },
);
