import { isLetterTopic } from "@pulsewire/workbench/topics/topic-name";
import { onDemand, type TopicPanel } from "../views/page.ts";

export const deadLettersPanel: TopicPanel = {
  id: "letters",
  title: "Dead letters",
  isFor: isLetterTopic,
  Content: onDemand(async () => (await import("./dead-letters-panel.tsx")).DeadLettersPanel),
};
