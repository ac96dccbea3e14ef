import { CommandType, encodeBatch } from "@pulsewire/protocol";
import apacheMd5 from "apache-md5";
import { describe, expect, it } from "vitest";
import { ProtocolClient } from "../../broker/connection/protocol-client-fixture.ts";
import { idOf, idText } from "./json-message.ts";
import { JsonFixture, type JsonSocket } from "./json-websocket-fixture.ts";

const TOPIC = "persistent/public/default/t";
const b64 = (text: string): string => btoa(text);

async function publish(producer: JsonSocket, ...texts: string[]): Promise<unknown[]> {
  const ids: unknown[] = [];
  for (const text of texts) {
    producer.send({ payload: b64(text) });
    ids.push((await producer.next()).messageId);
  }
  return ids;
}

async function receive(consumer: JsonSocket, count: number): Promise<string[]> {
  const texts: string[] = [];
  while (texts.length < count) texts.push(atob(String((await consumer.next()).payload)));
  return texts;
}

/** Publishes a batch with one message for each letter, as clients of the binary protocol do. */
async function publishBatch({ runtime, cluster }: JsonFixture, letters: string): Promise<void> {
  const client = await ProtocolClient.connect(runtime, cluster.serviceUrl);
  const messages = [...letters].map((letter) => ({
    metadata: { payloadSize: 1 },
    payload: new TextEncoder().encode(letter),
  }));
  await client.producer("t", 1);
  const batch = new TextDecoder().decode(encodeBatch(messages));
  client.publish(1, 0, batch, { numMessagesInBatch: messages.length, uncompressedSize: batch.length });
  await client.next(CommandType.SEND_RECEIPT);
  client.close();
}

describe("a JSON producer", () => {
  it.each([
    ["no json", "send-error:3", undefined],
    [{ payload: "%%%", context: "bad" }, "send-error:7", "Illegal base64 character 25"],
    [{ context: "none" }, "send-error:7", "payload is missing"],
    [{ payload: "eA==", eventTime: "soon" }, "send-error:1", "eventTime must be a time"],
  ])("gets an error for %j and stays open", async (message, result, error = "") => {
    await using fixture = await JsonFixture.start();
    const producer = await fixture.open(`producer/${TOPIC}`);
    producer.send(message);
    expect(await producer.next()).toMatchObject({ result, errorMsg: expect.stringContaining(error), errorCode: 0 });
    expect(await publish(producer, "next")).toHaveLength(1);
  });

  it.each(["", "?maxPendingMessages=0"])(
    "stores a burst above the default queue, with the query '%s'",
    async (query) => {
      await using fixture = await JsonFixture.start();
      const producer = await fixture.open(`producer/${TOPIC}${query}`);
      for (let i = 0; i < 3000; i++) producer.send({ payload: b64("x"), context: i });
      for (let i = 0; i < 3000; i++) expect(await producer.next()).toMatchObject({ result: "ok", context: i });
    },
  );

  it("gets an error instead of ok while its queue is full", async () => {
    await using fixture = await JsonFixture.start();
    const producer = await fixture.open(`producer/${TOPIC}?maxPendingMessages=2`);
    for (let i = 0; i < 20; i++) producer.send({ payload: b64(String(i)), context: String(i) });
    const answers = [];
    while (answers.length < 20) answers.push(await producer.next());
    const stored = answers.filter(({ result }) => result === "ok").length;
    expect(stored).toBeGreaterThanOrEqual(2);
    const [topic] = fixture.cluster.brokers[0]?.topics.loaded.values() ?? [];
    expect(topic?.stats().msgInCounter).toBe(stored);
  });

  it("continues after its topic has moved to another broker", async () => {
    await using fixture = await JsonFixture.start({}, 2);
    const producer = await fixture.open(`producer/${TOPIC}?compressionType=ZLIB`);
    const consumer = await fixture.open(`consumer/${TOPIC}/s`);
    await publish(producer, "one");
    expect(await receive(consumer, 1)).toEqual(["one"]);
    await fixture.cluster.admin.unloadNamespace("public/default");
    producer.send({ payload: b64("two") });
    await fixture.runtime.clock.advance(1000);
    expect((await producer.next()).result).toBe("ok");
    // The first message was not acknowledged, so it comes again.
    await fixture.runtime.clock.advance(1000);
    expect(await receive(consumer, 2)).toEqual(["one", "two"]);
  });
});

