import { counted } from "@pulsewire/runtime/units";
import type { WatchedFilter } from "@pulsewire/workbench/filter/watched-filter";
import { type JobState, jobIdsOf, type Reading, type SeenJob } from "@pulsewire/workbench/queues/jobs";
import { UsageError } from "@pulsewire/workbench/usage-error";
import { filterOf } from "../dead-letters/selection.ts";
import { Progress } from "../terminal/progress.ts";
import { commandFor, note, type QueueRun } from "./queue-run.ts";

/** The jobs that `--filter`, `--id` and `--count` select. */
export class JobSelection {
  readonly filter: WatchedFilter;
  readonly reading: Reading;
  readonly #run: QueueRun;
  /** The ids that no job has had so far, by their stamps. */
  readonly #unseen: Map<string, string>;
  #read = 0;

  /** Throws a `UsageError` for an invalid option. */
  constructor(run: QueueRun) {
    const { filter, id: texts, count } = run.options;
    const ids = texts && jobIdsOf(texts);
    this.#run = run;
    this.filter = filterOf(filter, run.clock.now(), "jobs");
    this.#unseen = new Map(ids?.map(({ stamp }, index) => [stamp, texts?.[index] as string]));
    const matches = (job: SeenJob): boolean => this.matches(job);
    this.reading = { ids, count, onRead: () => this.#read++, ...((ids || filter) && { matches }) };
  }

  /** Returns whether a job, which has one of the ids if any are given, matches the filter. */
  matches(job: SeenJob): boolean {
    if (this.#unseen.size > 0) for (const { stamp } of jobIdsOf([job.jobId])) this.#unseen.delete(stamp);
    return this.filter.matches(job);
  }

  /** Shows the number of jobs that have been read until some work has ended. */
  async showing<T>(work: Promise<T>): Promise<T> {
    using _ = new Progress(this.#run.clock, () => `Read ${counted(this.#read, "job")}`);
    return await work;
  }

  /** Throws a `UsageError` if no job so far had one of the ids. With `--count`, the reading may have ended before it. */
  requireAllIds(state: JobState | undefined, found: number): void {
    if (this.#unseen.size === 0 || found === this.#run.options.count) return;
    const advice = state
      ? `${commandFor(this.#run, "jobs", state)} lists them`
      : "A job that has succeeded is not kept";
    const ids = [...this.#unseen.values()].join(", ");
    throw new UsageError(`--id: no ${state ?? "unfinished or failed"} job has the id ${ids}. ${advice}`);
  }

  /** Names the fields of the filter that no job has had. */
  noteMissingFields(isWhole: boolean): void {
    const warning = this.filter.warning(isWhole ? "job" : "job so far");
    if (warning !== undefined) note(`--filter: ${warning}`);
  }
}
