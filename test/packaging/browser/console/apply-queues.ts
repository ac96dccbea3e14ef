import type { Cluster } from "@pulsewire/server";
import { wantedTopics } from "@pulsewire/workbench/definitions/wanted-topics";
import type { RunningCluster } from "../../../../packages/server/src/cluster/running-cluster.ts";

/** Creates the queues among some exports in one of our clusters, as `dev` does. */
export async function applyQueues(cluster: Cluster, exports: object): Promise<void> {
  await (cluster as RunningCluster).seedAll([], { skipExisting: true }, wantedTopics([{ module: "queues", exports }]));
}
