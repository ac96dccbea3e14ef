import { ifAllowed } from "@pulsewire/workbench/admin/requests";
import { isLetter } from "@pulsewire/workbench/letters/letter";
import { findLetter, type LetterState, tellingMessage } from "@pulsewire/workbench/letters/open-letters";
import type { SeenMessage } from "@pulsewire/workbench/messages/seen-message";
import { isLetterTopic, partitionNames, type TopicRef } from "@pulsewire/workbench/topics/topic-name";
import { type Answer, useAnswer } from "../access/use-answer.ts";
import { useTopic } from "../topics/use-topic.ts";

/** Returns the state of a dead letter. The answer is `null` for a message that the tab Dead letters never returns. */
export function useLetterState(topic: TopicRef, message: SeenMessage): Answer<LetterState | null> {
  return useAnswer<LetterState | null>(
    ["open-letters", topic.name, message.id, message.publishTime],
    async (cluster) => {
      if (message.content.kind === "encrypted") return null;
      return (await ifAllowed(findLetter(cluster, message))) ?? null;
    },
    // A state that is kept for a later visit could offer to return a letter again.
    { everyMs: 2000, isPrivate: true },
  );
}

/** Returns whether an opened topic is a dead-letter topic, or `undefined` until one of its messages has told. */
export function useIsLetterTopic(topic: TopicRef): boolean | undefined {
  const { stats, partitions = 0 } = useTopic(topic).data ?? {};
  const subscriptions = stats?.subscriptions ?? {};
  const isKnown = isLetterTopic(topic, Object.keys(subscriptions));
  const enabled = !isKnown && topic.isPersistent && Number(stats?.storageSize) > 0;
  const { data, error } = useAnswer(
    ["telling-message", topic.name],
    async (cluster) => (await tellingMessage(cluster, partitionNames(topic, partitions))) ?? null,
    { enabled },
  );
  if (!enabled || error !== null) return isKnown;
  return data === null ? false : data && isLetter(data, subscriptions);
}
