import type { Clock } from "@pulsewire/runtime";
import { TimeSlices } from "../broker/turns/time-slices.ts";
import { bookieMetrics } from "./bookie-metrics.ts";
import { clusterMetrics } from "./cluster-metrics.ts";
import { connectionMetrics } from "./connection-metrics.ts";
import { cursorMetrics } from "./cursor-metrics.ts";
import { withCustomLabels } from "./custom-labels.ts";
import { loadMetrics } from "./load-metrics.ts";
import { metadataMetrics } from "./metadata-metrics.ts";
import type { MetricsSource } from "./metrics-source.ts";
import { offloadMetrics } from "./offload-metrics.ts";
import { scalableMetrics } from "./scalable-metrics.ts";
import type { MetricTable } from "./series/series.ts";
import { type StorageSample, storageSampleOf } from "./series/storage-series.ts";
import { topicLoadMetrics } from "./topic-load-metrics.ts";
import { TopicMetrics } from "./topic-metrics.ts";
import { transactionMetrics } from "./transaction-metrics.ts";

/** Number of characters that are sent at once. */
const CHUNK_CHARS = 64 * 1024;
const CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";

/**
 * Returns all metrics as Prometheus text, with the names of Pulsar and BookKeeper. Pauses regularly, so that clients
 * are served in between.
 */
export async function renderMetrics(source: MetricsSource, clock: Clock): Promise<Response> {
  const { clusterName: cluster, settings } = source;
  const slices = new TimeSlices(clock);
  const samples = settings.exposeCustomTopicMetricLabelsEnabled
    ? withCustomLabels(allTopics(source), source.resources, settings)
    : allTopics(source);
  const topics = await TopicMetrics.read(source, samples, slices);
  const tables = [
    ...clusterMetrics(source, topics.perNamespace),
    ...bookieMetrics(source.bookies(), source.bookieHealth(), source.rackOf),
    ...topics.tables,
    ...(settings.exposeManagedCursorMetricsInPrometheus ? [cursorMetrics(cluster, source.ledgers())] : []),
    topicLoadMetrics(cluster, source.loadTimes()),
    ...connectionMetrics(cluster, source.connections()),
    ...loadMetrics(cluster, source.load),
    transactionMetrics(cluster, source.coordinators()),
    ...scalableMetrics(cluster, source.scalableTopics()),
    ...(settings.exposeTopicLevelMetricsInPrometheus ? offloadMetrics(cluster, source.offloads) : []),
    ...metadataMetrics(cluster, { statistics: source.metadata, failing: source.metadataFailing }),
  ];
  return new Response(streamOf(textOf(tables, slices)), { headers: { "content-type": CONTENT_TYPE } });
}

/** Generates the text of all tables in large parts. */
async function* textOf(tables: readonly MetricTable[], slices: TimeSlices): AsyncGenerator<string> {
  let text = "";
  for (const table of tables) {
    for (const line of table.lines()) {
      text += line;
      if (text.length < CHUNK_CHARS) continue;
      yield text;
      text = "";
      if (slices.over) await slices.pause();
    }
  }
  yield text;
}

/** Returns a response body that is generated while the client reads it. */
function streamOf(text: AsyncGenerator<string>): ReadableStream<Uint8Array> {
  const utf8 = new TextEncoder();
  return new ReadableStream<Uint8Array>({
    async pull(controller) {
      const { done, value } = await text.next();
      if (done === true) controller.close();
      else controller.enqueue(utf8.encode(value));
    },
    async cancel() {
      await text.return(undefined);
    },
  });
}

/** Yields each topic once, also if it is loaded or unloaded in between. */
function* allTopics(source: MetricsSource): Generator<StorageSample> {
  const seen = new Set<string>();
  const unloaded = [...source.unloadedTopics()];
  for (const sample of source.topics()) if (!seen.has(sample.topic) && seen.add(sample.topic)) yield sample;
  for (const sample of unloaded) if (!seen.has(sample.name.toString())) yield storageSampleOf(sample);
}
