import { MessageId } from "@pulsewire/client";
import { Client } from "@pulsewire/client/compat";
import { acknowledging, mergeMapByKey, messages$ } from "@pulsewire/client/rxjs";
import { pause } from "@pulsewire/runtime";
import { startTestCluster } from "@pulsewire/server/testing";
import { merge } from "rxjs";
import { describe, expect, it, onTestFinished } from "vitest";

const TYPES = ["Exclusive", "Failover", "Shared", "Key_Shared"] as const;
const JOBS = { topic: "jobs", subscription: "s" };
const KIB = 1024;
const ignore = () => undefined;
const range = (length) => Array.from({ length }, (_, i) => i);

function fail() {
  throw new Error("on purpose");
}

async function start({ batchingEnabled = false, cluster = {}, ...clientOptions } = {}) {
  const t = await startTestCluster({ network: "memory", clock: "virtual", ...cluster });
  onTestFinished(() => t.close());
  const warnings = [];
  const logger = { debug: ignore, info: ignore, warn: (line) => warnings.push(line), error: ignore };
  const client = t.createClient({ logger, ...clientOptions });
  const producer = await t.client.createProducer({
    topic: "jobs",
    batchingEnabled,
    batchingType: "Default",
    blockIfQueueFull: true,
  });
  await t.admin.subscriptions.create("jobs", "s", "earliest");
  return {
    t,
    client,
    warnings,
    sleep: (ms) => pause(t.runtime.clock, ms),
    send: (messages) => Promise.all([...messages.map((message) => producer.send(message)), producer.flush()]),
    subscribe: (options = {}) => client.subscribe({ ...JOBS, ...options }),
    stats: async () => (await t.admin.topics.stats("jobs")).subscriptions.s,
  };
}

describe("a failed message", () => {
  it("gets no retry letter after an abort has returned it, and still reaches the dead-letter topic", async () => {
    const { t, client, send, subscribe } = await start();
    const retry = { retryEnable: true, negativeAckRedeliveryDelayMs: 1000, deadLetterPolicy: { maxRedeliverCount: 2 } };
    const consumer = await subscribe({ type: "Shared", ...retry });
    const topics = [];
    void consumer.run(async (message) => {
      topics.push(message.topic);
      await using transaction = await client.newTransaction();
      await consumer.acknowledge(message, { transaction });
      fail();
    });
    await send(["x"]);
    await t.time.advance(20_000);
    expect(topics).toEqual(Array(3).fill("persistent://public/default/jobs"));
    expect(await t.messages("jobs-s-DLQ")).toHaveLength(1);
  });

  it("is not retried from a copy after another worker has taken over its key", async () => {
    const { t, send, subscribe } = await start();
    const applied = range(10).map(() => []);
    let isDown = true;
    const handler = (message) => (isDown ? fail() : applied[Number(message.key)].push(message.text()));
    void (await subscribe({ type: "Key_Shared", consumerName: "a" })).run(handler);
    await send(["v1", "v2"].flatMap((data) => range(10).map((key) => ({ key: String(key), data }))));
    await t.time.advance(1000);
    isDown = false;
    void (await subscribe({ type: "Key_Shared", consumerName: "b" })).run(handler);
    await t.admin.topics.unload("jobs");
    await t.time.advance(70_000);
    expect(applied).toEqual(range(10).map(() => ["v1", "v2"]));
  });

  it.each(TYPES)("frees its key before its delay ends if an operator skips it: %s", async (type) => {
    const { t, send, subscribe } = await start();
    const calls = [];
    void (await subscribe({ type })).run((m) => calls.push(m.text()) === 1 && fail(), { orderedByKey: true });
    await send(["poison", "good"].map((data) => ({ key: "k", data })));
    await t.time.advance(5000);
    await t.admin.subscriptions.skip("jobs", "s", 1);
    await t.time.advance(2100);
    expect(calls).toEqual(["poison", "good"]);
    await t.time.advance(70_000);
    expect(calls).toHaveLength(2);
  });

  it.each(
    TYPES.flatMap((type) => [
      [type, "reconsumeLater"],
      [type, "negativeAcknowledge"],
    ]),
  )("keeps its delay and its count through reconnections: %s with %s", async (type, action) => {
    const { t, send, subscribe, stats } = await start();
    const retries = {
      retryEnable: true,
      negativeAckRedeliveryDelayMs: 10_000,
      deadLetterPolicy: { maxRedeliverCount: 2 },
    };
    const consumer = await subscribe({ type, ...retries });
    const timesMs = [];
    void consumer.run(() => timesMs.push(t.time.now()) && fail(), { onError: () => action });
    await send(["job"]);
    for (const _ of range(10)) {
      await t.time.advance(4300);
      await t.admin.topics.unload("jobs");
    }
    // The clock's time is in whole milliseconds, and a timer can be half of one early.
    expect(timesMs.slice(1).map((ms, i) => ms - timesMs[i] >= 9_998)).toEqual([true, true]);
    expect((await stats()).msgBacklog).toBe(0);
  });

  it("is not covered by a cumulative acknowledgement while it waits in the retry topic", async () => {
    const { t, send, subscribe } = await start();
    const consumer = await subscribe({ retryEnable: true });
    await send(["late", "soon"]);
    for (const delayMs of [60_000, 0]) await consumer.reconsumeLater(await consumer.receive(), { delayMs });
    await consumer.acknowledgeCumulative(await consumer.receive());
    await t.time.advance(60_000);
    expect([consumer.queuedMessages, (await consumer.receive()).text()]).toEqual([1, "late"]);
  });

  it.each([true, false])(
    "leaves workers to other messages, although it is always due (ordered: %s)",
    async (orderedByKey) => {
      const { t, send, subscribe, sleep } = await start();
      const consumer = await subscribe({ negativeAckRedeliveryDelayMs: 10 });
      const handled = [];
      await send(["a", "b", "a", "b", "good"].map((key) => ({ key, data: key })));
      void consumer.run((m) => (m.key === "good" ? handled.push(m.key) : sleep(100).then(fail)), { orderedByKey });
      await t.time.advance(2000);
      await Promise.all([consumer.close(), t.time.advance(200)]);
      expect(handled).toEqual(["good"]);
    },
  );
});

