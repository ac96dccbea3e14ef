import type { TopicRef } from "@pulsewire/workbench/topics/topic-name";

/** The subscription that a dialog changes. */
export interface DialogProps {
  topic: TopicRef;
  partitions: number;
  subscription: string;
  hasConsumers: boolean;
  onClose: () => void;
}
