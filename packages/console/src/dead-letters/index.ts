import { onDemand, type TopicPanel } from "../views/page.ts";

export const deadLettersPanel: TopicPanel = {
  id: "letters",
  title: "Dead letters",
  isFor: (_topic, isLetterTopic) => isLetterTopic,
  Content: onDemand(async () => (await import("./dead-letters-panel.tsx")).DeadLettersPanel),
};
