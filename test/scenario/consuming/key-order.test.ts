import { FinalError, MessageId } from "@pulsewire/client";
import { acknowledging, messages$ } from "@pulsewire/client/rxjs";
import { merge } from "rxjs";
import { describe, expect, it } from "vitest";
import { startLogged } from "../client-api/logged-client.ts";
import { inTurns } from "../combinations.ts";

const JOBS = { topic: "jobs", subscription: "s", initialPosition: "Earliest", negativeAckRedeliveryDelayMs: 1000 };

/** Sends texts such as `a1`, whose letter is their key. A text that starts with a dash has none. */
async function start(texts, clientOptions = {}) {
  const logged = await startLogged({ settings: { activeConsumerFailoverDelayTimeMillis: 0 } }, clientOptions);
  const { t, client } = logged;
  // On a busy machine, real time would end the slow handlers early.
  t.time.pause(true);
  const send = async (all, topic = "jobs") => {
    for (const text of all.split(" ")) await client.send(topic, text, text[0] === "-" ? {} : { key: text[0] });
  };
  await t.admin.topics.create("jobs");
  await t.admin.subscriptions.create("jobs", "s", "earliest");
  await send(texts);
  const done = [];
  const failed = new Set();
  const sleep = (ms) => new Promise((resolve) => t.clientOptions.runtime.clock.setTimer(ms, resolve));
  /** Takes long for `a1`, and fails once for `b1` and `-1`. */
  const work = async (message) => {
    const text = message.text();
    await sleep(text === "a1" ? 300 : 10);
    if (["b1", "-1"].includes(text) && failed.size < failed.add(text).size) throw new Error("on purpose");
    done.push(text);
  };
  const ofKey = (key) => done.filter((text) => text[0] === key).join(" ");
  const backlog = async () => (await t.admin.topics.stats("jobs")).subscriptions.s.msgBacklog;
  return { ...logged, send, done, sleep, work, ofKey, backlog };
}

const WAYS = {
  run: async (s, options, concurrency) => void (await s.client.subscribe(options)).run(s.work, { concurrency }),
  runBatches: async (s, options, concurrency) =>
    void (await s.client.subscribe(options)).runBatches(([message]) => s.work(message), {
      concurrency,
      maxMessages: 1,
    }),
  acknowledging: (s, options, concurrency) =>
    messages$(s.client, options).pipe(acknowledging(s.work, { concurrency })).subscribe(),
  listener: (s, options, messageListenerConcurrency) =>
    s.client.subscribe({
      ...options,
      messageListenerConcurrency,
      messageListener: (message, consumer) => s.work(message).then(() => consumer.acknowledge(message)),
    }),
};

describe.each(Object.keys(WAYS))("%s", (way) => {
  const types = inTurns(Object.keys(WAYS).indexOf(way), 2, [
    [undefined, 1],
    ["Failover", 4],
    ["Key_Shared", 4],
  ]);

  it.each(types)(
    "finishes each key in order on %s with concurrency %i, while other messages go on",
    async (type, concurrency) => {
      await using s = await start("a1 b1 -1 a2 b2 -2 c1 b3");
      await WAYS[way](s, { ...JOBS, type }, concurrency);
      await s.t.time.advance(900);
      expect(s.done.toSorted()).toEqual(["-2", "a1", "a2", "c1"]);
      await s.t.time.advance(2000);
      expect([s.ofKey("a"), s.ofKey("b"), s.done.length, await s.backlog()]).toEqual(["a1 a2", "b1 b2 b3", 8, 0]);
    },
  );

  it("keeps no order on Shared", async () => {
    await using s = await start("a1 b1 a2 b2");
    await WAYS[way](s, { ...JOBS, type: "Shared" }, 4);
    await s.t.time.advance(3000);
    expect([s.ofKey("a"), s.ofKey("b")]).toEqual(["a2 a1", "b2 b1"]);
  });

  it.each(["Exclusive", "Key_Shared"])(
    "keeps the order on %s with retryEnable, unless it uses the topic",
    async (type) => {
      await using s = await start("b1 b2 b3");
      await WAYS[way](s, { ...JOBS, type, retryEnable: true }, 1);
      await s.t.time.advance(4000);
      expect(s.ofKey("b")).toBe(type === "Exclusive" && way.startsWith("run") ? "b2 b3 b1" : "b1 b2 b3");
    },
  );
});

