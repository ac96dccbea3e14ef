import { CommandAckAckType, CommandType } from "@pulsewire/protocol";
import { afterEach, describe, expect, it, vi } from "vitest";
import { FakeBroker } from "../testing/fake-broker.ts";
import { memoryRuntime } from "../testing/fixture.ts";
import { Client } from "./client.ts";
import { consumerOptions } from "./consumer-mapping.ts";
import PulsarByDefault, * as Pulsar from "./index.ts";

interface Started {
  client: Client;
  broker: FakeBroker;
  settle(): Promise<void>;
  advance(ms: number): Promise<void>;
}

let started: Started | undefined;
afterEach(async () => {
  await started?.client.close();
  started = undefined;
  Pulsar.Client.setLogHandler(null);
});

async function start(config: Partial<Pulsar.ClientConfig> = {}): Promise<Started> {
  const { clock, network, runtime } = memoryRuntime();
  const broker = await FakeBroker.start(network);
  const client = new Client({ serviceUrl: broker.url, ...config } as Pulsar.ClientConfig, runtime);
  const settle = async (): Promise<void> => {
    for (let i = 0; i < 5; i++) await clock.settle();
  };
  started = { client, broker, settle, advance: (ms) => clock.advance(ms) };
  return started;
}

const topic = "persistent://public/default/t";

describe("a producer of the compatible API", () => {
  it.each([true, false])("lets a program reuse its buffer at once (batching: %s)", async (batchingEnabled) => {
    const { client, broker } = await start();
    const producer = await client.createProducer({ topic, batchingEnabled });
    const data = Buffer.alloc(2);
    await Promise.all([...["a", "b", "c"].map((text) => producer.send({ data: data.fill(text) })), producer.flush()]);
    expect(broker.sent.flatMap(({ texts }) => texts)).toEqual(["aa", "bb", "cc"]);
  });

  it("lets a program reuse its list of clusters at once", async () => {
    const { client, broker } = await start();
    const producer = await client.createProducer({ topic, maxPendingMessages: 1, blockIfQueueFull: true });
    const clusters = [""];
    const send = (name: string) => producer.send({ data: Buffer.from(name), replicationClusters: clusters.fill(name) });
    await Promise.all([...["a", "b", "c"].map(send), producer.flush()]);
    expect(broker.sent.map(({ entry }) => entry.metadata.replicateTo)).toEqual([["a"], ["b"], ["c"]]);
  });

  it("sends a Buffer with all fields of a message", async () => {
    const { client, broker } = await start();
    const producer = await client.createProducer({ topic, batchingEnabled: false });
    const id = await producer.send({
      data: Buffer.from("hello"),
      properties: { a: "1" },
      partitionKey: "k",
      orderingKey: "o",
      eventTimestamp: 5,
      sequenceId: 9,
    });
    const metadata = broker.sent[0]?.entry.metadata;
    expect(broker.sent[0]?.texts).toEqual(["hello"]);
    expect(metadata).toMatchObject({ partitionKey: "k", eventTime: 5, properties: [{ key: "a", value: "1" }] });
    expect(Number(metadata?.sequenceId)).toBe(9);
    const copy = Pulsar.MessageId.deserialize(id.serialize());
    expect(Buffer.isBuffer(id.serialize())).toBe(true);
    expect(copy.toString()).toBe(id.toString());
    expect(id.toString()).toMatch(/^\(1,\d+,-1,-1\)$/);
    expect([producer.getTopic(), producer.getProducerName(), producer.isConnected()]).toEqual([topic, "made-up", true]);
    expect(await producer.flush()).toBeNull();
    expect(await producer.close()).toBeNull();
  });

  it("uses the official client's defaults", async () => {
    const { client, broker, advance } = await start();
    const producer = await client.createProducer({ topic });
    const sending = producer.send({ data: Buffer.from("waits 10 ms for company") });
    await advance(9);
    expect(broker.sent).toEqual([]);
    await advance(1);
    await sending;
    expect(broker.sent).toHaveLength(1);
  });

  it("ignores invalid values, like the official client", async () => {
    const { client } = await start();
    const config = { topic, compressionType: "Brotli", sendTimeoutMs: -1, batchingMaxMessages: "many" };
    const producer = await client.createProducer(config as unknown as Pulsar.ProducerConfig);
    expect(producer.isConnected()).toBe(true);
  });

  it("rejects with the official client's messages and this client's error as the cause", async () => {
    const { client, broker } = await start();
    broker.refuse(CommandType.PRODUCER, 16);
    const failing = client.createProducer({ topic });
    await expect(failing).rejects.toThrow(/^Failed to create producer: ProducerBusy$/);
    await expect(failing).rejects.toMatchObject({ cause: { code: "ProducerBusy" } });
  });

  it("reports missing fields with the official client's messages", async () => {
    const { client } = await start();
    const no = undefined as never;
    const required = "is required and must be specified as a";
    const start0 = Pulsar.MessageId.earliest();
    for (const [failing, words] of [
      [client.createProducer({ topic: 0 as never }), `Topic ${required} string when creating producer`],
      [client.createProducer(no), `Topic ${required} string when creating producer`],
      [client.createReader({ topic: no, startMessageId: start0 }), `Topic ${required} string when creating reader`],
      [client.createReader(no), `Topic ${required} string when creating reader`],
      [
        client.createReader({ topic, startMessageId: no }),
        `StartMessageId ${required} MessageId object when creating reader`,
      ],
      [client.subscribe({ topic, subscription: no }), `Subscription ${required} string when creating consumer`],
      [client.subscribe(no), `Topic, topics or topicsPattern ${required} string when creating consumer`],
    ] as const) {
      await expect(failing).rejects.toThrow(new Error(words));
    }
  });

  it("reports a timeout with the official client's message", async () => {
    const { client, broker, advance } = await start();
    broker.autoReceipts = false;
    const producer = await client.createProducer({ topic, sendTimeoutMs: 1000 });
    const sending = producer.send({ data: Buffer.from("x") }).catch((error: Error) => error.message);
    await advance(1100);
    expect(await sending).toBe("Failed to send message: TimeOut");
  });
});

