import type { AdminCall } from "../admin-call.ts";
import { AdminError } from "../admin-error.ts";
import { changeTopicPolicies, topicPolicies } from "../policies/topic-policy-store.ts";
import { listOf, text } from "../policies/values.ts";
import { existingNamespace } from "../targets/existing-namespace.ts";
import { requireKnown, requireReplication, requireTenantAllows } from "../targets/known-clusters.ts";

export async function getTopicClusters(call: AdminCall): Promise<unknown> {
  const own = (await topicPolicies(call))?.replicationClusters;
  if (own !== undefined) return own;
  return call.flag("applied") ? (await existingNamespace(call)).replication_clusters : call.empty();
}

/** Sets the clusters that store the topic. */
export async function setTopicClusters(call: AdminCall): Promise<void> {
  const ids = listOf(text)((await call.json()) ?? [], "The body");
  if (ids.length === 0) throw new AdminError(412, "ClusterIds should not be null or empty");
  if (call.flag("isGlobal")) await requireNamespaceClusters(call, ids);
  else if (!ids.includes(call.context.clusterName)) {
    const reason = "Can not remove local cluster from the local topic-level replication clusters policy";
    throw new AdminError(412, reason);
  }
  await requireKnown(call, ids);
  await requireTenantAllows(call, ids);
  requireReplication(call, ids);
  await changeTopicPolicies(call, (policies) => ({ ...policies, replicationClusters: ids }));
}

/** Rejects with status 412 unless the policies of a topic can reach all these clusters. */
async function requireNamespaceClusters(call: AdminCall, ids: readonly string[]): Promise<void> {
  const { replication_clusters: clusters } = await existingNamespace(call);
  if (clusters.length < 2) {
    throw new AdminError(
      412,
      "A global topic policy needs namespace-level replication. Set the clusters of the namespace first",
    );
  }
  const foreign = ids.find((id) => !clusters.includes(id));
  if (foreign === undefined) return;
  throw new AdminError(
    412,
    `The namespace-level replication does not include ${foreign}. Add it to the clusters of the namespace first`,
  );
}

export function removeTopicClusters(call: AdminCall): Promise<void> {
  return changeTopicPolicies(call, ({ replicationClusters: _removed, ...others }) => others);
}
