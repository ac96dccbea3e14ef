// An open client waits for a deleted topic that has a `setup`, because the broker would create it without its policies.
import { autoClusterFailover, defineQueue, defineTopic, MessageId, PulsarClient } from "@pulsewire/client";
import { startTestCluster } from "@pulsewire/server/testing";
import { describe, expect, it } from "vitest";

const ignore = () => undefined;
const logger = { debug: ignore, info: ignore, warn: ignore, error: ignore };
const POLICIES = { topicLevelPoliciesEnabled: true, systemTopicEnabled: true };
const start = (options) =>
  startTestCluster({ clock: "virtual", network: "memory", ...options, settings: { ...POLICIES, ...options.settings } });
const retention = { retentionTimeInMinutes: 60, retentionSizeInMB: -1 };
const owned = (name, partitions, options = {}) =>
  defineTopic(name, { setup: { ...(partitions > 0 && { partitions }), policies: { retention } }, ...options });
const topicsOf = async ({ admin }) =>
  [...(await admin.topics.list("public/default")), ...(await admin.topics.listPartitioned("public/default"))]
    .map((name) => name.replace(/.*\//, ""))
    .filter((name) => !name.startsWith("__"));
const remove = ({ admin }, name, partitions) =>
  admin.topics[partitions > 0 ? "deletePartitioned" : "delete"](name, { force: true });
async function create({ admin }, name, partitions) {
  await (partitions > 0 ? admin.topics.createPartitioned(name, partitions) : admin.topics.create(name));
  await admin.topics.setPolicy(name, "retention", retention);
}
const waitsFor = (client) =>
  (client.health().stalls ?? []).flatMap(({ topic, reason }) => (/run pulsewire apply/.test(reason) ? topic : []));

/** Each one opens a way to read, and passes the text of each message to `note`. */
const READERS = {
  consumer: async (client, topic, note) =>
    void (await client.subscribe({ topic, subscription: "s", initialPosition: "Latest" })).run((m) => note(m.text())),
  reader: (client, topic, note) =>
    client.createReader({ topic, startMessageId: MessageId.earliest, readerListener: (m) => note(m.text()) }),
  "table view": async (client, topic, note) => (await client.createTableView({ topic })).forEachAndListen(note),
};

describe.each([
  ["4.2", 0, {}],
  ["4.2", 3, {}],
  ["4.2", 0, { allowAutoTopicCreationType: "partitioned" }],
  ["4.2", 3, { allowAutoTopicCreationType: "partitioned" }],
  ["4.2", 3, { allowAutoTopicCreation: false }],
  ["3.0", 3, {}],
  ["2.10", 0, {}],
  ["2.10", 3, {}],
])("on Pulsar %s with %i partitions and %j", (version, partitions, settings) => {
  const options = { settings, ...(version !== "4.2" && { pulsarVersion: version }) };

  it.each([
    ["a producer", {}, true],
    ["a lazy producer", { lazyStartPartitionedProducers: true }, true],
    ["an exclusive producer", { accessMode: "Exclusive" }, true],
    ["client.send", {}, false],
    ["a named client.send", { producerName: "shop" }, false],
  ])("%s waits, and continues once the topic exists", async (_, own, isProducer) => {
    const orders = owned("orders", partitions, own);
    await using t = await start({ ...options, topics: [orders] });
    const client = t.createClient({ logger });
    const producer = isProducer && (await client.createProducer({ topic: orders }));
    const send = (key) => (producer ? producer.send(key, { key }) : client.send(orders, key, { key }));
    await send("before");
    await remove(t, "orders", partitions);
    await t.time.advance(1000);
    const late = Promise.allSettled(["a", "b", "c", "d"].map(send));
    await t.time.advance(20_000);
    expect(waitsFor(client)).not.toEqual([]);
    await t.time.advance(15_000);
    expect((await late).map(({ reason }) => reason?.notStored)).toEqual([true, true, true, true]);
    expect(await topicsOf(t)).toEqual([]);
    await create(t, "orders", partitions);
    await Promise.all([...["a", "b", "c", "d"].map(send), t.time.advance(20_000)]);
    expect(await t.messages(orders)).toHaveLength(4);
  });

  it.each(Object.keys(READERS).flatMap((way) => [partitions, 2].map((count) => [way, count])))(
    "a %s waits, and reads the next topic with %i partitions from its start",
    async (way, count) => {
      const orders = owned("orders", partitions);
      await using t = await start({ ...options, topics: [orders] });
      const client = t.createClient({ logger });
      const got = new Set();
      await READERS[way](client, orders, (text) => void got.add(text));
      await t.client.send(orders, "before", { key: "before" });
      await t.time.advance(1000);
      await remove(t, "orders", partitions);
      await t.time.advance(130_000);
      expect([await topicsOf(t), waitsFor(client).length > 0]).toEqual([[], true]);
      await create(t, "orders", count);
      const keys = ["a", "b", "c", "d"];
      for (const key of keys) await t.client.send(orders, key, { key });
      await t.time.advance(130_000);
      expect([[...got].sort(), waitsFor(client)]).toEqual([[...keys, "before"].sort(), []]);
    },
  );

  it("a table view drops the keys of the deleted topic", async () => {
    const orders = owned("orders", partitions);
    await using t = await start({ ...options, topics: [orders] });
    for (const key of ["a", "b", "c"]) await t.client.send(orders, "old", { key });
    const view = await t.createClient({ logger }).createTableView({ topic: orders });
    await remove(t, "orders", partitions);
    await t.time.advance(5000);
    await create(t, "orders", partitions);
    for (const key of ["c", "d"]) await t.createClient({ logger }).send(orders, "new", { key });
    await t.time.advance(70_000);
    expect([...view.keys()].sort()).toEqual(["c", "d"]);
  });
});

it("lets a pattern follow the deletion and the return of such a topic", async () => {
  await using t = await start({ topics: [owned("orders-eu", 2), owned("orders-us", 0)] });
  const got = [];
  const consumer = await t.client.subscribe({ topicsPattern: "orders-.*", subscription: "s" });
  void consumer.run((message) => void got.push(message.text()));
  await Promise.all([remove(t, "orders-eu", 2), remove(t, "orders-us", 0)]);
  await t.time.advance(70_000);
  expect(await topicsOf(t)).toEqual([]);
  await create(t, "orders-eu", 2);
  await t.client.send("orders-eu", "after");
  await t.time.advance(70_000);
  expect(got).toEqual(["after"]);
});

it("brings back a single partition of a topic that still exists", async () => {
  const orders = owned("orders", 2);
  await using t = await start({ topics: [orders] });
  const consumer = await t.createClient({ logger }).subscribe({ topic: orders, subscription: "s" });
  await t.admin.topics.delete("orders-partition-1", { force: true });
  await t.time.advance(30_000);
  expect(consumer.isConnected).toBe(true);
});

describe("the worker of a queue", () => {
  const jobs = defineQueue("jobs", { attempts: 2, retryDelayMs: 1000 });

  it.each(
    [
      ["RETRY", "workers"],
      ["DLQ", "dead-letters"],
      ["STARTS", undefined],
    ].flatMap((part) => [0, 1].map((before) => [part[0], before, part[1]])),
  )("does not recreate its %s topic after %i failed jobs, and loses no job", async (suffix, before, subscription) => {
    await using t = await start({ topics: [jobs] });
    const name = `jobs-workers-${suffix}`;
    const client = t.createClient({ logger });
    void (await client.subscribe(jobs)).run(() => Promise.reject(new Error("on purpose")));
    if (before > 0) await client.send(jobs, "before");
    await t.time.advance(5000);
    await remove(t, name, 0);
    await t.time.advance(1000);
    await client.send(jobs, "after");
    await t.time.advance(100_000);
    expect([(await topicsOf(t)).includes(name), waitsFor(client).join()]).toEqual([
      false,
      expect.stringContaining(name),
    ]);
    await create(t, name, 0);
    if (subscription) await t.admin.subscriptions.create(name, subscription, "earliest");
    await t.time.advance(200_000);
    expect((await t.messages("jobs-workers-DLQ")).map((letter) => letter.text())).toContain("after");
    expect(waitsFor(client)).toEqual([]);
  });
});

it("does not create a dead-letter topic that has a setup", async () => {
  const dead = owned("dead", 0);
  await using t = await start({ topics: [dead] });
  const client = t.createClient({ logger });
  const deadLetterPolicy = { maxRedeliverCount: 0, deadLetterTopic: dead };
  const consumer = await client.subscribe({ topic: "orders", subscription: "s", type: "Shared", deadLetterPolicy });
  void consumer.run(() => Promise.reject(new Error("on purpose")));
  await remove(t, "dead", 0);
  await client.send("orders", "bad");
  await t.time.advance(70_000);
  expect(await topicsOf(t)).not.toContain("dead");
  expect(waitsFor(client)).toEqual(["dead"]);
});

describe("a reconnection", () => {
  it.each([{}, { pulsarVersion: "2.10" }])("asks once for all partitions and producers, with %j", async (options) => {
    const requestsOf = async (topic) => {
      await using t = await start({ ...options, topics: [owned("orders", 8)] });
      const client = t.createClient({ logger });
      for (const producerName of ["a", "b"]) await client.createProducer({ topic, producerName });
      await client.subscribe({ topic, subscription: "s" });
      const asks = ["PARTITIONED_METADATA", "GET_TOPICS_OF_NAMESPACE"].map((command) =>
        t.cluster.faults.commands.delay(command, 1, { count: 100 }),
      );
      t.cluster.faults.broker(0).disconnectClients();
      await t.time.advance(5000);
      expect(client.health().stalls).toBeUndefined();
      return asks[0].hits + asks[1].hits;
    };
    expect((await requestsOf(owned("orders", 8))) - (await requestsOf("orders"))).toBe(1);
  });

  it("of an idle producer leaves the broker time for a deletion, but delays no send", async () => {
    const orders = owned("orders", 0);
    await using t = await start({ topics: [orders] });
    const producer = await t.createClient({ logger }).createProducer({ topic: orders });
    const registrations = t.cluster.faults.commands.delay("PRODUCER", 1, { count: 100 });
    const after = async (ms) => {
      await t.time.advance(ms);
      return [registrations.hits, producer.isConnected];
    };
    await t.admin.topics.unload("orders");
    expect([await after(1500), await after(1000)]).toEqual([
      [0, true],
      [1, true],
    ]);
    await t.admin.topics.unload("orders");
    await t.time.advance(10);
    const sending = producer.send("a");
    expect(await after(500)).toEqual([2, true]);
    await sending;
  });

  it("of an idle producer with a name does not leave that name to a standby", async () => {
    const orders = owned("orders", 0, { producerName: "shop" });
    await using t = await start({ topics: [orders] });
    await t.createClient({ logger }).createProducer({ topic: orders });
    await t.admin.topics.unload("orders");
    await t.time.advance(500);
    await expect(t.createClient({ logger }).createProducer({ topic: orders })).rejects.toThrow("ProducerBusy");
  });

  it("needs no metadata store", async () => {
    const orders = owned("orders", 0);
    await using t = await start({ topics: [orders] });
    const producer = await t.createClient({ logger }).createProducer({ topic: orders });
    using _ = t.cluster.faults.metadata.unavailable();
    t.cluster.faults.broker(0).disconnectClients();
    const [id] = await Promise.all([producer.send("a"), t.time.advance(5000)]);
    expect(id.entryId).toBe(0);
  });

  it("creates the topics on a standby cluster", async () => {
    const jobs = defineQueue("jobs", { attempts: 2, retryDelayMs: 10 });
    await using east = await startTestCluster({ topics: [jobs] });
    await using west = await startTestCluster({ clusterName: "west" });
    const serviceUrlProvider = autoClusterFailover({
      primary: east.serviceUrl,
      secondaries: [west.serviceUrl],
      failoverDelayMs: 100,
      switchBackDelayMs: 60_000,
      checkIntervalMs: 50,
    });
    await using client = new PulsarClient({ logger, serviceUrlProvider });
    const producer = await client.createProducer({ topic: jobs });
    void (await client.subscribe(jobs)).run(() => Promise.reject(new Error("on purpose")));
    await east.close();
    await producer.send("a");
    const letters = async () => (await west.admin.topics.stats("jobs-workers-DLQ")).msgInCounter;
    await expect.poll(letters, { timeout: 10_000 }).toBe(1);
  });
});
