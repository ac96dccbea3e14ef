// Takes `examples/service` and both recipes of `examples/postgres` through what a platform does to them: it renews the
// certificates and tokens, restarts the broker, and fails over to a standby that lacks the last commits.
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { MessageId, PulsarClient, tokenFileAuthentication } from "@pulsewire/client";
import { Client } from "pg";
import { expect, it, onTestFailed } from "vitest";
import { addToOutbox } from "../../../examples/postgres/src/outbox.ts";
import { sleep } from "../../interop/client/kit.ts";
import { ServiceFleet } from "../../interop/cluster/service-fleet.ts";
import { startPooler, startPostgres, startStandby, variablesOf } from "../../interop/postgres.ts";
import { root } from "../../support/bundle.ts";
import { applyAs } from "./apply-as.ts";
import { DAY_MS, startLockedCluster } from "./locked-cluster.ts";
import { RECIPES, SupervisedRecipe } from "./supervised-recipe.ts";

const CUSTOMERS = Array.from({ length: 10 }, (_, i) => `customer-${i}`);
/** The life of the first certificates and tokens. The programs must start within this time. */
const LIFE_MS = 60_000;
const PATIENCE = { timeout: 120_000, interval: 100 };

/** Keeps no connection, because the test stops the servers. */
async function withDatabase<T>(url: string, use: (db: Client) => Promise<T>): Promise<T> {
  const db = new Client(url);
  await db.connect();
  return use(db).finally(() => db.end());
}
const query = (url: string, sql: string) => withDatabase(url, async (db) => (await db.query(sql)).rows);
const count = async (url: string, rows: string) => Number((await query(url, `SELECT count(*) FROM ${rows}`))[0].count);
const shopOf = ({ url }: { url: string }) => url.replace(/postgres$/, "shop");

