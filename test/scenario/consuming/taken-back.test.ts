import { MessageId } from "@pulsewire/client";
import { describe, expect, it } from "vitest";
import { startLogged } from "../client-api/logged-client.ts";

const outcome = (promise) =>
  promise.then(
    () => "resolved",
    (error) => error.code,
  );

async function start(options) {
  const logged = await startLogged({ settings: { activeConsumerFailoverDelayTimeMillis: 0 } });
  const { t, client } = logged;
  await t.admin.topics.createPartitioned("jobs", 1);
  await t.admin.subscriptions.create("results", "keep", "earliest");
  const subscribe = (consumerName) => client.subscribe({ topic: "jobs", subscription: "s", consumerName, ...options });
  const consumer = await subscribe("b");
  await Promise.all(["1", "2"].map((text) => client.send("jobs", text)));
  return {
    ...logged,
    consumer,
    subscribe,
    results: async () => (await t.messages("results")).map((message) => message.text()).sort(),
    backlog: async () => (await t.admin.topics.partitionedStats("jobs")).subscriptions.s.msgBacklog,
  };
}

const LOSSES = {
  "an unload": (s) => s.t.admin.topics.unload("jobs"),
  "a takeover": (s) => s.subscribe("a"),
  "a request for all messages": (s) => s.consumer.redeliverUnacknowledgedMessages(),
};

describe("a handler's transaction", () => {
  it.each([
    ["Exclusive", "an unload"],
    ["Failover", "an unload"],
    ["Failover", "a takeover"],
    ["Key_Shared", "an unload"],
  ])("on %s does not commit after %s, and uses no attempt", async (type, loss) => {
    await using s = await start({ type });
    const first = Promise.withResolvers();
    const attempts = [];
    const run = (consumer) =>
      consumer.runBatches(
        async (messages, { transaction, attemptOf }) => {
          const call = attempts.push(messages.map(attemptOf).join());
          await Promise.all(messages.map((m) => s.client.send("results", `${m.text()} of ${call}`, { transaction })));
          if (call === 1) await first.promise;
        },
        { transaction: true, maxMessages: 2 },
      );
    void run(s.consumer);
    await s.t.time.advance(2000, { timeoutMs: 0 });
    const next = await LOSSES[loss](s);
    await s.t.time.advance(2000, { timeoutMs: 0 });
    first.resolve();
    await s.t.time.advance(2000, { timeoutMs: 0 });
    if (next !== undefined) void run(next);
    await s.t.time.advance(2000, { timeoutMs: 0 });
    expect([attempts, await s.results(), await s.backlog()]).toEqual([["1,1", "1,1"], ["1 of 2", "2 of 2"], 0]);
  });

  it("commits on Exclusive although the consumer has requested its messages again", async () => {
    await using s = await start({});
    const calls = [];
    const handler = (message) => void (calls.push(message.text()) === 1 && LOSSES["a request for all messages"](s));
    void s.consumer.run(handler, { transaction: true });
    await s.t.time.advance(2000);
    expect([calls, await s.backlog()]).toEqual([["1", "2"], 0]);
  });
});

describe("the application's own transaction", () => {
  it.each([
    ["Exclusive", "an unload", "acknowledge", (message) => message],
    ["Failover", "a takeover", "acknowledge", (message) => message.messageId],
    ["Failover", "a takeover", "acknowledgeCumulative", (message) => message],
    ["Failover", "a takeover", "acknowledge", (message) => MessageId.fromBytes(message.messageId.toBytes())],
    ["Shared", "an unload", "acknowledge", (message) => message.messageId],
    ["Shared", "a request for all messages", "acknowledge", (message) => message],
  ])("on %s has a conflict after %s with %s, and the message comes at once", async (type, loss, call, targetOf) => {
    await using s = await start({ type });
    const message = await s.consumer.receive();
    const next = (await LOSSES[loss](s)) ?? s.consumer;
    await s.t.time.advance(2000);
    const old = await s.client.newTransaction();
    const acknowledged = await outcome(s.consumer[call](targetOf(message), { transaction: old }));
    expect([acknowledged, await outcome(old.commit())]).toEqual([
      "TransactionConflict",
      "TransactionHasFailedOperation",
    ]);
    const again = await next.receive();
    const transaction = await s.client.newTransaction();
    await next[call](targetOf(again), { transaction });
    await transaction.commit();
    expect([again.text(), await s.consumer.close({ drain: true })]).toEqual(["1", { drained: true }]);
  });

  it.each([
    ["an unload", LOSSES["an unload"]],
    ["a seek", (s) => Promise.all([s.consumer.seek(MessageId.earliest), s.t.time.advance(1000)])],
  ])("commits a stored id once its message has come again after %s", async (_, lose) => {
    await using s = await start({});
    const id = MessageId.fromBytes((await s.consumer.receive()).messageId.toBytes());
    await lose(s);
    await s.t.time.advance(2000);
    expect((await s.consumer.receive()).text()).toBe("1");
    const transaction = await s.client.newTransaction();
    await s.consumer.acknowledge(id, { transaction });
    await transaction.commit();
    expect((await s.consumer.receive()).text()).toBe("2");
  });

  it("has a conflict if the takeover comes before the broker's answer", async () => {
    await using s = await start({ type: "Failover" });
    const message = await s.consumer.receive();
    const transaction = await s.client.newTransaction();
    const held = s.t.cluster.faults.commands.hold("ADD_SUBSCRIPTION_TO_TXN");
    const acknowledged = outcome(s.consumer.acknowledge(message, { transaction }));
    const other = s.t.createClient();
    const next = await other.subscribe({ topic: "jobs", subscription: "s", type: "Failover", consumerName: "a" });
    await s.t.time.advance(100, { timeoutMs: 0 });
    held[Symbol.dispose]();
    expect([await acknowledged, await outcome(transaction.commit())]).toEqual([
      "TransactionConflict",
      "TransactionHasFailedOperation",
    ]);
    await next.close();
    await s.t.time.advance(100, { timeoutMs: 0 });
    expect((await s.consumer.receive()).text()).toBe("1");
  });
});

it("a message that keeps having conflicts after an unload still becomes a dead letter", async () => {
  const options = { negativeAckRedeliveryDelayMs: 100, deadLetterPolicy: { maxRedeliverCount: 1 } };
  await using s = await start({ type: "Key_Shared", ...options });
  await s.client.send("jobs", "poison", { key: "k" });
  const held = s.t.cluster.faults.commands.hold("ADD_SUBSCRIPTION_TO_TXN");
  void s.consumer.run(async (message) => {
    if (message.text() !== "poison") return;
    await using one = await s.client.newTransaction({ timeoutMs: 5000 });
    await using two = await s.client.newTransaction({ timeoutMs: 5000 });
    for (const transaction of [one, two]) await s.consumer.acknowledge(message, { transaction });
  });
  await s.t.time.advance(100, { timeoutMs: 0 });
  await s.t.admin.topics.unload("jobs");
  await s.t.time.advance(1000, { timeoutMs: 0 });
  held[Symbol.dispose]();
  await s.t.time.advance(60_000, { timeoutMs: 0 });
  expect((await s.t.messages("jobs-s-DLQ")).map((letter) => letter.text())).toEqual(["poison"]);
});
