import { autoConsumeSchema, type Consumer, stringSchema } from "@pulsewire/client";
import { startTestCluster, type TestCluster, type TestClusterOptions } from "@pulsewire/server/testing";
import { describe, expect, it } from "vitest";

const SOURCE = "persistent://public/default/source";
const SHADOW = "persistent://public/default/shadow";
const PATH = "/admin/v2/persistent/public/default";

async function start(options: TestClusterOptions = {}): Promise<TestCluster> {
  const t = await startTestCluster({ ...options, network: "memory", clock: "virtual" });
  await t.admin.request("PUT", `${PATH}/source`);
  await t.admin.request("PUT", `${PATH}/shadow`, { body: { "PULSAR.SHADOW_SOURCE": SOURCE } });
  await t.admin.request("PUT", `${PATH}/source/shadowTopics`, { body: [SHADOW] });
  return t;
}

const subscribe = (t: TestCluster, subscription = "s"): Promise<Consumer> =>
  t.client.subscribe({ topic: SHADOW, subscription, initialPosition: "Earliest" });

/** Receives and acknowledges messages. Returns their text and ids. */
async function receive(consumer: Consumer, count: number): Promise<string[]> {
  const found: string[] = [];
  for (let i = 0; i < count; i++) {
    const message = await consumer.receive(5000);
    await consumer.acknowledge(message);
    found.push(`${message.text()} ${message.messageId}`);
  }
  return found;
}

async function expectNoMessage(t: TestCluster, consumer: Consumer): Promise<void> {
  await t.time.advance(5000);
  await t.settle();
  await expect(consumer.receive(1)).rejects.toMatchObject({ code: "Timeout" });
}

