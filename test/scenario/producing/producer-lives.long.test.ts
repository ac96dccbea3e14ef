import { defineTopic, jsonSchema, PulsarClient, type ServiceUrlControl } from "@pulsewire/client";
import { startTestCluster } from "@pulsewire/server/testing";
import { describe, expect, it, onTestFinished } from "vitest";
import { TcpRelay } from "../../support/tcp-relay.ts";
import { REST, TOPIC } from "../scalable/scalable-load.ts";

const topic = "t";
const withField = (name: string) =>
  jsonSchema({ definition: { type: "record", name: "Order", fields: [{ name, type: "int", default: 0 }] } });

async function startCluster() {
  const t = await startTestCluster({ settings: { brokerDeduplicationEnabled: true } });
  onTestFinished(() => t.close());
  return t;
}

/** Starts a client whose connections can be cut, and then lead to another cluster under the same address. */
async function connect(cluster) {
  const relay = await TcpRelay.open(cluster.serviceUrl);
  let control: ServiceUrlControl;
  const initial = { serviceUrl: relay.url };
  const client = new PulsarClient({
    serviceUrlProvider: { initial, start: (given) => (control = given), close: () => undefined },
  });
  onTestFinished(() => client.close().then(() => relay.close()));
  return {
    client,
    async cut() {
      relay.intercept = (near) => near.destroy();
      relay.cut();
      await expect.poll(() => client.health().ready).toBe(false);
    },
    restart(next) {
      relay.target = next.serviceUrl;
      relay.intercept = undefined;
    },
    failover: ({ serviceUrl }) => control.switchTo({ serviceUrl }),
  };
}

describe.each(["failover", "restart"])("after a %s to a cluster with other data", (change) => {
  async function start(options) {
    const link = await connect(await startCluster());
    const next = await startCluster();
    const consumer = await next.client.subscribe({ topic, subscription: "s" });
    const producer = await link.client.createProducer<unknown>({ topic, batchingEnabled: false, ...options });
    return { link, next, consumer, producer };
  }

  it.each([{}, { chunkingEnabled: true, chunkMaxMessageSize: 3 }])(
    "pending messages get its schema versions: %o",
    async (options) => {
      const { link, next, consumer, producer } = await start({ schema: withField("a"), ...options });
      const own = { value: { b: 1 }, schema: withField("b") };
      await producer.send(own);
      await consumer.close();
      for (const name of "bca") await next.client.createProducer({ topic, schema: withField(name) });
      await link.cut();
      const pending = [producer.send({ value: { a: 1 } }), producer.send(own)];
      link[change](next);
      await Promise.all([...pending, producer.send(own)]);
      const reader = await next.client.subscribe({ topic, subscription: "s" });
      for (const version of [2, 0, 0]) expect((await reader.receive()).schemaVersion.at(-1)).toBe(version);
    },
  );

  it.each([
    { isOpen: true },
    { isOpen: false },
    { isOpen: false, sequenceId: 1 },
    { isOpen: false, producerName: "chosen" },
  ])("another producer of the same name costs no message: %o", async ({ isOpen, producerName, sequenceId }) => {
    const { link, next, consumer, producer } = await start({ producerName });
    await producer.send("before");
    const other = await next.client.createProducer({ topic, producerName: producer.producerName });
    for (const text of "123") await other.send(text);
    if (!isOpen) await other.close();
    await link.cut();
    const pending = [producer.send({ data: "4", sequenceId }), producer.send("5")];
    link[change](next);
    await Promise.all(pending);
    await producer.send("6");
    for (const text of "123456") expect((await consumer.receive()).text()).toBe(text);
  });
});

it("uses the partitions and epochs of the cluster after a failover", async () => {
  const east = await startCluster();
  const west = await startCluster();
  await east.admin.topics.createPartitioned(topic, 4);
  await west.admin.topics.createPartitioned(topic, 2);
  const options = { topic, accessMode: "Exclusive" } as const;
  for (let epoch = 0; epoch < 2; epoch++) await (await west.client.createProducer(options)).close();
  const link = await connect(east);
  const producer = await link.client.createProducer(options);
  link.failover(west);
  const ids = await Promise.all([..."0123"].map((key) => producer.send({ key, data: key })));
  expect(ids.map(({ partition }) => partition)).toEqual([0, 1, 0, 1]);
});

it.each(["Exclusive", "WaitForExclusive"] as const)(
  "a producer with %s releases all partitions when another one has taken the first",
  async (accessMode) => {
    const t = await startCluster();
    await t.admin.topics.createPartitioned(topic, 2);
    const link = await connect(t);
    const leader = await link.client.createProducer({ topic, accessMode });
    await link.cut();
    const rival = await t.client.createProducer({ topic: "t-partition-0", accessMode: "WaitForExclusive" });
    const standby = t.client.createProducer({ topic, accessMode: "WaitForExclusive" });
    const sent = leader.send({ key: "0", data: "stale" }).catch(({ code }) => code);
    link.restart(t);
    if (accessMode === "Exclusive") await sent;
    else
      await expect
        .poll(async () => (await t.admin.topics.stats("t-partition-0")).waitingPublishers, { timeout: 20_000 })
        .toBe(2);
    await t.admin.topics.updatePartitions(topic, 3);
    await rival.close();
    expect((await standby).numberOfPartitions).toBe(3);
    await (await standby).close();
    expect(await sent).toBe("ProducerFenced");
  },
);

it("gives a scalable topic to one waiting producer after another, also across a split", async () => {
  const t = await startCluster();
  await t.admin.request("PUT", `${REST}?numInitialSegments=2`);
  const opening = [1, 2].map(() => t.client.createProducer({ topic: TOPIC, accessMode: "WaitForExclusive" }));
  const sendAll = (producer) => Promise.all([..."01234567"].map((key) => producer.send({ key, data: key })));
  const leader = await Promise.race(opening);
  await sendAll(leader);
  await t.admin.request("POST", `${REST}/split/0`);
  await sendAll(leader);
  await leader.close();
  expect(await sendAll((await Promise.all(opening)).find((producer) => producer !== leader))).toHaveLength(8);
});

it("client.send waits as a standby for longer than the default send timeout", async () => {
  await using t = await startTestCluster({ clock: "virtual" });
  const leader = await t.client.createProducer({ topic, accessMode: "Exclusive" });
  const standby = defineTopic(topic, { accessMode: "WaitForExclusive" });
  const sent = Promise.allSettled(["a", "b"].map((text) => t.client.send(standby, text)));
  await t.time.advance(120_000);
  expect(JSON.stringify(t.client.health().stalls)).toContain("waits for exclusive access");
  await leader.close();
  await t.time.advance(1000);
  expect(await sent).toMatchObject([{ status: "fulfilled" }, { status: "fulfilled" }]);
  expect((await t.messages(topic)).map((message) => message.text())).toEqual(["a", "b"]);
});
