import { sendOne } from "@pulsewire/workbench/messages/outgoing";
import { planRetry } from "@pulsewire/workbench/queues/changes";
import { jobIdsOf, type SeenJob } from "@pulsewire/workbench/queues/jobs";
import { parseTopic, type TopicRef } from "@pulsewire/workbench/topics/topic-name";
import { type ReactNode, useState } from "react";
import { usePreview } from "../cluster/access/use-preview.ts";
import { queueIn } from "../cluster/queues/queue-access.ts";
import { useJob } from "../cluster/queues/use-jobs.ts";
import { useSchemas } from "../cluster/topics/use-schema.ts";
import { CorrectionForm } from "../message-form/correction-form.tsx";
import { MessageForm, type Send } from "../message-form/message-form.tsx";
import { Failure } from "../ui/facts.tsx";
import { Loaded } from "../ui/loaded.tsx";
import { Notice } from "../ui/notice.tsx";
import { queuePath, ViewLink } from "../views/view-state.tsx";

interface FormProps {
  queue: TopicRef;
  onClose: () => void;
}

export function AddJob({ queue, onClose }: FormProps): ReactNode {
  const send: Send = async (cluster, changes) => {
    const sent = await sendOne(cluster, queue, { data: null, ...changes });
    const { jobId: job } = sent;
    if (job === undefined) return `Stored as message ${sent}.`;
    return (
      <>
        Added as <ViewLink view={{ path: queuePath(queue), state: { job } }}>job {job}</ViewLink>
      </>
    );
  };
  const opened = { title: "Add a job", verb: "Add the job", onClose };
  return (
    <Loaded answer={useSchemas(queue)} what="The schema of the queue">
      {(versions) => <MessageForm schema={versions.at(-1) ?? null} copy={null} send={send} opened={opened} />}
    </Loaded>
  );
}

/** Retries a failed job with another value. */
export function EditJob({ queue, jobId, onClose }: FormProps & { jobId: string }): ReactNode {
  const answer = useJob(queue, jobId, "failed");
  // The form keeps what the user has typed if the job leaves its state meanwhile.
  const [job, setJob] = useState<SeenJob>();
  if (job === undefined && answer.data?.state === "failed") setJob(answer.data);
  if (job !== undefined) return <Correction queue={queue} job={job} onClose={onClose} />;
  return (
    <Loaded answer={answer} what="The job">
      {() => (
        <Notice title={`Job ${jobId} is not among the failed jobs, so it cannot be edited`}>
          <button type="button" onClick={onClose}>
            Close
          </button>
        </Notice>
      )}
    </Loaded>
  );
}

const GONE = "The job has been retried or removed meanwhile";

function Correction({ queue, job, onClose }: FormProps & { job: SeenJob }): ReactNode {
  const { text, answer: plan } = usePreview({
    read: (cluster, signal) => planRetry(queueIn(cluster, queue), { ids: jobIdsOf([job.jobId]), signal }),
    describe: ({ jobs, effect }) => ({
      text: jobs === 0 ? `${GONE}.` : `${effect} Your values replace the job's own.`,
    }),
    isFixed: true,
  });
  const send: Send = async (_cluster, correction) => {
    if (!(await plan?.carryOut({ correction }))) throw new Error(`${GONE}, so nothing was sent.`);
    return `Retried job ${job.jobId} with your values.`;
  };
  const note = (
    <>
      <Failure message={job} />
      <p className="destination">{text}</p>
    </>
  );
  return (
    <CorrectionForm
      topic={parseTopic(job.topic) ?? queue}
      letter={job}
      note={note}
      send={plan?.jobs ? send : undefined}
      opened={{ title: `Edit and retry job ${job.jobId}`, verb: "Retry the job", onClose }}
    />
  );
}
