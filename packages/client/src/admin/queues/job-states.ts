/** The state of a job that has not succeeded. Each state is one topic of the queue. */
export type JobState = "waiting" | "delayed" | "retrying" | "failed";

export const JOB_STATES: readonly JobState[] = ["waiting", "delayed", "retrying", "failed"];

/**
 * A stored job. Created by `QueueAdmin.jobs`.
 *
 * @typeParam T - the type of received jobs
 */
export interface QueueJob<T = Uint8Array> {
  /** The `jobId` that `send` has returned. It stays the same through all attempts. */
  readonly id: string;
  /** The job. Reading it throws a `PulsarError` if it does not fit the schema, or cannot be decrypted. */
  readonly value: T;
  /** The number of attempts that have failed. */
  readonly failures: number;
  /** The time from which the job can start, in ms since 1970. For a failed job, the time at which it has failed. */
  readonly dueAt: number;
  /** The message of a failed job's last error. `undefined` in other states, and if the worker has stored none. */
  readonly error: string | undefined;
}

/** The numbers of a queue's jobs. A batch of another client counts as one job, and so does each chunk of a large job. */
export interface QueueStatus {
  /** Jobs that wait for their first attempt, including those with a delay of less than a minute. */
  readonly waiting: number;
  /**
   * Jobs that workers hold. This is a lower bound for the running calls: if the broker restarts or moves the queue, a
   * running job counts in its earlier state again. So 0 does not prove that all calls have ended.
   */
  readonly running: number;
  /** Jobs with a delay of a minute or more. A job that is due counts here until it starts. */
  readonly delayed: number;
  /** Jobs that wait for another attempt, including postponed ones. A job that is due counts here until it starts. */
  readonly retrying: number;
  /** Dead letters that are neither retried nor removed. */
  readonly failed: number;
  /** An estimate of how long the oldest waiting job has been due, in ms. `undefined` if none waits, or if it is unknown. */
  readonly oldestWaitingMs: number | undefined;
  /** The number of connected workers, including paused ones. */
  readonly workers: number;
}
