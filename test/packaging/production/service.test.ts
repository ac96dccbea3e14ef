// Takes two processes of `examples/service` through three kinds of trouble, on real Pulsar and PostgreSQL.
import { PulsarClient } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { expect, it, onTestFinished } from "vitest";
import { sleep } from "../../interop/client/kit.ts";
import { ServiceDatabase } from "../../interop/cluster/service-database.ts";
import { createServiceTopics, ServiceFleet } from "../../interop/cluster/service-fleet.ts";
import { findDisorder } from "../../interop/cluster/write-order.ts";
import { startPostgres } from "../../interop/postgres.ts";
import { startRealBroker } from "../../support/real-broker.ts";

const PROCESSES = 2;
const CUSTOMERS = Array.from({ length: 20 }, (_, i) => `customer-${i}`);
/** A round takes at least a second, and the attempts of an order last 31 s. */
const TROUBLE_ROUNDS = 50;
/** Their totals overflow the column. */
const BAD_ORDERS = Array.from({ length: 500 }, (_, i) => ({ id: `bad-${i}`, customer: `import-${i}`, amount: 1e11 }));
const PATIENCE = { timeout: 90_000, interval: 100 };
/** The client promises to resume within this time. It is also shorter than the attempts of a bad order. */
const PROMPTLY = { timeout: 30_000, interval: 100 };

it("the example service outlasts a stopped database, a read-only one and 500 bad orders", async () => {
  const broker = await startRealBroker([], { hasDefaults: true });
  onTestFinished(() => broker.stop());
  const admin = new PulsarAdmin({ serviceUrl: broker.adminUrl });
  await createServiceTopics(admin, 2);
  await using postgres = await startPostgres();
  const database = await ServiceDatabase.create(postgres);
  using fleet = new ServiceFleet({ PULSAR_URL: broker.serviceUrl, DATABASE_URL: postgres.url });
  for (let i = 0; i < PROCESSES; i++) await fleet.start();
  await using client = new PulsarClient({ serviceUrl: broker.serviceUrl });
  const letters: string[] = [];
  const invoices = new Set<string>();
  await client.subscribe({
    topic: "orders-billing-DLQ",
    subscription: "inspection",
    messageListener: (letter) =>
      void letters.push(`${JSON.parse(letter.text()).id} ${letter.properties.DEAD_LETTER_ATTEMPTS}`),
  });
  await client.subscribe({
    topic: "invoices",
    subscription: "inspection",
    messageListener: (invoice) => void invoices.add(JSON.parse(invoice.text()).orderId),
  });

  let rounds = 0;
  const placeRound = async (): Promise<void> => {
    const amount = ++rounds;
    await Promise.all(CUSTOMERS.map((customer) => fleet.place({ id: `${customer}.${amount}`, customer, amount })));
    expect(await fleet.isReady()).toBe(true);
  };
  const allBilled = (limit = PATIENCE) => expect.poll(() => invoices.size, limit).toBe(rounds * CUSTOMERS.length);
  const outages = async () =>
    (await fleet.health()).flatMap(({ stalls = [] }) => stalls.filter(({ kind }) => kind === "outage"));
  await placeRound();
  await allBilled();

  for (const [reason, begin, end] of [
    ["ECONNREFUSED", () => postgres.stop(), () => postgres.start()],
    // The handlers only insert, so this is the error of the probe.
    ["cannot execute UPDATE in a read-only", () => database.setReadOnly(true), () => database.setReadOnly(false)],
  ] as const) {
    const earlier = fleet.logs;
    await begin();
    for (let i = 0; i < TROUBLE_ROUNDS; i++) await Promise.all([placeRound(), sleep(1000)]);
    expect.soft(await outages()).toMatchObject(Array(PROCESSES).fill({ reason: expect.stringContaining(reason) }));
    await end();
    const endMs = Date.now();
    await expect.poll(outages, PROMPTLY).toEqual([]);
    const resumedMs = Date.now() - endMs;
    await allBilled();
    console.log(`${reason}: resumed after ${resumedMs} ms, and caught up after ${Date.now() - endMs} ms`);
    expect.soft(letters).toEqual([]);
    for (const log of fleet.logs.map((whole, i) => whole.slice(earlier[i]?.length))) {
      expect.soft(log).toMatch(new RegExp(`pauses.*${reason}[^]*the outage has ended`));
    }
  }

  await Promise.all(BAD_ORDERS.map((order) => fleet.place(order)));
  let slowestMs = 0;
  for (let i = 0; i < TROUBLE_ROUNDS; i++) {
    const startMs = Date.now();
    await placeRound();
    await allBilled(PROMPTLY);
    slowestMs = Math.max(slowestMs, Date.now() - startMs);
    expect(await outages()).toEqual([]);
    await sleep(1000);
  }
  const backlog = async () => (await admin.topics.partitionedStats("orders")).subscriptions.billing?.msgBacklog;
  await expect.poll(backlog, PATIENCE).toBe(0);
  const { msgInCounter } = await admin.topics.stats("orders-billing-DLQ");
  await expect.poll(() => letters.length, PATIENCE).toBe(msgInCounter);
  console.log(
    `${invoices.size} good orders, ${letters.length} letters; beside them, an order took up to ${slowestMs} ms`,
  );
  console.log(fleet.logs.join("\n\n"));
  for (let i = 0; i < PROCESSES; i++) await fleet.stop("SIGTERM");

  expect.soft(letters.sort()).toEqual(BAD_ORDERS.map(({ id }) => `${id} 6`).sort());
  const writes = await database.writes();
  for (const customer of CUSTOMERS) {
    const placed = Array.from({ length: rounds }, (_, i) => `${customer}.${i + 1}`);
    expect.soft(findDisorder(placed, writes.get(customer) ?? [], new Set())).toBeUndefined();
  }
}, 900_000);
