import { AlreadyClosedError, InvalidConfigurationError, type PulsarError } from "../../../errors/errors.ts";
import type { Changes } from "../../../kit/changes.ts";
import type { MessageSink, ReceivedMessage } from "../../partition/entries/received-message.ts";
import type { Inbox } from "../../subscription/inbox.ts";
import type { PartitionQueue } from "../../subscription/partition-queue.ts";
import type { MessageParts } from "../loans/loans.ts";
import { MessageStates, statesOf } from "../settling/message-states.ts";
import type { BatchWork, Engine, MessageWork, Operator, WorkFailure } from "../way-in.ts";
import { BatchWorkers } from "./batch-workers.ts";
import type { LoanAttempt } from "./loan-attempt.ts";
import type { Scheduler, WorkerParts } from "./scheduler.ts";
import { LateCalls } from "./slow-calls.ts";
import { Workers } from "./workers.ts";

export interface HandlersParts extends Omit<WorkerParts, "queue" | "lateCalls"> {
  readonly inbox: Pick<Inbox, "queue" | "workers">;
  readonly changes: Changes;
}

/** The application's code that a consumer calls: its message listener or the handler of `run`, and RxJS operators. */
export class Handlers implements Engine {
  readonly lateCalls: LateCalls;
  /** Set before work with transactions starts, because pages load their code on demand. */
  transactionsClass: WorkerParts["transactionsClass"];
  // Only the worker of a queue has these three.
  /** Throws for a call or an option that the consumer does not support. */
  declare readonly checkRun?: (call: string, options: unknown) => void;
  /** Returns the time in ms that a drain grants the running calls by default. */
  declare readonly drainMs?: () => number;
  declare readonly close?: () => Promise<void>;
  readonly #parts: HandlersParts;
  /** The workers of RxJS operators. */
  readonly #operators = new Set<Workers>();
  #workers: Scheduler | undefined;
  #isPaused = false;
  #hasAbandoned = false;
  /** Set once a close has stopped waiting for the handlers. Some may never finish, so `run` does not wait either. */
  #hasStoppedWaiting = false;
  /** Resolves once the latest workers have stopped and finished. */
  #ended: Promise<void> | undefined;

  constructor(parts: HandlersParts) {
    const { context } = parts;
    this.#parts = parts;
    this.lateCalls = new LateCalls(context);
  }