describe("the attempts of a message", () => {
  const options = { type: "Shared", negativeAckRedeliveryDelayMs: 100, deadLetterPolicy: { maxRedeliverCount: 3 } };

  it.each([
    ["drains", false, (consumer, message) => consumer.acknowledge(message).then(() => consumer.close({ drain: true }))],
    ["requests for all messages", false, (consumer) => consumer.redeliverUnacknowledgedMessages()],
    ["failures in its batch", true, (consumer, message) => consumer.negativeAcknowledge(message)],
  ])("do not include %s", async (_, batchingEnabled, act) => {
    const { t, send, subscribe } = await start({ batchingEnabled });
    const last = await subscribe({ ...options, startPaused: true });
    await send(range(20).map(String));
    for (const _ of range(2)) {
      const consumer = await subscribe({ ...options, receiverQueueSize: 10 });
      await t.settle();
      await Promise.all([act(consumer, await consumer.receive()), t.time.advance(500)]);
      await consumer.close();
    }
    const attempts = new Map();
    last.resume();
    void last.run((message, { attempt }) => attempts.set(message.text(), attempt));
    await t.time.advance(1000);
    expect(attempts.get("5")).toBe(1);
  });

  it("are bounded in a batch that moves between three workers, and end in one dead letter", async () => {
    const { t, send, subscribe, sleep } = await start({ batchingEnabled: true });
    const dead = await subscribe({ topic: "jobs-s-DLQ" });
    const calls = range(30).map(() => 0);
    for (const _ of range(3)) void (await subscribe(options)).run((m) => ++calls[m.text()] && sleep(20).then(fail));
    await send(range(30).map(String));
    await t.time.advance(30_000);
    expect([dead.queuedMessages, calls.filter((count) => count < 4 || count > 3 * 3 + 1)]).toEqual([30, []]);
  });
});

