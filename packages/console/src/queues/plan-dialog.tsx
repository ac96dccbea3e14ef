import { counted, formatCount } from "@pulsewire/runtime/units";
import { type Plan, planClear, planRemoval, planRemovalOf, planRetry } from "@pulsewire/workbench/queues/changes";
import { type JobState, jobIdsOf } from "@pulsewire/workbench/queues/jobs";
import type { QueueAccess } from "@pulsewire/workbench/queues/queue";
import type { TopicRef } from "@pulsewire/workbench/topics/topic-name";
import type { ReactNode } from "react";
import { type Change, type Effect, usePreview } from "../cluster/access/use-preview.ts";
import { queueIn } from "../cluster/queues/queue-access.ts";
import type { JobFilter } from "../cluster/queues/use-jobs.ts";
import { Confirm } from "../ui/confirm.tsx";

/** A change of jobs that the user has chosen, before they are counted. */
export interface Planning {
  readonly title: string;
  readonly verb: "Retry" | "Remove";
  /** The subcommand of `pulsewire queues` that does the same, and its arguments after the queue. */
  readonly command: readonly [name: string, ...rest: string[]];
  plan(queue: QueueAccess, signal: AbortSignal | undefined): Promise<Plan>;
}

export function retrying(chosen: JobFilter | undefined): Planning {
  return {
    title: "Retry failed jobs",
    verb: "Retry",
    command: ["retry", ...(chosen ? ["--filter", chosen.text] : [])],
    plan: (queue, signal) => planRetry(queue, { matches: chosen?.filter.matches, signal }),
  };
}

export function retryingOne(jobId: string): Planning {
  return {
    title: `Retry job ${jobId}`,
    verb: "Retry",
    command: ["retry", "--id", jobId],
    plan: (queue, signal) => planRetry(queue, { ids: jobIdsOf([jobId]), signal }),
  };
}

export function removingMatches(state: JobState, { text, filter }: JobFilter): Planning {
  return {
    title: `Remove ${state} jobs`,
    verb: "Remove",
    command: ["remove", state, "--filter", text],
    plan: (queue, signal) => planRemoval(queue, state, { matches: filter.matches, signal }),
  };
}

export function removingOne(jobId: string): Planning {
  return {
    title: `Remove job ${jobId}`,
    verb: "Remove",
    command: ["remove", "--id", jobId],
    plan: (queue) => planRemovalOf(queue, jobIdsOf([jobId])),
  };
}

export function clearing(state: JobState): Planning {
  return {
    title: `Clear the ${state} jobs`,
    verb: "Remove",
    command: ["clear", state],
    plan: (queue) => planClear(queue, state),
  };
}

interface PlanDialogProps {
  queue: TopicRef;
  planning: Planning;
  onDone?: () => void;
  onClose: () => void;
}

/** Counts the jobs of a change once, says what happens to them, and changes no later job. */
export function PlanDialog({ queue, planning, ...rest }: PlanDialogProps): ReactNode {
  const preview = usePreview({
    read: (cluster, signal) => planning.plan(queueIn(cluster, queue), signal),
    describe: (plan) => effectOf(plan, planning),
    isFixed: true,
  });
  const { answer } = preview;
  const verb = answer?.jobs ? `${planning.verb} ${jobsIn(answer)}` : planning.verb;
  const [name, ...args] = planning.command;
  const commands = preview.change ? [["queues", name, queue.name, ...args]] : [];
  return <Confirm {...rest} commands={commands} title={planning.title} preview={preview} verb={verb} />;
}

function jobsIn({ jobs, isBound }: Plan): string {
  return `${isBound ? "up to " : ""}${counted(jobs, "job")}`;
}

function effectOf(plan: Plan, { verb }: Planning): Effect {
  const { jobs, sealed, effect } = plan;
  const left = sealed === 0 ? "" : ` The console cannot retry ${counted(sealed, "encrypted job")}.`;
  if (jobs === 0) return { text: left || "No such job is left." };
  const change: Change = {
    canStop: jobs > 1,
    async run(_cluster, signal, report) {
      let done = 0;
      const progress = (): string =>
        `${verb === "Retry" ? "Retried" : "Removed"} ${formatCount(done)} of ${jobsIn(plan)}.`;
      const onDone = (more: number): void => {
        done += more;
        report(progress());
      };
      await plan.carryOut({ signal, onDone });
      if (signal.aborted) report(`${progress()} The others stay.`);
      else report(done < jobs && !plan.isBound ? `${progress()} The others had moved on.` : progress());
    },
  };
  return { text: effect + left, change, loss: verb === "Remove" ? "counted" : undefined };
}
