import { openEntries } from "@pulsewire/workbench/subscriptions/backlog";
import { entriesIn, type Position, positionIn } from "@pulsewire/workbench/topics/positions";
import { subscriptionsIn } from "@pulsewire/workbench/topics/subscriptions";
import { partitionNames, type TopicRef } from "@pulsewire/workbench/topics/topic-name";
import type { Cluster } from "../access/cluster.ts";
import { useAnswer } from "../access/use-answer.ts";
import { backlogOf, type TopicState } from "../topics/use-topic.ts";
import { describeEntry } from "./skip-plan.ts";

/** Number of entries in a sample, and of partitions that are searched for one. */
const SAMPLE = 10;

/**
 * Returns the average number of messages in an entry of the largest backlog, or 0 if it is unknown. Takes a sample,
 * because a broker reads the whole backlog to count it. Leaves offloaded data alone.
 */
export function useBatchSize(topic: TopicRef, { stats, partitions }: TopicState): number {
  const backlog = backlogOf(stats);
  const [slowest = ""] = [...subscriptionsIn(stats)].find(([, { msgBacklog }]) => msgBacklog === backlog) ?? [];
  const enabled = backlog > 0 && !stats.offloadedStorageSize;
  const { data = 0 } = useAnswer(
    ["batch-size", topic.name],
    (cluster) => sample(cluster, partitionNames(topic, partitions).slice(0, SAMPLE), slowest),
    { enabled, everyMs: 30_000 },
  );
  return enabled ? data : 0;
}

async function sample(cluster: Cluster, names: readonly string[], subscription: string): Promise<number> {
  for (const name of names) {
    const { sizes, runs } = (await openEntries(cluster, name, subscription)) ?? { sizes: [], runs: [] };
    const total = entriesIn(runs);
    if (total === 0) continue;
    const taken = Math.min(total, SAMPLE);
    let messages = 0;
    for (let i = 0; i < taken; i++) {
      const position = positionIn(sizes, runs, Math.floor(((i + 0.5) * total) / taken)) as Position;
      const entry = await describeEntry(cluster, name, position, sizes);
      if (entry.kind === "unreadable" || entry.kind === "archived" || entry.kind === "chunk") return 0;
      messages += entry.messages;
    }
    return messages / taken;
  }
  return 0;
}