describe("the memory limit", () => {
  const large = (count, key) => range(count).map(() => ({ key, data: new Uint8Array(16 * KIB) }));

  it("bounds a receiver queue, and leaves room for another consumer", async () => {
    const { t, send, subscribe } = await start({ memoryLimitBytes: 256 * KIB });
    await send(large(100));
    const idle = await subscribe();
    await t.settle();
    expect(idle.queuedMessages).toBe(16);
    let handled = 0;
    void (await subscribe({ subscription: "other", initialPosition: "Earliest" })).run(() => handled++);
    await t.time.advance(1000);
    expect(handled).toBe(100);
  });

  it.each([
    ["the client's memory", { memoryLimitBytes: 512 * KIB }, 0],
    ["the broker's limit", {}, 30],
  ])("lets other keys pass a failing one, and names it once it fills %s", async (_, options, unacked) => {
    const { t, client, send, subscribe, warnings } = await start(options);
    await t.admin.namespaces.setPolicy("public/default", "maxUnackedMessagesPerConsumer", unacked);
    let isBroken = true;
    let handled = 0;
    const consumer = await subscribe({ type: "Key_Shared", receiverQueueSize: 4 });
    void consumer.run(({ key }) => (key === "bad" && isBroken ? fail() : handled++));
    await send([...large(20, "bad"), ...large(5, "good")]);
    await t.time.advance(10_000);
    expect([handled, client.health().blockedKeys, warnings.splice(0)]).toEqual([
      5,
      undefined,
      [expect.stringContaining("holds back 19 more")],
    ]);
    await send(large(75, "bad"));
    await t.time.advance(10_000);
    expect(client.health()).toMatchObject({ ready: true, blockedKeys: [{ subscription: "s", key: "bad" }] });
    expect(warnings).toEqual([expect.stringContaining('behind failing keys: "bad"')]);
    isBroken = false;
    await t.time.advance(60_000);
    expect([handled, client.health().blockedKeys]).toEqual([100, undefined]);
  });
});

describe("a stream with its own consumer", () => {
  const byKey = (work) => mergeMapByKey((delivery) => work().then(() => delivery.acknowledge()), { keyOf: () => 1 });

  it.each([
    ["acknowledging", "a drain", acknowledging],
    ["mergeMapByKey", "a drain", byKey],
    ["acknowledging", "unsubscribing", acknowledging],
  ])("finishes only the running message of %s after %s", async (_, end, operator) => {
    const { t, client, send, sleep, stats } = await start();
    await send(range(10).map(String));
    let started = 0;
    const stream = messages$(client, JOBS)
      .pipe(operator(() => ++started && sleep(1000)))
      .subscribe();
    await t.time.advance(500);
    const closing = end === "a drain" ? client.close({ drain: true }) : stream.unsubscribe();
    await t.time.advance(5000);
    expect([started, await stats()]).toMatchObject([1, { msgBacklog: 9, consumers: [] }]);
    expect((await closing)?.drained).not.toBe(false);
  });
});

it("a drain does not wait beyond the ack timeout for a message that the broker has taken back", async () => {
  const { t, send, subscribe } = await start();
  const consumer = await subscribe({ ackTimeoutMs: 1000 });
  await send(["forgotten"]);
  await consumer.receive();
  await t.admin.topics.unload("jobs");
  const [result] = await Promise.all([consumer.close({ drain: true, timeoutMs: 1500 }), t.time.advance(2000)]);
  expect(result).toEqual({ drained: true });
});

it("a finished run with order by key does not affect later acknowledgements", async () => {
  const { t, send, subscribe, stats } = await start();
  const consumer = await subscribe({ type: "Key_Shared", acknowledgmentGroupTimeMs: 0 });
  await send(["run", "later"]);
  const stopping = new AbortController();
  await consumer.run(() => stopping.abort(), { signal: stopping.signal });
  const message = await consumer.receive();
  await t.settle();
  await t.admin.topics.unload("jobs");
  await t.time.advance(1000);
  await consumer.acknowledge(message);
  await t.time.advance(1000);
  expect((await stats()).msgBacklog).toBe(0);
});

