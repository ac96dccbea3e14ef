import { CommandAckAckType, CommandType, type ScalableTopicDAG, ServerError } from "@pulsewire/protocol";
import { drainMicrotasks } from "@pulsewire/runtime/node";
import { describe, expect, it, vi } from "vitest";
import type { FullClient } from "../client.ts";
import type { Consumer } from "../consuming/options/consumer.ts";
import { MessageId } from "../messages/message-id.ts";
import { parseTopic } from "../messages/parse-topic.ts";
import type { Reader } from "../reading/reader.ts";
import type { FakeBroker } from "../testing/fake-broker.ts";
import { outcome } from "../testing/fixture.ts";
import { layoutOf } from "./layout.ts";
import { layout, recreated, type ScalableClient, startScalable, storeEntries, TOPIC } from "./scalable-fixture.ts";

const HALVES = layout(1, [0, 0, 0xffff], [1, 0, 0x7fff, [0]], [2, 0x8000, 0xffff, [0]]);

const WHOLE = layout(0, [0, 0, 0xffff]);
/** The layout after a split, when the sealed segment has been deleted. */
const PRUNED = layout(2, [1, 0, 0x7fff], [2, 0x8000, 0xffff]);

type Subscribe = (client: FullClient) => Promise<Consumer | Reader>;
const KINDS: [string, Subscribe][] = [
  ["Shared consumer", (client) => client.subscribe({ topic: TOPIC, subscription: "s", type: "Shared" })],
  ["Key_Shared consumer", (client) => client.subscribe({ topic: TOPIC, subscription: "s", type: "Key_Shared" })],
  ["reader", (client) => client.createReader({ topic: TOPIC, startMessageId: MessageId.earliest })],
];

/** Assigns all active segments of the current layout to stream consumers. */
function assignSegments(fixture: ScalableClient): void {
  const { broker } = fixture;
  broker.on(CommandType.SCALABLE_TOPIC_SUBSCRIBE, ({ requestId }, connection) => {
    const { epoch: layoutEpoch, segments } = layoutOf(parseTopic(TOPIC), fixture.current ?? WHOLE);
    const assigned = segments
      .filter(({ active }) => active)
      .map(({ id, start, end, topic }) => ({ segmentId: id, hashStart: start, hashEnd: end, segmentTopic: topic }));
    const body = { requestId, assignment: { layoutEpoch, segments: assigned } };
    connection.send({ type: CommandType.SCALABLE_TOPIC_SUBSCRIBE_RESPONSE, body });
    return true;
  });
  broker.on(CommandType.SCALABLE_TOPIC_UNSUBSCRIBE, ({ requestId }, connection) => {
    connection.send({ type: CommandType.SUCCESS, body: { requestId } });
    return true;
  });
}

/** Lets the broker report that a segment does not exist. */
function rejectSegment(broker: FakeBroker, end: string): void {
  broker.on(CommandType.SUBSCRIBE, ({ requestId, topic }, connection) => {
    if (!topic.endsWith(end)) return false;
    const body = { requestId, error: ServerError.TopicNotFound, message: "on purpose" };
    connection.send({ type: CommandType.ERROR, body });
    return true;
  });
}

/** Returns the end of the segments' names, in the order of the subscriptions. */
function subscribed(broker: FakeBroker): string[] {
  return broker.of(CommandType.SUBSCRIBE).map(({ topic }) => topic.slice(-2));
}

it("subscribes to each segment once, although one has ended before the others are subscribed", async () => {
  const { broker, client, clock, settle } = await startScalable(HALVES);
  const held: (() => void)[] = [];
  broker.on(CommandType.SUBSCRIBE, ({ requestId, consumerId, topic }, connection) => {
    const answer = (): void => connection.send({ type: CommandType.SUCCESS, body: { requestId } });
    if (topic.endsWith("-0")) {
      answer();
      connection.send({ type: CommandType.REACHED_END_OF_TOPIC, body: { consumerId } });
    } else held.push(answer);
    return true;
  });
  const subscribing = client.subscribe({ topic: TOPIC, subscription: "s", type: "Shared" });
  while (held.length < 2) await drainMicrotasks();
  await settle();
  for (const answer of held) answer();
  const consumer = await subscribing;
  await clock.advance(1000);
  expect(subscribed(broker)).toEqual(["-0", "-1", "-2"]);
  expect(consumer.topics).toHaveLength(3);
});

