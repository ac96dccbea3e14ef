import type { Clock } from "@pulsewire/runtime";
import { TimeoutError } from "../../errors.ts";
import type { MessageHandler, ResolvedRunOptions } from "../options/run-options.ts";
import { UNCONFIRMED } from "../partition/acknowledging/ack-tracker.ts";
import type { ReceivedMessage } from "../partition/intake/received-message.ts";
import { Attempt } from "./attempt.ts";
import { FailedMessages, type FailedMessagesParts } from "./failed-messages.ts";
import type { MessageWorkers } from "./message-workers.ts";
import type { Task } from "./task.ts";
import { isThenable } from "./thenable.ts";

export interface MessageHandlingParts extends Omit<FailedMessagesParts, "acknowledge"> {
  readonly clock: Clock;
}

/** The functions that receive the result of one promise of the handler. */
interface Outcome {
  attempt: Attempt | undefined;
  readonly succeeded: () => void;
  readonly failed: (error: unknown) => void;
}

/** Calls the handler of `consumer.run` for each message, and acknowledges the message if the handler succeeds. */
export class MessageHandling {
  readonly #parts: MessageHandlingParts;
  readonly #handler: MessageHandler<unknown>;
  readonly #handlerTimeoutMs: number;
  readonly #failures: FailedMessages;
  /** Acknowledgements that the broker has to confirm. */
  readonly #unconfirmed = new Set<Promise<void>>();
  /** Outcomes whose promises have settled. They are used again, to create no functions for each message. */
  readonly #outcomes: Outcome[] = [];

  constructor(parts: MessageHandlingParts, handler: MessageHandler<unknown>, options: ResolvedRunOptions) {
    this.#parts = parts;
    this.#handler = handler;
    this.#handlerTimeoutMs = options.handlerTimeoutMs;
    this.#failures = new FailedMessages({ ...parts, acknowledge: (message) => this.acknowledge(message) }, options);
  }

  process(task: Task, workers: MessageWorkers): void {
    const { message } = task;
    const attempt = new Attempt(task);
    let result: unknown;
    try {
      result = message.entry.owner.processing(message, this.#handler, attempt);
    } catch (error) {
      void this.#failed(attempt, workers, error);
      return;
    }
    if (result instanceof Promise) this.#follow(attempt, workers, result);
    // A promise of another library may call both functions, or one of them twice.
    else if (isThenable(result)) this.#follow(attempt, workers, Promise.resolve(result));
    else this.#succeeded(attempt, workers);
  }

  /** Resolves once the broker has confirmed or rejected all acknowledgements, if they have receipts. */
  async whenConfirmed(): Promise<void> {
    await Promise.allSettled(this.#unconfirmed);
  }

  /** Acknowledges a message. Logs an error, because the broker then redelivers the message. */
  acknowledge(message: ReceivedMessage): void {
    const { acknowledger, logger } = this.#parts;
    const sent = acknowledger.acknowledgeProcessed(message);
    if (sent === UNCONFIRMED) return;
    const acknowledged = sent.catch((error: unknown) => {
      logger.warn(`${message.topic}: cannot acknowledge ${message.messageId}: ${String(error)}`);
    });
    this.#unconfirmed.add(acknowledged);
    void acknowledged.then(() => this.#unconfirmed.delete(acknowledged));
  }

  /** Settles the message once the handler's promise has settled. */
  #follow(attempt: Attempt, workers: MessageWorkers, result: Promise<unknown>): void {
    attempt.task.attempt = attempt;
    if (this.#handlerTimeoutMs > 0) {
      attempt.timer = this.#parts.clock.setTimer(this.#handlerTimeoutMs, () => this.#expired(attempt, workers));
    }
    const outcome = this.#outcomes.pop() ?? this.#createOutcome(workers);
    outcome.attempt = attempt;
    result.then(outcome.succeeded, outcome.failed);
  }

  #createOutcome(workers: MessageWorkers): Outcome {
    const take = (): Attempt => {
      this.#outcomes.push(outcome);
      return outcome.attempt as Attempt;
    };
    const outcome: Outcome = {
      attempt: undefined,
      succeeded: () => this.#succeeded(take(), workers),
      failed: (error) => void this.#failed(take(), workers, error),
    };
    return outcome;
  }

  #succeeded(attempt: Attempt, workers: MessageWorkers): void {
    if (!attempt.end()) return;
    const { task } = attempt;
    // After a seek, an acknowledgement would also apply to the new delivery of the message.
    if (task.settlement === undefined && !task.isBeforeSeek) this.acknowledge(task.message);
    workers.finished(task);
  }

  #expired(attempt: Attempt, workers: MessageWorkers): void {
    const { topic, messageId } = attempt.task.message;
    const detail = `the handler did not finish ${messageId} of ${topic} within ${this.#handlerTimeoutMs} ms`;
    const error = new TimeoutError(detail);
    attempt.abort(error);
    void this.#failed(attempt, workers, error);
  }

  async #failed(attempt: Attempt, workers: MessageWorkers, error: unknown): Promise<void> {
    if (!attempt.end()) return;
    const outcome = await this.#failures.settle(attempt, error);
    if (outcome.kind === "postponed") workers.postpone(attempt.task, outcome.delayMs);
    else workers.finished(attempt.task);
  }
}
