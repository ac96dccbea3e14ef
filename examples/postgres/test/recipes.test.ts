// `npm test` runs this file under pg_virtualenv, which starts an empty PostgreSQL and names it in PGHOST and PGPORT.
import assert from "node:assert/strict";
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { readFile } from "node:fs/promises";
import { after, before, type TestContext, test } from "node:test";
import { setTimeout } from "node:timers/promises";
import { promisify } from "node:util";
import { defineTopic, MessageId } from "@pulsewire/client";
import { startTestCluster } from "@pulsewire/server/testing";
import { Client } from "pg";
import { addToOutbox } from "../src/outbox.ts";
import { type Order, orders } from "../src/topics.ts";

const ORDERS = Array.from({ length: 300 }, (_, i) => ({ customer: `c-${i % 7}`, amount: i + 1 }));
const LIMIT = { timeout: 120_000 };
const IS_EMPTY = "NOT EXISTS (SELECT FROM outbox)";
const waiting = (count: number) => `(SELECT count(*) FROM pg_locks WHERE NOT granted) = ${count}`;
const sumOf = (list: Order[]) => list.reduce((sum, { amount }) => sum + amount, 0);
const byCustomer = (list: Order[]) => list.toSorted((a, b) => a.customer.localeCompare(b.customer));

const db = new Client();
before(() => db.connect());
after(() => db.end());

async function add(list: Order[]) {
  for (const order of list) await addToOutbox(db, order);
}

/** Commits events while `db` holds a lock. */
async function addMeanwhile(list: Order[]) {
  const application = new Client();
  await application.connect();
  for (const order of list) await addToOutbox(application, order);
  await application.end();
}

/** Copies some tables, as a standby has them. Returns a function that loses all their later commits. */
async function replicate(...tables: string[]) {
  await db.query(tables.map((table) => `CREATE TABLE ${table}_copy AS TABLE ${table};`).join(""));
  const restore = (table: string) =>
    `DELETE FROM ${table}; INSERT INTO ${table} OVERRIDING SYSTEM VALUE TABLE ${table}_copy;`;
  return () => db.query(tables.map(restore).join(""));
}

async function prepare(context: TestContext, { partitions = 0, tables = "schema.sql" } = {}) {
  await db.query(`ROLLBACK; DROP SCHEMA public CASCADE; CREATE SCHEMA public; ${await readFile(tables, "utf8")}`);
  // Change capture uses such a publication, under which updates need a replica identity. The tables of 0.3.0 have none.
  await db.query("DROP PUBLICATION IF EXISTS everything");
  if (tables === "schema.sql") await db.query("CREATE PUBLICATION everything FOR ALL TABLES");
  const setup = { ...orders.setup, ...(partitions > 0 && { partitions }) };
  const t = await startTestCluster({ topics: [defineTopic(orders.name, { schema: orders.schema, setup })] });
  context.after(() => t.close());
  const env = { ...process.env, PULSAR_URL: t.serviceUrl };

  function start(program: string, ...flags: string[]) {
    const child = spawn(process.execPath, [`src/${program}.ts`, ...flags], {
      env,
      stdio: "inherit",
    });
    const exit = once(child, "exit");
    const kill = () => Promise.all([exit, child.kill("SIGKILL")]);
    context.after(kill);
    return { kill, freeze: () => child.kill("SIGSTOP"), wake: () => child.kill("SIGCONT") };
  }

  /** Starts a relay, and resolves when it asks for the topic. */
  async function startStandby() {
    const asked = t.cluster.faults.commands.hold("PRODUCER");
    const relay = start("relay");
    await asked.arrived();
    asked.release();
    return relay;
  }

  /** Lets a second relay take the topic from a frozen one, and send `list`. */
  async function fence(list: Order[]) {
    const stale = start("relay");
    await add(ORDERS.slice(0, 10));
    await until(IS_EMPTY);
    stale.freeze();
    const failOver = await replicate("outbox", "relay_counter");
    await t.cluster.faults.broker(0).disconnectClients();
    const active = start("relay");
    await add(list);
    await until(IS_EMPTY);
    return { stale, active, failOver };
  }

  /** Runs a program until it exits. */
  const run = (program: string, ...flags: string[]) =>
    promisify(execFile)(process.execPath, [`src/${program}.ts`, ...flags], {
      env,
      signal: context.signal,
    });

  async function until(condition: string) {
    while (!(await db.query(`SELECT ${condition} AS met`)).rows[0].met)
      await setTimeout(20, undefined, { signal: context.signal });
  }

  /** Asserts that the topic has exactly these events, in this order for each customer. */
  async function assertSent(list: Order[]) {
    assert.deepEqual(byCustomer((await t.messages(orders)).map(({ value }) => value)), byCustomer(list));
  }

  /** Waits for the projection, and asserts that the totals are those of these events. */
  async function assertCounted(list: Order[]) {
    await until(`(SELECT sum(amount) FROM totals) >= ${sumOf(list)}`);
    const expected = [...new Set(byCustomer(list).map(({ customer }) => customer))].map((customer) => ({
      customer,
      amount: sumOf(list.filter((order) => order.customer === customer)),
    }));
    assert.deepEqual((await db.query("SELECT customer, amount::int FROM totals ORDER BY customer")).rows, expected);
  }

  return { t, start, startStandby, fence, run, until, assertSent, assertCounted };
}

