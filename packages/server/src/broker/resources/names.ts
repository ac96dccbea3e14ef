import { decodeName, encodeName, TopicName } from "@pulsewire/protocol";

/**
 * Returns the name of a topic's managed ledger: `tenant/namespace/persistent/encoded`, or
 * `tenant/namespace/segment/encoded/0000-ffff-0` for a segment.
 */
export function managedLedgerName({ namespace, domain, localName }: TopicName): string {
  const steps = domain === "segment" ? localName.split("/") : [localName];
  return [namespace, domain, ...steps.map(encodeName)].join("/");
}

/** Returns the topic of a managed ledger. `encoded` is the last part of the ledger's name. */
export function topicOfLedger(namespace: string, encoded: string): TopicName {
  return TopicName.parse(`persistent://${namespace}/${decodeName(encoded)}`);
}

/** Returns the full name of the topic that has a managed ledger, which can be its log of pending acknowledgements. */
export function topicNameOfLedger(ledgerName: string): string {
  const [tenant, namespace, domain, ...steps] = ledgerName.split("/");
  return `${domain === "segment" ? domain : "persistent"}://${tenant}/${namespace}/${steps.map(decodeName).join("/")}`;
}

/** Pulsar's paths in the metadata store. */
export const paths = {
  tenants: "/admin/policies",
  tenant: (tenant: string): string => `/admin/policies/${tenant}`,
  namespace: (namespace: string): string => `/admin/policies/${namespace}`,
  clusters: "/admin/clusters",
  cluster: (cluster: string): string => `/admin/clusters/${cluster}`,
  resourceGroups: "/admin/resourcegroups",
  isolationPolicies: "/admin/isolation-policies",
  clusterMigrations: "/admin/cluster-migrations",
  localPoliciesOfAll: "/admin/local-policies",
  resourceQuotas: "/loadbalance/resource-quota",
  unfinishedDeletions: "/admin/unfinished-deletions",
  unfinishedSeeds: "/admin/unfinished-seeds",
  dynamicSettings: "/admin/configuration",
  allPartitionedTopics: "/admin/partitioned-topics",
  partitionedTopics: (namespace: string, domain: string): string => `/admin/partitioned-topics/${namespace}/${domain}`,
  partitionedTopic: (topic: TopicName): string =>
    `/admin/partitioned-topics/${topic.namespace}/${topic.domain}/${encodeName(topic.localName)}`,
  allScalableTopics: "/topics",
  scalableTopics: (namespace: string): string => `/topics/${namespace}`,
  scalableTopic: (topic: TopicName): string => `/topics/${topic.namespace}/${encodeName(topic.localName)}`,
  segmentLedgers: (topic: TopicName): string =>
    `/managed-ledgers/${topic.namespace}/segment/${encodeName(topic.localName)}`,
  ledgers: (namespace: string): string => `/managed-ledgers/${namespace}/persistent`,
  ledger: (topic: TopicName): string => `/managed-ledgers/${managedLedgerName(topic)}`,
  schema: (topic: TopicName): string => `/schemas/${topic.namespace}/${encodeName(topic.localName)}`,
  digests: "/pulsewire/digests",
  upgradedPolicies: "/pulsewire/upgraded-policies",
  allTopicPolicies: "/admin/topic-policies",
  topicPoliciesOf: (namespace: string, domain: string): string => `/admin/topic-policies/${namespace}/${domain}`,
  topicPolicies: (topic: TopicName): string => `/admin/topic-policies/${managedLedgerName(topic)}`,
  topicProperties: (topic: TopicName): string => `/admin/topic-properties/${managedLedgerName(topic)}`,
  localPolicies: (namespace: string): string => `/admin/local-policies/${namespace}`,
  topicEpoch: (topic: TopicName): string => `/admin/topic-epochs/${managedLedgerName(topic)}`,
  /** The folders that describe the topics of a namespace. */
  topicRecordsOf: (namespace: string): string[] =>
    ["/schemas", "/admin/topic-policies", "/admin/topic-properties", "/admin/topic-epochs"].map(
      (root) => `${root}/${namespace}`,
    ),
  brokers: "/loadbalance/brokers",
  broker: (brokerId: string): string => `/loadbalance/brokers/${brokerId}`,
  bundle: (bundle: string): string => `/namespace/${bundle}`,
  producerNames: "/counters/producer-name",
} as const;
