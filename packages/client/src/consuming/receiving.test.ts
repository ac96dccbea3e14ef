import { inspect } from "node:util";
import { CommandType } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import type { Message } from "../messages/message.ts";
import { MessageId } from "../messages/message-id.ts";
import { raise, start, take } from "../testing/consumer-fixture.ts";
import { isSettled, outcome, startFixture } from "../testing/fixture.ts";
import type { Consumer } from "./options/consumer.ts";

describe("a consumer", () => {
  it("returns all fields of a single message and of a batched message", async () => {
    const { broker, consumer } = await start();
    const metadata = { properties: [{ key: "a", value: "b" }], eventTime: 9, partitionKey: "k" };
    broker.deliver({ entryId: 3, texts: ["alone"], redeliveryCount: 2, metadata });
    broker.deliver({ entryId: 4, texts: ["x", "y"] });
    const [alone, , y] = (await take(consumer, 3)) as [Message, Message, Message];
    expect([alone.text(), alone.properties, alone.eventTime, alone.key]).toEqual(["alone", { a: "b" }, 9, "k"]);
    expect([alone.redeliveryCount, alone.publishTime, alone.producerName, alone.sequenceId]).toEqual([2, 5, "p", 3]);
    expect([String(alone.messageId), String(y.messageId), y.messageId.batchSize]).toEqual(["1:3:-1", "1:4:-1:1", 2]);
    expect([y.text(), y.sequenceId, y.topic]).toEqual(["y", 1, "persistent://public/default/t"]);
  });

  it("skips messages of a batch that are already acknowledged", async () => {
    const { broker, drain } = await start();
    broker.deliver({ entryId: 0, texts: ["a", "b", "c"], ackSet: [{ low: 0b101, high: 0 }] });
    expect(await drain()).toEqual(["a", "c"]);
  });

  it("reports an unreadable entry to the broker and continues", async () => {
    const fixture = await start();
    fixture.broker.deliver({ entryId: 0, texts: ["bad"], corrupt: true });
    fixture.broker.deliver({ entryId: 1, texts: ["good"] });
    expect(await fixture.drain()).toEqual(["good"]);
    expect(fixture.broker.of(CommandType.ACK)[0]).toMatchObject({ validationError: 2, messageId: [{ entryId: 0 }] });
  });

  it("returns messages in order even if decompression is asynchronous", async () => {
    const { broker, runtime, drain, consumer, clock } = await start();
    const slow: (() => void)[] = [];
    const { codec } = runtime;
    codec.decompress = (_type, bytes) => new Promise((resolve) => slow.push(() => resolve(bytes)));
    const compressed = { compression: 2 as const, uncompressedSize: 1 };
    broker.deliver({ entryId: 0, texts: ["a"], metadata: compressed });
    broker.deliver({ entryId: 1, texts: ["b"] });
    broker.deliver({ entryId: 2, texts: ["c"], metadata: compressed });
    await clock.settle();
    expect(consumer.queuedMessages).toBe(0);
    slow.shift()?.();
    await clock.settle();
    slow.shift()?.();
    expect(await drain()).toEqual(["a", "b", "c"]);
  });

  it("rejects a waiting receive after its timeout, when its signal is aborted, and when the consumer is closed", async () => {
    const { consumer, clock } = await start();
    const timed = outcome(consumer.receive(100));
    await clock.advance(100);
    expect(await timed).toBe("Timeout");
    const controller = new AbortController();
    const abortable = outcome(consumer.receive({ signal: controller.signal }));
    controller.abort();
    expect(await abortable).toBe("Aborted");
    expect(await outcome(consumer.receive({ signal: controller.signal }))).toBe("Aborted");
    const waiting = outcome(consumer.receive());
    await consumer.close();
    expect([await waiting, await outcome(consumer.receive())]).toEqual(["AlreadyClosed", "AlreadyClosed"]);
  });

  it("passes a message to the next receive if the previous one has timed out", async () => {
    const { broker, consumer, clock } = await start();
    const first = outcome(consumer.receive(10));
    const second = consumer.receive();
    await clock.advance(10);
    broker.deliver({ entryId: 0, texts: ["a"] });
    expect([await first, (await second).text()]).toEqual(["Timeout", "a"]);
  });

  it("receives messages that print their id, key, properties and value", async () => {
    const { broker, consumer } = await start();
    const properties = [{ key: "currency", value: "EUR" }];
    broker.deliver({ entryId: 3, texts: ["42 apples"], metadata: { partitionKey: "k", properties } });
    const message = await consumer.receive();
    expect(String(message)).toBe("message 1:3:-1 of persistent://public/default/t");
    const shown = inspect(message);
    expect(shown).toMatch(/^Message \{/);
    for (const part of [
      "'1:3:-1'",
      "'persistent://public/default/t'",
      "key: 'k'",
      "currency: 'EUR'",
      "value: '42 apples'",
    ])
      expect(shown).toContain(part);
    expect(shown.split("\n").length).toBeLessThan(12);
    expect(inspect(message.messageId)).toBe("MessageId 1:3:-1");
    expect(JSON.parse(JSON.stringify(message))).toMatchObject({
      messageId: "1:3:-1",
      key: "k",
      properties: { currency: "EUR" },
      value: "42 apples",
    });
    expect(MessageId.of(JSON.parse(JSON.stringify(message.messageId)))).toEqual(message.messageId);
  });

  it("receives messages that print long, binary and invalid values", async () => {
    const { broker, client, settle } = await start();
    const schema = {
      info: undefined,
      encode: () => new Uint8Array(0),
      decode: (data: Uint8Array) => (data.length > 1 ? { total: 2n ** 60n, data } : raise()),
    };
    const consumer = await client.subscribe({ topic: "t", subscription: "typed", schema });
    broker.deliver({ entryId: 0, texts: ["ab"] });
    broker.deliver({ entryId: 1, texts: ["a"] });
    await settle();
    const total = String(2n ** 60n);
    expect(JSON.parse(JSON.stringify(await consumer.receive())).value).toEqual({ total, data: "ab" });
    expect(inspect(await consumer.receive())).toMatch(/value: '\(not available: .*on purpose/);
    const plain = await client.subscribe({ topic: "t", subscription: "plain" });
    broker.deliver({ entryId: 2, texts: ["x".repeat(10_000)] });
    broker.deliverEntry(3, { producerName: "p", sequenceId: 3, publishTime: 5 }, Uint8Array.of(255, 0));
    await settle();
    expect(inspect(await plain.receive()).length).toBeLessThan(600);
    expect(JSON.parse(JSON.stringify(await plain.receive())).value).toBe("base64:/wA=");
  });

  it("returns a batch once it reaches the maximum count, the maximum size or the timeout", async () => {
    const { broker, consumer, clock, settle } = await start();
    for (let entryId = 0; entryId < 5; entryId++) broker.deliver({ entryId, texts: ["xxxx"] });
    await settle();
    expect((await consumer.batchReceive({ maxNumMessages: 2 })).length).toBe(2);
    expect((await consumer.batchReceive({ maxNumBytes: 9 })).length).toBe(2);
    const rest = consumer.batchReceive({ maxNumMessages: 9, timeoutMs: 50 });
    await clock.advance(49);
    expect(await isSettled(rest)).toBe(false);
    await clock.advance(1);
    expect((await rest).length).toBe(1);
  });

  it.each([8, 100])("fills a batch of %d messages from a receiver queue of 8", async (maxNumMessages) => {
    const { broker, consumer, flows, settle } = await start({ receiverQueueSize: 8 });
    const deliver = (from: number, below: number): void => {
      for (let entryId = from; entryId < below; entryId++) broker.deliver({ entryId, texts: ["x"] });
    };
    deliver(0, 8);
    await settle();
    await take(consumer, 3);
    const batch = consumer.batchReceive({ maxNumMessages, timeoutMs: 0 });
    await settle();
    expect([flows(), await isSettled(batch)]).toEqual([[8, maxNumMessages - 5], false]);
    deliver(8, maxNumMessages + 3);
    expect((await batch).length).toBe(maxNumMessages);
  });

  it("returns a batch without maxNumMessages immediately if the queue of one of its topics is full", async () => {
    const { client, broker, settle } = await startFixture();
    const options = { receiverQueueSize: 4, maxTotalReceiverQueueSizeAcrossPartitions: 8 };
    const consumer = await client.subscribe({ topics: ["a", "b"], subscription: "s", ...options });
    await settle();
    const batch = consumer.batchReceive({ maxNumBytes: 8, timeoutMs: 0 });
    for (let entryId = 0; entryId < 4; entryId++) broker.deliver({ entryId, texts: ["x"] });
    expect((await batch).length).toBe(4);
  });

  it("ends a `for await` loop when it is closed", async () => {
    const { broker, consumer } = await start();
    broker.deliver({ entryId: 0, texts: ["a", "b"] });
    const texts: string[] = [];
    for await (const message of consumer) {
      texts.push(message.text());
      if (texts.length === 2) void consumer.close();
    }
    expect(texts).toEqual(["a", "b"]);
  });

  it.each([
    ["throws", () => raise()],
    ["rejects", async () => raise()],
  ])("logs the error of a listener that %s, and has the message redelivered", async (_how, messageListener) => {
    const errors: string[] = [];
    const ignore = (): void => undefined;
    const logger = { debug: ignore, info: ignore, warn: ignore, error: (text: string) => void errors.push(text) };
    const { broker, client, clock, settle } = await startFixture({ logger });
    await client.subscribe({ topic: "t", subscription: "s", messageListener });
    broker.deliver({ entryId: 4, texts: ["a"] });
    await settle();
    expect(errors).toEqual([
      expect.stringContaining("/t: the message listener failed for 1:4:-1: Error: on purpose (attempt 1, "),
    ]);
    await clock.advance(60_000);
    expect(broker.of(CommandType.REDELIVER_UNACKNOWLEDGED_MESSAGES)).toHaveLength(1);
  });

  it("lets a running listener acknowledge its message before closing", async () => {
    const working = Promise.withResolvers<void>();
    const { broker, client, settle } = await start({
      messageListener: async (message, consumer) => {
        await working.promise;
        await consumer.acknowledge(message);
      },
    });
    broker.deliver({ entryId: 0, texts: ["first", "never seen"] });
    await settle();
    const closing = client.close();
    await settle();
    expect([await isSettled(closing), broker.of(CommandType.CLOSE_CONSUMER)]).toEqual([false, []]);
    working.resolve();
    await closing;
    expect(broker.types.slice(-2)).toEqual([CommandType.ACK, CommandType.CLOSE_CONSUMER]);
    expect(broker.of(CommandType.ACK)[0]?.messageId?.[0]?.ackSet).toEqual([{ low: 2, high: 0 }]);
  });

  it("waits at most operationTimeoutMs for a listener when closing", async () => {
    const { client, broker, clock, settle } = await startFixture({ operationTimeoutMs: 500 });
    const messageListener = (): Promise<void> => new Promise(() => undefined);
    const consumer = await client.subscribe({ topic: "t", subscription: "s", messageListener });
    broker.deliver({ entryId: 0, texts: ["a"] });
    await settle();
    const closing = consumer.close();
    await clock.advance(499);
    expect(await isSettled(closing)).toBe(false);
    await clock.advance(1);
    await closing;
  });

  it.each([
    ["immediately", async (_: Message, consumer: Consumer) => consumer.close()],
    [
      "after acknowledging its message",
      async (message: Message, consumer: Consumer) => {
        await consumer.acknowledge(message);
        await consumer.close();
      },
    ],
  ])("does not wait for a listener that closes its own consumer %s", async (_when, messageListener) => {
    const { broker, settle } = await start({ messageListener });
    broker.deliver({ entryId: 0, texts: ["a"] });
    await settle();
    expect(broker.of(CommandType.CLOSE_CONSUMER).length).toBe(1);
  });

  it("passes messages to a listener one by one, even after errors", async () => {
    const seen: string[] = [];
    let release: () => void = () => undefined;
    const { broker, settle } = await start({
      messageListener: (m) => {
        seen.push(m.text());
        if (m.text() === "throws") throw new Error("on purpose");
        if (m.text() === "rejects") return Promise.reject(new Error("on purpose"));
        return new Promise<void>((resolve) => {
          release = resolve;
        });
      },
    });
    broker.deliver({ entryId: 0, texts: ["throws", "rejects", "slow", "last"] });
    await settle();
    expect(seen).toEqual(["throws", "rejects", "slow"]);
    release();
    await settle();
    expect(seen).toEqual(["throws", "rejects", "slow", "last"]);
  });
});

describe("a receive that times out", () => {
  it("names the initial position only while the consumer has had no message", async () => {
    const { broker, clock, consumer } = await start({ initialPosition: "Latest" });
    const textOfTimeout = async () =>
      (await Promise.all([consumer.receive({ timeoutMs: 10 }).catch(String), clock.advance(10)]))[0];
    expect(await textOfTimeout()).toContain("initialPosition");
    broker.deliver({ entryId: 0, texts: ["a"] });
    await consumer.receive();
    expect(await textOfTimeout()).not.toContain("initialPosition");
  });

  it("does not name the initial position if that is Earliest", async () => {
    const { clock, consumer } = await start({ initialPosition: "Earliest" });
    const [text] = await Promise.all([consumer.receive({ timeoutMs: 10 }).catch(String), clock.advance(10)]);
    expect(text).not.toContain("initialPosition");
  });

  it("pings the broker, because the connection may be dead", async () => {
    const { broker, clock, consumer } = await start();
    await Promise.all([outcome(consumer.receive({ timeoutMs: 2000 })), clock.advance(2100)]);
    expect(broker.of(CommandType.PING)).toHaveLength(1);
  });
});
