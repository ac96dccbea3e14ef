import { flag, list, type SettingTable } from "../../setting-table.ts";

/** Settings that select which metrics the server prints, with Pulsar's names. */
export interface MetricSettings {
  /** Prints the metrics of each topic and subscription. Default: true. */
  exposeTopicLevelMetricsInPrometheus: boolean;
  /** Prints the metrics of each consumer. Default: false. */
  exposeConsumerLevelMetricsInPrometheus: boolean;
  /** Prints the metrics of each producer. Default: false. */
  exposeProducerLevelMetricsInPrometheus: boolean;
  /** Prints the metrics of each namespace's managed ledgers. Default: true. */
  exposeManagedLedgerMetricsInPrometheus: boolean;
  /** Prints the metrics of each cursor. Default: false. */
  exposeManagedCursorMetricsInPrometheus: boolean;
  /** Adds the allowed properties of a topic to its metrics as labels. Default: false. */
  exposeCustomTopicMetricLabelsEnabled: boolean;
  /** The properties of topics that become labels, unless a namespace lists others. Default: none. */
  allowedTopicPropertyKeysForMetrics: readonly string[];
  /**
   * Adds up the producers of a partitioned topic's statistics by their names, and not by their places in each
   * partition's list. Default: false.
   */
  aggregatePublisherStatsByProducerName: boolean;
  /** Prints the partition of a topic as a label of its own. Default: false. */
  splitTopicAndPartitionLabelInPrometheus: boolean;
  /** Includes geo-replication in the metrics. Default: true. */
  replicationMetricsEnabled: boolean;
}

export const METRIC_SETTINGS: SettingTable<MetricSettings> = {
  exposeTopicLevelMetricsInPrometheus: [flag, true],
  exposeConsumerLevelMetricsInPrometheus: [flag, false],
  exposeProducerLevelMetricsInPrometheus: [flag, false],
  exposeManagedLedgerMetricsInPrometheus: [flag, true],
  exposeManagedCursorMetricsInPrometheus: [flag, false],
  exposeCustomTopicMetricLabelsEnabled: [flag, false],
  allowedTopicPropertyKeysForMetrics: [list, []],
  aggregatePublisherStatsByProducerName: [flag, false],
  splitTopicAndPartitionLabelInPrometheus: [flag, false],
  replicationMetricsEnabled: [flag, true],
};