for (const partitions of [0, 3]) {
  const on = partitions === 0 ? "on a plain topic" : "on a partitioned topic";

  test(`a standby sends each event once after a relay is killed before its deletion, ${on}`, LIMIT, async (context) => {
    const { t, start, startStandby, until, assertSent } = await prepare(context, { partitions });
    await add(ORDERS.slice(0, 50));
    await db.query("BEGIN");
    await add([{ customer: "rolled back", amount: 0 }]);
    await db.query("ROLLBACK");

    // The lock stops the relay at its deletion.
    const sending = t.cluster.faults.commands.hold("SEND");
    const { kill } = start("relay");
    await sending.arrived();
    await db.query("BEGIN; LOCK outbox IN SHARE MODE");
    sending.release();
    await until(waiting(1));
    await assertSent(ORDERS.slice(0, 50));
    const blocked = (await db.query("SELECT pid FROM pg_locks WHERE NOT granted")).rows[0].pid;
    await startStandby();
    await kill();
    await db.query("SELECT pg_terminate_backend($1, 10000)", [blocked]);
    await db.query("COMMIT");

    await add(ORDERS.slice(50));
    await until(IS_EMPTY);
    await assertSent(ORDERS);
  });

  test(`a transaction that commits late blocks no other, and its event is sent, ${on}`, LIMIT, async (context) => {
    const { start, until, assertSent } = await prepare(context, { partitions });
    const slow = new Client();
    await slow.connect();
    context.after(() => slow.end());
    const late = { customer: "c-0", amount: 1000 };
    await slow.query("BEGIN");
    await addToOutbox(slow, late);
    start("relay");
    await add(ORDERS.slice(0, 20));
    await until(IS_EMPTY);

    await slow.query("COMMIT");
    await until(IS_EMPTY);
    await assertSent([...ORDERS.slice(0, 20), late]);
  });

  test(`a fenced relay that numbers the same rows as the active one does no harm, ${on}`, LIMIT, async (context) => {
    const { fence, until, assertSent } = await prepare(context, { partitions });
    const { stale } = await fence(ORDERS.slice(10, 20));
    // Both relays choose their rows, and then wait for the counter.
    await db.query("BEGIN; SELECT FROM relay_counter FOR UPDATE");
    await addMeanwhile(ORDERS.slice(20));
    stale.wake();
    await until(waiting(2));
    await db.query("COMMIT");
    await until(IS_EMPTY);
    await assertSent(ORDERS);
  });

  test(`a fenced relay that wakes up after a failover loses no event, ${on}`, LIMIT, async (context) => {
    const { fence, until, assertSent } = await prepare(context, { partitions });
    const { stale, active, failOver } = await fence(ORDERS.slice(10, 250));
    active.freeze();
    await failOver();
    // Neither the counter nor the fenced relay knows the ids that have been sent.
    await add(ORDERS.slice(250));
    stale.wake();
    await until("NOT EXISTS (SELECT FROM outbox WHERE sequence_id IS NULL)");
    active.wake();
    await until(IS_EMPTY);
    await assertSent(ORDERS);
  });

  test(`events that a failover makes the relay repeat count once, ${on}`, LIMIT, async (context) => {
    const { start, until, assertSent, assertCounted } = await prepare(context, { partitions });
    await add(ORDERS.slice(0, 10));
    const failOver = await replicate("outbox", "relay_counter");
    start("relay");
    start("projection");
    await until(IS_EMPTY);
    await failOver();
    await add(ORDERS.slice(10, 50));
    await until(IS_EMPTY);
    await assertSent([...ORDERS.slice(0, 10), ...ORDERS.slice(0, 50)]);
    await assertCounted(ORDERS.slice(0, 50));
  });

  test(`a projection that is killed within a transaction counts each event once, ${on}`, LIMIT, async (context) => {
    const { t, start, until, assertCounted } = await prepare(context, { partitions });
    const { kill } = start("projection");
    const other = await t.client.createProducer({ topic: orders });
    await other.send({ customer: "c-0", amount: 1 });
    await other.close();
    const untyped = await t.client.createProducer({ topic: orders.name });
    await untyped.send("no JSON");
    await untyped.close();
    start("relay");
    await add(ORDERS.slice(0, 100));
    await assertCounted(ORDERS.slice(0, 100));

    // The lock stops the projection between its position and a total.
    await db.query("BEGIN; LOCK totals IN SHARE MODE");
    await addMeanwhile(ORDERS.slice(100));
    await until(waiting(1));
    await kill();
    await db.query("COMMIT");
    start("projection");
    await assertCounted(ORDERS);
  });

  test(`of two projections at one position, one counts and the other exits, ${on}`, LIMIT, async (context) => {
    const { start, run, until, assertCounted } = await prepare(context, { partitions });
    await add(ORDERS);
    start("relay");
    await until(IS_EMPTY);
    await db.query("BEGIN; LOCK totals_position IN SHARE MODE");
    const first = Promise.race([run("projection"), run("projection")]);
    await until(waiting(2));
    await db.query("COMMIT");
    await assert.rejects(first, { code: 1, stderr: /Another projection or a failover/ });
    await assertCounted(ORDERS);
  });

  test(`the upgrade from 0.3.0 neither loses nor repeats an event, ${on}`, LIMIT, async (context) => {
    const tables = "test/schema-0.3.0.sql";
    const { t, start, until, assertSent, assertCounted } = await prepare(context, { partitions, tables });
    // Of 30 events, the former relay has sent 20 and deleted 15, and the former projection has counted 10.
    const relay = await t.client.createProducer({ topic: orders, producerName: "outbox" });
    const reader = await t.client.createReader({ topic: orders, startMessageId: MessageId.earliest });
    for (const order of ORDERS.slice(0, 30)) {
      await db.query(
        "WITH next AS (UPDATE outbox_counter SET id = id + 1 RETURNING id) INSERT INTO outbox SELECT id, $1 FROM next",
        [order],
      );
      if (order.amount <= 20) await relay.send(order, { sequenceId: order.amount });
    }
    await db.query("DELETE FROM outbox WHERE id <= 15");
    for (let i = 0; i < 10; i++) {
      const { value } = await reader.readNext();
      await db.query(
        "INSERT INTO totals VALUES ($1, $2) ON CONFLICT (customer) DO UPDATE SET amount = totals.amount + $2",
        [value.customer, value.amount],
      );
    }
    await db.query("UPDATE totals_position SET position = $1", [reader.position]);
    await Promise.all([relay.close(), reader.close()]);

    await db.query(await readFile("upgrade.sql", "utf8"));
    await add(ORDERS.slice(30, 80));
    start("relay");
    start("projection");
    await until(IS_EMPTY);
    await assertSent(ORDERS.slice(0, 80));
    await assertCounted(ORDERS.slice(0, 80));
  });
}

