import { onDemand, type TopicPanel } from "../app/page.ts";
import { isLetterTopic } from "../cluster/topic-name.ts";

export const deadLettersPanel: TopicPanel = {
  id: "letters",
  title: "Dead letters",
  isFor: isLetterTopic,
  Content: onDemand(async () => (await import("./dead-letters-panel.tsx")).DeadLettersPanel),
};
