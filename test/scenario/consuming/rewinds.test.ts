import { MessageId } from "@pulsewire/client";
import { acknowledging, messages$ } from "@pulsewire/client/rxjs";
import { describe, expect, it } from "vitest";
import { startLogged } from "../client-api/logged-client.ts";
import { inTurns } from "../combinations.ts";

const WAYS = {
  run: (consumer, work) => void consumer.run(work),
  "a concurrent run": (consumer, work) => void consumer.run(work, { concurrency: 4 }),
  runBatches: (consumer, work) =>
    void consumer.runBatches(async (messages) => {
      for (const message of messages) await work(message);
    }),
  acknowledging: (consumer, work) =>
    messages$(consumer)
      .pipe(acknowledging(work, { concurrency: 4 }))
      .subscribe(),
  "a run that acknowledges ids": (consumer, work) =>
    void consumer.run((message) => work(message).then(() => consumer.acknowledge(message.messageId))),
  "a run that acknowledges cumulatively": (consumer, work) =>
    void consumer.run((message) => work(message).then(() => consumer.acknowledgeCumulative(message))),
};

/** Starts a worker that has finished `a1 b1 a2 b2`, and has been busy with `a3` for a while. The letter of a text is its key. */
async function start(way, options = {}, slow = "a3", quietMs = 0) {
  const logged = await startLogged(
    { settings: { activeConsumerFailoverDelayTimeMillis: 0 } },
    { startingBackoffIntervalMs: 500 },
  );
  const { t, client } = logged;
  t.time.pause(true);
  // Only on a partitioned topic does the name decide which consumer is active.
  await (options.type === "Failover" ? t.admin.topics.createPartitioned("jobs", 1) : t.admin.topics.create("jobs"));
  await t.admin.subscriptions.create("jobs", "archive", "earliest");
  const subscribe = (more) =>
    client.subscribe({ topic: "jobs", subscription: "s", negativeAckRedeliveryDelayMs: 100, ...options, ...more });
  const consumer = await subscribe({ consumerName: "b" });
  const written = [];
  const call = Promise.withResolvers();
  let isSlow = true;
  WAYS[way](consumer, async (message) => {
    if (isSlow && slow.includes(message.text())) await call.promise;
    written.push(message.text());
  });
  const send = async (texts) => {
    await Promise.all(texts.split(" ").map((text) => client.send("jobs", text, { key: text[0] })));
    await t.time.advance(2000, { timeoutMs: 0 });
  };
  await send("a1 b1 a2 b2");
  await t.time.advance(quietMs, { timeoutMs: 0 });
  await send(slow);
  return {
    ...logged,
    consumer,
    subscribe,
    send,
    rewind: () => t.admin.subscriptions.resetCursor(consumer.topics[0], "s", "earliest"),
    /** Ends the slow call after a time, and returns what has been written for each key, and the backlog. */
    async finish(afterMs, error) {
      await t.time.advance(afterMs, { timeoutMs: 0 });
      isSlow = false;
      if (error === undefined) call.resolve();
      else call.reject(error);
      await t.time.advance(5000, { timeoutMs: 0 });
      const ofKey = (key) => written.filter((text) => text[0] === key).join(" ");
      return [ofKey("a"), ofKey("b"), (await t.admin.topics.stats(consumer.topics[0])).subscriptions.s.msgBacklog];
    },
  };
}

describe.each(Object.keys(WAYS))("%s", (way) => {
  const types = [undefined, "Failover", ...(way.includes("cumulatively") ? [] : ["Key_Shared"])];
  // The call ends before the consumer is back, or afterwards.
  const rows = inTurns(
    Object.keys(WAYS).indexOf(way),
    3,
    types.flatMap((type) => [0, 2000].map((afterMs) => [type, afterMs])),
  );

  it.each(rows)("ends a key with its newest message after a rewind on %s, %i ms before", async (type, afterMs) => {
    await using s = await start(way, { type });
    await s.rewind();
    expect(await s.finish(afterMs)).toEqual(["a1 a2 a3 a1 a2 a3", "b1 b2 b1 b2", 0]);
  });

  it.each(rows)("repeats no call after an unload on %s, %i ms before", async (type, afterMs) => {
    await using s = await start(way, { type });
    await s.t.admin.topics.unload("jobs");
    expect([await s.finish(afterMs), s.consumer.stats().acknowledged >= 5]).toEqual([["a1 a2 a3", "b1 b2", 0], true]);
  });
});

