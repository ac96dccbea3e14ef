import type { InternalStats } from "@pulsewire/client/admin";
import { formatCount } from "@pulsewire/runtime/units";
import type { SeenMessage } from "@pulsewire/workbench/messages/seen-message";
import type { TopicRef } from "@pulsewire/workbench/topics/topic-name";
import type { ReactNode } from "react";
import { type Answer, useAnswer } from "../cluster/access/use-answer.ts";
import type { Progress } from "../cluster/subscriptions/progress.ts";
import {
  type TimedState,
  useEntry,
  useProgress,
  useTimedState,
  useWatched,
} from "../cluster/subscriptions/use-message-state.ts";
import { time } from "../ui/format.ts";
import { topicView, ViewLink } from "../views/view-state.tsx";
import { useNamedLetterTopic, useSubscriptions } from "./state-column.tsx";

/** What has happened to a message: who sent it, where it is stored, and what each subscription has done with it. */
export function MessageLife({ topic, message }: { topic: TopicRef; message: SeenMessage }): ReactNode {
  const { data } = useAnswer(
    ["internal", message.topic],
    ({ admin }, signal) => admin.topics.internalStats(message.topic, { signal }),
    { everyMs: 1000, enabled: topic.isPersistent },
  );
  const dueMs = useEntry(message, topic.isPersistent).data?.dueMs;
  const subscriptions = useSubscriptions(topic, [message]);
  const { named } = useNamedLetterTopic(topic);
  const progress = useProgress({ topic, partitions: [message.topic], subscriptions, named });
  return (
    <>
      <h3>Life of this message</h3>
      <ol className="life">
        <li>
          {time(message.publishTime).slice(11)} sent by {message.producerName}
        </li>
        {data !== undefined && <li>{storedText(data, message)}</li>}
        {dueMs !== undefined && <li>delayed until {time(dueMs).slice(0, 19)}</li>}
        {subscriptions.map((name) => (
          <Step key={name} topic={topic} message={message} subscription={name} progress={progress} />
        ))}
      </ol>
    </>
  );
}

function storedText({ ledgers }: InternalStats, { ledgerId, entryId }: SeenMessage): string {
  const ledger = ledgers.find((candidate) => candidate.ledgerId === ledgerId);
  if (ledger === undefined) return `was stored in ledger ${ledgerId}, which is deleted`;
  return `${ledger.offloaded ? "offloaded" : "stored"} as entry ${entryId} of ledger ${ledgerId}`;
}

interface StepProps {
  topic: TopicRef;
  message: SeenMessage;
  subscription: string;
  progress: Answer<Progress>;
}

function Step({ topic, message, subscription, progress }: StepProps): ReactNode {
  const state = useTimedState(useWatched(topic, subscription, progress), message);
  const isActive = state?.kind === "retrying" || (state?.kind === "open" && state.isRead);
  return (
    <li className={isActive ? "now" : state?.kind === "acknowledged" ? "done" : state?.kind === "dead" ? "failed" : ""}>
      <b>{subscription}</b>: {state === undefined ? "…" : stateText(state, message)}
    </li>
  );
}

function stateText(state: TimedState, { batchSize }: SeenMessage): ReactNode {
  switch (state.kind) {
    case "acknowledged":
      return "acknowledged";
    case "open":
      return state.isRead ? "delivered, waiting for its acknowledgement" : "not delivered yet";
    case "open-letter":
      return "open, waiting to be returned";
    case "closed-letter":
      return "returned or dismissed";
    case "batch":
      return `at least one of the ${formatCount(batchSize)} messages of its batch is not acknowledged. The cluster does not say which.`;
    case "delayed":
      return "not delivered, because it is not due yet";
    case "open-or-delayed":
      return `not acknowledged. ${state.reason}`;
    case "unknown":
      return `unknown. ${state.reason}`;
    default: {
      const { topic, id } = state.letter;
      return (
        <>
          failed, and {state.kind === "retrying" ? "is retried from" : "moved to"}{" "}
          <ViewLink view={topicView(topic, "messages", { message: id })}>{topic.localName}</ViewLink>
          {state.kind === "closed" && ". The letter has been returned or dismissed."}
        </>
      );
    }
  }
}
