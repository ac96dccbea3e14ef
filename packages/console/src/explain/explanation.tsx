import type { TopicRef } from "@pulsewire/workbench/topics/topic-name";
import type { ReactNode } from "react";
import { useExplanation } from "../cluster/subscriptions/use-explanation.ts";

/** Explains why a subscription receives no messages, and what to do. Shows nothing while all is well. */
export function ExplanationSection({ topic, subscription }: { topic: TopicRef; subscription: string }): ReactNode {
  const explanation = useExplanation(topic, subscription);
  if (explanation === undefined) return null;
  return (
    <div className="map">
      <p className="why" role="status">
        <span>
          <b>{explanation.summary}</b> {explanation.remedy}
        </span>
      </p>
    </div>
  );
}
