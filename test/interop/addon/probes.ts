// Fixed programs that run on both clients. Their results must not depend on timing.
import { generateKeyPairSync } from "node:crypto";
import { once } from "node:events";
import { createServer as createHttpServer } from "node:http";
import type { AddressInfo } from "node:net";
import type { Consumer, Message, MessageId, ProducerMessage } from "@pulsewire/pulsar-client";
import { TcpRelay } from "../../support/tcp-relay.ts";
import { fieldsOf, outcome, outcomes, partitionOf, placeOf, type Scene, textOf, textsUntil } from "./scene.ts";

export type Probe = (s: Scene) => unknown;

const data = Buffer.from("x");
const range = (length: number): number[] => Array.from({ length }, (_, i) => i);
const turn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

const KEYS = [
  ...range(20).map((length) => "order-0123456789abcdef".slice(0, length)),
  ...["Jyväskylä", "müller", "北京", "😀", "Москва", "\ud800", "a\0b", "k".repeat(1000)],
];

async function partitionsOfKeys(s: Scene, config: object): Promise<number[]> {
  await s.nextTopic(7);
  const producer = await s.producer(config);
  return (await Promise.all(KEYS.map((partitionKey) => producer.send({ data, partitionKey })))).map(partitionOf);
}

async function partitionsWithoutKeys(s: Scene, config: object): Promise<number> {
  await s.nextTopic(4);
  const producer = await s.producer(config);
  return new Set((await Promise.all(range(12).map(() => producer.send({ data })))).map(partitionOf)).size;
}

/** Returns how often each error occurs among sends. */
async function errorsOf(sends: readonly Promise<unknown>[]): Promise<Record<string, number>> {
  const counts: Record<string, number> = {};
  for (const result of await Promise.allSettled(sends)) {
    const text = result.status === "rejected" ? result.reason.message : "sent";
    counts[text] = (counts[text] ?? 0) + 1;
  }
  return counts;
}

/** Returns the errors of 30 sends with room for 10, after the broker has become unreachable. */
async function outage(s: Scene, how: "freeze" | "close"): Promise<unknown> {
  // Only a real lookup gives the topic an owner.
  await s.fill();
  const relay = await TcpRelay.open(s.address.serviceUrl);
  const client = s.newClient({ serviceUrl: await lookupOf(relay.url) });
  const producer = await client.createProducer({ topic: s.topic, maxPendingMessages: 10, sendTimeoutMs: 1500 });
  relay[how]();
  const errors = await errorsOf(range(30).map(() => producer.send({ data })));
  relay.close();
  return errors;
}