describe("a consumer of the compatible API", () => {
  it("receives messages with all fields", async () => {
    const { client, broker } = await start();
    const consumer = await client.subscribe({ topic, subscription: "s", subscriptionType: "Shared" });
    const metadata = { partitionKey: "k", eventTime: 7, properties: [{ key: "a", value: "b" }] };
    broker.deliver({ entryId: 3, texts: ["hello"], redeliveryCount: 2, metadata });
    const message = await consumer.receive();
    expect(Buffer.isBuffer(message.getData())).toBe(true);
    expect(message.getData().toString()).toBe("hello");
    expect(message.getTopicName()).toBe(topic);
    expect(message.getProperties()).toEqual({ a: "b" });
    expect([message.getPartitionKey(), message.getOrderingKey()]).toEqual(["k", ""]);
    expect([message.getEventTimestamp(), message.getPublishTimestamp()]).toEqual([7, 5]);
    expect([message.getRedeliveryCount(), message.getProducerName()]).toEqual([2, "p"]);
    expect([message.isReplicated(), message.getReplicatedFrom()]).toEqual([false, ""]);
    expect(message.getEncryptionContext()).toBeNull();
    expect(message.getMessageId().toString()).toBe("(1,3,-1,-1)");
    expect(await consumer.acknowledge(message)).toBeNull();
    expect(await consumer.acknowledgeId(message.getMessageId())).toBeNull();
  });

  it("rejects a receive after its timeout, unless the timeout is 0", async () => {
    const { client, broker, advance } = await start();
    const consumer = await client.subscribe({ topic, subscription: "s" });
    const late = consumer.receive(100).catch((error: Error) => error.message);
    await advance(100);
    expect(await late).toBe("Failed to receive message: TimeOut");
    const waiting = consumer.receive(0);
    await advance(100_000);
    broker.deliver({ entryId: 0, texts: ["at last"] });
    expect((await waiting).getData().toString()).toBe("at last");
  });

  it("rejects a receive after it has been closed", async () => {
    const { client } = await start();
    const consumer = await client.subscribe({ topic, subscription: "s" });
    expect(await consumer.close()).toBeNull();
    await expect(consumer.receive()).rejects.toThrow(/^Failed to receive message: AlreadyClosed$/);
  });

  it("does not let a listener that awaits unsubscribe wait for itself", async () => {
    const { client, broker, settle } = await start();
    const results: unknown[] = [];
    const listener = async (_, by) => void results.push(await by.unsubscribe());
    await client.subscribe({ topic, subscription: "s", listener });
    await settle();
    broker.deliver({ entryId: 0, texts: ["a"] });
    await settle();
    expect(results).toEqual([null]);
  });

  it("waits for a running listener when other code unsubscribes", async () => {
    const { client, broker, settle } = await start();
    const work = Promise.withResolvers<void>();
    const consumer = await client.subscribe({ topic, subscription: "s", listener: () => work.promise });
    await settle();
    broker.deliver({ entryId: 0, texts: ["a"] });
    await settle();
    const onUnsubscribed = vi.fn();
    void consumer.unsubscribe().then(onUnsubscribed);
    await settle();
    expect(onUnsubscribed).not.toHaveBeenCalled();
    work.resolve();
    await settle();
    expect(onUnsubscribed).toHaveBeenCalled();
  });

  it("passes messages to a listener one by one, even after errors", async () => {
    const { client, broker, settle } = await start();
    const lines: string[] = [];
    Pulsar.Client.setLogHandler((level, _file, _line, message) => void lines.push(`${level} ${message}`));
    const seen: string[] = [];
    const consumers = new Set<unknown>();
    const consumer = await client.subscribe({
      topic,
      subscription: "s",
      listener: async (message, by) => {
        consumers.add(by);
        seen.push(message.getData().toString());
        if (seen.length === 1) throw new Error("on purpose");
        await by.acknowledge(message);
      },
    });
    broker.deliver({ entryId: 0, texts: ["a"] });
    broker.deliver({ entryId: 1, texts: ["b"] });
    await settle();
    expect(seen).toEqual(["a", "b"]);
    expect([...consumers]).toEqual([consumer]);
    expect(lines.some((line) => line.startsWith("3 ") && line.includes("on purpose"))).toBe(true);
  });

  it.each(["Exclusive", "Failover"] as const)("accepts but ignores a dead-letter policy for %s", async (type) => {
    const { client } = await start();
    const deadLetterPolicy = { deadLetterTopic: "dead", maxRedeliverCount: 3, initialSubscriptionName: "s" };
    const consumer = await client.subscribe({ topic, subscription: "s", subscriptionType: type, deadLetterPolicy });
    expect(consumer.isConnected()).toBe(true);
  });

  it("rejects invalid options with the official client's messages", async () => {
    const { client } = await start();
    const cases: [object, RegExp][] = [
      [{ subscription: "s" }, /^Topic, topics or topicsPattern is required/],
      [{ topic }, /^Subscription is required/],
      [{ topic, subscription: "s", ackTimeoutMs: 100 }, /^Ack timeout should be 0 or greater than or equal to 10000$/],
      [{ topic, subscription: "s", nAckRedeliverTimeoutMs: -1 }, /^NAck timeout should be greater than/],
      [
        {
          topic,
          subscription: "s",
          subscriptionType: "KeyShared",
          keySharedPolicy: { keyShareMode: "Sticky", stickyRanges: [{ start: 5, end: 1 }] },
        },
        /^Invalid sticky range at index 0: start \(5\) > end \(1\)$/,
      ],
      [
        { topic, subscription: "s", batchReceivePolicy: { maxNumMessages: 0, maxNumBytes: 0, timeoutMs: 0 } },
        /^At least one of maxNumMessages, maxNumBytes and timeoutMs must be specified\.$/,
      ],
    ];
    for (const [config, message] of cases) {
      await expect(client.subscribe(config as Pulsar.ConsumerConfig)).rejects.toThrow(message);
    }
  });

  it("has messages that return data only if they were received", () => {
    expect(() => new Pulsar.Message().getData()).toThrow("Message has not been built");
  });
});

