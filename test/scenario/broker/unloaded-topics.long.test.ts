// Policies and storage metrics apply to topics that no broker has loaded.

import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { startTestCluster } from "@pulsewire/server/testing";
import { describe, expect, it, onTestFinished } from "vitest";

const MINUTE = 60_000;
const HOUR = 60 * MINUTE;
const TOPIC = "persistent://public/default/orders";

/** Starts a cluster whose topic has ten messages with two keys for the subscription `s`. */
async function start(settings = {}, options = {}, topic = TOPIC) {
  const t = await startTestCluster({ clock: "virtual", settings, ...options });
  onTestFinished(() => t.close());
  t.clientOptions.runtime.clock.stopsMax = 40;
  await (await t.client.subscribe({ topic, subscription: "s" })).close();
  const send = async (count) => {
    await using producer = await t.client.createProducer({ topic, producerName: "job", batchingEnabled: false });
    for (let i = 0; i < count; i++) await producer.send({ data: "x".repeat(1000), key: `${i % 2}`, sequenceId: i });
  };
  await send(10);
  const metric = async (name) => {
    const lines = (await (await fetch(`${t.cluster.adminUrl}/metrics/`)).text()).split("\n");
    return lines.filter((line) => line.startsWith(`${name}{`)).map((line) => Number(line.split(" ").at(-1)));
  };
  const topics = () => t.cluster.brokers[0].topics;
  const setPolicy = (name, value) => t.admin.namespaces.setPolicy("public/default", name, value);
  return { t, send, metric, topics, setPolicy, unload: () => t.admin.topics.unload(topic) };
}

function folder() {
  const path = mkdtempSync(join(tmpdir(), "unloaded-"));
  onTestFinished(() => rmSync(path, { recursive: true }));
  return path;
}

describe.each(["an unload", "a crash"])("after %s", (how) => {
  async function unloaded(settings, options) {
    const started = await start(settings, options);
    const broker = started.t.cluster.faults.broker(0);
    const bytes = await started.metric("pulsar_broker_storage_size");
    await (how === "a crash" ? broker.kill().then(() => broker.restart()) : started.unload());
    await started.t.time.advance(10 * MINUTE);
    return { ...started, bytes };
  }

  it("reports the size and the backlog, and writes nothing while no check is due", async () => {
    const { t, metric, topics, bytes } = await unloaded();
    const list = () => t.cluster.metadata.image().tree.get("/managed-ledgers/public/default/persistent/orders").stat;
    const before = list();
    await t.time.advance(48 * HOUR);
    expect(await metric("pulsar_broker_storage_size")).toEqual(bytes);
    expect(await metric("pulsar_subscription_back_log")).toEqual([10]);
    expect(topics().get(TOPIC)).toBeUndefined();
    expect(list()).toEqual(before);
    await t.admin.topics.delete(TOPIC);
    expect(await metric("pulsar_subscription_back_log")).toEqual([]);
  });

  it.each(["memory", "disk"])("applies a new time to live and then the retention, in %s", async (where) => {
    const { t, metric, topics, setPolicy, bytes } = await unloaded({}, where === "disk" ? { dataDir: folder() } : {});
    await setPolicy("messageTTL", 3600);
    await setPolicy("retention", { retentionTimeInMinutes: 180, retentionSizeInMB: -1 });
    await t.time.advance(45 * MINUTE);
    expect(await metric("pulsar_subscription_back_log")).toEqual([10]);
    await t.time.advance(2 * HOUR);
    expect(await metric("pulsar_subscription_back_log")).toEqual([0]);
    expect(await metric("pulsar_storage_size")).toEqual(bytes);
    await t.time.advance(20 * MINUTE);
    expect(await metric("pulsar_storage_size")).toEqual([0]);
    expect(topics().get(TOPIC)).toBeUndefined();
  });

  it("deletes the unused subscription, and then the inactive topic", async () => {
    const { t, metric } = await unloaded({
      subscriptionExpirationTimeMinutes: 60,
      brokerDeleteInactiveTopicsEnabled: true,
    });
    await t.time.advance(45 * MINUTE);
    expect(await metric("pulsar_subscriptions_count")).toEqual([1]);
    await t.time.advance(20 * MINUTE);
    expect(await t.admin.topics.list("public/default")).toEqual([]);
  });

  it("forgets the producers of deduplication after six hours", async () => {
    const { t, send, metric } = await unloaded({ brokerDeduplicationEnabled: true });
    await t.time.advance(7 * HOUR);
    await send(1);
    expect(await metric("pulsar_subscription_back_log")).toEqual([11]);
  });

  it("compacts", async () => {
    const { t, setPolicy, topics } = await unloaded();
    await setPolicy("compactionThreshold", 1);
    await t.time.advance(10 * MINUTE);
    expect(topics().get(TOPIC)).toBeUndefined();
    expect((await t.admin.topics.internalStats(TOPIC)).compactedLedger.entries).toBe(2);
  });

  it("evicts a backlog above its quota", async () => {
    const settings = {
      backlogQuotaDefaultLimitBytes: 5000,
      backlogQuotaDefaultRetentionPolicy: "consumer_backlog_eviction",
    };
    expect(await (await unloaded(settings)).metric("pulsar_subscription_back_log")).toEqual([5]);
  });

  it("offloads by age, and deletes the copy on the bookies", async () => {
    const { t, metric, topics } = await unloaded({
      managedLedgerOffloadDriver: "filesystem",
      fileSystemURI: pathToFileURL(folder()).href,
      managedLedgerOffloadThresholdInSeconds: 3600,
    });
    expect(await metric("pulsar_storage_offloaded_size")).toEqual([0]);
    await t.time.advance(HOUR);
    // The clock does not wait for the tiered storage.
    await expect.poll(() => topics().holds(TOPIC)).toBe(false);
    await t.time.advance(5 * HOUR);
    await expect.poll(() => t.cluster.bookies[0].bookie.storage.storedBytes).toBeLessThan(5000);
    expect((await metric("pulsar_storage_offloaded_size"))[0]).toBeGreaterThan(10_000);
  });
});

