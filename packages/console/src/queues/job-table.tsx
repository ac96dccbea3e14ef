import { formatCount } from "@pulsewire/runtime/units";
import type { JobState, SeenJob } from "@pulsewire/workbench/queues/jobs";
import type { TopicRef } from "@pulsewire/workbench/topics/topic-name";
import type { ReactNode } from "react";
import { ERROR_COLUMN } from "../ui/cause-table.tsx";
import { type Column, DataTable } from "../ui/data-table.tsx";
import { recentTime } from "../ui/format.ts";
import { lineOf } from "../ui/payload.tsx";
import { queuePath, useWholeViewState, ViewLink } from "../views/view-state.tsx";

/** Returns the id of the link that opens a job in the list. */
export function rowIdOf(jobId: string): string {
  return `job-${jobId}`;
}

const ID: Column<SeenJob> = { title: "Id", isExtra: true, cell: ({ jobId }) => <span className="mono">{jobId}</span> };

const FAILURES: Column<SeenJob> = {
  title: "Failed attempts",
  isNumber: true,
  isExtra: true,
  cell: ({ failures }) => formatCount(failures),
};

const VALUE: Column<SeenJob> = {
  title: "Value",
  isWide: true,
  cell: (job) => <span className="mono line">{lineOf(job)}</span>,
};

const DETAILS: Readonly<Record<JobState, readonly Column<SeenJob>[]>> = {
  waiting: [ID],
  delayed: [ID],
  retrying: [ID, FAILURES],
  failed: [ID, ERROR_COLUMN],
};

interface JobTableProps {
  queue: TopicRef;
  state: JobState;
  jobs: readonly SeenJob[];
}

export function JobTable({ queue, state, jobs }: JobTableProps): ReactNode {
  const view = useWholeViewState();
  const link: Column<SeenJob> = {
    title: state === "failed" ? "Failed" : "Due",
    cell: ({ jobId, dueAt }) => (
      <ViewLink
        view={{ path: queuePath(queue), state: { ...view, job: jobId } }}
        id={rowIdOf(jobId)}
        className="num whole-row"
      >
        {recentTime(dueAt)}
      </ViewLink>
    ),
  };
  return (
    <DataTable
      label="Jobs"
      isLinked
      columns={[link, ...(view.job ? [] : DETAILS[state]), VALUE]}
      rows={jobs}
      keyOf={({ id, jobId }) => `${id} ${jobId}`}
      isCurrent={({ jobId }) => jobId === view.job}
    />
  );
}
