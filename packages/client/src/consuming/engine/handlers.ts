import { type Deferred, deferred } from "@pulsewire/runtime";
import { AlreadyClosedError, InvalidConfigurationError, type PulsarError, textOf } from "../../errors/errors.ts";
import { type CreateWorkers, type Handler, HandlerRun, type HandlerRunParts } from "../handling/handler-run.ts";
import type { Consumer } from "../options/consumer.ts";
import type { MessageListener } from "../options/consumer-options.ts";
import { ackTimeoutMsOf } from "../options/redelivery-backoff.ts";
import type { ResolvedRunOptions } from "../options/run-options.ts";
import type { Inbox } from "../subscription/inbox.ts";
import type { Attempt } from "./loan-attempt.ts";
import { statesOf } from "./message-states.ts";
import type { Scheduler } from "./scheduler.ts";
import { type MessageWork, Workers } from "./workers.ts";

export interface HandlersParts extends Omit<HandlerRunParts, "queue" | "onProgress"> {
  readonly consumer: Consumer<unknown>;
  readonly inbox: Inbox;
}

/** Resolves when no running attempt matches a predicate. */
interface Waiter {
  matters(attempt: Attempt): boolean;
  readonly done: Deferred<void>;
}

/** The application's code that a consumer calls: its message listener, or the handler of `run`. */
export class Handlers {
  /** Whether closing also waits for the promises that RxJS operators have started. */
  awaitsOperators = false;
  readonly #parts: HandlersParts;
  readonly #waiters = new Set<Waiter>();
  /** The workers of RxJS operators. */
  readonly #operators = new Set<Workers>();
  readonly #endObservation: (() => void) | undefined;
  #workers: Scheduler | undefined;
  #isPaused = false;
  #run: { readonly run: HandlerRun; readonly ended: Promise<unknown> } | undefined;
  /** Number of `for await` loops of the application that are processing a message. */
  #busyLoops = 0;

