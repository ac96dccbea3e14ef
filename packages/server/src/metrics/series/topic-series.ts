import type { CompactionStats, TopicStats } from "../../broker/topic/topic-statistics.ts";
import type { TopicRates } from "../rate-sampler.ts";
import { gauge, type Series } from "./series.ts";
import type { StorageSample } from "./storage-series.ts";

/** The statistics of a loaded topic. */
export interface TopicSample extends StorageSample {
  readonly stats: TopicStats;
  readonly rates: TopicRates;
}

const SIZES = ["128", "512", "1_kb", "2_kb", "4_kb", "16_kb", "100_kb", "1_mb", "overflow"];
const LATENCIES = ["le_0_5", "le_1", "le_5", "le_10", "le_20", "le_50", "le_100", "le_200", "le_1000", "overflow"];

function sum(stats: TopicStats, of: (subscription: { consumers: readonly unknown[] }) => number) {
  let total = 0;
  for (const subscription of stats.subscriptions.values()) total += of(subscription);
  return total;
}

/**
 * The series of the time to store entries. Pulsar has two of them, with and without the broker's own work. Both contain
 * the time with this work here, because that is the only one that is measured.
 */
function latencySeries(prefix: string, help: string): Series<TopicSample>[] {
  return [
    ...LATENCIES.map((bound, i) =>
      gauge<TopicSample>(`${prefix}_${bound}`, help, (s) => s.rates.latencies.counts[i] ?? 0),
    ),
    gauge(`${prefix}_count`, help, (s) => s.rates.latencies.count),
    gauge(`${prefix}_sum`, `${help}, total in microseconds`, (s) => Math.round(s.rates.latencies.sum * 1000)),
  ];
}

function compactionSeries(): Series<TopicSample>[] {
  const of = (name: string, help: string, value: (stats: CompactionStats) => number): Series<TopicSample> =>
    gauge(`pulsar_compaction_${name}`, help, ({ stats }) =>
      stats.compaction === undefined ? 0 : value(stats.compaction),
    );
  return [
    of("removed_event_count", "Messages removed by compactions", ({ removed }) => removed),
    of("succeed_count", "Successful compactions", ({ succeeded }) => succeeded),
    of("failed_count", "Failed compactions", ({ failed }) => failed),
    of("duration_time_in_mills", "Duration of the last compaction", (s) => s.lastCompactionDurationTimeInMills),
    of("compacted_entries_count", "Compacted entries", ({ entries }) => entries),
    of("compacted_entries_size", "Bytes of the compacted entries", ({ sizeBytes }) => sizeBytes),
  ];
}

/** Metrics of a loaded topic, with the labels `cluster`, `namespace` and `topic`. */
export const TOPIC_SERIES: readonly Series<TopicSample>[] = [
  gauge("pulsar_producers_count", "Connected producers", ({ stats }) => stats.publishers.length),
  gauge("pulsar_consumers_count", "Connected consumers", ({ stats }) => sum(stats, (s) => s.consumers.length)),
  gauge("pulsar_rate_in", "Messages published per second", ({ rates }) => rates.msgRateIn),
  gauge("pulsar_rate_out", "Messages delivered per second", ({ rates }) => rates.msgRateOut),
  gauge("pulsar_throughput_in", "Bytes published per second", ({ rates }) => rates.msgThroughputIn),
  gauge("pulsar_throughput_out", "Bytes delivered per second", ({ rates }) => rates.msgThroughputOut),
  gauge("pulsar_average_msg_size", "Average size of a published message in bytes", ({ rates }) =>
    rates.msgRateIn === 0 ? 0 : rates.msgThroughputIn / rates.msgRateIn,
  ),
  gauge("pulsar_in_messages_total", "Messages published", ({ stats }) => stats.msgInCounter),
  gauge("pulsar_in_bytes_total", "Bytes published", ({ stats }) => stats.bytesInCounter),
  gauge(
    "pulsar_publish_rate_limit_times",
    "Times that producers had to wait",
    ({ stats }) => stats.publishRateLimitedTimes,
  ),
  gauge(
    "pulsar_storage_backlog_age_seconds",
    "Age of the oldest unacknowledged message, or -1 if unknown",
    ({ stats }) => stats.backlog?.oldest?.ageSeconds ?? -1,
  ),
  gauge(
    "pulsar_storage_backlog_quota_limit",
    "Backlog quota in bytes, or -1",
    ({ stats }) => stats.backlog?.limitSize ?? -1,
  ),
  gauge(
    "pulsar_storage_backlog_quota_limit_time",
    "Backlog quota in seconds, or -1",
    ({ stats }) => stats.backlog?.limitTime ?? -1,
  ),
  gauge(
    "pulsar_storage_backlog_quota_exceeded_evictions_total",
    "Times that messages were evicted from the backlog",
    ({ stats }) => stats.backlog?.evictionsBySize ?? 0,
    'quota_type="size"',
  ),
  gauge(
    "pulsar_storage_backlog_quota_exceeded_evictions_total",
    "",
    ({ stats }) => stats.backlog?.evictionsByAge ?? 0,
    'quota_type="time"',
  ),
  gauge("pulsar_txn_tb_active_total", "Open transactions", ({ stats }) => stats.transactions?.ongoing ?? 0),
  gauge("pulsar_txn_tb_committed_total", "Committed transactions", ({ stats }) => stats.transactions?.committed ?? 0),
  gauge("pulsar_txn_tb_aborted_total", "Aborted transactions", ({ stats }) => stats.transactions?.aborted ?? 0),
  gauge("pulsar_storage_write_rate", "Entries stored per second", ({ rates }) => rates.entryRateIn),
  gauge("pulsar_storage_read_rate", "Entries read from ledgers per second", ({ rates }) => rates.entryReadRate),
  ...latencySeries("pulsar_storage_write_latency", "Entries by the time to publish them"),
  ...latencySeries("pulsar_storage_ledger_write_latency", "Entries by the time to store them"),
  ...SIZES.map((bound, i) =>
    gauge<TopicSample>(`pulsar_entry_size_le_${bound}`, "Entries by size", (s) => s.rates.sizes.counts[i] ?? 0),
  ),
  ...compactionSeries(),
  gauge("pulsar_entry_size_count", "Entries in the last period", (s) => s.rates.sizes.count),
  gauge("pulsar_entry_size_sum", "Bytes of entries in the last period", (s) => s.rates.sizes.sum),
];
