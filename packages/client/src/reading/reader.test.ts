import { CommandType } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import { MessageId } from "../messages/message-id.ts";
import type { FakeBroker } from "../testing/fake-broker.ts";
import { type Fixture, outcome, startFixture } from "../testing/fixture.ts";
import type { Reader } from "./reader.ts";
import type { ReaderOptions, ReaderSettings } from "./reader-options.ts";
import { parsePosition } from "./stored-position.ts";

const startMessageId = MessageId.earliest;

async function start(options: Partial<ReaderSettings> = { startMessageId }): Promise<Fixture & { reader: Reader }> {
  const fixture = await startFixture();
  const reader = await fixture.client.createReader({ topic: "t", ...options } as ReaderOptions);
  await fixture.settle();
  return { ...fixture, reader };
}

/** Makes the broker close the consumer on a seek, before or after its response. */
function detachOnSeek(broker: FakeBroker, order: "before" | "after"): void {
  broker.on(CommandType.SEEK, ({ requestId, consumerId }, connection) => {
    const close = { type: CommandType.CLOSE_CONSUMER, body: { requestId: 0, consumerId } } as const;
    if (order === "before") connection.send(close);
    connection.send({ type: CommandType.SUCCESS, body: { requestId } });
    if (order === "after") connection.send(close);
    return true;
  });
}

const seeks = ({ broker }: Fixture): unknown[] =>
  broker.of(CommandType.SEEK).map((s) => s.messagePublishTime ?? s.messageId?.entryId);

describe("a reader after a seek to a time", () => {
  it.each(["before", "after"] as const)(
    "seeks only once more on a new connection (detached %s the response)",
    async (order) => {
      const fixture = await start();
      const { broker, reader, clock } = fixture;
      detachOnSeek(broker, order);
      const seeking = reader.seek(1234);
      await clock.advance(1000);
      await seeking;
      expect(seeks(fixture)).toEqual([1234]);
      for (const times of [2, 3]) {
        broker.connection.drop();
        await clock.advance(5000);
        expect([seeks(fixture).length, reader.isConnected]).toEqual([times, true]);
      }
      expect(seeks(fixture)).toEqual([1234, 1234, 1234]);
      broker.deliver({ entryId: 7, texts: ["x"], metadata: { publishTime: 1234 } });
      expect((await reader.readNext()).text()).toBe("x");
    },
  );

  it("continues after the last message it read, without another seek", async () => {
    const fixture = await start();
    const { broker, reader, clock } = fixture;
    detachOnSeek(broker, "before");
    const seeking = reader.seek(1234);
    await clock.advance(1000);
    await seeking;
    broker.deliver({ entryId: 7, texts: ["x"], metadata: { publishTime: 1234 } });
    await reader.readNext();
    broker.connection.drop();
    await clock.advance(5000);
    expect(seeks(fixture)).toEqual([1234]);
    expect(broker.of(CommandType.SUBSCRIBE).at(-1)?.startMessageId).toMatchObject({ entryId: 7 });
  });

  it("grants no permits until it is back at its position", async () => {
    const { broker, reader, clock } = await start();
    detachOnSeek(broker, "before");
    const seeking = reader.seek(1234);
    await clock.advance(1000);
    await seeking;
    broker.on(CommandType.SEEK, () => true);
    const before = broker.of(CommandType.FLOW).length;
    broker.connection.drop();
    await clock.advance(5000);
    expect(broker.of(CommandType.SEEK).length).toBe(2);
    expect(broker.of(CommandType.FLOW).length).toBe(before);
  });
});