it("keeps the order in an operator that also serves a Shared consumer", async () => {
  await using s = await start("-2");
  const ordered = messages$(s.client, { ...JOBS, topic: "prices" });
  merge(messages$(s.client, { ...JOBS, type: "Shared" }), ordered)
    .pipe(acknowledging(s.work, { concurrency: 4 }))
    .subscribe();
  await s.t.time.advance(100);
  await s.send("a1 a2", "prices");
  await s.t.time.advance(1000);
  expect(s.done).toEqual(["-2", "a1", "a2"]);
});

it("does not repeat a reader's failed message, and goes on with its key", async () => {
  await using s = await start("a1 b1 a2 b2");
  const reader = await s.client.createReader({ topic: "jobs", startMessageId: MessageId.earliest });
  messages$(reader)
    .pipe(acknowledging(s.work, { concurrency: 4 }))
    .subscribe();
  await s.t.time.advance(70_000);
  expect(s.done).toEqual(["b2", "a1", "a2"]);
});

describe("a message that always fails", () => {
  async function run(options, error) {
    const s = await start("d1 d2 c1 d3");
    const attempts = [];
    const consumer = await s.client.subscribe({ ...JOBS, ...options });
    void consumer.run((message) =>
      message.text() === "d1" ? attempts.push(1) && Promise.reject(error) : s.work(message),
    );
    await s.t.time.advance(10_000);
    return { ...s, attempts: attempts.length };
  }

  it("holds its key, and the log names the key and the remedy", async () => {
    await using s = await run({}, new FinalError("on purpose"));
    expect(s.done).toEqual(["c1"]);
    expect(s.lines.filter((line) => line.includes("holds back"))).toEqual([
      expect.stringMatching(/holds back 2 more of its key "?d"?; .*set deadLetterPolicy/),
    ]);
  });

  it.each([
    [undefined, new Error("on purpose"), 4],
    ["Failover", new Error("on purpose"), 4],
    [undefined, new FinalError("on purpose"), 1],
  ])("frees its key as a dead letter on %s after %s", async (type, error, attempts) => {
    await using s = await run({ type, deadLetterPolicy: { maxRedeliverCount: 3, keepLetters: true } }, error);
    const letters = (await s.t.messages("jobs-s-DLQ")).map((letter) => letter.text());
    expect([s.attempts, letters, s.ofKey("d"), await s.backlog()]).toEqual([attempts, ["d1"], "d2 d3", 0]);
    expect(s.lines.join()).not.toContain("holds back");
  });
});

it.each(["Exclusive", "Failover", "Shared"])("counts a request for all messages as an attempt on %s", async (type) => {
  await using s = await start("a1 b1");
  const consumer = await s.client.subscribe({ ...JOBS, type, deadLetterPolicy: { maxRedeliverCount: 1 } });
  const rounds = [];
  for (let round = 0; round < 3; round++) {
    await s.t.time.advance(500);
    const count = consumer.queuedMessages;
    for (let i = 0; i < count; i++) await consumer.receive();
    rounds.push(count);
    consumer.redeliverUnacknowledgedMessages();
  }
  expect([rounds, (await s.t.messages("jobs-s-DLQ")).length, await s.backlog()]).toEqual([[2, 2, 0], 2, 0]);
});

