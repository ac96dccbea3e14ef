import { type Consumer, MessageId, PulsarClient, type Reader } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { type Clusters, startClusters } from "@pulsewire/server/regions";
import { expect, it } from "vitest";

const TOPIC = "persistent://public/default/orders";
const HOUR_MS = 3_600_000;

/** Two clusters that replicate their messages, and a client and an admin client for each. */
async function start() {
  const clusters = await startClusters({ regions: ["blue", "green"], replicatedNamespaces: ["public/default"] });
  const side = (region: string) => {
    const { serviceUrl, adminUrl } = clusters.cluster(region);
    return { client: new PulsarClient({ serviceUrl }), admin: new PulsarAdmin({ serviceUrl: adminUrl }) };
  };
  const [blue, green] = [side("blue"), side("green")];
  return {
    blue,
    green,
    migrate: () => migrate(clusters, blue.admin),
    async [Symbol.asyncDispose]() {
      await Promise.all([blue.client.close(), green.client.close()]);
      await clusters[Symbol.asyncDispose]();
    },
  };
}

async function migrate(clusters: Clusters, admin: PulsarAdmin): Promise<void> {
  const { serviceUrl, adminUrl } = clusters.cluster("green");
  const body = { serviceUrl: adminUrl, brokerServiceUrl: serviceUrl };
  await admin.request("POST", "/admin/v2/clusters/blue/migrate?migrated=true", { body });
}

async function read(reader: Reader, count: number): Promise<string[]> {
  const texts: string[] = [];
  while (texts.length < count) texts.push((await reader.readNext(10_000)).text());
  return texts;
}

async function receive(consumer: Consumer, count: number): Promise<string[]> {
  const texts: string[] = [];
  while (texts.length < count) {
    const message = await consumer.receive(10_000);
    await consumer.acknowledge(message);
    texts.push(message.text());
  }
  return texts;
}

it("readers and table views continue with the next message, and leave no subscription behind", async () => {
  await using test = await start();
  const { blue, green } = test;
  const producer = await blue.client.createProducer({ topic: TOPIC, batchingEnabled: false });
  await producer.send({ data: "old", key: "k" });
  const fromStart = await blue.client.createReader({ topic: TOPIC, startMessageId: MessageId.earliest });
  const fromEnd = await blue.client.createReader({ topic: TOPIC, startMessageId: MessageId.latest });
  const view = await blue.client.createTableView({ topic: TOPIC });
  expect(await read(fromStart, 1)).toEqual(["old"]);
  await test.migrate();
  await producer.send({ data: "new 1", key: "k" });
  await producer.send({ data: "new 2", key: "k" });
  expect(await read(fromStart, 2)).toEqual(["new 1", "new 2"]);
  expect(await read(fromEnd, 2)).toEqual(["new 1", "new 2"]);
  expect([await fromStart.hasMessageAvailable(), await fromEnd.hasMessageAvailable()]).toEqual([false, false]);
  await expect.poll(() => new TextDecoder().decode(view.get("k") as Uint8Array)).toBe("new 2");
  await Promise.all([fromStart.close(), fromEnd.close(), view.close()]);
  await expect.poll(async () => Object.keys((await green.admin.topics.stats(TOPIC)).subscriptions)).toEqual([]);
});

it("a reader that has read nothing on the new cluster keeps its place when it reconnects", async () => {
  await using test = await start();
  const { blue, green } = test;
  const producer = await blue.client.createProducer({ topic: TOPIC });
  await producer.send("old");
  const reader = await blue.client.createReader({
    readerName: "own",
    topic: TOPIC,
    startMessageId: MessageId.earliest,
  });
  expect(await read(reader, 1)).toEqual(["old"]);
  await test.migrate();
  const consumers = async (): Promise<number> => {
    const { subscriptions } = await green.admin.topics.stats(TOPIC);
    // The old cluster first prepares the subscription with a consumer of its own.
    return Object.values(subscriptions)
      .flatMap((subscription) => subscription.consumers)
      .filter(({ consumerName }) => consumerName === "own").length;
  };
  await expect.poll(consumers).toBe(1);
  expect(await reader.hasMessageAvailable()).toBe(false);
  await green.admin.topics.unload(TOPIC);
  await producer.send("new");
  expect(await read(reader, 1)).toEqual(["new"]);
});

