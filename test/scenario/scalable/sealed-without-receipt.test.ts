import { TopicName } from "@pulsewire/protocol";
import { expect, test } from "vitest";
import { readLog, textsOf } from "../../simulation/read-log.ts";
import { startSimulatedCluster } from "../../simulation/simulated-cluster.ts";

const ORDERS = "segment://public/default/orders";
const faults = { network: { delayMsMin: 0.2, delayMsMax: 1 }, messenger: { delayMsMin: 0.1, delayMsMax: 1 } };

test.each([
  ["first message", []],
  ["later messages", ["m0", "m1"]],
])("a producer stores its %s once, although it loses the receipt while the segment is split", async (_, before) => {
  const { simulation, cluster, client, close } = await startSimulatedCluster({ seed: 7, faults });
  const user = client("client");
  const options = { topic: "topic://public/default/orders", producerName: "p", batchingEnabled: false };
  const producer = await simulation.finish(user.createProducer(options));
  for (const data of before) await simulation.finish(producer.send({ data, key: "k1" }));
  cluster.faults.commands.drop("SEND_RECEIPT", { count: 1 });
  const sends = [producer.send({ data: "stored", key: "k1" })];
  await simulation.run(100);
  simulation.links.partition("client", "broker-0");
  sends.push(producer.send({ data: "lost", key: "k1" }));
  const splitting = cluster.brokers[0]?.scalable.controllers
    .of(TopicName.parse("orders"))
    .then((controller) => controller.change({ operation: "split", segmentIds: [0] }));
  await simulation.run(500);
  simulation.network.cut("client", "broker-0");
  simulation.links.heal();
  const ids = await simulation.finish(Promise.all(sends));
  await simulation.finish(Promise.resolve(splitting));
  const [parent, child] = [`${ORDERS}/0000-ffff-0`, `${ORDERS}/8000-ffff-2`];
  expect(ids.map(({ topic }) => topic)).toEqual([parent, child]);
  expect(textsOf(await readLog(simulation, user, parent))).toEqual([...before, "stored"]);
  expect(textsOf(await readLog(simulation, user, child))).toEqual(["lost"]);
  await close();
});
