import { counted, formatCount } from "@pulsewire/runtime/units";
import { parseTopic, type TopicRef, wholeName } from "@pulsewire/workbench/topics/topic-name";
import type { ReactNode } from "react";
import { usePreview } from "../cluster/access/use-preview.ts";
import { growTopic, mistakeInPartitions } from "../cluster/changes/resources.ts";
import { useTopic } from "../cluster/topics/use-topic.ts";
import { Confirm } from "../ui/confirm.tsx";
import { DialogButton } from "../ui/dialog-button.tsx";
import { TextField, useField, wholeNumberIn } from "../ui/fields.tsx";
import { Notice } from "../ui/notice.tsx";
import { topicView, ViewLink } from "../views/view-state.tsx";
import { DeleteTopicDialog } from "./delete-dialogs.tsx";
import { PoliciesCard } from "./policies-card.tsx";

/** The policies and partitions of a topic, and its deletion. */
export function SettingsPanel({ topic }: { topic: TopicRef }): ReactNode {
  const partitions = useTopic(topic).data?.partitions ?? 0;
  const whole = parseTopic(wholeName(topic.name)) ?? topic;
  if (whole.name !== topic.name) {
    return (
      <Notice title="A partition has the settings of its topic">
        <ViewLink view={topicView(whole, "settings")}>Show the settings of {whole.localName}</ViewLink>
      </Notice>
    );
  }
  const props = { topic, partitions };
  return (
    <>
      {topic.isPersistent && <PoliciesCard scope={{ namespace: topic.namespace, topic }} />}
      <section className="card" aria-label="Topic">
        <header>
          <h2>Topic</h2>
          <span className="space" />
          <DialogButton dialog={(close) => <DeleteTopicDialog {...props} onClose={close} />}>
            Delete topic…
          </DialogButton>
        </header>
        <ul className="rows settings">
          <li>
            <b>Partitions</b>
            <span>
              {partitions === 0
                ? "None. Only a topic that was created with partitions can get more."
                : formatCount(partitions)}
            </span>
            {partitions > 0 && (
              <div className="row">
                <DialogButton dialog={(close) => <GrowDialog {...props} onClose={close} />}>
                  Add partitions…
                </DialogButton>
              </div>
            )}
          </li>
        </ul>
      </section>
    </>
  );
}

interface GrowProps {
  topic: TopicRef;
  partitions: number;
  onClose: () => void;
}

function GrowDialog({ topic, partitions, onClose }: GrowProps): ReactNode {
  const field = useField(`${partitions + 1}`, (text) => mistakeInPartitions(wholeNumberIn(text), partitions + 1));
  const total = wholeNumberIn(field.value);
  const added = field.mistake ? "partitions" : counted(total - partitions, "partition");
  const text = `Adds ${added} with the topic's subscriptions. Partitions cannot be removed. Stored messages stay where they are, but most keys move to another partition, so a key's new messages can overtake its backlog.`;
  const preview = usePreview(field.mistake ? undefined : { text, change: growTopic(topic, total) });
  return (
    <Confirm title={`Add partitions to ${topic.localName}`} preview={preview} verb={`Add ${added}`} onClose={onClose}>
      <TextField label="Partitions in all" isNumber isFirst {...field} />
    </Confirm>
  );
}
