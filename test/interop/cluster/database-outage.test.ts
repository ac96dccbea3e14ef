// Runs two processes of `examples/service` on a real broker, and stops their PostgreSQL while orders keep arriving.
import { PulsarClient } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { expect, it, onTestFinished } from "vitest";
import { startRealBroker } from "../../support/real-broker.ts";
import { sleep } from "../client/kit.ts";
import { startPostgres } from "../postgres.ts";
import { ALWAYS, ServiceDatabase } from "./service-database.ts";
import { createServiceTopics, ServiceFleet } from "./service-fleet.ts";
import { findDisorder } from "./write-order.ts";

const PROCESSES = 2;
const CUSTOMERS = Array.from({ length: 50 }, (_, i) => `customer-${i}`);
/** Each customer places an order in each round, which takes at least a second. */
const ROUNDS = { before: 10, during: 180, after: 40 };
/** Orders that the database rejects: just before the outage, in it, and after it. */
const POISON = ["customer-1.8", "customer-2.12", "customer-3.100", "customer-4.195"];
/** For each process, during the outage. */
const LOG_ENTRIES_MAX = 20;
const PATIENCE = { timeout: 180_000, interval: 500 };

it("the example service waits out three minutes without its database", async () => {
  const broker = await startRealBroker([], { hasDefaults: true });
  onTestFinished(() => broker.stop());
  const admin = new PulsarAdmin({ serviceUrl: broker.adminUrl });
  await createServiceTopics(admin, 2);
  await using postgres = await startPostgres();
  const database = await ServiceDatabase.create(postgres);
  await database.reject(POISON, ALWAYS);
  using fleet = new ServiceFleet({ PULSAR_URL: broker.serviceUrl, DATABASE_URL: postgres.url });
  for (let i = 0; i < PROCESSES; i++) await fleet.start();
  await using client = new PulsarClient({ serviceUrl: broker.serviceUrl });
  const letters = await client.subscribe({ topic: "orders-billing-DLQ", subscription: "inspection" });
  const dead: string[] = [];
  const inspecting = letters.run((letter) => void dead.push(JSON.parse(letter.text()).id));
  let round = 0;
  const order = async (rounds: number): Promise<void> => {
    for (let i = 0; i < rounds; i++) {
      const amount = ++round;
      await Promise.all([
        sleep(1000),
        ...CUSTOMERS.map((customer) => fleet.place({ id: `${customer}.${amount}`, customer, amount })),
      ]);
    }
  };

  await order(ROUNDS.before);
  const earlierLogs = fleet.logs;
  const stoppedMs = Date.now();
  await Promise.all([order(1), postgres.stop()]);
  await order(ROUNDS.during / 2);
  const halfway = await fleet.health();
  await order(ROUNDS.during / 2);
  for (const [i, { stalls }] of (await fleet.health()).entries()) {
    const since = halfway[i]?.stalls?.[0]?.since;
    const reason = expect.stringContaining("ECONNREFUSED");
    expect.soft(stalls).toMatchObject([{ kind: "outage", subscription: "billing", reason, since }]);
    expect.soft(since).toBeGreaterThan(stoppedMs - 2000);
  }
  for (const log of fleet.logs.map((whole, i) => whole.slice(earlierLogs[i]?.length))) {
    expect.soft(log).toMatch(/pauses.*ECONNREFUSED/);
    expect.soft(log).not.toMatch(/resumes|skip/);
    // Stacks are indented.
    expect.soft(log.match(/^\S/gm)?.length).toBeLessThanOrEqual(LOG_ENTRIES_MAX);
  }
  await postgres.start();
  await order(ROUNDS.after);

  const backlog = async () => (await admin.topics.partitionedStats("orders")).subscriptions.billing?.msgBacklog;
  await expect.poll(backlog, PATIENCE).toBe(0);
  const unread = async () => (await admin.topics.stats("orders-billing-DLQ")).subscriptions.inspection?.msgBacklog;
  await expect.poll(unread, PATIENCE).toBe(0);
  await letters.close();
  await inspecting;
  expect.soft((await fleet.health()).flatMap(({ stalls }) => stalls ?? [])).toEqual([]);
  const { logs } = fleet;
  console.log(`${round * CUSTOMERS.length} orders, ${dead.length} dead letters\n${logs.join("\n\n")}`);
  for (let i = 0; i < PROCESSES; i++) await fleet.stop("SIGTERM");

  expect.soft(dead.sort()).toEqual(POISON);
  const writes = await database.writes();
  const disorders = CUSTOMERS.flatMap((customer) => {
    const good = Array.from({ length: round }, (_, i) => `${customer}.${i + 1}`).filter((id) => !POISON.includes(id));
    return findDisorder(good, writes.get(customer) ?? [], new Set()) ?? [];
  });
  expect.soft(disorders).toEqual([]);
  for (const log of logs) {
    expect.soft(log).toContain("the outage has ended");
    expect.soft(log).not.toContain(new URL(postgres.url).password);
    expect.soft(log).not.toContain('"amount"');
  }
  expect(logs.join("\n").match(/orders-billing-DLQ.*the charge is not allowed/g)).toHaveLength(POISON.length);
});