describe("a reader whose subscription was deleted between a seek to a time and the next SUBSCRIBE", () => {
  const old = { entryId: 0, texts: ["old"], metadata: { publishTime: 1000 } };
  const due = { entryId: 5, texts: ["due"], metadata: { publishTime: 1234 } };

  it.each(["before", "after"] as const)(
    "seeks again, so that it receives no earlier messages (detached %s the response)",
    async (order) => {
      const fixture = await start({ startMessageId, receiverQueueSize: 2 });
      const { broker, reader, clock } = fixture;
      detachOnSeek(broker, order);
      const seeking = reader.seek(1234);
      await clock.advance(1000);
      await seeking;
      const closed = broker.of(CommandType.CLOSE_CONSUMER).length;
      broker.deliver(old);
      broker.deliver({ ...old, entryId: 1 });
      await clock.advance(5000);
      expect([seeks(fixture), reader.isConnected]).toEqual([[1234, 1234], true]);
      expect(broker.of(CommandType.CLOSE_CONSUMER).length - closed).toBe(1);
      broker.deliver(due);
      broker.deliver({ ...old, entryId: 6, texts: ["late"] });
      expect([(await reader.readNext()).text(), (await reader.readNext()).text()]).toEqual(["due", "late"]);
      expect(seeks(fixture).length).toBe(2);
    },
  );

  it("seeks to its start time again on a new connection", async () => {
    const fixture = await start({ startMessageFromRollbackDurationMs: 2500 });
    const { broker, reader, clock } = fixture;
    const fromMs = clock.now() - 2500;
    detachOnSeek(broker, "before");
    broker.connection.drop();
    await clock.advance(5000);
    expect(seeks(fixture)).toEqual([fromMs]);
    broker.deliver({ ...old, metadata: { publishTime: fromMs - 1 } });
    await clock.advance(5000);
    expect(seeks(fixture)).toEqual([fromMs, fromMs]);
    broker.deliver({ ...due, metadata: { publishTime: fromMs } });
    expect((await reader.readNext()).text()).toBe("due");
  });

  it("accepts earlier messages if the broker returns them after each seek", async () => {
    const fixture = await start();
    const { broker, reader, clock } = fixture;
    detachOnSeek(broker, "before");
    const seeking = reader.seek(1234);
    await clock.advance(1000);
    await seeking;
    const reading = reader.readNext();
    for (let times = 0; times < 4; times++) {
      broker.deliver(old);
      await clock.advance(5000);
    }
    expect((await reading).text()).toBe("old");
    expect(seeks(fixture)).toEqual([1234, 1234, 1234, 1234]);
  });

  it("uses the broker's timestamps if entries have them", async () => {
    const fixture = await start();
    const { broker, reader, clock } = fixture;
    detachOnSeek(broker, "before");
    const seeking = reader.seek(1234);
    await clock.advance(1000);
    await seeking;
    broker.deliver({ ...old, texts: ["stamped"], brokerTimestampMs: 1300 });
    expect((await reader.readNext()).text()).toBe("stamped");
    expect(seeks(fixture)).toEqual([1234]);
  });

  it("accepts all messages if its start is a duration measured by the broker's clock", async () => {
    const fixture = await start({ startMessageFromRollbackDurationMs: 2500 });
    fixture.broker.deliver({ ...old, metadata: { publishTime: 1 } });
    expect((await fixture.reader.readNext()).text()).toBe("old");
    expect(seeks(fixture)).toEqual([]);
  });
});

