// The figures that the console and the commands show before a deletion or a new policy.
import { startTestCluster } from "@pulsewire/server/testing";
import { readLogs, readTopic } from "@pulsewire/workbench/topics/contents";
import { deletionLoss, policyLoss } from "@pulsewire/workbench/topics/loss";
import { expect, it } from "vitest";

const MINUTE_MS = 60_000;

/**
 * Starts a cluster whose messages are 30, 20 and 10 minutes old. `orders` has three partitions with 3, 0 and 2 messages,
 * and `mails` has one message. Only `billing` of `orders` has acknowledged its messages.
 */
async function start() {
  const t = await startTestCluster({ clock: "virtual", network: "memory" });
  await t.admin.topics.createPartitioned("orders", 3);
  for (const name of ["billing", "audit"]) await t.admin.subscriptions.create("orders", name);
  await t.admin.subscriptions.create("mails", "billing");
  const [first, third] = ["orders-partition-0", "orders-partition-2"];
  for (const topics of [
    [first, third],
    [first, "mails"],
    [first, third],
  ]) {
    for (const topic of topics) await t.client.send(topic, "a");
    await t.time.advance(10 * MINUTE_MS);
  }
  await t.admin.subscriptions.skipAll("orders", "billing");
  return t;
}

async function partsOf({ admin }, ...names) {
  const topics = await Promise.all(names.map((name) => readTopic(admin, `persistent://public/default/${name}`)));
  return readLogs(
    admin,
    topics.flatMap(({ parts }) => parts),
  );
}

it("counts a subscription once for each deleted topic, and its backlog in every partition", async () => {
  await using t = await start();
  expect(deletionLoss(await partsOf(t, "orders"))).toMatchObject({ entries: 5, subscriptions: 2, backlog: 5 });
  expect(deletionLoss(await partsOf(t, "orders", "mails"))).toMatchObject({ entries: 6, subscriptions: 3, backlog: 6 });
});

it("counts the waiting entries beyond a TTL, and the acknowledged entries beyond a retention", async () => {
  await using t = await start();
  const lostBy = async (limit) =>
    (await policyLoss(t.admin, await partsOf(t, "orders", "mails"), limit, t.time.now())).entries;
  const lostAfter = (limitOf) => Promise.all([35, 25, 15, 5].map((minutes) => lostBy(limitOf(minutes))));
  const retention = (minutes) => ({ retention: { retentionTimeInMinutes: minutes, retentionSizeInMB: -1 } });
  expect(await lostAfter((minutes) => ({ ttl: minutes * 60 }))).toEqual([0, 2, 4, 6]);
  expect(await lostAfter(retention)).toEqual([0, 0, 0, 0]);
  await t.admin.subscriptions.skipAll("orders", "audit");
  expect(await lostAfter(retention)).toEqual([0, 2, 3, 5]);
});