describe("a client of the compatible API", () => {
  it.each([
    ["invalid://localhost:6655", "Invalid scheme: invalid"],
    ["localhost:6650", "The scheme part is missing: localhost:6650"],
    ["://localhost", "Expected scheme name at index 0: ://localhost"],
    ["pulsar:///localhost", "authority component is missing in service uri: pulsar:///localhost"],
    ["pulsar://", "No service url is provided yet"],
    ["pulsar://a:b:c", "invalid hostname: a:b:c"],
    ["pulsar://good:1,bad:99999", "invalid hostname: bad:99999"],
    ["ws://a b/ws/binary", "invalid hostname: a b/ws/binary"],
  ])("throws the official client's error for the URL %s", (serviceUrl, words) => {
    expect(() => new Pulsar.Client({ serviceUrl })).toThrow(new Error(words));
    const serviceUrlProvider = { primary: "pulsar://a", secondary: [serviceUrl] };
    expect(() => new Pulsar.Client({ serviceUrlProvider })).toThrow(new Error(words));
  });

  it("ignores the path of a service URL", async () => {
    const { network, runtime } = memoryRuntime();
    const broker = await FakeBroker.start(network);
    const client = new Client({ serviceUrl: `${broker.url}/some/path` }, runtime);
    expect((await client.createProducer({ topic })).isConnected()).toBe(true);
    await client.close();
  });

  it("treats null as a missing service URL", () => {
    const serviceUrlProvider = { primary: "pulsar://a", secondary: ["pulsar://b"] };
    const config = { serviceUrl: null, serviceUrlProvider } as unknown as Pulsar.ClientConfig;
    expect(() => new Pulsar.Client(config)).not.toThrow();
  });

  it("throws for invalid options with the official client's messages", () => {
    const wrong: [unknown, RegExp][] = [
      [{}, /^Service URL is required and must be specified as a string unless/],
      [{ serviceUrl: 5 }, /^Service URL is required and must be specified as a string$/],
      [{ serviceUrl: "pulsar://x", authentication: { binding: {} } }, /^Authentication must be a Pulsar auth/],
      [
        { serviceUrl: "pulsar+ssl://x", tlsTrustCertsFilePath: "/nowhere" },
        /^tlsTrustCertsFilePath: cannot read \/nowhere$/,
      ],
    ];
    for (const [config, message] of wrong) {
      expect(() => new Pulsar.Client(config as Pulsar.ClientConfig)).toThrow(message);
    }
    const providers: [object, RegExp][] = [
      [{ secondary: ["pulsar://b"] }, /^serviceUrlProvider.primary is required$/],
      [{ primary: "pulsar://a" }, /^serviceUrlProvider.secondary is required and must be an array$/],
      [{ primary: "pulsar://a", secondary: [] }, /must contain at least one service$/],
      [{ primary: "pulsar://a", secondary: [{}] }, /^serviceUrlProvider.secondary\[0\].serviceUrl is required/],
      [{ primary: "pulsar://a", secondary: ["pulsar://b"], checkIntervalMs: -1 }, /checkIntervalMs must be a positive/],
    ];
    for (const [serviceUrlProvider, message] of providers) {
      expect(() => new Pulsar.Client({ serviceUrlProvider } as Pulsar.ClientConfig)).toThrow(message);
    }
    expect(() => new Pulsar.AuthenticationToken({} as { token: string })).toThrow("Missing required parameter");
    expect(() => new Pulsar.AuthenticationAthenz("{}")).toThrow(/^Athenz is not supported/);
    expect(() => Pulsar.Client.setLogHandler(5 as unknown as null)).toThrow(/must be a function or null/);
  });

  it("authenticates with a token function or a user name and password", async () => {
    const token = vi.fn(() => Promise.resolve("secret"));
    const { client, broker } = await start({ authentication: new Pulsar.AuthenticationToken({ token }) });
    await client.createProducer({ topic });
    const connect = broker.of(CommandType.CONNECT)[0];
    expect(connect?.authMethodName).toBe("token");
    expect(new TextDecoder().decode(connect?.authData)).toBe("secret");
    await client.close();
    const basic = new Pulsar.AuthenticationBasic({ username: "u", password: "p" });
    const other = await start({ authentication: basic });
    await other.client.createProducer({ topic });
    expect(new TextDecoder().decode(other.broker.of(CommandType.CONNECT)[0]?.authData)).toBe("u:p");
  });

  it("uses the first reachable secondary cluster if the primary is unreachable", async () => {
    const { clock, network, runtime } = memoryRuntime();
    const broker = await FakeBroker.start(network);
    const provider = { primary: "pulsar://gone:1", secondary: ["pulsar://gone:2", { serviceUrl: broker.url }] };
    const client = new Client({ serviceUrlProvider: { ...provider, checkIntervalMs: 100 } }, runtime);
    const opening = client.createProducer({ topic });
    for (let i = 0; i < 50; i++) await clock.advance(100);
    expect((await opening).isConnected()).toBe(true);
    await client.close();
  });

  it("uses the authentication of the primary cluster", async () => {
    const { network, runtime } = memoryRuntime();
    const broker = await FakeBroker.start(network);
    const authentication = new Pulsar.AuthenticationToken({ token: "primary" });
    const provider = { primary: { serviceUrl: broker.url, authentication }, secondary: ["pulsar://gone:2"] };
    const client = new Client({ serviceUrlProvider: provider }, runtime);
    await client.createProducer({ topic });
    expect(new TextDecoder().decode(broker.of(CommandType.CONNECT)[0]?.authData)).toBe("primary");
    await client.close();
  });

  it("can be imported by name or from the default export", () => {
    expect(PulsarByDefault.Client).toBe(Pulsar.Client);
    expect(PulsarByDefault.LogLevel.WARN).toBe(2);
    expect(PulsarByDefault.MessageId.earliest().toString()).toBe("(-1,-1,-1,-1)");
    expect(Pulsar.LogLevel.toString(3)).toBe("ERROR");
  });

  it("returns the partitions of a topic", async () => {
    const { client } = await start();
    expect(await client.getPartitionsForTopic(topic)).toEqual([topic]);
    expect(await client.close()).toBeNull();
  });
});