describe("a reader", () => {
  it("reports whether the topic has more messages", async () => {
    const { client, broker, settle } = await startFixture();
    let last = { ledgerId: 1, entryId: -1, batchIndex: -1 };
    let markDelete = { ledgerId: 1, entryId: -1 };
    broker.on(CommandType.GET_LAST_MESSAGE_ID, ({ requestId }, connection) => {
      const body = { requestId, lastMessageId: last, consumerMarkDeletePosition: markDelete };
      connection.send({ type: CommandType.GET_LAST_MESSAGE_ID_RESPONSE, body });
      return true;
    });
    const open = (startMessageId: MessageId, startMessageIdInclusive = false) =>
      client.createReader({ topic: "t", startMessageId, startMessageIdInclusive });
    const earliest = await open(MessageId.earliest);
    expect(await earliest.hasMessageAvailable()).toBe(false);
    last = { ledgerId: 1, entryId: 4, batchIndex: 2 };
    markDelete = { ledgerId: 1, entryId: 4 };
    const isAvailable = async (reader: Reader): Promise<boolean> => {
      const available = reader.hasMessageAvailable();
      await settle();
      broker.deliver({ entryId: 4, texts: ["a", "b", "c"] });
      return available;
    };
    expect(await isAvailable(earliest)).toBe(true);
    expect(await (await open(MessageId.latest)).hasMessageAvailable()).toBe(false);
    const at = (batchIndex: number): MessageId => MessageId.of({ ledgerId: 1, entryId: 4, batchIndex, batchSize: 3 });
    const answers: boolean[] = [];
    for (const [index, inclusive] of [
      [1, false],
      [2, false],
      [2, true],
    ] as const) {
      answers.push(await isAvailable(await open(at(index), inclusive)));
    }
    expect(answers).toEqual([true, false, true]);
    const reader = await open(MessageId.earliest);
    await settle();
    broker.deliver({ entryId: 4, texts: ["a", "b", "c"] });
    for (const more of [true, true, false]) {
      await reader.readNext();
      expect(await reader.hasMessageAvailable()).toBe(more);
    }
  });

  it("acknowledges the message that it starts after", async () => {
    const { broker, reader, clock } = await start({ startMessageId: MessageId.of({ ledgerId: 1, entryId: 4 }) });
    broker.deliver({ ledgerId: 1, entryId: 4, texts: ["skipped"] });
    await clock.advance(1000);
    expect(reader.queuedMessages).toBe(0);
    expect(broker.of(CommandType.ACK).map(({ messageId }) => messageId)).toMatchObject([[{ ledgerId: 1, entryId: 4 }]]);
  });

  it("has its own temporary subscription", async () => {
    const { client, broker } = await startFixture();
    await client.createReader({ topic: "t", startMessageId: MessageId.latest });
    const [subscribe] = broker.of(CommandType.SUBSCRIBE);
    expect([subscribe?.durable, subscribe?.subType, subscribe?.subscription.startsWith("reader-")]).toEqual([
      false,
      0,
      true,
    ]);
  });

  it("can start at a duration before now, measured by the broker's clock", async () => {
    const fixture = await start({ startMessageFromRollbackDurationMs: 2500 });
    const { broker, clock } = fixture;
    const startedMs = clock.now();
    detachOnSeek(broker, "before");
    expect(broker.of(CommandType.SUBSCRIBE)[0]?.startMessageRollbackDurationSec).toBe(3);
    expect(seeks(fixture)).toEqual([]);
    broker.connection.drop();
    await clock.advance(5000);
    expect(seeks(fixture)).toEqual([Math.max(0, startedMs - 2500)]);
    expect(broker.of(CommandType.SUBSCRIBE).at(-1)?.startMessageRollbackDurationSec).toBeUndefined();
  });

  it("can read only some ranges of key hashes", async () => {
    const { broker } = await start({ startMessageId, keyHashRanges: [[0, 99]] });
    const [subscribe] = broker.of(CommandType.SUBSCRIBE);
    expect([subscribe?.subType, subscribe?.keySharedMeta?.hashRanges]).toEqual([0, [{ start: 0, end: 99 }]]);
  });

  it("passes each message, and itself, to a listener", async () => {
    const got: [string, Reader][] = [];
    const { broker, reader, settle } = await start({
      startMessageId,
      readerListener: (message, from) => void got.push([message.text(), from]),
    });
    broker.deliver({ entryId: 0, texts: ["a", "b"] });
    await settle();
    expect(got).toEqual([
      ["a", reader],
      ["b", reader],
    ]);
  });

  it.each([
    ["a reader needs startMessageId, such as MessageId.earliest, or startMessageFromRollbackDurationMs", {}],
    ["startMessageId must be a MessageId", { startMessageId: "1:2:-1" as never }],
    ["startMessageId", { startMessageId, startMessageFromRollbackDurationMs: 5 }],
    ["startMessageFromRollbackDurationMs", { startMessageFromRollbackDurationMs: 0 }],
    ["keyHashRanges", { startMessageId, keyHashRanges: [[5, 1]] as never }],
    ["keyHashRanges", { startMessageId, keyHashRanges: [3] as never }],
    ["readerListener", { startMessageId, readerListener: 5 as never }],
    ["did you mean startMessageId?", { startMesageId: startMessageId } as never],
  ])("rejects an invalid option and names it: %s", async (name, options) => {
    const { client } = await startFixture();
    await expect(client.createReader({ topic: "t", ...options } as ReaderOptions)).rejects.toThrow(name);
  });

  it("rejects missing options with an example", async () => {
    const { client } = await startFixture();
    await expect(client.createReader("t" as never)).rejects.toThrow("createReader needs options");
    await expect(client.createReader(undefined as never)).rejects.toThrow("createReader needs options");
  });
});

