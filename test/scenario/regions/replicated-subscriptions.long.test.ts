import { PulsarClient } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { startClusters } from "@pulsewire/server/regions";
import { expect, it } from "vitest";

const TOPIC = "persistent://public/default/orders";

it.each([
  ["two", ["east", "west"]],
  ["three", ["asia", "europe", "america"]],
])("a replicated subscription continues in another of %s regions", async (_count, regions) => {
  await using clusters = await startClusters({
    regions,
    replicatedNamespaces: ["public/default"],
    clock: "virtual",
  });
  const [first = "", second = ""] = regions;
  await using here = new PulsarClient({ serviceUrl: clusters.cluster(first).serviceUrl });
  await using there = new PulsarClient({ serviceUrl: clusters.cluster(second).serviceUrl });
  const options = { topic: TOPIC, subscription: "billing", replicateSubscriptionState: true };
  const consumer = await here.subscribe({ ...options, acknowledgmentGroupTimeMs: 0 });
  const producer = await here.createProducer({ topic: TOPIC });
  for (let i = 0; i < 20; i++) {
    await producer.send(`${i}`);
    await clusters.time.advance(500);
  }
  for (let i = 0; i < 15; i++) await consumer.acknowledge(await consumer.receive(5000));
  await clusters.time.advance(2000);
  await consumer.close();
  const admin = new PulsarAdmin({ serviceUrl: clusters.cluster(second).adminUrl });
  const { subscriptions } = await admin.topics.stats(TOPIC);
  expect(subscriptions.billing).toMatchObject({ isReplicated: true });
  const metrics = await (await fetch(`${clusters.cluster(first).adminUrl}/metrics/`)).text();
  const metric = (name: string): number => Number(new RegExp(`^${name}\\{.*\\} (.*)$`, "m").exec(metrics)?.[1]);
  expect(metric("pulsar_replicated_subscriptions_snapshot_ms_count")).toBeGreaterThan(5);
  expect(metric("pulsar_replicated_subscriptions_timedout_snapshots_total")).toBe(0);
  expect(metric("pulsar_replication_connected_count")).toBe(1);
  const successor = await there.subscribe(options);
  const next = Number((await successor.receive(5000)).text());
  // At most the messages of about one interval between two snapshots are delivered again.
  expect(next).toBeGreaterThanOrEqual(10);
  expect(next).toBeLessThanOrEqual(15);
});

it("a replicated subscription keeps its position while a third region is unreachable", async () => {
  const regions = ["asia", "europe", "america"];
  await using clusters = await startClusters({ regions, replicatedNamespaces: ["public/default"], clock: "virtual" });
  await using asia = new PulsarClient({ serviceUrl: clusters.cluster("asia").serviceUrl });
  const options = { topic: TOPIC, subscription: "billing", replicateSubscriptionState: true };
  const consumer = await asia.subscribe({ ...options, acknowledgmentGroupTimeMs: 0 });
  const producer = await asia.createProducer({ topic: TOPIC });
  const admin = new PulsarAdmin({ serviceUrl: clusters.cluster("europe").adminUrl });
  const consumeTen = async (): Promise<number> => {
    for (let i = 0; i < 10; i++) {
      await producer.send("x");
      await clusters.time.advance(500);
      await consumer.acknowledge(await consumer.receive(5000));
    }
    await clusters.time.advance(1000);
    const { cursors } = await admin.topics.internalStats(TOPIC);
    return Number(cursors.billing?.markDeletePosition.split(":")[1]);
  };
  const before = await consumeTen();
  expect(before).toBeGreaterThan(0);
  const cut = clusters.link("asia", "america").cut();
  // The last snapshot from before the outage can still take effect.
  const during = await consumeTen();
  expect(await consumeTen()).toBe(during);
  cut[Symbol.dispose]();
  await clusters.time.advance(60_000);
  expect(await consumeTen()).toBeGreaterThan(during);
});