describe("a cumulative acknowledgement", () => {
  const listen = (s, options) =>
    s.client.subscribe({
      ...JOBS,
      ...options,
      messageListener: (message, consumer) => s.work(message).then(() => consumer.acknowledgeCumulative(message)),
    });

  it("of a listener without a concurrency covers a failed message, as nothing waits", async () => {
    await using s = await start("b1 b2 b3 c1");
    await listen(s, {});
    await s.t.time.advance(500);
    expect([s.done, await s.backlog()]).toEqual([["b2", "b3", "c1"], 0]);
  });

  it.each([1, 4])("covers no held message with concurrency %i, also across a drain", async (concurrency) => {
    await using s = await start("b1 b2 b3 c1 a1");
    const options = { messageListenerConcurrency: concurrency };
    const first = await listen(s, options);
    await s.t.time.advance(100);
    await Promise.all([first.close({ drain: true }), s.t.time.advance(500)]);
    expect([s.done, await s.backlog()]).toEqual([["c1", "a1"], 3]);
    await listen(s, options);
    await s.t.time.advance(500);
    expect([s.ofKey("b"), await s.backlog()]).toEqual(["b1 b2 b3", 0]);
  });

  it("covers no message whose dead letter is not stored yet", async () => {
    await using s = await start("d1 a1");
    const held = s.t.cluster.faults.commands.hold("SEND");
    await s.client.subscribe({
      ...JOBS,
      deadLetterPolicy: { maxRedeliverCount: 1 },
      messageListenerConcurrency: 4,
      messageListener: (message, consumer) =>
        message.key === "d"
          ? Promise.reject(new FinalError("on purpose"))
          : s.work(message).then(() => consumer.acknowledgeCumulative(message)),
    });
    await s.t.time.advance(1000);
    expect([s.done, await s.backlog()]).toEqual([["a1"], 1]);
    held.release();
    await s.t.time.advance(1000);
    const letters = (await s.t.messages("jobs-s-DLQ")).map((letter) => letter.text());
    expect([letters, await s.backlog()]).toEqual([["d1"], 0]);
  });

  it("skips the backlog up to an id while nothing is held", async () => {
    await using s = await start("c1 c2");
    const last = await s.client.send("jobs", "c3", { key: "c" });
    const consumer = await s.client.subscribe(JOBS);
    const stop = new AbortController();
    await consumer.run(() => consumer.acknowledgeCumulative(last).then(() => stop.abort()), { signal: stop.signal });
    await s.t.time.advance(500);
    expect(await s.backlog()).toBe(0);
  });

  it.each(["run", "runBatches"])("in a transaction covers no message of another call of %s", async (call) => {
    await using s = await start("a1 -2 c1 d1");
    const consumer = await s.client.subscribe(JOBS);
    const handle = async (given) => {
      const messages = [given].flat();
      if (messages[0].text() === "a1") return s.sleep(300).then(() => Promise.reject(new Error("on purpose")));
      const transaction = await s.client.newTransaction();
      await consumer.acknowledgeCumulative(messages.at(-1), { transaction });
      await transaction.commit();
    };
    void consumer[call](handle, { concurrency: 2, ...(call === "runBatches" && { maxMessages: 2 }) });
    await s.t.time.advance(250);
    expect(await s.backlog()).toBe(call === "run" ? 1 : 2);
  });

  it("in a transaction covers the messages of its own batch, so that an abort brings them back", async () => {
    await using s = await start("c1 d1 e1");
    const consumer = await s.client.subscribe(JOBS);
    const handle = async (messages) => {
      const transaction = await s.client.newTransaction();
      await consumer.acknowledgeCumulative(messages.at(-1), { transaction });
      await transaction.abort();
    };
    void consumer.runBatches(handle, { concurrency: 2, maxMessages: 3 });
    await s.t.time.advance(500);
    expect(await s.backlog()).toBe(3);
  });

  it("covers no message of another key that is still running", async () => {
    await using s = await start("a1 a2 c1");
    await listen(s, { messageListenerConcurrency: 4 });
    await s.t.time.advance(250);
    expect([s.done, await s.backlog()]).toEqual([["c1"], 2]);
  });
});
