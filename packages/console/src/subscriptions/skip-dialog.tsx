import { counted } from "@pulsewire/runtime/units";
import { readMessage } from "@pulsewire/workbench/messages/read-message";
import { parseId } from "@pulsewire/workbench/messages/written-id";
import { STILL_PROCESSED } from "@pulsewire/workbench/topics/loss";
import { keyOf } from "@pulsewire/workbench/topics/positions";
import { partitionIndex, type TopicRef } from "@pulsewire/workbench/topics/topic-name";
import { type ReactNode, useState } from "react";
import { useAnswer } from "../cluster/access/use-answer.ts";
import { type Question, usePreview } from "../cluster/access/use-preview.ts";
import { planSkip, type SkipPlan, type SkippedEntry, skip } from "../cluster/subscriptions/skip-plan.ts";
import { useExplainedPartition } from "../cluster/subscriptions/use-explanation.ts";
import { usePartition } from "../topics/partition-choice.tsx";
import { Confirm } from "../ui/confirm.tsx";
import { TextField, useField, wholeNumberIn } from "../ui/fields.tsx";
import { ENTRY_HELP, entryCount, time } from "../ui/format.ts";
import { lineOf } from "../ui/payload.tsx";
import { topicView, ViewLink } from "../views/view-state.tsx";
import type { DialogProps } from "./dialog-props.ts";

/** Number of entries whose key and value the dialog shows. Each takes a reader. */
const SHOWN_MAX = 3;

/** Lists entries of the backlog of one partition, and drops exactly these. */
export function SkipDialog({ topic, partitions, subscription, hasConsumers, onClose }: DialogProps): ReactNode {
  const explained = useExplainedPartition(topic, subscription);
  const [proposed, propose] = useState(explained);
  const { partition, choice } = usePartition(topic, proposed);
  const index = partitionIndex(partition.name);
  const count = useField("1", (text) => (wholeNumberIn(text) >= 1 ? undefined : "Enter a whole number from 1 on."));
  const start = useField("", (text) => mistakeInFirst(text, index));
  const first = parseId(start.value.trim(), index >= 0);
  const request = { name: partition.name, subscription, entries: wholeNumberIn(count.value), first };
  const question: Question<SkipPlan> = {
    inputs: request,
    isFixed: true,
    read: (cluster) => planSkip(cluster, request, cluster.now()),
    describe: (plan) => ({
      text: effectText(plan, hasConsumers),
      change: { run: (cluster) => skip(cluster, plan) },
      loss: "counted",
    }),
  };
  const asked =
    partitions > 0 && index < 0 ? { text: "Choose the partition whose messages you want to skip." } : question;
  const preview = usePreview((count.mistake ?? start.mistake) ? undefined : asked);
  const plan = preview.answer;
  // A later explanation must not change the partition while the user reads a plan.
  if (plan === undefined && proposed !== explained) propose(explained);
  const verb = plan === undefined ? "Skip" : `Skip ${sizeOf(plan)}`;
  return (
    <Confirm title={`Skip messages of ${subscription}`} preview={preview} verb={verb} onClose={onClose}>
      <TextField label="Number of entries" isNumber {...count}>
        {choice}
      </TextField>
      <TextField label="First entry" placeholder="the oldest one that is due" {...start} />
      <ul className="skipped" aria-label="Skipped entries">
        {plan?.listed.map((entry, nth) => (
          <li key={keyOf(entry)}>
            <ViewLink view={topicView(topic, "messages", { message: `${keyOf(entry)}:${index}` })}>
              {keyOf(entry)}
            </ViewLink>{" "}
            {contentOf(entry)}
            {entry.dueMs !== undefined && `, delayed until ${time(entry.dueMs).slice(0, 19)}`}
            {nth < SHOWN_MAX && <FirstMessage topic={topic} id={`${keyOf(entry)}:${index}`} />}
          </li>
        ))}
      </ul>
    </Confirm>
  );
}

/** Shows the key and the value of an entry's first message, if they can be read. */
function FirstMessage({ topic, id }: { topic: TopicRef; id: string }): ReactNode {
  const { data } = useAnswer(
    ["skipped", topic.name, id],
    async (cluster) => (await readMessage(cluster, topic, id)) ?? null,
  );
  // The empty line keeps the button below from moving when the message arrives.
  if (!data) return <div className="mono">&nbsp;</div>;
  return (
    <div className="mono">
      {data.key !== undefined && <b>{data.key} </b>}
      {lineOf(data)}
    </div>
  );
}

function mistakeInFirst(text: string, partition: number): string | undefined {
  const id = parseId(text, partition >= 0);
  if (id === undefined) return text === "" ? undefined : "Enter the first entry as ledger:entry, such as 15:204.";
  return [undefined, -1, partition].includes(id.partition) ? undefined : "This id belongs to another partition.";
}

function contentOf({ kind, messages, chunk }: SkippedEntry): string {
  if (kind === "batch") return `batch of ${counted(messages, "message")}`;
  if (kind === "chunk") return chunk?.isLast ? "last chunk of a message" : "chunk of a message";
  return kind === "message" ? kind : `${kind} entry`;
}

/** Counts messages only if every entry was read and consists of whole messages. */
function sizeOf({ entries, listed }: SkipPlan): string {
  const isCounted =
    listed.length === entries &&
    listed.every(({ kind }) => kind !== "chunk" && kind !== "unreadable" && kind !== "archived");
  if (!isCounted) return entryCount(entries);
  const messages = counted(
    listed.reduce((sum, entry) => sum + entry.messages, 0),
    "message",
  );
  if (listed.every(({ kind }) => kind === "message")) return messages;
  if (listed.every(({ kind }) => kind === "batch")) return `${counted(entries, "batch", "batches")} of ${messages}`;
  return `${entryCount(entries)} with ${messages}`;
}

function effectText(plan: SkipPlan, hasConsumers: boolean): string {
  const { entries, listed, last } = plan;
  const has = (kind: SkippedEntry["kind"]): boolean => listed.some((entry) => entry.kind === kind);
  const parts = [
    `The subscription drops ${sizeOf(plan)} for good.`,
    entries > listed.length && `The list shows the first ${listed.length}, and the last is ${keyOf(last)}.`,
    has("archived") &&
      "Archived entries are intact. To receive them, restore their ledger in the object storage instead.",
    plan.joining?.type === "Exclusive" &&
      "Older entries stay. A consumer that names the type Exclusive gets them at once, even if they are delayed.",
    has("unreadable") && "If an unreadable entry is a chunk, skip all chunks of its message.",
    ENTRY_HELP,
    hasConsumers && STILL_PROCESSED,
  ];
  return parts.filter(Boolean).join(" ");
}