describe("an encrypted payload", () => {
  const keys = { k: { keyValue: b64("key"), metadata: { a: "b" } } };
  const sizes = { uncompressedMessageSize: 9, batchSize: 3 };
  const encryptionContext = { keys, param: b64("iv"), compressionType: 2, ...sizes };
  const query = `encryptionKeys=${encodeURIComponent(b64(JSON.stringify(keys)))}`;

  it.each([
    ["message", "", { encryptionContext }],
    ["query", query, { encryptionParam: b64("iv"), compressionType: "ZLIB", ...sizes }],
  ])("passes through unchanged with its keys in the %s", async (_, options, fields) => {
    await using fixture = await JsonFixture.start();
    const consumer = await fixture.open(`consumer/${TOPIC}/s?cryptoFailureAction=CONSUME`);
    const producer = await fixture.open(`producer/${TOPIC}?compressionType=LZ4&${options}`);
    const message = { payload: b64("secret"), eventTime: "1960-01-01T00:00:00Z" };
    producer.send({ ...message, ...fields });
    expect(await consumer.next()).toMatchObject({ ...message, encryptionContext });
  });
});

describe("a JSON consumer", () => {
  it.each(["pullMode=true", "receiverQueueSize=1"])(
    "leaves other messages to other consumers with %s",
    async (query) => {
      await using fixture = await JsonFixture.start();
      const slow = await fixture.open(`consumer/${TOPIC}/s?subscriptionType=Shared&${query}`);
      slow.send({ type: "permit", permitMessages: 1 });
      await publish(await fixture.open(`producer/${TOPIC}`), ..."abc");
      expect(await receive(slow, 1)).toEqual(["a"]);
      expect(await receive(await fixture.open(`consumer/${TOPIC}/s?subscriptionType=Shared`), 2)).toEqual(["b", "c"]);
    },
  );

  it("continues with a full queue after an unload, a timeout and a dead letter", async () => {
    await using fixture = await JsonFixture.start();
    const query = "subscriptionType=Shared&receiverQueueSize=1&ackTimeoutMillis=20000&maxRedeliverCount=1";
    await fixture.admin.topics.createPartitioned("t-s-DLQ", 2);
    const dead = await fixture.open(`consumer/${TOPIC}-s-DLQ/s`);
    const consumer = await fixture.open(`consumer/${TOPIC}/s?${query}`);
    await publish(await fixture.open(`producer/${TOPIC}`), "a", "b");
    const texts = await receive(consumer, 1);
    await fixture.admin.topics.unload("t");
    for (const ms of [1000, 20_000, 21_000]) {
      await fixture.runtime.clock.advance(ms);
      texts.push(...(await receive(consumer, 1)));
    }
    expect(texts).toEqual([..."aaab"]);
    expect(await dead.next()).toMatchObject({ payload: b64("a"), properties: { REAL_SUBSCRIPTION: "s" } });
  });

  it("deletes its subscription", async () => {
    await using fixture = await JsonFixture.start();
    const consumer = await fixture.open(`consumer/${TOPIC}/s`);
    consumer.send({ type: "unsubscribe" });
    await consumer.whenHandled();
    await fixture.runtime.clock.advance(1000);
    expect((await fixture.admin.topics.stats("t")).subscriptions).toEqual({});
  });

  it("gets messages again after a negative acknowledgement, and not after an acknowledgement", async () => {
    await using fixture = await JsonFixture.start();
    const producer = await fixture.open(`producer/${TOPIC}`);
    const consumer = await fixture.open(`consumer/${TOPIC}/s?subscriptionType=Shared&negativeAckRedeliveryDelay=1000`);
    const [one, two] = await publish(producer, "one", "two");
    await receive(consumer, 2);
    consumer.send({ messageId: one });
    consumer.send({ type: "negativeAcknowledge", messageId: two });
    consumer.send({ type: "isEndOfTopic" });
    expect(await consumer.next()).toEqual({ endOfTopic: false });
    await fixture.runtime.clock.advance(1000);
    expect(await consumer.next()).toMatchObject({ messageId: two, redeliveryCount: 1 });
  });

  it.each(["Exclusive", "Shared"])(
    "keeps the order of %s after a negative acknowledgement with a queue of 1",
    async (type) => {
      await using fixture = await JsonFixture.start();
      const consumer = await fixture.open(
        `consumer/${TOPIC}/s?subscriptionType=${type}&receiverQueueSize=1&negativeAckRedeliveryDelay=1000`,
      );
      const [one] = await publish(await fixture.open(`producer/${TOPIC}`), "one", "two");
      await receive(consumer, 1);
      consumer.send({ type: "negativeAcknowledge", messageId: one });
      consumer.send({ type: "isEndOfTopic" });
      expect(await consumer.next()).toEqual({ endOfTopic: false });
      await fixture.runtime.clock.advance(1000);
      expect(await receive(consumer, 1)).toEqual(["one"]);
      consumer.send({ messageId: one });
      expect(await receive(consumer, 1)).toEqual(["two"]);
    },
  );

  it("receives at most receiverQueueSize messages before it acknowledges one", async () => {
    await using fixture = await JsonFixture.start();
    const consumer = await fixture.open(`consumer/${TOPIC}/s?receiverQueueSize=2`);
    const producer = await fixture.open(`producer/${TOPIC}`);
    const [first] = await publish(producer, "one", "two", "three");
    expect(await receive(consumer, 2)).toEqual(["one", "two"]);
    consumer.send({ type: "isEndOfTopic" });
    expect(await consumer.next()).toEqual({ endOfTopic: false });
    consumer.send({ messageId: first });
    expect(await receive(consumer, 1)).toEqual(["three"]);
  });

  it.each([1, 1000])("receives the messages of a batch one by one with a queue of %d", async (receiverQueueSize) => {
    await using fixture = await JsonFixture.start();
    const consumer = await fixture.open(`consumer/${TOPIC}/s?receiverQueueSize=${receiverQueueSize}`);
    await publishBatch(fixture, "xyz");
    const ids = [];
    for (const letter of "xyz") {
      const { payload, messageId } = await consumer.next();
      expect(payload).toBe(b64(letter));
      ids.push(messageId);
    }
    for (const messageId of ids) consumer.send({ messageId });
    await publishBatch(fixture, "u");
    expect(await receive(consumer, 1)).toEqual(["u"]);
    // A reader that starts after a message of the batch gets the rest of the batch, and the next messages.
    const start = encodeURIComponent(String(ids[1]));
    const reader = await fixture.open(`reader/${TOPIC}?messageId=${start}&receiverQueueSize=${receiverQueueSize}`);
    const last = await reader.next();
    expect(last.payload).toBe(b64("z"));
    reader.send({ messageId: last.messageId });
    expect(await receive(reader, 1)).toEqual(["u"]);
  });

  it("receives the messages behind those that it discards", async () => {
    await using fixture = await JsonFixture.start();
    const consumer = await fixture.open(`consumer/${TOPIC}/s?cryptoFailureAction=DISCARD&receiverQueueSize=2`);
    const producer = await fixture.open(`producer/${TOPIC}`);
    const encryptionContext = { keys: { k: { keyValue: b64("x") } }, param: b64("p") };
    for (let i = 0; i < 3; i++) {
      producer.send({ payload: b64("secret"), encryptionContext });
      expect((await producer.next()).result).toBe("ok");
    }
    await publish(producer, "plain");
    expect(await receive(consumer, 1)).toEqual(["plain"]);
  });

  it("loses messages that were redelivered too often to the topic of dead letters", async () => {
    await using fixture = await JsonFixture.start();
    const options = "subscriptionType=Shared&maxRedeliverCount=1&negativeAckRedeliveryDelay=10";
    const consumer = await fixture.open(`consumer/${TOPIC}/s?${options}`);
    const dead = await fixture.open(`consumer/${TOPIC}-s-DLQ/s`);
    const producer = await fixture.open(`producer/${TOPIC}`);
    const [id] = await publish(producer, "bad");
    for (const redeliveryCount of [0, 1]) {
      expect(await consumer.next()).toMatchObject({ messageId: id, redeliveryCount });
      consumer.send({ type: "negativeAcknowledge", messageId: id });
      consumer.send({ type: "isEndOfTopic" });
      await consumer.next();
      await fixture.runtime.clock.advance(10);
    }
    const letter = await dead.next();
    expect(letter.properties).not.toHaveProperty("DEAD_LETTER_ERROR");
    expect(await fixture.admin.subscriptions.list("t-s-DLQ")).toEqual(["s"]);
    expect(letter).toMatchObject({
      payload: b64("bad"),
      properties: {
        REAL_TOPIC: "persistent://public/default/t",
        ORIGIN_MESSAGE_ID: expect.stringMatching(/^\d+:0:-1$/),
      },
    });
    expect(consumer.pending).toBe(0);
  });

  it("receives no more messages than requested in pull mode from several partitions", async () => {
    await using fixture = await JsonFixture.start();
    await fixture.runtime.network.fetch(
      new Request(`${fixture.cluster.adminUrl}/admin/v2/${TOPIC}/partitions`, { method: "PUT", body: "4" }),
    );
    const consumer = await fixture.open(`consumer/${TOPIC}/s?pullMode=true`);
    const producer = await fixture.open(`producer/${TOPIC}`);
    await publish(producer, ..."abcdefgh");
    const texts = [];
    for (const permitMessages of [1, 3, 4]) {
      consumer.send({ type: "permit", permitMessages });
      texts.push(...(await receive(consumer, permitMessages)));
      consumer.send({ type: "isEndOfTopic" });
      expect(await consumer.next()).toEqual({ endOfTopic: false });
    }
    expect(texts.sort().join("")).toBe("abcdefgh");
  });

  it("receives the messages behind a damaged batch, and those with an impossible time", async () => {
    await using fixture = await JsonFixture.start();
    const consumer = await fixture.open(`consumer/${TOPIC}/s`);
    const client = await ProtocolClient.connect(fixture.runtime, fixture.cluster.serviceUrl);
    await client.producer("t", 1);
    client.publish(1, 0, "x", { numMessagesInBatch: 5 });
    client.publish(1, 1, "late", { eventTime: 9e15 });
    const message = await consumer.next();
    expect([message.payload, message.eventTime]).toEqual([b64("late"), undefined]);
    consumer.send({ messageId: message.messageId });
    const [topic] = fixture.cluster.brokers[0]?.topics.loaded.values() ?? [];
    await expect.poll(() => topic?.stats().subscriptions.get("s")?.msgBacklog).toBe(0);
    client.close();
  });

  it("is closed if its topic was migrated to another cluster", async () => {
    await using fixture = await JsonFixture.start();
    const producer = await fixture.open(`producer/${TOPIC}`);
    const migratedClusterUrl = { brokerServiceUrl: "pulsar://green:6650" };
    await fixture.cluster.admin.resources.clusterMigrations.put("standalone", { migrated: true, migratedClusterUrl });
    await fixture.runtime.clock.advance(1000);
    expect((await producer.whenClosed()).reason).toContain("migrated to pulsar://green:6650");
    expect(await fixture.refusal(`consumer/${TOPIC}/s`)).toContain("migrated to pulsar://green:6650");
  });

  it.each([
    [{ type: "nope" }],
    [{ messageId: "not base64!" }],
    [{ messageId: idText({ ledgerId: 0, entryId: 0, batchIndex: 0, batchSize: 2 ** 31 - 1 }) }],
  ])("is closed with 1011 after %j", async (message) => {
    await using fixture = await JsonFixture.start();
    const consumer = await fixture.open(`consumer/${TOPIC}/s`);
    consumer.send(message);
    expect((await consumer.whenClosed()).code).toBe(1011);
    const [topic] = fixture.cluster.brokers[0]?.topics.loaded.values() ?? [];
    await expect.poll(() => topic?.stats().subscriptions.get("s")?.consumers.length).toBe(0);
  });

  it("is closed after webSocketSessionIdleTimeoutMillis without messages", async () => {
    await using fixture = await JsonFixture.start({ webSocketSessionIdleTimeoutMillis: 5000 });
    const consumer = await fixture.open(`consumer/${TOPIC}/s`);
    await fixture.runtime.clock.advance(5000);
    expect((await consumer.whenClosed()).code).toBe(1001);
  });

  it("stays open without messages if it answers the pings of webSocketPingDurationSeconds", async () => {
    const settings = { webSocketSessionIdleTimeoutMillis: 5000, webSocketPingDurationSeconds: 3 };
    await using fixture = await JsonFixture.start(settings);
    const consumer = await fixture.open(`consumer/${TOPIC}/s`);
    for (let i = 0; i < 3; i++) {
      const pinged = consumer.whenPinged();
      await fixture.runtime.clock.advance(3000);
      await pinged;
      // The server has read the answer to the ping when it answers this message.
      consumer.send({ type: "isEndOfTopic" });
      await consumer.next();
    }
    expect(consumer.closed).toBeUndefined();
  });
});

