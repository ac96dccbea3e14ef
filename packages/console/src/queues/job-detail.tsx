import { LETTER } from "@pulsewire/protocol/letters";
import { formatCount, formatDuration } from "@pulsewire/runtime/units";
import { ownPropertiesOf } from "@pulsewire/workbench/letters/letter";
import type { JobState, SeenJob } from "@pulsewire/workbench/queues/jobs";
import type { TopicRef } from "@pulsewire/workbench/topics/topic-name";
import type { ReactNode } from "react";
import { useCluster } from "../cluster/access/cluster-context.tsx";
import { useJob } from "../cluster/queues/use-jobs.ts";
import { CopyButton } from "../ui/copy-button.tsx";
import { DialogButton } from "../ui/dialog-button.tsx";
import { Fact, Failure } from "../ui/facts.tsx";
import { OpenedHeading } from "../ui/focus.tsx";
import { time } from "../ui/format.ts";
import { Loaded, Updating } from "../ui/loaded.tsx";
import { Notice } from "../ui/notice.tsx";
import { Payload } from "../ui/payload.tsx";
import { useViewState } from "../views/view-state.tsx";
import { rowIdOf } from "./job-table.tsx";
import { PlanDialog, type Planning, removingOne, retryingOne } from "./plan-dialog.tsx";

interface JobDetailProps {
  queue: TopicRef;
  jobId: string;
  /** The state in which the job probably is. */
  likely: JobState | undefined;
  onClose: () => void;
}

/** Everything about one job, in whichever state it is. */
export function JobDetail({ queue, jobId, likely, onClose }: JobDetailProps): ReactNode {
  const answer = useJob(queue, jobId, likely);
  return (
    <section className="card detail" aria-label={`Job ${jobId}`}>
      <header>
        <OpenedHeading homeId={rowIdOf(jobId)}>Job {jobId}</OpenedHeading>
        <span className="space" />
        <Updating answer={answer} />
        <button type="button" className="quiet" onClick={onClose} aria-label="Close the job">
          ✕
        </button>
      </header>
      <Loaded answer={answer} what="The job">
        {(job) =>
          job === null ? (
            <Notice title="The queue does not have this job">
              <p>It has succeeded, was removed, or belongs to another queue.</p>
            </Notice>
          ) : (
            <div className="body">
              <Actions queue={queue} job={job} onDone={onClose} />
              <Failure message={job} />
              <Payload message={job} />
              <Facts job={job} />
            </div>
          )
        }
      </Loaded>
    </section>
  );
}

function Actions({ queue, job, onDone }: { queue: TopicRef; job: SeenJob; onDone: () => void }): ReactNode {
  const [, setForm] = useViewState("form");
  const dialog = (planning: Planning) => (close: () => void) => (
    <PlanDialog queue={queue} planning={planning} onDone={onDone} onClose={close} />
  );
  return (
    <div className="row">
      {job.state === "failed" && job.content.kind !== "encrypted" && (
        <>
          <DialogButton isMain dialog={dialog(retryingOne(job.jobId))}>
            Retry…
          </DialogButton>
          <button type="button" onClick={() => setForm("edit")}>
            Edit and retry…
          </button>
        </>
      )}
      <DialogButton dialog={dialog(removingOne(job.jobId))}>Remove…</DialogButton>
    </div>
  );
}

function Facts({ job }: { job: SeenJob }): ReactNode {
  const { jobId, state, failures, dueAt, key, properties } = job;
  const { [LETTER.consumer]: worker, [LETTER.postponed]: postponed } = properties;
  const leftMs = Math.round((dueAt - useCluster().earlierNow()) / 1000) * 1000;
  const isFailed = state === "failed";
  return (
    <>
      <dl className="facts">
        <Fact title="State">{isFailed || leftMs > 0 ? state : `${state} or running`}</Fact>
        <Fact title="Attempts">{failures === 0 ? "none has failed" : `${formatCount(failures)} failed`}</Fact>
        {postponed !== undefined && <Fact title="Postponed">{postponed} × in a row</Fact>}
        <Fact title={isFailed ? "Failed" : "Due"}>
          {time(dueAt).slice(0, 19)}
          {!isFailed && leftMs > 0 && `, in ${formatDuration(leftMs)}`}
        </Fact>
        {isFailed && worker !== undefined && <Fact title="Worker">{worker}</Fact>}
        {key !== undefined && <Fact title="Key">{key}</Fact>}
        {Object.entries(ownPropertiesOf(job)).map(([name, value]) => (
          <Fact key={name} title={name}>
            {value}
          </Fact>
        ))}
      </dl>
      <div className="row">
        <CopyButton text={() => jobId}>Copy the id</CopyButton>
      </div>
    </>
  );
}
