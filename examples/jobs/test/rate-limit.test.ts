import { setTimeout as sleep } from "node:timers/promises";
import { expect, test } from "vitest";
import { shareRateLimit } from "../src/rate-limit.ts";
import { acme } from "../src/topics.ts";
import { ids, startWorkers } from "./workers.ts";

/** Starts three workers with five slots each, which share 20 permits a second. The first worker is the leader. */
async function start() {
  const { t, clients, send } = await startWorkers();
  const calls = [];
  for (const client of clients) {
    const takePermit = await shareRateLimit(client, "printer", 20);
    const worker = await client.subscribe(acme);
    void worker.run(
      async ({ value: { id } }, { attempt, signal }) => {
        await takePermit(signal);
        calls.push({ id, attempt, client, atMs: performance.now() });
      },
      { concurrency: 5 },
    );
  }
  return { t, clients, send, calls };
}

test("three workers share one rate, and save no permits while they are idle", async () => {
  const { send, calls } = await start();
  await sleep(1000); // The leader sends its permits in real time.
  const startMs = performance.now();
  await send(acme, ...ids("r", 30));
  await expect.poll(() => calls).toHaveLength(30);
  expect(new Set(calls.map(({ client }) => client)).size).toBe(3);
  // One permit may have been on its way at the start.
  for (const [i, { atMs }] of calls.entries()) expect(i).toBeLessThanOrEqual((atMs - startMs) / 50 + 2);
});

test("another worker takes over from a leader that stops, and no waiting job loses an attempt", async () => {
  const { clients, send, calls } = await start();
  await send(acme, ...ids("r", 30));
  await expect.poll(() => calls.length).toBeGreaterThan(0);
  expect(await clients[0].close({ drain: true })).toEqual({ drained: true });
  await expect.poll(() => calls.map(({ id }) => id).toSorted()).toEqual(ids("r", 30).toSorted());
  expect(calls.filter(({ attempt }) => attempt > 1)).toEqual([]);
});

test("the permits continue after the broker has restarted", async () => {
  const { t, send, calls } = await start();
  await t.cluster.faults.broker(0).kill();
  await t.cluster.faults.broker(0).restart();
  await send(acme, ...ids("r", 10));
  await expect.poll(() => new Set(calls.map(({ id }) => id)).size).toBe(10);
});
