import { CommandType, EARLIEST, encodeBatch, LATEST, SchemaType, ServerError, TopicName } from "@pulsewire/protocol";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { createBookKeeperClient } from "../../bookkeeper/index.ts";
import { type RunningCluster, startRunningCluster } from "../../cluster/running-cluster.ts";
import { createManagedLedgerFactory } from "../../managed-ledger/managed-ledger-factory.ts";
import type { BrokerConnection } from "./broker-connection.ts";
import { createTestRuntime, ProtocolClient, type TestRuntime, withOwnMessenger } from "./protocol-client-fixture.ts";

let runtime: TestRuntime;
let cluster: RunningCluster;
let client: ProtocolClient;
beforeEach(async () => {
  runtime = createTestRuntime();
  cluster = await startRunningCluster({ runtime });
  client = await ProtocolClient.connect(runtime, cluster.serviceUrl);
});
afterEach(() => cluster.close());

const full = (name: string): string => `persistent://public/default/${name}`;
const utf8 = (text: string): Uint8Array => new TextEncoder().encode(text);

describe("partitioned metadata", () => {
  it("returns TopicNotFound for a missing topic if the client forbids creation", async () => {
    const asked = { topic: "missing", metadataAutoCreationEnabled: false };
    const { body } = await client.request(CommandType.PARTITIONED_METADATA, asked);
    expect(body).toMatchObject({ response: 1, error: ServerError.TopicNotFound });
    expect(await cluster.admin.resources.topics.list("public/default")).toEqual([]);
  });

  it("returns 0 for any other missing topic without creating it", async () => {
    const { body } = await client.request(CommandType.PARTITIONED_METADATA, { topic: "missing" });
    expect(body).toMatchObject({ response: 0, partitions: 0 });
    expect(await cluster.admin.resources.topics.list("public/default")).toEqual([]);
  });

  it("creates a missing topic with partitions if the settings make new topics partitioned", async () => {
    await using partitioned = await startRunningCluster({
      runtime: withOwnMessenger(runtime),
      settings: { allowAutoTopicCreationType: "partitioned", defaultNumPartitions: "3" },
    });
    const other = await ProtocolClient.connect(runtime, partitioned.serviceUrl);
    const { body } = await other.request(CommandType.PARTITIONED_METADATA, { topic: "t" });
    expect(body).toMatchObject({ partitions: 3 });
    await other.producer("t-partition-2", 1);
    await expect(other.producer("t-partition-3", 2)).rejects.toThrow(/Topic not found/);
  });

  it.each([
    ["persistent://public/nope/t", ServerError.TopicNotFound, "Namespace not found"],
    ["persistent://nope/default/t", ServerError.TopicNotFound, "Namespace not found"],
    ["::bad//", ServerError.InvalidTopicName, "Invalid topic name"],
    ["a/b", ServerError.InvalidTopicName, "Invalid topic name"],
  ])("is not available for an invalid name or missing namespace: %s", async (topic, error, message) => {
    const { body } = await client.request(CommandType.PARTITIONED_METADATA, { topic });
    expect(body).toMatchObject({ response: 1, error, message: expect.stringContaining(message) });
    const lookup = await client.request(CommandType.LOOKUP, { topic });
    expect(lookup.body).toMatchObject({ response: 2, error, message: expect.stringContaining(message) });
  });
});

