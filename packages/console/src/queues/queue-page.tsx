import { formatCount } from "@pulsewire/runtime/units";
import { JOB_STATES, type JobState } from "@pulsewire/workbench/queues/jobs";
import { pauseDoubtOf } from "@pulsewire/workbench/queues/queue";
import { parseTopic, type TopicRef } from "@pulsewire/workbench/topics/topic-name";
import { useParams } from "@tanstack/react-router";
import { type ReactNode, Suspense } from "react";
import { type QueueState, useQueue } from "../cluster/queues/use-looks.ts";
import { useOpenedQueue } from "../cluster/queues/use-queues.ts";
import { DialogButton } from "../ui/dialog-button.tsx";
import { Figure } from "../ui/figure.tsx";
import { Loaded } from "../ui/loaded.tsx";
import { Loading, Notice } from "../ui/notice.tsx";
import { useTitle } from "../ui/use-title.ts";
import { onDemand } from "../views/page.ts";
import { namespaceView, queuePath, topicView, useViewState, ViewLink } from "../views/view-state.tsx";
import { JobDetail } from "./job-detail.tsx";
import { JobsPanel } from "./jobs-panel.tsx";
import { FindDialog, PauseDialog } from "./queue-dialogs.tsx";
import { ClockNotice, Unmarked } from "./queue-notices.tsx";
import { QueueOverview } from "./queue-overview.tsx";
import { oldestText } from "./queue-table.tsx";
import { Troubles } from "./troubles.tsx";

const AddJob = onDemand(async () => (await import("./job-forms.tsx")).AddJob);
const EditJob = onDemand(async () => (await import("./job-forms.tsx")).EditJob);

const TITLES: Readonly<Record<JobState, string>> = {
  waiting: "Waiting",
  delayed: "Delayed",
  retrying: "Retrying",
  failed: "Failed",
};

const ALL_QUEUES = <ViewLink view={{ path: "/queues" }}>Show all queues</ViewLink>;

/** A queue with its counts, and its overview or the jobs of one state. */
export function QueuePage(): ReactNode {
  const { tenant, namespace, name } = useParams({ strict: false }) as Record<string, string>;
  const queue = parseTopic(`${tenant}/${namespace}/${name}`);
  if (queue === undefined) return <Notice title="This URL names no queue">{ALL_QUEUES}</Notice>;
  return <Queue key={queue.name} queue={queue} />;
}

function Queue({ queue }: { queue: TopicRef }): ReactNode {
  useTitle(queue.localName);
  const answer = useQueue(queue);
  const isQueue = useOpenedQueue(queue, answer.data !== undefined).data !== false;
  // One failed refresh must not discard what the user has typed.
  const keepsForm = useViewState("form")[0] !== "" && answer.data !== undefined;
  const look = isQueue && answer.error === null ? answer.data : undefined;
  return (
    <>
      <header className="head">
        <h1 title={queue.name}>{queue.localName}</h1>
        <ViewLink view={namespaceView(queue.namespace)} className="pill" title="Settings of the namespace">
          {queue.namespace}
        </ViewLink>
        {look && <Troubles look={look} />}
        <span className="space" />
        {isQueue && answer.data && <Buttons queue={queue} look={answer.data} />}
      </header>
      {isQueue ? (
        <Loaded
          answer={keepsForm ? { ...answer, error: null } : answer}
          what={`The queue ${queue.localName}`}
          remedy={ALL_QUEUES}
        >
          {(state) => <Content queue={queue} look={state} />}
        </Loaded>
      ) : (
        <Notice title={`${queue.localName} is not a queue`}>
          <ViewLink view={topicView(queue)}>Show the topic</ViewLink>
        </Notice>
      )}
    </>
  );
}

interface PartProps {
  queue: TopicRef;
  look: QueueState;
}

function Buttons({ queue, look }: PartProps): ReactNode {
  const [, setForm] = useViewState("form");
  return (
    <div className="row">
      <DialogButton dialog={(close) => <FindDialog queue={queue} onClose={close} />}>Find a job…</DialogButton>
      <DialogButton dialog={(close) => <PauseDialog queue={queue} look={look} onClose={close} />}>
        {look.isPaused ? "Resume…" : "Pause…"}
      </DialogButton>
      <button type="button" onClick={() => setForm("add")}>
        Add a job…
      </button>
    </div>
  );
}

function Content({ queue, look }: PartProps): ReactNode {
  const { status, isPaused, isMarked } = look;
  const [tab] = useViewState("state");
  const [jobId, setJobId] = useViewState("job");
  const [form, setForm] = useViewState("form");
  const state = JOB_STATES.find((one) => one === tab);
  const path = queuePath(queue);
  const closeForm = (): void => setForm("");
  return (
    <>
      <ClockNotice />
      {!isMarked && <Unmarked subject="This queue" />}
      {isPaused && (
        <p className="banner">
          <b>This queue is paused.</b> Workers start no jobs, and running jobs go on. {pauseDoubtOf(look)}
        </p>
      )}
      {isPaused === undefined && (
        <p className="banner">
          The console cannot read the records of the workers, so it knows neither of a pause nor of schedules.
        </p>
      )}
      <dl className="figures">
        <Figure title="Waiting" value={formatCount(status.waiting)} />
        <Figure title="Running, at least" value={formatCount(status.running)} />
        <Figure title="Oldest waiting" value={oldestText(status)} help="An estimate" />
        <Figure title="Workers" value={formatCount(status.workers)} />
      </dl>
      <nav className="tabs" aria-label="Parts of the queue">
        <ViewLink view={{ path, state: { state: "overview" } }} isCurrent={state === undefined}>
          Overview
        </ViewLink>
        {JOB_STATES.map((one) => (
          <ViewLink key={one} view={{ path, state: { state: one } }} isCurrent={one === state}>
            {TITLES[one]} <span className="badge">{formatCount(status[one])}</span>
          </ViewLink>
        ))}
      </nav>
      <Suspense fallback={<Loading />}>
        {form === "add" ? (
          <AddJob queue={queue} onClose={closeForm} />
        ) : form === "edit" && jobId !== "" ? (
          <EditJob key={jobId} queue={queue} jobId={jobId} onClose={closeForm} />
        ) : (
          <div className={jobId === "" ? "" : "split"}>
            {state === undefined ? (
              <QueueOverview queue={queue} look={look} />
            ) : (
              <JobsPanel key={state} queue={queue} state={state} />
            )}
            {jobId !== "" && (
              <JobDetail key={jobId} queue={queue} jobId={jobId} likely={state} onClose={() => setJobId("")} />
            )}
          </div>
        )}
      </Suspense>
    </>
  );
}
