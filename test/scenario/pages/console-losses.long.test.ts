import { startCluster } from "@pulsewire/server";
import { expect, test } from "vitest";
import { Cluster } from "../../../packages/console/src/cluster/access/cluster.ts";
import { partsOf, usersTopics } from "../../../packages/console/src/cluster/changes/examined-topics.ts";
import { expiringUntil, policyEffect } from "../../../packages/console/src/cluster/changes/policy-effects.ts";
import { countBacklog } from "../../../packages/workbench/src/subscriptions/backlog.ts";
import { seek, seekEffect } from "../../../packages/workbench/src/subscriptions/seek.ts";
import { deletionLoss } from "../../../packages/workbench/src/topics/loss.ts";
import { parseTopic, type TopicRef } from "../../../packages/workbench/src/topics/topic-name.ts";

const DAY_MS = 86_400_000;
const SCOPE = { namespace: "public/default" };

async function fill(cluster: Cluster, topic: string, count: number): Promise<void> {
  const client = await cluster.client();
  await (await client.subscribe({ topic, subscription: "billing" })).close();
  await using producer = await client.createProducer({ topic, batchingEnabled: false });
  for (let i = 0; i < count; i++) await producer.send("order", { key: `customer-${i}` });
}

test("a seek and the count of a backlog pass over a missing partition, and do not create it", async () => {
  await using server = await startCluster();
  const cluster = new Cluster(server.adminUrl, undefined);
  await using _ = await cluster.client();
  const { topics } = cluster.admin;
  await topics.createPartitioned("orders", 2);
  await fill(cluster, "orders-partition-1", 3);
  await topics.delete("orders-partition-0");

  const topic = parseTopic("orders") as TopicRef;
  expect(await countBacklog(cluster, topic, 2, "billing")).toMatchObject({ entries: 3 });
  for (const target of ["earliest", 1, "latest"] as const) {
    expect(await seekEffect(cluster, topic, 2, "billing", target)).toMatchObject({
      skipped: target === "latest" ? 3 : 0,
    });
    await seek(cluster, topic, 2, "billing", target);
  }
  expect(await countBacklog(cluster, topic, 2, "billing")).toMatchObject({ entries: 0 });
  expect(await topics.list("public/default")).not.toContain(`${topic.name}-partition-0`);
});

test("the previews include all segments of a scalable topic, and do not report unknown entries as none", async () => {
  await using server = await startCluster();
  const cluster = new Cluster(server.adminUrl, undefined);
  await using _ = await cluster.client();
  await fill(cluster, "orders", 2);
  await fill(cluster, "topic://public/default/payments", 5);
  await cluster.admin.request("POST", "/admin/v2/scalable/public/default/payments/split/0");
  await fill(cluster, "topic://public/default/payments", 4);

  const laterMs = Date.now() + DAY_MS;
  expect(await expiringUntil(cluster, laterMs)).toBe(0);
  await cluster.admin.namespaces.setPolicy(SCOPE.namespace, "messageTTL", 3600);
  expect(await expiringUntil(cluster, laterMs)).toBe(11);
  const effect = await policyEffect(cluster, SCOPE, "ttl", { ttl: 60 }, Date.now());
  expect(effect).toMatchObject({ entries: 9, isUpperLimit: true });
  const retention = { retentionTimeInMinutes: 0, retentionSizeInMB: 0 };
  expect(await policyEffect(cluster, SCOPE, "retention", { retention }, laterMs)).toHaveProperty("entries", undefined);
  const parts = await partsOf(cluster, await usersTopics(cluster, [SCOPE.namespace]));
  expect(deletionLoss(parts ?? [])).toMatchObject({ entries: undefined, subscriptions: 2, backlog: 11 });
});

test("the preview of a jump in time counts a topic that has a partition without a backlog", async () => {
  await using server = await startCluster();
  const cluster = new Cluster(server.adminUrl, undefined);
  await using _ = await cluster.client();
  await cluster.admin.namespaces.setPolicy(SCOPE.namespace, "messageTTL", 3600);
  await cluster.admin.topics.createPartitioned("orders", 3);
  for (const [index, count] of [0, 2, 1].entries()) await fill(cluster, `orders-partition-${index}`, count);

  expect(await expiringUntil(cluster, Date.now() + DAY_MS)).toBe(3);
});

test.for([
  { ttl: 3600, limitTime: 604_800, policy: "consumer_backlog_eviction", dropped: 2 },
  { ttl: 604_800, limitTime: 3600, policy: "consumer_backlog_eviction", dropped: 2 },
  { ttl: 0, limitTime: 3600, policy: "consumer_backlog_eviction", dropped: 2 },
  { ttl: 604_800, limitTime: 3600, policy: "producer_exception", dropped: 0 },
] as const)("the preview of a jump by a day uses the shortest limit that drops entries: %j", async (row) => {
  const { ttl, limitTime, policy, dropped } = row;
  await using server = await startCluster();
  const cluster = new Cluster(server.adminUrl, undefined);
  await using _ = await cluster.client();
  await fill(cluster, "orders", 2);
  await cluster.admin.namespaces.setPolicy(SCOPE.namespace, "messageTTL", ttl);
  const path = `/admin/v2/namespaces/${SCOPE.namespace}/backlogQuota?backlogQuotaType=message_age`;
  await cluster.admin.request("POST", path, { body: { limitSize: -1, limitTime, policy } });

  expect(await expiringUntil(cluster, Date.now() + DAY_MS)).toBe(dropped);
});