describe("a broker", () => {
  it("creates a topic for its first producer unless auto-creation is disabled", async () => {
    await client.producer("t", 1);
    expect(await cluster.admin.resources.topics.list("public/default")).toEqual([full("t")]);
    await cluster.admin.resources.namespaces.update("public/default", (policies) => ({
      ...policies,
      autoTopicCreationOverride: { allowAutoTopicCreation: false },
    }));
    await expect(client.producer("u", 2)).rejects.toThrow(/does not exist/);
    await client.producer("t", 3);
  });

  it("rejects a topic name of more than 8,192 characters", async () => {
    const { body } = await client.request(CommandType.PRODUCER, { topic: full("n".repeat(8192)), producerId: 1 });
    expect(body).toMatchObject({ error: ServerError.InvalidTopicName });
    await client.producer("n".repeat(8192), 1);
  });

  it("rejects a consumer of a missing topic if the client forbids creation", async () => {
    await expect(client.consumer("t", 1, { forceTopicCreation: false })).rejects.toThrow(/does not exist/);
    expect(await cluster.admin.resources.topics.list("public/default")).toEqual([]);
  });

  it("rejects producers on a partitioned topic itself, and on a partition of a topic without partitions", async () => {
    await cluster.admin.resources.partitionedTopics.create(TopicName.parse("parts"), 2);
    await expect(client.producer("parts", 1)).rejects.toThrow(/Found partitioned metadata/);
    await expect(client.producer("free-partition-0", 2)).rejects.toThrow(/Partition metadata not found/);
    await client.producer("parts-partition-1", 3);
  });

  it("loads a topic once for all concurrent clients", async () => {
    await client.request(CommandType.LOOKUP, { topic: "t" });
    const asked = [1, 2, 3, 4].map((producerId) => client.request(CommandType.PRODUCER, { topic: "t", producerId }));
    for (const answer of await Promise.all(asked)) expect(answer.type).toBe(CommandType.PRODUCER_SUCCESS);
    for (const producerId of [1, 2, 3, 4]) client.publish(producerId, 0);
    const ids = [];
    for (let i = 0; i < 4; i++) ids.push((await client.next(CommandType.SEND_RECEIPT)).messageId);
    expect(ids.map((id) => id?.entryId)).toEqual([0, 1, 2, 3]);
    expect(new Set(ids.map((id) => id?.ledgerId)).size).toBe(1);
  });
});

