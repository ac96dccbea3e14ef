import type { Clock, Random } from "@pulsewire/runtime";
import type { PartitionedTopics } from "../../resources/partitioned-topics.ts";
import type { Schemas } from "../../resources/schemas.ts";
import type { BrokerSettings } from "../../settings/broker-settings.ts";
import type { RemoteCluster } from "./remote-cluster.ts";

/** Counts the snapshots that replicated subscriptions need, for all topics of a broker. */
export class SnapshotCounters {
  /** Snapshots for which answers are missing. */
  pending = 0;
  /** Snapshots that were abandoned, because a cluster did not answer in time. */
  timedOut = 0;
  completed = 0;
  /** The time that the completed snapshots took, in ms. */
  completedMs = 0;
}

/** What all replicators of a broker share. */
export interface ReplicationContext {
  readonly clock: Clock;
  readonly random: Random;
  readonly settings: BrokerSettings;
  readonly clusterName: string;
  readonly schemas: Pick<Schemas, "get">;
  readonly partitionedTopics: Pick<PartitionedTopics, "partitions">;
  readonly snapshots: SnapshotCounters;
  /** Returns another cluster. Rejects if it is unknown. */
  remote(cluster: string): Promise<RemoteCluster>;
  /** Called with the reason when a replicator cannot connect. */
  onError(error: unknown): void;
}
