import type { DelayedDeliveryPolicies, SubscriptionStats } from "@pulsewire/client/admin";
import { adminPath } from "@pulsewire/protocol/rest-paths";
import type { SeenMessage } from "@pulsewire/workbench/messages/seen-message";
import { keyOf } from "@pulsewire/workbench/topics/positions";
import { parseTopic, type TopicRef, wholeName } from "@pulsewire/workbench/topics/topic-name";
import { useMemo } from "react";
import { useClusterNow } from "../access/control.ts";
import { problemOf } from "../access/problem.ts";
import { type Answer, useAnswer } from "../access/use-answer.ts";
import { useQueueTopic } from "../topics/use-queue-topic.ts";
import { useTopic } from "../topics/use-topic.ts";
import { type MessageState, messageStates } from "./message-state.ts";
import { type Progress, type ProgressQuery, readProgress } from "./progress.ts";
import { describeEntry, type SkippedEntry } from "./skip-plan.ts";

/** Time between two readings in ms: at least, for each partition, and for each topic of the namespace. */
const PAUSE_MS_MIN = 1000;
const PAUSE_MS_PER_PARTITION = 100;
const PAUSE_MS_PER_TOPIC = 5;

/** Returns what the cluster tells about subscriptions of a topic or partition, and asks for it again and again. */
export function useProgress(query: ProgressQuery): Answer<Progress> {
  const { partitions, subscriptions, named } = query;
  const inQueue = useQueueTopic(query.topic);
  // The letters of a job with a long delay name its queue, and are in the queue's topics.
  const topic = inQueue?.part === "delayed" ? inQueue.queue : (parseTopic(wholeName(query.topic.name)) ?? query.topic);
  return useAnswer<Progress>(
    ["progress", topic.name, partitions, subscriptions, named?.name],
    (cluster, signal, before) => readProgress(cluster, { ...query, topic }, signal, before),
    {
      enabled: topic.isPersistent && inQueue !== undefined && partitions.length > 0 && subscriptions.length > 0,
      everyMs: (progress) =>
        Math.max(
          PAUSE_MS_MIN,
          partitions.length * PAUSE_MS_PER_PARTITION,
          (progress?.listed ?? 0) * PAUSE_MS_PER_TOPIC,
        ),
    },
  );
}

/** A subscription with all that the states of its messages have in common. */
export interface Watched {
  readonly topic: TopicRef;
  readonly stats: SubscriptionStats | undefined;
  readonly nowMs: number;
  /** Undefined until the cluster has answered. */
  readonly stateOf: ((message: SeenMessage) => MessageState) | undefined;
}

export function useWatched(topic: TopicRef, subscription: string, { data, error }: Answer<Progress>): Watched {
  const stats = useTopic(topic).data?.stats.subscriptions[subscription];
  const nowMs = useClusterNow();
  const stateOf = useMemo(() => {
    if (error !== null) return (): MessageState => ({ kind: "unknown", reason: problemOf(error).message });
    return data && messageStates(data, subscription);
  }, [data, error, subscription]);
  return { topic, stats, nowMs, stateOf };
}

/** Returns what the cluster says about the entry of a message. */
export function useEntry(message: SeenMessage, enabled: boolean): Answer<SkippedEntry> {
  // A cluster that starts afresh uses the same positions again.
  const key = ["entry", message.topic, keyOf(message), message.publishTime];
  return useAnswer(key, (cluster) => describeEntry(cluster, message.topic, message), { enabled });
}

/** The state of a message, in which an open message can turn out to wait for its delivery time. */
export type TimedState =
  MessageState | { readonly kind: "delayed" } | { readonly kind: "open-or-delayed"; readonly reason: string };

/** Tells delayed messages from other open ones. Returns `undefined` until the cluster has answered. */
export function useTimedState({ topic, stats, nowMs, stateOf }: Watched, message: SeenMessage): TimedState | undefined {
  const state = stateOf?.(message);
  const mayWait = state?.kind === "open" && stats?.type !== "Exclusive" && stats?.type !== "Failover";
  const entry = useEntry(message, mayWait);
  const dueMs = entry.data?.dueMs ?? 0;
  const policy = useAnswer(
    ["policies", topic.name, "delayedDelivery"],
    ({ admin }, signal) =>
      admin
        .request<DelayedDeliveryPolicies | undefined>(
          "GET",
          `${adminPath(wholeName(topic.name))}/delayedDelivery?applied=true`,
          { signal },
        )
        .then(
          (value) => value?.active ?? null,
          () => null,
        ),
    { enabled: mayWait && dueMs > nowMs },
  );
  if (!mayWait) return state;
  const unsure = (reason: string): TimedState => ({ kind: "open-or-delayed", reason });
  if (entry.data === undefined && entry.error === null) return undefined;
  if (entry.data === undefined || entry.data.kind === "unreadable" || entry.data.kind === "archived") {
    return unsure("The cluster does not give its delivery time.");
  }
  if (dueMs <= nowMs || policy.data === false) return state;
  if (!stats?.type.endsWith("Shared")) {
    return unsure("Only Shared and Key_Shared subscriptions wait, and this one has no type until a consumer connects.");
  }
  if (policy.data === true || stats.msgDelayed > 0) return { kind: "delayed" };
  return policy.data === null ? unsure("The cluster does not say whether delayed delivery is on.") : undefined;
}
