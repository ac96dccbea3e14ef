import type { TopicName } from "@pulsewire/protocol";
import type { TopicStats } from "../../broker/topic/topic-statistics.ts";
import type { StoredCursor, StoredLog } from "../../managed-ledger/stored-log.ts";
import { offloadedBytesOf } from "../../managed-ledger/tiered/tiered-ledgers.ts";
import { gauge, type Series } from "./series.ts";

/** A stored topic that no broker has loaded. */
export interface UnloadedSample {
  readonly name: TopicName;
  readonly log: StoredLog;
  readonly subscriptions: readonly StoredCursor[];
  readonly writeQuorum: number;
}

/** The statistics that a topic also has while it is not loaded. */
export interface StorageStats
  extends Pick<TopicStats, "persistent" | "storedBytes" | "storageSize" | "backlogSize" | "offloadedStorageSize"> {
  readonly subscriptions: ReadonlyMap<string, { readonly msgBacklog: number }>;
}

export interface StorageSample {
  readonly namespace: string;
  readonly topic: string;
  readonly stats: StorageStats;
  /** Additional labels from the properties of the topic. Default: none. */
  readonly labels?: Readonly<Record<string, string>>;
}

export function storageSampleOf({
  name,
  log: { list, cursors },
  subscriptions,
  writeQuorum,
}: UnloadedSample): StorageSample {
  const stats: StorageStats = {
    persistent: true,
    storedBytes: list.sizeBytes * writeQuorum,
    storageSize: list.sizeBytes,
    backlogSize: list.bytesKeptBy(cursors[0]?.markDeleted),
    offloadedStorageSize: offloadedBytesOf(list.slots),
    subscriptions: new Map(subscriptions.map((cursor) => [cursor.name, { msgBacklog: cursor.backlogEntries }])),
  };
  return { namespace: name.namespace, topic: name.toString(), stats };
}

/** Returns the unacknowledged entries of all subscriptions. */
export function backlogOf({ subscriptions }: StorageStats): number {
  let total = 0;
  for (const { msgBacklog } of subscriptions.values()) total += msgBacklog;
  return total;
}

/** Metrics of every stored topic, with the labels `cluster`, `namespace` and `topic`. */
export const STORAGE_SERIES: readonly Series<StorageStats>[] = [
  gauge("pulsar_subscriptions_count", "Subscriptions", (stats) => stats.subscriptions.size),
  gauge("pulsar_msg_backlog", "Unacknowledged entries of all subscriptions", backlogOf),
  gauge("pulsar_storage_size", "Stored bytes, including all copies", (stats) => stats.storedBytes),
  gauge("pulsar_storage_logical_size", "Stored bytes of one copy", (stats) => stats.storageSize),
  gauge(
    "pulsar_storage_backlog_size",
    "Stored bytes from the first ledger that the slowest subscription needs",
    (stats) => stats.backlogSize,
  ),
  gauge("pulsar_storage_offloaded_size", "Bytes in tiered storage", (stats) => stats.offloadedStorageSize),
];

/** The metric of every stored subscription, with the label `subscription` and those of its topic. */
export const BACKLOG_SERIES: Series<number> = gauge(
  "pulsar_subscription_back_log",
  "Unacknowledged entries",
  (entries) => entries,
);
