import type { TopicName } from "@pulsewire/protocol";
import type { BookieHealth, RecoveryStatistics } from "../bookkeeper/index.ts";
import type { SnapshotCounters } from "../broker/features/replication/replication-context.ts";
import type { TransactionCoordinator } from "../broker/features/transactions/coordinator.ts";
import type { Resources } from "../broker/resources/resources.ts";
import type { Controllers } from "../broker/scalable/controller/controllers.ts";
import type { MetricSettings } from "../broker/settings/metric-settings.ts";
import type { LoadTimes } from "../broker/topic/load-times.ts";
import type { EntryCacheInfo, ManagedLedger } from "../managed-ledger/index.ts";
import type { MetadataStatistics } from "../metadata/index.ts";
import type { OffloadStatistics } from "../offload/offload-statistics.ts";
import type { BookieSample } from "./bookie-metrics.ts";
import type { ConnectionSample } from "./connection-metrics.ts";
import type { LoadSource } from "./load-metrics.ts";
import type { RateSampler } from "./rate-sampler.ts";
import type { UnloadedSample } from "./series/storage-series.ts";
import type { TopicSample } from "./series/topic-series.ts";

/** Where the metrics of a cluster come from. */
export interface MetricsSource {
  clusterName: string;
  /** Requests to the metadata store. */
  metadata: MetadataStatistics;
  /** Whether metadata cannot be written. */
  metadataFailing: boolean;
  /** The counters of auto-recovery, with BookKeeper's names. */
  recovery: RecoveryStatistics;
  /** The size of the entries of all bookies without a data directory. */
  entryPool: { readonly memoryBytes: number; readonly fileBytes: number };
  /** The use of tiered storage. */
  offloads: OffloadStatistics;
  /** Whether the cluster can store messages. */
  healthy(): boolean;
  topics(): Iterable<TopicSample>;
  unloadedTopics(): Iterable<UnloadedSample>;
  /** The managed ledgers of all loaded topics. */
  ledgers(): Iterable<{ name: TopicName; ledger: ManagedLedger }>;
  /** The load times of each broker's topics. */
  loadTimes(): readonly LoadTimes[];
  readonly resources: Resources;
  bookies(): Iterable<BookieSample>;
  /** The state of all bookies, including those that did not start. */
  bookieHealth(): Iterable<BookieHealth>;
  rackOf(bookie: string): string;
  /** The connections of each broker. */
  connections(): readonly ConnectionSample[];
  readonly load: LoadSource;
  /** The loaded transaction coordinators of all brokers. */
  coordinators(): readonly TransactionCoordinator[];
  /** The controllers of scalable topics of each broker. */
  scalableTopics(): readonly Controllers[];
  readonly settings: MetricSettings;
  readonly rates: Pick<RateSampler, "ratesOf">;
  /** The snapshots of replicated subscriptions of each broker. */
  snapshots(): Iterable<SnapshotCounters>;
  /** The entry caches of the brokers. */
  caches(): Iterable<EntryCacheInfo>;
}
