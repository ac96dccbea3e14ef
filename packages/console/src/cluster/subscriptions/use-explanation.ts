import { type Explanation, explain, isHarmless } from "@pulsewire/explain";
import { partitionIndex, type TopicRef } from "@pulsewire/workbench/topics/topic-name";
import { useClusterNow } from "../access/control.ts";
import { pageClock } from "../access/page-clock.ts";
import { useAnswer } from "../access/use-answer.ts";
import { useTopic } from "../topics/use-topic.ts";

/** Time between two explanations, in ms. */
const PERIOD_MS = 5000;

/** Returns why a subscription receives no messages, or undefined while all is well. Works with every Pulsar cluster. */
export function useExplanation(topic: TopicRef, subscription: string): Explanation | undefined {
  const backlog = useTopic(topic).data?.stats.subscriptions[subscription]?.msgBacklog ?? 0;
  const nowMs = useClusterNow();
  const { data } = useAnswer(
    ["explanation", topic.name, subscription],
    (cluster, signal) =>
      explain({
        ask: (path) => cluster.get(path, signal),
        topic: topic.name,
        subscription,
        pause: (ms) => new Promise((resolve) => setTimeout(resolve, ms)),
        now: () => nowMs,
        async isPaused(queue) {
          const { pauseOf } = await import("@pulsewire/workbench/queues/queue");
          return pauseOf(cluster, queue, { ...pageClock, now: () => nowMs });
        },
      }),
    { everyMs: PERIOD_MS, enabled: backlog > 0 },
  );
  return backlog === 0 || data === undefined || isHarmless(data.reason) ? undefined : data;
}

/** Returns the number of the partition that the explanation describes, or -1 if there is none. */
export function useExplainedPartition(topic: TopicRef, subscription: string): number {
  return partitionIndex(useExplanation(topic, subscription)?.topic ?? "");
}