describe("a shadow topic", () => {
  it("delivers the messages of its source with their ids to its own subscriptions", async () => {
    await using t = await start();
    const producer = await t.client.createProducer({ topic: SOURCE, batchingEnabled: false });
    const sent = [`a ${await producer.send("a")}`];
    const consumer = await subscribe(t);
    for (const text of ["b", "c"]) sent.push(`${text} ${await producer.send(text)}`);
    expect(await receive(consumer, 3)).toEqual(sent);
    await t.settle();
    const stats = await t.admin.topics.stats(SHADOW);
    expect(stats.subscriptions.s?.msgBacklog).toBe(0);
    expect(await t.admin.topics.stats(SOURCE)).toMatchObject({ storageSize: stats.storageSize, subscriptions: {} });
  });

  it("rejects messages of producers", async () => {
    await using t = await start();
    const producer = await t.client.createProducer({ topic: SHADOW, batchingEnabled: false });
    await expect(producer.send("a")).rejects.toThrow("Cannot send messages to a shadow topic");
  });

  it("stops getting messages when its source no longer lists it, and catches up when listed again", async () => {
    await using t = await start();
    const producer = await t.client.createProducer({ topic: SOURCE });
    const consumer = await subscribe(t);
    await producer.send("a");
    expect(await receive(consumer, 1)).toHaveLength(1);
    await t.admin.request("DELETE", `${PATH}/source/shadowTopics`);
    await t.settle();
    await producer.send("b");
    expect((await t.admin.topics.stats(SHADOW)).subscriptions.s?.msgBacklog).toBe(0);
    await t.admin.request("PUT", `${PATH}/source/shadowTopics`, { body: [SHADOW] });
    expect((await receive(consumer, 1))[0]).toMatch(/^b /);
  });

  it("has the messages that its source stored when it was created, even if it is not listed", async () => {
    await using t = await startTestCluster({ network: "memory", clock: "virtual" });
    const producer = await t.client.createProducer({ topic: SOURCE });
    const id = await producer.send("a");
    await t.admin.request("PUT", `${PATH}/shadow`, { body: { "PULSAR.SHADOW_SOURCE": SOURCE } });
    await producer.send("b");
    await t.admin.topics.unload("shadow");
    const consumer = await subscribe(t);
    expect(await receive(consumer, 1)).toEqual([`a ${id}`]);
    await expectNoMessage(t, consumer);
    await t.admin.request("PUT", `${PATH}/source/shadowTopics`, { body: [SHADOW] });
    expect((await receive(consumer, 1))[0]).toMatch(/^b /);
  });

  it("gets no messages while its source does not list it, even after an unload", async () => {
    await using t = await start();
    const producer = await t.client.createProducer({ topic: SOURCE });
    const consumer = await subscribe(t);
    await producer.send("a");
    await receive(consumer, 1);
    await t.admin.request("DELETE", `${PATH}/source/shadowTopics`);
    await t.settle();
    await producer.send("b");
    await t.admin.topics.unload("shadow");
    await expectNoMessage(t, consumer);
    await t.admin.request("PUT", `${PATH}/source/shadowTopics`, { body: [SHADOW] });
    expect((await receive(consumer, 1))[0]).toMatch(/^b /);
  });

  it.each(["source", "shadow"])("continues after its %s was unloaded", async (unloaded) => {
    await using t = await start({ brokers: 2 });
    const producer = await t.client.createProducer({ topic: SOURCE });
    const consumer = await subscribe(t);
    await producer.send("a");
    await receive(consumer, 1);
    await t.admin.topics.unload(unloaded);
    await producer.send("b");
    expect((await receive(consumer, 1))[0]).toMatch(/^b /);
  });

  it("continues after the brokers have crashed", async () => {
    await using t = await start({ brokers: 2 });
    const producer = await t.client.createProducer({ topic: SOURCE });
    const consumer = await subscribe(t);
    for (const broker of [0, 1]) {
      await producer.send(`before ${broker}`);
      expect((await receive(consumer, 1))[0]).toContain(`before ${broker}`);
      await t.cluster.faults.broker(broker).restart();
      await producer.send(`after ${broker}`);
      expect((await receive(consumer, 1))[0]).toContain(`after ${broker}`);
    }
  });

  it("loses the messages that its source deletes", async () => {
    await using t = await start();
    const producer = await t.client.createProducer({ topic: SOURCE });
    await (await subscribe(t)).close();
    await producer.send("a");
    await t.admin.topics.unload(SOURCE);
    await producer.send("b");
    await t.admin.request("POST", `${PATH}/source/trim`);
    expect((await receive(await subscribe(t), 1))[0]).toMatch(/^b /);
  });

  it("ends when its source is terminated", async () => {
    await using t = await start();
    const producer = await t.client.createProducer({ topic: SOURCE });
    await producer.send("a");
    const consumer = await subscribe(t);
    await receive(consumer, 1);
    expect(consumer.hasReachedEndOfTopic).toBe(false);
    await t.admin.topics.terminate(SOURCE);
    await t.settle();
    expect(consumer.hasReachedEndOfTopic).toBe(true);
    await expect(t.admin.topics.terminate(SHADOW)).rejects.toThrow("Terminate is not allowed on shadow topic");
  });

  it("is empty after its source was deleted", async () => {
    await using t = await start();
    await (await t.client.createProducer({ topic: SOURCE })).send("a");
    const deleting = t.admin.request("DELETE", `${PATH}/source`);
    await expect(deleting).rejects.toMatchObject({ status: 422, reason: expect.stringContaining("shadow topics") });
    await t.admin.request("DELETE", `${PATH}/source?force=true`);
    expect((await t.admin.topics.stats(SHADOW)).storageSize).toBe(0);
    await t.admin.topics.delete(SHADOW);
    expect(await t.admin.topics.list("public/default")).toEqual([]);
  });

  it("keeps the messages of its source when it is deleted", async () => {
    await using t = await start();
    await (await t.client.createProducer({ topic: SOURCE })).send("a");
    await receive(await subscribe(t), 1);
    await t.admin.request("DELETE", `${PATH}/shadow?force=true`);
    await t.admin.topics.unload(SOURCE);
    expect(await t.messages(SOURCE)).toHaveLength(1);
  });

  it("has the partitions and the schema of its source", async () => {
    await using t = await startTestCluster({ network: "memory", clock: "virtual" });
    await t.admin.request("PUT", `${PATH}/source/partitions`, { body: 2 });
    const properties = { "PULSAR.SHADOW_SOURCE": SOURCE };
    const create = (partitions: number): Promise<unknown> =>
      t.admin.request("PUT", `${PATH}/shadow/partitions`, { body: { partitions, properties } });
    await expect(create(3)).rejects.toMatchObject({ status: 412, reason: expect.stringContaining("2 partitions") });
    await create(2);
    await t.admin.request("PUT", `${PATH}/source/shadowTopics`, { body: [SHADOW] });
    const producer = await t.client.createProducer({ topic: SOURCE, schema: stringSchema() });
    const consumer = await t.client.subscribe({ topic: SHADOW, subscription: "s", schema: autoConsumeSchema() });
    await Promise.all(["a", "b", "c", "d"].map((text) => producer.send(text)));
    const values: unknown[] = [];
    for (let i = 0; i < 4; i++) values.push((await consumer.receive(5000)).value.nativeValue);
    expect(values.sort()).toEqual(["a", "b", "c", "d"]);
  });

  it("gets the messages of partitions that its source gets later", async () => {
    await using t = await startTestCluster({ network: "memory", clock: "virtual" });
    const properties = { "PULSAR.SHADOW_SOURCE": SOURCE };
    await t.admin.request("PUT", `${PATH}/source/partitions`, { body: 1 });
    for (const name of ["shadow", "later"])
      await t.admin.request("PUT", `${PATH}/${name}/partitions`, { body: { partitions: 1, properties } });
    await t.admin.request("PUT", `${PATH}/source/shadowTopics`, { body: [SHADOW] });
    const consumers = [await subscribe(t), await t.client.subscribe({ topic: "later", subscription: "s" })];
    await expect(t.admin.topics.updatePartitions(SHADOW, 3)).rejects.toMatchObject({ status: 412 });
    await t.admin.topics.updatePartitions(SOURCE, 3);
    expect(await t.admin.topics.partitions(SHADOW)).toBe(3);
    const producer = await t.client.createProducer({ topic: SOURCE, batchingEnabled: false });
    const texts = ["a", "b", "c", "d", "e", "f"];
    for (const text of texts) await producer.send(text);
    await t.admin.request("PUT", `${PATH}/source/shadowTopics`, {
      body: [SHADOW, "persistent://public/default/later"],
    });
    // Clients check for new partitions once a minute.
    await t.time.advance(60_000);
    for (const consumer of consumers) {
      const found: string[] = [];
      for (const _ of texts) found.push((await consumer.receive(5000)).text());
      expect(found.sort()).toEqual(texts);
    }
  });
});

