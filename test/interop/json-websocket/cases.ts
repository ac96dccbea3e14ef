// What the JSON WebSocket API of Pulsar 4.2.4 accepts. The same cases run on a real broker and on our server.

import { PulsarAdmin } from "@pulsewire/client/admin";
import { expect, it, onTestFinished } from "vitest";
import { WebSocket } from "ws";
import { JsonSocket } from "../../../packages/server/src/listeners/json-websocket/json-websocket-fixture.ts";
import type { ServerAddress } from "../../support/process.ts";

const X = btoa("x");

/** Paths after `/ws/`, with the status of their upgrade. `@` stands for the path of a new topic, and `#` for its name. */
const UPGRADES: readonly (readonly [string, number])[] = [
  ["v2/producer/@/", 101],
  ["v2/producer/@?initialSequenceId=-5", 101],
  ["v2/producer/@?maxPendingMessages=", 101],
  ["v2/producer/@?maxPendingMessages=-1", 101],
  ["v2/producer/@?messageRoutingMode=CustomPartition", 101],
  ["v2/producer/@?batchingEnabled=True&unknown=1", 101],
  ["v2/producer/@?compressionType=lz4", 400],
  ["v2/producer/@?sendTimeoutMillis=-1", 400],
  ["v2/consumer/@/s?cryptoFailureAction=consume", 101],
  ["v2/consumer/@/s?subscriptionType=Shared&maxRedeliverCount=1&deadLetterTopic=%20", 101],
  ["v2/consumer/@/s?subscriptionType=shared", 400],
  ["v2/consumer/@/s?ackTimeoutMillis=", 400],
  ["v2/reader/@/s", 101],
  ["v2/reader/@?messageId=", 101],
  ["v2/reader/@?messageId=CAAQAA", 101],
  ["v2/reader/@?cryptoFailureAction=&ackTimeoutMillis=x", 101],
  ["v3/consumer/s/?topics=#,%20#-b,#", 101],
  ["v3/consumer/s?topics=#,non-#", 101],
  ["v3/consumer/s?topicsPattern=#.*", 101],
  ["v3/consumer/?topics=#", 400],
  ["v3/consumer/s?topics=#,", 400],
  ["v3/consumer/s?topicsPattern=#(", 400],
  ["v3/consumer/s?topics=#,persistent://no/such/topic", 404],
  ["v3/consumer/s", 500],
  ["v3/consumer/s?topics=#&topicsPattern=#.*", 500],
  ["v3/producer/@", 404],
];

/** Messages of a producer, with what a consumer gets. */
const PUBLICATIONS: readonly (readonly [object | string, object?])[] = [
  [{ payload: 1234 }, { payload: "1234" }],
  [
    { key: 1, properties: { a: 1, b: true } },
    { key: "1", properties: { a: "1", b: "true" } },
  ],
  [{ eventTime: "2026-01-01T00:00:00+01" }, { eventTime: "2025-12-31T23:00:00Z" }],
  [{ eventTime: "2026-01-01T00:00:00-01:00:30" }, { eventTime: "2026-01-01T01:00:30Z" }],
  [{ sequenceId: 1e18, deliverAt: 1_700_000_000_000.5 }],
  [{ deliverAt: "null", deliverAfterMs: 1.5 }],
  [{ deliverAt: 1e18, deliverAfterMs: 1 }],
  [{ replicationClusters: [1], unknown: 1 }],
  [`{"payload":"${X}","key":"\\"}"}\0`, { key: '"}' }],
];

/** Messages that a consumer can send without an effect. */
const IGNORED = ["ping", "", "[]", { messageId: "" }, { type: "permit" }, { type: "permit", permitMessages: 0 }];
/** Messages that count as the receipt of a reader. */
const RECEIPTS = [{}, "ack", "", { messageId: "x" }, { type: "unsubscribe" }, { type: "permit", permitMessages: 1 }];

