import { InvalidConfigurationError, PulsarError, TimeoutError } from "../../errors/errors.ts";
import { type ParsedJobId, parseJobId } from "../../messages/job-id.ts";
import type { MessageId } from "../../messages/message-id.ts";
import { describe } from "../../options/check-options.ts";
import { isQueue } from "../../producing/options/queue-key.ts";
import type { QueueDefinition } from "../../queue/queue-definition.ts";
import { UsageError } from "../inspection/usage-error.ts";
import { UnconfirmedError } from "../letters/acknowledging.ts";
import { surveyOf } from "./counts.ts";
import { DefinedAccess } from "./defined-access.ts";
import { choiceOf, FailedJobs } from "./failed-jobs.ts";
import { findJob } from "./finding.ts";
import { JOB_STATES, type JobState, type QueueJob, type QueueStatus } from "./job-states.ts";
import { QueueAccess } from "./queue-access.ts";
import { checkClients, type QueueAdminOptions } from "./queue-admin-options.ts";
import { RecordsView, storePause } from "./records.ts";
import { clearJobs, removeJob } from "./removing.ts";

/**
 * Counts, lists, retries, removes and pauses the jobs of a queue. It needs no administrator, only the permissions to
 * consume on the queue's five topics, and to produce on those that end in `-RETRY` and `-STARTS`. It keeps nothing open, so
 * it does not have to be closed. Calls reject with a `PulsarError`, which has the code `TopicNotFound` for a missing queue.
 *
 * @typeParam T - the type of received jobs
 * @example
 * const queue = new QueueAdmin(reports, { client, admin });
 * const { waiting, failed } = await queue.status();
 * for await (const { id, error } of queue.jobs("failed")) if (error === "no paper") await queue.retry(id);
 */
export class QueueAdmin<T = Uint8Array> {
  readonly #queue: QueueAccess;
  readonly #failed: FailedJobs;

  /** Does not connect. Throws `InvalidConfigurationError` if `queue` is not from `defineQueue`, or if a client is missing. */
  constructor(queue: QueueDefinition<never, T>, options: QueueAdminOptions) {
    if (!isQueue(queue)) {
      throw new InvalidConfigurationError(`QueueAdmin needs the result of defineQueue, not ${describe(queue)}`);
    }
    checkClients(options);
    this.#queue = new QueueAccess(queue.name, new DefinedAccess(queue, options));
    this.#failed = new FailedJobs(this.#queue);
  }

