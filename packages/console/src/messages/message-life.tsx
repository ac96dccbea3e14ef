import type { InternalStats } from "@pulsewire/client/admin";
import { findLetter } from "@pulsewire/workbench/letters/find-letter";
import type { SeenMessage } from "@pulsewire/workbench/messages/seen-message";
import { CONSOLE_SUBSCRIPTION } from "@pulsewire/workbench/topics/own-subscriptions";
import { type EntryState, entryStates } from "@pulsewire/workbench/topics/positions";
import { parseTopic, type TopicRef } from "@pulsewire/workbench/topics/topic-name";
import type { ReactNode } from "react";
import { useAnswer } from "../cluster/access/use-answer.ts";
import { useTopicsOf } from "../cluster/topics/use-topics.ts";
import { time } from "../ui/format.ts";
import { topicView, ViewLink } from "../views/view-state.tsx";

/** What has happened to a message: who sent it, where it is stored, and what each subscription has done with it. */
export function MessageLife({ topic, message }: { topic: TopicRef; message: SeenMessage }): ReactNode {
  const { data } = useAnswer(
    ["internal", message.topic],
    ({ admin }, signal) => admin.topics.internalStats(message.topic, { signal }),
    { everyMs: 1000, enabled: topic.isPersistent },
  );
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
            {Object.entries(data.cursors)
              .filter(([name]) => !name.startsWith(CONSOLE_SUBSCRIPTION))
              .map(([name, cursor]) => (
                <Step
                  key={name}
                  topic={topic}
                  message={message}
                  subscription={name}
                  state={entryStates(cursor)(message)}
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

interface StepProps {
  topic: TopicRef;
  message: SeenMessage;
  subscription: string;
  state: EntryState;
}

function Step({ topic, message, subscription, state }: StepProps): ReactNode {
  const letter = useLetter(topic, message, subscription, state === "acknowledged");
  return (
    <li className={state === "delivered" ? "now" : state === "acknowledged" ? "done" : ""}>
      <b>{subscription}</b>: {letter === undefined ? TEXTS[state] : letter}
    </li>
  );
}

/** Returns where a subscription has moved a message that its consumers could not process, if it has. */
function useLetter(topic: TopicRef, message: SeenMessage, subscription: string, isDone: boolean): ReactNode {
  const name = `${topic.name}-${subscription}-DLQ`;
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
