import type { InternalStats } from "@pulsewire/client/admin";
import { deadLetterTopic } from "@pulsewire/protocol/letters";
import { findLetter } from "@pulsewire/workbench/letters/find-letter";
import type { SeenMessage } from "@pulsewire/workbench/messages/seen-message";
import { CONSOLE_SUBSCRIPTION } from "@pulsewire/workbench/topics/own-subscriptions";
import { type EntryState, entryStates, keyOf } from "@pulsewire/workbench/topics/positions";
import { parseTopic, type TopicRef } from "@pulsewire/workbench/topics/topic-name";
import type { ReactNode } from "react";
import { useControl } from "../cluster/access/control.ts";
import { useAnswer } from "../cluster/access/use-answer.ts";
import { describeEntry } from "../cluster/subscriptions/skip-plan.ts";
import { useTopic } from "../cluster/topics/use-topic.ts";
import { useTopicsOf } from "../cluster/topics/use-topics.ts";
import { count, time } from "../ui/format.ts";
import { topicView, ViewLink } from "../views/view-state.tsx";

/** What has happened to a message: who sent it, where it is stored, and what each subscription has done with it. */
export function MessageLife({ topic, message }: { topic: TopicRef; message: SeenMessage }): ReactNode {
  const { data } = useAnswer(
    ["internal", message.topic],
    ({ admin }, signal) => admin.topics.internalStats(message.topic, { signal }),
    { everyMs: 1000, enabled: topic.isPersistent },
  );
  const dueMs = useAnswer(
    ["entry", message.topic, keyOf(message)],
    (cluster) => describeEntry(cluster, message.topic, message),
    { enabled: topic.isPersistent },
  ).data?.dueMs;
  const nowMs = useControl().data?.now ?? Date.now();
  const isDue = dueMs === undefined || dueMs <= nowMs;
  const types = useTopic(topic).data?.stats.subscriptions;
  return (
    <>
      <h3>Life of this message</h3>
      <ol className="life">
        <li>
          {time(message.publishTime).slice(11)} sent by {message.producerName}
        </li>
        {data !== undefined && (
          <>
            <li>{storedText(data, message)}</li>
            {dueMs !== undefined && <li>delayed until {time(dueMs).slice(0, 19)}</li>}
            {Object.entries(data.cursors)
              .filter(([name]) => !name.startsWith(CONSOLE_SUBSCRIPTION))
              .map(([name, cursor]) => (
                <Step
                  key={name}
                  topic={topic}
                  message={message}
                  subscription={name}
                  state={entryStates(cursor)(message)}
                  isHeldBack={!isDue && /Shared$/.test(types?.[name]?.type ?? "")}
                />
              ))}
          </>
        )}
      </ol>
    </>
  );
}

function storedText({ ledgers }: InternalStats, { ledgerId, entryId }: SeenMessage): string {
  const ledger = ledgers.find((candidate) => candidate.ledgerId === ledgerId);
  if (ledger === undefined) return `was stored in ledger ${ledgerId}, which is deleted`;
  return `${ledger.offloaded ? "offloaded" : "stored"} as entry ${entryId} of ledger ${ledgerId}`;
}

const TEXTS: Readonly<Record<EntryState, string>> = {
  acknowledged: "acknowledged",
  delivered: "delivered, waiting for its acknowledgement",
  waiting: "not delivered yet",
};

/** A cursor only says whether it has read an entry, and whether all of it is acknowledged. */
function stateText({ message: { batchSize }, state, isHeldBack }: StepProps): string {
  if (isHeldBack && state !== "acknowledged") return "not delivered, because it is not due yet";
  if (state !== "delivered" || batchSize < 2) return TEXTS[state];
  return `its batch of ${count(batchSize)} messages is delivered, and at least one of them is not acknowledged. The cluster does not say which.`;
}

interface StepProps {
  topic: TopicRef;
  message: SeenMessage;
  subscription: string;
  state: EntryState;
  /** Whether the subscription waits for the time of a delayed message. Only shared ones do. */
  isHeldBack: boolean;
}

function Step(props: StepProps): ReactNode {
  const { topic, message, subscription, state, isHeldBack } = props;
  const letter = useLetter(topic, message, subscription, state === "acknowledged");
  return (
    <li className={state === "delivered" && !isHeldBack ? "now" : state === "acknowledged" ? "done" : ""}>
      <b>{subscription}</b>: {letter === undefined ? stateText(props) : letter}
    </li>
  );
}

/** Returns where a subscription has moved a message that its consumers could not process, if it has. */
function useLetter(topic: TopicRef, message: SeenMessage, subscription: string, isDone: boolean): ReactNode {
  const name = deadLetterTopic(topic.name, subscription);
  const [listed] = useTopicsOf(isDone ? [topic.namespace] : []);
  const exists = listed?.data?.some((candidate) => candidate.name === name) === true;
  const { data } = useAnswer(["letter", name, message.id], (cluster) => findLetter(cluster, name, message), {
    enabled: isDone && exists,
  });
  const letters = parseTopic(name);
  if (!data || letters === undefined) return undefined;
  return (
    <>
      failed, and moved to{" "}
      <ViewLink view={topicView(letters, "messages", { message: data.id })}>{letters.localName}</ViewLink>
    </>
  );
}
