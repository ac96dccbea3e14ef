// One day of mixed work. Policies remove all of it within two days.
import assert from "node:assert/strict";
import { type PulsarClient, stringSchema } from "@pulsewire/client";
import type { Random } from "@pulsewire/runtime";
import type { TestCluster } from "@pulsewire/server/testing";
import type { RunningCluster } from "../../../../packages/server/src/cluster/running-cluster.ts";

export const HOUR_MS: number = 3_600_000;
const JOBS = "public/jobs";
const PADDING = "x".repeat(1000);
const MEASURED_MESSAGES = 5;

const times = <T>(count: number, make: (index: number) => Promise<T>): Promise<T[]> =>
  Promise.all(Array.from({ length: count }, (_, index) => make(index)));

export async function setPolicies({ admin: { namespaces, topics } }: TestCluster): Promise<void> {
  await namespaces.create(JOBS);
  await namespaces.setPolicy(JOBS, "messageTTL", 4 * 3600);
  await namespaces.setPolicy(JOBS, "subscriptionExpirationTime", 8 * 60);
  await topics.create("prices");
  await topics.setPolicy("prices", "compactionThreshold", 1);
}

/** Does the work of a day. Returns the bytes that the bookies stored for each message to its oldest topic. */
export async function work(t: TestCluster, day: number, client: PulsarClient): Promise<number> {
  await Promise.all([takeOrders(client, day), updatePrices(client, day), runJobs(t, client, day)]);
  await using producer = await client.createProducer({ topic: "orders", batchingEnabled: false });
  await t.settle();
  const { bookies } = t.cluster as RunningCluster;
  const addedBytes = (): number => bookies.reduce((sum, { bookie }) => sum + bookie.stats.addedBytes, 0);
  const before = addedBytes();
  for (let i = 0; i < MEASURED_MESSAGES; i++) {
    await producer.send(`late ${day}`);
  }
  // Include the snapshots of deduplication and transactions.
  await t.time.advance(HOUR_MS / 10);
  return Math.round((addedBytes() - before) / MEASURED_MESSAGES);
}

/** Uses one topic all year, with new producer names, transactions and delays. Checks what its subscription receives. */
async function takeOrders(client: PulsarClient, day: number): Promise<void> {
  await using consumer = await client.subscribe({
    topic: "orders",
    subscription: "billing",
    type: "Shared",
    ackReceiptEnabled: true,
    acknowledgmentGroupTimeMs: 0,
  });
  const expected = day === 0 ? [] : [`delayed ${day - 1}`, ...Array(MEASURED_MESSAGES).fill(`late ${day - 1}`)];
  await times(12, async (i) => {
    await using producer = await client.createProducer({ topic: "orders", producerName: `pod-${day}-${i}` });
    const transaction = await client.newTransaction();
    await producer.send({ data: `order ${day}/${i}`, properties: { PADDING }, transaction });
    if (i % 4 === 0) expected.push(`order ${day}/${i}`);
    await (i % 4 === 0 ? transaction.commit() : transaction.abort());
  });
  await client.send("orders", `delayed ${day}`, { deliverAfterMs: 12 * HOUR_MS });
  const messages = await times(expected.length, () => consumer.receive());
  assert.deepEqual(messages.map((message) => message.text()).sort(), expected.sort());
  await Promise.all(messages.map((message) => consumer.acknowledge(message)));
}

/** Replaces the keys of a compacted topic. */
async function updatePrices(client: PulsarClient, day: number): Promise<void> {
  await using producer = await client.createProducer({ topic: "prices" });
  await times(10, (i) => producer.send({ key: `${day}/${i}`, data: PADDING }));
  await times(10, (i) => producer.send({ key: `${day - 1}/${i}`, data: "" }));
}

/** Creates a topic that is then forgotten, and a topic and a namespace that are deleted. */
async function runJobs(t: TestCluster, client: PulsarClient, day: number): Promise<void> {
  const namespace = `public/branch-${day}`;
  await t.admin.namespaces.create(namespace);
  for (const topic of [`${JOBS}/forgotten-${day}`, `deleted-${day}`, `${namespace}/results`]) {
    await (await client.subscribe({ topic, subscription: `job-${day}`, schema: stringSchema() })).close();
    await using producer = await client.createProducer({ topic, schema: stringSchema() });
    await times(20, () => producer.send({ value: PADDING }));
  }
  await t.admin.topics.unload(`${JOBS}/forgotten-${day}`);
  await t.admin.topics.delete(`deleted-${day}`);
  await t.admin.topics.delete(`${namespace}/results`);
  await t.admin.namespaces.delete(namespace);
}

/** Lets a part of the cluster fail for long enough that each periodic check meets the failure. */
export async function fail({ cluster: { faults }, time }: TestCluster, random: Random): Promise<void> {
  const kind = random.integer(3);
  if (kind === 0) {
    using _ = faults.metadata.unavailable();
    await time.advance(HOUR_MS / 6);
    return;
  }
  const node = kind === 1 ? faults.broker(random.integer(2)) : faults.bookie(random.integer(3));
  await node.kill();
  await time.advance(HOUR_MS / 6);
  await node.restart();
}
