import { CommandType, ServerError } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import { UnavailableError } from "../../../errors/unavailable-error.ts";
import { acks, raise, redelivered, start, take } from "../../../testing/consumer-fixture.ts";
import { coordinateTransactions } from "../../../testing/transaction-fixture.ts";

const SHARED = { type: "Shared", acknowledgmentGroupTimeMs: 0, negativeAckRedeliveryDelayMs: 100 };
const deadAfter = (maxRedeliverCount) => ({ deadLetterPolicy: { maxRedeliverCount, reason: true } });
const consumerOf = ({ broker }, end) =>
  broker.of(CommandType.SUBSCRIBE).find(({ topic }) => topic.endsWith(end)).consumerId;

/** Returns the text, the error and the number of attempts of each dead letter. */
const lettersOf = ({ broker }) =>
  broker.sent.map(({ texts, entry }) => {
    const properties = Object.fromEntries(entry.metadata.properties.map(({ key, value }) => [key, value]));
    return `${texts} ${properties.DEAD_LETTER_ERROR} ${properties.DEAD_LETTER_ATTEMPTS}`;
  });

/** Starts `run`, and returns a list that gets the text and the time of each call. */
async function running(f, handler, options) {
  const calls = [];
  const startMs = f.clock.monotonicMs();
  const record = (message) => calls.push(`${message.text()}@${f.clock.monotonicMs() - startMs}`);
  void f.consumer.run((message) => record(message) && handler(message, calls.length), options);
  await f.settle();
  return calls;
}

async function deliver(f, delivery, ms = 0) {
  f.broker.deliver(delivery);
  await f.settle();
  await f.clock.advance(ms);
  await f.settle();
}

describe("a message that its worker keeps", () => {
  it.each([
    ["Exclusive", true, [0, 0, 0]],
    ["Key_Shared", false, [0, 1, 2]],
  ])("on %s waits longer after each failure, but not for its dead letter", async (type, retryEnable, counts) => {
    const negativeAckRedeliveryBackoff = (count) => 100 * 2 ** count;
    const f = await start({ ...SHARED, ...deadAfter(2), type, retryEnable, negativeAckRedeliveryBackoff });
    const seen = [];
    const calls = await running(f, ({ redeliveryCount }) => raise(seen.push(redeliveryCount)), { orderedByKey: true });
    await deliver(f, { entryId: 0, texts: ["a"], consumerId: consumerOf(f, "/t") }, 350);
    expect([calls, seen, lettersOf(f)]).toEqual([["a@0", "a@100", "a@300"], counts, ["a Error 3"]]);
    expect([redelivered(f), acks(f)]).toEqual([[], [["individual", "0"]]]);
  });

  it("also counts its trips through the retry topic", async () => {
    const f = await start({ ...SHARED, ...deadAfter(3), retryEnable: true });
    const calls = await running(f, raise, { orderedByKey: true });
    const consumerId = consumerOf(f, "-RETRY");
    const metadata = { properties: [{ key: "RECONSUMETIMES", value: "2" }] };
    await deliver(f, { entryId: 0, texts: ["a"], consumerId, metadata }, 500);
    expect([calls, lettersOf(f)]).toEqual([["a@0", "a@100"], ["a Error 4"]]);
  });

  it("is retried from a copy if the broker could forget it", async () => {
    const f = await start({ ...SHARED, subscriptionMode: "NonDurable" });
    const calls = await running(f, (_, call) => call === 1 && raise());
    await deliver(f, { entryId: 0, texts: ["a"] }, 500);
    expect([calls, redelivered(f)]).toEqual([["a@0", "a@100"], []]);
  });

  it("holds its key while its dead letter fails, and gets no further attempt", async () => {
    const f = await start({ ...SHARED, ...deadAfter(1) });
    f.broker.refuse(CommandType.PRODUCER, ServerError.AuthorizationError);
    const calls = await running(f, (message) => message.text() === "a" && raise(), { orderedByKey: true });
    f.broker.deliver({ entryId: 0, texts: ["a"], metadata: { partitionKey: "k" } });
    await deliver(f, { entryId: 1, texts: ["b"], metadata: { partitionKey: "k" } }, 450);
    expect([calls, acks(f)]).toEqual([["a@0", "a@100"], []]);
    f.broker.off(CommandType.PRODUCER);
    await f.clock.advance(200);
    expect([calls.length, lettersOf(f), redelivered(f)]).toEqual([3, ["a Error 2"], []]);
  });
});