describe("the compatible API", () => {
  it("waits at least 100 ms after a negative acknowledgement", () => {
    const options = consumerOptions({ topic, subscription: "s", nAckRedeliverTimeoutMs: 50 }, () => undefined);
    expect(options.negativeAckRedeliveryDelayMs).toBe(100);
  });

  it("keeps dead letters only in a subscription that the policy names", () => {
    const keeps = (deadLetterPolicy) =>
      consumerOptions({ topic, subscription: "s", subscriptionType: "Shared", deadLetterPolicy }, () => undefined)
        .deadLetterPolicy.keepLetters;
    expect([keeps({ maxRedeliverCount: 1 }), keeps({ initialSubscriptionName: "kept" })]).toEqual([false, true]);
  });

  it("names no listener in HTTP lookups", async () => {
    const { network, runtime } = memoryRuntime();
    const broker = await FakeBroker.start(network);
    const lookups: string[] = [];
    const fetch = async ({ url }: Request): Promise<Response> => {
      if (url.includes("/lookup/")) lookups.push(new URL(url).search);
      return Response.json({ partitions: 0, brokerUrl: broker.url });
    };
    await network.listenHttp({ host: "web", port: 8080 }, { fetch });
    const client = new Client({ serviceUrl: "http://web:8080", listenerName: "inside" }, runtime);
    await client.createProducer({ topic });
    await client.close();
    expect(lookups).toEqual([""]);
  });
});

