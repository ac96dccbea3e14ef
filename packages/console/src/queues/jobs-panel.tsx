import { queueTopics } from "@pulsewire/protocol/queues";
import { counted, formatCount } from "@pulsewire/runtime/units";
import type { JobList, JobState } from "@pulsewire/workbench/queues/jobs";
import type { TopicRef } from "@pulsewire/workbench/topics/topic-name";
import type { ReactNode } from "react";
import { useSettled } from "../cluster/access/use-settled.ts";
import { useUnfinishedReturn } from "../cluster/messages/use-unfinished-return.ts";
import { type JobFilter, useJobs } from "../cluster/queues/use-jobs.ts";
import { CauseTable } from "../ui/cause-table.tsx";
import { DialogButton } from "../ui/dialog-button.tsx";
import { AllHidden, FilterBar, useFilter } from "../ui/filter-bar.tsx";
import { Loaded, Updating } from "../ui/loaded.tsx";
import { Notice } from "../ui/notice.tsx";
import { useViewState } from "../views/view-state.tsx";
import { JobTable } from "./job-table.tsx";
import { clearing, PlanDialog, type Planning, removingMatches, retrying } from "./plan-dialog.tsx";

const MEANINGS: Readonly<Record<JobState, string>> = {
  waiting: "These jobs wait for their first attempt. The list also has those that are running now.",
  delayed: "These jobs have a delay of a minute or more. A job that is due stays here until its call ends.",
  retrying: "These jobs wait for another attempt. A job that is due stays here until its call ends.",
  failed: "These jobs get no further attempt until you retry them.",
};

interface JobsPanelProps {
  queue: TopicRef;
  state: JobState;
}

/** The oldest jobs of one state, and the actions on many of them. */
export function JobsPanel({ queue, state }: JobsPanelProps): ReactNode {
  const [typed, setTyped] = useViewState("filter");
  const text = useSettled(typed, 400).trim();
  const { filter, problem } = useFilter(text, queue);
  const chosen = text === "" || problem !== undefined ? undefined : { text, filter };
  const all = useJobs(queue, state);
  const matching = useJobs(queue, state, chosen);
  const hasFailed = state === "failed" && Boolean(all.data?.total);
  const unfinished = useUnfinishedReturn(queueTopics(queue.name).failed, hasFailed);
  const listed = (whole: JobList): ReactNode => (
    <Loaded answer={matching} what="The list of jobs">
      {(list) =>
        list.total === 0 ? (
          <AllHidden hidden={countOf(whole, state)} warning={filter.warning("job")} onClear={() => setTyped("")} />
        ) : (
          <Jobs {...{ queue, state, list, chosen }} isBusy={typed.trim() !== text}>
            <Updating answer={matching} />
          </Jobs>
        )
      }
    </Loaded>
  );
  return (
    <section className="card" aria-label="Jobs">
      <FilterBar text={typed} onChange={setTyped} problem={problem} />
      {unfinished && <p className="warn filter-help">{unfinished}</p>}
      {problem === undefined && (
        <Loaded answer={all} what="The list of jobs">
          {(whole) =>
            whole.total === 0 ? (
              <Notice title={`There are no ${state} jobs`} />
            ) : (
              <>
                <CauseTable title="Jobs" causes={whole.causes} onFilter={setTyped} />
                {state === "failed" && !whole.isWhole && (
                  <p className="foot soft">The causes are those of the oldest {counted(whole.total, "job")}.</p>
                )}
                {listed(whole)}
              </>
            )
          }
        </Loaded>
      )}
    </section>
  );
}

function countOf({ total, isWhole }: JobList, kind: string): string {
  return `${isWhole ? "" : "more than "}${counted(total, `${kind} job`)}`;
}

interface JobsProps extends JobsPanelProps {
  list: JobList;
  chosen: JobFilter | undefined;
  /** Whether the list does not belong to the typed filter yet. */
  isBusy: boolean;
  children: ReactNode;
}

function Jobs({ queue, state, list, chosen, isBusy, children }: JobsProps): ReactNode {
  const { oldest, total, isWhole } = list;
  const warning = chosen?.filter.warning("job");
  const button = (title: string, planning: Planning, isMain = false): ReactNode => (
    <DialogButton
      isMain={isMain}
      isDisabled={isBusy || warning !== undefined}
      dialog={(close) => <PlanDialog queue={queue} planning={planning} onClose={close} />}
    >
      {title}
    </DialogButton>
  );
  return (
    <>
      {warning !== undefined && (
        <p className="warn foot" role="status">
          {warning}
        </p>
      )}
      <header className="foot">
        <h2 className="sentence">{countOf(list, chosen ? `matching ${state}` : state)}</h2>
        {children}
        <span className="space" />
        <div className="row">
          {chosen ? button("Remove matching…", removingMatches(state, chosen)) : button("Clear…", clearing(state))}
          {state === "failed" && button(chosen ? "Retry matching…" : "Retry all…", retrying(chosen), true)}
        </div>
      </header>
      <p className="soft filter-help">
        {MEANINGS[state]}
        {(!isWhole || oldest.length < total) && ` The list shows the oldest ${formatCount(oldest.length)}.`}
      </p>
      <JobTable queue={queue} state={state} jobs={oldest} />
    </>
  );
}
