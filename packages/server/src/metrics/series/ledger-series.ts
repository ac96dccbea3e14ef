import { gauge, type Series } from "./series.ts";
import { backlogOf, type StorageStats } from "./storage-series.ts";
import type { TopicSample } from "./topic-series.ts";

/** The managed ledgers of a namespace. */
export class NamespaceLedgers {
  topics = 0;
  /** Number of persistent topics. */
  count = 0;
  bytesRate = 0;
  storedBytesRate = 0;
  entryRate = 0;
  msgBacklog = 0;
  storageSize = 0;
  /** Entries of the last period by size, and by the time to store them. */
  readonly sizes: number[] = new Array(9).fill(0);
  readonly latencies: number[] = new Array(10).fill(0);

  addStored(stats: StorageStats): void {
    if (!stats.persistent) return;
    this.count++;
    this.msgBacklog += backlogOf(stats);
    this.storageSize += stats.storageSize;
  }

  addLoaded({ stats, rates }: TopicSample): void {
    this.topics++;
    if (!stats.persistent) return;
    this.bytesRate += rates.msgThroughputIn;
    this.storedBytesRate +=
      rates.msgThroughputIn * (stats.storageSize === 0 ? 1 : stats.storedBytes / stats.storageSize);
    this.entryRate += rates.entryRateIn;
    for (const [i, count] of rates.sizes.counts.entries()) (this.sizes[i] as number) += count;
    for (const [i, count] of rates.latencies.counts.entries()) (this.latencies[i] as number) += count;
  }
}

const SIZES = ["0.0", "128.0", "512.0", "1024.0", "2084.0", "4096.0", "16384.0", "102400.0", "1232896.0"];
const LATENCIES = ["0.0", "0.5", "1.0", "5.0", "10.0", "20.0", "50.0", "100.0", "200.0", "1000.0"];

/** Returns a series for each bucket. Pulsar labels a bucket with both of its bounds. */
function buckets(
  name: string,
  help: string,
  bounds: readonly string[],
  of: (ledgers: NamespaceLedgers) => readonly number[],
): Series<NamespaceLedgers>[] {
  const inner = bounds
    .slice(1)
    .map((upper, i) =>
      gauge<NamespaceLedgers>(name, help, (ledgers) => of(ledgers)[i] ?? 0, `quantile="${bounds[i]}_${upper}"`),
    );
  return [...inner, gauge(`${name}_OVERFLOW`, help, (ledgers) => of(ledgers)[inner.length] ?? 0)];
}

/** Metrics of the managed ledgers of a namespace, with the labels `cluster` and `namespace`. */
export const LEDGER_SERIES: readonly Series<NamespaceLedgers>[] = [
  gauge("pulsar_ml_AddEntryBytesRate", "Bytes added per second", (l) => l.bytesRate),
  gauge(
    "pulsar_ml_AddEntryWithReplicasBytesRate",
    "Bytes added per second, including all copies",
    (l) => l.storedBytesRate,
  ),
  gauge("pulsar_ml_AddEntryMessagesRate", "Entries added per second", (l) => l.entryRate),
  gauge("pulsar_ml_NumberOfMessagesInBacklog", "Unacknowledged entries", (l) => l.msgBacklog),
  gauge("pulsar_ml_StoredMessagesSize", "Stored bytes of one copy", (l) => l.storageSize),
  ...buckets("pulsar_ml_EntrySizeBuckets", "Entries by size", SIZES, (l) => l.sizes),
  ...buckets("pulsar_ml_AddEntryLatencyBuckets", "Entries by the time to add them", LATENCIES, (l) => l.latencies),
];
