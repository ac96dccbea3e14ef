import { count, flag, positive, positiveOrOff, type SettingTable } from "../../setting-table.ts";

/** Settings of geo-replication. */
export interface ReplicationSettings {
  /** Whether a new replicator starts with the messages that the topic already has. Default: `latest`, without them. */
  replicationStartAt: "earliest" | "latest";
  /** Maximum number of messages that a replicator has sent, but that the other cluster has not stored yet. Default: 1000. */
  replicationProducerQueueSize: number;
  /** Number of connections to each broker of another cluster. Default: 16. */
  replicationConnectionsPerBroker: number;
  /** Seconds without messages after which a replicator disconnects. Default: 86,400. */
  brokerReplicationInactiveThresholdSeconds: number;
  /** Seconds between two checks for replicated topics that no broker has loaded. Default: 600. */
  replicationPolicyCheckDurationSeconds: number;
  /** Creates the topics of a replicated namespace in the other clusters too. Default: true. */
  createTopicToRemoteClusterForReplication: boolean;
  /** Lets subscriptions have the same position in all clusters. Default: true. */
  enableReplicatedSubscriptions: boolean;
  /** Milliseconds between two snapshots of the positions. Default: 1000. */
  replicatedSubscriptionsSnapshotFrequencyMillis: number;
  /** Seconds after which an incomplete snapshot is abandoned. Default: 30. */
  replicatedSubscriptionsSnapshotTimeoutSeconds: number;
  /** Maximum number of snapshots that a subscription remembers. Default: 30. */
  replicatedSubscriptionsSnapshotMaxCachedPerSubscription: number;
  /**
   * Seconds between two checks for loaded topics that have to migrate. With 0, they only migrate after an unload. Only
   * applies with `pulsarVersion`. Default: 0.
   */
  clusterMigrationCheckDurationSeconds: number;
}

export const REPLICATION_SETTINGS: SettingTable<ReplicationSettings> = {
  replicationStartAt: [{ kind: "choice", of: ["earliest", "latest"] }, "latest"],
  replicationProducerQueueSize: [positive, 1000],
  replicationConnectionsPerBroker: [positive, 16],
  brokerReplicationInactiveThresholdSeconds: [positiveOrOff, 86_400],
  replicationPolicyCheckDurationSeconds: [positiveOrOff, 600],
  createTopicToRemoteClusterForReplication: [flag, true],
  enableReplicatedSubscriptions: [flag, true],
  replicatedSubscriptionsSnapshotFrequencyMillis: [positive, 1000],
  replicatedSubscriptionsSnapshotTimeoutSeconds: [positive, 30],
  replicatedSubscriptionsSnapshotMaxCachedPerSubscription: [positive, 30],
  clusterMigrationCheckDurationSeconds: [count, 0],
};