test("the upgrade can send the rows that the former relay has refused after a failover", LIMIT, async (context) => {
  const { t, start, until, assertSent } = await prepare(context, { tables: "test/schema-0.3.0.sql" });
  const sent = { customer: "before", amount: 1 };
  const refused = { customer: "after", amount: 2 };
  const relay = await t.client.createProducer({ topic: orders, producerName: "outbox" });
  await relay.send(sent, { sequenceId: 60 });
  await relay.close();
  await db.query("INSERT INTO outbox VALUES (51, $1)", [refused]);

  await db.query(await readFile("upgrade.sql", "utf8"));
  await db.query("UPDATE outbox SET sequence_id = NULL");
  start("relay");
  await until(IS_EMPTY);
  await assertSent([sent, refused]);
});

test("the relay loses no event after a failover to a server whose clock is behind", LIMIT, async (context) => {
  const { t, start, until, assertSent } = await prepare(context);
  const sent = { customer: "before", amount: 1 };
  const earlier = await t.client.createProducer({ topic: orders, producerName: "outbox" });
  await earlier.send(sent, { sequenceId: (Date.now() + 3_600_000) * 1000 });
  await earlier.close();
  await add(ORDERS.slice(0, 10));
  start("relay");
  await until(IS_EMPTY);
  await assertSent([sent, ...ORDERS.slice(0, 10)]);
});

