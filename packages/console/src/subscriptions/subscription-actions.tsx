import { counted } from "@pulsewire/runtime/units";
import { ifAllowed } from "@pulsewire/workbench/admin/requests";
import { type Backlog, countBacklog, dropCounted } from "@pulsewire/workbench/subscriptions/backlog";
import { type SeekPreview, type SeekTarget, seek, seekEffect } from "@pulsewire/workbench/subscriptions/seek";
import { transactionWarnings } from "@pulsewire/workbench/subscriptions/transaction-limits";
import { readTopic, subscriptionsOf, sumOf } from "@pulsewire/workbench/topics/contents";
import { type PublishTimes, publishTimes } from "@pulsewire/workbench/topics/entry-reads";
import { STILL_PROCESSED } from "@pulsewire/workbench/topics/loss";
import { RETURNED } from "@pulsewire/workbench/topics/own-subscriptions";
import { type ReactNode, useState } from "react";
import type { Cluster } from "../cluster/access/cluster.ts";
import { useCluster } from "../cluster/access/cluster-context.tsx";
import { useControl } from "../cluster/access/control.ts";
import { type Change, type Question, usePreview } from "../cluster/access/use-preview.ts";
import { commandLine } from "../cluster/changes/change.ts";
import { deleteSubscription, retryTopicToLeave } from "../cluster/changes/resources.ts";
import { OtherJobs } from "../topics/queue-notes.tsx";
import { Confirm } from "../ui/confirm.tsx";
import { DialogButton } from "../ui/dialog-button.tsx";
import { CheckField, TextField, useField } from "../ui/fields.tsx";
import { ENTRY_HELP, entryCount } from "../ui/format.ts";
import type { DialogProps } from "./dialog-props.ts";
import { SkipDialog } from "./skip-dialog.tsx";

type ActionsProps = Omit<DialogProps, "onClose"> & { hasBacklog: boolean };

/** Moves a subscription. Each action first says what it will do. */
export function SubscriptionActions(props: ActionsProps): ReactNode {
  return (
    <>
      <DialogButton dialog={(close) => <SeekDialog {...props} onClose={close} />}>Seek…</DialogButton>
      <DialogButton isDisabled={!props.hasBacklog} dialog={(close) => <SkipDialog {...props} onClose={close} />}>
        Skip…
      </DialogButton>
      <DialogButton isDisabled={!props.hasBacklog} dialog={(close) => <ClearDialog {...props} onClose={close} />}>
        Clear…
      </DialogButton>
      <DialogButton dialog={(close) => <DeleteDialog {...props} onClose={close} />}>Delete…</DialogButton>
    </>
  );
}

const PLACES = [
  ["earliest", "the first stored message"],
  ["latest", "the next new message"],
  ["time", "the first message since"],
] as const;

/** Returns a time as the browser's field for times expects it. */
function localTime(ms: number): string {
  return new Date(ms - new Date(ms).getTimezoneOffset() * 60_000).toISOString().slice(0, 19);
}

function SeekDialog({ topic, partitions, subscription, hasConsumers, onClose }: DialogProps): ReactNode {
  const [place, setPlace] = useState<"earliest" | "latest" | "time">("time");
  const shown = useCluster();
  const isPulsewire = Boolean(useControl().data);
  const nowMs = shown.earlierNow();
  // The preview counts again and again, but reads each entry once.
  const [times] = useState(() => publishTimes(shown.admin));
  const time = useField(localTime(nowMs - 600_000), (text) =>
    place === "time" && !(Date.parse(text) >= 0) ? "Enter a time since 1970." : undefined,
  );
  const target: SeekTarget = place === "time" ? Date.parse(time.value) : place;
  const change: Change = { run: (cluster) => seek(cluster, topic, partitions, subscription, target, times) };
  const isAhead = target === "latest" || Number(target) > nowMs;
  const question: Question<SeekPreview> = {
    inputs: target,
    unchecked: change,
    async read(cluster, signal) {
      const untilClosed: PublishTimes = (...at) => (signal?.aborted ? Promise.reject(signal.reason) : times(...at));
      const effect = await seekEffect(cluster, topic, partitions, subscription, target, untilClosed);
      const moving = isPulsewire ? [] : effect.parts.filter(({ again, kept }) => again + kept > 0);
      const unload = commandLine(["admin", "topics", "unload", topic.name], cluster.url);
      const limits = await transactionWarnings(cluster.admin, subscription, moving, unload);
      return { ...effect, doubts: [...effect.doubts, ...limits] };
    },
    describe: (effect) => ({
      text: effectText(effect, hasConsumers),
      change,
      loss: effect.skipped === 0 ? undefined : isAhead ? "growing" : "counted",
    }),
  };
  const preview = usePreview(time.mistake ? undefined : question);
  const enterTime = (text: string): void => {
    time.onChange(text);
    setPlace("time");
  };
  const choose = (own: typeof place): void => {
    // The browser does not send a form with half a time, even if that is unused.
    if (time.value === "") time.onChange(localTime(nowMs));
    setPlace(own);
  };
  const title = `Move ${subscription}`;
  return (
    <Confirm title={title} name={subscription} preview={preview} verb="Move the subscription" onClose={onClose}>
      <fieldset className="plain">
        <legend>Continue with</legend>
        {PLACES.map(([own, text]) => (
          <CheckField key={own} group="place" isChecked={place === own} onChange={() => choose(own)}>
            {text}
          </CheckField>
        ))}
        <TextField
          label="Time"
          type="datetime-local"
          step={1}
          max="9999-12-31T23:59:59"
          {...time}
          onChange={enterTime}
        />
      </fieldset>
    </Confirm>
  );
}

