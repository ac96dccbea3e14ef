import { oldestWaitingTime, readTopic, subscriptionsOf } from "@pulsewire/workbench/topics/contents";
import type { TopicRef } from "@pulsewire/workbench/topics/topic-name";
import { useClusterNow } from "../access/control.ts";
import { useAnswer } from "../access/use-answer.ts";

/** The age takes a request for each partition. */
const PARTITIONS_MAX = 200;

/** Returns the age of a subscription's oldest waiting message in ms, or `undefined` while that is unknown. */
export function useWaitingAge({ name }: TopicRef, partitions: number, subscription: string): number | undefined {
  const nowMs = useClusterNow();
  // The broker reads an entry for each subscription, so all cards share one answer, which is renewed less often.
  const { data, error } = useAnswer(
    ["waiting-times", name, partitions],
    async ({ admin }, signal) =>
      subscriptionsOf((await readTopic(admin, name, { partitions, withTimes: true, signal })) ?? { parts: [] }),
    { enabled: partitions <= PARTITIONS_MAX, everyMs: Math.max(3000, partitions * 100) },
  );
  const timeMs = error === null ? oldestWaitingTime(data?.get(subscription) ?? []) : undefined;
  return timeMs === undefined ? undefined : Math.max(0, nowMs - timeMs);
}
