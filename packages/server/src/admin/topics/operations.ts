import type { OperationRow } from "../operation.ts";
import * as quotas from "../policies/backlog-quotas.ts";
import { getTopicOffload, removeTopicOffload, setTopicOffload } from "../policies/offload-policies.ts";
import * as permissions from "../policies/permissions.ts";
import { topicPolicyOperations } from "../policies/policy-operations.ts";
import * as rates from "../policies/subscription-rates.ts";
import * as switches from "../policies/switches.ts";
import { TOPIC_POLICIES } from "../policies/topic-policies.ts";
import { analyzeBacklog } from "./analyze-backlog.ts";
import * as compaction from "./compaction.ts";
import * as cursors from "./cursors.ts";
import { getLedgerInfo } from "./ledger-info.ts";
import * as lifecycle from "./lifecycle.ts";
import * as lists from "./lists.ts";
import * as messages from "./messages.ts";
import { getOfflineBacklog } from "./offline-backlog.ts";
import { getOffloadStatus, triggerOffload } from "./offload.ts";
import * as partitions from "./partitions.ts";
import * as properties from "./properties.ts";
import * as replicated from "./replicated-status.ts";
import * as replication from "./replication-clusters.ts";
import * as shadows from "./shadow-topics.ts";
import * as stats from "./stats.ts";
import * as subscriptions from "./subscriptions.ts";

const NAMESPACE = "/:tenant/:namespace";
const TOPIC = `${NAMESPACE}/:topic`;
const SUBSCRIPTION = `${TOPIC}/subscription/:subscription`;