it("the properties of waiting messages count toward the memory limit", async () => {
  const { t, client, send, subscribe } = await start({ memoryLimitBytes: 256 * KIB });
  void (await subscribe({ type: "Key_Shared", receiverQueueSize: 4 })).run(fail);
  await send(range(100).map(() => ({ key: "k", data: "x", properties: { large: "x".repeat(16 * KIB) } })));
  await t.time.advance(1000);
  expect(client.health().blockedKeys[0].messages).toBeLessThanOrEqual(20);
});

it("a consumer warns when failed messages without keys fill the memory limit", async () => {
  const { t, send, subscribe, warnings } = await start({ memoryLimitBytes: 64 * KIB });
  void (await subscribe({ type: "Shared" })).run(fail);
  await send(range(20).map(String));
  await t.time.advance(5000);
  expect(warnings).toEqual([]);
  await send(range(2000).map(String));
  await t.time.advance(5000);
  expect(warnings).toEqual([expect.stringMatching(/failed messages wait.*memoryLimitBytes/)]);
});

it("a failing key is not reported as blocked because another worker has the latest message", async () => {
  const { t, client, send, subscribe, warnings } = await start();
  for (const consumerName of "ab") void (await subscribe({ type: "Key_Shared", consumerName })).run(fail);
  await send(range(10).map((key) => ({ key: String(key), data: "x" })));
  await t.time.advance(10_000);
  expect([client.health().blockedKeys, warnings]).toEqual([undefined, []]);
});

it("a consumer is not full because the latest message is delayed", async () => {
  const { t, client, send, subscribe, warnings } = await start();
  void (await subscribe({ type: "Key_Shared" })).run(fail);
  await send([...range(50).map(() => ({ key: "k", data: "x" })), { key: "k", data: "x", deliverAfterMs: 600_000 }]);
  await t.time.advance(10_000);
  expect([client.health().blockedKeys, warnings]).toEqual([undefined, [expect.stringContaining("holds back 49 more")]]);
});

it.each([
  [{ memoryLimitBytes: 256 * KIB }, 0],
  [{}, 30],
])("a failing key is not blamed for the backlog of a slow one: %j, %d", async (options, unacked) => {
  const { t, client, send, subscribe } = await start(options);
  await t.admin.namespaces.setPolicy("public/default", "maxUnackedMessagesPerConsumer", unacked);
  let release = () => undefined;
  const slow = new Promise((resolve) => {
    release = resolve;
  });
  void (await subscribe({ type: "Key_Shared" })).run(({ key }) => (key === "bad" ? fail() : slow), { concurrency: 2 });
  await send(range(100).map((n) => ({ key: n === 0 ? "bad" : "slow", data: new Uint8Array(16 * KIB) })));
  await t.time.advance(8000, { timeoutMs: 0 });
  const { stalls } = client.health();
  release();
  expect(stalls).toBeUndefined();
});

it("the ack timeout of an earlier delivery does not hide a negative acknowledgement", async () => {
  const { t, send, subscribe } = await start();
  const consumer = await subscribe({ ackTimeoutMs: 2000, negativeAckRedeliveryDelayMs: 500 });
  await send(["job"]);
  consumer.negativeAcknowledge(await consumer.receive());
  await t.time.advance(500);
  await consumer.receive();
  consumer.redeliverUnacknowledgedMessages();
  await t.time.advance(1500);
  const message = await consumer.receive();
  consumer.redeliverUnacknowledgedMessages();
  await t.time.advance(1000);
  consumer.negativeAcknowledge(message);
  expect(consumer.queuedMessages).toBe(0);
});

it("a listener of compat gets no message from a partition that it lost while it subscribed", async () => {
  const { t } = await start();
  await t.admin.topics.createPartitioned("parts", 2);
  await t.admin.subscriptions.create("parts", "s", "earliest");
  await (await t.client.createProducer({ topic: "parts-partition-0", batchingEnabled: false })).send("job");
  t.cluster.faults.commands.delay("SUBSCRIBE", 3000, { topic: "parts-partition-1" });
  const client = new Client({ serviceUrl: t.serviceUrl }, t.runtime);
  const seen = [];
  const opening = client.subscribe({ topic: "parts", subscription: "s", listener: (m) => seen.push(m) });
  await t.time.advance(1000);
  await t.admin.subscriptions.skip("parts-partition-0", "s", 1);
  await t.admin.topics.unload("parts-partition-0");
  await Promise.all([opening, t.time.advance(5000)]);
  await client.close();
  expect(seen).toEqual([]);
});