describe("topics of a namespace", () => {
  beforeEach(async () => {
    for (const [i, topic] of ["a1", "a2", "b1", "t1:t1"].entries()) await client.producer(topic, i);
    await client.producer("non-persistent://public/default/np", 9);
  });

  async function list(options: Record<string, unknown> = {}): Promise<unknown> {
    const asked = { namespace: "public/default", ...options };
    return (await client.request(CommandType.GET_TOPICS_OF_NAMESPACE, asked)).body;
  }

  it("are listed by mode, including names with a colon", async () => {
    const persistent = ["a1", "a2", "b1", "t1:t1"].map(full);
    expect(await list()).toMatchObject({ topics: persistent, filtered: false, changed: true });
    expect(await list({ mode: 1 })).toMatchObject({ topics: ["non-persistent://public/default/np"] });
    expect(await list({ mode: 2 })).toMatchObject({ topics: ["non-persistent://public/default/np", ...persistent] });
  });

  it("are filtered by a pattern, with or without a domain", async () => {
    expect(await list({ topicsPattern: "persistent://public/default/a.*" })).toMatchObject({
      topics: [full("a1"), full("a2")],
      filtered: true,
    });
    expect(await list({ topicsPattern: "public/default/t1:.*" })).toMatchObject({ topics: [full("t1:t1")] });
  });

  it("are not filtered if the pattern is long or needs backtracking", async () => {
    expect(await list({ topicsPattern: `public/default/${"a".repeat(50)}` })).toMatchObject({ filtered: false });
    expect(await list({ topicsPattern: "public/default/(a)\\1" })).toMatchObject({ filtered: false });
  });

  it("are omitted if the client's hash is current", async () => {
    const { topicsHash } = (await list()) as { topicsHash: string };
    expect(await list({ topicsHash })).toMatchObject({ changed: false, topics: [] });
    await client.producer("c1", 20);
    expect(await list({ topicsHash })).toMatchObject({ changed: true });
  });

  it("are reported to a watcher when they are created and deleted, until the watcher closes", async () => {
    const asked = { namespace: "public/default", watcherId: 5, topicsPattern: "public/default/a.*" };
    const { body } = await client.request(CommandType.WATCH_TOPIC_LIST, asked);
    expect(body).toMatchObject({ watcherId: 5, topic: [full("a1"), full("a2")] });
    await client.producer("b2", 21);
    await client.producer("a3", 22);
    expect(await client.next(CommandType.WATCH_TOPIC_UPDATE)).toMatchObject({
      watcherId: 5,
      newTopics: [full("a3")],
      deletedTopics: [],
    });
    await cluster.brokers[0]?.topics.delete(TopicName.parse("a1"), true);
    expect(await client.next(CommandType.WATCH_TOPIC_UPDATE)).toMatchObject({ deletedTopics: [full("a1")] });
    await client.request(CommandType.WATCH_TOPIC_LIST_CLOSE, { watcherId: 5 });
    await client.producer("a4", 23);
    expect(client.pendingTypes).not.toContain(CommandType.WATCH_TOPIC_UPDATE);
  });

  it("are not reported to a watcher that the client closed before the broker opened it", async () => {
    const asked = { namespace: "public/default", watcherId: 5, topicsPattern: ".*", requestId: 100 };
    client.send(CommandType.WATCH_TOPIC_LIST, asked);
    await client.request(CommandType.WATCH_TOPIC_LIST_CLOSE, { watcherId: 5 });
    await client.producer("a4", 23);
    expect(client.pendingTypes).not.toContain(CommandType.WATCH_TOPIC_UPDATE);
  });

  it("are no longer watched after the connection closes, even if the client has just requested watchers", async () => {
    const [connection] = [...(cluster.brokers[0]?.connections ?? [])] as BrokerConnection[];
    const asked = { namespace: "public/default", topicsPattern: ".*" };
    for (let i = 0; i < 20; i++)
      client.send(CommandType.WATCH_TOPIC_LIST, { ...asked, watcherId: i, requestId: 100 + i });
    client.close();
    await runtime.clock.settle();
    expect(connection?.state.kind).toBe("closed");
    expect(connection?.watchers.size).toBe(0);
  });

  it.each(["public", "public//default", "public/default/t"])(
    "cannot be listed in the invalid namespace %s",
    async (namespace) => {
      const answer = await client.request(CommandType.GET_TOPICS_OF_NAMESPACE, { namespace });
      expect(answer).toMatchObject({ body: { error: ServerError.InvalidTopicName } });
    },
  );
});

