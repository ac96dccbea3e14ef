import { defineSubscription, defineTopic, MessageId } from "@pulsewire/client";
import { acknowledging, messages$ } from "@pulsewire/client/rxjs";
import { describe, expect, it } from "vitest";
import { startLogged } from "../client-api/logged-client.ts";

const DELAY_MS = 120_000;
const topic = defineTopic("jobs");

/** Stores four messages of one key: `soon` is due after the delay, `late` after twice that, and the others at once. */
async function start(options = {}, clientOptions = {}, partitions = 0) {
  const logged = await startLogged({ settings: { activeConsumerFailoverDelayTimeMillis: 0 } }, clientOptions);
  const { t, client } = logged;
  await t.admin.topics.create("jobs-s-DLQ");
  if (partitions > 0) await t.admin.topics.createPartitioned("jobs", partitions);
  const subscribe = (more) => client.subscribe(defineSubscription({ topic, subscription: "s", ...options, ...more }));
  const consumer = await subscribe();
  await client.send(topic, "late", { key: "k", deliverAfterMs: 2 * DELAY_MS });
  await client.send(topic, "soon", { key: "k", deliverAt: t.clientOptions.runtime.clock.now() + DELAY_MS });
  await client.send(topic, "past", { key: "k", deliverAt: 1000 });
  await client.send(topic, "now", { key: "k" });
  const got = [];
  const handle = (message, { attempt = 1 } = {}) => void got.push(message.text() + (attempt > 1 ? attempt : ""));
  const after = async (ms) => {
    await t.time.advance(ms);
    return got.splice(0).join(" ");
  };
  const codes = async () => (await t.pitfalls()).map(({ code }) => code);
  const done = async (promise) => (await Promise.all([promise, t.time.advance(1000)]))[0];
  return { ...logged, done, subscribe, consumer, handle, after, codes };
}

async function loop({ consumer, handle }, acknowledge = "acknowledge") {
  for await (const message of consumer) {
    handle(message);
    await consumer[acknowledge](message);
  }
}

async function batches({ consumer, handle }) {
  for (;;) {
    const all = await consumer.batchReceive({ maxNumMessages: 4, timeoutMs: 400 }).catch(() => undefined);
    if (all === undefined) return;
    for (const message of all) handle(message);
    if (all.length > 0) await consumer.acknowledgeCumulative(all.at(-1));
  }
}

async function listen({ consumer, subscribe, handle }) {
  await consumer.close();
  await subscribe({ messageListener: (message, own) => handle(message) ?? own.acknowledge(message) });
}

const stream = ({ consumer, handle }) =>
  messages$(consumer)
    .pipe(acknowledging((message) => handle(message)))
    .subscribe();