describe.each([false, true])(
  "a broker that rewinds without notice repeats no message (batches: %s)",
  (batchingEnabled) => {
    async function slowly(consumer, sleep, seen) {
      for await (const message of consumer) {
        seen.push(Number(message.text()));
        await sleep(70);
        await consumer.acknowledge(message);
      }
    }

    it("when the transaction of an earlier consumer aborts", async () => {
      const { t, client, send, subscribe, sleep, stats } = await start({ batchingEnabled });
      await send(range(10).map(String));
      const earlier = await subscribe();
      const transaction = await client.newTransaction();
      await earlier.acknowledge(await earlier.receive(), { transaction });
      await earlier.close();
      await send(range(10).map((i) => String(10 + i)));
      const seen = [];
      void slowly(await subscribe(), sleep, seen);
      await t.time.advance(1000);
      await transaction.abort();
      await t.time.advance(5000);
      expect([seen.sort((a, b) => a - b), (await stats()).msgBacklog]).toEqual([range(20), 0]);
    });

    it("when a Failover consumer takes over", async () => {
      const { t, send, subscribe, sleep } = await start({ batchingEnabled });
      const seen = [];
      const first = await subscribe({ type: "Failover", consumerName: "a" });
      void slowly(first, sleep, seen);
      await send(range(60).map(String));
      void slowly(await subscribe({ type: "Failover", consumerName: "b" }), sleep, seen);
      await t.time.advance(1500);
      await Promise.all([first.close({ drain: true }), t.time.advance(300)]);
      await send(["60"]);
      await t.time.advance(10_000);
      expect(seen.sort((a, b) => a - b)).toEqual(range(61));
    });
  },
);

it.each([
  ["on Pulsar 4.0", { pulsarVersion: "4.0" }, {}],
  ["without batch indexes", {}, { batchIndexAckEnabled: false }],
])("a drain finishes a started batch behind a failed message %s", async (_, cluster, options) => {
  const { t, send, subscribe, sleep, stats } = await start({ batchingEnabled: true, cluster });
  const consumer = await subscribe({ ...options, negativeAckRedeliveryDelayMs: 100 });
  const handled = [];
  const handler = async (message, { attempt }) => {
    if (message.text() === "first") await (attempt === 1 ? fail() : sleep(2000));
    handled.push(message.text());
  };
  void consumer.run(handler, { orderedByKey: true, concurrency: 2 });
  await send([{ key: "k", data: "first" }]);
  await send(["k", "other"].map((key) => ({ key, data: key })));
  await t.time.advance(1000);
  await Promise.all([consumer.close({ drain: true }), t.time.advance(5000)]);
  expect([handled, (await stats()).msgBacklog]).toEqual([["other", "first", "k"], 0]);
});

it("slow failures of a listener do not starve the other messages of an Exclusive subscription", async () => {
  const { t, send, subscribe, sleep, stats } = await start();
  await send(["bad", "bad", "good", "good"]);
  const messageListener = (m, consumer) => (m.text() === "bad" ? sleep(600).then(fail) : consumer.acknowledge(m));
  const consumer = await subscribe({ negativeAckRedeliveryDelayMs: 200, messageListener });
  await t.time.advance(5000);
  await Promise.all([consumer.close(), t.time.advance(1000)]);
  expect((await stats()).msgBacklog).toBe(2);
});

it("another consumer's abort does not put a batch into the receiver queue twice", async () => {
  const { t, client, send, subscribe } = await start({ batchingEnabled: true });
  await send(range(4).map(String));
  const earlier = await subscribe({ type: "Shared" });
  const transaction = await client.newTransaction();
  await earlier.acknowledge(await earlier.receive(), { transaction });
  const later = await subscribe({ type: "Shared" });
  await earlier.close();
  await t.time.advance(100);
  await transaction.abort();
  await t.time.advance(100);
  expect(later.queuedMessages).toBe(4);
});

