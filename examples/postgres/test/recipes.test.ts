// `npm test` runs this file under pg_virtualenv, which starts an empty PostgreSQL and names it in PGHOST and PGPORT.
import assert from "node:assert/strict";
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { readFile } from "node:fs/promises";
import { after, before, type TestContext, test } from "node:test";
import { setTimeout } from "node:timers/promises";
import { promisify } from "node:util";
import { startTestCluster } from "@pulsewire/server/testing";
import { Client } from "pg";
import { addToOutbox } from "../src/outbox.ts";
import { orders } from "../src/topics.ts";

const ORDERS = Array.from({ length: 300 }, (_, i) => ({ customer: `c-${i % 7}`, amount: i + 1 }));
const LIMIT = { timeout: 120_000 };

const db = new Client();
before(async () => {
  await db.connect();
  await db.query(await readFile("schema.sql", "utf8"));
});
after(() => db.end());

async function prepare(context: TestContext) {
  const t = await startTestCluster();
  context.after(() => t.close());
  const env = { ...process.env, PULSAR_URL: t.serviceUrl, PULSAR_ADMIN_URL: t.adminUrl };

  /** Starts a program, and returns a function that kills it. */
  function start(program: string, ...flags: string[]) {
    const child = spawn(process.execPath, ["--import", "tsx", `src/${program}.ts`, ...flags], {
      env,
      stdio: "inherit",
    });
    context.after(() => child.kill("SIGKILL"));
    return () => Promise.all([once(child, "exit"), child.kill("SIGKILL")]);
  }

  /** Runs a program until it exits. */
  const run = (program: string, ...flags: string[]) =>
    promisify(execFile)(process.execPath, ["--import", "tsx", `src/${program}.ts`, ...flags], {
      env,
      signal: context.signal,
    });

  async function until(condition: string) {
    while (!(await db.query(`SELECT ${condition} AS met`)).rows[0].met)
      await setTimeout(20, undefined, { signal: context.signal });
  }
  await run("setup");
  return { t, start, run, until };
}

test(
  "a standby sends each event once after the relay is killed between its sends and its deletion",
  LIMIT,
  async (context) => {
    const { t, start, until } = await prepare(context);
    for (const order of ORDERS.slice(0, 50)) await addToOutbox(db, order);
    await db.query("BEGIN");
    await addToOutbox(db, { customer: "rolled back", amount: 0 });
    await db.query("ROLLBACK");

    // The lock stops the relay at its deletion.
    await db.query("BEGIN; LOCK outbox IN SHARE MODE");
    const kill = start("relay");
    await until("EXISTS (SELECT FROM pg_locks WHERE NOT granted)");
    assert.equal((await t.messages(orders)).length, 50);
    const blocked = (await db.query("SELECT pid FROM pg_locks WHERE NOT granted")).rows[0].pid;
    const asked = t.cluster.faults.commands.hold("PRODUCER");
    start("relay");
    await asked.arrived();
    asked.release();
    await kill();
    await db.query("SELECT pg_terminate_backend($1, 10000)", [blocked]);
    await db.query("COMMIT");

    for (const order of ORDERS.slice(50)) await addToOutbox(db, order);
    await until("NOT EXISTS (SELECT FROM outbox)");
    const byCustomer = (list: typeof ORDERS) => list.toSorted((a, b) => a.customer.localeCompare(b.customer));
    assert.deepEqual(byCustomer((await t.messages(orders)).map(({ value }) => value)), byCustomer(ORDERS));
  },
);

test("a projection counts each event once after it is killed within a transaction", LIMIT, async (context) => {
  const { t, start, until } = await prepare(context);
  const relay = await t.client.createProducer({ topic: orders, producerName: "outbox" });
  const send = (list: typeof ORDERS) => Promise.all(list.map((order) => relay.send(order)));
  const sumOf = (list: typeof ORDERS) => list.reduce((sum, { amount }) => sum + amount, 0);
  const kill = start("projection");
  await t.client.send(orders, { customer: "c-0", amount: 1 }); // A copy from another producer.
  await send(ORDERS.slice(0, 100));
  await until(`(SELECT sum(amount) FROM totals) = ${sumOf(ORDERS.slice(0, 100))}`);

  // The lock stops the projection between a total and its position. The second process waits for the first.
  await db.query("BEGIN; LOCK totals_position IN SHARE MODE");
  await send(ORDERS.slice(100));
  start("projection");
  await until("(SELECT count(*) FROM pg_locks WHERE NOT granted) = 2");
  await kill();
  await db.query("COMMIT");

  await until(`(SELECT sum(amount) FROM totals) >= ${sumOf(ORDERS)}`);
  const { rows } = await db.query("SELECT customer, amount::int FROM totals ORDER BY customer");
  const expected = ORDERS.slice(0, 7).map(({ customer }) => ({
    customer,
    amount: sumOf(ORDERS.filter((order) => order.customer === customer)),
  }));
  assert.deepEqual(rows, expected);
});

