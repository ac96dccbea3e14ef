export { AdminError } from "./http/admin-error.ts";
export type { AdminRequest, Method, RequestOptions } from "./http/admin-http.ts";
export type { AdminOptions } from "./http/admin-options.ts";
export type { BacklogQuotas } from "./policies/backlog-quotas.ts";
export type { AuthAction } from "./policies/permissions.ts";
export type {
  AutoTopicCreation,
  BacklogQuota,
  BacklogQuotaType,
  Bundles,
  DelayedDeliveryPolicies,
  DispatchRate,
  InactiveTopicPolicies,
  NamespaceOptions,
  NamespacePolicy,
  NamespacePolicyValues,
  PersistencePolicies,
  Policies,
  PublishRate,
  RetentionPolicies,
  SchemaCompatibilityStrategy,
  SubscribeRate,
  SubscriptionPolicy,
  SubscriptionPolicyValues,
  SubscriptionTypeName,
  TopicPolicy,
  TopicPolicyValues,
} from "./policies/policies.ts";
export type { PolicyOptions } from "./policies/policy-requests.ts";
/** @internal The commands of `pulsewire` build their requests from the same table. */
export { type PolicyChange, policyChange } from "./policies/policy-requests.ts";
/** @internal */
export { type PolicyScope, policyNames } from "./policies/policy-table.ts";
export type { JobState, QueueJob, QueueStatus } from "./queues/job-states.ts";
export { QueueAdmin } from "./queues/queue-admin.ts";
export type { QueueAdminOptions } from "./queues/queue-admin-options.ts";
export type { Bookies, Brokers, LeaderBroker, Lookups, TopicOwner } from "./resources/brokers.ts";
export type { ClusterData, Clusters } from "./resources/clusters.ts";
export type { Namespaces, SplitOptions, UnloadBundleOptions } from "./resources/namespaces.ts";
export type { ResourceGroupLimits, ResourceGroups } from "./resources/resource-groups.ts";
export type { SchemaPayload, Schemas, StoredSchema } from "./resources/schemas.ts";
export type {
  ConsumerStats,
  CursorStats,
  InternalStats,
  LedgerStats,
  PartitionedTopicStats,
  PublisherStats,
  ScalableTopicStats,
  SubscriptionStats,
  TopicStats,
} from "./resources/stats.ts";
export type { StoredMessage } from "./resources/stored-message.ts";
export type { DeleteSubscriptionOptions, SubscriptionPosition, Subscriptions } from "./resources/subscriptions.ts";
export type { DeleteOptions, TenantInfo, Tenants } from "./resources/tenants.ts";
export type { CreateTopicOptions, LongRunningStatus, TopicDomainName, Topics } from "./resources/topics.ts";
