import { openQueue, type QueueAccess } from "@pulsewire/workbench/queues/queue";
import type { TopicRef } from "@pulsewire/workbench/topics/topic-name";
import type { Cluster } from "../access/cluster.ts";
import { pageClock } from "../access/page-clock.ts";

/** Returns a queue of the cluster. Its senders and workers keep the real time, also if the cluster's has moved ahead. */
export function queueIn(cluster: Cluster, topic: TopicRef): QueueAccess {
  return openQueue(cluster, topic, { ...pageClock, now: () => cluster.earlierNow() });
}