  constructor(parts: HandlersParts) {
    const { context, options } = parts;
    this.#parts = parts;
    this.#endObservation = context.runtime.observeWork?.(
      (withOperators = false) =>
        this.running + this.#busyLoops > 0 ||
        context.turn.isOver ||
        (withOperators && [...this.#operators].some((workers) => workers.running().length > 0)),
    );
    if (options.messageListener !== undefined) this.#use(this.#listen(options.messageListener));
  }

  /** The number of running handlers, without those that wait for the consumer to close. */
  get running(): number {
    return this.#workers?.running().length ?? 0;
  }

  /** Whether the application gets its messages by calling `receive`. */
  get isReceiving(): boolean {
    return this.#workers === undefined;
  }

  /** Resolves once a run that has been stopped has ended. `undefined` if there is no such run. */
  get stopping(): Promise<unknown> | undefined {
    return this.#workers?.isStopped === true ? this.#run?.ended : undefined;
  }

  /** Returns the error for a call that cannot receive messages, because a handler or listener receives all of them. */
  receivedElsewhere(): PulsarError {
    if (this.#run !== undefined) {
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

  /** Processes messages with a handler. Resolves once the run has ended and all its handlers have finished. */
  async run(handler: Handler, options: ResolvedRunOptions, createWorkers?: CreateWorkers): Promise<void> {
    const { queue } = this.#parts.inbox;
    const run = new HandlerRun({ queue, onProgress: this.onProgress, ...this.#parts }, handler, options, createWorkers);
    const ended = deferred<void>();
    this.#run = { run, ended: ended.promise };
    this.#use(run.workers);
    try {
      await run.run(() => this.whenFinished());
    } finally {
      this.#run = undefined;
      this.#use(undefined);
      ended.resolve();
    }
  }

  createWorkers(work: MessageWork): Workers {
    return new Workers(this.#parts.context, work);
  }

  /** Adds the workers of an RxJS operator, which have to call `onProgress`. */
  addOperator(workers: Workers): void {
    for (const earlier of this.#operators) {
      if (!earlier.isStopped) continue;
      workers.follow(earlier);
      if (earlier.running().length === 0) this.#operators.delete(earlier);
    }
    this.#operators.add(workers);
    if (this.#isPaused) workers.isPaused = true;
  }

  /** Stops or resumes the start of messages. */
  setPaused(isPaused: boolean): void {
    if (isPaused === this.#isPaused) return;
    this.#isPaused = isPaused;
    for (const workers of [this.#workers ?? [], ...this.#operators].flat()) {
      workers.isPaused = isPaused;
      workers.wake();
    }
  }

  /** Called when a `for await` loop of the application starts or ends the processing of a message. */
  onLoop(isBusy: boolean): void {
    this.#busyLoops += isBusy ? 1 : -1;
  }

  /** Starts no more messages. A closed consumer ends a run normally. */
  end(error: PulsarError): void {
    if (this.#run !== undefined) this.#run.run.stop(error.code === "AlreadyClosed" ? undefined : { error });
    else this.#workers?.stop();
    this.#endObservation?.();
  }

  /**
   * Stops waiting for the handlers that are among the calls that await `close`. Returns whether any of them has a message
   * that is not settled.
   */
  stopWaitingFor(calls: string): boolean {
    const attempts = [this.#workers, ...this.#operators].flatMap((workers) => workers?.stopWaitingFor(calls) ?? []);
    const unsettled = attempts.filter(({ message }) => statesOf(message).abandon(message));
    this.onProgress();
    return unsettled.length > 0;
  }

  /** Resolves when no handler is running. */
  whenFinished(): Promise<void> {
    return this.#when(() => true) ?? Promise.resolve();
  }

  /**
   * Resolves once the messages in progress are settled or their handlers have finished, but after `timeoutMs` at the
   * latest. Does not wait for a handler that makes this call before its first `await`. Returns `undefined` if there is
   * nothing to wait for.
   */
  whenSettled(timeoutMs: number): Promise<void> | undefined {
    const { logger, runtime } = this.#parts.context;
    const callers = new Set(this.#workers?.calling);
    const isUnsettled = (attempt: Attempt): boolean =>
      !callers.has(attempt) && (attempt.decides || attempt.loan.stage === "forwarding");
    const settled = this.#when(isUnsettled);
    if (settled === undefined) return undefined;
    const what = this.#parts.options.messageListener === undefined ? "the handler" : "the message listener";
    const timer = runtime.clock.setTimer(timeoutMs, () => {
      for (const attempt of this.#attempts().filter(isUnsettled)) {
        const { topic, messageId } = attempt.message;
        logger.warn(`${topic}: closing the consumer although ${what} is still processing ${messageId}`);
        attempt.abort(new AlreadyClosedError("the consumer was closed"));
      }
      // Also end the wait of `run`, because some handlers may never finish.
      for (const { done } of this.#waiters) done.resolve();
      this.#waiters.clear();
    });
    return settled.finally(() => timer.cancel());
  }

  #attempts(): Attempt[] {
    const operators = this.awaitsOperators ? [...this.#operators].filter((workers) => workers.isStopped) : [];
    return [this.#workers, ...operators].flatMap((workers) => workers?.running() ?? []);
  }

  #when(matters: Waiter["matters"]): Promise<void> | undefined {
    if (!this.#attempts().some(matters)) return undefined;
    const done = deferred<void>();
    this.#waiters.add({ matters, done });
    return done.promise;
  }

  readonly onProgress = (): void => {
    if (this.#waiters.size === 0) return;
    const running = this.#attempts();
    for (const waiter of this.#waiters) {
      if (running.some(waiter.matters)) continue;
      this.#waiters.delete(waiter);
      waiter.done.resolve();
    }
  };

  #use(workers: Scheduler | undefined): void {
    if (workers !== undefined) workers.isPaused = this.#isPaused;
    this.#workers = workers;
    this.#parts.inbox.workers = workers;
  }

  #listen(listener: MessageListener<unknown>): Workers {
    const { context, options, consumer, inbox, onIdle } = this.#parts;
    const { messageListenerConcurrency: concurrency, messageListenerOrdered: orderedByKey } = options;
    return new Workers(context, {
      concurrency,
      orderedByKey,
      keepsFailed: orderedByKey,
      queue: inbox.queue,
      call: ({ message }) => statesOf(message).partition.processing(message, listener, consumer),
      failed: (attempt, error) => {
        const { message, fails, loan } = attempt;
        attempt.onError(error);
        context.logger.error(
          `${message.topic}: the message listener failed for ${message.messageId}: ${textOf(error)}`,
        );
        if (fails) statesOf(message).negativeAcknowledge(message, ackTimeoutMsOf(options, loan.failures));
        return undefined;
      },
      onIdle,
      onProgress: this.onProgress,
    });
  }
}
