import { expect, it } from "vitest";
import { range } from "../service-fixture.ts";
import { byKey, startJobs } from "./outage-fixture.ts";

const sendInRounds = async (send) => {
  for (const _ of range(30)) await send(20, 2);
};

it.each(["run", "listener", "RxJS"])("a hanging call of %s holds back only its key, and is named", async (way) => {
  const { t, client, send, start, stored, stalls } = await startJobs();
  const lock = Promise.withResolvers();
  await sendInRounds(send);
  await start(way, { receiverQueueSize: 20 }, (n) => n === 0 && lock.promise);
  await t.time.advance(12_000, { timeoutMs: 0 });
  expect(stored).toHaveLength(300);
  expect(client.health()).toMatchObject({ ready: true, stalls: [{ kind: "slowHandler", key: "k0" }] });
  lock.resolve();
  await t.time.advance(1000);
  expect([byKey(stored, 2), stalls()]).toEqual([byKey(range(600), 2), []]);
});

it("a key whose calls are all slow does not slow down the others", async () => {
  const { t, send, start, stored, sleep } = await startJobs();
  await sendInRounds(send);
  await start("run", { receiverQueueSize: 20 }, (n) => n % 2 === 0 && sleep(300));
  await t.time.advance(4000);
  expect(stored.filter((n) => n % 2 === 1)).toHaveLength(300);
  await t.time.advance(100_000);
});

it.each([
  [false, [8]],
  [true, [8, 4, 4]],
])(
  "a batch waits for its late call; if that has read its signal (%s), the calls have %j messages",
  async (reads, sizes) => {
    const { t, send, subscribe, sleep } = await startJobs();
    await send(8);
    const calls = [];
    const handler = async ({ length }, context) => {
      if (calls.push(length) === 1) await sleep(6000);
      return reads && context.signal.aborted;
    };
    void (await subscribe()).runBatches(handler, { handlerTimeoutMs: 1000 });
    await t.time.advance(5000);
    expect(calls).toEqual([8]);
    await t.time.advance(5000);
    expect([calls, (await t.admin.topics.stats("jobs")).subscriptions.s.msgBacklog]).toEqual([sizes, 0]);
  },
);

it.each([
  ["run", 5000, true],
  ["run", 50_000, false],
  ["runBatches", 5000, true],
  ["runBatches", 50_000, false],
])("a drain of %s over a late call of %d ms has the result %s", async (way, ms, drained) => {
  const { t, send, subscribe, sleep } = await startJobs();
  await send(1);
  const consumer = await subscribe({ negativeAckRedeliveryDelayMs: 60_000 });
  void consumer[way](() => sleep(ms), { handlerTimeoutMs: 1000 });
  await t.time.advance(2000);
  const results = [];
  void consumer.close({ drain: true, timeoutMs: 10_000 }).then((result) => results.push(result));
  await t.time.advance(2000);
  expect(results).toEqual([]);
  await t.time.advance(10_000);
  expect(results).toEqual([{ drained }]);
});

it.each(["run", "runBatches"])("%s runs a lazy query once, although it exceeds its time limit", async (way) => {
  const { t, send, subscribe } = await startJobs();
  await send(1);
  let runs = 0;
  const consumer = await subscribe({ negativeAckRedeliveryDelayMs: 60_000 });
  // biome-ignore lint/suspicious/noThenProperty: Query builders run each time that they are awaited.
  void consumer[way](() => ({ then: () => runs++ }), { handlerTimeoutMs: 1000 });
  await t.time.advance(5000, { timeoutMs: 0 });
  expect(runs).toBe(1);
});