it("no chunk stays in the backlog if a transaction finds the first one skipped", async () => {
  const { t, client, subscribe, stats } = await start();
  const chunking = { batchingEnabled: false, chunkingEnabled: true, chunkMaxMessageSize: 100 };
  await (await client.createProducer({ topic: "jobs", ...chunking })).send("x".repeat(300));
  const consumer = await subscribe({ type: "Shared" });
  const message = await consumer.receive();
  await t.admin.subscriptions.skip("jobs", "s", 1);
  const transaction = await client.newTransaction();
  await expect(consumer.acknowledge(message, { transaction })).rejects.toThrow("already acked");
  await t.time.advance(1000);
  expect((await stats()).msgBacklog).toBe(0);
});

it("ack timeouts in a stream do not starve the other messages of an Exclusive subscription", async () => {
  const { t, send, subscribe, sleep, stats } = await start();
  await send(["slow", "good"]);
  const consumer = await subscribe({ ackTimeoutMs: 1000 });
  messages$(consumer)
    .pipe(acknowledging(async (message) => (message.text() === "slow" ? sleep(1050).then(fail) : undefined)))
    .subscribe();
  await t.time.advance(5000);
  await Promise.all([consumer.close(), t.time.advance(2000)]);
  expect((await stats()).msgBacklog).toBe(1);
});

it("an abort does not bring back a copy that was lost before the transaction", async () => {
  const { t, client, send, subscribe } = await start();
  await send(["job"]);
  const consumer = await subscribe();
  const message = await consumer.receive();
  consumer.pause();
  await t.admin.topics.unload("jobs");
  await t.time.advance(1000);
  const transaction = await client.newTransaction();
  await expect(consumer.acknowledge(message, { transaction })).rejects.toMatchObject({ code: "TransactionConflict" });
  await transaction.abort();
  await t.time.advance(1000);
  expect(consumer.queuedMessages).toBe(0);
  consumer.resume();
  expect((await consumer.receive()).text()).toBe("job");
});

it("a loop does not get a message again that it acknowledges during a rewind", async () => {
  const { t, send, subscribe } = await start();
  await send(["done", "open"]);
  const consumer = await subscribe();
  const message = await consumer.receive();
  consumer.redeliverUnacknowledgedMessages();
  await consumer.acknowledge(message);
  await t.time.advance(1000);
  expect((await consumer.receive()).text()).toBe("open");
});

describe.each(["Exclusive", "Shared"])("a stream's function that returns after its ack timeout: %s", (type) => {
  async function abort(consumer, message, client) {
    const transaction = await client.newTransaction();
    await consumer.acknowledge(message, { transaction });
    await transaction.abort();
  }

  it.each([
    ["acknowledges its message", ignore, 1],
    ["gets a rejected message again", (consumer, message) => consumer.negativeAcknowledge(message), 2],
    ["gets a message again that it has rejected by id", (consumer, m) => consumer.negativeAcknowledge(m.messageId), 2],
    ["gets the message of an aborted transaction again", abort, 2],
  ])("%s", async (_, act, expected) => {
    const { t, client, send, subscribe, sleep, stats } = await start();
    await send(["job"]);
    const consumer = await subscribe({ type, ackTimeoutMs: 1000, negativeAckRedeliveryDelayMs: 500 });
    let calls = 0;
    const work = async (message) => {
      if (++calls > 1) return;
      await sleep(1500);
      await act(consumer, message, client);
    };
    messages$(consumer).pipe(acknowledging(work)).subscribe();
    await t.time.advance(10_000);
    expect([calls, (await stats()).msgBacklog]).toEqual([expected, 0]);
  });
});

