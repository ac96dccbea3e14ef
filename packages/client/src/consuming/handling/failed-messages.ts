import type { Logger } from "../../logger.ts";
import type { ResolvedConsumerOptions } from "../options/consumer-options.ts";
import type { ResolvedRunOptions } from "../options/run-options.ts";
import { isShared } from "../options/subscription-type.ts";
import type { ReceivedMessage } from "../partition/intake/received-message.ts";
import type { ConsumerAcknowledger } from "../subscription/consumer-acknowledger.ts";
import { negativeAckDelayMs } from "../subscription/redelivery-tracker.ts";
import type { Attempt } from "./attempt.ts";
import { type Decision, decisionOf } from "./failure-decision.ts";
import type { Task } from "./task.ts";

export interface FailedMessagesParts {
  readonly logger: Logger;
  readonly acknowledger: ConsumerAcknowledger;
  readonly consumer: ResolvedConsumerOptions;
  /** Acknowledges a message, and logs any error. */
  acknowledge(message: ReceivedMessage): void;
  /** Ends `run`, because `onError` returned `stop` for a message. */
  onStop(error: unknown, task: Task): void;
}

/** What happens next to a message whose handler has failed. `postponed` means another attempt in this client. */
export type FailureOutcome = { readonly kind: "finished" } | { readonly kind: "postponed"; readonly delayMs: number };

const FINISHED: FailureOutcome = { kind: "finished" };

/** Settles the messages whose handlers have failed, as `onError` or the consumer's options decide. */
export class FailedMessages {
  readonly #parts: FailedMessagesParts;
  readonly #options: ResolvedRunOptions;
  /**
   * Whether failed messages wait in this client for their next attempt. Otherwise, the broker redelivers them, possibly
   * to another consumer. That would change the order of a key. On Exclusive and Failover subscriptions, it would also
   * redeliver all other unacknowledged messages.
   */
  readonly #keepsFailed: boolean;

  constructor(parts: FailedMessagesParts, options: ResolvedRunOptions) {
    this.#parts = parts;
    this.#options = options;
    this.#keepsFailed = options.orderedByKey || !isShared(parts.consumer.type);
  }

  /** Settles a message after a failed attempt, or resolves with the time until its next attempt. Never rejects. */
  async settle(attempt: Attempt, error: unknown): Promise<FailureOutcome> {
    const { task } = attempt;
    const decision = await this.#decide(attempt, error);
    // Settle the message only once, because the handler or `onError` may have done it.
    if (task.settlement !== undefined || task.isBeforeSeek) return FINISHED;
    const { message } = task;
    const delayMs = negativeAckDelayMs(this.#parts.consumer, attempt.attempt - 1);
    switch (decision.action) {
      case "acknowledge":
        this.#parts.acknowledge(message);
        break;
      case "negativeAcknowledge":
        if (this.#keepsFailed && this.#isLast(attempt)) await this.#store(message, "deadLetter");
        else if (this.#retries(message)) return { kind: "postponed", delayMs };
        break;
      case "reconsumeLater":
        await this.#store(message, decision.reconsume ?? { delayMs: Math.round(delayMs) });
        break;
      case "deadLetter":
        await this.#store(message, "deadLetter");
        break;
      case "stop":
        this.#parts.onStop(error, task);
    }
    return FINISHED;
  }

  async #decide(attempt: Attempt, error: unknown): Promise<Decision> {
    const { logger, consumer } = this.#parts;
    const { onError, orderedByKey } = this.#options;
    const { message } = attempt.task;
    const retries = consumer.retryPolicy !== undefined && !orderedByKey;
    const otherwise: Decision = { action: retries ? "reconsumeLater" : "negativeAcknowledge" };
    const about = `${message.topic}: the handler failed for ${message.messageId} in attempt ${attempt.attempt}`;
    if (onError === undefined) {
      logger.error(`${about}: ${String(error)}`);
      return otherwise;
    }
    try {
      return decisionOf(await onError(error, message, attempt), consumer) ?? otherwise;
    } catch (failure) {
      logger.error(`${about}, and so did onError: ${String(failure)}`);
      return otherwise;
    }
  }

  /** Returns whether a message waits in this client for its next attempt. Otherwise, the broker redelivers it. */
  #retries(message: ReceivedMessage): boolean {
    const { acknowledger, logger } = this.#parts;
    try {
      if (this.#keepsFailed) acknowledger.hold(message);
      else acknowledger.negativeAcknowledge(message);
      return this.#keepsFailed;
    } catch (error) {
      // The consumer was closed or the topic was deleted in the meantime.
      logger.debug(`${message.topic}: no further attempt for ${message.messageId}: ${String(error)}`);
      return false;
    }
  }

  /** Stores a message in the retry or dead-letter topic. If that fails, the broker redelivers the message. */
  async #store(message: ReceivedMessage, where: "deadLetter" | Decision["reconsume"]): Promise<void> {
    const { acknowledger, logger } = this.#parts;
    try {
      if (where === "deadLetter") await acknowledger.deadLetter(message);
      else await acknowledger.reconsumeLater(message, where ?? {}, false);
    } catch (error) {
      const topic = where === "deadLetter" ? "dead-letter" : "retry";
      logger.warn(`${message.topic}: cannot store ${message.messageId} in the ${topic} topic: ${String(error)}`);
    }
  }

  /** Returns whether the dead-letter policy allows no further attempt. */
  #isLast(attempt: Attempt): boolean {
    const { deadLetterPolicy, retryPolicy } = this.#parts.consumer;
    const policy = deadLetterPolicy ?? retryPolicy;
    return policy !== undefined && attempt.attempt > policy.maxRedeliverCount;
  }
}