describe("consumers and producers of a connection", () => {
  it("are rejected if a consumer's name is too long", async () => {
    await expect(client.consumer("t", 1, { consumerName: "c".repeat(8193) })).rejects.toThrow("Invalid consumer name");
    await client.consumer("t", 1, { consumerName: "c".repeat(8192) });
  });

  it.each([
    ["SEEK", CommandType.SEEK, { messageId: EARLIEST }],
    ["UNSUBSCRIBE", CommandType.UNSUBSCRIBE, {}],
    ["GET_LAST_MESSAGE_ID", CommandType.GET_LAST_MESSAGE_ID, {}],
  ] as const)("get MetadataError for %s if they do not exist", async (_name, type, body) => {
    const answer = await client.request(type, { consumerId: 9, ...body });
    expect(answer.body).toMatchObject({ error: ServerError.MetadataError, message: "Consumer not found" });
  });

  it("get SUCCESS for CLOSE_CONSUMER and CLOSE_PRODUCER even if they do not exist", async () => {
    expect((await client.request(CommandType.CLOSE_CONSUMER, { consumerId: 9 })).type).toBe(CommandType.SUCCESS);
    expect((await client.request(CommandType.CLOSE_PRODUCER, { producerId: 9 })).type).toBe(CommandType.SUCCESS);
  });

  it("get ConsumerNotFound for CONSUMER_STATS and ACK if they do not exist", async () => {
    const stats = await client.request(CommandType.CONSUMER_STATS, { consumerId: 9 });
    expect(stats.body).toMatchObject({ errorCode: ServerError.ConsumerNotFound });
    const ack = await client.request(CommandType.ACK, { consumerId: 9, ackType: 0, messageId: [] } as never);
    expect(ack.body).toMatchObject({ error: ServerError.ConsumerNotFound });
  });

  it("get a response to an acknowledgement if they request one", async () => {
    await client.producer("t", 1);
    await client.consumer("t", 1);
    client.publish(1, 0);
    const { messageId } = await client.next(CommandType.MESSAGE);
    const ack = await client.request(CommandType.ACK, { consumerId: 1, ackType: 0, messageId: [messageId] });
    expect(ack).toMatchObject({ type: CommandType.ACK_RESPONSE, body: { consumerId: 1 } });
    expect(ack.body).not.toHaveProperty("error", expect.anything());
    const stats = await client.request(CommandType.CONSUMER_STATS, { consumerId: 1 });
    expect(stats.body).toMatchObject({ msgBacklog: 0, type: "Shared" });
  });

  it("are disconnected if an acknowledgement fails because another broker has opened the ledger", async () => {
    await client.producer("t", 1);
    await client.consumer("t", 1);
    client.publish(1, 0);
    const { messageId } = await client.next(CommandType.MESSAGE);
    const metadata = cluster.metadata.session();
    const bookkeeper = createBookKeeperClient({ ...runtime, metadata, nodeId: "another" });
    const another = createManagedLedgerFactory({ clock: runtime.clock, bookkeeper, metadata });
    await another.open("public/default/persistent/t");
    const ack = await client.request(CommandType.ACK, { consumerId: 1, ackType: 0, messageId: [messageId] });
    expect(ack.body).toMatchObject({ error: ServerError.PersistenceError });
    expect(await client.next(CommandType.CLOSE_CONSUMER)).toMatchObject({ consumerId: 1 });
    expect(await client.next(CommandType.CLOSE_PRODUCER)).toMatchObject({ producerId: 1 });
    await client.consumer("t", 2);
    expect(await client.next(CommandType.MESSAGE)).toMatchObject({ consumerId: 2 });
    bookkeeper.close();
  });

  it("are disconnected by SEEK and continue from the new position", async () => {
    await client.producer("t", 1);
    await client.consumer("t", 1);
    for (let i = 0; i < 3; i++) client.publish(1, i, `m${i}`);
    const ids = [];
    for (let i = 0; i < 3; i++) ids.push((await client.next(CommandType.MESSAGE)).messageId);
    const answer = await client.request(CommandType.SEEK, { consumerId: 1, messageId: ids[1] });
    expect(answer.type).toBe(CommandType.SUCCESS);
    expect(await client.next(CommandType.CLOSE_CONSUMER)).toMatchObject({ consumerId: 1 });
    await client.consumer("t", 1);
    expect((await client.next(CommandType.MESSAGE)).messageId).toEqual(ids[1]);
    expect((await client.next(CommandType.MESSAGE)).messageId).toEqual(ids[2]);
  });

  it("can seek to a publish time and into a batch", async () => {
    await client.producer("t", 1);
    for (let i = 0; i < 3; i++) client.publish(1, i, `m${i}`, { publishTime: 100 * i });
    await client.consumer("t", 1, {}, 0);
    await client.request(CommandType.SEEK, { consumerId: 1, messagePublishTime: 150 });
    await client.consumer("t", 1);
    const { messageId } = await client.next(CommandType.MESSAGE);
    expect(messageId.entryId).toBe(2);
    const batchIndexTwo = { ...messageId, batchIndex: 2, batchSize: 4, ackSet: [{ low: 0b1100, high: 0 }] };
    await client.request(CommandType.SEEK, { consumerId: 1, messageId: batchIndexTwo });
    await client.consumer("t", 1);
    expect(await client.next(CommandType.MESSAGE)).toMatchObject({ ackSet: [{ low: 0b1100, high: 0 }] });
  });

  it("get the last message id of an empty topic, of a message and of a batch", async () => {
    await client.producer("t", 1);
    await client.consumer("t", 1);
    const last = async (): Promise<unknown> =>
      ((await client.request(CommandType.GET_LAST_MESSAGE_ID, { consumerId: 1 })).body as { lastMessageId: unknown })
        .lastMessageId;
    expect(await last()).toMatchObject({ ledgerId: -1, entryId: -1, batchIndex: -1 });
    client.publish(1, 0);
    await client.next(CommandType.SEND_RECEIPT);
    expect(await last()).toMatchObject({ entryId: 0, batchIndex: -1 });
    const batch = encodeBatch(["a", "b", "c"].map((t) => ({ metadata: { payloadSize: 1 }, payload: utf8(t) })));
    client.publish(1, 1, new TextDecoder("latin1").decode(batch), { numMessagesInBatch: 3 });
    await client.next(CommandType.SEND_RECEIPT);
    expect(await last()).toMatchObject({ entryId: 1, batchIndex: 2 });
  });

  it("cannot unsubscribe while other consumers are connected, unless `force` is set", async () => {
    await client.consumer("t", 1);
    await client.consumer("t", 2);
    const refused = await client.request(CommandType.UNSUBSCRIBE, { consumerId: 1 });
    expect(refused.body).toMatchObject({ error: ServerError.MetadataError });
    const forced = await client.request(CommandType.UNSUBSCRIBE, { consumerId: 1, force: true });
    expect(forced.type).toBe(CommandType.SUCCESS);
    expect(await client.next(CommandType.CLOSE_CONSUMER)).toMatchObject({ consumerId: 2 });
  });

  it("cannot use an empty subscription name, or create a subscription if the policies forbid it", async () => {
    await expect(client.consumer("t", 1, { subscription: "" })).rejects.toThrow(/Empty subscription name/);
    await cluster.admin.resources.namespaces.update("public/default", (policies) => ({
      ...policies,
      autoSubscriptionCreationOverride: { allowAutoSubscriptionCreation: false },
    }));
    await runtime.clock.settle();
    await expect(client.consumer("t", 2)).rejects.toThrow(/Subscription does not exist/);
  });
});

