import type { Producer } from "@pulsewire/client";
import { startTestCluster, type TestCluster } from "@pulsewire/server/testing";
import { expect, test } from "vitest";

const MINUTE = 60_000;
const EXTENSIBLE = "org.apache.pulsar.broker.loadbalance.extensions.ExtensibleLoadManagerImpl";
/** The network of each broker can transfer 125 bytes per second, so that a few messages are a high load. */
const SETTINGS = {
  loadBalancerOverrideBrokerNicSpeedGbps: 0.000_001,
  loadBalancerBundleUnloadMinThroughputThreshold: 0,
  loadBalancerCPUResourceWeight: 0,
  // Keep the messages, although the topics have no subscriptions.
  defaultRetentionTimeInMinutes: 60,
  defaultRetentionSizeInMB: -1,
};

/** Returns the URL of the broker that owns a topic, from the admin REST API. */
async function ownerOf(t: TestCluster, topic: string): Promise<string> {
  return (await t.admin.lookup.topic(topic)).brokerUrl;
}

/** Returns topics in different bundles of one broker. */
async function neighbours(t: TestCluster, count: number): Promise<string[]> {
  const byBundle = new Map<string, string>();
  const first = await ownerOf(t, "t0");
  for (let i = 0; byBundle.size < count; i++) {
    if ((await ownerOf(t, `t${i}`)) !== first) continue;
    byBundle.set(await t.admin.lookup.bundle(`t${i}`), `t${i}`);
  }
  return [...byBundle.values()];
}

test.each(["modular", "extensible"])(
  "the %s load manager moves a bundle from a busy broker to an idle one",
  async (kind) => {
    const settings = kind === "modular" ? SETTINGS : { ...SETTINGS, loadManagerClassName: EXTENSIBLE };
    await using t = await startTestCluster({ brokers: 2, clock: "virtual", network: "memory", settings });
    const topics = await neighbours(t, 2);
    const producers: Producer[] = [];
    for (const topic of topics) producers.push(await t.client.createProducer({ topic }));
    const sent: string[] = [];
    for (let minute = 0; minute < 7; minute++) {
      for (const [i, producer] of producers.entries()) {
        const text = `${minute}:`.padEnd(i === 0 ? 3000 : 2000, "x");
        await producer.send(text);
        sent.push(text);
      }
      await t.time.advance(MINUTE);
    }
    const owners = await Promise.all(topics.map((topic) => ownerOf(t, topic)));
    expect(new Set(owners).size).toBe(2);
    for (const producer of producers) await producer.send("after the move");
    const stored = await Promise.all(topics.map((topic) => t.messages(topic)));
    expect(
      stored
        .flat()
        .map((message) => message.text())
        .sort(),
    ).toEqual([...sent, "after the move", "after the move"].sort());
  },
);

test.each(["modular", "extensible"])(
  "the %s load manager distributes the busy bundles of one broker among all brokers",
  async (kind) => {
    const settings = {
      ...SETTINGS,
      defaultNumberOfNamespaceBundles: 64,
      ...(kind === "modular" ? {} : { loadManagerClassName: EXTENSIBLE, loadBalancerBrokerLoadTargetStd: 0.1 }),
    };
    await using t = await startTestCluster({ brokers: 4, clock: "virtual", network: "memory", settings });
    const topics = await neighbours(t, 8);
    const producers: Producer[] = [];
    for (const topic of topics) producers.push(await t.client.createProducer({ topic }));
    const history: string[] = [];
    for (let minute = 0; minute < 8; minute++) {
      // Each topic uses 10 % of a broker's network.
      await Promise.all(producers.map((producer) => producer.send("x".repeat(750))));
      await t.time.advance(MINUTE);
      const owners = await Promise.all(topics.map((topic) => ownerOf(t, topic)));
      const counts = t.cluster.brokers.map(({ urls }) => owners.filter((url) => url === urls.serviceUrl).length);
      history.push(counts.sort().join(" "));
    }
    expect(history[0]).toBe("0 0 0 8");
    expect(["2 2 2 2", "1 2 2 3"]).toContain(history.at(-1));
    // The next checks find no imbalance.
    expect(new Set(history.slice(-3)).size).toBe(1);
  },
);
