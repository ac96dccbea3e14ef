import { describe, expect, it } from "vitest";
import { startJobs } from "../outages/outage-fixture.ts";

/** Starts a handler that sends a result in its transaction, but fails its first calls. */
async function start(way, type, failures, settings = {}) {
  const service = await startJobs({}, { network: "memory", settings });
  const { t, client, subscribe } = service;
  const results = [];
  const topics = [];
  void (await t.client.subscribe({ topic: "results", subscription: "s" })).run((one) => results.push(one.text()));
  const consumer = await subscribe({ type, retryEnable: true, deadLetterPolicy: { maxRedeliverCount: 2 } });
  const handle = async (given, { transaction }) => {
    for (const { topic, value } of [given].flat()) {
      if (topics.push(topic.split("/").at(-1)) <= failures) throw new Error("on purpose");
      await client.send("results", value, { transaction });
    }
  };
  void consumer[way](handle, { transaction: true });
  await t.time.advance(2000);
  return { ...service, results, topics };
}

describe.each([
  ["run", "Shared"],
  ["run", "Exclusive"],
  ["runBatches", "Shared"],
])("%s with transactions and a retry topic on %s", (way, type) => {
  it("gives one result if the acknowledgement of a failed message is lost", async () => {
    const { t, results } = await start(way, type, 1);
    t.cluster.faults.commands.drop("ACK", { count: 1 });
    await Promise.all([t.client.send("jobs", "0"), t.time.advance(5000, { timeoutMs: 0 })]);
    await t.admin.topics.unload("jobs");
    await t.time.advance(120_000, { timeoutMs: 0 });
    expect(results).toEqual(["0"]);
  });

  it("waits for the delay if the broker ignores it, as Pulsar 2.10 does in a transaction", async () => {
    const { t, topics } = await start(way, type, 1, { delayedDeliveryEnabled: false });
    t.time.pause(true);
    await Promise.all([t.client.send("jobs", "0"), t.time.advance(900)]);
    expect(topics).toEqual(["jobs"]);
    await t.time.advance(1000);
    expect(topics).toEqual(["jobs", "jobs-s-RETRY"]);
  });

  it("retries through that topic, and then stores a dead letter", async () => {
    const { t, send, results, topics, dead } = await start(way, type, 3);
    await send(1);
    await t.time.advance(10_000);
    expect([topics, results, dead]).toEqual([["jobs", "jobs-s-RETRY", "jobs-s-RETRY"], [], [0]]);
  });
});

it("does not count a failure whose abort the coordinator leaves unanswered", async () => {
  const { t, send, subscribe, dead } = await startJobs({}, { network: "memory" });
  const consumer = await subscribe({ type: "Failover", deadLetterPolicy: { maxRedeliverCount: 1 } });
  const attempts = [];
  const handle = (_, { attempt }) => {
    if (attempts.push(attempt) < 3) throw new Error("on purpose");
  };
  void consumer.run(handle, { transaction: { timeoutMs: 5000 } });
  await t.time.advance(2000);
  t.cluster.faults.commands.drop("END_TXN", { count: 1 });
  await send(1);
  await t.time.advance(120_000);
  expect([attempts, dead]).toEqual([[1, 1, 2], []]);
});
