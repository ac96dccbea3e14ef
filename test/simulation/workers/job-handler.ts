import assert from "node:assert";
import {
  FinalError,
  type Message,
  PostponeError,
  type PulsarError,
  type Transaction,
  UnavailableError,
} from "@pulsewire/client";
import type { Clock } from "@pulsewire/runtime";
import type { CoordinatedTransaction } from "../../../packages/client/src/coordinators/coordinated-transaction.ts";
import { sleep } from "../producing.ts";
import type { Trouble } from "./trouble.ts";
import {
  type Attempt,
  type Call,
  entryName,
  type Job,
  NEVER,
  transactionName,
  type WorkerRecord,
} from "./worker-history.ts";
import { ALWAYS, type FailureKind, type PutOff, settlesItself, timeLimitMs } from "./worker-plan.ts";
import type { WorkerWorld } from "./worker-world.ts";

/** A message and the calls that settle it, for any API. */
export interface Task {
  readonly text: string;
  readonly messageId: Pick<Message["messageId"], "ledgerId" | "entryId">;
  readonly properties: Message["properties"];
  readonly told?: Attempt["told"];
  acknowledge(options?: { transaction: Transaction }): Promise<unknown>;
  negativeAcknowledge(): void;
  newTransaction(timeoutMs: number): Promise<Transaction>;
}

/** The transaction of a handler's call, and how to send a result in it. */
export interface Results {
  readonly transaction: Transaction;
  readonly signal: AbortSignal;
  send(job: Job): Promise<unknown>;
}

/** What the handler of `runBatches` gets besides its tasks. */
export interface BatchCall {
  fail(task: Task, error: unknown): void;
  readonly results: Results | undefined;
}

export function payloadOf(id: number, bytes: number): string {
  return String(id).padEnd(bytes);
}

function errorOf({ id, isFinal }: Job): Error {
  return isFinal ? new FinalError(`job ${id}`) : new Error(`job ${id}`);
}

/** The application's code: writes each job to the database or fails as planned, and records the attempt. */
export class JobHandler {
  readonly #world: WorkerWorld;
  readonly #worker: WorkerRecord;
  readonly #clock: Clock;
  readonly #trouble: Trouble;

  constructor(world: WorkerWorld, worker: WorkerRecord, clock: Clock, trouble: Trouble) {
    this.#trouble = trouble;
    this.#world = world;
    this.#worker = worker;
    this.#clock = clock;
  }

  get isRunning(): boolean {
    return this.#worker.calls.some(({ endMs }) => endMs === NEVER);
  }

  handle(task: Task, results?: Results): Promise<void> {
    return this.#call([task], results, (workMs) => this.#handle(task, workMs, results));
  }

  /** Records a call that never ends. */
  hang(task: Task): void {
    void this.#call([task], undefined, () => new Promise(() => this.#start(task)));
  }

  handleBatch(tasks: readonly Task[], batch: BatchCall): Promise<void> {
    return this.#call(tasks, batch.results, (workMs) => this.#handleBatch(tasks, workMs, batch));
  }

