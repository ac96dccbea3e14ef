import type { Consumer, ConsumerOptions } from "@pulsewire/client";
import type { Explanation } from "@pulsewire/explain";
import { startTestCluster, type TestCluster } from "@pulsewire/server/testing";
import { afterEach, beforeEach, expect, it } from "vitest";
import { runsAll } from "../../support/suite-options.ts";

let t: TestCluster;
beforeEach(async () => {
  t = await startTestCluster({
    settings: { maxUnackedMessagesPerConsumer: 5, managedLedgerOffloadDeletionLagMs: 0 },
  });
});
afterEach(() => t[Symbol.asyncDispose]());

async function explain(topic = "t", subscription = "s"): Promise<Explanation> {
  const path = `/api/v1/explain/persistent/public/default/${topic}/${subscription}`;
  const response = await fetch(new URL(path, t.cluster.adminUrl));
  const explanation = (await response.json()) as Explanation;
  expect(explanation.reason, JSON.stringify(explanation)).toBeDefined();
  return explanation;
}

const join = (options: Partial<ConsumerOptions> = {}): Promise<Consumer> =>
  t.client.subscribe({ topic: "t", subscription: "s", type: "Shared", ...options } as ConsumerOptions);

async function publish(count: number, of: (i: number) => object = () => ({})): Promise<void> {
  const producer = await t.client.createProducer({ topic: "t", batchingEnabled: false });
  for (let i = 0; i < count; i++) await producer.send({ data: `m${i}`, ...of(i) });
  await producer.close();
}

it("names a subscription without consumers", async () => {
  await (await join()).close();
  await publish(1);
  expect(await explain()).toMatchObject({
    reason: "NoConsumers",
    summary: "No consumer is connected to s. 1 entry (a message or a batch) waits.",
  });
});

it("advises against a consumer for the subscription that keeps dead letters", async () => {
  const consumer = await join({ deadLetterPolicy: { maxRedeliverCount: 1, keepLetters: true } });
  await publish(1);
  const running = consumer.run(() => Promise.reject(new Error("on purpose")), { onError: () => "deadLetter" });
  await t.settle();
  await consumer.close();
  await running;
  const [keeping] = await t.admin.subscriptions.list("t-s-DLQ");
  expect(await explain("t-s-DLQ", keeping)).toMatchObject({
    reason: "NoConsumers",
    remedy: expect.stringContaining("only keeps dead letters, it needs no consumer"),
  });
});

it("names the consumer that does not acknowledge its messages", async () => {
  await join({ consumerName: "worker-1" });
  await publish(8);
  expect(await explain()).toMatchObject({
    reason: "TooManyUnacknowledged",
    client: { name: "worker-1" },
    summary: expect.stringContaining("worker-1 holds 5 messages and has not acknowledged any yet"),
  });
});

it("names the consumer whose queue is full", async () => {
  await join({ consumerName: "slow", receiverQueueSize: 2 });
  await publish(4);
  expect(await explain()).toMatchObject({ reason: "NoPermits", client: { name: "slow" } });
});

it("names the consumer that blocks a key", async () => {
  await join({ consumerName: "old", type: "Key_Shared" });
  await publish(4, (i) => ({ key: `k${i}` }));
  for (let i = 0; i < 3; i++) await join({ consumerName: `new-${i}`, type: "Key_Shared" });
  await publish(4, (i) => ({ key: `k${i}` }));
  expect(await explain()).toMatchObject({ reason: "DrainingKeys", client: { name: "old" } });
});

it("finds keys that belong to no consumer", async () => {
  await join({ type: "Key_Shared", keySharedPolicy: { mode: "Sticky", ranges: [[0, 10]] } });
  await publish(4, (i) => ({ key: `k${i}` }));
  expect(await explain()).toMatchObject({
    reason: "UnassignedKeys",
    evidence: { "first missing hash": 11, msgInReplay: 4 },
  });
});

it("reports when the first delayed message is due", async () => {
  await join();
  await publish(2, (i) => ({ deliverAfterMs: (2 - i) * 3_600_000 + 30_000 }));
  expect(await explain()).toMatchObject({
    reason: "Delayed",
    summary:
      "2 entries (messages or batches) wait for the delivery time that the producer has set. The first one is due in 1 hour.",
  });
});

it("names the transaction that holds back later messages", async () => {
  await join();
  const transaction = await t.client.newTransaction();
  const producer = await t.client.createProducer({ topic: "t" });
  await producer.send({ data: "open", transaction });
  await publish(1);
  expect(await explain()).toMatchObject({
    reason: "OpenTransaction",
    summary: expect.stringMatching(/^The transaction \(\d+,\d+\) holds back all messages from \d+:\d+ on\./),
  });
  await transaction.abort();
});

it("names the consumer that rejects the same messages again and again", async () => {
  const consumer = await join({
    consumerName: "picky",
    negativeAckRedeliveryDelayMs: 100,
    messageListener: (message) => consumer.negativeAcknowledge(message),
  });
  await publish(2);
  expect(await explain()).toMatchObject({ reason: "Redelivered", client: { name: "picky" } });
});

it("finds the rate limit", async () => {
  await join({ receiverQueueSize: 100 });
  const rate = { dispatchThrottlingRateInMsg: 1, dispatchThrottlingRateInByte: -1, ratePeriodInSecond: 60 };
  await t.admin.request("POST", "/admin/v2/persistent/public/default/t/dispatchRate", { body: rate });
  await publish(50);
  expect(await explain()).toMatchObject({ reason: "RateLimited" });
});

it.runIf(runsAll)("finds messages that the bookies cannot return", async () => {
  await (await join()).close();
  await publish(3);
  await t.admin.topics.unload("t");
  for (const i of t.cluster.bookies.keys()) await t.cluster.faults.bookie(i).pause();
  await join();
  await expect.poll(async () => (await explain()).reason, { timeout: 20_000 }).toBe("Unreadable");
});

it("names the redelivery delay before it suggests a restart", async () => {
  const consumer = await join();
  await publish(1);
  consumer.negativeAcknowledge(await consumer.receive());
  expect(await explain()).toMatchObject({
    reason: "Unacknowledged",
    remedy: expect.stringMatching(
      /^The statistics cannot tell .* negativeAckRedeliveryDelayMs.* outage.* do not restart it/,
    ),
  });
});

it("does not report a problem if all messages are acknowledged or being delivered", async () => {
  const consumer = await join();
  await publish(1);
  const message = await consumer.receive();
  expect(await explain()).toMatchObject({
    reason: "Unacknowledged",
    remedy: expect.stringContaining("do not restart it"),
  });
  await consumer.acknowledge(message);
  await expect.poll(async () => (await explain()).reason).toBe("CaughtUp");
});

it("reports the affected partition", async () => {
  await t.admin.topics.createPartitioned("p", 3);
  await (await join({ topic: "p" })).close();
  expect(await explain("p")).toMatchObject({ reason: "NoConsumers", partitions: expect.any(Object) });
});

it("rejects an unknown subscription and lists the existing ones", async () => {
  await join({ subscription: "billing" });
  const response = await fetch(new URL("/api/v1/explain/persistent/public/default/t/s", t.cluster.adminUrl));
  expect(response.status).toBe(404);
  expect(await response.json()).toEqual({
    reason: "persistent://public/default/t has no subscription s. It has: billing.",
  });
});