  /**
   * Counts the jobs in each state, without reading them. The states are counted one beside the other, so a job that changes
   * its state at that moment can count twice, or not at all.
   */
  async status(): Promise<QueueStatus> {
    return (await surveyOf(this.#queue)).status;
  }

  /**
   * Lists the jobs that a state has when the iteration starts, in their stored order. A running job is listed in the state
   * from which it has started. Reads only as far as the loop goes. Throws `InvalidConfigurationError` for an unknown state.
   */
  jobs(state: JobState): AsyncGenerator<QueueJob<T>, void, undefined> {
    return this.#jobs(checkedState("jobs", state));
  }

  /**
   * Gives all failed jobs fresh attempts, and resolves with their number. Each keeps its id. Rejects with the code
   * `ConsumerBusy` while another program retries or removes failed jobs of the queue. After a rejection no job is lost, and
   * the next call continues.
   */
  retry(): Promise<number>;
  /**
   * Gives one failed job fresh attempts. Resolves with 1, or with 0 if no failed job has the id. Reads all failed jobs.
   * Rejects with `InvalidConfigurationError` for anything but a job's id, also for `undefined`.
   *
   * @param id - A `jobId`, or the result of `send`.
   */
  retry(id: string | MessageId): Promise<number>;
  async retry(...ids: (string | MessageId)[]): Promise<number> {
    const id = ids.length === 0 ? undefined : checkedId("retry", ids[0]);
    const { retried, sealed } = await this.#change(async () =>
      this.#failed.retry(id ? choiceOf(await findJob(this.#queue, id, "failed")) : {}),
    );
    if (sealed === 0) return retried;
    throw new PulsarError(
      "CryptoError",
      `encrypted jobs stay in ${this.#queue.topics.failed} (retried: ${retried}, left: ${sealed}); ` +
        "give the queue a cryptoKeyReader with their private key",
    );
  }

  /**
   * Removes a job in any state, and resolves with whether it was found. The id of a finished job, of another queue or of
   * another cluster finds nothing. A job that no worker has received does not start afterwards. A running call goes on, and if
   * it fails, its job returns for the next attempt.
   *
   * Finds a waiting or delayed job at once. For any other id, it reads all retrying and failed jobs. Rejects with
   * `InvalidConfigurationError` for anything but a job's id, and with the code `Unsupported` if another client has sent the
   * job in a batch with other jobs.
   *
   * @param id - A `jobId`, or the result of `send`.
   */
  async remove(id: string | MessageId): Promise<boolean> {
    const parsed = checkedId("remove", id);
    return this.#change(() => removeJob(this.#queue, this.#failed, parsed));
  }

  /**
   * Removes all jobs of a state. A running call goes on, and if it fails, its job returns for the next attempt. Some senders
   * store long delays among the waiting jobs, such as clients in other languages. Those stay until they are due, unless `remove`
   * gets their id. Rejects with `InvalidConfigurationError` for an unknown state.
   */
  async clear(state: JobState): Promise<void> {
    checkedState("clear", state);
    await this.#change(() => clearJobs(this.#queue, this.#failed, state));
  }

  /**
   * Pauses all workers, including those that start later. Resolves once the broker has stored the pause. A connected worker
   * can start a job until the pause reaches it a moment later, and running calls go on. Senders can still add jobs.
   */
  pause(): Promise<void> {
    return storePause(this.#queue, true);
  }

  /** Ends the pause of the queue. A worker that has called its own `pause` stays paused. */
  resume(): Promise<void> {
    return storePause(this.#queue, false);
  }

  /** Resolves with whether the queue is paused. It opens a reader, so it costs more than `status`. */
  async isPaused(): Promise<boolean> {
    await using records = new RecordsView(this.#queue);
    return (await records.read()).isPaused;
  }

  async *#jobs(state: JobState): AsyncGenerator<QueueJob<T>, void, undefined> {
    const queue = this.#queue;
    await queue.requireQueue();
    for await (const job of queue.jobsIn(await queue.stretchesOf(state))) yield* job.listed<T>(state);
  }

  async #change<R>(change: () => Promise<R>): Promise<R> {
    await this.#queue.requireQueue();
    return change().catch((error: unknown) => Promise.reject(withCode(error)));
  }
}

/** Converts the errors that the code for letters writes for the command line. */
function withCode(error: unknown): unknown {
  if (error instanceof UnconfirmedError) return new TimeoutError(error.message);
  if (!(error instanceof UsageError || error instanceof TypeError)) return error;
  const { message, cause } = error;
  if (!(cause instanceof PulsarError)) return new PulsarError("Unsupported", message, { cause: error });
  const detail = "another program is retrying or removing the failed jobs of this queue; try again when it has ended";
  return new PulsarError("ConsumerBusy", detail, { cause, retryable: true });
}

function checkedState(call: string, state: JobState): JobState {
  if (JOB_STATES.includes(state)) return state;
  const states = '"waiting", "delayed", "retrying" or "failed"';
  throw new InvalidConfigurationError(`${call} needs the state ${states}, not ${describe(state)}`);
}

function checkedId(call: string, id: string | MessageId | undefined): ParsedJobId {
  const text: unknown = typeof id === "string" ? id : id?.jobId;
  const parsed = typeof text === "string" ? parseJobId(text) : undefined;
  if (parsed !== undefined) return parsed;
  const isMessageId = typeof id === "string" ? /^-?\d+:-?\d+/.test(id) : id?.ledgerId !== undefined;
  const given = isMessageId ? `the message id ${id}, which another cluster can give to another job` : describe(id);
  throw new InvalidConfigurationError(`${call} needs a jobId, from the result of send or from a handler, not ${given}`);
}
