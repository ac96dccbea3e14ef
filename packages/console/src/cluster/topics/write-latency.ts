import { type TopicRef, wholeName } from "@pulsewire/workbench/topics/topic-name";
import { readMetrics } from "../access/metrics.ts";
import { type Answer, useAnswer } from "../access/use-answer.ts";
import { withSample } from "./history.ts";

/** The average time to store an entry, as the cluster reports it for its last statistics period. */
export interface LatencySample {
  readonly atMs: number;
  readonly averageMs: number;
}

const LINE = /^pulsar_storage_write_latency_(sum|count)\{([^\n]*)\} ([\d.e+]+)/gm;

/** Returns the average time to store an entry of a topic, in ms. Undefined if nothing was stored lately. */
export function writeLatencyIn(metrics: string, { name }: TopicRef): number | undefined {
  const totals = { sum: 0, count: 0 };
  for (const [, kind, labels = "", value] of metrics.matchAll(LINE)) {
    const topic = /topic="((?:[^"\\]|\\.)*)"/.exec(labels)?.[1]?.replaceAll(/\\(.)/g, "$1") ?? "";
    if (wholeName(topic) !== name && topic !== name) continue;
    totals[kind as "sum" | "count"] += Number(value);
  }
  return totals.count === 0 ? undefined : totals.sum / totals.count / 1000;
}

/** Returns what the page has seen of the time to store entries. */
export function useWriteLatency(topic: TopicRef): Answer<readonly LatencySample[]> {
  return useAnswer<readonly LatencySample[]>(
    ["latency", topic.name],
    async (cluster, signal, before = []) => {
      const averageMs = writeLatencyIn(await readMetrics(cluster, signal), topic);
      return averageMs === undefined ? before : withSample(before, { atMs: performance.now(), averageMs });
    },
    { everyMs: 5000 },
  );
}