it("leaves nothing at the broker after a failed subscription", async () => {
  const fixture = await startScalable(HALVES);
  const { broker, client, clock } = fixture;
  assignSegments(fixture);
  broker.refuse(CommandType.SUBSCRIBE, ServerError.IncompatibleSchema);
  const failed = KINDS.map(([, subscribe]) => subscribe(client));
  expect(await Promise.all(failed.map(outcome))).toEqual(failed.map(() => "IncompatibleSchema"));
  const watches = broker.of(CommandType.SCALABLE_TOPIC_LOOKUP).map(({ sessionId }) => sessionId);
  const closed = broker.of(CommandType.SCALABLE_TOPIC_CLOSE).map(({ sessionId }) => sessionId);
  expect(closed.sort()).toEqual(watches.sort());
  expect(broker.of(CommandType.SCALABLE_TOPIC_UNSUBSCRIBE)).toHaveLength(1);
  await client.close();
  expect(clock.pendingTimers).toBe(0);
});

it("reads a sealed segment again after a seek, although an earlier request is answered only now", async () => {
  const { broker, client, settle } = await startScalable(HALVES);
  let isHeld = false;
  const held: (() => void)[] = [];
  broker.on(CommandType.GET_LAST_MESSAGE_ID, ({ requestId }, connection) => {
    const body = { requestId, lastMessageId: { ledgerId: 1, entryId: 0 } };
    const answer = (): void => connection.send({ type: CommandType.GET_LAST_MESSAGE_ID_RESPONSE, body });
    if (isHeld) held.push(answer);
    else answer();
    return true;
  });
  broker.on(CommandType.CLOSE_CONSUMER, () => {
    for (const answer of held.splice(0)) answer();
    return false;
  });
  const reader = await client.createReader({ topic: TOPIC, startMessageId: MessageId.earliest });
  await settle();
  broker.deliver({ entryId: 0, texts: ["x"] });
  await reader.readNext();
  isHeld = true;
  const asked = reader.hasMessageAvailable().catch(() => undefined);
  await settle();
  isHeld = false;
  await reader.seek(MessageId.earliest);
  await settle();
  broker.deliver({ entryId: 0, texts: ["x"] });
  await asked;
  await settle();
  expect(subscribed(broker)).toEqual(["-0", "-0"]);
});

it("a reader continues to look for messages when their segment is replaced", async () => {
  const { broker, client, clock, push, settle } = await startScalable(WHOLE);
  const reader = await client.createReader({ topic: TOPIC, startMessageId: MessageId.earliest });
  let held: (() => void) | undefined;
  broker.on(CommandType.GET_LAST_MESSAGE_ID, ({ requestId }, connection) => {
    const body = { requestId, error: ServerError.ServiceNotReady, message: "on purpose" };
    held = () => connection.send({ type: CommandType.ERROR, body });
    return true;
  });
  const asked = reader.hasMessageAvailable();
  await settle();
  storeEntries(broker, 0);
  await push(layout(2, [1, 0, 0xffff]));
  held?.();
  await clock.advance(5000);
  expect(await asked).toBe(false);
  expect(subscribed(broker)).toEqual(["-0", "-1"]);
});

