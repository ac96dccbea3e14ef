import type { WatchedFilter } from "@pulsewire/workbench/filter/watched-filter";
import {
  isInState,
  JOB_STATES,
  type JobList,
  type JobState,
  jobIdsOf,
  jobWithId,
  listJobs,
  type SeenJob,
} from "@pulsewire/workbench/queues/jobs";
import type { TopicRef } from "@pulsewire/workbench/topics/topic-name";
import { useQueryClient } from "@tanstack/react-query";
import { type Answer, useAnswer } from "../access/use-answer.ts";
import { queueIn } from "./queue-access.ts";

/** Number of jobs that a list shows, and of failed jobs whose causes it counts. */
const KEPT_MAX = 200;
const CAUSES_OF_MAX = 10_000;
/** Number of jobs that an open list reads in a second, on average. */
const READ_PER_SECOND = 200;

/** A filter, and the text that it was made from. */
export interface JobFilter {
  readonly text: string;
  readonly filter: WatchedFilter;
}

/** Returns the oldest jobs of a state. The answer is not kept for a later visit, which would show jobs that have left. */
export function useJobs(queue: TopicRef, state: JobState, chosen?: JobFilter): Answer<JobList> {
  const countedMax = state === "failed" ? CAUSES_OF_MAX : KEPT_MAX;
  const matches = chosen?.filter.matches;
  return useAnswer<JobList>(
    ["jobs", queue.name, state, chosen?.text],
    (cluster, signal, before) =>
      listJobs(queueIn(cluster, queue), state, { keptMax: KEPT_MAX, countedMax, matches, signal, before }),
    // Each change makes it read the jobs again, which can be all of them for the causes or for a filter.
    { everyMs: (list) => Math.max(2000, (1000 * (list?.read ?? 0)) / READ_PER_SECOND), isPrivate: true },
  );
}

/** Returns why a text is no id of a job, or `undefined` if it is one. */
export function mistakeInJobId(text: string): string | undefined {
  if (text === "") return "Enter the id that the sender got, or that a worker has logged.";
  try {
    jobIdsOf([text]);
    return undefined;
  } catch (error) {
    return `${(error as Error).message}.`;
  }
}

/**
 * Follows a job through its states. The answer is `null` once the queue no longer has the job.
 * @param likely The state to search first.
 */
export function useJob(queue: TopicRef, jobId: string, likely: JobState | undefined): Answer<SeenJob | null> {
  const cache = useQueryClient();
  // A search would read all jobs of the state again.
  const listed = (): SeenJob | undefined =>
    cache
      .getQueriesData<JobList>({ queryKey: ["jobs", queue.name, likely ?? ""] })
      .flatMap(([, list]) => list?.oldest ?? [])
      .find((job) => job.jobId === jobId);
  return useAnswer<SeenJob | null>(
    ["jobs", queue.name, "one", jobId],
    async (cluster, _signal, before = listed()) => {
      const access = queueIn(cluster, queue);
      if (before && (await isInState(access, before))) return before;
      const [id] = jobIdsOf([jobId]);
      // A job that has left its state is searched in the order in which jobs pass the states.
      const states = before || !likely ? JOB_STATES : [...new Set([likely, ...JOB_STATES])];
      return (id && (await jobWithId(access, id, states))) ?? null;
    },
    // A search in vain reads all retrying and failed jobs.
    { everyMs: (job) => (job === null ? 30_000 : 2000), isPrivate: true },
  );
}
