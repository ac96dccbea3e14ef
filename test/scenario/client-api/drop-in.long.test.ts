import Compat from "@pulsewire/client/compat";
import * as Pulsar from "@pulsewire/pulsar-client";
import { unwrap } from "@pulsewire/pulsar-client/unwrap";
import { pause } from "@pulsewire/runtime";
import { explore, startTestCluster, type TestCluster } from "@pulsewire/server/testing";
import { describe, expect, it, onTestFinished } from "vitest";

const data = Buffer.from("x");
const SUBSCRIPTION = { topic: "t", subscription: "s" } as const;

async function start(config: Pulsar.ClientConfig = {}, Client = Pulsar.Client) {
  const t = await startTestCluster({ clock: "virtual" });
  const warnings: string[] = [];
  const log = (_level: number, _file: string, _line: number, text: string): void => void warnings.push(text);
  const client = new Client({ serviceUrl: t.serviceUrl, log, logLevel: Pulsar.LogLevel.WARN, ...config });
  onTestFinished(async () => {
    Pulsar.Client.setLogHandler(null);
    await client.close();
    await t.close();
  });
  const producer = await client.createProducer({ topic: "t", batchingEnabled: false });
  return { t, client, producer, warnings };
}

/** Wraps an object and all that is reached through it, as reactive frameworks do. */
function proxied<T extends object>(target: T): T {
  return new Proxy(target, {
    get(object, name, receiver) {
      const value: unknown = Reflect.get(object, name, receiver);
      return typeof value === "object" && value !== null ? proxied(value) : value;
    },
  });
}

it("keeps the released partitions in compat, and has the official ones in the replacement", async () => {
  const { t, client } = await start();
  await t.admin.topics.createPartitioned("keys", 31);
  const partitionWith = async (from: Pulsar.Client, config: object = {}): Promise<number> => {
    const producer = await from.createProducer({ topic: "keys", batchingEnabled: false, ...config });
    return Number(`${await producer.send({ data, partitionKey: "Jyväskylä" })}`.split(",")[2]);
  };
  const compat = new Compat.Client({ serviceUrl: t.serviceUrl });
  const own = await (await t.client.createProducer({ topic: "keys", batchingEnabled: false })).send({
    data,
    key: "Jyväskylä",
  });
  expect(await partitionWith(compat)).toBe(own.partition);
  expect([await partitionWith(client), await partitionWith(compat, { hashingScheme: "BoostHash" })]).toEqual([0, 0]);
  expect(await partitionWith(compat, { hashingScheme: "JavaStringHash" })).toBe(17);
  await compat.close();
});

it("sends a burst that exceeds the queue", async () => {
  const { producer } = await start();
  const ids = await Promise.all(Array.from({ length: 2500 }, () => producer.send({ data })));
  expect(new Set(ids.map(String)).size).toBe(2500);
});

it("logs each ignored option once, without its value", async () => {
  const { client, producer, warnings } = await start({ authentication: "secret" as never });
  await client.createProducer({ topic: "t", compressionType: "secret", colour: "secret" } as never);
  for (let i = 0; i < 2; i++) await producer.send({ data: "secret" as never });
  expect(warnings).toEqual([
    "ignoring authentication of a client, because it is not a Pulsar authentication object",
    "ignoring compressionType of a producer, because its value is invalid",
    "ignoring colour of a producer, because it is unknown",
    "ignoring data of a message, because its value is invalid",
  ]);
});

it("throws if the certificates of one cluster of a failover cannot be read", () => {
  const secondary = [{ serviceUrl: "pulsar+ssl://b", tlsTrustCertsFilePath: "absent.pem" }];
  expect(() => new Pulsar.Client({ serviceUrlProvider: { primary: "pulsar://a", secondary } })).toThrow(/absent.pem/);
});

it("works with every object behind a proxy", async () => {
  const { client, producer } = await start({ authentication: proxied(new Pulsar.AuthenticationToken({ token: "t" })) });
  const consumer = proxied(await proxied(client).subscribe(SUBSCRIPTION));
  const startMessageId = proxied(await proxied(producer).send({ data }));
  const message = proxied(await consumer.receive());
  expect([message.getData(), `${message.getMessageId()}`]).toEqual([data, `${startMessageId}`]);
  expect(await consumer.acknowledge(message)).toBeNull();
  expect(proxied(await client.createReader({ topic: "t", startMessageId })).hasNext()).toBe(false);
});