it("reads a sealed segment until the broker reports its end, because a transaction can hide its last messages", async () => {
  const fixture = await startScalable(layout(1, [0, 0, 0xffff], [1, 0, 0xffff, [0]]));
  const { broker, client, clock, settle } = fixture;
  const reader = await client.createReader({ topic: TOPIC, startMessageId: MessageId.earliest });
  const { consumerId = 0 } = broker.of(CommandType.SUBSCRIBE)[0] ?? {};
  const read = async (entryId: number): Promise<boolean> => {
    storeEntries(broker, entryId + 1);
    broker.deliver({ entryId, texts: ["x"] });
    await reader.readNext();
    const available = reader.hasMessageAvailable();
    await clock.advance(1000);
    return available;
  };
  expect(await read(0)).toBe(false);
  expect(subscribed(broker)).toEqual(["-0"]);
  // The transaction is committed, and the reader reads its message.
  expect(await read(1)).toBe(false);
  const acknowledged = broker.of(CommandType.ACK).at(-1);
  expect(acknowledged).toMatchObject({ ackType: CommandAckAckType.Cumulative, messageId: [{ entryId: 1 }] });
  broker.connection.send({ type: CommandType.REACHED_END_OF_TOPIC, body: { consumerId } });
  await settle();
  expect(subscribed(broker)).toEqual(["-0", "-1"]);
});

it.each([
  ["before the new layout", false],
  ["after the new layout", true],
])("reads the last messages of a segment whose end is reported too early, %s", async (_, isLayoutFirst) => {
  const { broker, client, push, settle } = await startScalable(WHOLE);
  storeEntries(broker, 0);
  const reader = await client.createReader({ topic: TOPIC, startMessageId: MessageId.earliest });
  const { consumerId = 0 } = broker.of(CommandType.SUBSCRIBE)[0] ?? {};
  const reportEnd = async () => {
    broker.connection.send({ type: CommandType.REACHED_END_OF_TOPIC, body: { consumerId } });
    await settle();
  };
  broker.deliver({ entryId: 0, texts: ["read"] });
  await reader.readNext();
  storeEntries(broker, isLayoutFirst ? 2 : 1);
  if (isLayoutFirst) await push(HALVES);
  await reportEnd();
  storeEntries(broker, 2);
  if (!isLayoutFirst) await push(HALVES);
  expect(subscribed(broker)).toEqual(["-0"]);
  broker.deliver({ consumerId, entryId: 1, texts: ["late"] });
  await settle();
  expect((await reader.readNext()).text()).toBe("late");
  await reportEnd();
  expect(subscribed(broker)).toEqual(["-0", "-1", "-2"]);
});

it("confirms the end of a segment although the broker keeps its first answer about the last message", async () => {
  const { broker, client, push, settle } = await startScalable(WHOLE);
  const reader = await client.createReader({ topic: TOPIC, startMessageId: MessageId.earliest });
  const [{ consumerId: own }] = broker.of(CommandType.SUBSCRIBE);
  let acknowledged = -1;
  const { connection } = broker;
  const send = connection.send.bind(connection);
  // A temporary subscription at `latest` is at entry 1.
  vi.spyOn(connection, "send").mockImplementation(({ type, body }, ...rest) => {
    if (type !== CommandType.GET_LAST_MESSAGE_ID_RESPONSE) return send({ type, body }, ...rest);
    const isOwn = broker.of(CommandType.GET_LAST_MESSAGE_ID).some(({ requestId }) => requestId === body.requestId);
    const consumerMarkDeletePosition = { ledgerId: 1, entryId: isOwn ? acknowledged : 1 };
    return send({ type, body: { ...body, consumerMarkDeletePosition } });
  });
  const readAndReportEnd = async () => {
    await reader.readNext();
    acknowledged++;
    broker.connection.send({ type: CommandType.REACHED_END_OF_TOPIC, body: { consumerId: own } });
    await settle();
  };
  broker.deliver({ consumerId: own, entryId: 0, texts: ["read"] });
  await push(HALVES);
  // The reader does not poll while the application has a message to read.
  const requests = broker.of(CommandType.GET_LAST_MESSAGE_ID).length;
  await settle();
  expect(broker.of(CommandType.GET_LAST_MESSAGE_ID)).toHaveLength(requests);
  await readAndReportEnd();
  expect(subscribed(broker)).toEqual(["-0"]);
  broker.deliver({ consumerId: own, entryId: 1, texts: ["late"] });
  await readAndReportEnd();
  expect(subscribed(broker)).toEqual(["-0", "-1", "-2"]);
});

