import { TopicName } from "@pulsewire/protocol";
import { expect, test } from "vitest";
import { KEEP_ALL } from "../simulation/read-log.ts";
import { startSimulatedCluster } from "../simulation/simulated-cluster.ts";

const faults = { network: { delayMsMin: 0.1, delayMsMax: 3 } };
const TEXTS = Array.from({ length: 60 }, (_, i) => String(i));

test.each([
  ["a regular topic", "orders", false],
  ["a scalable topic", "topic://public/default/orders", false],
  ["a scalable topic that is being split", "topic://public/default/orders", true],
])("messages with and without transactions stay in order on %s", async (_, topic, splits) => {
  const options = { seed: 1, faults, cluster: { settings: KEEP_ALL } };
  const { simulation, cluster, client, close } = await startSimulatedCluster(options);
  const user = client("client");
  const run = async (): Promise<string[]> => {
    // Send one message at a time, so that most of them are pending during the split.
    const limits = { batchingEnabled: false, maxPendingMessages: 1, blockIfQueueFull: true };
    const producer = await user.createProducer({ topic, ...limits });
    const consumer = await user.subscribe({ topic, subscription: "s", type: "Key_Shared" });
    const transactions = [await user.newTransaction(), undefined, await user.newTransaction()];
    const sent = TEXTS.map((data, i) => {
      const transaction = transactions[i % 3];
      return producer.send({ key: "k", data, ...(transaction && { transaction }) });
    });
    if (splits) {
      await sent[0];
      const controller = await cluster.brokers[0]?.scalable.controllers.of(TopicName.parse("orders"));
      await controller?.change({ operation: "split", segmentIds: [0] });
    }
    const ids = await Promise.all(sent);
    expect(ids.at(-1)?.partition !== ids[0]?.partition).toBe(splits);
    for (const transaction of transactions) await transaction?.commit();
    const texts: string[] = [];
    while (texts.length < TEXTS.length) {
      const message = await consumer.receive(30_000);
      texts.push(message.text());
      await consumer.acknowledge(message);
    }
    return texts;
  };
  expect(await simulation.finish(run())).toEqual(TEXTS);
  await close();
});
