import { isHarmless } from "@pulsewire/explain";
import type { TopicRef } from "@pulsewire/workbench/topics/topic-name";
import type { ReactNode } from "react";
import { useControl } from "../cluster/access/control.ts";
import { useAnswer } from "../cluster/access/use-answer.ts";
import { explainSubscription } from "../cluster/subscriptions/explain-subscription.ts";
import { useTopic } from "../cluster/topics/use-topic.ts";

/** Time between two explanations, in ms. */
const PERIOD_MS = 5000;

/** Explains why a subscription receives no messages, and what to do. Shows nothing while all is well. */
export function ExplanationSection({ topic, subscription }: { topic: TopicRef; subscription: string }): ReactNode {
  const backlog = useTopic(topic).data?.stats.subscriptions[subscription]?.msgBacklog ?? 0;
  const control = useControl().data;
  const { data } = useAnswer(
    ["explanation", topic.name, subscription],
    (cluster, signal) => explainSubscription(cluster, topic.name, subscription, control?.now ?? Date.now(), signal),
    { everyMs: PERIOD_MS, enabled: backlog > 0 },
  );
  if (backlog === 0 || data === undefined || isHarmless(data.reason)) return null;
  const affected = Object.values(data.partitions ?? {}).filter((reason) => !isHarmless(reason)).length;
  return (
    <div className="map">
      <p className="why" role="status">
        <span>
          <b>{data.summary}</b> {data.remedy}
          {affected > 1 && ` This affects ${affected} partitions.`}
        </span>
      </p>
    </div>
  );
}
