// Disturbs a real cluster of ZooKeeper, a bookie and two brokers while our client uses it, with both load managers.
import { PulsarClient } from "@pulsewire/client";
import type { PulsarAdmin } from "@pulsewire/client/admin";
import { expect, it } from "vitest";
import { until } from "../client/kit.ts";
import { keyedLoad, type Load, NAMESPACE, type TransactionalLoad, transactionalLoad } from "./loads.ts";
import { cluster, SERVICE_URL, startRealCluster } from "./real-cluster.ts";

const MANAGERS = {
  modular: "org.apache.pulsar.broker.loadbalance.impl.ModularLoadManagerImpl",
  extensible: "org.apache.pulsar.broker.loadbalance.extensions.ExtensibleLoadManagerImpl",
};

/** Time in which all loads must continue after a fault, in ms. */
const RECOVERY_MS = 180_000;

async function progress(loads: readonly Load[], after: string): Promise<void> {
  const startMs = Date.now();
  const goals = loads.map((load) => load.done() + 30);
  for (const [i, load] of loads.entries()) {
    await until(`${load.name} after ${after}`, RECOVERY_MS, () => load.done() >= (goals[i] as number));
  }
  console.log(`continued ${Date.now() - startMs} ms after ${after}`);
}

async function disturb(admin: PulsarAdmin, keyed: Load, transactional: TransactionalLoad): Promise<void> {
  const loads = [keyed, transactional];
  await progress(loads, "the start");
  for (const topic of loads.flatMap(({ topics }) => topics)) await admin.topics.unload(topic);
  await progress(loads, "unloading the topics");
  // Pulsar's coordinator confirms a commit that it could not deliver to a bundle that is being unloaded.
  await transactional.withoutEnds(() => admin.request("PUT", `/admin/v2/namespaces/${NAMESPACE}/unload`));
  await progress(loads, "unloading the namespace");
  // The second broker owns all topics and coordinators when it is killed.
  for (const broker of ["1", "2"]) {
    await cluster("kill", broker);
    await progress(loads, `kill -9 of broker ${broker}`);
    if (broker === "1") await cluster("start", broker);
  }
}

it.for(Object.entries(MANAGERS))(
  "with the %s load manager, the client continues after each fault",
  { timeout: 1_800_000 },
  async ([, manager]) => {
    const admin = await startRealCluster([`loadManagerClassName=${manager}`]);
    await admin.namespaces.create(NAMESPACE, { numBundles: 8, replicationClusters: ["standalone"] });
    await using client = new PulsarClient({ serviceUrl: SERVICE_URL });
    const loads = [await keyedLoad(client, admin), await transactionalLoad(client, admin)] as const;
    try {
      await disturb(admin, ...loads);
    } finally {
      for (const load of loads) await expect.soft(load.finish(), load.name).resolves.toBeTypeOf("string");
    }
  },
);
