import { CommandType } from "@pulsewire/protocol";
import { describe, expect, it, vi } from "vitest";
import { FullClient } from "../client.ts";
import { MessageId } from "../messages/message-id.ts";
import { acks } from "../testing/consumer-fixture.ts";
import { FakeBroker } from "../testing/fake-broker.ts";
import { isSettled, memoryRuntime, outcome, startFixture } from "../testing/fixture.ts";

describe("a listener that is added just before its client drains", () => {
  it.each([
    [
      "consumer",
      (client, listener) => client.subscribe({ topic: "late", subscription: "s", messageListener: listener }),
    ],
    [
      "reader",
      (client, listener) =>
        client.createReader({ topic: "late", startMessageId: MessageId.earliest, readerListener: listener }),
    ],
  ])("gets messages only if it is a reader's, which a running handler can need: %s", async (kind, open) => {
    const f = await startFixture();
    const work = Promise.withResolvers();
    await f.client.subscribe({ topic: "t", subscription: "s", messageListener: () => work.promise });
    f.broker.deliver({ entryId: 0, texts: ["a"] });
    await f.settle();
    const listener = vi.fn();
    open(f.client, listener).catch(() => undefined);
    const closing = f.client.close({ drain: true });
    await f.clock.advance(100);
    const late = f.broker.of(CommandType.SUBSCRIBE).find(({ topic }) => topic.endsWith("late"));
    if (late !== undefined) f.broker.deliver({ entryId: 0, texts: ["b"], consumerId: late.consumerId });
    await f.clock.advance(100);
    expect([listener.mock.calls.length, await isSettled(closing)]).toEqual([kind === "reader" ? 1 : 0, false]);
  });
});

it("a listener that has waited for its predecessor gets no message once the client drains", async () => {
  const f = await startFixture();
  await f.client.subscribe({
    topic: "busy",
    subscription: "s",
    messageListener: () => Promise.withResolvers().promise,
  });
  f.broker.deliver({ entryId: 0, texts: ["a"] });
  const earlier = await f.client.subscribe({ topic: "t", subscription: "s" });
  f.broker.on(CommandType.CLOSE_CONSUMER, () => true);
  void earlier.close();
  const messageListener = vi.fn();
  const result = outcome(f.client.subscribe({ topic: "t", subscription: "s", messageListener }));
  await f.settle();
  void f.client.close({ drain: true });
  f.broker.off(CommandType.CLOSE_CONSUMER);
  f.broker.on(CommandType.FLOW, ({ consumerId }) => {
    f.broker.deliver({ entryId: 0, texts: ["b"], consumerId });
    return true;
  });
  const [{ requestId }] = f.broker.of(CommandType.CLOSE_CONSUMER);
  f.broker.connection.send({ type: CommandType.SUCCESS, body: { requestId } });
  await f.clock.advance(100);
  expect([await result, messageListener.mock.calls.length]).toEqual(["AlreadyClosed", 0]);
});

describe("a client whose close waits for a receipt", () => {
  async function startClosing(before = () => undefined) {
    const f = await startFixture();
    const producer = await f.client.createProducer({ topic: "out" });
    f.broker.autoReceipts = false;
    void outcome(producer.send("a"));
    const earlier = before(f);
    await f.settle();
    void f.client.close();
    await f.settle();
    return { ...f, earlier };
  }

  it("refuses a new consumer before it reaches the broker", async () => {
    const f = await startClosing();
    const result = outcome(f.client.subscribe({ topic: "t", subscription: "s" }));
    await f.clock.advance(100);
    expect([await result, f.broker.of(CommandType.SUBSCRIBE)]).toEqual(["AlreadyClosed", []]);
  });

  it.each([false, true])("closes a consumer that the broker accepts late; listener: %s", async (listens) => {
    const listener = vi.fn();
    const f = await startClosing(({ broker, client }) => {
      broker.on(CommandType.SUBSCRIBE, () => true);
      return outcome(
        client.subscribe({ topic: "t", subscription: "s", messageListener: listens ? listener : undefined }),
      );
    });
    const [{ requestId }] = f.broker.of(CommandType.SUBSCRIBE);
    f.broker.connection.send({ type: CommandType.SUCCESS, body: { requestId } });
    f.broker.deliver({ entryId: 0, texts: ["a"] });
    await f.clock.advance(100);
    expect([await f.earlier, listener.mock.calls.length]).toEqual(["AlreadyClosed", 0]);
    expect(f.broker.of(CommandType.CLOSE_CONSUMER)).toHaveLength(1);
  });
});

it("sends open batches and grouped acknowledgements when the user leaves the page", async () => {
  const { clock, network, runtime } = memoryRuntime();
  const broker = await FakeBroker.start(network);
  const observe = vi.fn(() => () => undefined);
  const client = new FullClient({ serviceUrl: broker.url }, { ...runtime, page: { observe } });
  const producer = await client.createProducer({ topic: "out", batchingMaxPublishDelayMs: 5000 });
  const consumer = await client.subscribe({ topic: "t", subscription: "s", acknowledgmentGroupTimeMs: 5000 });
  broker.deliver({ entryId: 0, texts: ["a"] });
  void consumer.acknowledge(await consumer.receive());
  void producer.send("b");
  await clock.advance(100);
  expect([broker.sent, acks({ broker })]).toEqual([[], []]);
  const [onHidden] = observe.mock.calls[0];
  onHidden();
  await clock.advance(100);
  expect([broker.sent.map(({ texts }) => texts), acks({ broker })]).toEqual([[["b"]], [["individual", "0"]]]);
});

it.each([
  ["pulsar://broker", { tls: { verifyHostname: false } }, 0],
  ["http://broker", { tls: { verifyHostname: false } }, 0],
  ["pulsar://broker", { proxyServiceUrl: "pulsar+ssl://proxy" }, 1],
  ["pulsar+ssl://broker", { proxyServiceUrl: "pulsar+ssl://proxy" }, 0],
  ["https://broker", { proxyServiceUrl: "pulsar+ssl://proxy" }, 0],
])("warns of options that have no effect with %s: %j", async (serviceUrl, options, warnings) => {
  const logger = { debug: vi.fn(), info: vi.fn(), warn: vi.fn(), error: vi.fn() };
  await new FullClient({ serviceUrl, logger, ...options }, memoryRuntime().runtime).close();
  expect(logger.warn.mock.calls).toEqual(Array(warnings).fill([expect.stringContaining("has no effect")]));
});