/** The operations on topics: `/admin/v2/persistent` and `/admin/v2/non-persistent`. */
export const TOPIC_OPERATIONS: readonly OperationRow[] = [
  ["GET", NAMESPACE, "getList", "namespace GET_TOPICS", lists.listTopics],
  ["GET", `${NAMESPACE}/partitioned`, "getPartitionedTopicList", "namespace GET_TOPICS", lists.listPartitionedTopics],
  ["PUT", TOPIC, "createNonPartitionedTopic", "namespace CREATE_TOPIC", lifecycle.createTopic],
  ["DELETE", TOPIC, "deleteTopic", "namespace DELETE_TOPIC", lifecycle.removeTopic],
  ["PUT", `${TOPIC}/unload`, "unloadTopic", "topic UNLOAD", lifecycle.unloadTopic],
  ["POST", `${TOPIC}/terminate`, "terminate", "topic TERMINATE", lifecycle.terminateTopic],
  [
    "POST",
    `${TOPIC}/terminate/partitions`,
    "terminatePartitionedTopic",
    "topic TERMINATE",
    lifecycle.terminatePartitions,
  ],
  ["POST", `${TOPIC}/trim`, "trimTopic", "topic TRIM_TOPIC", lifecycle.trimTopic],
  ["DELETE", `${TOPIC}/truncate`, "truncateTopic", "tenant ADMINISTER", lifecycle.truncateTopic],

  ["GET", `${TOPIC}/partitions`, "getPartitionedMetadata", "topic LOOKUP", partitions.getPartitions],
  ["PUT", `${TOPIC}/partitions`, "createPartitionedTopic", "namespace CREATE_TOPIC", partitions.createPartitions],
  ["POST", `${TOPIC}/partitions`, "updatePartitionedTopic", "topic WRITE", partitions.updatePartitions],
  ["DELETE", `${TOPIC}/partitions`, "deletePartitionedTopic", "namespace DELETE_TOPIC", partitions.deletePartitions],
  [
    "POST",
    `${TOPIC}/createMissedPartitions`,
    "createMissedPartitions",
    "topic LOOKUP",
    partitions.createMissedPartitions,
  ],

  ["GET", `${TOPIC}/stats`, "getStats", "topic GET_STATS", stats.getStats],
  ["GET", `${TOPIC}/partitioned-stats`, "getPartitionedStats", "topic GET_STATS", stats.getPartitionedStats],
  ["GET", `${TOPIC}/internalStats`, "getInternalStats", "topic GET_STATS", stats.getInternalStats],
  [
    "GET",
    `${TOPIC}/partitioned-internalStats`,
    "getPartitionedStatsInternal",
    "topic GET_STATS",
    stats.getPartitionedInternalStats,
  ],
  ["GET", `${TOPIC}/internal-info`, "getManagedLedgerInfo", "topic GET_STATS", getLedgerInfo],
  ["PUT", `${TOPIC}/backlogSize`, "getBacklogSizeByMessageId", "topic GET_BACKLOG_SIZE", stats.getBacklogSize],
  ["GET", `${TOPIC}/backlog`, "getBacklog", "topic GET_BACKLOG_SIZE", getOfflineBacklog],

  ["GET", `${TOPIC}/properties`, "getProperties", "topic GET_METADATA", properties.getTopicProperties],
  ["PUT", `${TOPIC}/properties`, "updateProperties", "topic UPDATE_METADATA", properties.updateTopicProperties],
  ["DELETE", `${TOPIC}/properties`, "removeProperties", "topic DELETE_METADATA", properties.removeTopicProperty],

  ["GET", `${TOPIC}/lastMessageId`, "getLastMessageId", "topic PEEK_MESSAGES", messages.getLastMessageId],
  [
    "GET",
    `${TOPIC}/messageid/:timestamp`,
    "getMessageIdByTimestamp",
    "topic PEEK_MESSAGES",
    messages.getMessageIdByTime,
  ],
  ["GET", `${TOPIC}/getMessageIdByIndex`, "getMessageIDByIndex", "topic PEEK_MESSAGES", messages.getMessageIdByIndex],
  ["GET", `${TOPIC}/examinemessage`, "examineMessage", "topic PEEK_MESSAGES", messages.examineMessage],
  ["GET", `${TOPIC}/ledger/:ledgerId/entry/:entryId`, "getMessageById", "topic PEEK_MESSAGES", messages.getMessage],
  ["GET", `${SUBSCRIPTION}/position/:position`, "peekNthMessage", "topic PEEK_MESSAGES", messages.peekMessage],

  ["GET", `${TOPIC}/subscriptions`, "getSubscriptions", "topic GET_SUBSCRIPTIONS", subscriptions.listSubscriptions],
  ["PUT", SUBSCRIPTION, "createSubscription", "topic SUBSCRIBE", subscriptions.createSubscription],
  ["DELETE", SUBSCRIPTION, "deleteSubscription", "topic UNSUBSCRIBE", subscriptions.deleteSubscription],
  [
    "GET",
    `${SUBSCRIPTION}/properties`,
    "getSubscriptionProperties",
    "topic CONSUME",
    subscriptions.getSubscriptionProperties,
  ],
  [
    "PUT",
    `${SUBSCRIPTION}/properties`,
    "updateSubscriptionProperties",
    "topic SUBSCRIBE",
    subscriptions.setSubscriptionProperties,
  ],
  ["POST", `${SUBSCRIPTION}/analyzeBacklog`, "analyzeSubscriptionBacklog", "topic CONSUME", analyzeBacklog],
  ["POST", `${SUBSCRIPTION}/skip_all`, "skipAllMessages", "topic SKIP", cursors.skipAll],
  ["POST", `${SUBSCRIPTION}/skip/:count`, "skipMessages", "topic SKIP", cursors.skip],
  ["POST", `${SUBSCRIPTION}/resetcursor`, "resetCursorOnPosition", "topic RESET_CURSOR", cursors.resetToMessage],
  ["POST", `${SUBSCRIPTION}/resetcursor/:timestamp`, "resetCursor", "topic RESET_CURSOR", cursors.resetToTime],
  ["POST", `${SUBSCRIPTION}/expireMessages`, "expireTopicMessages", "topic EXPIRE_MESSAGES", cursors.expireByPosition],
  [
    "POST",
    `${SUBSCRIPTION}/expireMessages/:seconds`,
    "expireTopicMessages",
    "topic EXPIRE_MESSAGES",
    cursors.expireByAge,
  ],
  [
    "POST",
    `${TOPIC}/all_subscription/expireMessages/:seconds`,
    "expireMessagesForAllSubscriptions",
    "topic EXPIRE_MESSAGES",
    cursors.expireAllByAge,
  ],
  [
    "GET",
    `${SUBSCRIPTION}/replicatedSubscriptionStatus`,
    "getReplicatedSubscriptionStatus",
    "topic GET_REPLICATED_SUBSCRIPTION_STATUS",
    replicated.getReplicatedStatus,
  ],
  [
    "POST",
    `${SUBSCRIPTION}/replicatedSubscriptionStatus`,
    "setReplicatedSubscriptionStatus",
    "topic SET_REPLICATED_SUBSCRIPTION_STATUS",
    replicated.setReplicatedStatus,
  ],

  ["GET", `${TOPIC}/permissions`, "getPermissionsOnTopic", "tenant ADMINISTER", permissions.getTopicPermissions],
  ["POST", `${TOPIC}/permissions/:role`, "grantPermissionsOnTopic", "tenant ADMINISTER", permissions.grantOnTopic],
  ["DELETE", `${TOPIC}/permissions/:role`, "revokePermissionsOnTopic", "tenant ADMINISTER", permissions.revokeOnTopic],

  ...topicPolicyOperations(TOPIC_POLICIES),
  ["DELETE", `${TOPIC}/policies`, "deleteTopicPolicies", "topic WRITE", quotas.removeAllTopicPolicies],
  ["GET", `${TOPIC}/backlogQuotaMap`, "getBacklogQuotaMap", "topic READ", quotas.getTopicQuotas],
  ["POST", `${TOPIC}/backlogQuota`, "setBacklogQuota", "topic WRITE", quotas.setTopicQuota],
  ["DELETE", `${TOPIC}/backlogQuota`, "removeBacklogQuota", "topic WRITE", quotas.removeTopicQuota],
  [
    "GET",
    `${TOPIC}/:subscription/dispatchRate`,
    "getSubscriptionLevelDispatchRate",
    "topic READ",
    rates.getSubscriptionRate,
  ],
  [
    "POST",
    `${TOPIC}/:subscription/dispatchRate`,
    "setSubscriptionLevelDispatchRate",
    "topic WRITE",
    rates.setSubscriptionRate,
  ],
  [
    "DELETE",
    `${TOPIC}/:subscription/dispatchRate`,
    "removeSubscriptionLevelDispatchRate",
    "topic WRITE",
    rates.removeSubscriptionRate,
  ],
  [
    "GET",
    `${TOPIC}/dispatcherPauseOnAckStatePersistent`,
    "getDispatcherPauseOnAckStatePersistent",
    "topic READ",
    switches.getTopicPause,
  ],
  [
    "POST",
    `${TOPIC}/dispatcherPauseOnAckStatePersistent`,
    "setDispatcherPauseOnAckStatePersistent",
    "topic WRITE",
    switches.setTopicPause,
  ],
  [
    "DELETE",
    `${TOPIC}/dispatcherPauseOnAckStatePersistent`,
    "removeDispatcherPauseOnAckStatePersistent",
    "topic WRITE",
    switches.removeTopicPause,
  ],

  ["GET", `${TOPIC}/replication`, "getReplicationClusters", "topic READ", replication.getTopicClusters],
  ["POST", `${TOPIC}/replication`, "setReplicationClusters", "topic WRITE", replication.setTopicClusters],
  ["DELETE", `${TOPIC}/replication`, "removeReplicationClusters", "topic WRITE", replication.removeTopicClusters],
  ["GET", `${TOPIC}/shadowTopics`, "getShadowTopics", "topic READ", shadows.getShadowTopics],
  ["PUT", `${TOPIC}/shadowTopics`, "setShadowTopics", "topic WRITE", shadows.setShadowTopics],
  ["DELETE", `${TOPIC}/shadowTopics`, "deleteShadowTopics", "topic WRITE", shadows.removeShadowTopics],
  ["GET", `${TOPIC}/compaction`, "compactionStatus", "topic COMPACT", compaction.getCompactionStatus],
  ["PUT", `${TOPIC}/compaction`, "compact", "topic COMPACT", compaction.compact],
  ["GET", `${TOPIC}/offload`, "offloadStatus", "topic OFFLOAD", getOffloadStatus],
  ["PUT", `${TOPIC}/offload`, "triggerOffload", "topic OFFLOAD", triggerOffload],
  ["GET", `${TOPIC}/offloadPolicies`, "getOffloadPolicies", "topic READ", getTopicOffload],
  ["POST", `${TOPIC}/offloadPolicies`, "setOffloadPolicies", "topic WRITE", setTopicOffload],
  ["DELETE", `${TOPIC}/offloadPolicies`, "removeOffloadPolicies", "topic WRITE", removeTopicOffload],
];

/** The operations that only non-persistent topics have. */
export const NON_PERSISTENT_OPERATIONS: readonly OperationRow[] = [
  ["GET", TOPIC, "getListFromBundle", "namespace GET_BUNDLE", lists.listTopicsOfBundle],
];
