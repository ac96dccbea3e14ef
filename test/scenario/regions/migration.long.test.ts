import { type Consumer, defineTopic, FinalError, jsonSchema, MessageId, PulsarClient } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { avroSchema } from "@pulsewire/client/avro";
import { startCluster } from "@pulsewire/server";
import { startTestCluster, type TestCluster } from "@pulsewire/server/testing";
import { describe, expect, it } from "vitest";
import { z } from "zod";

const CLUSTER = "/admin/v2/clusters/standalone/migrate";
const NAMESPACE = "/admin/v2/namespaces/public/default/migration";

/** Sets where the topics of a cluster are migrated to, and whether all of them are. */
async function migrate(blue: TestCluster, green: TestCluster, migrated = true): Promise<void> {
  const body = { serviceUrl: green.adminUrl, brokerServiceUrl: green.serviceUrl };
  await blue.admin.request("POST", `${CLUSTER}?migrated=${migrated}`, { body });
}

const subscribe = (t: TestCluster, topic = "orders"): Promise<Consumer> =>
  t.client.subscribe({ topic, subscription: "billing", initialPosition: "Earliest" });

async function next(consumer: Consumer): Promise<string> {
  const message = await consumer.receive(5000);
  await consumer.acknowledge(message);
  return message.text();
}