describe("a JSON consumer of several topics", () => {
  const backlogOf = async ({ admin }: JsonFixture, topic: string) =>
    (await admin.topics.stats(topic)).subscriptions.s?.msgBacklog;

  it.each(["topics=t-a,t-b", "topicsPattern=t-(a|b)"])("acknowledges on the right topic with %s", async (query) => {
    await using fixture = await JsonFixture.start({}, 2);
    const producers = [];
    for (const name of "abc") producers.push(await fixture.open(`producer/${TOPIC}-${name}`));
    const consumer = await fixture.open(`/ws/v3/consumer/s?${query}&receiverQueueSize=1`);
    for (const [index, producer] of producers.entries()) await publish(producer, `${index}`);
    consumer.send({ messageId: (await consumer.next()).messageId });
    const second = await consumer.next();
    await consumer.whenHandled();
    const backlogs = () => Promise.all(["t-a", "t-b", "t-c"].map((topic) => backlogOf(fixture, topic)));
    await expect.poll(backlogs).toEqual(second.payload === b64("0") ? [1, 0, undefined] : [0, 1, undefined]);
  });

  it("follows the topics of its pattern as they are created and deleted", async () => {
    await using fixture = await JsonFixture.start();
    await fixture.admin.topics.create("t-old");
    const consumer = await fixture.open("/ws/v3/consumer/s?topicsPattern=t-.*&subscriptionInitialPosition=Earliest");
    await fixture.admin.topics.delete("t-old", { force: true });
    await fixture.runtime.clock.advance(5000);
    await publish(await fixture.open(`producer/${TOPIC}-new`), "new");
    await fixture.runtime.clock.advance(5000);
    expect(await receive(consumer, 1)).toEqual(["new"]);
    expect(await fixture.admin.topics.list("public/default")).toEqual(["persistent://public/default/t-new"]);
  });

  it("matches a pattern that would make a backtracking engine block the server", async () => {
    await using fixture = await JsonFixture.start();
    await fixture.admin.topics.create(`${"a".repeat(60)}c`);
    const consumer = await fixture.open("/ws/v3/consumer/s?topicsPattern=(a*)*b");
    await consumer.whenHandled();
    expect(await backlogOf(fixture, `${"a".repeat(60)}c`)).toBeUndefined();
    expect(await fixture.refusal("/ws/v3/consumer/s?topicsPattern=(.?){999}")).toMatch(/^400 .*too complex/);
  });
});

