import { ServerError } from "@pulsewire/protocol";
import { describe, expect, it, vi } from "vitest";
import { ack, range, SubscriptionFixture } from "./subscription-fixture.ts";

const bits = (low, high = 0) => [{ low, high }];
const batch = (numMessagesInBatch) => ({ numMessagesInBatch });
const notAllowed = (text) => ({ code: ServerError.NotAllowedError, message: expect.stringContaining(text) });

describe("the permits of a consumer", () => {
  it("add up, and ignore a FLOW without a positive number", async () => {
    const f = await SubscriptionFixture.start();
    const { consumer } = f.join("Shared", 2);
    consumer.flow(3);
    const flowMs = f.clock.now();
    await f.clock.advance(10);
    for (const messages of [0, -4]) consumer.flow(messages);
    expect(consumer.stats()).toMatchObject({ availablePermits: 5, times: { lastConsumedFlowTimestamp: flowMs } });
  });

  it("pay only for the unacknowledged messages of a redelivered batch", async () => {
    const f = await SubscriptionFixture.start();
    const { consumer } = f.join("Shared", 200);
    const [position] = await f.publishTogether([batch(70)]);
    // 14, 32 and 2 messages remain.
    consumer.acknowledge([{ position, ackSet: [...bits(0x70f3_1a05, -1), ...bits(0b100001)] }]);
    consumer.redeliver([position], undefined);
    expect(consumer.stats()).toMatchObject({ availablePermits: 200 - 70 - 48, unackedMessages: 48 });
    expect(consumer.stats().blockedOnUnackedMessages).toBe(false);
  });
});

describe("the limit of unacknowledged messages", () => {
  async function blocked() {
    const f = await SubscriptionFixture.start({ perConsumer: 4 });
    const positions = await f.publishTogether(12);
    const a = f.join("Shared", 6);
    a.consumer.flow(10);
    expect(a.session.take()).toHaveLength(4);
    expect(a.consumer.stats()).toMatchObject({ blockedOnUnackedMessages: true, availablePermits: 2 });
    return { f, a, positions };
  }

  it("holds back new permits until half of the messages are acknowledged, and adds them once", async () => {
    const { a, positions } = await blocked();
    ack(a, positions[0]);
    expect(a.session.texts).toEqual([]);
    ack(a, positions[1]);
    expect([a.session.texts, a.consumer.stats().availablePermits]).toEqual([["4", "5"], 10]);
    ack(a, positions[2], positions[3]);
    expect([a.session.texts, a.consumer.stats().availablePermits]).toEqual([range(4, 8), 8]);
  });

  it("lets a blocked consumer receive a message that it returns", async () => {
    const { a, positions } = await blocked();
    a.consumer.redeliver([positions[1]], undefined);
    expect([a.session.texts, a.consumer.stats().availablePermits]).toEqual([["1"], 11]);
  });

  it("keeps a consumer blocked whose redelivery returns nothing", async () => {
    const { a, positions } = await blocked();
    a.consumer.redeliver([positions[9]], undefined);
    expect([a.session.texts, a.consumer.stats().blockedOnUnackedMessages]).toEqual([[], true]);
  });

  it.each([
    [0, 8],
    [7, 0],
    [8, 4],
  ])("releases a blocked consumer as a new limit of %i allows", async (limit, more) => {
    const { f, a } = await blocked();
    f.context.maxUnackedMessagesPerConsumer = limit;
    f.subscription.policiesChanged();
    expect(a.session.got).toHaveLength(more);
  });

  it("blocks a consumer once it is lowered to the consumer's messages", async () => {
    const f = await SubscriptionFixture.start({ perConsumer: 3 });
    const a = f.join("Shared");
    await f.publishTogether(2);
    f.subscription.policiesChanged();
    expect(a.consumer.stats().blockedOnUnackedMessages).toBe(false);
    f.context.maxUnackedMessagesPerConsumer = 2;
    await f.publish("2");
    f.subscription.policiesChanged();
    expect([a.session.texts, a.consumer.stats().blockedOnUnackedMessages]).toEqual([["0", "1"], true]);
  });

  it("does not apply to an Exclusive consumer, which holds no entries", async () => {
    const f = await SubscriptionFixture.start({ perConsumer: 2 });
    const { consumer, session } = f.join("Exclusive");
    await f.publishTogether(3);
    expect([session.texts, consumer.heldEntries(), consumer.stats().unackedMessages]).toEqual([range(0, 3), [], 0]);
  });
});

