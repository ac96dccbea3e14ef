import { TopicName } from "@pulsewire/protocol";
import { expect, test } from "vitest";
import { startSimulatedCluster } from "../../simulation/simulated-cluster.ts";

const TOPIC = "persistent://public/default/t";

test("a broker whose session expires while it unloads a bundle does not keep the bundle", async () => {
  const faults = { remote: { delayMsMin: 5, delayMsMax: 5 } };
  const { simulation, cluster, client, close } = await startSimulatedCluster({
    seed: 1,
    faults,
    cluster: { brokers: 2 },
  });
  const producer = await simulation.finish(client("producer").createProducer({ topic: TOPIC }));
  const index = cluster.brokers.findIndex(({ topics }) => topics.get(TOPIC) !== undefined);
  const broker = cluster.brokers[index] as (typeof cluster.brokers)[number];
  const bundle = await simulation.finish(broker.bundles.bundleOf(TopicName.parse(TOPIC)));

  const unloading = broker.unloadBundle(bundle);
  simulation.pause(`broker-${index}`);
  cluster.faults.metadata.expireSession(`broker-${index}`);
  await simulation.run(1_000);
  simulation.resume(`broker-${index}`);
  await expect(simulation.finish(unloading)).rejects.toMatchObject({ code: "SessionExpired" });

  expect(broker.ownership.owns(bundle)).toBe(false);
  await simulation.finish(producer.send("afterwards"));
  expect(cluster.brokers.filter(({ ownership }) => ownership.owns(bundle))).toHaveLength(1);
  await close();
});