describe("without a type", () => {
  it.each([
    ["run", {}, 0, (s) => s.consumer.run(s.handle)],
    ["a concurrent run", {}, 3, (s) => s.consumer.run(s.handle, { concurrency: 4 })],
    ["a run without order", { ackTimeoutMs: 1000 }, 0, (s) => s.consumer.run(s.handle, { orderedByKey: false })],
    ["a run without a queue", { receiverQueueSize: 0 }, 0, (s) => s.consumer.run(s.handle)],
    ["a run with a retry topic", { retryEnable: true }, 0, (s) => s.consumer.run(s.handle)],
    ["runBatches", {}, 0, (s) => s.consumer.runBatches((all) => all.map((message) => s.handle(message)))],
    ["a loop", { ackTimeoutMs: 1000 }, 3, loop],
    ["a loop without a queue", { receiverQueueSize: 0 }, 0, loop],
    ["a cumulative loop", {}, 0, (s) => loop(s, "acknowledgeCumulative")],
    ["batchReceive", {}, 0, batches],
    ["a listener", {}, 0, listen],
    ["acknowledging", {}, 0, stream],
  ])("%s starts each message when it is due, and holds no key", async (_, options, partitions, run) => {
    await using s = await start(options, {}, partitions);
    void run(s);
    expect([await s.after(DELAY_MS - 1000), await s.codes()]).toEqual(["past now", []]);
    expect([await s.after(2000), await s.after(DELAY_MS - 2000), await s.after(2000)]).toEqual(["soon", "", "late"]);
    expect([s.client.health().ready, s.lines, await s.codes()]).toEqual([true, [], []]);
  });

  it.each([
    ["run", (s) => s.consumer.run((message) => s.handle(message) ?? s.consumer.acknowledgeCumulative(message))],
    ["a loop", (s) => loop(s, "acknowledgeCumulative")],
  ])("%s keeps the delay over a lost connection, a drain and a cumulative acknowledgement", async (_, consume) => {
    await using s = await start();
    void consume(s);
    expect(await s.after(10_000)).toBe("past now");
    await s.t.admin.topics.unload("jobs");
    expect(await s.after(10_000)).toBe("");
    expect(await s.consumer.close({ drain: true })).toEqual({ drained: true });
    void (await s.subscribe()).run(s.handle);
    expect([await s.after(10_000), await s.after(2 * DELAY_MS)]).toEqual(["", "soon late"]);
  });

  it("starts no message that an operator has skipped meanwhile, and rarely asks the broker", async () => {
    await using s = await start();
    void s.consumer.run(s.handle);
    await s.after(10_000);
    const asked = s.t.cluster.faults.commands.delay("GET_LAST_MESSAGE_ID", 0);
    await s.t.admin.subscriptions.skip("jobs", "s", 1);
    expect(await s.after(3 * DELAY_MS)).toBe("soon");
    expect(asked.hits).toBeLessThan(10);
  });

  it("keeps the waiting messages for receive once the run has ended", async () => {
    await using s = await start();
    const stop = new AbortController();
    const running = s.consumer.run(s.handle, { signal: stop.signal });
    await s.after(1000);
    stop.abort();
    await running;
    void loop(s);
    expect([await s.after(DELAY_MS - 2000), await s.after(2000), await s.after(DELAY_MS)]).toEqual([
      "",
      "soon",
      "late",
    ]);
  });

  it.each([
    ["waits", () => undefined],
    ["is due in the queue", (s) => s.after(3 * DELAY_MS)],
    [
      "has been received since",
      (s) => s.after(3 * DELAY_MS).then(() => s.consumer.batchReceive({ maxNumMessages: 2 })),
    ],
    ["is back with the broker", (s) => s.consumer.pause() ?? s.t.admin.topics.unload("jobs").then(() => s.after(5000))],
    ["has yet to return after a seek", (s) => s.consumer.pause() ?? s.done(s.consumer.seek(MessageId.earliest))],
  ])("a cumulative acknowledgement leaves out an overtaken message that %s", async (_, meanwhile) => {
    await using s = await start();
    const [, now] = await s.consumer.batchReceive({ maxNumMessages: 2 });
    await meanwhile(s);
    await s.consumer.acknowledgeCumulative(now);
    await s.consumer.close();
    void (await s.subscribe({ type: "Exclusive" })).run(s.handle);
    expect(await s.after(1000)).toMatch(/^late soon( past)?$/);
  });

  it.each([0, 3 * DELAY_MS])("a stored id covers all but the delayed messages after %i ms", async (ms) => {
    await using s = await start();
    const last = await s.client.send(topic, "last");
    await s.after(ms);
    await s.consumer.acknowledgeCumulative(last);
    await s.consumer.close();
    void (await s.subscribe({ type: "Exclusive" })).run(s.handle);
    expect(await s.after(1000)).toBe("late soon past");
  });

  it.each([0, 1, 2])("message %i of a batch leaves out the delayed messages that it has overtaken", async (index) => {
    await using s = await start();
    await s.consumer.batchReceive({ maxNumMessages: 2 });
    const producer = await s.client.createProducer({ topic });
    await s.done(Promise.all(["x", "y", "z"].map((text) => producer.send(text))));
    const batch = await s.consumer.batchReceive({ maxNumMessages: 3 });
    expect(batch[index].messageId.batchIndex).toBe(index);
    await s.after(3 * DELAY_MS);
    await s.consumer.acknowledgeCumulative(batch[index]);
    await s.consumer.close();
    void (await s.subscribe({ type: "Exclusive" })).run(s.handle);
    expect(await s.after(1000)).toBe(["late", "soon", ...["x", "y", "z"].slice(index + 1)].join(" "));
  });

  it("a cumulative acknowledgement covers what a seek has brought back in order", async () => {
    await using s = await start();
    await s.after(DELAY_MS + 1000);
    await s.client.send(topic, "last");
    await s.consumer.batchReceive({ maxNumMessages: 4 });
    await s.done(s.consumer.seek(MessageId.earliest));
    await s.after(3 * DELAY_MS);
    const all = await s.consumer.batchReceive({ maxNumMessages: 5 });
    await s.consumer.acknowledgeCumulative(all.at(-1));
    await s.consumer.close();
    void (await s.subscribe({ type: "Exclusive" })).run(s.handle);
    expect([all.map((one) => one.text()).join(" "), await s.after(1000)]).toEqual(["late soon past now last", ""]);
  });

  it("a later cumulative acknowledgement covers the delayed messages that were received before it", async () => {
    await using s = await start();
    await s.consumer.batchReceive({ maxNumMessages: 2 });
    await s.after(3 * DELAY_MS);
    await s.client.send(topic, "last");
    const all = await s.consumer.batchReceive({ maxNumMessages: 3 });
    await s.consumer.acknowledgeCumulative(all.at(-1));
    expect(all.map((message) => message.text())).toEqual(["late", "soon", "last"]);
    expect(await s.consumer.close({ drain: true })).toEqual({ drained: true });
    expect((await s.t.admin.topics.stats("jobs")).subscriptions.s.msgBacklog).toBe(0);
  });

  it.each([
    ["a seek", {}, (s) => s.done(s.consumer.seek(MessageId.earliest)), "past now"],
    ["a request for all messages", {}, (s) => s.consumer.redeliverUnacknowledgedMessages(), ""],
    ["an unload", { subscriptionMode: "NonDurable" }, (s) => s.t.admin.topics.unload("jobs"), ""],
    ["a request for all", { subscriptionMode: "NonDurable" }, (s) => s.consumer.redeliverUnacknowledgedMessages(), ""],
  ])("gives each delayed message once after %s with %j", async (_, options, disturb, repeated) => {
    await using s = await start(options);
    void loop(s);
    expect(await s.after(5000)).toBe("past now");
    await disturb(s);
    expect([await s.after(5000), await s.after(DELAY_MS), await s.after(DELAY_MS)]).toEqual([repeated, "soon", "late"]);
  });

  it("a non-durable subscription repeats nothing if it reconnects after a delayed message", async () => {
    await using s = await start({ subscriptionMode: "NonDurable" });
    await s.t.admin.subscriptions.create("jobs", "keeper", "earliest");
    void loop(s);
    const got = [await s.after(DELAY_MS + 1000)];
    for (const ms of [DELAY_MS, 5000]) {
      await s.t.admin.topics.unload("jobs");
      got.push(await s.after(ms));
    }
    expect(got).toEqual(["past now soon", "late", ""]);
  });

  it("has no message available while only delayed ones are left", async () => {
    await using s = await start();
    await s.consumer.batchReceive({ maxNumMessages: 2 });
    expect(await s.consumer.hasMessageAvailable()).toBe(false);
    await s.after(DELAY_MS + 1000);
    expect(await s.consumer.hasMessageAvailable()).toBe(true);
  });

  it.each([
    ["run", (s) => s.consumer.run(s.handle)],
    ["a loop", loop],
    ["acknowledging", stream],
  ])("%s is not ready while delayed messages fill its memory, and names the types", async (_, consume) => {
    await using s = await start({}, { memoryLimitBytes: 200_000 });
    await s.consumer.close();
    for (let i = 0; i < 60; i++) await s.t.client.send(topic, "x".padEnd(10_000), { deliverAfterMs: 60_000 });
    await s.t.client.send(topic, "behind");
    void consume({ ...s, consumer: await s.subscribe({ receiverQueueSize: 20 }) });
    expect(await s.after(10_000)).toBe("past now");
    const reason = expect.stringMatching(/"Shared" or "Key_Shared".*type: "Exclusive" to get them at once/);
    expect(s.client.health()).toMatchObject({ ready: false, stalls: [{ kind: "full", reason }] });
    expect(await s.after(60_000)).toContain("behind");
    expect(s.client.health().ready).toBe(true);
  });
});

