import assert from "node:assert/strict";
import { type ChildProcess, execFile, spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { request } from "node:http";
import { type AddressInfo, createServer } from "node:net";
import { createInterface } from "node:readline";
import { after, before, test } from "node:test";
import { setTimeout } from "node:timers/promises";
import { promisify } from "node:util";
import { useTestCluster } from "@pulsewire/server/testing";
import * as topics from "../src/topics.ts";

const cluster = useTestCluster({ before, after }, { topics, failOnPitfalls: true });

interface Service {
  readonly url: string;
  readonly process: ChildProcess;
}

/** Starts the service as its own process, as in production. */
async function startService(databaseUrl?: string): Promise<Service> {
  const env = { ...process.env, PULSAR_URL: cluster().serviceUrl, PORT: "0", DATABASE_URL: databaseUrl };
  const child = spawn(process.execPath, ["src/main.ts"], {
    env,
    stdio: ["ignore", "pipe", "inherit"],
  });
  for await (const line of createInterface({ input: child.stdout })) {
    const url = /listening on (\S+)/.exec(line)?.[1];
    if (url !== undefined) return { url, process: child };
  }
  throw new Error("The service ended before it was ready");
}

async function stopService(service: Service): Promise<number | null> {
  const ended = once(service.process, "exit");
  service.process.kill("SIGTERM");
  const [exitCode] = await ended;
  return exitCode;
}

/** Returns whether the service accepts new connections. */
async function isListening(service: Service): Promise<boolean> {
  return fetch(`${service.url}/ready`, { headers: { connection: "close" } }).then(
    () => true,
    () => false,
  );
}

function order(service: Service, customer: string, amount: number): Promise<Response> {
  return fetch(`${service.url}/orders`, {
    method: "POST",
    body: JSON.stringify({ id: randomUUID(), customer, amount }),
  });
}

test("every order is billed once, even if the service restarts", async () => {
  const billed = await cluster().client.subscribe({
    topic: topics.invoices,
    subscription: "test",
    initialPosition: "Latest",
  });

  const first = await startService();
  assert.equal((await fetch(`${first.url}/ready`)).status, 200);
  const accepted = await Promise.all(Array.from({ length: 50 }, (_, i) => order(first, `customer-${i % 5}`, i + 1)));
  assert.ok(accepted.every(({ status }) => status === 201));
  assert.equal(await stopService(first), 0);

  const second = await startService();
  const totals: number[] = [];
  while (totals.length < 50) {
    const invoice = await billed.receive({ timeoutMs: 10_000 });
    totals.push(invoice.value.total);
    await billed.acknowledge(invoice);
  }
  assert.deepEqual(
    totals.sort((a, b) => a - b),
    Array.from({ length: 50 }, (_, i) => 2 * (i + 1)),
  );
  assert.equal(await stopService(second), 0);
  assert.equal(billed.queuedMessages, 0);
  await billed.unsubscribe();
});

test("an order that is still arriving when the service stops is accepted", async () => {
  const orders = await cluster().client.subscribe({ topic: "orders", subscription: "test", initialPosition: "Latest" });
  const service = await startService();
  // The service answers "100 Continue" when it starts to read the order.
  const slow = request(`${service.url}/orders`, { method: "POST", headers: { expect: "100-continue" } });
  slow.flushHeaders();
  await once(slow, "continue");
  slow.write('{ "id": "1", "customer": "slow", ');

  const exitCode = stopService(service);
  while (await isListening(service));
  const responded = once(slow, "response");
  slow.end('"amount": 1 }');
  const [response] = await responded;
  assert.equal(response.statusCode, 201);
  response.resume();
  assert.equal(await exitCode, 0);
  assert.equal((await orders.receive({ timeoutMs: 10_000 })).key, "slow");
  await orders.unsubscribe();
});

test("an order that Pulsar cannot store can be sent again", async (t) => {
  const service = await startService();
  for (const topic of ["orders-partition-0", "orders-partition-1"]) {
    const fault = cluster().cluster.faults.failNextSend({ topic });
    t.after(() => fault[Symbol.dispose]());
  }
  assert.equal((await order(service, "customer-1", 1)).status, 503);
  assert.equal((await order(service, "customer-1", 1)).status, 201);
  await stopService(service);
});

test("orders are accepted while the database is down", { timeout: 60_000 }, async (t) => {
  const database = createServer((socket) => socket.destroy()).listen(0, "127.0.0.1");
  t.after(() => database.close());
  await once(database, "listening");
  const service = await startService(`postgres://billing@127.0.0.1:${(database.address() as AddressInfo).port}`);
  t.after(() => stopService(service));
  await order(service, "customer-1", 1);

  const health = async () => (await fetch(`${service.url}/health`)).text();
  while (!/"ready":false.*"outage"/.test(await health())) await setTimeout(100);
  assert.equal((await fetch(`${service.url}/health`)).status, 503);
  assert.equal((await fetch(`${service.url}/ready`)).status, 200);
  assert.equal((await order(service, "customer-1", 2)).status, 201);
});

test("an invalid order is rejected", async () => {
  const service = await startService();
  assert.equal((await order(service, "customer-1", -1)).status, 400);
  await stopService(service);
});

test("a deployment would leave the topics of this test as they are", async () => {
  const flags = ["--check", "--admin-url", cluster().adminUrl];
  const { stdout } = await promisify(execFile)("npm", ["run", "apply", "--", ...flags]);
  // The orders, the invoices, and the dead-letter and retry topics of the subscription.
  assert.match(stdout, /is up to date: 4 topics/);
});