it.each([
  [{ type: "Shared" }, false],
  [{ type: "Shared" }, true],
  [{ type: "Exclusive", deadLetterPolicy: undefined }, false],
])("an outage uses no attempt with %j, ordered: %s", async (options, orderedByKey) => {
  const f = await start({ ...SHARED, ...deadAfter(1), ...options });
  const failThrice = (_, call) => call > 3 || Promise.reject(new UnavailableError("down"));
  const calls = await running(f, failThrice, { orderedByKey });
  await deliver(f, { entryId: 0, texts: ["a"] }, 60_000);
  expect([calls.length, lettersOf(f), redelivered(f), acks(f)]).toEqual([4, [], [], [["individual", "0"]]]);
});

it.each([
  ["NegativeAcknowledgement", 100, (consumer, message) => consumer.negativeAcknowledge(message)],
  ["AckTimeout", 1000, () => undefined],
  ["RedeliveryRequested", 0, (consumer) => consumer.redeliverUnacknowledgedMessages()],
])("a last attempt that ends with %s becomes a dead letter after %d ms", async (name, ms, fail) => {
  const f = await start({ ...SHARED, ...deadAfter(1), ackTimeoutMs: 1000 });
  f.broker.deliver({ entryId: 0, texts: ["a"], redeliveryCount: 1 });
  fail(f.consumer, await f.consumer.receive());
  await f.clock.advance(ms + 20);
  await f.settle();
  expect([lettersOf(f), acks(f)]).toEqual([[`a ${name} 2`], [["individual", "0"]]]);
});

it("a listener's failed message returns by its ack timeout, if the delay is longer", async () => {
  const f = await start({
    ...SHARED,
    ackTimeoutMs: 1000,
    negativeAckRedeliveryDelayMs: 60_000,
    messageListener: raise,
  });
  await deliver(f, { entryId: 0, texts: ["a"] }, 999);
  expect(redelivered(f)).toEqual([]);
  await f.clock.advance(1);
  expect(redelivered(f)).toEqual([[0]]);
});

it("interceptors learn which requested messages were rejected, and which have timed out", async () => {
  const events = [];
  const record = (name) => (_, ids) => events.push(`${name} ${ids.map(({ entryId }) => entryId)}`);
  const interceptors = [{ onNegativeAcksSend: record("rejected"), onAckTimeoutSend: record("timed out") }];
  const f = await start({ ...SHARED, ackTimeoutMs: 1000, negativeAckRedeliveryDelayMs: 1000, interceptors });
  for (const entryId of [0, 1]) f.broker.deliver({ entryId, texts: ["a"] });
  f.consumer.negativeAcknowledge((await take(f.consumer, 2))[1]);
  await f.clock.advance(1000);
  expect([events, redelivered(f)]).toEqual([["rejected 1", "timed out 0"], [[0, 1]]]);
});

describe("a due message of a batch", () => {
  it.each([
    ["its neighbours have been processed", 1000, true, ["a", "b", "c"]],
    ["a minute has passed", 60_100, false, ["a", "b"]],
  ])("is requested once %s", async (_, ms, ends, texts) => {
    const f = await start(SHARED);
    const gate = Promise.withResolvers();
    await running(f, (message) => (message.text() === "a" ? raise() : gate.promise));
    await deliver(f, { entryId: 0, texts }, ms - 100);
    expect(redelivered(f)).toEqual([]);
    if (ends) gate.resolve();
    await f.clock.advance(100);
    expect(redelivered(f)).toEqual([[0]]);
    gate.resolve();
  });

  it("is not requested while a neighbour is on its way to the retry topic", async () => {
    const f = await start({ ...SHARED, retryEnable: true });
    const consumerId = consumerOf(f, "/t");
    f.broker.autoReceipts = false;
    f.broker.deliver({ entryId: 0, texts: ["a", "b"], consumerId });
    const [a, b] = await take(f.consumer, 2);
    f.consumer.negativeAcknowledge(a);
    const forwarding = f.consumer.reconsumeLater(b);
    await f.clock.advance(500);
    expect(redelivered(f)).toEqual([]);
    f.broker.connection.receipt(f.broker.sent[0].body.producerId, 0, 0);
    await forwarding;
    await f.clock.advance(100);
    expect(redelivered(f)).toEqual([[0]]);
  });

  it("is requested once, although a neighbour fails afterwards", async () => {
    const f = await start(SHARED);
    f.broker.deliver({ entryId: 0, texts: ["a", "b"] });
    for (const message of await take(f.consumer, 2)) {
      f.consumer.negativeAcknowledge(message);
      await f.clock.advance(500);
    }
    expect(redelivered(f)).toEqual([[0]]);
  });
});