it("leaves a sealed segment at its end while another segment has unread messages", async () => {
  const segments = [
    [1, 0, 0x7fff],
    [2, 0x8000, 0xffff],
  ];
  const { broker, client, push, settle } = await startScalable(layout(1, ...segments));
  const held = [];
  let holds = false;
  broker.on(CommandType.GET_LAST_MESSAGE_ID, ({ requestId, consumerId }, connection) => {
    const isSealed = consumerId === broker.of(CommandType.SUBSCRIBE)[0].consumerId;
    const body = { requestId, lastMessageId: { ledgerId: 1, entryId: isSealed ? -1 : 0 } };
    const answer = () => connection.send({ type: CommandType.GET_LAST_MESSAGE_ID_RESPONSE, body });
    if (holds && isSealed) held.push(answer);
    else answer();
    return true;
  });
  await client.createReader({ topic: TOPIC, startMessageId: MessageId.earliest });
  const [sealed, busy] = broker.of(CommandType.SUBSCRIBE);
  broker.deliver({ consumerId: busy.consumerId, entryId: 0, texts: ["unread"] });
  broker.connection.send({ type: CommandType.REACHED_END_OF_TOPIC, body: { consumerId: sealed.consumerId } });
  await settle();
  holds = true;
  await push(layout(2, ...segments, [3, 0, 0x7fff, [1]]));
  holds = false;
  for (const answer of held) answer();
  await settle();
  expect(subscribed(broker)).toEqual(["-1", "-2", "-3"]);
});

it("acknowledges a chunk without the rest of its message once no open transaction can hide the rest", async () => {
  const { broker, client, clock, settle } = await startScalable(layout(1, [0, 0, 0xffff], [1, 0, 0xffff, [0]]));
  const options = { type: "Shared", acknowledgmentGroupTimeMs: 0 } as const;
  await client.subscribe({ topic: TOPIC, subscription: "s", ...options });
  const own = broker.of(CommandType.SUBSCRIBE).find(({ topic }) => topic.endsWith("-0"))?.consumerId ?? 0;
  const metadata = { uuid: "u", chunkId: 0, numChunksFromMsg: 2, totalChunkMsgSize: 2 };
  const acknowledged = (): number => broker.of(CommandType.ACK).filter(({ consumerId }) => consumerId === own).length;
  const deliver = (consumerId: number): void => broker.deliver({ consumerId, entryId: 0, texts: ["x"], metadata });
  // The module that reads the segment is loaded on demand.
  const until = async (isDone: () => boolean): Promise<void> => {
    for (let i = 0; i < 100 && !isDone(); i++) {
      await clock.advance(100);
      await vi.dynamicImportSettled();
    }
  };
  /** Delivers the chunk to the consumer that reads the end of the segment. */
  const check = async (): Promise<number> => {
    const before = subscribed(broker).length;
    await until(() => subscribed(broker).length > before);
    const { consumerId = 0 } = broker.of(CommandType.SUBSCRIBE).at(-1) ?? {};
    deliver(consumerId);
    await settle();
    return consumerId;
  };
  deliver(own);
  await check();
  await clock.advance(1000);
  expect(acknowledged()).toBe(0);
  const consumerId = await check();
  broker.connection.send({ type: CommandType.REACHED_END_OF_TOPIC, body: { consumerId } });
  await until(() => acknowledged() > 0);
  expect(acknowledged()).toBe(1);
  await client.close();
  expect(clock.pendingTimers).toBe(0);
});