describe("an acknowledgement", () => {
  it("counts each message of a batch once, and releases the entry with the last one", async () => {
    const f = await SubscriptionFixture.start({ cacheBytesMax: 0 });
    const { consumer } = f.join("Shared");
    const [position, other] = await f.publishTogether([batch(4), {}]);
    for (const left of [0b1110, 0b1110, 0b1001]) consumer.acknowledge([{ position, ackSet: bits(left) }]);
    expect(consumer.stats()).toMatchObject({ unackedMessages: 2, messageAckCounter: 3 });
    expect(consumer.heldEntries()).toEqual([position, other]);
    consumer.acknowledge([{ position, ackSet: bits(0b0111) }]);
    expect([consumer.heldEntries(), consumer.stats().unackedMessages]).toEqual([[other], 1]);
  });

  it("releases the entry from the consumer that holds it", async () => {
    const f = await SubscriptionFixture.start();
    const holder = f.join("Shared");
    const [first, second] = await f.publishTogether(2);
    ack(f.join("Shared"), first);
    expect([holder.consumer.heldEntries(), holder.consumer.stats().unackedMessages]).toEqual([[second], 1]);
  });

  it("releases an entry that the cursor already knows as acknowledged", async () => {
    const f = await SubscriptionFixture.start();
    const a = f.join("Shared");
    const [position] = await f.publishTogether([batch(3)]);
    f.subscription.cursor.acknowledge(position);
    ack(a, position);
    expect([a.consumer.heldEntries(), a.consumer.stats().unackedMessages]).toEqual([[], 0]);
  });

  it.each([
    ["Shared", "combined", false, undefined],
    ["Shared", undefined, false, undefined],
    ["Shared", "combined", true, bits(0b110)],
    ["Shared", "left out", false, bits(0b110)],
    ["Exclusive", "left out", false, undefined],
  ])("of a part without batch indexes: %s, parts %s, in a transaction %s", async (type, batchParts, isHeld, left) => {
    const transactions = {
      isAborted: () => false,
      holdsAll: () => false,
      unheld: () => (isHeld ? bits(3) : undefined),
    };
    const context = { batchParts, transactions: batchParts && transactions };
    const f = await SubscriptionFixture.start({ context, ledger: { batchAcks: "ignored" } });
    const { consumer } = f.join(type);
    const [position] = await f.publishTogether([batch(3)]);
    consumer.acknowledge([{ position, ackSet: bits(0b110) }]);
    expect(f.subscription.cursor.ackSetOf(position)).toEqual(left);
  });

  it("of all parts releases a batch that stays in the backlog", async () => {
    const ledger = { batchAcks: "ignored", combinesBatchAcks: false };
    const f = await SubscriptionFixture.start({ context: { batchParts: "left out" }, ledger });
    const { consumer } = f.join("Shared");
    const [position] = await f.publishTogether([batch(2)]);
    for (const left of [0b10, 0b01]) consumer.acknowledge([{ position, ackSet: bits(left) }]);
    expect([consumer.heldEntries(), f.subscription.stats().msgBacklog]).toEqual([[], 1]);
  });

  it("reaches the source of a compacted topic and the subscription, and is flushed on request", async () => {
    const acknowledged = vi.fn();
    const onAcknowledged = vi.fn();
    const compactedSource = (cursor) => Object.assign(cursor, { acknowledged });
    const f = await SubscriptionFixture.start({ context: { compactedSource, onAcknowledged } });
    const a = f.join("Exclusive", 10, { readCompacted: true });
    const [first, second] = await f.publishTogether(2);
    ack(a, second);
    a.consumer.acknowledgeCumulative({ position: first, ackSet: undefined });
    expect(acknowledged.mock.calls).toEqual([
      [second, undefined, false],
      [first, undefined, true],
    ]);
    expect(onAcknowledged).toHaveBeenCalledTimes(2);
    vi.spyOn(f.subscription.cursor, "flush").mockRejectedValueOnce(new Error("storage unavailable"));
    await expect(a.consumer.flushAcknowledgements()).rejects.toThrow("storage unavailable");
  });
});