it.each([0, 2000])("repeats no batch with two messages of a key that ends %i ms after an unload", async (afterMs) => {
  await using s = await start("runBatches", { type: "Key_Shared" }, "a3 b3 a4");
  await s.t.admin.topics.unload("jobs");
  expect(await s.finish(afterMs)).toEqual(["a1 a2 a3 a4", "b1 b2 b3", 0]);
});

describe("a call that outlives a rewind", () => {
  it.each([0, 2000])("is repeated with all messages of its batch, %i ms later", async (afterMs) => {
    await using s = await start("runBatches", { type: "Key_Shared" }, "a3 b3 a4");
    await s.rewind();
    expect(await s.finish(afterMs)).toEqual(["a1 a2 a3 a4 a1 a2 a3 a4", "b1 b2 b3 b1 b2 b3", 0]);
  });

  it.each(["run", "a concurrent run"])("of %s waits for the earlier messages if it fails", async (way) => {
    await using s = await start(way);
    await s.rewind();
    expect(await s.finish(2000, new Error("on purpose"))).toEqual(["a1 a2 a1 a2 a3", "b1 b2 b1 b2", 0]);
  });

  it.each([0, 2000])("is repeated if an unload follows, %i ms later", async (afterMs) => {
    await using s = await start("run");
    await s.rewind();
    await s.t.time.advance(afterMs, { timeoutMs: 0 });
    await s.t.admin.topics.unload("jobs");
    expect(await s.finish(0)).toEqual(["a1 a2 a3 a1 a2 a3", "b1 b2 b1 b2", 0]);
  });

  it.each(["run", "a run that acknowledges ids"])("of %s is repeated after its own consumer's seek", async (way) => {
    await using s = await start(way);
    await Promise.all([s.consumer.seek(MessageId.earliest), s.t.time.advance(1000, { timeoutMs: 0 })]);
    expect(await s.finish(0)).toEqual(["a1 a2 a3 a1 a2 a3", "b1 b2 b1 b2", 0]);
  });
});

describe.each([
  ["run", "Key_Shared"],
  ["runBatches", "Failover"],
  ["a run that acknowledges cumulatively", undefined],
])("a call of %s whose acknowledgement waits for its group", (way, type) => {
  /** Leaves the acknowledgements of `a3 c1 b3 b4` unsent. */
  async function finished() {
    const s = await start(way, { type, acknowledgmentGroupTimeMs: 20_000 }, "a3", 22_000);
    await s.finish(0);
    await s.send("c1 b3 b4");
    return s;
  }

  it("is repeated after a rewind", async () => {
    await using s = await finished();
    await s.rewind();
    expect(await s.finish(40_000)).toEqual(["a1 a2 a3 a1 a2 a3", "b1 b2 b3 b4 b1 b2 b3 b4", 0]);
  });

  if (type === undefined) return;
  it("is not repeated after an unload", async () => {
    await using s = await finished();
    await s.t.admin.topics.unload("jobs");
    expect(await s.finish(40_000)).toEqual(["a1 a2 a3", "b1 b2 b3 b4", 0]);
  });
});

it("repeats no running call after an unload because an earlier acknowledgement of its key was unsent", async () => {
  await using s = await start("run", { acknowledgmentGroupTimeMs: 20_000 });
  await s.t.admin.topics.unload("jobs");
  await s.finish(2000);
  expect(await s.finish(40_000)).toEqual(["a1 a2 a3", "b1 b2", 0]);
});

it("acknowledges a call that outlives a takeover, so that its drain is complete", async () => {
  await using s = await start("run", { type: "Failover" });
  const [next] = await Promise.all([s.subscribe({ consumerName: "a" }), s.t.time.advance(100, { timeoutMs: 0 })]);
  await s.t.time.advance(1000, { timeoutMs: 0 });
  expect([s.consumer.isActive, next.isActive]).toEqual([false, true]);
  const closed = s.consumer.close({ drain: true });
  expect([await s.finish(0), await closed]).toEqual([["a1 a2 a3", "b1 b2", 0], { drained: true }]);
});

it.each([
  ["before the message has come again", true],
  ["after the message has come again", false],
])("a drain %s acknowledges a finished call that has met an unload", async (_, isPaused) => {
  await using s = await start("run", { type: "Key_Shared" });
  if (isPaused) s.consumer.pause({ handlers: false });
  await s.t.admin.topics.unload("jobs");
  await s.finish(0);
  const [result] = await Promise.all([s.consumer.close({ drain: true }), s.t.time.advance(1000, { timeoutMs: 0 })]);
  expect([result, (await s.finish(0))[2]]).toEqual([{ drained: true }, 0]);
});
