import { KEEPING_SUBSCRIPTION } from "@pulsewire/protocol/letters";
import { isLetter } from "@pulsewire/workbench/letters/letter";
import type { SeenMessage } from "@pulsewire/workbench/messages/seen-message";
import { RETURNED } from "@pulsewire/workbench/topics/own-subscriptions";
import { subscriptionsIn } from "@pulsewire/workbench/topics/subscriptions";
import type { TopicRef } from "@pulsewire/workbench/topics/topic-name";
import type { ReactNode } from "react";
import { useSettled } from "../cluster/access/use-settled.ts";
import type { Progress } from "../cluster/subscriptions/progress.ts";
import {
  type TimedState,
  useProgress,
  useTimedState,
  useWatched,
  type Watched,
} from "../cluster/subscriptions/use-message-state.ts";
import { useTopic } from "../cluster/topics/use-topic.ts";
import type { Column } from "../ui/data-table.tsx";
import { Select, TextField } from "../ui/fields.tsx";
import { topicBeside } from "../ui/way-back.tsx";
import { useViewState } from "../views/view-state.tsx";

/** Returns the subscriptions of a topic in alphabetical order. For dead letters, the first tells whether they are open. */
export function useSubscriptions(topic: TopicRef, messages: readonly SeenMessage[]): string[] {
  const { subscriptions = {} } = useTopic(topic).data?.stats ?? {};
  const names = [...subscriptionsIn({ subscriptions }).keys()].filter((name) => name !== RETURNED).sort();
  const first = messages.some((message) => isLetter(message, subscriptions)) ? [KEEPING_SUBSCRIPTION] : [];
  return topic.isPersistent ? [...new Set([...first, ...names])] : [];
}

/** Returns the dead-letter topic that the URL names, and its field. A short name is in the namespace of `topic`. */
export function useNamedLetterTopic(topic: TopicRef): { named: TopicRef | undefined; field: ReactNode } {
  const [typed, setTyped] = useViewState("letters");
  return {
    named: topicBeside(topic, useSettled(typed, 400)),
    field: <TextField label="Another dead-letter topic" value={typed} onChange={setTyped} />,
  };
}

/** Returns the column with the state of each message, and the fields that choose its subscription. */
export function useStateColumn(
  topic: TopicRef,
  messages: readonly SeenMessage[],
): { column: Column<SeenMessage> | undefined; choice: ReactNode } {
  const names = useSubscriptions(topic, messages);
  const [wanted, choose] = useViewState("subscription");
  const subscription = wanted || (names[0] ?? "");
  const isShown = topic.isPersistent && subscription !== "";
  const { named, field } = useNamedLetterTopic(topic);
  const partitions = [...new Set(messages.map((message) => message.topic))].sort();
  const progress = useProgress({ topic, partitions, subscriptions: isShown ? [subscription] : [], named });
  const watched = useWatched(topic, subscription, progress);
  if (!isShown) return { column: undefined, choice: null };
  const choices = [...new Set([...names, subscription])];
  const choice = (
    <div className="row states">
      <span className="soft">State for</span>
      <Select label="Subscription" value={subscription} onChange={choose} choices={choices} />
      <details>
        <summary className="soft">“Acknowledged” includes expired, skipped and earlier messages</summary>
        <p>
          Pulsar does not record whether a consumer has processed a message, or whether it has expired, was skipped or
          came before the start of the subscription. It also does not say which messages of an open batch are
          acknowledged. Select a message to see why its state is unknown.
        </p>
        {progress.data !== undefined && <p>{searchedText(progress.data, named)}</p>}
        {field}
      </details>
    </div>
  );
  return { column: { title: "State", cell: (message) => <StateCell watched={watched} message={message} /> }, choice };
}

function searchedText({ places }: Progress, named: TopicRef | undefined): string {
  const names = places.map(({ topic }) => topic.localName).join(", ");
  const isMissing = named !== undefined && !places.some(({ topic }) => topic.name === named.name);
  return [
    "A failed message is recognized while its letter is stored.",
    names === "" ? "The console has found no retry or dead-letter topic." : `The console looks in ${names}.`,
    ...(isMissing ? [`It has not found ${named.name}.`] : []),
  ].join(" ");
}

const LABELS: Readonly<Record<TimedState["kind"], readonly [text: string, tone: string]>> = {
  acknowledged: ["acknowledged", "ok"],
  open: ["open", ""],
  batch: ["batch open", ""],
  delayed: ["delayed", "warn"],
  "open-or-delayed": ["open or delayed", "soft"],
  retrying: ["retrying", "warn"],
  dead: ["dead letter", "bad"],
  closed: ["returned or dismissed", "soft"],
  "open-letter": ["open", ""],
  "closed-letter": ["returned or dismissed", "soft"],
  unknown: ["unknown", "soft"],
};

function StateCell({ watched, message }: { watched: Watched; message: SeenMessage }): ReactNode {
  const state = useTimedState(watched, message);
  const [text, tone] = state === undefined ? ["…", "faint"] : LABELS[state.kind];
  return <span className={tone}>{text}</span>;
}