describe("readers", () => {
  beforeEach(async () => {
    await client.producer("t", 1);
    for (let i = 0; i < 3; i++) client.publish(1, i, `m${i}`);
    for (let i = 0; i < 3; i++) await client.next(CommandType.SEND_RECEIPT);
  });

  const first = async (start: object | undefined): Promise<number> => {
    const options = { durable: false, subType: 0, subscription: "r", startMessageId: start } as const;
    await client.consumer("t", 1, { ...options, initialPosition: 0 } as never);
    client.publish(1, 3, "last");
    const { messageId } = await client.next(CommandType.MESSAGE);
    return messageId.entryId;
  };

  it("with `earliest`, start at the first message", async () => expect(await first(EARLIEST)).toBe(0));
  it("with `latest`, start at the next message", async () => expect(await first(LATEST)).toBe(3));
  it("without a start id, start at the next message", async () => expect(await first(undefined)).toBe(3));

  it.each([[{}], [{ batchIndex: 0 }], [{ batchIndex: 3, batchSize: 4 }]])(
    "receive the whole entry of the start id, regardless of its batch index: %o",
    async (batch) => {
      const topic = await cluster.admin.topic(TopicName.parse("t"), false);
      expect(await first({ ledgerId: topic?.ledger.lastConfirmed.ledgerId, entryId: 1, ...batch })).toBe(1);
    },
  );

  it("leave no subscription behind when they close", async () => {
    await client.consumer("t", 1, { durable: false, subType: 0, subscription: "r" });
    await client.request(CommandType.CLOSE_CONSUMER, { consumerId: 1 });
    await runtime.clock.settle();
    const topic = cluster.brokers[0]?.topics.get(full("t"));
    expect([...(topic?.stats().subscriptions.keys() ?? [])]).toEqual([]);
  });
});

