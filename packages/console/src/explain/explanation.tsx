import { isLetterTopic, type TopicRef } from "@pulsewire/workbench/topics/topic-name";
import type { ReactNode } from "react";
import { useExplanation } from "../cluster/subscriptions/use-explanation.ts";
import { topicView, ViewLink } from "../views/view-state.tsx";

/** Explains why a subscription receives no messages, and what to do. Shows nothing while all is well. */
export function ExplanationSection({ topic, subscription }: { topic: TopicRef; subscription: string }): ReactNode {
  const explanation = useExplanation(topic, subscription);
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
