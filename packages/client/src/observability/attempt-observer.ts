import type { LogLimiter } from "@pulsewire/runtime";
import type { ClientLogger, Redaction } from "../kit/client-logger.ts";
import { ErrorReport } from "../kit/error-report.ts";
import type { Message } from "../messages/message.ts";
import type { ConsumerStatsRecorder } from "./consumer-stats.ts";
import { FailureLog, type Subject } from "./failure-log.ts";
import type { AttemptOutcome, ConsumerTelemetry, InTrace, MessagePlace } from "./telemetry.ts";
import type { TestObserver } from "./test-observer.ts";

interface ObserverParts {
  readonly log: LogLimiter;
  failureLog?: FailureLog;
  readonly logger: ClientLogger;
  readonly testObserver: TestObserver;
}

/** A call of the application's code. */
interface Call {
  readonly message: Message<unknown>;
  /** 1 for the first attempt. */
  readonly attempt: number;
}

interface BatchMember extends Call {
  readonly observer: AttemptObserver;
  readonly signal: AbortSignal;
}

/** What a failed message waits for. */
export interface Wait {
  readonly what: "next attempt" | "dead letter";
  readonly delayMs: number;
  /** The option of the consumer that sets the delay. */
  readonly option: string;
}

/** A failed message on its way to another topic. */
interface Letter {
  readonly kind: "retry" | "dead-letter";
  readonly topic: string;
  readonly attempts: number;
  readonly reason: { readonly name: string; readonly text?: string | undefined };
}

/**
 * Learns from the engine what happens to the messages of one partition, in every way of consuming, and passes it on to the
 * log, the statistics and the telemetry.
 */
export class AttemptObserver {
  readonly #log: FailureLog;
  readonly #redaction: Redaction | undefined;
  readonly #test: TestObserver;
  readonly #subscription: string;
  readonly #stats: ConsumerStatsRecorder;
  readonly #telemetry: ConsumerTelemetry | undefined;

  constructor(
    client: ObserverParts,
    subscription: string,
    stats: ConsumerStatsRecorder,
    telemetry: ConsumerTelemetry | undefined,
  ) {
    client.failureLog ??= new FailureLog(client.log);
    this.#log = client.failureLog;
    this.#redaction = client.logger.redaction;
    this.#test = client.testObserver;
    this.#subscription = subscription;
    this.#stats = stats;
    this.#telemetry = telemetry;
  }

  /** Called when the application gets a message. */
  started(message: Message<unknown>): void {
    this.#telemetry?.taken(message);
    this.#test.calls?.onAttempt();
  }

  /**
   * Called once when an attempt has its outcome. With `cumulative`, the open attempts of earlier messages have it too. A
   * message that the application receives and never settles has none.
   */
  ended(place: MessagePlace, outcome: AttemptOutcome, cumulative = false): void {
    if (outcome !== "succeeded" && outcome !== "returned") this.#stats.failedAttempts++;
    this.#telemetry?.attemptEnded?.(place, outcome, cumulative);
  }

  /** Runs the application's code for a message, and returns its result. */
  processing<C>(
    message: Message<unknown>,
    run: (message: Message<unknown>, context: C) => unknown,
    context: C,
  ): unknown {
    const telemetry = this.#telemetry;
    if (context) this.#test.onCall?.([context]);
    return telemetry === undefined ? run(message, context) : telemetry.processing(message, () => run(message, context));
  }