describe("the broker's schema registry", () => {
  const avro = (fields: string): Uint8Array => utf8(`{"type":"record","name":"R","fields":[${fields}]}`);
  const a = `{"name":"a","type":"int"}`;
  const schema = (data: Uint8Array, type: 0 | 1 | 4 | 8 | 21 = SchemaType.Avro): { schema: never } => ({
    schema: { name: "S", schemaData: data, type } as never,
  });

  it("stores the schemas of producers, and rejects an incompatible one", async () => {
    const first = await client.producer("t", 1, schema(avro(a)));
    expect([...(first.schemaVersion ?? [])]).toEqual([0, 0, 0, 0, 0, 0, 0, 0]);
    const second = await client.producer("t", 2, schema(avro(`${a},{"name":"b","type":"string","default":""}`)));
    expect([...(second.schemaVersion ?? [])]).toEqual([0, 0, 0, 0, 0, 0, 0, 1]);
    expect((await client.producer("t", 3, schema(avro(a)))).schemaVersion).toEqual(first.schemaVersion);
    await expect(client.producer("t", 4, schema(avro(`${a},{"name":"c","type":"string"}`)))).rejects.toThrow(/FULL/);
    await expect(client.producer("t", 5, schema(utf8(""), SchemaType.String))).rejects.toThrow(
      /exists schema type AVRO, new schema type STRING/,
    );
    expect((await client.producer("t", 6)).schemaVersion).toHaveLength(0);
  });

  it("returns the latest schema, one version, or TopicNotFound", async () => {
    await client.producer("t", 1, schema(utf8(""), SchemaType.Int32));
    const latest = await client.request(CommandType.GET_SCHEMA, { topic: "t" });
    expect(latest.body).toMatchObject({ schema: { type: SchemaType.Int32, name: "public/default/t" } });
    const version = Uint8Array.of(0, 0, 0, 0, 0, 0, 0, 9);
    const missing = await client.request(CommandType.GET_SCHEMA, { topic: "t", schemaVersion: version });
    expect(missing.body).toMatchObject({ errorCode: ServerError.TopicNotFound });
  });

  it("registers a schema with GET_OR_CREATE_SCHEMA on an existing topic", async () => {
    const asked = { topic: "t", ...schema(utf8(""), SchemaType.String) };
    await client.request(CommandType.LOOKUP, { topic: "t" });
    const missing = await client.request(CommandType.GET_OR_CREATE_SCHEMA, asked);
    expect(missing.body).toMatchObject({ errorCode: ServerError.TopicNotFound });
    await client.producer("t", 1);
    const created = await client.request(CommandType.GET_OR_CREATE_SCHEMA, asked);
    const { schemaVersion } = created.body as { schemaVersion: Uint8Array };
    expect([...schemaVersion]).toEqual([0, 0, 0, 0, 0, 0, 0, 0]);
  });

  it("checks a consumer's schema, and accepts AUTO_CONSUME", async () => {
    await client.producer("t", 1, schema(avro(a)));
    await client.consumer("t", 1, schema(utf8(""), SchemaType.AutoConsume));
    await expect(client.consumer("t", 2, schema(utf8(""), SchemaType.String))).rejects.toThrow(/Incompatible schema/);
  });
});

it.each(["persistent", "non-persistent"])(
  "rejects a Key_Shared consumer that disagrees about the order of messages on a %s topic",
  async (domain) => {
    const join = (consumerId: number, allowOutOfOrderDelivery: boolean): Promise<void> =>
      client.consumer(`${domain}://public/default/t`, consumerId, {
        subType: 3,
        keySharedMeta: { keySharedMode: 0, hashRanges: [], allowOutOfOrderDelivery },
      });
    await join(1, false);
    await expect(join(2, true)).rejects.toThrow("Subscription is of different type");
    await join(3, false);
  },
);

