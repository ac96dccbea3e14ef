import { brokerLoss, crossZoneTraffic } from "@pulsewire/capacity";
import { startTestCluster } from "@pulsewire/server/testing";
import { expect, test } from "vitest";
import { startRunningCluster } from "../../../packages/server/src/cluster/running-cluster.ts";
import { MetadataWrites } from "../../bench/broker-loss/metadata-writes.ts";

const KB = 1000;

test("the calculated number of metadata writes follows the loss of a broker", async () => {
  const topics = 60;
  const writes = new MetadataWrites();
  await using cluster = await startRunningCluster({
    brokers: 2,
    metadataFor: (session, node) => writes.recorded(session, node),
  });
  const [survivor, lost] = cluster.brokers;
  for (const bundle of (await lost?.bundles.bundlesOf("public/default")) ?? []) await lost?.ownership.acquire(bundle);
  const names = Array.from({ length: topics }, (_, i) => `persistent://public/default/t${i}`);
  await cluster.seed(names.map((topic) => ({ topic, messages: [{ value: "stored before the loss" }] })));
  expect([...(lost?.topics.persistent() ?? [])].filter(({ name }) => names.includes(name.toString()))).toHaveLength(
    topics,
  );
  const before = writes.all.length;
  await cluster.faults.broker(1).kill();
  cluster.faults.metadata.expireSession("broker-1");
  await cluster.seed(names.map((topic) => ({ topic, messages: [{ value: "stored after the loss" }] })));
  expect(survivor?.topics.loaded.size).toBeGreaterThanOrEqual(topics);
  const ofTakeovers = writes.all.slice(before).filter(({ ofTakeover }) => ofTakeover).length;
  expect(ofTakeovers).toBe(brokerLoss.calculate({ topics }).writes.value);
});

test("the calculated share of the traffic crosses zones", async () => {
  const [zones, groups, messages] = [3, 2, 300];
  await using t = await startTestCluster({ bookies: 3, zones, network: "memory" });
  const topic = t.topic();
  // The broker is in the first zone. Each subscription has a consumer in each zone, and so do the producers.
  const perZone = Array.from({ length: zones }, (_, zone) => zone);
  const consumers = await Promise.all(
    Array.from({ length: groups }, (_, group) =>
      perZone.map((zone) =>
        t.client.subscribe({
          topic,
          subscription: `s${group}`,
          type: "Shared",
          consumerName: `${zone}`,
          receiverQueueSize: 1,
        }),
      ),
    ).flat(),
  );
  let received = 0;
  const running = consumers.map((consumer) => consumer.run(async () => void received++));
  const producers = await Promise.all(
    perZone.map((zone) => t.client.createProducer({ topic, producerName: `${zone}`, batchingEnabled: false })),
  );
  for (let i = 0; i < messages; i++) await producers[i % zones]?.send("x".repeat(KB));
  await expect.poll(() => received).toBe(messages * groups);
  const stats = await t.admin.topics.stats(topic);
  const outOf = (
    parts: readonly Record<string, unknown>[],
    name: string,
    bytes: (part: Record<string, unknown>) => number,
  ) => parts.filter((part) => part[name] !== "0").reduce((sum, part) => sum + bytes(part), 0);
  const delivered = Object.values(stats.subscriptions).reduce(
    (sum, subscription) =>
      sum + outOf(subscription.consumers as never, "consumerName", ({ bytesOutCounter }) => Number(bytesOutCounter)),
    0,
  );
  const metrics = await (await t.runtime.network.fetch(new Request(`${t.adminUrl}/metrics/`))).text();
  const written = [...metrics.matchAll(/^bookie_WRITE_BYTES\{.*\} (\d+)$/gm)].map(([, bytes]) => Number(bytes));
  expect(written).toHaveLength(zones);
  const stored = written.slice(1).reduce((sum, bytes) => sum + bytes, 0);
  const sentElsewhere = (messages * KB * (zones - 1)) / zones;
  const measured = (sentElsewhere + delivered + stored) / (messages * KB);
  const { total } = crossZoneTraffic.calculate({ produce: 1, groups, copies: 3, zones });
  // Headers, and the entries with the positions of the subscriptions, are not part of the formula.
  expect(measured / total.value).toBeGreaterThan(0.9);
  expect(measured / total.value).toBeLessThan(1.25);
  await Promise.all(consumers.map((consumer) => consumer.close()));
  await Promise.all(running);
});