describe("an acknowledgement in a transaction", () => {
  const id = { mostSigBits: 0, leastSigBits: 1 };

  async function start(type) {
    const transactions = {
      isAborted: () => false,
      holdsAll: () => false,
      unheld: (_, ackSet) => ackSet,
      hold: vi.fn(),
      holdCumulative: vi.fn(),
    };
    const f = await SubscriptionFixture.start({ context: { transactions } });
    const { consumer } = f.join(type);
    const [position] = await f.publishTogether([batch(5)]);
    return { f, consumer, position, ...transactions };
  }

  it("has the size of the delivered batch, or else the client's, or else that of its set", async () => {
    const { consumer, position, hold, holdCumulative } = await start("Shared");
    const other = { ledgerId: position.ledgerId, entryId: 9 };
    const acks = [
      { position, ackSet: bits(1), batchSize: 2 },
      { position: other, ackSet: bits(1), batchSize: 2 },
      { position: other, ackSet: [...bits(1), ...bits(1)] },
      { position: other, ackSet: undefined },
    ];
    await consumer.acknowledgeInTransaction(id, acks, false);
    const held = [5, 2, 128, 1].map((batchSize, i) => ({ ...acks[i], batchSize }));
    expect([hold.mock.calls, holdCumulative.mock.calls]).toEqual([[[id, held, expect.any(Function)]], []]);
  });

  it("takes the held messages from the consumer that has received them", async () => {
    const { f, consumer, position, hold } = await start("Shared");
    await f.join("Shared").consumer.acknowledgeInTransaction(id, [{ position, ackSet: undefined }], false);
    const [, , onHeld] = hold.mock.calls[0];
    onHeld(position, 2, false);
    expect([consumer.stats().unackedMessages, consumer.heldEntries()]).toEqual([3, [position]]);
    for (let i = 0; i < 2; i++) onHeld(position, 1, true);
    expect([consumer.stats().unackedMessages, consumer.heldEntries()]).toEqual([0, []]);
    expect(f.subscription.stats()).toMatchObject({ msgBacklog: 1, unackedMessages: 0 });
  });

  it("can be cumulative for an Exclusive consumer, and fails with the transaction", async () => {
    const { consumer, position, hold, holdCumulative } = await start("Exclusive");
    holdCumulative.mockRejectedValueOnce(new Error("conflict"));
    const acks = [{ position, ackSet: undefined, batchSize: 5 }];
    await expect(consumer.acknowledgeInTransaction(id, acks, true)).rejects.toThrow("conflict");
    expect([hold.mock.calls, holdCumulative.mock.calls]).toEqual([[], [[id, acks[0]]]]);
  });

  it("is rejected if it is cumulative and shared, has an invalid size, or the topic has no transactions", async () => {
    const { f, consumer, position } = await start("Key_Shared");
    const send = (request, cumulative) => consumer.acknowledgeInTransaction(id, [request], cumulative);
    await expect(send({ position }, true)).rejects.toMatchObject(notAllowed("on the shared subscription s"));
    const invalid = { position: { ...position, entryId: 9 }, batchSize: -1 };
    await expect(send(invalid, false)).rejects.toMatchObject(notAllowed("cannot have -1 messages"));
    f.context.transactions = undefined;
    await expect(send({ position }, false)).rejects.toMatchObject(notAllowed("not supported"));
  });
});