  /** Records a call, and applies the trouble of the plan to it. */
  async #call(
    tasks: readonly Task[],
    results: Results | undefined,
    work: (workMs: number) => Promise<void>,
  ): Promise<void> {
    const { history, plan, nowMs, simulation } = this.#world;
    const worker = this.#worker;
    const jobs = tasks.flatMap(({ text }) => history.jobs[Number.parseInt(text, 10)] ?? []);
    const entries = tasks.map(({ messageId }) => entryName(messageId));
    const fate = this.#trouble.fateOfCall();
    const call = {
      worker,
      jobs,
      entries,
      fate,
      startMs: nowMs,
      endMs: NEVER,
      expiresMs: nowMs + timeLimitMs(plan),
      hasThrown: false,
      probesBeforeEnd: 0,
    };
    results?.signal.addEventListener("abort", () => {
      call.expiresMs = Math.min(call.expiresMs, this.#world.nowMs);
    });
    for (const { calls } of [worker, ...jobs]) calls.push(call);
    if (fate !== "works") simulation.trace.note(worker.name, `call with job ${jobs.map(({ id }) => id)}: ${fate}`);
    const hangMs = fate === "hangs" ? (history.trouble?.untilMs ?? 0) - nowMs : 0;
    const confirmMs = plan.confirmEveryMs === undefined ? 0 : plan.confirmEveryMs - (nowMs % plan.confirmEveryMs);
    const workMs = Math.max(hangMs, confirmMs, ...jobs.map((job) => job.workMs));
    try {
      await (fate === "refused" ? this.#trouble.refuse(this.#clock, workMs) : work(workMs));
    } catch (error) {
      call.hasThrown = true;
      throw error;
    } finally {
      call.endMs = this.#world.nowMs;
      call.probesBeforeEnd = worker.probes.length;
    }
  }

  async #handle(task: Task, workMs: number, results?: Results): Promise<void> {
    const attempt = this.#start(task);
    const { job } = attempt;
    const calls = job.attempts.length - 1;
    const putOff = job.putOffs?.[calls];
    const earlier = calls - (job.putOffs?.slice(0, calls).filter(Boolean).length ?? 0);
    try {
      if (workMs > 0) await sleep(this.#clock, workMs);
      const fails = this.#fails(job, earlier);
      if (this.#world.outages > 0) await this.#fail(attempt, "throw", task);
      else if (putOff !== undefined) this.#putOff(attempt, putOff);
      else if (fails) await this.#fail(attempt, job.kinds[earlier % job.kinds.length] as FailureKind, task);
      else if (results !== undefined) await this.#writeIn(results, attempt);
      else await this.#succeed(attempt, task);
    } finally {
      attempt.endMs = this.#world.nowMs;
      this.#world.simulation.trace.note(this.#worker.name, `ends job ${job.id}: ${attempt.outcome}`);
    }
  }

  /** Writes several jobs at once. Either names the failing ones and skips the rest of their keys, or throws before any work. */
  async #handleBatch(tasks: readonly Task[], workMs: number, { fail, results }: BatchCall): Promise<void> {
    const { history, plan, outages } = this.#world;
    const jobOf = ({ text }: Task): Job => history.jobs[Number.parseInt(text, 10)] as Job;
    const jobs = tasks.map(jobOf);
    const isFailing = (job: Job): boolean => outages > 0 || this.#fails(job, job.attempts.length);
    const isFirst = (job: Job): boolean => !plan.ordered || jobs.find(({ key }) => key === job.key) === job;
    const failing = jobs.filter(isFailing);
    // A transaction with a failing job writes nothing.
    const named = results === undefined ? failing : failing.filter(isFirst);
    if (jobs.length > 1 && failing.length > 0 && (named[0]?.id ?? 0) % 2 === 0) throw new Error("the whole batch");
    const attempts = new Map<Task, Attempt>();
    const sends: Promise<unknown>[] = [];
    for (const task of tasks) {
      const job = jobOf(task);
      const isBehind =
        plan.ordered && named.some((other) => other.key === job.key && jobs.indexOf(other) < jobs.indexOf(job));
      if (isBehind || (results !== undefined && failing.length > 0 && !named.includes(job))) continue;
      const attempt = this.#start(task);
      attempts.set(task, attempt);
      if (named.includes(job))
        attempt.outcome = (outages === 0 && job.kinds[job.attempts.length % job.kinds.length]) || "throw";
      else if (results !== undefined) sends.push(this.#writeIn(results, attempt));
      else this.#write(attempt, "success");
    }
    try {
      await Promise.all([...sends, sleep(this.#clock, workMs)]);
    } finally {
      for (const [task, attempt] of attempts) {
        attempt.endMs = this.#world.nowMs;
        if (attempt.outcome === "negative") task.negativeAcknowledge();
        if (attempt.outcome === "throw") fail(task, errorOf(attempt.job));
      }
    }
    for (const attempt of attempts.values()) if (attempt.outcome === "success") this.#block(attempt);
  }

  /** Blocks the event loop if the job does. The history dates all that follows in the same turn before the block. */
  #block(attempt: Attempt): void {
    const { plan, simulation, nowMs } = this.#world;
    const { name, killedMs } = this.#worker;
    if (!attempt.job.blocks || plan.blocking === undefined || killedMs < NEVER) return;
    simulation.blockLoop(name, plan.blocking.blockMs);
    attempt.unblockedMs = this.#clock.monotonicMs();
    this.#world.note(`${name} blocks its event loop`, "disruption", attempt.unblockedMs - nowMs);
  }

  #fails({ failures }: Job, earlierAttempts: number): boolean {
    return failures === ALWAYS ? !this.#world.isRepaired : earlierAttempts < failures;
  }

  #write(attempt: Attempt, outcome: Attempt["outcome"]): void {
    attempt.writtenMs = this.#world.nowMs;
    attempt.outcome = outcome;
    this.#world.history.database.set(attempt.job.key, attempt);
  }

  /** Writes a job, and sends its result. The attempt has succeeded once the client has committed the transaction. */
  async #writeIn({ transaction, send }: Results, attempt: Attempt): Promise<void> {
    this.#write(attempt, "unconfirmed");
    attempt.transaction = transactionName(transaction.id);
    (transaction as CoordinatedTransaction).onEnd((outcome) => {
      if (outcome === "committed") attempt.outcome = "success";
    });
    await send(attempt.job);
  }

  #start({ text, messageId, properties, told }: Task): Attempt {
    const { history, plan, nowMs, simulation } = this.#world;
    const worker = this.#worker;
    const job = history.jobs[Number.parseInt(text, 10)];
    const entry = entryName(messageId);
    const copy = worker.copies.get(entry)?.at(-1);
    if (job === undefined || copy === undefined || text !== payloadOf(job.id, plan.payloadBytes)) {
      const error = `no broker has sent ${entry} with the ${text.length} bytes "${text.trim()}"`;
      worker.errors.push(error);
      assert.fail(error);
    }
    const attempt: Attempt = {
      job,
      call: job.calls.at(-1) as Call,
      worker,
      entry,
      copy,
      retries: Number(properties.RECONSUMETIMES ?? 0),
      startMs: nowMs,
      blockedMs: this.#clock.monotonicMs() - nowMs,
      startedInDrain: worker.drain !== undefined,
      told,
      endMs: NEVER,
      writtenMs: NEVER,
      outcome: "running",
    };
    job.attempts.push(attempt);
    history.attempts.push(attempt);
    simulation.trace.note(worker.name, `starts job ${job.id} of ${job.key} from ${entry}`);
    return attempt;
  }

  async #succeed(attempt: Attempt, task: Task): Promise<void> {
    this.#write(attempt, "unconfirmed");
    this.#block(attempt);
    if (attempt.job.commits) {
      const transaction = await task.newTransaction(2_000);
      attempt.transaction = transactionName(transaction.id);
      await task.acknowledge({ transaction });
      await transaction.commit();
    } else if (!settlesItself(this.#worker.way)) await task.acknowledge();
    attempt.outcome = "success";
  }

  #putOff(attempt: Attempt, putOff: PutOff): never {
    const { error, retryAfterMs } = putOff;
    attempt.outcome = "put off";
    attempt.putOff = putOff;
    throw new (error === "PostponeError" ? PostponeError : UnavailableError)(`job ${attempt.job.id}`, { retryAfterMs });
  }

  async #fail(attempt: Attempt, kind: FailureKind, task: Task): Promise<void> {
    attempt.outcome = kind;
    if (kind === "throw") throw errorOf(attempt.job);
    if (kind === "negative") return task.negativeAcknowledge();
    if (kind === "silence") {
      const { ordered, ackTimeoutMs = 0 } = this.#world.plan;
      if (!settlesItself(this.#worker.way) && !ordered) return;
      await sleep(this.#clock, ackTimeoutMs + 10);
      throw new Error("too late");
    }
    const expiresMs = this.#world.nowMs + 500;
    const transaction = await task.newTransaction(500);
    await task.acknowledge({ transaction }).catch((error: PulsarError) => {
      // The transaction of an interrupted attempt stays open, and can still hold the message.
      const followsInterruption =
        attempt.job.attempts[attempt.job.attempts.indexOf(attempt) - 1]?.outcome === "interrupted";
      const isTakenBack =
        error.code === "TransactionConflict" && (attempt.copy.attachment.lostMs < NEVER || followsInterruption);
      if (this.#world.nowMs >= expiresMs || error.retryable || isTakenBack) attempt.outcome = "interrupted";
      throw error;
    });
    if (kind === "open transaction") return;
    if (kind === "conflict") {
      await using other = await task.newTransaction(500);
      await task.acknowledge({ transaction: other }).catch((error: PulsarError) => {
        const isLost = attempt.copy.attachment.lostMs < NEVER;
        if (isLost && error.message.includes("has taken the message back")) attempt.outcome = "interrupted";
        throw error;
      });
      return;
    }
    await transaction.abort();
    if (kind === "abort and throw") throw new Error("on purpose");
  }
}