describe("a JSON reader", () => {
  it("does not repeat its last batch after an unload", async () => {
    await using fixture = await JsonFixture.start();
    await fixture.open(`consumer/${TOPIC}/keep`);
    const reader = await fixture.open(`reader/${TOPIC}`);
    await publishBatch(fixture, "xy");
    expect(await receive(reader, 2)).toEqual(["x", "y"]);
    await fixture.admin.topics.unload("t");
    await fixture.runtime.clock.advance(1000);
    await publishBatch(fixture, "z");
    expect(await receive(reader, 1)).toEqual(["z"]);
  });

  it("starts at the given position", async () => {
    await using fixture = await JsonFixture.start();
    const producer = await fixture.open(`producer/${TOPIC}`);
    const [one] = await publish(producer, "one", "two", "three");
    const all = await fixture.open(`reader/${TOPIC}?messageId=earliest&readerName=r`);
    expect(await receive(all, 3)).toEqual(["one", "two", "three"]);
    const rest = await fixture.open(`reader/${TOPIC}?messageId=${encodeURIComponent(String(one))}`);
    expect(await receive(rest, 2)).toEqual(["two", "three"]);
    const latest = await fixture.open(`reader/${TOPIC}`);
    await publish(producer, "four");
    expect(await receive(latest, 1)).toEqual(["four"]);
  });
});