describe("a consumer", () => {
  it("marks deliveries with the epoch of its subscription or of its last redelivery", async () => {
    const f = await SubscriptionFixture.start();
    const { consumer, session } = f.join("Exclusive", 10, { consumerEpoch: 3 });
    await f.publish("0");
    const epochs = [session.epoch];
    for (const epoch of [4, undefined]) {
      consumer.redeliver(undefined, epoch);
      epochs.push(session.epoch);
    }
    expect(epochs).toEqual([3, 4, 4]);
  });

  it("is removed once, and then ignores its client", async () => {
    const f = await SubscriptionFixture.start();
    const { consumer, session } = f.join("Shared", 3);
    const positions = await f.publishTogether(1);
    for (let i = 0; i < 2; i++) consumer.disconnect();
    consumer.close();
    consumer.flow(5);
    consumer.redeliver(positions, undefined);
    consumer.notifyEndOfTopic();
    expect([session.events, consumer.closed, consumer.available]).toEqual([["closed"], true, false]);
    expect(consumer.stats()).toMatchObject({ availablePermits: 2, redeliveredCounter: 0, unackedMessages: 0 });
    expect(f.subscription.stats()).toMatchObject({ msgOutCounter: 1, consumers: [] });
  });

  it("receives nothing once it is about to be disconnected, and learns where to reconnect", async () => {
    const f = await SubscriptionFixture.start();
    const { session } = f.join("Shared");
    const closing = vi.spyOn(session, "closeConsumer");
    f.subscription.stopDelivery();
    await f.publish("0");
    const next = { brokerServiceUrl: "pulsar://next:6650" };
    f.subscription.disconnectConsumers(next);
    expect([session.texts, closing.mock.calls]).toEqual([[], [[1, next]]]);
  });

  it("learns of the end of the topic once, and at most twice a minute if it reconnects", async () => {
    const f = await SubscriptionFixture.start();
    await f.ledger.terminate();
    const events = [0, 1, 2].map(() => {
      const { consumer, session } = f.join("Shared", 1, { consumerName: "same" });
      f.subscription.topicTerminated();
      consumer.close();
      return session.events;
    });
    expect(events).toEqual([["end"], ["end"], []]);
  });

  it("reports its deliveries, redeliveries and times", async () => {
    const f = await SubscriptionFixture.start();
    const startMs = f.clock.now();
    const a = f.join("Shared", 0, { metadata: { team: "orders" } });
    expect(a.consumer.stats().messagesPerEntry).toBe(0);
    const positions = await f.publishTogether([batch(4), batch(2)]);
    const [large, small] = await Promise.all(positions.map((position) => f.ledger.readEntry(position)));
    for (const act of [
      () => a.consumer.flow(50),
      () => a.consumer.flow(50),
      () => a.consumer.redeliver(undefined, undefined),
      () => a.consumer.redeliver([positions[1]], undefined),
      () => ack(a, positions[0]),
    ]) {
      await f.clock.advance(1);
      act();
    }
    expect(a.consumer.stats()).toMatchObject({
      consumerId: 1,
      consumerName: "c1",
      address: "memory:1",
      clientVersion: "test",
      metadata: { team: "orders" },
      connectedSinceMs: startMs,
      joinedAt: positions[0],
      msgOutCounter: 14,
      bytesOutCounter: 2 * large.data.length + 3 * small.data.length,
      messagesPerEntry: 3,
      redeliveredCounter: 7,
      keyHashRanges: undefined,
      drainingHashes: undefined,
      times: {
        firstConsumedFlowTimestamp: startMs + 1,
        firstMessagesSentTimestamp: startMs + 1,
        lastConsumedFlowTimestamp: startMs + 2,
        lastConsumedTimestamp: startMs + 4,
        lastAckedTimestamp: startMs + 5,
      },
    });
  });
});