it("the examples lose nothing and count nothing twice through a renewal, a restart and a failover", async () => {
  // The service commits on both servers. The shop, which has the recipes, does not wait for the standby.
  await using primary = await startPostgres();
  await query(primary.url, await readFile(join(root, "examples/service/schema.sql"), "utf8"));
  await query(primary.url, "CREATE DATABASE shop");
  await query(primary.url, "ALTER DATABASE shop SET synchronous_commit = local");
  await query(shopOf(primary), await readFile(join(RECIPES, "schema.sql"), "utf8"));
  await query(shopOf(primary), "CREATE TABLE purchases (amount int PRIMARY KEY)");
  await using standby = await startStandby(primary);
  await query(primary.url, "ALTER SYSTEM SET synchronous_standby_names = '*'");
  await query(primary.url, "SELECT pg_reload_conf()");
  await using pooler = await startPooler(primary);
  const shop = shopOf(pooler);

  await using cluster = await startLockedCluster();
  const { admin, serviceUrl, caFile } = cluster;
  const accessOf = async (role: string, lifeMs?: number) => ({
    PULSAR_URL: serviceUrl,
    PULSAR_CA_FILE: caFile,
    PULSAR_TOKEN_FILE: await cluster.issueToken(role, lifeMs),
  });
  const platform = await accessOf("platform");
  await admin.topics.createPartitioned("outbox-orders", 2);
  await applyAs(cluster, "platform", "examples/service/src/topics.ts", "examples/postgres/src/topics.ts");
  await admin.subscriptions.create("invoices", "accounting");
  await admin.topics.grant("orders", "billing", ["produce", "consume"]);
  await admin.topics.grant("invoices", "billing", ["produce"]);
  await admin.topics.grant("orders-billing-DLQ", "billing", ["produce", "consume"]);
  await admin.topics.grant("outbox-orders", "relay", ["produce"]);
  await admin.topics.grant("outbox-orders", "projection", ["consume"]);

  await cluster.renewCertificates(LIFE_MS);
  const firstAuthority = await readFile(caFile);
  using fleet = new ServiceFleet({ ...(await accessOf("billing", LIFE_MS)), DATABASE_URL: pooler.url });
  const relayEnv = { ...(await accessOf("relay", LIFE_MS)), ...variablesOf(shop) };
  const projectionEnv = { ...(await accessOf("projection", LIFE_MS)), ...variablesOf(shop) };
  const expiredMs = Date.now() + LIFE_MS;
  using relay = new SupervisedRecipe("relay", relayEnv);
  using secondRelay = new SupervisedRecipe("relay", relayEnv);
  using projection = new SupervisedRecipe("projection", projectionEnv);
  await Promise.all([fleet.start(), fleet.start()]);
  let serviceLogs = fleet.logs;
  onTestFailed(() => console.log([serviceLogs, relay.logs, secondRelay.logs, projection.logs].flat().join("\n---\n")));

  // Each purchase and each order has an amount of its own.
  const purchases: { customer: string; amount: number }[] = [];
  const orders: { id: string; customer: string; amount: number }[] = [];
  const purchase = () =>
    Promise.all(
      CUSTOMERS.map(async (customer) => {
        const event = { customer, amount: purchases.length + 1 };
        purchases.push(event);
        await withDatabase(shop, async (db) => {
          await db.query("BEGIN");
          await db.query("INSERT INTO purchases VALUES ($1)", [event.amount]);
          await addToOutbox(db, event);
          await db.query("COMMIT");
        });
        return event;
      }),
    );
  const order = () =>
    Promise.all(
      CUSTOMERS.map(async (customer) => {
        const placed = { id: `order-${orders.length + 1}`, customer, amount: orders.length + 1 };
        orders.push(placed);
        await fleet.place(placed);
        await fleet.place({ type: "paid", id: placed.id, customer, paidAt: new Date() });
      }),
    ).finally(() => (serviceLogs = fleet.logs));
  /** Keeps both applications busy until an event has happened. */
  async function workDuring(event: Promise<unknown>) {
    let isOver = false;
    const keep = async (work: () => Promise<unknown>) => {
      while (!isOver) await Promise.all([work(), sleep(500)]);
    };
    await Promise.all([event.finally(() => (isOver = true)), keep(purchase), keep(order)]);
  }
  async function expectTotals() {
    await expect.poll(() => count(shop, "outbox"), PATIENCE).toBe(0);
    const totals = CUSTOMERS.map((customer) => ({
      customer,
      amount: purchases.reduce((sum, one) => sum + (one.customer === customer ? one.amount : 0), 0),
    }));
    await expect
      .poll(() => query(shop, "SELECT customer, amount::int FROM totals ORDER BY 1"), PATIENCE)
      .toEqual(totals);
  }
  async function expectCharges() {
    const paid = "SELECT order_id AS id, customer, total::int FROM charges WHERE paid_at IS NOT NULL ORDER BY total";
    const charges = orders.map(({ id, customer, amount }) => ({ id, customer, total: 2 * amount }));
    await expect.poll(() => query(pooler.url, paid), PATIENCE).toEqual(charges);
  }
  await Promise.all([purchase(), order()]);
  await Promise.all([expectTotals(), expectCharges()]);

  // The renewal. All programs have connected with files that now expire.
  expect(Date.now()).toBeLessThan(expiredMs);
  await workDuring(cluster.renewCertificates(DAY_MS));
  for (const role of ["billing", "relay", "projection"]) await cluster.issueToken(role);
  await workDuring(sleep(expiredMs + 5000 - Date.now()));
  const authentication = tokenFileAuthentication(platform.PULSAR_TOKEN_FILE);
  await using outdated = new PulsarClient({
    serviceUrl,
    authentication,
    tls: { ca: firstAuthority },
    operationTimeoutMs: 3000,
  });
  await expect(outdated.createProducer({ topic: "invoices" })).rejects.toThrow(/expired/);
  expect([relay, secondRelay, projection].map(({ logs }) => logs.length)).toEqual([1, 1, 1]);

  // The restart makes the same processes connect again. Only a relay may exit, if a send times out.
  await workDuring(cluster.restart());
  await Promise.all([expectTotals(), expectCharges()]);
  expect(projection.logs).toHaveLength(1);

  // A rolling deployment runs a second projection, until one of the two has lost the race.
  {
    using second = new SupervisedRecipe("projection", projectionEnv);
    const logs = () => [...projection.logs, ...second.logs].join();
    await workDuring(Promise.resolve(expect.poll(logs, PATIENCE).toMatch(/Error: Another projection/)));
  }
  await Promise.all([expectTotals(), expectCharges()]);

  // The failover. The standby gets some events, but not that the relay has sent them. It gets nothing of the next ones.
  const repeated = await withDatabase(shop, async (db) => {
    await db.query("BEGIN; SELECT FROM relay_counter FOR UPDATE");
    const events = await purchase();
    await expect.poll(() => count(shopOf(standby), "purchases"), PATIENCE).toBe(purchases.length);
    await standby.stop();
    await db.query("COMMIT");
    return events;
  });
  const lost = [...(await purchase()), ...(await purchase())];
  await expectTotals();
  await order();
  await expect.poll(() => count(primary.url, "pg_stat_activity WHERE wait_event = 'SyncRep'"), PATIENCE).not.toBe(0);
  await primary.crash();
  await standby.start();
  await query(standby.url, "SELECT pg_promote()");
  expect(await count(shopOf(standby), "purchases")).toBe(purchases.length - lost.length);
  await pooler.switchTo(standby);
  await expect.poll(() => count(shop, "purchases"), PATIENCE).toBe(purchases.length - lost.length);
  for (let i = 0; i < 3; i++) await Promise.all([purchase(), order()]);
  await fleet.place({ type: "paid", id: "unknown", customer: "stranger", paidAt: new Date() });
  await Promise.all([expectTotals(), expectCharges()]);
  const backlog = async () => (await admin.topics.partitionedStats("orders")).subscriptions.billing?.msgBacklog;
  await expect.poll(backlog, PATIENCE).toBe(0);
  serviceLogs = fleet.logs;
  for (const _ of serviceLogs) await fleet.stop("SIGTERM");

  await using auditor = new PulsarClient({ serviceUrl, authentication, tls: { caFile } });
  async function valuesOf(topic: string) {
    await using reader = await auditor.createReader({ topic, startMessageId: MessageId.earliest });
    const values = [];
    while (await reader.hasMessageAvailable()) values.push(JSON.parse((await reader.readNext()).text()));
    return values;
  }
  const events = await valuesOf("outbox-orders");
  for (const customer of CUSTOMERS) {
    const sent = events.filter((event) => event.customer === customer);
    const own = purchases.filter((event) => event.customer === customer);
    const afterFailover = own.findLastIndex((event) => lost.includes(event)) + 1;
    expect(sent).toEqual(own.toSpliced(afterFailover, 0, ...repeated.filter((event) => own.includes(event))));
  }
  expect(await count(shop, "totals_events")).toBe(purchases.length);
  // The service can repeat an invoice, which is why each one names its order.
  const invoices = await valuesOf("invoices");
  expect(new Set(invoices.map(({ orderId, total }) => `${orderId} ${total}`))).toEqual(
    new Set(orders.map(({ id, amount }) => `${id} ${2 * amount}`)),
  );
  expect(await valuesOf("orders-billing-DLQ")).toMatchObject([{ id: "unknown" }]);
  console.log(
    `${purchases.length} purchases in ${events.length} events, ${orders.length} orders in ${invoices.length} invoices`,
  );
}, 900_000);
