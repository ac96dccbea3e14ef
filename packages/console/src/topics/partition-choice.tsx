import { parseTopic, type TopicRef } from "@pulsewire/workbench/topics/topic-name";
import type { ReactNode } from "react";
import { useTopic } from "../cluster/topics/use-topic.ts";
import { type Choice, Select } from "../ui/fields.tsx";
import { useViewState } from "../views/view-state.tsx";

/**
 * Returns the partition that the URL selects, else the one with a number. Returns the topic itself if it has none, or if
 * that number is -1.
 */
export function usePartition(topic: TopicRef, byDefault = 0): { partition: TopicRef; choice: ReactNode } {
  const partitions = useTopic(topic).data?.partitions ?? 0;
  const [chosen, select] = useViewState("partition");
  const selected = chosen || String(byDefault);
  if (partitions === 0) return { partition: topic, choice: null };
  const isChosen = selected !== "-1";
  const partition = (isChosen && parseTopic(`${topic.name}-partition-${Number(selected) || 0}`)) || topic;
  const choices = [...(isChosen ? [] : [["-1", "Choose a partition"] as const]), ...partitionChoices(partitions)];
  const choice = <Select label="Partition" value={selected} onChange={select} choices={choices} />;
  return { partition, choice };
}

export function partitionChoices(partitions: number): Choice[] {
  return Array.from({ length: partitions }, (_, index) => [`${index}`, `Partition ${index}`]);
}