export function testJsonWebSocket(server: () => ServerAddress): void {
  let topics = 0;
  const newTopic = (): string => `persistent://public/default/json-${Date.now()}-${topics++}`;
  const open = async (topic: string, path: string): Promise<JsonSocket> => {
    const filled = path.replace("@", topic.replace("://", "/")).replaceAll("#", topic);
    const socket = await JsonSocket.open(new WebSocket(`${server().adminUrl.replace("http", "ws")}/ws/${filled}`));
    onTestFinished(() => socket.close());
    return socket;
  };
  const publish = async (topic: string, ...payloads: string[]): Promise<void> => {
    const producer = await open(topic, "v2/producer/@");
    for (const payload of payloads) {
      producer.send({ payload: btoa(payload) });
      expect(await producer.next()).toMatchObject({ result: "ok" });
    }
  };

  it.each(UPGRADES)("answers %s with %i", async (path, status) => {
    const opening = open(newTopic(), path);
    expect(
      await opening.then(
        () => 101,
        ({ message }: Error) => Number.parseInt(message, 10),
      ),
    ).toBe(status);
  });

  for (const [sent, received] of PUBLICATIONS) {
    it(`publishes ${JSON.stringify(sent)}`, async () => {
      const topic = newTopic();
      const consumer = await open(topic, "v2/consumer/@/s?subscriptionType=Shared");
      const producer = await open(topic, "v2/producer/@");
      producer.send(typeof sent === "string" ? sent : { payload: X, ...sent });
      expect(await producer.next()).toMatchObject({ result: "ok" });
      expect(await consumer.next()).toMatchObject({ payload: X, ...received });
    });
  }

  it("keeps a consumer open after messages that mean nothing, and reads an id before other text", async () => {
    const topic = newTopic();
    const consumer = await open(topic, "v2/consumer/@/s?receiverQueueSize=1");
    await publish(topic, "a", "b");
    const { messageId } = await consumer.next();
    for (const message of IGNORED) consumer.send(message);
    await consumer.whenHandled();
    consumer.send(`${JSON.stringify({ messageId })};`);
    expect(await consumer.next()).toMatchObject({ payload: btoa("b") });
  });

  it("closes a consumer that acknowledges without an id", async () => {
    const consumer = await open(newTopic(), "v2/consumer/@/s");
    consumer.send({});
    expect(await consumer.whenClosed()).toMatchObject({ code: 1011 });
  });

  it("pulls with pullMode=True, and rounds permits down", async () => {
    const topic = newTopic();
    const consumer = await open(topic, "v2/consumer/@/s?pullMode=True");
    await publish(topic, "a", "b");
    await consumer.whenHandled();
    consumer.send({ type: "permit", permitMessages: 1.5 });
    expect(await consumer.next()).toMatchObject({ payload: btoa("a") });
    await consumer.whenHandled();
  });

  it("sends a reader one message for each receipt", async () => {
    const topic = newTopic();
    const reader = await open(topic, "v2/reader/@?receiverQueueSize=1&pullMode=True");
    await publish(topic, ..."01234567");
    expect(await reader.next()).toMatchObject({ payload: btoa("0") });
    for (const [index, receipt] of RECEIPTS.entries()) {
      reader.send(receipt);
      expect(await reader.next()).toMatchObject({ payload: btoa(`${index + 1}`) });
    }
    await reader.whenHandled();
  });

  it.each([
    ["topics=#-a,#-b", "-a"],
    ["topicsPattern=#-.", "-."],
  ])("consumes %s, and names the dead-letter topic after the first name", async (query, first) => {
    const topic = newTopic();
    const admin = new PulsarAdmin({ serviceUrl: server().adminUrl });
    for (const name of "ab") await admin.topics.create(`${topic}-${name}`);
    const letters = await open(`${topic}${first}-s-DLQ`, "v2/consumer/@/s");
    const options = "subscriptionType=Shared&maxRedeliverCount=1&negativeAckRedeliveryDelay=100";
    const consumer = await open(topic, `v3/consumer/s?${query}&${options}`);
    await publish(`${topic}-a`, "a");
    const { messageId, payload } = await consumer.next();
    expect(payload).toBe(btoa("a"));
    consumer.send({ messageId });
    await publish(`${topic}-b`, "b");
    for (const redeliveryCount of [0, 1]) {
      const message = await consumer.next();
      expect(message).toMatchObject({ payload: btoa("b"), redeliveryCount });
      consumer.send({ type: "negativeAcknowledge", messageId: message.messageId });
    }
    expect(await letters.next()).toMatchObject({ payload: btoa("b"), properties: { REAL_TOPIC: `${topic}-b` } });
  });
}
