import { CommandType, ServerError } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import type { Consumer } from "../consuming/options/consumer.ts";
import { type PulsarClientOptions, resolveClientOptions } from "../core/client-options.ts";
import { MessageId } from "../messages/message-id.ts";
import { type OutageFixture, startOutageFixture } from "../testing/outage-fixture.ts";

const SUBSCRIPTION = { topic: "t", subscription: "s", ackReceiptEnabled: true };

describe("a long backoff", () => {
  type Call = (fixture: OutageFixture, consumer: Consumer, id: MessageId) => Promise<unknown>;

  it.each<[string, Call]>([
    ["a send", ({ client }) => client.send("t", "m")],
    ["a send to another topic", ({ client }) => client.send("other", "m")],
    ["a receive", (_, consumer) => consumer.receive(5000)],
    ["a seek", (_, consumer) => consumer.seek(MessageId.earliest)],
    ["an acknowledgement with a receipt", (_, consumer, id) => consumer.acknowledge(id)],
    ["a lookup", ({ client }) => client.getPartitionsForTopic("t")],
    ["client.reconnect()", async ({ client }) => client.reconnect()],
  ])("ends for all topics with %s", async (_, call) => {
    const fixture = await startOutageFixture();
    const { client, clock, broker, fail, heal, after } = fixture;
    broker.on(CommandType.FLOW, () => {
      broker.deliver({ entryId: broker.of(CommandType.FLOW).length, texts: ["m"] });
      return true;
    });
    const consumer = await client.subscribe(SUBSCRIPTION);
    const { messageId } = await consumer.receive();
    await after(10, client.send("t", "first"));
    while (consumer.queuedMessages > 0) await consumer.receive();
    fail("refused");
    await clock.advance(35_000);
    heal();
    await clock.advance(2000);
    expect(client.health().disconnected).toHaveLength(2);
    expect(await after(200, call(fixture, consumer, messageId))).toBe("resolved");
    expect(client.health().ready).toBe(true);
  });

  it("does not build up while a consumer opens", async () => {
    const { client, fail, heal, after } = await startOutageFixture();
    fail("refused");
    const opening = client.subscribe(SUBSCRIPTION);
    expect(await after(27_000, opening)).toBe("pending");
    heal();
    expect(await after(1600, opening)).toBe("resolved");
  });

  it("does not build up while a send waits for a topic that is not ready", async () => {
    const { client, broker, after } = await startOutageFixture();
    const producer = await client.createProducer({ topic: "t" });
    broker.refuse(CommandType.PRODUCER, ServerError.ServiceNotReady);
    broker.connection.drop();
    const sending = producer.send("m");
    expect(await after(27_000, sending)).toBe("pending");
    broker.off(CommandType.PRODUCER);
    expect(await after(1000, sending)).toBe("resolved");
  });
});

describe("the backoff", () => {
  it.each([
    [50, 100],
    [150, 300],
    [400, 700],
  ])("heals an outage of %i ms after %i ms", async (lengthMs, healedMs) => {
    const { client, clock, fail, heal } = await startOutageFixture();
    await Promise.all([..."abcdef"].map((topic) => client.createProducer({ topic })));
    fail("refused");
    await clock.advance(lengthMs);
    heal();
    await clock.advance(healedMs - lengthMs);
    expect(client.health().ready).toBe(true);
  });

  it("follows its options, with jitter", async () => {
    const delays: number[] = [];
    const { client, clock, fail } = await startOutageFixture({
      startingBackoffIntervalMs: 2000,
      maxBackoffIntervalMs: 9000,
      onConnectionChange: (change) => change.state === "retrying" && delays.push(change.delayMs),
    });
    await client.createProducer({ topic: "t" });
    fail("refused");
    await clock.advance(23_000);
    expect(delays.map((ms) => Math.ceil(ms / 1000))).toEqual([4, 8, 9, 9]);
    expect(new Set(delays).size).toBe(4);
  });

  it.each<[PulsarClientOptions, string]>([
    [{ startingBackoffIntervalMs: 0 }, "startingBackoffIntervalMs must be"],
    [{ maxBackoffIntervalMs: Number.NaN }, "maxBackoffIntervalMs must be"],
    [{ startingBackoffIntervalMs: 2, maxBackoffIntervalMs: 1 }, "must not exceed"],
  ])("rejects %o", (options, text) => {
    expect(() => resolveClientOptions({ serviceUrl: "pulsar://broker", ...options })).toThrow(text);
  });
});