it("continues after the bookies have been down, and keeps a subscription that no client could use", async () => {
  const { t, metric, unload } = await start({
    ttlDurationDefaultInSeconds: 600,
    subscriptionExpirationTimeMinutes: 60,
  });
  await unload();
  for (const i of [0, 1, 2]) t.cluster.faults.bookie(i).kill();
  await t.time.advance(2 * HOUR);
  for (const i of [0, 1, 2]) await t.cluster.faults.bookie(i).restart();
  await t.time.advance(15 * MINUTE);
  expect(await metric("pulsar_subscription_back_log")).toEqual([0]);
});

it("leaves a borrowed topic to a client that arrives meanwhile", async () => {
  const { t, topics, unload } = await start();
  const { name } = topics().get(TOPIC);
  await unload();
  const wasUnused = await topics().borrow(name, () => t.client.subscribe({ topic: TOPIC, subscription: "s" }));
  expect(wasUnused).toBe(false);
  expect(topics().get(TOPIC).subscriptions.get("s").consumers).toHaveLength(1);
});

it("does not count an outage of the metadata store as time without use", async () => {
  const { t, metric, unload } = await start({ subscriptionExpirationTimeMinutes: 60 });
  await unload();
  await t.time.advance(30 * MINUTE);
  {
    using _ = t.cluster.faults.metadata.unavailable();
    await t.time.advance(2 * HOUR);
  }
  await t.time.advance(20 * MINUTE);
  expect(await metric("pulsar_subscriptions_count")).toEqual([1]);
  await t.time.advance(20 * MINUTE);
  expect(await metric("pulsar_subscriptions_count")).toEqual([0]);
});

it.each([0, 1])("continues while broker %i is paused", async (index) => {
  const { t } = await start({ ttlDurationDefaultInSeconds: 600 }, { brokers: 2 });
  await t.admin.topics.unload(TOPIC);
  using _ = t.cluster.faults.broker(index).pause();
  await t.time.advance(HOUR);
  expect(t.cluster.bookies[0].bookie.storage.storedBytes).toBeLessThan(1000);
});

it("counts the inactivity of a topic from the end of its last subscription", async () => {
  const { t, unload } = await start({
    subscriptionExpirationTimeMinutes: 120,
    brokerDeleteInactiveTopicsEnabled: true,
    brokerDeleteInactiveTopicsMaxInactiveDurationSeconds: 7200,
  });
  await unload();
  await t.time.advance(3.5 * HOUR);
  expect(await t.admin.topics.list("public/default")).toEqual([TOPIC]);
  await t.time.advance(HOUR);
  expect(await t.admin.topics.list("public/default")).toEqual([]);
});

it("keeps a replicated subscription", async () => {
  const { t, unload } = await start({ subscriptionExpirationTimeMinutes: 10 });
  await (await t.client.subscribe({ topic: TOPIC, subscription: "standby", replicateSubscriptionState: true })).close();
  await unload();
  await t.time.advance(HOUR);
  expect(await t.admin.subscriptions.list(TOPIC)).toEqual(["standby"]);
});

it("reports a topic ten seconds after its unload, and a terminated one after its last message", async () => {
  const { t, metric, unload } = await start({ ttlDurationDefaultInSeconds: 600 });
  await t.time.advance(1000);
  await t.admin.topics.terminate(TOPIC);
  await unload();
  await t.time.advance(10_000);
  expect(await metric("pulsar_subscription_back_log")).toEqual([10]);
  await t.time.advance(HOUR);
  expect(await metric("pulsar_storage_size")).toEqual([0]);
});

it("spends no reads on deleted topics", async () => {
  const { t, metric } = await start();
  t.clientOptions.runtime.clock.pause(true);
  const names = Array.from({ length: 450 }, (_, i) => `short-${i}`);
  await t.cluster.seed(names.map((topic) => ({ topic })));
  for (const name of names) await t.admin.topics.delete(name);
  await t.admin.subscriptions.create("last", "s");
  await t.admin.topics.unload("last");
  await t.time.advance(10_000);
  expect(await metric("pulsar_subscription_back_log")).toEqual([10, 0]);
});