describe("invalid arguments", () => {
  const WRONG: readonly unknown[] = [undefined, null, 5, "x", {}, [5], Symbol.iterator];

  it.each(WRONG)("are rejected by acknowledge, negativeAcknowledge and seek: %s", async (wrong) => {
    const { client } = await startFixture();
    const consumer = await client.subscribe({ topic: "t", subscription: "s" });
    for (const call of [
      consumer.acknowledge(wrong as never),
      consumer.acknowledgeCumulative(wrong as never),
      consumer.reconsumeLater(wrong as never),
    ]) {
      expect(await outcome(call)).toBe("InvalidConfiguration");
    }
    expect(() => consumer.negativeAcknowledge(wrong as never)).toThrow("InvalidConfiguration");
    if (wrong !== 5) expect(await outcome(consumer.seek(wrong as never))).toBe("InvalidConfiguration");
  });

  it.each([
    [{ timeoutMs: -1 }],
    [{ timeoutMs: Number.NaN }],
    [{ timeoutMs: "5" }],
    [{ timeoutMs: 0 }],
    [null],
    ["x"],
    [0],
  ])("are rejected by receive as options: %j", async (options) => {
    const { client } = await startFixture();
    const consumer = await client.subscribe({ topic: "t", subscription: "s" });
    expect(await outcome(consumer.receive(options as never))).toBe("InvalidConfiguration");
  });

  it("are rejected if they are ids of another topic, even if the consumer has only one topic", async () => {
    const { client } = await startFixture();
    const consumer = await client.subscribe({ topic: "t", subscription: "s" });
    const other = MessageId.of({ ledgerId: 1, entryId: 1, topic: "persistent://public/default/other" });
    await expect(consumer.acknowledge(other)).rejects.toThrow("persistent://public/default/other");
    await expect(consumer.seek(other)).rejects.toThrow("persistent://public/default/other");
    expect(() => consumer.negativeAcknowledge(other)).toThrow("persistent://public/default/other");
  });

  it("are rejected with a suggestion for a misspelled option", async () => {
    const { client } = await startFixture();
    const options = { topic: "t", subscription: "s", subscriptionType: "Shared", recieverQueueSize: 5 };
    await expect(client.subscribe({ ...options, subscriptionType: undefined } as never)).rejects.toThrow(
      "has no option",
    );
    const { subscriptionType: _, ...misspelt } = options;
    await expect(client.subscribe(misspelt as never)).rejects.toThrow("did you mean receiverQueueSize?");
  });

  it.each([
    ["deadLetterPolicy", "maxRedeliverCount?", { type: "Shared", deadLetterPolicy: { maxRedeliveryCount: 3 } }],
    ["deadLetterPolicy", "must be an object with maxRedeliverCount", { type: "Shared", deadLetterPolicy: 5 }],
    ["keySharedPolicy.mode", "AutoSplit, Sticky", { type: "Key_Shared", keySharedPolicy: { mode: "sticky" } }],
    ["keySharedPolicy", "must be an object with a mode", { type: "Key_Shared", keySharedPolicy: "Sticky" }],
    [
      "keySharedPolicy.ranges",
      "overlap",
      {
        type: "Key_Shared",
        keySharedPolicy: {
          mode: "Sticky",
          ranges: [
            [100, 399],
            [0, 100],
          ],
        },
      },
    ],
    ["batchReceivePolicy", "maxNumMessages?", { batchReceivePolicy: { maxMumMessages: 3 } }],
    ["batchReceivePolicy", "must be an object with maxNumMessages", { batchReceivePolicy: 5 }],
    ["autoScaledReceiverQueueSizeEnabled", "true or false", { autoScaledReceiverQueueSizeEnabled: 1 }],
  ])("are rejected for %s, with a hint: %s", async (name, expected, options) => {
    const { client } = await startFixture();
    const refusal = await client.subscribe({ topic: "t", subscription: "s", ...options } as never).catch((e) => e);
    expect([refusal.code, refusal.message.includes(name)]).toEqual(["InvalidConfiguration", true]);
    expect(refusal.message).toContain(expected);
  });

  it.each([["orders"], [undefined], [null], [5]])("are rejected by subscribe and createProducer: %s", async (wrong) => {
    const { client } = await startFixture();
    await expect(client.subscribe(wrong as never)).rejects.toThrow("needs options such as { topic");
    await expect(client.createProducer(wrong as never)).rejects.toThrow("needs options such as { topic");
  });
});

it("has a new position after each message, also within a batch", async () => {
  const { broker, reader } = await start();
  broker.deliver({ entryId: 0, texts: ["a", "b", "c"] });
  broker.deliver({ entryId: 1, texts: ["d"] });
  const places = [];
  for (let i = 0; i < 4; i++) {
    await reader.readNext();
    const [{ id }] = parsePosition(reader.position, reader.topic).values();
    places.push(`${id.entryId}:${id.batchIndex}`);
  }
  expect(places).toEqual(["0:0", "0:1", "0:2", "1:-1"]);
});
