import type { TopicName } from "@pulsewire/protocol";
import { isSystemTopic } from "@pulsewire/protocol";
import { type EffectivePolicies, effectivePolicies } from "../policies/effective-policies.ts";
import { isChangeEvents, SYSTEM_NAMESPACE, systemTopicPolicies, withAutoCreation } from "../policies/system-topics.ts";
import type { BrokerSettings } from "../settings/broker-settings.ts";
import { profileOf } from "../settings/profiles.ts";
import type { Resources } from "./resources.ts";

export interface PolicySource {
  readonly resources: Resources;
  readonly settings: BrokerSettings;
  readonly clusterName: string;
}

/** Reads the policies that apply to a topic: its own, those of its namespace and its cluster, and the settings. */
export async function readPolicies(source: PolicySource, topic: TopicName): Promise<EffectivePolicies> {
  const { resources, settings, clusterName } = source;
  if (isChangeEvents(topic)) {
    // Its events carry global policies to the other clusters of the namespace.
    const clusters = (await resources.namespaces.get(topic.namespace))?.replication_clusters ?? [];
    // Compaction keeps the latest event of each topic, so old events can go.
    const retention = { retentionTimeInMinutes: -1, retentionSizeInMB: 1 };
    return {
      ...systemTopicPolicies(settings),
      retention,
      replicationClusters: clusters.includes(clusterName) ? clusters : [],
    };
  }
  if (isSystemTopic(topic.toString())) return systemTopicPolicies(settings);
  const [namespace, own, migratedTo] = await Promise.all([
    resources.namespaces.get(topic.namespace),
    resources.topicPolicies.get(topic),
    resources.migratedTo(clusterName, topic.namespace),
  ]);
  const combined = effectivePolicies(settings, namespace, own, clusterName);
  const policies = topic.namespace === SYSTEM_NAMESPACE ? withAutoCreation(combined) : combined;
  policies.migratedTo = migratedTo;
  // Like Pulsar, do not replicate scalable topics.
  if (topic.domain === "segment") policies.replicationClusters = [clusterName];
  const group = namespace?.resource_group_name;
  if (group === undefined) return policies;
  const stored = await resources.resourceGroups.get(group);
  if (stored === undefined) return policies;
  const rates = profileOf(settings).limitsGroupDispatch
    ? stored
    : { ...stored, dispatchRateInMsgs: -1, dispatchRateInBytes: -1 };
  return { ...policies, resourceGroup: { name: group, rates } };
}
