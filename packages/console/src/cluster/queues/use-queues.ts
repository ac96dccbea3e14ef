/** Finds the queues of the cluster. A role that may not list a namespace names its queues, and the tab remembers them. */

import { ifAllowed } from "@pulsewire/workbench/admin/requests";
import { queueOf } from "@pulsewire/workbench/topics/queues";
import { parseTopic, type TopicRef } from "@pulsewire/workbench/topics/topic-name";
import { sessionKey } from "../access/cluster-url.ts";
import { type Answer, useAnswer, useRefresh } from "../access/use-answer.ts";
import { openByName } from "../topics/use-tenants.ts";
import { useNamespaces, useTopicsOf } from "../topics/use-topics.ts";

export interface FoundQueues {
  /** In alphabetical order. */
  readonly queues: readonly TopicRef[];
  /** Whether each namespace has answered or failed. */
  readonly isComplete: boolean;
  /** Why a namespace cannot be listed. */
  readonly failure: Error | undefined;
}

function openedQueues(): string[] {
  return sessionStorage.getItem(sessionKey("queues"))?.split("\n") ?? [];
}

/** Returns the queues of all namespaces that the role may list, and the opened queues of the other namespaces. */
export function useQueues(): FoundQueues {
  const { data: namespaces = [] } = useNamespaces();
  const answers = useTopicsOf(namespaces);
  const listed = namespaces.filter((_, index) => answers[index]?.data !== undefined);
  const opened = openedQueues().flatMap((name) => parseTopic(name) ?? []);
  const queues = [
    ...answers.flatMap(({ data = [] }) => data.filter(({ inQueue }) => inQueue?.part === "waiting")),
    ...opened.filter(({ namespace }) => !listed.includes(namespace)),
  ];
  return {
    queues: queues.sort((a, b) => (a.name < b.name ? -1 : 1)),
    isComplete: answers.every(({ data, error }) => data !== undefined || error !== null),
    failure: answers.find(({ error }) => error !== null)?.error ?? undefined,
  };
}

/**
 * Returns whether a topic with workers is a queue. Adds a queue to the list, and its namespace too if the role may list it.
 * @param exists Whether the topic is known to exist.
 */
export function useOpenedQueue(topic: TopicRef, exists: boolean): Answer<boolean> {
  const refresh = useRefresh();
  const isListed = useNamespaces().data?.includes(topic.namespace);
  return useAnswer(
    ["opened-queue", topic.name],
    async (cluster) => {
      if ((await queueOf(cluster.admin, topic))?.part !== "waiting") return false;
      sessionStorage.setItem(sessionKey("queues"), [...new Set([...openedQueues(), topic.name])].join("\n"));
      if (!isListed) await ifAllowed(openByName(cluster, topic.namespace).then(refresh));
      return true;
    },
    { enabled: exists && isListed !== undefined },
  );
}