describe("a partitioned topic", () => {
  it("rejects a reader that starts at the id of one partition", async () => {
    await using fixture = await JsonFixture.start();
    await fixture.admin.topics.createPartitioned("t", 2);
    const [id] = await publish(await fixture.open(`producer/${TOPIC}`), "one");
    expect(await fixture.refusal(`reader/${TOPIC}?messageId=${encodeURIComponent(id)}`)).toMatch(
      /^400 .*one partition/,
    );
  });

  it("can grow while producers, consumers and readers are connected to several brokers", async () => {
    await using fixture = await JsonFixture.start({}, 3);
    await fixture.admin.topics.createPartitioned("t", 2);
    const receivers = [await fixture.open(`consumer/${TOPIC}/s`), await fixture.open(`reader/${TOPIC}`)];
    const producer = await fixture.open(`producer/${TOPIC}`);
    await fixture.admin.request("POST", `/admin/v2/${TOPIC}/partitions`, { body: 4 });
    await fixture.runtime.clock.advance(61_000);
    const ids = await publish(producer, ..."abcd");
    expect(ids.map((id) => idOf(id).partition).sort()).toEqual([0, 1, 2, 3]);
    for (const receiver of receivers) expect((await receive(receiver, 4)).sort()).toEqual([..."abcd"]);
  });

  it("distributes messages by key, and delivers and acknowledges those of all partitions", async () => {
    await using fixture = await JsonFixture.start();
    const { partitionedTopics } = fixture.cluster.admin.resources;
    const { TopicName } = await import("@pulsewire/protocol");
    await partitionedTopics.create(TopicName.parse("t"), 3);
    const consumer = await fixture.open(`consumer/${TOPIC}/s?receiverQueueSize=1`);
    const producer = await fixture.open(`producer/${TOPIC}`);
    for (let i = 0; i < 12; i++) producer.send({ payload: b64(String(i)), key: `k${i % 4}` });
    const got: number[] = [];
    while (got.length < 12) {
      const { payload, messageId } = await consumer.next();
      got.push(Number(atob(String(payload))));
      consumer.send({ messageId });
    }
    expect([...got].sort((a, b) => a - b)).toEqual(Array.from({ length: 12 }, (_, i) => i));
    for (let key = 0; key < 4; key++) {
      const own = got.filter((i) => i % 4 === key);
      expect(own).toEqual([...own].sort((a, b) => a - b));
    }
  });
});

