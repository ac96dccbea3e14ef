import { expect, test } from "vitest";
import { KEEP_ALL, readLog, textsOf } from "../../simulation/read-log.ts";
import { startSimulatedCluster } from "../../simulation/simulated-cluster.ts";

const faults = { network: { delayMsMin: 0.2, delayMsMax: 1 }, messenger: { delayMsMin: 0.1, delayMsMax: 1 } };
const CHUNKED = { topic: "t", chunkingEnabled: true, chunkMaxMessageSize: 10, producerName: "p" } as const;
const TEXT = "0123456789".repeat(5);

test.each([
  ["with deduplication", true],
  ["without deduplication", false],
])("a chunked message is stored completely if a chunk and then the connection is lost, %s", async (_, dedup) => {
  const cluster = { settings: { ...KEEP_ALL, brokerDeduplicationEnabled: dedup } };
  const { simulation, cluster: running, client, close } = await startSimulatedCluster({ seed: 7, faults, cluster });
  const user = client("client");
  const producer = await simulation.finish(user.createProducer(CHUNKED));
  running.faults.commands.drop("SEND", { count: 1 });
  const sends = Promise.all([producer.send(TEXT), producer.send("next")]);
  await simulation.run(500);
  simulation.network.cut("client", "broker-0");
  await simulation.finish(sends);
  expect(textsOf(await readLog(simulation, user, "t"))).toEqual([TEXT, "next"]);
  await close();
});

test("if only a chunk is lost, the send times out and the next one succeeds", async () => {
  const cluster = { settings: KEEP_ALL };
  const { simulation, cluster: running, client, close } = await startSimulatedCluster({ seed: 7, faults, cluster });
  const user = client("client");
  const producer = await simulation.finish(user.createProducer({ ...CHUNKED, sendTimeoutMs: 1000 }));
  running.faults.commands.drop("SEND", { count: 1 });
  const lost = producer.send(TEXT).catch((error) => error.code);
  expect(await simulation.finish(lost)).toBe("Timeout");
  await simulation.finish(producer.send("next"));
  expect(textsOf(await readLog(simulation, user, "t"))).toEqual(["next"]);
  await close();
});