  /** Runs the application's code for several messages, which can be of other partitions, and returns its result. */
  processingBatch(calls: readonly BatchMember[], run: () => unknown): unknown {
    this.#test.onCall?.(calls);
    if (this.#telemetry === undefined) return run();
    const messages = calls.map(({ message }) => message);
    const traced = this.#telemetry.batchStarted?.(messages, (calls[0] as BatchMember).signal);
    return traced === undefined ? processingEach(calls, run) : traced(run);
  }

  /** Returns a function that runs code in the trace of a message, also after its attempt has ended. */
  traceOf(message: Message<unknown>): InTrace {
    return this.#telemetry?.traceOf?.(message) ?? ((run) => run());
  }

  /** Returns the properties that keep a retry or a dead letter in the trace of its message. */
  letterProperties(message: Message<unknown>): Record<string, string> | undefined {
    return this.#telemetry?.letterProperties?.(message);
  }

  /** Stores a message in the retry or dead-letter topic by calling `store`. */
  async forwarding(message: Message<unknown>, letter: Letter, store: () => Promise<void>): Promise<void> {
    const { kind, topic, attempts, reason } = letter;
    const subject = this.#subject(message, attempts);
    const thrown = this.#log.recall(subject);
    await store();
    this.#telemetry?.forwarded?.(message, kind);
    this.#stats[kind === "retry" ? "retryLetters" : "deadLetters"]++;
    if (kind === "retry") return;
    const error =
      thrown ?? new ErrorReport({ name: reason.name, message: reason.text ?? "" }, this.#redaction, message);
    const what = `${message.topic}: ${message.messageId} is now a dead letter in ${topic}`;
    this.#log.write("deadLetter", what, error, subject);
  }

  /** Called when the application's code has thrown. Returns the error for `logFailure`, unless a test reports it. */
  threw({ message, attempt }: Call, thrown: unknown): ErrorReport | undefined {
    const error = new ErrorReport(thrown, this.#redaction, message);
    this.#telemetry?.failed?.(message, thrown);
    this.#log.remember(this.#subject(message, attempt), error);
    return this.#test.calls?.onThrown(this.#subscription, thrown, attempt) ? undefined : error;
  }

  /** Logs an error that the application does not get itself. */
  logFailure(call: Call, isListener: boolean, error: ErrorReport, wait: Wait | undefined): void {
    const { message, attempt } = call;
    const subject = this.#subject(message);
    const next = wait && `; ${wait.what} in ${Math.round(wait.delayMs) / 1000} s, as set by ${wait.option}`;
    if (isListener) {
      const what = `${message.topic}: the message listener failed for ${message.messageId}`;
      this.#log.write("failure", what, error, { ...subject, attempt }, next);
    } else this.#log.write("failure", handlerFailure(call), error, subject, next);
  }

  onErrorThrew(call: Call, thrown: unknown): void {
    const subject = this.#subject(call.message);
    const error = new ErrorReport(thrown, this.#redaction, call.message);
    this.#log.write("failure", `${handlerFailure(call)}, and so did onError`, error, subject);
  }

  /** Called before a batch that has failed as a whole is processed in halves. */
  split(first: Message<unknown>, messages: number, error: unknown): void {
    this.#warn(first, `the handler failed for ${messages} messages, so it gets them again in halves`, error);
  }

  /** Called when a failed message could not be stored in the retry or dead-letter topic. */
  notStored(message: Message<unknown>, topic: "retry" | "dead-letter", error: unknown): void {
    this.#warn(message, `cannot store ${message.messageId} in the ${topic} topic`, error);
  }

  /** Called when that happens to a message that has used all its attempts. */
  deadLetterFailed(message: Message<unknown>, error: unknown): void {
    this.#warn(message, `cannot send ${message.messageId} to the dead-letter topic, so it is tried again`, error);
  }

  /** Called for each acknowledgement, also for that of a failed message which has moved to another topic. */
  acknowledged(place: MessagePlace, cumulative: boolean, inTransaction = false): void {
    this.#stats.acknowledged++;
    this.#telemetry?.acknowledged(place, cumulative, inTransaction);
  }

  negativelyAcknowledged(place: MessagePlace): void {
    this.#stats.negativelyAcknowledged++;
    this.#telemetry?.negativelyAcknowledged(place);
  }

  #subject(message: Message<unknown>, attempt?: number): Subject {
    return { message, subscription: this.#subscription, attempt, inTrace: this.traceOf(message) };
  }

  #warn(message: Message<unknown>, what: string, error: unknown): void {
    const subject = this.#subject(message);
    this.#log.write("warning", `${message.topic}: ${what}`, new ErrorReport(error, this.#redaction, message), subject);
  }
}

function handlerFailure({ message, attempt }: Call): string {
  return `${message.topic}: the handler failed for ${message.messageId} in attempt ${attempt}`;
}

/** Reports a call as the processing of each of its messages. */
async function processingEach(calls: readonly BatchMember[], run: () => unknown): Promise<void> {
  const done = Promise.withResolvers<unknown>();
  void Promise.allSettled(
    calls.map(({ observer, message }) => observer.processing(message, () => done.promise, undefined)),
  );
  try {
    done.resolve(await run());
  } catch (error) {
    done.reject(error);
    throw error;
  }
}
