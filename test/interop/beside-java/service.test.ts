import { PulsarClient } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { expect, it, onTestFinished } from "vitest";
import { startRealBroker } from "../../support/real-broker.ts";
import { until } from "../client/kit.ts";
import { ServiceDatabase } from "../cluster/service-database.ts";
import { createServiceTopics, type Order, ServiceFleet } from "../cluster/service-fleet.ts";
import { findDisorder } from "../cluster/write-order.ts";
import { startPostgres } from "../postgres.ts";

const UNLOADS = 20;
const PATIENCE = { timeout: 60_000, interval: 100 };

it("the example service and a table view keep every order and key through 20 unloads", async () => {
  const broker = await startRealBroker([], { hasDefaults: true });
  onTestFinished(() => broker.stop());
  const admin = new PulsarAdmin({ serviceUrl: broker.adminUrl });
  await createServiceTopics(admin, 0);
  await using postgres = await startPostgres();
  const database = await ServiceDatabase.create(postgres);
  using fleet = new ServiceFleet({ PULSAR_URL: broker.serviceUrl, DATABASE_URL: postgres.url });
  await fleet.start();
  await using client = new PulsarClient({ serviceUrl: broker.serviceUrl });
  const view = await client.createTableView({ topic: "orders" });
  const latestIds = (): Record<string, string> =>
    Object.fromEntries(Array.from(view.entries(), ([key, data]) => [key, JSON.parse(`${Buffer.from(data)}`).id]));
  const placed = new Map<string, string[]>();
  const place = async (customer: string, amount: number): Promise<void> => {
    const order: Order = { id: `${customer}.${amount}`, customer, amount };
    placed.set(customer, [...(placed.get(customer) ?? []), order.id]);
    await fleet.place(order);
  };
  const newestIds = () => Object.fromEntries(Array.from(placed, ([customer, ids]) => [customer, ids.at(-1)]));

  for (let round = 1; round <= UNLOADS + 1; round++) {
    // Only the table view remembers a customer who orders once, because the topic has no retention.
    await Promise.all([`once-${round}`, "a", "b", "c"].map((customer) => place(customer, round)));
    await expect.poll(latestIds, PATIENCE).toEqual(newestIds());
    if (round > UNLOADS) break;
    await admin.topics.unload("orders");
    // Without retention, Pulsar can delete what the service finishes before the view is back.
    const attached = async () => Object.values((await admin.topics.stats("orders")).subscriptions);
    await until("the return of both", 60_000, async () => (await attached()).filter((s) => s.consumers[0]).length > 1);
    await admin.topics.trim("orders");
  }

  const ids = [...placed.values()].flat();
  await expect.poll(async () => (await database.totalsOf(ids)).size, PATIENCE).toBe(ids.length);
  await fleet.stop("SIGTERM");
  const writes = await database.writes();
  // An unload can interrupt the handler of any order.
  const problems = [...placed].flatMap(([name, own]) => findDisorder(own, writes.get(name) ?? [], new Set(ids)) ?? []);
  expect(problems).toEqual([]);
  expect(latestIds()).toEqual(newestIds());
});