describe("after the migration of a cluster", () => {
  it("messages and acknowledgements of an older transaction are rejected", async () => {
    await using blue = await startTestCluster();
    await using green = await startTestCluster();
    const producer = await blue.client.createProducer({ topic: "t" });
    const transaction = await blue.client.newTransaction();
    await producer.send({ data: "a", transaction });
    // Both clusters number their transactions from 0, so this one has the same id.
    const other = await green.client.newTransaction();
    const rival = await green.client.createProducer({ topic: "t", producerName: "rival" });
    await rival.send({ data: "b", transaction: other });
    await migrate(blue, green);
    await producer.send("c");
    await expect(producer.send({ data: "d", transaction })).rejects.toMatchObject({ code: "InvalidTxnStatus" });
    await expect(transaction.commit()).rejects.toMatchObject({ code: "TransactionHasFailedOperation" });
    await other.abort();
    await producer.send("e");
    const consumer = await subscribe(green, "t");
    expect([await next(consumer), await next(consumer)]).toEqual(["c", "e"]);
  });

  it("producers and consumers continue on the other cluster", async () => {
    await using blue = await startTestCluster();
    await using green = await startTestCluster();
    const consumer = await subscribe(blue);
    const producer = await blue.client.createProducer({ topic: "orders" });
    await producer.send("in blue");
    expect(await next(consumer)).toBe("in blue");
    await migrate(blue, green);
    await producer.send("in green");
    expect(await next(consumer)).toBe("in green");
    expect((await green.messages("orders")).map((m) => m.text())).toEqual(["in green"]);
  });

  it("consumers, readers and dead letters use the schema versions of the other cluster", async () => {
    await using blue = await startTestCluster();
    await using green = await startTestCluster();
    const topicOf = (topic, order) => {
      const fields = [...order].map((name) => ({ name, type: "int" }));
      return defineTopic(topic, { schema: avroSchema({ type: "record", name: "R", fields }) });
    };
    const topic = topicOf("t", "ab");
    const value = { a: 1, b: 2 };
    const deadLetterPolicy = { maxRedeliverCount: 1 };
    const consumer = await blue.client.subscribe({ topic, subscription: "s", type: "Shared", deadLetterPolicy });
    const letters = await green.client.subscribe({ topic: topicOf("t-s-DLQ", "ab"), subscription: "test" });
    await green.client.send(topicOf("t", "ba"), value);
    await migrate(blue, green);
    const seen = [];
    void consumer.run((message) => {
      seen.push(message.value);
      throw new FinalError("never");
    });
    seen.push((await letters.receive()).value);
    const reader = await blue.client.createReader({ topic, startMessageId: MessageId.earliest });
    seen.push((await reader.readNext()).value);
    expect(seen).toEqual([value, value, value]);
  });

  it.each(["before", "after"])("a producer that opened %s it adapts to the new schema", async (when) => {
    await using blue = await startTestCluster();
    await using green = await startTestCluster();
    const schema = jsonSchema(z.object({ id: z.string() }));
    const definition = { type: "record", name: "Other", fields: [{ name: "id", type: ["null", "string"] }] };
    await green.client.createProducer({ topic: "t", schema: jsonSchema({ definition }) });
    await (await blue.client.createProducer({ topic: "t", schema })).close();
    if (when === "after") await migrate(blue, green);
    const consumer = await blue.client.subscribe({ topic: "t", schema, subscription: "s" });
    const producer = await blue.client.createProducer({ topic: "t", schema });
    if (when === "before") await migrate(blue, green);
    await producer.send({ value: { id: "a" } });
    expect((await consumer.receive({ timeoutMs: 20_000 })).value).toEqual({ id: "a" });
    expect(await green.messages("t")).toHaveLength(1);
  });

  it("a producer that is sending loses no message and repeats none", async () => {
    await using blue = await startTestCluster();
    await using green = await startTestCluster();
    const producer = await blue.client.createProducer({ topic: "orders", batchingEnabled: false });
    const sending = Array.from({ length: 500 }, (_, i) => producer.send(String(i)));
    const migrating = migrate(blue, green);
    for (let i = 500; i < 1000; i++) sending.push(producer.send(String(i)));
    await Promise.all([...sending, migrating]);
    await producer.send("1000");
    const stored = [...(await blue.messages("orders")), ...(await green.messages("orders"))].map((m) =>
      Number(m.text()),
    );
    expect(stored).toEqual(Array.from({ length: 1001 }, (_, i) => i));
    expect((await green.messages("orders")).length).toBeGreaterThan(0);
  });

  it("consumers first receive and acknowledge the messages that are left", async () => {
    await using blue = await startTestCluster();
    await using green = await startTestCluster();
    const consumer = await subscribe(blue);
    const producer = await blue.client.createProducer({ topic: "orders" });
    await producer.send("first");
    await producer.send("second");
    const first = await consumer.receive(5000);
    await migrate(blue, green);
    await producer.send("third");
    const second = await consumer.receive(5000);
    expect([first.text(), second.text()]).toEqual(["first", "second"]);
    await blue.settle();
    expect((await blue.admin.topics.stats("orders")).subscriptions.billing?.consumers).toHaveLength(1);
    await consumer.acknowledge(first);
    await consumer.acknowledge(second);
    expect(await next(consumer)).toBe("third");
  });

  it.each(["earliest", "latest"] as const)("a reader that started at %s reads every message", async (start) => {
    await using blue = await startTestCluster();
    await using green = await startTestCluster();
    const producer = await blue.client.createProducer({ topic: "orders" });
    const reader = await blue.client.createReader({ topic: "orders", startMessageId: MessageId[start] });
    for (const text of ["b1", "b2", "b3"]) await producer.send(text);
    for (const text of ["b1", "b2", "b3"]) expect((await reader.readNext(5000)).text()).toBe(text);
    await migrate(blue, green);
    for (const text of ["g1", "g2", "g3", "g4"]) await producer.send(text);
    for (const text of ["g1", "g2", "g3", "g4"]) {
      await expect.poll(() => reader.hasMessageAvailable()).toBe(true);
      expect((await reader.readNext(5000)).text()).toBe(text);
    }
    expect(await reader.hasMessageAvailable()).toBe(false);
  });

  it("a reader first reads the messages that are left", async () => {
    await using blue = await startTestCluster();
    await using green = await startTestCluster();
    const reader = await blue.client.createReader({
      topic: "orders",
      startMessageId: MessageId.earliest,
      receiverQueueSize: 1,
    });
    for (const text of "123") await blue.client.send("orders", text);
    await migrate(blue, green);
    await blue.client.send("orders", "4");
    for (const text of "1234") expect((await reader.readNext()).text()).toBe(text);
  });

  it("a consumer misses no message that was sent before it moves", async () => {
    await using blue = await startTestCluster();
    await using green = await startTestCluster();
    const consumer = await blue.client.subscribe({ topic: "orders", subscription: "billing" });
    const producer = await blue.client.createProducer({ topic: "orders" });
    await producer.send("in blue");
    const last = await consumer.receive(5000);
    await migrate(blue, green);
    await producer.send("in green");
    await consumer.acknowledge(last);
    expect(await next(consumer)).toBe("in green");
  });

  it("a late acknowledgement does not acknowledge a message of the other cluster", async () => {
    await using blue = await startTestCluster();
    await using green = await startTestCluster();
    const consumer = await subscribe(blue);
    const producer = await blue.client.createProducer({ topic: "orders" });
    await producer.send("in blue");
    const late = await consumer.receive(5000);
    const transaction = await blue.client.newTransaction();
    await migrate(blue, green);
    await producer.send("in green");
    await blue.admin.subscriptions.skipAll("orders", "billing");
    const current = await consumer.receive(5000);
    expect([current.text(), `${current.messageId}`]).toEqual(["in green", `${late.messageId}`]);
    await consumer.acknowledge(late);
    await consumer.acknowledgeCumulative(late);
    await expect(consumer.acknowledge(late, { transaction })).rejects.toThrow("was migrated to another cluster");
    await consumer.close();
    expect((await green.admin.topics.stats("orders")).subscriptions.billing?.msgBacklog).toBe(1);
  });

  it("a draining client does not wait for messages that were skipped on the old cluster", async () => {
    await using blue = await startTestCluster();
    await using green = await startTestCluster();
    const consumer = await subscribe(blue);
    await (await blue.client.createProducer({ topic: "orders" })).send("in blue");
    await consumer.receive(5000);
    const closing = blue.client.close({ drain: true });
    await migrate(blue, green);
    await blue.admin.subscriptions.skipAll("orders", "billing");
    expect(await closing).toMatchObject({ drained: true });
  });

  it("clients of a partitioned topic wait until it exists on the other cluster", async () => {
    await using blue = await startTestCluster();
    await using green = await startTestCluster();
    await blue.admin.topics.createPartitioned("orders", 2);
    const consumer = await subscribe(blue);
    const producer = await blue.client.createProducer({ topic: "orders" });
    await migrate(blue, green);
    const sending = Promise.all(["a", "b"].map((text) => producer.send(text)));
    const rejected = (): number =>
      blue.client.health().disconnected.filter(({ error }) => error?.code === "NotAllowedError").length;
    await expect.poll(rejected).toBe(4);
    await green.admin.topics.createPartitioned("orders", 2);
    await sending;
    expect([await next(consumer), await next(consumer)].sort()).toEqual(["a", "b"]);
  });

  it("new producers and consumers connect to the other cluster", async () => {
    await using blue = await startTestCluster();
    await using green = await startTestCluster();
    await (await blue.client.createProducer({ topic: "old" })).send("in blue");
    await migrate(blue, green);
    for (const topic of ["old", "new", "non-persistent://public/default/new"]) {
      const consumer = await subscribe(blue, topic);
      const producer = await blue.client.createProducer({ topic });
      await producer.send("in green");
      if (topic === "old") expect(await next(consumer)).toBe("in blue");
      expect(await next(consumer)).toBe("in green");
    }
    await blue.admin.topics.unload("old");
    await expect(blue.admin.topics.stats("old")).rejects.toMatchObject({ reason: expect.stringContaining("migrated") });
  });

  it("a typed service opens new topics and stores dead letters without the old cluster", async () => {
    await using blue = await startCluster({ clusterName: "blue" });
    await using green = await startCluster({ clusterName: "green" });
    await using app = new PulsarClient({ serviceUrl: blue.serviceUrl });
    const schema = jsonSchema(z.object({ id: z.string() }));
    const topic = defineTopic("invoices", { schema });
    await new PulsarAdmin({ serviceUrl: green.adminUrl }).topics.createPartitioned("invoices", 2);
    const body = { serviceUrl: green.adminUrl, brokerServiceUrl: green.serviceUrl };
    const admin = new PulsarAdmin({ serviceUrl: blue.adminUrl });
    await admin.request("POST", "/admin/v2/clusters/blue/migrate?migrated=true", { body });
    await app.send("orders", "moved");
    await blue.close();

    const deadLetterPolicy = { maxRedeliverCount: 1 };
    const worker = await app.subscribe({ topic, subscription: "s", type: "Shared", deadLetterPolicy });
    const letters = await app.subscribe({ topic: "invoices-s-DLQ", schema, subscription: "check" });
    const matching = await app.subscribe({
      topicsPattern: "persistent://public/default/invoices",
      schema,
      subscription: "all",
    });
    const reader = await app.createReader({ topic, startMessageId: MessageId.earliest });
    void worker.run(() => Promise.reject(new FinalError("never")));
    await app.send(topic, { id: "a" });
    const messages = await Promise.all([letters.receive(), matching.receive(), reader.readNext()]);
    expect(messages.map(({ value }) => value)).toEqual([{ id: "a" }, { id: "a" }, { id: "a" }]);
  });

  it("clients of a non-persistent topic continue on the other cluster", async () => {
    await using blue = await startTestCluster();
    await using green = await startTestCluster();
    const topic = "non-persistent://public/default/prices";
    const consumer = await subscribe(blue, topic);
    const producer = await blue.client.createProducer({ topic });
    await migrate(blue, green);
    await expect
      .poll(async () => (await green.admin.topics.stats(topic)).subscriptions.billing?.consumers.length)
      .toBe(1);
    await producer.send("in green");
    expect(await next(consumer)).toBe("in green");
  });
});

