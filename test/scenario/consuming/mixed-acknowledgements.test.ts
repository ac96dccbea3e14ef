// When Apache Pulsar loads a topic, it has forgotten the acknowledged part of an unfinished batch, except what transactions have
// acknowledged. A key that mixes both kinds of acknowledgement can therefore end with an old value. Pulsar 2.10.2 and 4.2.4 do so.
import { PulsarAdmin } from "@pulsewire/client/admin";
import { describe, expect, it } from "vitest";
import { startSimulatedCluster } from "../../simulation/simulated-cluster.ts";

/**
 * Sends v1, v2 and v3 of one key in a batch, and unloads the topic while v3 keeps failing. Returns the values that the handler has
 * written. It acknowledges the values of `committed` in transactions.
 */
async function writesAroundUnload(pulsarVersion: "2.10" | "4.2" | "none", committed: string[]): Promise<string[]> {
  const settings = {
    pulsarVersion,
    transactionCoordinatorEnabled: true,
    systemTopicEnabled: true,
    acknowledgmentAtBatchIndexLevelEnabled: true,
  };
  const simulated = await startSimulatedCluster({ seed: 1, cluster: { bookies: 1, settings } });
  const { simulation, cluster } = simulated;
  const client = simulated.client("worker");
  const admin = new PulsarAdmin({ serviceUrl: cluster.adminUrl, runtime: simulation.runtimeFor("operator") });
  const consumer = await simulation.finish(client.subscribe({ topic: "prices", subscription: "s", type: "Failover" }));
  const writes: string[] = [];
  void consumer.run(async (message) => {
    const value = message.text();
    if (value === "v3") throw new Error("the batch stays unfinished");
    writes.push(value);
    if (!committed.includes(value)) return;
    const transaction = await client.newTransaction();
    await consumer.acknowledge(message, { transaction });
    await transaction.commit();
  });
  const producer = await simulation.finish(client.createProducer({ topic: "prices" }));
  await simulation.finish(Promise.all(["v1", "v2", "v3"].map((data) => producer.send({ data, key: "apples" }))));
  await simulation.run(3000);
  await simulation.finish(admin.topics.unload("prices"));
  await simulation.run(3000);
  await simulated.close();
  return writes;
}

describe("after an unload in the middle of a batch", () => {
  it.for(["2.10", "4.2"] as const)(
    "Pulsar %s repeats a value, but not a later one that is committed",
    async (version) => {
      expect(await writesAroundUnload(version, ["v2"])).toEqual(["v1", "v2", "v1"]);
    },
  );

  it("a key without transactions ends with its newest value", async () => {
    expect(await writesAroundUnload("2.10", [])).toEqual(["v1", "v2", "v1", "v2"]);
  });

  it("a key with only transactions repeats nothing", async () => {
    expect(await writesAroundUnload("2.10", ["v1", "v2"])).toEqual(["v1", "v2"]);
  });

  it("our server remembers both kinds of acknowledgement", async () => {
    expect(await writesAroundUnload("none", ["v2"])).toEqual(["v1", "v2"]);
  });
});
