import { counted } from "@pulsewire/runtime/units";
import { parseId } from "@pulsewire/workbench/messages/written-id";
import { keyOf } from "@pulsewire/workbench/topics/positions";
import { partitionIndex } from "@pulsewire/workbench/topics/topic-name";
import { type ReactNode, useState } from "react";
import { useClusterNow } from "../cluster/access/control.ts";
import { type Question, usePreview } from "../cluster/access/use-preview.ts";
import { isShared, planSkip, type SkipPlan, type SkippedEntry, skip } from "../cluster/subscriptions/skip-plan.ts";
import { useExplainedPartition } from "../cluster/subscriptions/use-explanation.ts";
import { usePartition } from "../topics/partition-choice.tsx";
import { Confirm } from "../ui/confirm.tsx";
import { TextField, useField, wholeNumberIn } from "../ui/fields.tsx";
import { ENTRY_HELP, entryCount, time } from "../ui/format.ts";
import { topicView, ViewLink } from "../views/view-state.tsx";
import type { DialogProps } from "./dialog-props.ts";

/** Lists entries of the backlog of one partition, and drops exactly these. */
export function SkipDialog({ topic, subscription, type, onClose }: DialogProps): ReactNode {
  const explained = useExplainedPartition(topic, subscription);
  const [proposed, propose] = useState(explained);
  const { partition, choice } = usePartition(topic, proposed);
  const nowMs = useClusterNow();
  const index = partitionIndex(partition.name);
  const count = useField("1", (text) => (wholeNumberIn(text) >= 1 ? undefined : "Enter a whole number from 1 on."));
  const start = useField("", (text) => mistakeInFirst(text, index));
  const first = parseId(start.value.trim(), index >= 0);
  const request = { name: partition.name, subscription, entries: wholeNumberIn(count.value), first };
  const question: Question<SkipPlan> = {
    inputs: request,
    isFixed: true,
    read: (cluster) => planSkip(cluster, request, nowMs),
    describe: (plan) => ({
      text: effectText(plan),
      change: { run: (cluster) => skip(cluster, plan) },
      loss: "counted",
    }),
  };
  const preview = usePreview((count.mistake ?? start.mistake) ? undefined : question);
  const plan = preview.answer;
  // A later explanation must not change the partition while the user reads a plan.
  if (plan === undefined && proposed !== explained) propose(explained);
  const verb = plan === undefined ? "Skip" : `Skip ${sizeOf(plan)}`;
  return (
    <Confirm title={`Skip messages of ${subscription}`} preview={preview} verb={verb} onClose={onClose}>
      <TextField label="Number of entries" isNumber {...count}>
        {choice}
      </TextField>
      {isShared(type) && (
        <TextField label="First entry" placeholder="the one that blocks the subscription" {...start} />
      )}
      <ul className="skipped" aria-label="Skipped entries">
        {plan?.listed.map((entry) => (
          <li key={keyOf(entry)}>
            <ViewLink view={topicView(topic, "messages", { message: `${keyOf(entry)}:${index}` })}>
              {keyOf(entry)}
            </ViewLink>{" "}
            {contentOf(entry)}
            {entry.dueMs !== undefined && `, delayed until ${time(entry.dueMs).slice(0, 19)}`}
          </li>
        ))}
      </ul>
    </Confirm>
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

function effectText(plan: SkipPlan): string {
  const { entries, listed, last } = plan;
  const more =
    entries > listed.length ? ` The list shows the first ${listed.length}, and the last is ${keyOf(last)}.` : "";
  const archived = listed.some(({ kind }) => kind === "archived")
    ? " Archived entries are intact. To receive them, restore their ledger in the object storage instead."
    : "";
  return `The subscription drops ${sizeOf(plan)} for good.${more}${archived} ${ENTRY_HELP}`;
}