it("a migrated namespace does not affect other namespaces", async () => {
  await using blue = await startTestCluster();
  await using green = await startTestCluster();
  await blue.admin.namespaces.create("public/other");
  await migrate(blue, green, false);
  await blue.admin.request("POST", NAMESPACE, { body: true });
  expect(await blue.admin.request("GET", "/admin/v2/namespaces/public/default")).toMatchObject({ migrated: true });
  await (await blue.client.createProducer({ topic: "orders" })).send("in green");
  await (await blue.client.createProducer({ topic: "public/other/orders" })).send("in blue");
  expect(await green.messages("orders")).toHaveLength(1);
  expect(await blue.messages("public/other/orders")).toHaveLength(1);
  await blue.admin.request("POST", NAMESPACE, { body: false });
  await (await blue.client.createProducer({ topic: "later" })).send("in blue");
  expect(await blue.messages("later")).toHaveLength(1);
});

describe("the migration of a cluster", () => {
  it.each([
    ["standalone/migrate?migrated=true", {}, 400, "Cluster url must not be empty"],
    ["standalone/migrate?migrated=true", { brokerServiceUrl: "http://green:8080" }, 400, "pulsar://"],
    ["missing/migrate?migrated=true", { brokerServiceUrl: "pulsar://green:6650" }, 404, "does not exist"],
  ])("rejects %s with %j", async (path, body, status, reason) => {
    await using blue = await startTestCluster();
    const migrating = blue.admin.request("POST", `/admin/v2/clusters/${path}`, { body });
    await expect(migrating).rejects.toMatchObject({ status, reason: expect.stringContaining(reason) });
    await expect(blue.admin.request("GET", CLUSTER)).rejects.toMatchObject({ status: 404 });
  });

  it("returns the addresses of the other cluster", async () => {
    await using blue = await startTestCluster();
    const migratedClusterUrl = { brokerServiceUrl: "pulsar://green:6650" };
    await blue.admin.request("POST", `${CLUSTER}?migrated=true`, { body: migratedClusterUrl });
    expect(await blue.admin.request("GET", CLUSTER)).toMatchObject({ migrated: true, migratedClusterUrl });
  });
});
