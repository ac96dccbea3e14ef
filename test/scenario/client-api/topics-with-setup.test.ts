// A topic with a `setup` exists only as it was declared, and stores each message once.
import { inspect } from "node:util";
import { defineSubscription, defineTopic, jsonSchema, MessageId } from "@pulsewire/client";
import { startTestCluster } from "@pulsewire/server/testing";
import { describe, expect, it } from "vitest";
import { z } from "zod";

const start = (options = {}) => startTestCluster({ clock: "virtual", network: "memory", ...options });
const owned = (name, setup = {}, options = {}) => defineTopic(name, { setup, ...options });
const subscribed = (topic, options = {}) => defineSubscription({ topic, subscription: "s", ...options });
const MISSING = {
  code: "TopicNotFound",
  message: expect.stringMatching(/default\/orders has a setup.*pulsewire apply.*option topics.*pulsewire dev --topics/),
};
const topicsOf = async ({ admin }) =>
  [...(await admin.topics.list("public/default")), ...(await admin.topics.listPartitioned("public/default"))]
    .map((name) => name.replace(/.*\//, ""))
    .filter((name) => !name.startsWith("__"));

describe.each([
  ["creates topics without partitions", {}],
  ["creates partitioned topics", { settings: { allowAutoTopicCreationType: "partitioned", defaultNumPartitions: 3 } }],
  ["cannot be asked without creating", { pulsarVersion: "2.10" }],
])("a cluster that %s", (_, options) => {
  const orders = owned("orders", { partitions: 2 }, { schema: jsonSchema(z.object({ id: z.number() })) });

  it("gets no topic with a setup from any way to open one", async () => {
    await using t = await start(options);
    const { client } = t;
    for (const open of [
      () => client.send(orders, { id: 1 }),
      () => client.createProducer({ topic: orders }),
      () => client.subscribe(subscribed(orders, { deadLetterPolicy: { maxRedeliverCount: 1 } })),
      () => client.createReader({ topic: orders, startMessageId: MessageId.earliest }),
      () => client.createTableView({ topic: orders }),
    ]) {
      await expect(open()).rejects.toMatchObject(MISSING);
    }
    expect(await topicsOf(t)).toEqual([]);
  });

  it("still creates other topics, and serves the same client once the topic exists", async () => {
    await using t = await start(options);
    const both = { topics: [defineTopic("mails"), orders], subscription: "s" };
    await expect(t.client.subscribe(both)).rejects.toMatchObject(MISSING);
    await expect(t.client.send(orders, { id: 1 })).rejects.toMatchObject({ ...MISSING, notStored: true });
    await t.admin.topics.createPartitioned("orders", 2);
    const consumer = await t.client.subscribe(both);
    await t.client.send(orders, { id: 2 });
    expect((await consumer.receive()).value).toEqual({ id: 2 });
    expect((await topicsOf(t)).some((name) => name.startsWith("mails"))).toBe(true);
  });

  it("creates none of several topics with a setup, wherever it is in the list", async () => {
    const [first, last] = [owned("first"), owned("last")];
    await using t = await start({ ...options, topics: [first, last] });
    for (const topics of [
      [orders, first],
      [first, orders, last],
      [first, last, orders],
    ])
      await expect(t.client.subscribe({ topics, subscription: "s", type: "Shared" })).rejects.toMatchObject(MISSING);
    expect((await topicsOf(t)).filter((name) => name.startsWith("orders"))).toEqual([]);
  });

  it("opens a topic whose partitions the brokers have deleted", async () => {
    await using t = await start({ ...options, topics: [orders] });
    for (const index of [0, 1]) await t.admin.topics.delete(`orders-partition-${index}`);
    const consumer = await t.client.subscribe(subscribed(orders));
    await t.client.send(orders, { id: 1 });
    expect((await consumer.receive()).topic).toMatch(/orders-partition-[01]$/);
  });
});

describe("a test cluster", () => {
  const deduplication = (t, ...names) =>
    Promise.all(names.map((name) => t.admin.topics.getPolicy(name, "deduplicationEnabled")));

  it("stores a message once that the client resends", async () => {
    const orders = owned("orders", { partitions: 3 });
    await using t = await start({ topics: [subscribed(orders)] });
    await t.client.send(orders, "first", { key: "k" });
    const receipt = t.cluster.faults.holdReceipt();
    const sending = t.client.send(orders, "second", { key: "k" });
    await receipt.arrived();
    await t.cluster.faults.broker(0).kill();
    await t.cluster.faults.broker(0).restart();
    receipt.release();
    await t.time.advance(20_000);
    expect((await sending).isDuplicate).toBe(true);
    expect((await t.messages(orders)).map((message) => message.text())).toEqual(["first", "second"]);
  });

  it("turns on deduplication except where it is declared, for letters, for replication and for others' topics", async () => {
    const dead = owned("dead", { partitions: 2 });
    const topics = [
      owned("alone"),
      owned("off", { policies: { deduplicationEnabled: false } }),
      subscribed(owned("copied"), { replicateSubscriptionState: true }),
      subscribed("theirs"),
      dead,
      subscribed(owned("jobs"), { deadLetterPolicy: { maxRedeliverCount: 1, deadLetterTopic: dead } }),
    ];
    await using t = await start({ topics });
    expect(await deduplication(t, "alone", "jobs", "off")).toEqual([true, true, false]);
    expect(await deduplication(t, "copied", "theirs", "dead", "jobs-s-RETRY")).toEqual(Array(4).fill(undefined));
  });

  it("starts without topic policies", async () => {
    await using t = await start({ topics: [owned("orders")], settings: { topicLevelPoliciesEnabled: false } });
    expect(await topicsOf(t)).toEqual(["orders"]);
  });
});

describe("own sequence ids", () => {
  const UNDECLARED = {
    code: "InvalidConfiguration",
    message: expect.stringContaining("deduplicationEnabled in setup"),
  };

  it.each([{}, { producerName: "import" }])(
    "are rejected if the setup leaves deduplication open, with %j",
    async (named) => {
      const rows = owned("rows", { policies: { messageTTL: 60 } }, named);
      await using t = await start({ topics: [subscribed(rows)] });
      await expect(t.client.createProducer({ topic: rows, initialSequenceId: -1 })).rejects.toMatchObject(UNDECLARED);
      await using producer = await t.client.createProducer({ topic: rows });
      for (const sending of [
        () => t.client.send(rows, "a", { sequenceId: 0 }),
        () => producer.send("a", { sequenceId: 7 }),
        () => producer.send({ data: "a", sequenceId: 0 }),
      ]) {
        await expect(sending()).rejects.toMatchObject({ ...UNDECLARED, notStored: true });
      }
      await producer.send("b", { sequenceId: undefined });
      expect((await t.messages(rows)).map((message) => message.text())).toEqual(["b"]);
    },
  );

  it.each([
    [true, ["7", "9"]],
    [false, ["7", "3", "9"]],
  ])("follow a declared %s", async (deduplicationEnabled, stored) => {
    const rows = owned("rows", { policies: { deduplicationEnabled } }, { producerName: "import" });
    await using t = await start({ topics: [subscribed(rows)] });
    await (await t.client.createProducer({ topic: rows, initialSequenceId: 0 })).close();
    for (const sequenceId of [7, 3, 9]) await t.client.send(rows, `${sequenceId}`, { sequenceId });
    expect((await t.messages(rows)).map((message) => message.text())).toEqual(stored);
  });
});

it.each([1, 3, 5])("keeps unconfirmed messages if another process sends %i under their producerName", async (count) => {
  const orders = defineTopic("orders", { setup: {}, producerName: "service", batchingEnabled: false });
  await using t = await start({ topics: [subscribed(orders)] });
  const { commands } = t.cluster.faults;
  const first = t.createClient();
  await first.send(orders, "a0");
  const lost = commands.drop("SEND", { count: 3 });
  const sending = Promise.all(["a1", "a2", "a3"].map((text) => first.send(orders, text)));
  await t.time.advance(10);
  expect(lost.hits).toBe(3);
  const reconnection = commands.hold("PRODUCER", { count: 1 });
  t.cluster.faults.broker(0).disconnectClients();
  await Promise.all([reconnection.arrived(), t.time.advance(1000)]);
  const others = Array.from({ length: count }, (_, i) => `b${i}`);
  const second = await t.createClient().createProducer({ topic: orders });
  for (const text of others) await second.send(text);
  await second.close();
  reconnection.release();
  await Promise.all([sending, t.time.advance(5000)]);
  expect((await t.messages(orders)).map((message) => message.text())).toEqual(["a0", ...others, "a1", "a2", "a3"]);
});

it("continues the ids of a producerName without a gap if the setup declares deduplication", async () => {
  const orders = defineTopic("orders", {
    setup: { policies: { deduplicationEnabled: true } },
    producerName: "service",
  });
  await using t = await start({ topics: [subscribed(orders)] });
  for (const last of [0, 1]) {
    await using producer = await t.client.createProducer({ topic: orders });
    await producer.send("x");
    expect(producer.lastSequenceId).toBe(last);
  }
});

it("keeps the very first messages of two processes with one producerName", async () => {
  const orders = owned("orders", {}, { producerName: "shop" });
  await using t = await start({ topics: [subscribed(orders)] });
  const { commands } = t.cluster.faults;
  const first = await t.createClient().createProducer({ topic: orders });
  commands.drop("SEND", { count: 1 });
  const sending = first.send("first");
  await t.time.advance(100);
  const reconnection = commands.hold("PRODUCER", { count: 1 });
  t.cluster.faults.broker(0).disconnectClients();
  await Promise.all([reconnection.arrived(), t.time.advance(1000)]);
  const second = await t.createClient().createProducer({ topic: orders });
  await second.send("second");
  await second.close();
  reconnection.release();
  await Promise.all([sending, t.time.advance(5000)]);
  expect((await t.messages(orders)).map((message) => message.text())).toEqual(["second", "first"]);
});

describe("lastSequenceId", () => {
  const ADVICE = /needs deduplicationEnabled in setup.policies.*a new producerName/;

  it.each([
    ["the definition", { producerName: "import" }, {}],
    ["the producer", {}, { producerName: "import" }],
  ])("throws if %s has a name and the setup leaves deduplication open", async (_, defined, own) => {
    const rows = owned("rows", { partitions: 2 }, defined);
    await using t = await start({ topics: [subscribed(rows)] });
    const producer = await t.client.createProducer({ topic: rows, ...own });
    expect(() => producer.lastSequenceId).toThrow(ADVICE);
    await producer.send("one");
    expect(() => producer.lastSequenceId).toThrow(ADVICE);
    expect(() => [inspect(producer, { depth: 5 }), JSON.stringify({ ...producer }), producer.stats()]).not.toThrow();
  });

  it.each([
    [undefined, undefined],
    [true, "import"],
    [false, "import"],
  ])("counts from 0 with deduplicationEnabled %s and the name %s", async (deduplicationEnabled, producerName) => {
    const rows = owned("rows", { policies: { deduplicationEnabled } });
    await using t = await start({ topics: [subscribed(rows)] });
    const producer = await t.client.createProducer({ topic: rows, producerName });
    for (const text of ["one", "two"]) await producer.send(text);
    expect(producer.lastSequenceId).toBe(1);
  });

  it("resumes an import under a new name once the setup declares deduplication", async () => {
    const before = owned("rows", {}, { producerName: "import" });
    const rows = owned("rows", { policies: { deduplicationEnabled: true } }, { producerName: "import-2" });
    await using t = await start({ topics: [subscribed(before)] });
    await t.client.send(before, "earlier");
    for (const stop of [4, 7, 10]) {
      await using producer = await t.client.createProducer({ topic: rows });
      for (let row = producer.lastSequenceId + 1; row < stop; row++) await producer.send(`${row}`);
    }
    expect((await t.messages(rows)).map((message) => message.text()).join("")).toBe("earlier0123456789");
  });
});