describe("the upgrade", () => {
  it.each([
    ["producer/persistent/nope/x/t", /^404 .*Namespace not found/],
    [`consumer/${TOPIC}/s?subscriptionType=Nope`, /^400 Invalid query params: Invalid subscriptionType Nope/],
    [`consumer/${TOPIC}/s?receiverQueueSize=x`, /^400 Invalid query params: receiverQueueSize must be an integer/],
    [`producer/${TOPIC}?encryptionKeys=name`, /^400 Invalid query params: encryptionKeys must be/],
    ["producer/wrong/public/default/t", /^500 Invalid domain/],
    ["producer/persistent/public", /^500 Invalid topic name format/],
    [`consumer/${TOPIC}`, /^400 Invalid query params/],
    ["producer/persistent/public/default/%", /^400 /],
    ["nothing/persistent/public/default/t", /^404 /],
  ])("of %s is rejected", async (path, expected) => {
    await using fixture = await JsonFixture.start();
    expect(await fixture.refusal(path)).toMatch(expected);
  });

  it("is rejected for a second exclusive consumer, and for a producer name in use", async () => {
    await using fixture = await JsonFixture.start();
    await fixture.open(`consumer/${TOPIC}/s`);
    expect(await fixture.refusal(`consumer/${TOPIC}/s`)).toMatch(
      /^409 Failed to create producer\/consumer: Exclusive consumer is already connected/,
    );
    await fixture.open(`producer/${TOPIC}?producerName=p`);
    expect(await fixture.refusal(`producer/${TOPIC}?producerName=p`)).toMatch(/^409 .*'p' is already connected/);
  });

  it("needs the same credentials and permissions as every other client", async () => {
    const hash = apacheMd5("secret", "$apr1$wcTgWxjF$");
    const users = `reader:${hash}\nadmin:${hash}\nproxy:${hash}`;
    await using fixture = await JsonFixture.start({
      authenticationEnabled: true,
      authenticationProviders: "org.apache.pulsar.broker.authentication.AuthenticationProviderBasic",
      basicAuthConf: `data:;base64,${btoa(users)}`,
      authorizationEnabled: true,
      superUserRoles: "admin,proxy",
      proxyRoles: "proxy",
    });
    const as = (role: string, headers = {}): object => ({
      headers: { ...headers, authorization: `Basic ${btoa(`${role}:secret`)}` },
    });
    expect(await fixture.refusal(`producer/${TOPIC}`)).toMatch(/^401 /);
    expect(await fixture.refusal(`producer/${TOPIC}`, as("reader"))).toMatch(/^403 /);
    await fixture.open(`producer/${TOPIC}`, as("admin"));
    const through = (role: string): object => as("proxy", { "x-original-principal": role });
    expect(await fixture.refusal(`consumer/${TOPIC}/s`, through("reader"))).toMatch(/^403 /);
    await fixture.open(`consumer/${TOPIC}/s`, through("admin"));
    const [topic] = fixture.cluster.brokers[0]?.topics.loaded.values() ?? [];
    expect(topic?.stats().subscriptions.get("s")?.consumers).toMatchObject([
      { clientVersion: "WebSocket", address: expect.stringMatching(/127\.0\.0\.1:\d+$/) },
    ]);

    const grant = { method: "POST", body: '["consume"]', ...as("admin", { "content-type": "application/json" }) };
    await fixture.runtime.network.fetch(
      new Request(`${fixture.cluster.adminUrl}/admin/v2/${TOPIC}/permissions/reader`, grant),
    );
    await fixture.open("/ws/v3/consumer/own?topics=t", as("reader"));
    expect(await fixture.refusal("/ws/v3/consumer/list?topics=t")).toMatch(/^401 /);
    expect(await fixture.refusal("/ws/v3/consumer/list?topics=t,secret", as("reader"))).toMatch(/^403 /);
    expect(await fixture.refusal("/ws/v3/consumer/pattern?topicsPattern=.*", as("reader"))).toMatch(/^403 /);
  });

  it("is not available if webSocketServiceEnabled is false", async () => {
    await using fixture = await JsonFixture.start({ webSocketServiceEnabled: false });
    expect(await fixture.refusal(`producer/${TOPIC}`)).toMatch(/^404 /);
  });
});