  /** Returns the running attempts, and the gates whose probes run. */
  listCalls(withOperators = false): object[] {
    return this.#schedulers()
      .filter((one) => withOperators || one === this.#workers)
      .flatMap((one) => [...one.running(), ...(one.outage.isProbing ? [one.outage] : [])]);
  }

  /** The number of running handlers, without those that wait for the consumer to close. */
  get running(): number {
    return this.#workers?.running().length ?? 0;
  }

  /** Whether the application gets its messages by calling `receive`. */
  get isReceiving(): boolean {
    return this.#workers === undefined;
  }

  /** Whether `run` or `runBatches` calls its handler for further messages. */
  get isStartingRuns(): boolean {
    return this.#workers?.work.way === "run" && !this.#workers.isStopped && !this.#isPaused;
  }

  /** Resolves once a run that has been stopped has ended. `undefined` if there is no such run. */
  get stopping(): Promise<unknown> | undefined {
    return this.#workers?.isStopped === true ? this.#ended : undefined;
  }

  /** Returns the error for a call that cannot receive messages, because a handler or listener receives all of them. */
  receivedElsewhere(): PulsarError {
    if (this.#workers?.work.way === "run") {
      return new InvalidConfigurationError("this consumer is already running a handler, which receives all messages");
    }
    return new InvalidConfigurationError("this consumer has a messageListener, which receives all messages");
  }

  /** Throws `InvalidConfigurationError` if something already receives the messages, so that `run` cannot start. */
  throwIfReceiving(): void {
    if (this.#workers !== undefined) throw this.receivedElsewhere();
    if (this.#parts.inbox.queue.waiting === 0) return;
    throw new InvalidConfigurationError("run cannot start while a receive of this consumer is waiting for a message");
  }

  /** Returns the receiver of the messages of a new partition. */
  messagesOf(queue: PartitionQueue, parts: MessageParts): MessageSink {
    return new MessageStates(queue, parts);
  }

  async start(work: MessageWork | BatchWork): Promise<WorkFailure | undefined> {
    const { lateCalls, transactionsClass } = this;
    const parts = { queue: this.#parts.inbox.queue, lateCalls, transactionsClass, ...this.#parts };
    const workers = work.batches === undefined ? new Workers(parts, work) : new BatchWorkers(parts, work);
    const ended = Promise.withResolvers<void>();
    const stop = (): void => workers.stop();
    this.#ended = ended.promise;
    this.#use(workers);
    work.signal?.addEventListener("abort", stop, { once: true });
    try {
      workers.wake();
      await workers.stopped.promise;
      await this.#parts.changes.until(() => this.#hasStoppedWaiting || workers.eachRunning().next().done === true);
      await Promise.all(workers.unconfirmed);
      return workers.failure;
    } finally {
      work.signal?.removeEventListener("abort", stop);
      workers.slowCalls.close();
      this.#use(undefined);
      ended.resolve();
    }
  }

  startOperator(work: MessageWork, onIdle: () => void): Operator {
    // The operator can outlive this consumer, so it gets no part that refers to the consumer.
    const { context, options } = this.#parts;
    const { lateCalls } = this;
    return new Workers({ context, options, beginTransaction: undefined, queue: undefined, lateCalls, onIdle }, work);
  }

  giveBack(message: ReceivedMessage): void {
    statesOf(message).putBack([message]);
  }

  mayStart(message: ReceivedMessage): boolean {
    return statesOf(message).mayStart(message);
  }

  awaitsSettling(message: ReceivedMessage): boolean {
    return statesOf(message).awaitsSettling(message);
  }

  pauseTimeout(message: ReceivedMessage, isPaused: boolean): void {
    statesOf(message).pauseTimeout(message, isPaused);
  }

  join(workers: Workers): void {
    workers.serve(this.#parts.options);
    for (const earlier of this.#operators) {
      if (!earlier.isStopped) continue;
      workers.follow(earlier);
      if (earlier.running().length === 0) this.#operators.delete(earlier);
    }
    this.#operators.add(workers);
    // An operator can outlive an earlier consumer.
    workers.slowCalls.reopen();
    if (this.#isPaused) workers.isPaused = true;
  }

  /** Stops or resumes the start of messages. */
  setPaused(isPaused: boolean): void {
    if (isPaused === this.#isPaused) return;
    this.#isPaused = isPaused;
    for (const workers of this.#schedulers()) {
      workers.isPaused = isPaused;
      workers.wake();
    }
  }

  /** Ends the trials of an outage. A drain gives their messages up, so later ones of their keys would pass them. */
  onDraining(): void {
    this.#workers?.outage.stop();
    this.#workers?.transactions?.onClosing();
    for (const { outage } of this.#operators) outage.onLeaving();
  }

  /** Starts no more messages. A closed consumer ends a run normally. */
  end(error: PulsarError): void {
    this.#workers?.stop([], error.code === "AlreadyClosed" ? undefined : { error });
    this.#workers?.transactions?.onClosing();
    for (const { slowCalls, outage } of this.#operators) {
      slowCalls.close();
      outage.onLeaving();
    }
  }

  /** Stops waiting for the handlers that are among the calls that await `close`. */
  stopWaitingFor(calls: string): void {
    for (const { message } of this.#schedulers().flatMap((workers) => workers.stopWaitingFor(calls))) {
      if (statesOf(message).abandon(message)) this.#hasAbandoned = true;
    }
    this.#parts.changes.notify();
  }

  /** Whether a close leaves a call behind that awaits it with an unsettled message, or that runs beyond its time limit. */
  get hasCutOff(): boolean {
    return this.#hasAbandoned || this.lateCalls.count > 0;
  }

  /** The attempts whose code is running synchronously. */
  get calling(): LoanAttempt[] {
    return this.#schedulers().flatMap(({ calling }) => calling);
  }

  /** Yields the running attempts, without those that wait for the consumer to close. */
  *attempts(): Generator<LoanAttempt> {
    if (this.#workers !== undefined) yield* this.#workers.eachRunning();
    for (const workers of this.#operators) {
      for (const attempt of workers.eachRunning()) {
        // An operator can also serve other consumers. Its calls count as late calls once they have lost their messages.
        if (attempt.loan.attempt === attempt && statesOf(attempt.message).engine === this) yield attempt;
      }
    }
  }

  /** Returns whether a running attempt matches. A close asks after each change, so this stops at the first one. */
  hasAttempt(matches: (attempt: LoanAttempt) => boolean = () => true): boolean {
    for (const attempt of this.attempts()) if (matches(attempt)) return true;
    return false;
  }

  /** Aborts the signals of the calls outside `except` whose subscription or topic is gone. */
  abortOrphans(except: ReadonlySet<object>): void {
    const attempts = [...this.attempts()].filter((attempt) => attempt.isUnfinished && !except.has(attempt));
    const orphans = attempts.filter(({ isOrphaned }) => isOrphaned);
    if (orphans.length === 0) return;
    // A call keeps its signal while it has a message of another topic:
    // 1. A batch has messages of two topics, and one of these topics is deleted.
    // 2. If the signal aborted, the handler would give up and return.
    // 3. That return would acknowledge the unprocessed messages of the other topic.
    const needed = new Set(attempts.filter(({ isOrphaned }) => !isOrphaned).map(({ signal }) => signal));
    const reason = new AlreadyClosedError("the consumer is closing, and can no longer acknowledge the message");
    for (const orphan of orphans) if (!needed.has(orphan.signal)) orphan.abort(reason);
  }

  /** Leaves the messages of the unfinished attempts to the broker, and aborts their signals. */
  cutOff(except: ReadonlySet<object>): void {
    const what = this.#workers?.work.way === "listener" ? "the message listener" : "the handler";
    const attempts = [...this.attempts()].filter((attempt) => attempt.isUnfinished && !except.has(attempt));
    // A handler with a transaction of its own keeps its signal:
    // 1. The handler acknowledges the message in that transaction.
    // 2. If the signal aborted, the handler would skip the rest of its work.
    // 3. It could still commit, which would acknowledge the message without that work.
    const aborted = attempts.filter(({ canCommit }) => !canCommit);
    for (const attempt of attempts) {
      const { topic, messageId } = attempt.message;
      this.#parts.context.logger.warn(
        `${topic}: closing the consumer although ${what} is still processing ${messageId}`,
      );
      attempt.cutOff();
    }
    for (const attempt of aborted) attempt.abort(new AlreadyClosedError("the consumer was closed"));
    this.#hasStoppedWaiting = true;
    this.#parts.changes.notify();
  }

  #schedulers(): Scheduler[] {
    return [this.#workers ?? [], ...this.#operators].flat();
  }

  #use(workers: Scheduler | undefined): void {
    if (workers !== undefined) workers.isPaused = this.#isPaused;
    this.#workers = workers;
    this.#parts.inbox.workers = workers;
  }
}
