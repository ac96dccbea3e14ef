import { createSeededRandom } from "@pulsewire/runtime";
import { expect, test } from "vitest";
import type { SimulatedObjects } from "../../simulation/offload/simulated-objects.ts";
import { startSimulatedCluster } from "../../simulation/simulated-cluster.ts";

const TOPIC = "persistent://public/default/t";
const LEDGERS = 80;

test("a deduplicated topic with many offloaded ledgers loads from a storage that loses requests", async () => {
  const settings = {
    brokerDeduplicationEnabled: true,
    managedLedgerMinLedgerRolloverTimeMinutes: 0,
    managedLedgerMaxEntriesPerLedger: 2,
    managedLedgerOffloadDriver: "aws-s3",
    managedLedgerOffloadBucket: "simulated",
    managedLedgerOffloadAutoTriggerSizeThresholdBytes: 0,
    managedLedgerOffloadDeletionLagMs: 0,
  } as const;
  const simulated = await startSimulatedCluster({ seed: 1, cluster: { settings }, objects: createSeededRandom(1) });
  const { simulation, cluster } = simulated;
  const objects = simulated.objects as SimulatedObjects;
  const client = simulated.client("producer");
  const options = { topic: TOPIC, producerName: "p", batchingEnabled: false };
  const producer = await simulation.finish(client.createProducer(options));
  for (let i = 0; i < 2 * LEDGERS; i++) await simulation.finish(producer.send(`m${i}`));
  await simulation.finish(producer.close());
  await simulation.run(10_000);
  expect(objects.names).toHaveLength(2 * LEDGERS);
  for (const { topics } of cluster.brokers) await simulation.finish(topics.unload(TOPIC));

  objects.errorProbability = 0.1;
  const again = await simulation.finish(client.createProducer(options));
  expect(again.lastSequenceId).toBe(2 * LEDGERS - 1);
  await simulated.close();
});
