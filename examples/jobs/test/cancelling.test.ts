import { setTimeout as sleep } from "node:timers/promises";
import { expect, test } from "vitest";
import { cancel, followCancellations } from "../src/cancelling.ts";
import { acme } from "../src/topics.ts";
import { startWorkers } from "./workers.ts";

/** Starts a worker with one slot. A job fails if its id is `bad`, and runs until it is aborted if the id starts with `long`. */
async function work(client, events) {
  const unlessCancelled = await followCancellations(client);
  const worker = await client.subscribe(acme);
  void worker.run(({ value: { id } }, context) =>
    unlessCancelled(id, context.signal, async (signal) => {
      events.push(`started ${id}`);
      if (id === "bad") throw new Error("no paper");
      if (id.startsWith("long")) await sleep(600_000, 0, { signal }).finally(() => events.push(`aborted ${id}`));
    }),
  );
}

test("stops a running job in whichever worker has it, and skips a waiting one", async () => {
  const { t, clients, send } = await startWorkers();
  const events = [];
  for (const client of clients) await work(client, events);
  await send(acme, "long1", "long2", "long3", "unwanted", "wanted");
  await expect.poll(() => events).toHaveLength(3);

  await cancel(t.client, "unwanted");
  await cancel(t.client, "long2");
  await expect.poll(() => events.slice(3)).toEqual(["aborted long2", "started wanted"]);
  await cancel(t.client, "long1");
  await cancel(t.client, "long3");
  await t.time.advance(60_000); // Passes the delays of any retries.
  expect(events.slice(5).toSorted()).toEqual(["aborted long1", "aborted long3"]);
  expect((await t.admin.topics.stats(acme.name)).subscriptions.workers.msgBacklog).toBe(0);
});

test("a worker that starts later skips a cancelled job, and still retries a failed one", async () => {
  const { t, clients, send } = await startWorkers();
  await t.client.send(acme, { id: "tomorrow", pages: 1 }, { deliverAfterMs: 86_400_000 });
  await cancel(t.client, "tomorrow");
  await send(acme, "bad");
  const events = [];
  for (const client of clients) await work(client, events);
  await t.time.advance(2 * 86_400_000);
  expect(events).toEqual(["started bad", "started bad", "started bad"]);
  expect((await t.admin.topics.stats(acme.name)).subscriptions.workers.msgBacklog).toBe(0);
});
