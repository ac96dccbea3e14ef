import { isLetterTopicOf, type Origin } from "@pulsewire/workbench/letters/letter-topics";
import type { ReactNode } from "react";
import { useTopicsOf } from "../cluster/topics/use-topics.ts";
import { topicView, ViewLink } from "../views/view-state.tsx";

/** Links to the dead-letter topics of a subscription. Some clients create one for each partition. */
export function LetterLinks(origin: Origin): ReactNode {
  const [listed] = useTopicsOf([origin.topic.namespace]);
  const topics = listed?.data?.filter((topic) => isLetterTopicOf(topic, origin)) ?? [];
  if (topics.length === 0) return null;
  return (
    <p className="map row letter-links">
      {topics.map((topic) => (
        <ViewLink key={topic.name} view={topicView(topic, "letters")}>
          Dead letters in {topic.localName}
        </ViewLink>
      ))}
    </p>
  );
}
