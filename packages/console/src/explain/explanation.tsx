import { formatDuration } from "@pulsewire/runtime/units";
import { isLetterTopic, isRetryTopic, type TopicRef } from "@pulsewire/workbench/topics/topic-name";
import type { ReactNode } from "react";
import { useCluster } from "../cluster/access/cluster-context.tsx";
import { useExplanation } from "../cluster/subscriptions/use-explanation.ts";
import { useQueueTopic } from "../cluster/topics/use-queue-topic.ts";
import { useTopic } from "../cluster/topics/use-topic.ts";
import { topicView, ViewLink } from "../views/view-state.tsx";

/** Returns how far the cluster's clock is ahead, in ms, if consumers hold messages that have waited for a time. Otherwise returns 0. */
function useHeldAheadMs(topic: TopicRef, subscription: string): number {
  const cluster = useCluster();
  const hasDelays = useQueueTopic(topic)?.part === "delayed" || isRetryTopic(topic);
  const held = useTopic(topic).data?.stats.subscriptions[subscription]?.unackedMessages ?? 0;
  return hasDelays && held > 0 ? Math.round((cluster.now() - Date.now()) / 1000) * 1000 : 0;
}

/** Explains why a subscription receives no messages, and what to do. Shows nothing while all is well. */
export function ExplanationSection({ topic, subscription }: { topic: TopicRef; subscription: string }): ReactNode {
  const explanation = useExplanation(topic, subscription);
  const aheadMs = useHeldAheadMs(topic, subscription);
  if (aheadMs > 0) {
    return (
      <div className="map">
        <p className="why" role="status">
          <span>
            <b>
              The cluster's clock is {formatDuration(aheadMs)} ahead, but workers in other processes keep their own
              time.
            </b>{" "}
            A worker holds a message that the broker has delivered early until it is due by the worker's clock.
          </span>
        </p>
      </div>
    );
  }
  if (explanation === undefined) return null;
  const keepsLetters = explanation.reason === "NoConsumers" && isLetterTopic(topic, [subscription]);
  return (
    <div className="map">
      <p className="why" role="status">
        <span>
          <b>{explanation.summary}</b>{" "}
          {keepsLetters ? (
            <>
              If this subscription only keeps dead letters, it needs no consumer.{" "}
              <ViewLink view={topicView(topic, "letters")}>Show the dead letters</ViewLink>
            </>
          ) : (
            explanation.remedy
          )}
        </span>
      </p>
    </div>
  );
}
