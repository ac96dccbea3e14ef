import { TopicName } from "@pulsewire/protocol";
import type { Resources } from "../broker/resources/resources.ts";
import type { MetricSettings } from "../broker/settings/metric-settings.ts";
import type { StorageSample } from "./series/storage-series.ts";

/** Labels that the metrics of topics already have. Prometheus rejects all metrics if a line repeats a label. */
const TAKEN =
  /^(cluster|namespace|topic|partition|subscription|(consumer|producer)_(name|id)|remote_cluster|reason|quota_type|duplicate)$/;

/** Returns whether Prometheus and OpenTelemetry allow a label with this name. */
export function isLabelName(name: string): boolean {
  return /^(?!__|otel_)[a-zA-Z_]\w*$/.test(name);
}

/** Adds the allowed properties of each topic to its sample. A partition has the properties of its topic. */
export async function* withCustomLabels<Sample extends StorageSample>(
  samples: Iterable<Sample>,
  { namespaces, partitionedTopics, topicProperties }: Resources,
  settings: MetricSettings,
): AsyncGenerator<Sample> {
  const labelsOf = async ({ namespace, topic, stats }: Sample): Promise<Record<string, string>> => {
    const policies = await namespaces.get(namespace);
    const allowed = policies?.allowed_topic_property_keys_for_metrics ?? settings.allowedTopicPropertyKeysForMetrics;
    if (allowed.length === 0 || !stats.persistent) return {};
    const name = TopicName.parse(topic);
    const all = await (name.partitionIndex < 0 ? topicProperties.get(name) : partitionedTopics.properties(name.whole));
    return Object.fromEntries(
      Object.entries(all).filter(([key]) => allowed.includes(key) && isLabelName(key) && !TAKEN.test(key)),
    );
  };
  for (const sample of samples) {
    // Omit the labels if the metadata is unavailable, because metrics are needed most then.
    yield { ...sample, labels: await labelsOf(sample).catch(() => ({})) };
  }
}
