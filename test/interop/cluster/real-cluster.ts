// A real cluster of ZooKeeper, a bookie and two brokers. Needs the ports 27181, 27182, 27651, 27652, 27801 and 27802.
import { join } from "node:path";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { onTestFinished } from "vitest";
import { runAtEnd } from "../../support/bound-process.ts";
import { must } from "../../support/process.ts";
import { downloadBroker, realPulsarHome, type Version } from "../../support/real-broker.ts";

export const SERVICE_URL = "pulsar://127.0.0.1:27651,127.0.0.1:27652";

const script = join(realPulsarHome, "cluster.sh");

/** Runs `cluster.sh`. */
export const cluster = (...args: string[]): Promise<void> => must("bash", [script, ...args]);

/** Starts the cluster for the current test, with transactions, deduplication and further settings. */
export async function startRealCluster(
  settings: readonly string[] = [],
  version: Version = "4.2.4",
): Promise<PulsarAdmin> {
  await downloadBroker(version);
  // The processes leave the process group of their script.
  const cancelDown = runAtEnd("bash", [script, "down"]);
  onTestFinished(() => cluster("down").then(cancelDown));
  await must("bash", [script, "up", "brokerDeduplicationEnabled=true", ...settings], {
    env: { PULSAR_VERSION: version },
  });
  return new PulsarAdmin({ serviceUrl: "http://127.0.0.1:27801,127.0.0.1:27802", timeoutMs: 90_000 });
}
