import type { Letter } from "../letters/letter.ts";
import type { Stretch } from "../letters/stretches.ts";
import type { StoredJob } from "./stored-job.ts";

/** Which jobs of a state to change, and how to follow the work. */
export interface JobChoice {
  /** Where the jobs were counted. Jobs that have arrived since are left out. Default: all that the state has now. */
  readonly stretches?: readonly Stretch[];
  /** Called once for each job, in their stored order. Default: all jobs are wanted. */
  readonly isWanted?: (job: Letter<StoredJob>) => boolean;
  /** Ends the work early. The changes that have begun are completed. */
  readonly signal?: AbortSignal | undefined;
  /** Called with the number of jobs that have just been changed. */
  readonly onDone?: ((jobs: number) => void) | undefined;
}
