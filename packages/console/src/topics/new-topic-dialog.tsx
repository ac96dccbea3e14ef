import { counted } from "@pulsewire/runtime/units";
import { parseTopic, type TopicRef } from "@pulsewire/workbench/topics/topic-name";
import { type ReactNode, useState } from "react";
import { useAnswer } from "../cluster/access/use-answer.ts";
import { usePreview } from "../cluster/access/use-preview.ts";
import { brokerSettings } from "../cluster/changes/policies.ts";
import { createTopic, mistakeInPartitions, mistakeInTopic } from "../cluster/changes/resources.ts";
import { useNamespaces, useTopicsOf } from "../cluster/topics/use-topics.ts";
import { Confirm } from "../ui/confirm.tsx";
import { CheckField, SelectField, TextField, useField, wholeNumberIn } from "../ui/fields.tsx";
import { topicView, useOpenView } from "../views/view-state.tsx";

export interface NewTopicProps {
  /** What the form starts with. */
  like: Partial<TopicRef>;
  /** The tab that opens afterwards. */
  panel?: string | undefined;
  onClose: () => void;
}

/** Creates a topic, and opens it. */
export function NewTopicDialog({ like, panel, onClose }: NewTopicProps): ReactNode {
  const listed = useNamespaces().data ?? [];
  const [chosen, setNamespace] = useState(like.namespace);
  const [isPersistent, setPersistent] = useState(like.isPersistent ?? true);
  const openView = useOpenView();
  const namespace = chosen || (listed.includes("public/default") ? undefined : listed[0]) || "public/default";
  const others = (useTopicsOf([namespace])[0]?.data ?? []).filter((other) => other.isPersistent === isPersistent);
  const taken = others.map(({ localName }) => localName);
  const count = useField("", (text) => mistakeInPartitions(wholeNumberIn(text || "0"), 0));
  const partitions = wholeNumberIn(count.value.trim() || "0");
  const name = useField(like.localName ?? "", (text) => mistakeInTopic(text, partitions, taken));
  const domain = isPersistent ? "persistent" : "non-persistent";
  const topic =
    (name.mistake ?? count.mistake) ? undefined : parseTopic(`${domain}://${namespace}/${name.value.trim()}`);
  const deletesIdle = useAnswer(["broker-settings"], brokerSettings).data?.brokerDeleteInactiveTopicsEnabled;
  const effect = topic && { text: effectText(topic, partitions, deletesIdle), change: createTopic(topic, partitions) };
  const preview = usePreview(effect);
  const open = (): void => topic && openView(topicView(topic, panel));
  const namespaces = [...new Set([...listed, namespace])];
  return (
    <Confirm title="New topic" preview={preview} verb="Create the topic" onDone={open} onClose={onClose}>
      <SelectField label="Namespace" value={namespace} onChange={setNamespace} choices={namespaces} />
      <TextField label="Name" isFirst {...name} />
      <TextField label="Partitions" isNumber placeholder="none" {...count} />
      <CheckField isChecked={isPersistent} onChange={setPersistent}>
        Store its messages
      </CheckField>
    </Confirm>
  );
}

function effectText({ name, isPersistent }: TopicRef, partitions: number, deletesIdle: string | undefined): string {
  const parts =
    partitions === 0 ? "without partitions, which cannot be added later" : `with ${counted(partitions, "partition")}`;
  const keeping = isPersistent
    ? "It keeps messages only for its subscriptions, or if a retention is set."
    : "It delivers messages only to the consumers that are connected.";
  const idle = `This cluster ${deletesIdle === "true" ? "deletes" : "keeps"} unused topics, unless a policy says otherwise.`;
  return `Creates ${name} ${parts}. ${keeping} ${deletesIdle ? idle : "A cluster can be set to delete unused topics."}`;
}