it("reports that a consumer has left the segment of a message", async () => {
  const fixture = await startScalable(WHOLE);
  const { broker, client, settle } = fixture;
  assignSegments(fixture);
  const consumer = await client.subscribe({ topic: TOPIC, subscription: "s" });
  broker.deliver({ entryId: 0, texts: ["x"] });
  const message = await consumer.receive();
  await consumer.acknowledge(message);
  const consumerId = broker.of(CommandType.SCALABLE_TOPIC_SUBSCRIBE).at(-1)?.consumerId ?? 0;
  const body = { consumerId, assignment: { layoutEpoch: 1, segments: [] } };
  broker.connection.send({ type: CommandType.SCALABLE_TOPIC_ASSIGNMENT_UPDATE, body });
  await settle();
  const left = "the consumer has left segment://public/default/t/0000-ffff-0";
  await expect(consumer.acknowledge(message)).rejects.toThrow(left);
  await expect(consumer.acknowledge(message.messageId)).rejects.toThrow(left);
});

it("subscribes to a successor again after a failure", async () => {
  const { broker, client, clock, push } = await startScalable(WHOLE);
  const options = { type: "Shared", autoUpdatePartitionsIntervalMs: 0 } as const;
  const consumer = await client.subscribe({ topic: TOPIC, subscription: "s", ...options });
  broker.refuse(CommandType.SUBSCRIBE, ServerError.AuthorizationError);
  await push(HALVES);
  await clock.advance(1000);
  expect(consumer.topics).toHaveLength(1);
  broker.off(CommandType.SUBSCRIBE);
  await clock.advance(2000);
  expect(consumer.topics).toHaveLength(3);
  await client.close();
  expect(clock.pendingTimers).toBe(0);
});

it("asks once a second for a segment that another consumer with the same name keeps", async () => {
  const fixture = await startScalable(WHOLE);
  const { broker, client, clock } = fixture;
  assignSegments(fixture);
  broker.refuse(CommandType.SUBSCRIBE, ServerError.ConsumerBusy);
  await client.subscribe({ topic: TOPIC, subscription: "s", consumerName: "worker" });
  await clock.advance(60_000);
  const attempts = subscribed(broker).length;
  expect(attempts).toBeGreaterThan(30);
  expect(attempts).toBeLessThan(80);
});

it.each(KINDS)("a %s ignores an outdated layout", async (_, subscribe) => {
  const fixture = await startScalable(PRUNED);
  assignSegments(fixture);
  await subscribe(fixture.client);
  for (const next of [WHOLE, PRUNED]) await fixture.push(next);
  expect(subscribed(fixture.broker)).toEqual(["-1", "-2"]);
});

it("a reader reads a topic that was created again from its first segment", async () => {
  const fixture = await startScalable(layout(1, [0, 0, 0xffff], [1, 0, 0xffff, [0]]));
  const { broker, client, clock, settle } = fixture;
  await client.createReader({ topic: TOPIC, startMessageId: MessageId.earliest });
  const { consumerId = 0 } = broker.of(CommandType.SUBSCRIBE)[0] ?? {};
  broker.connection.send({ type: CommandType.REACHED_END_OF_TOPIC, body: { consumerId } });
  await settle();
  rejectSegment(broker, "-1");
  fixture.current = WHOLE;
  broker.connection.drop();
  await clock.advance(5000);
  expect(subscribed(broker)).toEqual(["-0", "-1", "-1", "-0"]);
});