describe("non-persistent topics", () => {
  const topic = "non-persistent://public/default/np";

  it("deliver messages to consumers with permits and drop all other messages", async () => {
    await client.producer(topic, 1);
    await client.consumer(topic, 1, {}, 2);
    for (let i = 0; i < 4; i++) client.publish(1, i, `m${i}`);
    for (let i = 0; i < 4; i++) {
      expect((await client.next(CommandType.SEND_RECEIPT)).messageId).toMatchObject({ ledgerId: 0, entryId: 0 });
    }
    const got = [await client.nextWithEntry(CommandType.MESSAGE), await client.nextWithEntry(CommandType.MESSAGE)];
    expect(got.map((m) => new TextDecoder().decode(m.entry.slice(-2)))).toEqual(["m0", "m1"]);
    expect(client.pendingTypes).not.toContain(CommandType.MESSAGE);
  });

  it("distribute messages to the consumers of a Shared subscription", async () => {
    await client.producer(topic, 1);
    await client.consumer(topic, 1);
    await client.consumer(topic, 2);
    for (let i = 0; i < 4; i++) client.publish(1, i);
    const ids = [];
    for (let i = 0; i < 4; i++) ids.push((await client.next(CommandType.MESSAGE)).consumerId);
    expect(ids.sort()).toEqual([1, 1, 2, 2]);
  });

  /** Publishes 60 messages and returns how many of them each consumer received. */
  async function shares(metadata: (i: number) => object = () => ({})): Promise<Record<number, number>> {
    await client.producer(topic, 1);
    for (let i = 0; i < 60; i++) client.publish(1, i, "x", metadata(i));
    const counts: Record<number, number> = {};
    for (let i = 0; i < 60; i++) {
      const { consumerId } = await client.next(CommandType.MESSAGE);
      counts[Number(consumerId)] = (counts[Number(consumerId)] ?? 0) + 1;
    }
    return counts;
  }

  // Pulsar 4.2 distributes messages like this.
  it.each([
    [[0, 1], { 1: 60 }],
    [[0, 1, 2], { 1: 60 }],
    [[1, 0], { 1: 30, 2: 30 }],
    [[2, 1, 0], { 1: 20, 2: 20, 3: 20 }],
    [[1, 0, 1], { 1: 20, 2: 20, 3: 20 }],
  ])("prefer a better priority only if that consumer joined earlier: %j", async (levels, expected) => {
    for (const [i, priorityLevel] of levels.entries()) await client.consumer(topic, i + 1, { priorityLevel });
    expect(await shares()).toEqual(expected);
  });

  it("choose the consumer with the first name on a Failover subscription", async () => {
    for (const [i, consumerName] of ["c", "a", "b"].entries()) {
      await client.consumer(topic, i + 1, { subType: 2, consumerName });
    }
    expect(await shares()).toEqual({ 2: 60 });
  });

  it("distribute messages without a key over all consumers of a Key_Shared subscription", async () => {
    for (const consumerId of [1, 2, 3]) {
      await client.consumer(topic, consumerId, { subType: 3, consumerName: `c${consumerId}` });
    }
    expect(Object.keys(await shares())).toEqual(["1", "2", "3"]);
  });

  it("respect the hash ranges of Key_Shared consumers", async () => {
    const join = (consumerId: number, start: number, end: number): Promise<void> =>
      client.consumer(topic, consumerId, {
        subType: 3,
        keySharedMeta: { keySharedMode: 1, hashRanges: [{ start, end }], allowOutOfOrderDelivery: false },
      });
    await join(1, 0, 99);
    await join(2, 100, 65_535);
    expect(await shares(() => ({ partitionKey: "k" }))).toEqual({ 2: 60 });
    await expect(join(3, 50, 60)).rejects.toThrow("overlaps");
  });
});
