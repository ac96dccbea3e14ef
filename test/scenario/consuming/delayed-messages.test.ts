import { defineSubscription, defineTopic } from "@pulsewire/client";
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
  return { ...logged, subscribe, consumer, handle, after, codes };
}

describe("without a type", () => {
  it.each([
    ["run", {}, 0, (s) => s.consumer.run(s.handle)],
    ["a concurrent run", {}, 3, (s) => s.consumer.run(s.handle, { concurrency: 4 })],
    ["a run without order", { ackTimeoutMs: 1000 }, 0, (s) => s.consumer.run(s.handle, { orderedByKey: false })],
    ["a run without a queue", { receiverQueueSize: 0 }, 0, (s) => s.consumer.run(s.handle)],
    ["a run with a retry topic", { retryEnable: true }, 0, (s) => s.consumer.run(s.handle)],
    ["runBatches", {}, 0, (s) => s.consumer.runBatches((all) => all.map((message) => s.handle(message)))],
  ])("%s starts each message when it is due, and holds no key", async (_, options, partitions, run) => {
    await using s = await start(options, {}, partitions);
    void run(s);
    expect([await s.after(DELAY_MS - 1000), await s.codes()]).toEqual(["past now", []]);
    expect([await s.after(2000), await s.after(DELAY_MS - 2000), await s.after(2000)]).toEqual(["soon", "", "late"]);
    expect([s.client.health().ready, s.lines, await s.codes()]).toEqual([true, [], []]);
  });

  it("keeps the delay over a lost connection, a drain and a cumulative acknowledgement", async () => {
    await using s = await start();
    void s.consumer.run((message) => s.handle(message) ?? s.consumer.acknowledgeCumulative(message));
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

  it("gives the waiting messages to receive once the run has ended", async () => {
    await using s = await start();
    const stop = new AbortController();
    const running = s.consumer.run(s.handle, { signal: stop.signal });
    await s.after(1000);
    stop.abort();
    await running;
    expect([(await s.consumer.receive()).text(), (await s.consumer.receive()).text()]).toEqual(["late", "soon"]);
  });

  it("is not ready while delayed messages fill its memory, and names the types", async () => {
    await using s = await start({}, { memoryLimitBytes: 200_000 });
    await s.consumer.close();
    for (let i = 0; i < 60; i++) await s.t.client.send(topic, "x".padEnd(10_000), { deliverAfterMs: 60_000 });
    await s.t.client.send(topic, "behind");
    void (await s.subscribe({ receiverQueueSize: 20 })).run(s.handle);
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
  [
    "acknowledging",
    {},
    (s) =>
      messages$(s.consumer)
        .pipe(acknowledging((message) => s.handle(message)))
        .subscribe(),
  ],
  [
    "batchReceive",
    {},
    async (s) => {
      for (const message of await s.consumer.batchReceive({ maxNumMessages: 4 })) {
        s.handle(message);
        await s.consumer.acknowledge(message);
      }
    },
  ],
  [
    "a cumulative loop",
    {},
    async (s) => {
      const all = await s.consumer.batchReceive({ maxNumMessages: 4 });
      for (const message of all) s.handle(message);
      await s.consumer.acknowledgeCumulative(all.at(-1));
    },
  ],
])("%s gets delayed messages at once, which is a pitfall", async (_, options, consume) => {
  await using s = await start(options);
  void consume(s);
  expect([await s.after(1000), await s.codes()]).toEqual([
    "late soon past now",
    expect.arrayContaining(["delay-ignored"]),
  ]);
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