describe.each(["message", "id"])("a consumer of the compatible API that gets a %s", (kind) => {
  async function received(): Promise<Started & { consumer: Pulsar.Consumer; message: Pulsar.Message }> {
    const all = await start();
    const consumer = await all.client.subscribe({ topic, subscription: "s", nAckRedeliverTimeoutMs: 100 });
    all.broker.deliver({ entryId: 4, texts: ["a"] });
    return { ...all, consumer, message: await consumer.receive() };
  }

  it("acknowledges cumulatively", async () => {
    const { broker, consumer, message, advance } = await received();
    if (kind === "id") await consumer.acknowledgeCumulativeId(message.getMessageId());
    else await consumer.acknowledgeCumulative(message);
    await advance(200);
    const sent = { ackType: CommandAckAckType.Cumulative, messageId: [{ ledgerId: 1, entryId: 4 }] };
    expect(broker.of(CommandType.ACK)).toMatchObject([sent]);
  });

  it("acknowledges negatively", async () => {
    const { broker, consumer, message, advance } = await received();
    if (kind === "id") consumer.negativeAcknowledgeId(message.getMessageId());
    else consumer.negativeAcknowledge(message);
    await advance(1000);
    expect(broker.of(CommandType.REDELIVER_UNACKNOWLEDGED_MESSAGES)).toHaveLength(1);
    expect(broker.of(CommandType.ACK)).toEqual([]);
  });
});

it("a consumer of the compatible API seeks to an id", async () => {
  const { client, broker } = await start();
  const consumer = await client.subscribe({ topic, subscription: "s" });
  broker.deliver({ entryId: 4, texts: ["a"] });
  await consumer.seek((await consumer.receive()).getMessageId());
  expect(broker.of(CommandType.SEEK)).toMatchObject([{ messageId: { ledgerId: 1, entryId: 4 } }]);
});