describe("the source of a shadow topic", () => {
  it.each([
    ["persistent://public/default/missing", 404],
    [SHADOW, 412],
    ["non-persistent://public/default/source", 412],
    ["a/b", 412],
  ])("cannot be %s", async (source, status) => {
    await using t = await start();
    const body = { "PULSAR.SHADOW_SOURCE": source };
    await expect(t.admin.request("PUT", `${PATH}/other`, { body })).rejects.toMatchObject({ status });
    await expect(t.admin.request("GET", `${PATH}/other/properties`)).rejects.toMatchObject({ status: 404 });
  });

  it("cannot change", async () => {
    await using t = await start();
    const body = { "PULSAR.SHADOW_SOURCE": "persistent://public/default/other" };
    await expect(t.admin.request("PUT", `${PATH}/shadow/properties`, { body })).rejects.toMatchObject({ status: 412 });
    await expect(t.admin.request("PUT", `${PATH}/source/properties`, { body })).rejects.toMatchObject({ status: 412 });
  });

  it.each([
    [[], 412, "Cannot specify empty shadow topics"],
    [["persistent://public/default/missing"], 412, "not exists"],
    [["non-persistent://public/default/shadow"], 412, "Only persistent topic"],
    [["a/b"], 403, "Invalid shadow topic name"],
    [[SHADOW, SOURCE], 412, "source is not a shadow topic of"],
    [["persistent://public/default/ordinary"], 412, "ordinary is not a shadow topic of"],
  ])("cannot list %j", async (body, status, reason) => {
    await using t = await start();
    await t.admin.topics.create("ordinary");
    const listing = t.admin.request("PUT", `${PATH}/source/shadowTopics`, { body });
    await expect(listing).rejects.toMatchObject({ status, reason: expect.stringContaining(reason) });
    expect(await t.admin.request("GET", `${PATH}/source/shadowTopics`)).toEqual([SHADOW]);
  });
});