it.each([
  ["continues after the stored ids in the replacement", Pulsar.Client, 2],
  ["starts at 0 in compat", Compat.Client, 1],
])("initialSequenceId -1 %s", async (_, Client, stored) => {
  const { t, client } = await start({}, Client);
  await t.admin.request("POST", "/admin/v2/namespaces/public/default/deduplication", { body: true });
  const consumer = await client.subscribe({ topic: "once", subscription: "s" });
  for (let i = 0; i < 2; i++) {
    const config = { topic: "once", producerName: "p", initialSequenceId: -1, batchingEnabled: false };
    const producer = await client.createProducer(config);
    await producer.send({ data });
    await producer.close();
  }
  const receiving = consumer.batchReceive();
  await t.time.advance(1000);
  expect(await receiving).toHaveLength(stored);
});

it("sends the bytes of any typed array, and keeps the BOM of an ordering key", async () => {
  const { client, producer } = await start();
  const consumer = await client.subscribe(SUBSCRIPTION);
  await producer.send({ data: new Uint16Array([0, 0x4141, 0]).subarray(1, 2) as never, orderingKey: "\ufeffk" });
  const message = await consumer.receive();
  expect([message.getData().toString(), message.getOrderingKey()]).toEqual(["AA", "\ufeffk"]);
});

it("rejects a message that cannot be converted, instead of throwing", async () => {
  const { producer } = await start();
  await expect(producer.send({ data, properties: { a: Object.create(null) } })).rejects.toThrow("Failed to send");
});

it.each([
  ["the replacement", Pulsar.Client],
  ["compat", Compat.Client],
])("seeks to the end for a time above 2^53 in %s", async (_, Client) => {
  const { client, producer } = await start({}, Client);
  await producer.send({ data });
  const reader = await client.createReader({ topic: "t", startMessageId: Pulsar.MessageId.earliest() });
  await reader.seekTimestamp(2 ** 60);
  expect(reader.hasNext()).toBe(false);
});

it("rejects an invalid time or authentication in compat", async () => {
  const { t, client } = await start({}, Compat.Client);
  const consumer = await client.subscribe(SUBSCRIPTION);
  for (const time of [Number.NaN, undefined, "5"]) {
    await expect(consumer.seekTimestamp(time as never)).rejects.toThrow("Failed to seek");
  }
  await expect(consumer.seekTimestamp(1000.5)).resolves.toBeNull();
  await new Compat.Client({ serviceUrl: t.serviceUrl, authentication: false as never }).close();
  for (const authentication of ["token", {}] as never[]) {
    expect(() => new Compat.Client({ serviceUrl: t.serviceUrl, authentication })).toThrow("Authentication must be");
  }
});

it("creates a missing topic for getPartitionsForTopic only in the replacement", async () => {
  const { t, client } = await start();
  const body = { allowAutoTopicCreation: true, topicType: "partitioned", defaultNumPartitions: 2 };
  await t.admin.request("POST", "/admin/v2/namespaces/public/default/autoTopicCreation", { body });
  const compat = new Compat.Client({ serviceUrl: t.serviceUrl });
  await expect(compat.getPartitionsForTopic("missing")).rejects.toThrow("TopicNotFound");
  await compat.close();
  expect(await client.getPartitionsForTopic("missing")).toHaveLength(2);
});

describe("hasNext", () => {
  const config = { topic: "t", startMessageId: Pulsar.MessageId.earliest() };

  it("is false in a listener at the last message", async () => {
    const { t, client, producer } = await start();
    for (let i = 0; i < 3; i++) await producer.send({ data });
    const answers: boolean[] = [];
    await client.createReader({ ...config, listener: (_, reader) => void answers.push(reader.hasNext()) });
    await t.time.advance(1000);
    expect(answers).toEqual([true, true, false]);
  });

  it("sees a new message with a receiver queue of 0", async () => {
    const { t, client, producer } = await start();
    const reader = await client.createReader({ ...config, receiverQueueSize: 0 });
    await producer.send({ data });
    await t.time.advance(1000);
    expect(reader.hasNext()).toBe(true);
  });
});

