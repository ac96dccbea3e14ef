import { deletionLoss } from "@pulsewire/workbench/topics/loss";
import type { TopicRef } from "@pulsewire/workbench/topics/topic-name";
import { type ReactNode, useState } from "react";
import type { Cluster } from "../cluster/access/cluster.ts";
import { type Effect, INCOMPLETE, usePreview } from "../cluster/access/use-preview.ts";
import { partsOf } from "../cluster/changes/examined-topics.ts";
import { createSubscription, mistakeInSubscription } from "../cluster/changes/resources.ts";
import { Confirm } from "../ui/confirm.tsx";
import { SelectField, TextField, useField } from "../ui/fields.tsx";
import { ENTRY_HELP, entryCount } from "../ui/format.ts";

interface NewSubscriptionProps {
  topic: TopicRef;
  taken: readonly string[];
  onClose: () => void;
}

const STARTS = [
  ["latest", "the next new message"],
  ["earliest", "the first stored message"],
] as const;

/** Creates a subscription on all partitions of a topic. */
export function NewSubscriptionDialog({ topic, taken, onClose }: NewSubscriptionProps): ReactNode {
  const name = useField("", (text) => mistakeInSubscription(text, taken));
  const [start, setStart] = useState<"earliest" | "latest">("latest");
  const describe = (backlog: string): Effect => {
    if (name.mistake !== undefined) return { text: INCOMPLETE };
    const text = `It starts ${backlog} The topic keeps each new message until this subscription acknowledges it.`;
    return { text, change: createSubscription(topic, name.value.trim(), start) };
  };
  const read = (cluster: Cluster): Promise<string> => storedText(cluster, topic);
  const preview = usePreview(start === "latest" ? describe("without a backlog.") : { read, describe });
  const title = `New subscription of ${topic.localName}`;
  return (
    <Confirm title={title} preview={preview} verb="Create the subscription" onClose={onClose}>
      <TextField label="Name" isFirst {...name} />
      <SelectField
        label="Start with"
        value={start}
        onChange={(own) => setStart(own as typeof start)}
        choices={STARTS}
      />
    </Confirm>
  );
}

async function storedText(cluster: Cluster, topic: TopicRef): Promise<string> {
  // A new subscription loses nothing, so it does not need the count.
  const { entries } = await partsOf(cluster, [topic]).then(deletionLoss, () => ({ entries: undefined }));
  return `with a backlog of ${entries === undefined ? "all stored messages." : `${entryCount(entries)}. ${ENTRY_HELP}`}`;
}