/** Starts an HTTP lookup that names a relay as the owner of every topic. */
async function lookupOf(brokerUrl: string): Promise<string> {
  const answer = JSON.stringify({ partitions: 0, brokerUrl, brokerUrlTls: "" });
  const server = createHttpServer((_, response) => response.end(answer));
  await once(server.listen(0, "127.0.0.1"), "listening");
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

/** Returns the fields of a message after its way through the broker, or the error of its send. */
async function roundTrips(s: Scene, messages: readonly object[]): Promise<unknown[]> {
  const consumer = await s.consumer();
  const producer = await s.producer();
  const trip = (message: object) => async () => {
    await producer.send(message as ProducerMessage);
    return fieldsOf(await consumer.receive());
  };
  return outcomes(...messages.map(trip));
}

const opens = (s: Scene, configs: readonly (() => object)[]): Promise<unknown[]> =>
  outcomes(...configs.map((config) => () => s.newClient(config()).createProducer({ topic: s.topic })));

/** Returns the messages that the subscription still has. */
async function backlogOf(s: Scene, consumer: Consumer): Promise<string[]> {
  await consumer.close();
  await s.fill("end");
  const next = await s.consumer();
  return textsUntil("end", () => next.receive());
}

/** Returns the highest number of listeners that ran at once. Each call lasts until the broker has answered twice. */
async function overlapOf(s: Scene): Promise<number> {
  const finished = Promise.withResolvers<void>();
  let running = 0;
  let most = 0;
  let calls = 0;
  const listener = async (): Promise<void> => {
    most = Math.max(most, ++running);
    for (const _ of range(2)) await s.admin("GET", "clusters");
    running--;
    if (++calls === 10) finished.resolve();
  };
  for (const subscription of ["a", "b"]) await s.consumer({ subscription, listener });
  await s.fill(...range(5).map(String));
  await finished.promise;
  return most;
}

/** Returns for each configuration of a producer its text, and whether it was encrypted. */
async function encryptionWith(s: Scene, configsFor: (reader: object) => object[]): Promise<unknown[]> {
  const pair = generateKeyPairSync("rsa", { modulusLength: 2048 });
  class Keys extends s.Pulsar.CryptoKeyReader {
    override getPublicKey = () => ({
      key: Buffer.from(pair.publicKey.export({ type: "spki", format: "pem" })),
      metadata: {},
    });
    override getPrivateKey = () => ({
      key: Buffer.from(pair.privateKey.export({ type: "pkcs1", format: "pem" })),
      metadata: {},
    });
  }
  const cryptoKeyReader = new Keys();
  const consumer = await s.consumer({ cryptoKeyReader });
  const isEncrypted = (config: object) => async () => {
    await (await s.producer(config)).send({ data });
    const message = await consumer.receive();
    return [textOf(message), message.getEncryptionContext() !== null];
  };
  return outcomes(...configsFor(cryptoKeyReader).map(isEncrypted));
}

const AVRO = (field: string): object => ({
  schemaType: "Avro",
  schema: JSON.stringify({ type: "record", name: "R", fields: [{ name: field, type: "int" }] }),
});

export const PROBES: Readonly<Record<string, Probe>> = {
  "exported names": ({ Pulsar }) => Object.keys(Pulsar).sort(),
  "exports can be replaced": ({ Pulsar }) => {
    const { value: _, ...flags } = Object.getOwnPropertyDescriptor(Pulsar, "Client") ?? {};
    return flags;
  },
  "log levels": ({ Pulsar: { LogLevel } }) => [LogLevel.DEBUG, LogLevel.ERROR, LogLevel.toString(LogLevel.WARN)],
  "first and last id": ({ Pulsar: { MessageId } }) =>
    [MessageId.earliest(), MessageId.latest()].map((id) => [
      `${id}`,
      id.serialize().toString("hex"),
      JSON.stringify(id),
    ]),
  "ids of single messages": async (s) => {
    const [sent] = (await s.fill("a")) as [MessageId];
    const received = (await (await s.consumer()).receive()).getMessageId();
    return [sent, received, s.Pulsar.MessageId.deserialize(received.serialize())].map(placeOf);
  },
  "ids in a batch": async (s) => {
    const producer = await s.producer({
      batchingEnabled: true,
      batchingMaxMessages: 3,
      batchingMaxPublishDelayMs: 60_000,
    });
    return (await Promise.all(range(3).map(() => producer.send({ data })))).map(placeOf);
  },
  "id in a batch of one": async (s) => placeOf(await (await s.producer({ batchingEnabled: true })).send({ data })),
  "ids of chunks": async (s) => {
    const consumer = await s.consumer();
    const sent = await (await s.producer({ chunkingEnabled: true })).send({ data: Buffer.alloc(6_000_000) });
    const message = await consumer.receive();
    return [placeOf(sent), placeOf(message.getMessageId()), message.getData().length];
  },

  "partitions of keys by default": (s) => partitionsOfKeys(s, {}),
  "partitions of keys with BoostHash": (s) => partitionsOfKeys(s, { hashingScheme: "BoostHash" }),
  "partitions of keys with JavaStringHash": (s) => partitionsOfKeys(s, { hashingScheme: "JavaStringHash" }),
  "partitions of keys with Murmur3_32Hash": (s) => partitionsOfKeys(s, { hashingScheme: "Murmur3_32Hash" }),
  "partitions of keys with UseSinglePartition": (s) =>
    partitionsOfKeys(s, { messageRoutingMode: "UseSinglePartition" }),
  "partitions without keys": async (s) => [
    await partitionsWithoutKeys(s, {}),
    await partitionsWithoutKeys(s, { messageRoutingMode: "UseSinglePartition" }),
    await partitionsWithoutKeys(s, { messageRouter: () => 0 }),
  ],
  "message router": (s) =>
    partitionsOfKeys(s, {
      messageRoutingMode: "CustomPartition",
      messageRouter: (message: Message, topic: { numPartitions: number }) =>
        (message.getPartitionKey().length + message.getData().length) % topic.numPartitions,
    }),
  "names of partitions": async (s) => {
    const topics = [await s.nextTopic(), await s.nextTopic(2), "", "persistent://public"];
    return outcomes(...topics.map((topic) => () => s.client.getPartitionsForTopic(topic)));
  },

  "odd payloads": (s) => roundTrips(s, [{ data: "text" }, { data: new Uint8Array([104, 105]) }, {}, { data: null }]),
  "odd properties": (s) =>
    roundTrips(s, [
      { data, properties: { z: 1, a: null, u: undefined, o: {}, e: "" } },
      { data, properties: Object.create({ inherited: "yes" }) },
      { data, properties: "text" },
    ]),
  "odd keys, times and clusters": (s) =>
    roundTrips(s, [
      { data, partitionKey: 5, orderingKey: {}, unknown: true },
      ...[0, -1, 1.5, 1.7e18, Number.NaN, "5", new Date(5)].map((eventTimestamp) => ({ data, eventTimestamp })),
      { data, deliverAfter: -5 },
      { data, deliverAfter: 3_600_000, deliverAt: 1 },
      { data, replicationClusters: [] },
      { data, replicationClusters: ["other"], disableReplication: true },
    ]),
  "type of properties": async (s) => {
    await (await s.producer()).send({ data, properties: { b: "1", a: "2" } });
    const properties = (await (await s.consumer()).receive()).getProperties();
    return [JSON.stringify(properties), Object.keys(properties)];
  },
  "payloads are copies": async (s) => {
    const producer = await s.producer({ batchingEnabled: true });
    const buffer = Buffer.alloc(1);
    await Promise.all(["a", "b"].map((text) => producer.send({ data: buffer.fill(text) })));
    const message = await (await s.consumer()).receive();
    message.getData().fill("z");
    return textOf(message);
  },
  "too large a message": async (s) => {
    const producer = await s.producer();
    return outcome(() => producer.send({ data: Buffer.alloc(6_000_000) }));
  },
  "burst of large messages": async (s) => {
    const producer = await s.producer();
    const large = Buffer.alloc(1_000_000);
    return errorsOf(range(80).map(() => producer.send({ data: large })));
  },
  "burst with blockIfQueueFull": async (s) => {
    const producer = await s.producer({ batchingEnabled: true, blockIfQueueFull: true });
    return errorsOf(range(3000).map(() => producer.send({ data })));
  },
  "sends to a silent broker": (s) => outage(s, "freeze"),
  "sends to a broker that is gone": (s) => outage(s, "close"),
  "unreachable cluster": async (s) => {
    const relay = await TcpRelay.open(s.address.serviceUrl);
    relay.close();
    const client = s.newClient({ serviceUrl: relay.url, operationTimeoutSeconds: 1 });
    const { topic } = s;
    return Promise.all([
      outcome(() => client.createProducer({ topic })),
      outcome(() => client.subscribe({ topic, subscription: "s" })),
    ]);
  },
  "unreachable HTTP lookup": async (s) => {
    const relay = await TcpRelay.open(s.address.serviceUrl);
    relay.close();
    const client = s.newClient({ serviceUrl: relay.url.replace("pulsar", "http"), operationTimeoutSeconds: 1 });
    return outcome(() => client.createProducer({ topic: s.topic }));
  },

  "invalid service URLs": (s) =>
    outcomes(...[5, "", "localhost:6650", "x://a", "pulsar://"].map((serviceUrl) => () => s.newClient({ serviceUrl }))),
  "odd credentials": (s) =>
    opens(s, [
      ...[false, "token", {}, null].map((authentication) => () => ({ authentication })),
      ...["", () => "", () => undefined, async () => "t", undefined].map((token) => () => ({
        authentication: new s.Pulsar.AuthenticationToken({ token: token as string }),
      })),
      () => ({ authentication: new s.Pulsar.AuthenticationBasic({ username: "", password: "" }) }),
      () => ({
        authentication: new s.Pulsar.AuthenticationTls({ certificatePath: "absent", privateKeyPath: "absent" }),
      }),
    ]),
  "odd options of a client": (s) =>
    opens(s, [
      () => ({ tlsTrustCertsFilePath: "absent", tlsCertificateFilePath: "absent", tlsPrivateKeyFilePath: "absent" }),
      () => ({ useTls: true, unknown: 1, ioThreads: -1, logLevel: "debug", log: "no" }),
      () => ({ operationTimeoutSeconds: "30", connectionTimeoutMs: Number.POSITIVE_INFINITY }),
    ]),
  "missing options": (s) =>
    outcomes(
      () => s.producer({ topic: 5 }),
      () => s.consumer({ topic: undefined }),
      () => s.consumer({ subscription: "" }),
      () => s.consumer({ ackTimeoutMs: 9999 }),
      () => s.consumer({ nAckRedeliverTimeoutMs: -1 }),
      () => s.consumer({ batchReceivePolicy: { maxNumMessages: 0, maxNumBytes: 0, timeoutMs: 0 } }),
      () => s.reader({ topic: "" }),
      () => s.reader({ startMessageId: undefined }),
    ),
  "invalid topics": (s) =>
    outcomes(
      ...["a/b", "persistent://no/such/topic", "x://a/b/c"].flatMap((topic) => [
        () => s.producer({ topic }),
        () => s.consumer({ topic }),
        () => s.reader({ topic }),
      ]),
    ),
  "taken names": (s) =>
    outcomes(
      ...range(2).map(() => () => s.producer({ producerName: "p" })),
      ...range(2).map(() => () => s.consumer()),
      () => s.producer({ accessMode: "Exclusive" }),
    ),
  "compacted Shared subscription": (s) =>
    outcome(() => s.consumer({ subscriptionType: "Shared", readCompacted: true })),
  "receiver queue of 0": async (s) => {
    const consumer = await s.consumer({ receiverQueueSize: 0 });
    await s.nextTopic(2);
    return outcomes(
      () => consumer.receive(10),
      () => s.consumer({ receiverQueueSize: 0 }),
    );
  },
  schemas: async (s) => {
    await s.producer({ schema: AVRO("a") });
    const types = ["String", "Int32", "Boolean", "Float64", "Bytes", "None", "AutoConsume", "AutoPublish"];
    const schemas = [AVRO("a"), AVRO("b"), {}, "Avro", ...types.map((schemaType) => ({ schemaType }))];
    return outcomes(...schemas.map((schema) => () => s.producer({ schema })));
  },
  "terminated topic": async (s) => {
    await s.fill("a");
    await s.admin("POST", `${s.topic.replace("://", "/")}/terminate`);
    return outcome(() => s.newClient({ operationTimeoutSeconds: 1 }).createProducer({ topic: s.topic }));
  },
  "patterns of topics": async (s) => {
    await s.fill("a");
    const full = s.topic.replace(/t0$/, "t.*");
    const first = (topicsPattern: string, i: number) => async () =>
      textOf(await (await s.consumer({ topicsPattern, subscription: `s${i}` })).receive());
    const patterns = [full, full.replace("persistent://", ""), s.topic.replace(/0$/, "\\d+")];
    return outcomes(...[...patterns, `${full}|${full}`, `${full.slice(0, -3)}(t0|\\Qa\\E)`].map(first));
  },
  encryption: (s) =>
    encryptionWith(s, (cryptoKeyReader) => [
      { cryptoKeyReader, encryptionKeys: ["k"] },
      { encryptionKeys: ["k"] },
      { cryptoKeyReader },
    ]),
  "encryptionKey with a key reader": (s) =>
    encryptionWith(s, (cryptoKeyReader) => [{ cryptoKeyReader, encryptionKey: "k" }]),

  "calls after close": async (s) => {
    await s.fill("a");
    const producer = await s.producer();
    const consumer = await s.consumer();
    const message = await consumer.receive();
    await Promise.all([producer.close(), consumer.close()]);
    return outcomes(
      () => producer.send({ data }),
      () => consumer.receive(),
      () => consumer.batchReceive(),
      () => consumer.acknowledge(message),
      () => consumer.negativeAcknowledge(message),
      () => consumer.negativeAcknowledgeId(message.getMessageId()),
      () => consumer.unsubscribe(),
      () => consumer.close(),
      () => [producer.isConnected(), consumer.isConnected(), textOf(message)],
      () => s.client.close(),
      () => s.producer(),
    );
  },
  "closing twice": async (s) => {
    const producer = await s.producer();
    await producer.close();
    await s.client.close();
    return outcomes(
      () => producer.flush(),
      () => producer.close(),
      () => s.client.close(),
    );
  },
  "closing with a pending send": async (s) => {
    const producer = await s.producer({ batchingEnabled: true, batchingMaxPublishDelayMs: 60_000 });
    const sending = outcome(() => producer.send({ data }));
    await producer.close();
    return sending;
  },
  "closing with a pending receive": async (s) => {
    const consumer = await s.consumer();
    const receiving = outcome(() => consumer.receive());
    await consumer.close();
    return receiving;
  },
  "odd time limits": async (s) => {
    const consumer = await s.consumer();
    return outcomes(...[5, 5.5, "5"].map((limit) => () => consumer.receive(limit as number)));
  },
  "acknowledging with the next consumer": async (s) => {
    await s.fill("a", "b");
    const first = await s.consumer();
    const message = await first.receive();
    await first.close();
    const second = await s.consumer();
    return [await outcome(() => second.acknowledge(message)), await backlogOf(s, second)];
  },
  "acknowledging a batch by stored ids": async (s) => {
    const producer = await s.producer({
      batchingEnabled: true,
      batchingMaxMessages: 2,
      batchingMaxPublishDelayMs: 60_000,
    });
    await Promise.all(["a", "b"].map((text) => producer.send({ data: Buffer.from(text) })));
    const consumer = await s.consumer();
    for (const message of [await consumer.receive(), await consumer.receive()]) {
      await consumer.acknowledgeId(s.Pulsar.MessageId.deserialize(message.getMessageId().serialize()));
    }
    return backlogOf(s, consumer);
  },
  "cumulative acknowledgement on Shared": async (s) => {
    await s.fill("a");
    const consumer = await s.consumer({ subscriptionType: "Shared" });
    const message = await consumer.receive();
    return outcome(() => consumer.acknowledgeCumulative(message));
  },
  "batch receive": async (s) => {
    await s.fill("a", "b", "c", "d");
    const consumer = await s.consumer({
      batchReceivePolicy: { maxNumMessages: 2, maxNumBytes: "many", timeoutMs: 60_000 },
    });
    return [(await consumer.batchReceive()).map(textOf), (await consumer.batchReceive()).map(textOf)];
  },
  "seeking by odd times": async (s) => {
    await s.fill("a");
    const seek = (time: unknown, i: number) => async () =>
      (await s.consumer({ subscription: `s${i}` })).seekTimestamp(time as number);
    return outcomes(...[1000.5, "1000", new Date(1000)].map(seek));
  },
  "seeking by id": async (s) => {
    const [, id] = (await s.fill("a", "b", "c", "end")) as [MessageId, MessageId];
    const consumer = await s.consumer({ subscriptionInitialPosition: "Latest" });
    await consumer.seek(id);
    return textsUntil("end", () => consumer.receive());
  },
  "dead letters": async (s) => {
    const deadLetterTopic = `${s.topic}-dead`;
    const dead = await s.consumer({ topic: deadLetterTopic });
    const counts: number[] = [];
    await s.consumer({
      subscriptionType: "Shared",
      nAckRedeliverTimeoutMs: 0,
      deadLetterPolicy: { deadLetterTopic, maxRedeliverCount: 2 },
      listener(message: Message, consumer: Consumer) {
        counts.push(message.getRedeliveryCount());
        consumer.negativeAcknowledge(message);
      },
    });
    await (await s.producer()).send({ data, partitionKey: "k", eventTimestamp: 5, properties: { own: "1" } });
    const letter = await dead.receive();
    return [counts, letter.getPartitionKey(), letter.getEventTimestamp(), Object.keys(letter.getProperties()).sort()];
  },

  "reading to the end": async (s) => {
    const [first] = await s.fill("a", "b", "c");
    const read = async (startMessageId: unknown): Promise<string[]> => {
      const reader = await s.reader({ startMessageId });
      const texts: string[] = [];
      while (reader.hasNext()) texts.push(textOf(await reader.readNext()));
      return texts;
    };
    return [await read(s.Pulsar.MessageId.earliest()), await read(first), await read(s.Pulsar.MessageId.latest())];
  },
  "reader of a non-persistent topic": (s) => outcome(() => s.reader({ topic: `non-${s.topic}` })),
  "listener that throws": async (s) => {
    const seen: string[] = [];
    const marked = Promise.withResolvers<void>();
    const listener = (message: Message, consumer: Consumer): Promise<never> | undefined => {
      seen.push(textOf(message));
      if (textOf(message) === "throws") throw new Error("on purpose");
      if (textOf(message) === "rejects") return Promise.reject(new Error("on purpose"));
      // The failed messages would return before this one.
      if (message.getRedeliveryCount() === 0) consumer.negativeAcknowledge(message);
      else marked.resolve();
      return undefined;
    };
    await s.consumer({ subscriptionType: "Shared", nAckRedeliverTimeoutMs: 100, listener });
    await s.fill("throws", "rejects", "marker");
    await marked.promise;
    return seen;
  },
  "listeners take turns": overlapOf,
  "receive beside a listener": async (s) => {
    const consumer = await s.consumer({ listener: () => undefined });
    return outcome(() => consumer.receive(10));
  },
  "closing from a listener": async (s) => {
    const closed = Promise.withResolvers<unknown>();
    await s.fill("a");
    await s.consumer({
      async listener(message: Message, consumer: Consumer) {
        await consumer.acknowledge(message);
        await turn();
        closed.resolve(await consumer.close());
      },
    });
    return closed.promise;
  },
  "client behind a proxy": async (s) => {
    const client = new Proxy(s.client, {});
    return outcome(() => client.createProducer({ topic: s.topic }));
  },
};