it("a message that fails after a reconnection is not requested, and its next delivery waits for its delay", async () => {
  const f = await start({ ...SHARED, negativeAckRedeliveryDelayMs: 5000 });
  f.broker.deliver({ entryId: 0, texts: ["a"] });
  const message = await f.consumer.receive();
  f.broker.connection.drop();
  await f.clock.advance(1000);
  f.consumer.negativeAcknowledge(message);
  await deliver(f, { entryId: 0, texts: ["a"] }, 4999);
  expect(await f.drain()).toEqual([]);
  await f.clock.advance(1);
  expect([await f.drain(), redelivered(f)]).toEqual([["a"], []]);
});

describe("the message of an aborted transaction", () => {
  async function aborted(options) {
    const f = await start({ type: "Shared", ...options });
    coordinateTransactions(f.broker);
    f.broker.deliver({ entryId: 0, texts: ["a"] });
    const message = await f.consumer.receive();
    const transaction = await f.client.newTransaction();
    await f.consumer.acknowledge(message, { transaction });
    await transaction.abort();
    return { ...f, message };
  }

  it.each([
    ["at once by default", {}, false, 0],
    ["after a delay that the application has chosen", { negativeAckRedeliveryDelayMs: 500 }, false, 500],
    ["after the default delay if the application then rejects it", {}, true, 60_000],
  ])("starts again %s", async (_, options, rejects, delayMs) => {
    const f = await aborted(options);
    if (rejects) f.consumer.negativeAcknowledge(f.message);
    await deliver(f, { entryId: 0, texts: ["a"], redeliveryCount: 1 }, Math.max(0, delayMs - 1));
    expect(await f.drain()).toEqual(delayMs === 0 ? ["a"] : []);
    await f.clock.advance(1);
    expect([await f.drain(), redelivered(f)]).toEqual([delayMs === 0 ? [] : ["a"], []]);
  });
});

it("a message whose dead letter fails is requested at once", async () => {
  const f = await start({ ...SHARED, ...deadAfter(1) });
  f.broker.refuse(CommandType.PRODUCER, ServerError.AuthorizationError);
  f.broker.deliver({ entryId: 0, texts: ["a"], redeliveryCount: 1 });
  f.consumer.negativeAcknowledge(await f.consumer.receive());
  await f.clock.advance(150);
  expect(redelivered(f)).toEqual([[0]]);
});

it("a retry letter that the broker redelivers has a count of its own", async () => {
  const f = await start({ ...SHARED, ...deadAfter(2), retryEnable: true });
  const metadata = { properties: [{ key: "RECONSUMETIMES", value: "2" }] };
  f.broker.deliver({ entryId: 0, texts: ["a"], consumerId: consumerOf(f, "-RETRY"), metadata });
  f.consumer.negativeAcknowledge(await f.consumer.receive());
  await f.clock.advance(500);
  expect([redelivered(f), lettersOf(f)]).toEqual([[[0]], []]);
});

it.each([
  ["Shared", ["a@0", "b@5000"]],
  ["Key_Shared", ["a@0"]],
])(
  "on %s, an aborted message that does not return holds its key for five seconds, and then leads to %j",
  async (type, after) => {
    const f = await start({ type, acknowledgmentGroupTimeMs: 0 });
    coordinateTransactions(f.broker);
    const transaction = await f.client.newTransaction();
    const abortFirst = (message, call) =>
      call > 1 || f.consumer.acknowledge(message, { transaction }).then(() => transaction.abort());
    const calls = await running(f, abortFirst, { orderedByKey: true });
    f.broker.deliver({ entryId: 0, texts: ["a"], metadata: { partitionKey: "k" } });
    await deliver(f, { entryId: 1, texts: ["b"], metadata: { partitionKey: "k" } }, 4999);
    expect(calls).toEqual(["a@0"]);
    await f.clock.advance(1000);
    expect(calls).toEqual(after);
  },
);