describe("listeners", () => {
  it("take turns again after a failed unsubscribe", async () => {
    const { t, client, producer } = await start();
    let running = 0;
    const overlaps: number[] = [];
    const listener = async (): Promise<void> => {
      overlaps.push(++running);
      await pause(t.runtime.clock, 60_000);
      running--;
    };
    const shared = { ...SUBSCRIPTION, subscriptionType: "Shared", listener } as const;
    const consumer = await client.subscribe(shared);
    const second = await client.subscribe(shared);
    await expect(consumer.unsubscribe()).rejects.toThrow("Failed to unsubscribe");
    await second.close();
    await client.subscribe({ topic: "t", subscription: "other", listener });
    await producer.send({ data });
    await t.time.advance(200_000, { timeoutMs: 0 });
    expect(overlaps).toEqual([1, 1]);
  });

  it.each([
    ["take turns in the replacement", Pulsar.Client, undefined, 1],
    ["run on as many threads as the replacement is given", Pulsar.Client, 2, 2],
    ["all run at once in compat", Compat.Client, 1, 3],
  ])("%s", async (_, Client, messageListenerThreads, expected) => {
    const { t, client, producer } = await start({ messageListenerThreads }, Client);
    let running = 0;
    const overlaps: number[] = [];
    const listener = async (): Promise<void> => {
      overlaps.push(++running);
      await pause(t.runtime.clock, 60_000);
      running--;
    };
    for (const subscription of ["a", "b", "c"]) await client.subscribe({ topic: "t", subscription, listener });
    await producer.send({ data });
    await t.time.advance(200_000, { timeoutMs: 0 });
    expect([overlaps.length, Math.max(...overlaps)]).toEqual([3, expected]);
  });

  it.each(["close", "unsubscribe"] as const)("can %s a consumer that waits for its turn", async (call) => {
    const { t, client, producer } = await start({ operationTimeoutSeconds: 3600 });
    const results: unknown[] = [];
    const listener = async (): Promise<void> => {
      await pause(t.runtime.clock, 60_000);
      results.push(await other[call]());
    };
    await client.subscribe({ ...SUBSCRIPTION, listener });
    const other = await client.subscribe({ topic: "other", subscription: "s", listener: () => undefined });
    await producer.send({ data });
    await t.time.advance(100);
    await (await client.createProducer({ topic: "other", batchingEnabled: false })).send({ data });
    await t.time.advance(100_000, { timeoutMs: 0 });
    expect(results).toEqual([null]);
  });

  it("can await the end of their own client", async () => {
    const { client, producer } = await start();
    const ended = Promise.withResolvers<unknown>();
    const listener = async (): Promise<void> => {
      await client.getPartitionsForTopic("t");
      ended.resolve(await client.close());
    };
    await client.subscribe({ ...SUBSCRIPTION, listener });
    await producer.send({ data });
    expect(await ended.promise).toBeNull();
  });
});

it("unwraps to objects that can share a transaction", async () => {
  const { t, client, producer } = await start();
  const consumer = await client.subscribe(SUBSCRIPTION);
  const transaction = await unwrap(client).newTransaction();
  await unwrap(producer).send({ data: "inside", transaction });
  await transaction.commit();
  await t.settle();
  expect((await consumer.receive()).getData().toString()).toBe("inside");
  expect(() => unwrap(Pulsar.MessageId.latest() as never)).toThrow(TypeError);
});

it("lets explore crash an application, which fails only if it acknowledges too early", async () => {
  const application =
    (isEarly: boolean) =>
    async (t: TestCluster, { launch }: Parameters<Parameters<typeof explore>[0]>[1]) => {
      const rows = new Set<string>();
      const database = { insert: async (row: string) => void rows.add(row) };
      await launch(({ clientOptions, durable }) =>
        new Pulsar.Client(clientOptions).subscribe({
          ...SUBSCRIPTION,
          async listener(message, consumer) {
            if (isEarly) await consumer.acknowledge(message);
            await durable(database).insert(message.getData().toString());
            if (!isEarly) await consumer.acknowledge(message);
          },
        }),
      );
      await (await t.client.createProducer({ topic: "t", batchingEnabled: false })).send("order");
      await t.settle();
      expect(rows.size).toBe(1);
    };
  expect((await explore(application(false), { include: ["crash"], runs: 15 })).occurred).toHaveProperty("crash");
  await expect(explore(application(true), { include: ["crash"] })).rejects.toMatchObject({ behaviours: ["crash"] });
});