test("the relay keeps an event whose id was sent before a restore", LIMIT, async (context) => {
  const { t, run } = await prepare(context);
  const earlier = await t.client.createProducer({ topic: orders, producerName: "outbox" });
  await earlier.send({ customer: "before", amount: 1 }, { sequenceId: 5000 });
  await earlier.close();
  await addToOutbox(db, { customer: "after", amount: 2 });

  await assert.rejects(run("relay"), /outbox_counter to 5000/);
  assert.equal((await db.query("SELECT FROM outbox")).rowCount, 1);
});

test(
  "a projection stops if events were deleted while it was away, until the gap is accepted",
  LIMIT,
  async (context) => {
    const { t, start, run, until } = await prepare(context);
    const relay = await t.client.createProducer({ topic: orders, producerName: "outbox" });
    const send = (amount: number) => relay.send({ customer: "c-0", amount });
    await db.query("DELETE FROM totals; UPDATE totals_position SET position = ''");
    const kill = start("projection");
    await send(1);
    await until("EXISTS (SELECT FROM totals)");
    await kill();

    await send(10);
    await t.admin.topics.unload(orders.name);
    await t.admin.topics.truncate(orders.name);
    await send(100);
    await assert.rejects(run("projection"), { code: 1, stderr: /false alarm/ });
    assert.deepEqual((await db.query("SELECT amount::int FROM totals")).rows, [{ amount: 1 }]);

    start("projection", "--accept-gaps");
    await until("(SELECT sum(amount) FROM totals) = 101");
  },
);

test("a projection continues after its topic was unloaded while it was away", LIMIT, async (context) => {
  const { t, start, until } = await prepare(context);
  const relay = await t.client.createProducer({ topic: orders, producerName: "outbox" });
  await db.query("DELETE FROM totals; UPDATE totals_position SET position = ''");
  const kill = start("projection");
  await relay.send({ customer: "c-0", amount: 1 });
  await until("EXISTS (SELECT FROM totals)");
  await kill();

  await t.admin.topics.unload(orders.name);
  for (let i = 0; i < 7; i++) await relay.send({ customer: `c-${i}`, amount: 10 });
  start("projection");
  await until("(SELECT sum(amount) FROM totals) = 71");
});

test("the outbox rejects an event whose JSON is invalid", async () => {
  class Purchase {
    customer = "c-0";
    get amount() {
      return 1;
    }
  }
  await assert.rejects(addToOutbox(db, new Purchase()), /amount/);
});

test("a projection accepts no gap to another cluster, where its events would count again", LIMIT, async (context) => {
  const [first, second] = [await prepare(context), await prepare(context)];
  for (const { t } of [first, second]) {
    const relay = await t.client.createProducer({ topic: orders, producerName: "outbox" });
    await relay.send({ customer: "c-0", amount: 1 });
  }
  await db.query("DELETE FROM totals; UPDATE totals_position SET position = ''");
  const kill = first.start("projection");
  await first.until("EXISTS (SELECT FROM totals)");
  await kill();

  await assert.rejects(second.run("projection", "--accept-gaps"), { code: 1 });
  assert.deepEqual((await db.query("SELECT amount::int FROM totals")).rows, [{ amount: 1 }]);
});

test("the setup gives an existing topic its policies", LIMIT, async (context) => {
  const { t, run } = await prepare(context);
  await t.admin.topics.setPolicy(orders.name, "deduplicationEnabled", false);
  await run("setup");
  assert.equal(await t.admin.topics.getPolicy(orders.name, "deduplicationEnabled"), true);
});

test("both recipes stop if their row is missing", LIMIT, async (context) => {
  const { run } = await prepare(context);
  await db.query("TRUNCATE outbox_counter, totals_position");
  context.after(() => db.query("INSERT INTO outbox_counter VALUES (0); INSERT INTO totals_position VALUES ('')"));
  await assert.rejects(addToOutbox(db, { customer: "c-0", amount: 1 }), /outbox_counter needs exactly one row/);
  await assert.rejects(run("projection"), /totals_position needs exactly one row/);
});