it.each(KINDS)("a %s does not use a segment twice that the broker lists twice", async (_, subscribe) => {
  const fixture = await startScalable(WHOLE);
  const { broker, client, clock, push, settle } = fixture;
  assignSegments(fixture);
  await subscribe(client);
  const twice = layout(1, [1, 0, 0xffff], [1, 0, 0xffff]);
  await push(twice);
  const { consumerId = 0 } = broker.of(CommandType.SCALABLE_TOPIC_SUBSCRIBE)[0] ?? {};
  const segment = { segmentId: 1, hashStart: 0, hashEnd: 0xffff, segmentTopic: `${TOPIC}-1` };
  const assignment = { layoutEpoch: 1, segments: [segment, segment] };
  broker.connection.send({ type: CommandType.SCALABLE_TOPIC_ASSIGNMENT_UPDATE, body: { consumerId, assignment } });
  await settle();
  await clock.advance(10_000);
  expect(subscribed(broker)).toEqual(["-0"]);
  expect(await outcome(client.createProducer({ topic: TOPIC }))).toBe("ProtocolViolation");
});

it.each(["Shared", "Key_Shared"] as const)(
  "a %s consumer reads the segments of a recreated topic from their first message",
  async (type) => {
    const fixture = await startScalable(WHOLE);
    const { broker, client, clock, push } = fixture;
    assignSegments(fixture);
    await client.subscribe({ topic: TOPIC, subscription: "s", type, initialPosition: "Latest" });
    // The broker still accepts the consumer of the earlier segment.
    await push(recreated(0, [0, 0, 0x7fff], [1, 0x8000, 0xffff]));
    await clock.advance(1000);
    const positions = broker.of(CommandType.SUBSCRIBE).map((s) => [s.topic.slice(-11), s.initialPosition]);
    const [latest, earliest] = [0, 1];
    expect(positions).toEqual([
      ["0000-ffff-0", latest],
      ["0000-7fff-0", earliest],
      ["8000-ffff-1", earliest],
    ]);
  },
);

it("a reader reads a recreated topic with the same epoch from its first segment", async () => {
  const split = [
    [0, 0, 0xffff],
    [1, 0, 0xffff, [0]],
  ] as const;
  const { broker, client, push, settle } = await startScalable(layout(1, ...split));
  await client.createReader({ topic: TOPIC, startMessageId: MessageId.earliest });
  const end = async (): Promise<void> => {
    const { consumerId = 0 } = broker.of(CommandType.SUBSCRIBE).at(-1) ?? {};
    broker.connection.send({ type: CommandType.REACHED_END_OF_TOPIC, body: { consumerId } });
    await settle();
  };
  await end();
  await push(recreated(1, ...split));
  expect(subscribed(broker)).toEqual(["-0", "-1", "-0"]);
  await end();
  expect(subscribed(broker)).toEqual(["-0", "-1", "-0", "-1"]);
});

describe.each(KINDS)("a %s that returns after its only segment was deleted", (_, subscribe) => {
  async function loseSegment(
    next: ScalableTopicDAG | undefined,
    first = WHOLE,
  ): Promise<ScalableClient & { receive(): Promise<string> }> {
    const fixture = await startScalable(first);
    const { broker, clock, client } = fixture;
    assignSegments(fixture);
    const consumer = await subscribe(client);
    rejectSegment(broker, subscribed(broker)[0] ?? "");
    fixture.current = next;
    broker.connection.drop();
    await clock.advance(5000);
    const receive = async (): Promise<string> => {
      const received = outcome("receive" in consumer ? consumer.receive(1000) : consumer.readNext(1000));
      await clock.advance(1000);
      return received;
    };
    return { ...fixture, receive };
  }

  it("continues with the successors", async () => {
    const { broker, receive } = await loseSegment(PRUNED);
    expect(subscribed(broker).slice(-2)).toEqual(["-1", "-2"]);
    expect(await receive()).toBe("Timeout");
  });

  it("continues with a topic that was created again", async () => {
    const { broker, receive } = await loseSegment(WHOLE, layout(3, [5, 0, 0xffff]));
    expect(subscribed(broker).at(-1)).toBe("-0");
    expect(await receive()).toBe("Timeout");
  });

  it("ends if the topic was deleted", async () => {
    const { receive } = await loseSegment(undefined);
    expect(await receive()).toBe("TopicNotFound");
  });
});