function effectText({ again, skipped, kept, doubts }: SeekPreview, hasConsumers: boolean): string {
  const parts = [
    again > 0 && `Consumers receive ${entryCount(again)} again, although already acknowledged.`,
    skipped > 0 && `The subscription drops ${entryCount(skipped)} of its backlog.`,
    kept > 0 && `The backlog keeps ${entryCount(kept)}, and a partly acknowledged batch can repeat whole.`,
    again + skipped + kept === 0 ? "Nothing changes: the subscription is already there." : ENTRY_HELP,
    ...doubts,
    hasConsumers && "Its consumers are disconnected for a moment, and still finish the messages in progress.",
  ];
  return parts.filter(Boolean).join(" ");
}

function sizeOf({ entries, messagesMax }: Backlog): string {
  if (messagesMax === undefined) return entryCount(entries);
  return `${entryCount(entries)} with up to ${counted(messagesMax, "message")}`;
}

function ClearDialog({ topic, partitions, subscription, hasConsumers, onClose }: DialogProps): ReactNode {
  const preview = usePreview({
    isFixed: true,
    read: (cluster) => countBacklog(cluster, topic, partitions, subscription),
    describe: (backlog) => ({
      text: `The subscription drops the ${sizeOf(backlog)} in its backlog for good. ${ENTRY_HELP} Messages that arrive from now on are kept.${hasConsumers ? ` ${STILL_PROCESSED}` : ""}`,
      change: { run: (cluster) => dropCounted(cluster, subscription, backlog.ends) },
      loss: "counted",
    }),
  });
  const verb = preview.answer === undefined ? "Clear" : `Clear ${sizeOf(preview.answer)}`;
  return (
    <Confirm title={`Clear the backlog of ${subscription}`} preview={preview} verb={verb} onClose={onClose}>
      <OtherJobs topic={topic} />
    </Confirm>
  );
}

/** Resolves with the entries that wait in the retry topic. A role that may not read it cannot drop them either. */
async function countRetries({ admin }: Cluster, { topic, subscription }: DialogProps): Promise<number> {
  const retryTopic = retryTopicToLeave(topic, subscription);
  const contents = retryTopic && (await ifAllowed(readTopic(admin, retryTopic.name)));
  return sumOf((contents && subscriptionsOf(contents).get(subscription)) ?? [], ({ msgBacklog }) => msgBacklog);
}

const REOPENS_LETTERS =
  "Returned and dismissed letters that are still stored become open again, so a return would repeat them. " +
  "Open letters are lost unless another subscription or the retention keeps them.";

function DeleteDialog(props: DialogProps): ReactNode {
  const { topic, partitions, subscription, hasConsumers, onClose } = props;
  const change = deleteSubscription(topic, subscription);
  const question: Question<[Backlog, number]> = {
    unchecked: change,
    read: (cluster) =>
      Promise.all([countBacklog(cluster, topic, partitions, subscription), countRetries(cluster, props)]),
    describe([backlog, retries]) {
      if (subscription === RETURNED) return { text: REOPENS_LETTERS, change, loss: "counted" };
      const own = backlog.entries === 0 ? "It has no backlog." : `Its backlog of ${sizeOf(backlog)} is lost.`;
      const text = retries === 0 ? own : `${own} It loses ${entryCount(retries)} in its retry topic.`;
      if (backlog.entries + retries > 0) return { text, change, loss: "growing" };
      return { text: `${text} It keeps no later messages either.`, change };
    },
  };
  const inUse = "Close its consumers first. The cluster only deletes unused subscriptions.";
  const preview = usePreview(hasConsumers ? { text: inUse } : question);
  const title = `Delete ${subscription}`;
  const dropsRetries = (preview.answer?.[1] ?? 0) > 0;
  return (
    <Confirm title={title} name={subscription} preview={preview} verb="Delete the subscription" onClose={onClose}>
      <OtherJobs topic={topic} alsoDrops={dropsRetries ? "retrying" : undefined} />
    </Confirm>
  );
}