describe("a client that drains", () => {
  it("opens no more consumers, but lets its handlers use a table view", async () => {
    const { t, client, send, subscribe, sleep } = await start();
    const view = await client.createTableView({ topic: "prices" });
    const refreshed = [];
    void (await subscribe({ type: "Shared" })).run(async (message) => {
      await sleep(1000);
      await view.refresh();
      refreshed.push(message.text());
    });
    await send(["x"]);
    await t.time.advance(100);
    const underWay = subscribe({ type: "Shared" }).catch(({ code }) => code);
    const closing = client.close({ drain: true });
    const late = subscribe({ type: "Shared" }).catch(({ code }) => code);
    await t.time.advance(2000);
    expect([await underWay, await late, await closing]).toEqual(["AlreadyClosed", "AlreadyClosed", { drained: true }]);
    expect(refreshed).toEqual(["x"]);
  });

  it.each([1000, 3])(
    "finishes a stream's batch that the broker would repeat, with %d in flight",
    async (maxInFlight) => {
      const { t, client, send, subscribe, sleep, stats } = await start({ batchingEnabled: true });
      const consumer = await subscribe({ type: "Shared", batchIndexAckEnabled: false });
      messages$(consumer, { maxInFlight })
        .pipe(acknowledging(() => sleep(100)))
        .subscribe();
      await send(range(10).map(String));
      await t.time.advance(250);
      const closing = client.close({ drain: true });
      await t.time.advance(3000);
      expect([await closing, (await stats()).msgBacklog]).toEqual([{ drained: true }, 0]);
    },
  );
});

it.each([false, true])("counts properties toward the memory limit, batches: %s", async (batchingEnabled) => {
  const { t, send, subscribe } = await start({ batchingEnabled, memoryLimitBytes: 256 * KIB });
  await send(range(200).map(() => ({ data: "x", properties: { text: "p".repeat(16 * KIB) } })));
  const consumer = await subscribe();
  await t.time.advance(1000);
  expect(consumer.queuedMessages).toBeGreaterThan(0);
  expect(consumer.queuedMessages).toBeLessThan(64);
});

it("acknowledges the running messages of all consumers of a merged stream after unsubscribing", async () => {
  const { t, client, send, sleep, stats } = await start();
  await t.admin.subscriptions.create("jobs", "other", "earliest");
  const sources = ["s", "other"].map((subscription) => messages$(client, { topic: "jobs", subscription }));
  const stream = merge(...sources)
    .pipe(acknowledging(() => sleep(1000), { concurrency: 2 }))
    .subscribe();
  await send(["x"]);
  await t.time.advance(100);
  stream.unsubscribe();
  await t.time.advance(2000);
  const { other } = (await t.admin.topics.stats("jobs")).subscriptions;
  expect([(await stats()).msgBacklog, other.msgBacklog]).toEqual([0, 0]);
});

it("does not acknowledge a replayed message for an attempt that timed out before the seek", async () => {
  const { t, send, subscribe, sleep, stats } = await start();
  const consumer = await subscribe({ type: "Shared", ackTimeoutMs: 1000 });
  let attempts = 0;
  messages$(consumer)
    .pipe(acknowledging(() => (++attempts === 1 ? sleep(5000) : new Promise(ignore))))
    .subscribe();
  await send(["x"]);
  await t.time.advance(2000);
  await Promise.all([consumer.seek(MessageId.earliest), t.time.advance(1000)]);
  await t.time.advance(3000);
  expect([attempts, (await stats()).msgBacklog]).toEqual([2, 1]);
});

it.each(["message", "id"])(
  "repeats a key's running message after a lost acknowledgement if a listener acknowledges its %s",
  async (by) => {
    const { t, send, subscribe, sleep } = await start();
    const applied = [];
    await subscribe({
      type: "Key_Shared",
      messageListenerConcurrency: 2,
      acknowledgmentGroupTimeMs: 0,
      async messageListener(message, consumer) {
        applied.push(message.text());
        if (applied.length === 2) await sleep(3000);
        await consumer.acknowledge(by === "id" ? message.messageId : message);
      },
    });
    t.cluster.faults.commands.drop("ACK", { count: 1 });
    await send(["v1", "v2"].map((data) => ({ key: "k", data })));
    await t.time.advance(100);
    await Promise.all([t.admin.topics.unload("jobs"), t.time.advance(20_000)]);
    expect(applied).toEqual(["v1", "v2", "v1", "v2"]);
  },
);