test("a projection takes over from one that has gone silent within its transaction", LIMIT, async (context) => {
  const { start, until, assertCounted } = await prepare(context);
  await add(ORDERS.slice(0, 10));
  start("relay");
  await until(IS_EMPTY);
  await db.query("BEGIN; LOCK totals IN SHARE MODE");
  const lost = start("projection");
  await until(waiting(1));
  lost.freeze();
  await db.query("COMMIT");
  start("projection");
  await assertCounted(ORDERS.slice(0, 10));
});

test("a projection on a quiet topic notices that a failover has lost its last commits", LIMIT, async (context) => {
  const { start, run, assertCounted } = await prepare(context);
  start("relay");
  const first = run("projection");
  await add(ORDERS.slice(0, 10));
  await assertCounted(ORDERS.slice(0, 10));
  const failOver = await replicate("totals_position", "totals_events", "totals");
  await add(ORDERS.slice(10, 20));
  await assertCounted(ORDERS.slice(0, 20));

  await failOver();
  await assert.rejects(first, { code: 1, stderr: /Another projection or a failover/ });
  start("projection");
  await assertCounted(ORDERS.slice(0, 20));
});

test(
  "a projection stops if events were deleted while it was away, until the gap is accepted",
  LIMIT,
  async (context) => {
    const { t, start, run, until } = await prepare(context);
    const relay = await t.client.createProducer({ topic: orders, producerName: "outbox" });
    const send = (amount: number) => relay.send({ customer: "c-0", amount });
    const { kill } = start("projection");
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
  const { kill } = start("projection");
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
  const { kill } = first.start("projection");
  await first.until("EXISTS (SELECT FROM totals)");
  await kill();

  await assert.rejects(second.run("projection", "--accept-gaps"), { code: 1 });
  assert.deepEqual((await db.query("SELECT amount::int FROM totals")).rows, [{ amount: 1 }]);
});

test("the setup gives an existing topic its policies", LIMIT, async (context) => {
  const { t } = await prepare(context);
  await t.admin.topics.setPolicy(orders.name, "deduplicationEnabled", false);
  await promisify(execFile)("pulsewire", ["apply", "src/topics.ts", "--admin-url", t.adminUrl]);
  assert.equal(await t.admin.topics.getPolicy(orders.name, "deduplicationEnabled"), true);
});

test("both recipes stop if their row is missing", LIMIT, async (context) => {
  const { run } = await prepare(context);
  await db.query("TRUNCATE relay_counter, totals_position");
  await assert.rejects(run("relay"), /relay_counter needs exactly one row/);
  await assert.rejects(run("projection"), /totals_position needs exactly one row/);
});
