import type { LoadTimes } from "../broker/topic/load-times.ts";
import { counter, gauge, labelsOf, type MetricTable, type Series, SeriesTable } from "./series/series.ts";

interface Loads extends Pick<LoadTimes, "count" | "totalMs" | "failures"> {
  readonly sortedMs: readonly number[];
}

/** The quantiles, with their names in the metrics that have no label for them. */
const QUANTILES = [
  [0.5, "median"],
  [0.75, "75percentile"],
  [0.95, "95percentile"],
  [0.99, "99_percentile"],
  [0.999, "99_9_percentile"],
  [0.9999, "99_99_percentile"],
] as const;

const HELP = "Time that recent topics took to load in ms";

function at(quantile: number): (loads: Loads) => number {
  return ({ sortedMs }) => sortedMs[Math.ceil(quantile * sortedMs.length) - 1] ?? 0;
}

const LOADS: readonly Series<Loads>[] = [
  ...QUANTILES.map(([quantile]) => gauge("pulsar_topic_load_times", HELP, at(quantile), `quantile="${quantile}"`)),
  counter("pulsar_topic_load_times_count", "Loads of topics", ({ count }) => count),
  counter("pulsar_topic_load_times_sum", "Time of all loads of topics in ms", ({ totalMs }) => totalMs),
  ...QUANTILES.map(([quantile, name]) => gauge(`pulsar_topic_load_time_${name}_ms`, HELP, at(quantile))),
  gauge("pulsar_topic_load_failed_count", "Failed loads of topics", ({ failures }) => failures),
  counter("topic_load_failed_total", "Failed loads of topics", ({ failures }) => failures),
];

/** Returns how long the topics of all brokers took to load. */
export function topicLoadMetrics(cluster: string, brokers: readonly LoadTimes[]): MetricTable {
  const sum = (field: "count" | "totalMs" | "failures"): number => brokers.reduce((total, b) => total + b[field], 0);
  const sortedMs = brokers.flatMap(({ recentMs }) => recentMs).sort((a, b) => a - b);
  const loads = { sortedMs, count: sum("count"), totalMs: sum("totalMs"), failures: sum("failures") };
  return new SeriesTable(LOADS).add(labelsOf({ cluster }), loads);
}
