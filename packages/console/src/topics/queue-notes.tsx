// What the pages of a topic say if the topic belongs to a queue.
import type { QueuePart } from "@pulsewire/protocol/queues";
import { counted } from "@pulsewire/runtime/units";
import type { QueueTopic } from "@pulsewire/workbench/topics/queues";
import type { TopicRef } from "@pulsewire/workbench/topics/topic-name";
import type { ReactNode } from "react";
import { pageClock } from "../cluster/access/page-clock.ts";
import { problemOf } from "../cluster/access/problem.ts";
import { useAnswer } from "../cluster/access/use-answer.ts";
import { useQueueTopic } from "../cluster/topics/use-queue-topic.ts";
import { queuePath, ViewLink } from "../views/view-state.tsx";

const STATES = ["waiting", "delayed", "retrying", "failed"] as const;

const list = new Intl.ListFormat("en-GB");

/** Says which part of which queue a topic is, and links to the queue. */
export function QueueNote({ topic }: { topic: TopicRef }): ReactNode {
  const inQueue = useQueueTopic(topic);
  return (
    inQueue && (
      <p className="destination queue-note">
        <Membership {...inQueue} />
      </p>
    )
  );
}

function Membership({ queue, part }: QueueTopic): ReactNode {
  const view = { path: queuePath(queue), state: part === "records" || part === "waiting" ? {} : { state: part } };
  return (
    <>
      This topic has the {part === "records" ? "records of the workers" : `${part} jobs`} of{" "}
      <ViewLink view={view}>the queue {queue.localName}</ViewLink>.
    </>
  );
}

interface OtherJobsProps {
  topic: TopicRef;
  /** A further part of the queue whose jobs the change drops. */
  alsoDrops?: QueuePart | undefined;
}

/** Names the jobs that a change of one topic leaves in the other topics of its queue. */
export function OtherJobs({ topic, alsoDrops }: OtherJobsProps): ReactNode {
  const inQueue = useQueueTopic(topic);
  return inQueue && <Counted {...inQueue} alsoDrops={alsoDrops} />;
}

function Counted({ queue, part, alsoDrops }: QueueTopic & Pick<OtherJobsProps, "alsoDrops">): ReactNode {
  const { data, error } = useAnswer(
    ["other-jobs", queue.name],
    async (cluster) => {
      const { openQueue, surveyOf } = await import("@pulsewire/workbench/queues/queue");
      return (await surveyOf(openQueue(cluster, queue, { ...pageClock, now: () => cluster.now() }))).status;
    },
    { everyMs: 2000, isPrivate: true },
  );
  const describe = (): string => {
    if (error !== null) return `The jobs in its other topics stay, and cannot be counted: ${problemOf(error).message}`;
    if (data === undefined) return "Counting the jobs in its other topics …";
    const kept = STATES.filter((state) => state !== part && state !== alsoDrops && data[state] > 0);
    const jobs = list.format(kept.map((state) => counted(data[state], `${state} job`)));
    const running = data.running === 0 ? "" : ` Its workers go on with ${counted(data.running, "running job")}.`;
    return `Its other topics keep ${jobs || (running ? "no further jobs" : "no jobs")}.${running}`;
  };
  return (
    <p className="destination" aria-live="polite">
      <Membership queue={queue} part={part} /> {describe()}
    </p>
  );
}