it("consumers do not wait for delayed messages, which the new cluster delivers", async () => {
  await using test = await start();
  const { blue, green } = test;
  const subscribe = { topic: TOPIC, subscription: "workers", type: "Shared" } as const;
  const consumer = await blue.client.subscribe(subscribe);
  const producer = await blue.client.createProducer({ topic: TOPIC, batchingEnabled: false });
  await producer.send("a");
  await producer.send({ data: "in an hour", deliverAfterMs: HOUR_MS });
  await producer.send("b");
  expect(await receive(consumer, 2)).toEqual(["a", "b"]);
  await test.migrate();
  await producer.send("c");
  expect(await receive(consumer, 1)).toEqual(["c"]);
  const stats = async () => (await green.admin.topics.stats(TOPIC)).subscriptions.workers;
  await expect.poll(async () => (await stats())?.msgBacklog).toBe(1);
  expect(await stats()).toMatchObject({ msgDelayed: 1 });
  expect((await blue.admin.topics.stats(TOPIC)).subscriptions.workers?.msgBacklog).toBe(0);
});

it("consumers do not wait for a message that they reject again and again", async () => {
  await using test = await start();
  const { blue } = test;
  const options = { topic: TOPIC, subscription: "workers", type: "Shared", negativeAckRedeliveryDelayMs: 10 } as const;
  const consumer = await blue.client.subscribe(options);
  const producer = await blue.client.createProducer({ topic: TOPIC, batchingEnabled: false });
  for (const text of ["a", "bad", "b"]) await producer.send(text);
  const seen: string[] = [];
  const consuming = (async () => {
    while (seen.at(-1) !== "c") {
      const message = await consumer.receive(10_000);
      if (message.text() === "bad") consumer.negativeAcknowledge(message);
      else {
        seen.push(message.text());
        await consumer.acknowledge(message);
      }
    }
  })();
  await expect.poll(() => seen).toEqual(["a", "b"]);
  await test.migrate();
  await producer.send("c");
  await consuming;
  expect(seen).toEqual(["a", "b", "c"]);
});

it("consumers of a terminated topic get no message twice, and it stays terminated", async () => {
  await using test = await start();
  const { blue, green } = test;
  const consumer = await blue.client.subscribe({ topic: TOPIC, subscription: "billing" });
  const producer = await blue.client.createProducer({ topic: TOPIC });
  for (const text of ["a", "b"]) await producer.send(text);
  await producer.close();
  await blue.admin.topics.terminate(TOPIC);
  const [first, second] = [await consumer.receive(10_000), await consumer.receive(10_000)];
  await test.migrate();
  await consumer.acknowledge(first);
  await consumer.acknowledge(second);
  const stats = async () => (await green.admin.topics.stats(TOPIC)).subscriptions.billing;
  await expect.poll(async () => (await stats())?.consumers.length).toBe(1);
  expect(await stats()).toMatchObject({ msgBacklog: 0, msgOutCounter: 0 });
  await expect(green.client.createProducer({ topic: TOPIC })).rejects.toMatchObject({ code: "TopicTerminatedError" });
});

it.each(["Shared", "Key_Shared"] as const)(
  "%s consumers that reject messages under load lose and repeat none",
  async (type) => {
    await using test = await start();
    const { blue } = test;
    const accepted: number[] = [];
    const options = { topic: TOPIC, subscription: "workers", type, negativeAckRedeliveryDelayMs: 10 } as const;
    const consume = async (consumer: Consumer): Promise<void> => {
      for await (const message of consumer) {
        const number = Number(message.text());
        if (number % 20 === 0 && message.redeliveryCount === 0) consumer.negativeAcknowledge(message);
        else {
          accepted.push(number);
          await consumer.acknowledge(message);
        }
      }
    };
    const consumers = [await blue.client.subscribe(options), await blue.client.subscribe(options)];
    const consuming = consumers.map(consume);
    const producer = await blue.client.createProducer({ topic: TOPIC, batchingEnabled: false });
    const send = async (from: number): Promise<void> => {
      for (let i = from; i < from + 200; i++) await producer.send({ data: String(i), key: `k${i % 7}` });
    };
    await send(0);
    await Promise.all([send(200), test.migrate()]);
    await send(400);
    await expect.poll(() => new Set(accepted).size, { timeout: 20_000 }).toBe(600);
    expect(accepted).toHaveLength(600);
    await Promise.all(consumers.map((consumer) => consumer.close()));
    await Promise.all(consuming);
  },
);