describe("a silent connection to a healthy broker", () => {
  it.each(["send", "request"])("is replaced after a %s has timed out", async (kind) => {
    const { client, fail, heal, after } = await startOutageFixture({ operationTimeoutMs: 3000 });
    const producer = await client.createProducer({ topic: "t", sendTimeoutMs: 3000 });
    const call = (): Promise<unknown> => (kind === "send" ? producer.send("m") : client.getPartitionsForTopic("t"));
    fail("silent");
    heal();
    expect(await after(3010, call())).toBe("Timeout");
    expect(await after(700, call())).toBe("resolved");
  });

  it("is replaced before a request times out, if it carries no sends", async () => {
    const { client, fail, heal, after } = await startOutageFixture();
    await client.getPartitionsForTopic("t");
    fail("silent");
    heal();
    expect(await after(7000, client.subscribe(SUBSCRIPTION))).toBe("resolved");
  });

  it("is replaced after a receive has timed out", async () => {
    const { client, broker, fail, heal, after } = await startOutageFixture();
    const consumer = await client.subscribe(SUBSCRIPTION);
    fail("silent");
    heal();
    expect(await after(7000, consumer.receive(1000))).toBe("Timeout");
    expect(broker.of(CommandType.SUBSCRIBE)).toHaveLength(2);
  });

  it("is replaced by client.reconnect(), unlike one that answers", async () => {
    const { client, clock, broker, fail, heal } = await startOutageFixture();
    await client.createProducer({ topic: "t" });
    client.reconnect();
    await clock.advance(5000);
    expect(broker.connections).toHaveLength(1);
    fail("silent");
    heal();
    client.reconnect();
    await clock.advance(2200);
    expect(broker.of(CommandType.PRODUCER)).toHaveLength(2);
  });

  it("is kept while the broker can be throttling a send", async () => {
    const { client, broker, after } = await startOutageFixture();
    const producer = await client.createProducer({ topic: "t" });
    const { channel } = broker.connection;
    channel.pause();
    const sending = producer.send("m");
    expect(await after(25_000, sending)).toBe("pending");
    channel.resume();
    expect(await after(0, sending)).toBe("resolved");
    expect(broker.sent).toHaveLength(1);
  });
});

it("keeps a connection that answers the ping after a timeout", async () => {
  const { client, broker, after } = await startOutageFixture({ keepAliveIntervalMs: 0 });
  const producer = await client.createProducer({ topic: "t", sendTimeoutMs: 1000 });
  broker.autoReceipts = false;
  expect(await after(10_000, producer.send("m"))).toBe("Timeout");
  expect([broker.of(CommandType.PING).length, broker.connections.length]).toEqual([1, 1]);
});

it.each(["pulsar://a:1,b:1", "http://a:1,b:1"])("does not wait for the silent host of %s", async (serviceUrl) => {
  const { client, fail, after } = await startOutageFixture({ serviceUrl });
  fail("dropped", "a");
  expect(await after(2000, client.send("t", "m"))).toBe("resolved");
});

it.each(["refused", "dropped"] as const)("leaves no timer if the client closes while dials are %s", async (outage) => {
  const { client, clock, fail, after } = await startOutageFixture({ serviceUrl: "pulsar://a:1,b:1" });
  fail(outage);
  const opening = client.createProducer({ topic: "t" });
  await after(5000, opening);
  await client.close();
  expect(await after(0, opening)).toBe("AlreadyClosed");
  expect(clock.pendingTimers).toBe(0);
});

it("keeps a producer waiting for exclusive access through a long outage", async () => {
  const { client, broker, fail, heal, after } = await startOutageFixture();
  broker.on(CommandType.PRODUCER, ({ requestId }, connection) => {
    connection.send({
      type: CommandType.PRODUCER_SUCCESS,
      body: { requestId, producerName: "p", producerReady: false },
    });
    return true;
  });
  const opening = client.createProducer({ topic: "t", accessMode: "WaitForExclusive" });
  await after(40_000, opening);
  fail("refused");
  expect(await after(40_000, opening)).toBe("pending");
  broker.off(CommandType.PRODUCER);
  heal();
  expect(await after(1600, opening)).toBe("resolved");
});
