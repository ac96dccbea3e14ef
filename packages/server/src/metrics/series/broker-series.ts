import { COMPACTION_CURSOR, isSystemTopic } from "@pulsewire/protocol";
import { gauge, type Series } from "./series.ts";
import { backlogOf, type StorageStats } from "./storage-series.ts";
import type { TopicSample } from "./topic-series.ts";

/** The sums of all topics. */
export class BrokerTotals {
  topics = 0;
  subscriptions = 0;
  producers = 0;
  consumers = 0;
  msgRateIn = 0;
  msgRateOut = 0;
  msgThroughputIn = 0;
  msgThroughputOut = 0;
  entryRateIn = 0;
  entryReadRate = 0;
  msgBacklog = 0;
  storedBytes = 0;
  storageSize = 0;
  bytesIn = 0;
  bytesOut = 0;
  systemBytesIn = 0;
  systemBytesOut = 0;
  evictionsBySize = 0;
  evictionsByAge = 0;

  addStored(stats: StorageStats): void {
    this.subscriptions += stats.subscriptions.size;
    this.msgBacklog += backlogOf(stats);
    this.storedBytes += stats.storedBytes;
    this.storageSize += stats.storageSize;
  }

  addLoaded({ topic, stats, rates }: TopicSample): void {
    this.topics++;
    this.producers += stats.publishers.length;
    for (const { consumers } of stats.subscriptions.values()) this.consumers += consumers.length;
    this.msgRateIn += rates.msgRateIn;
    this.msgRateOut += rates.msgRateOut;
    this.msgThroughputIn += rates.msgThroughputIn;
    this.msgThroughputOut += rates.msgThroughputOut;
    this.entryRateIn += rates.entryRateIn;
    this.entryReadRate += rates.entryReadRate;
    this[isSystemTopic(topic) ? "systemBytesIn" : "bytesIn"] += stats.bytesInCounter;
    const systemBytesOut = stats.subscriptions.get(COMPACTION_CURSOR)?.bytesOutCounter ?? 0;
    this.systemBytesOut += systemBytesOut;
    this.bytesOut += stats.bytesOutCounter - systemBytesOut;
    this.evictionsBySize += stats.backlog?.evictionsBySize ?? 0;
    this.evictionsByAge += stats.backlog?.evictionsByAge ?? 0;
  }
}

const EVICTIONS = "pulsar_broker_storage_backlog_quota_exceeded_evictions_total";

/** Metrics of all topics together, with the label `cluster`. */
export const BROKER_SERIES: readonly Series<BrokerTotals>[] = [
  gauge("pulsar_broker_topics_count", "Loaded topics", (t) => t.topics),
  gauge("pulsar_broker_subscriptions_count", "Subscriptions", (t) => t.subscriptions),
  gauge("pulsar_broker_producers_count", "Connected producers", (t) => t.producers),
  gauge("pulsar_broker_consumers_count", "Connected consumers", (t) => t.consumers),
  gauge("pulsar_broker_rate_in", "Messages published per second", (t) => t.msgRateIn),
  gauge("pulsar_broker_rate_out", "Messages delivered per second", (t) => t.msgRateOut),
  gauge("pulsar_broker_throughput_in", "Bytes published per second", (t) => t.msgThroughputIn),
  gauge("pulsar_broker_throughput_out", "Bytes delivered per second", (t) => t.msgThroughputOut),
  gauge("pulsar_broker_in_bytes_total", "Bytes published", (t) => t.bytesIn, 'system_topic="false"'),
  gauge("pulsar_broker_in_bytes_total", "", (t) => t.systemBytesIn, 'system_topic="true"'),
  gauge("pulsar_broker_out_bytes_total", "Bytes delivered", (t) => t.bytesOut, 'system_subscription="false"'),
  gauge("pulsar_broker_out_bytes_total", "", (t) => t.systemBytesOut, 'system_subscription="true"'),
  gauge("pulsar_broker_msg_backlog", "Unacknowledged entries", (t) => t.msgBacklog),
  gauge("pulsar_broker_storage_size", "Stored bytes, including all copies", (t) => t.storedBytes),
  gauge("pulsar_broker_storage_logical_size", "Stored bytes of one copy", (t) => t.storageSize),
  gauge("pulsar_broker_storage_write_rate", "Entries stored per second", (t) => t.entryRateIn),
  gauge("pulsar_broker_storage_read_rate", "Entries read from ledgers per second", (t) => t.entryReadRate),
  gauge(EVICTIONS, "Times that messages were evicted from a backlog", (t) => t.evictionsBySize, 'quota_type="size"'),
  gauge(EVICTIONS, "", (t) => t.evictionsByAge, 'quota_type="time"'),
];