it.each([
  ["run on Exclusive", { type: "Exclusive" }, (s) => s.consumer.run(s.handle)],
  ["run on Failover", { type: "Failover" }, (s) => s.consumer.run(s.handle)],
  ["acknowledging on Exclusive", { type: "Exclusive" }, stream],
  ["a loop on Exclusive", { type: "Exclusive" }, loop],
  ["batchReceive on Exclusive", { type: "Exclusive" }, batches],
])("%s gets delayed messages at once, which is a pitfall", async (_, options, consume) => {
  await using s = await start(options);
  void consume(s);
  expect([await s.after(1000), await s.codes()]).toEqual([
    "late soon past now",
    expect.arrayContaining(["delay-ignored"]),
  ]);
});

it("a reader gets delayed messages at once, also through its listener", async () => {
  await using s = await start();
  const options = { topic, startMessageId: MessageId.earliest };
  expect((await (await s.client.createReader(options)).readNext()).text()).toBe("late");
  await s.client.createReader({ ...options, readerListener: (message) => s.handle(message) });
  expect(await s.after(1000)).toBe("late soon past now");
});

describe("delayed messages of a key", () => {
  const range = (length) => Array.from({ length }, (_, i) => i);

  it.each([
    ["run", (consumer, got) => consumer.run((message) => void got.push(+message.text()), { concurrency: 3 })],
    ["runBatches", (consumer, got) => consumer.runBatches((all) => void got.push(...all.map((one) => +one.text())))],
  ])("start in %s by their times, and with equal times in the order of the topic", async (_, run) => {
    await using s = await startLogged();
    const { clock } = s.t.clientOptions.runtime;
    const got = [];
    void run(await s.client.subscribe({ topic, subscription: "s" }), got);
    const startMs = clock.now();
    for (const i of range(60)) {
      await s.client.send(topic, `${i}`, { key: "k", deliverAt: startMs + DELAY_MS * (3 - (i % 3)) });
    }
    await s.t.time.advance(4 * DELAY_MS);
    expect(got).toEqual(range(60).sort((a, b) => (b % 3) - (a % 3)));
  });
});
