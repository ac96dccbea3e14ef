import { type Deferred, deferred } from "@pulsewire/runtime";
import type { ClientContext } from "../../context/client-context.ts";
import type { CoordinatedTransaction } from "../../coordinators/coordinated-transaction.ts";
import { InvalidConfigurationError, TimeoutError, textOf } from "../../errors/errors.ts";
import { describe } from "../../options/check-options.ts";
import type { ConsumerAcknowledger } from "../engine/consumer-acknowledger.ts";
import type { Attempt } from "../engine/loan-attempt.ts";
import { statesOf } from "../engine/message-states.ts";
import { putBack, type Scheduler, type Work } from "../engine/scheduler.ts";
import { type MessageWork, Workers } from "../engine/workers.ts";
import type { ResolvedConsumerOptions } from "../options/consumer-options.ts";
import { type ReconsumeOptions, resolveReconsume, retriesDisabled } from "../options/reconsume-options.ts";
import { ackTimeoutMsOf, negativeAckDelayMs } from "../options/redelivery-backoff.ts";
import type {
  BatchHandler,
  FailureAction,
  FailureDecision,
  MessageHandler,
  ResolvedRunOptions,
} from "../options/run-options.ts";
import { isShared } from "../options/subscription-type.ts";
import { UNCONFIRMED } from "../partition/acknowledging/ack-tracker.ts";
import type { ReceivedMessage } from "../partition/entries/received-message.ts";
import type { ConsumerHooks } from "../subscription/consumer-hooks.ts";

const ACTIONS: readonly FailureAction[] = [
  "negativeAcknowledge",
  "reconsumeLater",
  "deadLetter",
  "acknowledge",
  "stop",
];

/** What to do with a failed message. `reconsume` is set if the application chose the options of `reconsumeLater`. */
interface Decision {
  readonly action: FailureAction;
  readonly reconsume?: ReconsumeOptions;
}

export type Handler = MessageHandler<unknown> | BatchHandler<unknown>;
export type BeginTransaction = (timeoutMs: number) => Promise<CoordinatedTransaction>;

export interface HandlerRunParts extends Required<Pick<Work, "queue" | "onIdle" | "onProgress">> {
  readonly beginTransaction: BeginTransaction | undefined;
  readonly context: ClientContext;
  readonly options: ResolvedConsumerOptions;
  readonly acknowledger: ConsumerAcknowledger;
  readonly hooks: ConsumerHooks;
}

/** Creates the workers for batches or transactions. `plain` is the work of a run without either. */
export type CreateWorkers = (
  parts: HandlerRunParts,
  handler: Handler,
  options: ResolvedRunOptions,
  plain: Work & Pick<MessageWork, "call"> & { succeeded(attempt: Attempt): void },
) => Scheduler;

/** One call of `run` or `runBatches`. Acknowledges each message whose handler succeeds, and lets `onError` decide otherwise. */
export class HandlerRun {
  readonly workers: Scheduler;
  readonly #parts: HandlerRunParts;
  readonly #options: ResolvedRunOptions;
  readonly #stopped: Deferred<void> = deferred();
  /** Acknowledgements that the broker has to confirm. */
  readonly #unconfirmed = new Set<Promise<void>>();
  #failure: { readonly error: unknown } | undefined;

  constructor(parts: HandlerRunParts, handler: Handler, options: ResolvedRunOptions, createWorkers?: CreateWorkers) {
    const { concurrency, orderedByKey } = options;
    this.#parts = parts;
    this.#options = options;
    const work: Work = {
      concurrency,
      orderedByKey,
      ...parts,
      // On Exclusive and Failover subscriptions, the broker would also redeliver all other unacknowledged messages.
      keepsFailed: orderedByKey || !isShared(parts.options.type),
      failed: (attempt, error, expired) => this.#failed(attempt, error, expired),
      limit: {
        msOf: (attempt) => this.#limitMs(attempt),
        errorOf: ({ message: { topic, messageId } }, ms) =>
          new TimeoutError(`the handler did not finish ${messageId} of ${topic} within ${ms} ms`),
      },
    };
    const call = (attempt: Attempt): unknown =>
      statesOf(attempt.message).partition.processing(attempt.message, handler as MessageHandler<unknown>, attempt);
    const plain = { call, succeeded: this.#succeeded, ...work };
    this.workers = createWorkers?.(parts, handler, options, plain) ?? new Workers(parts.context, plain);
  }

  /**
   * Processes messages until `stop` is called. Resolves once `finished` has resolved and the acknowledgements are
   * confirmed. Rejects with the error given to `stop`, if any.
   */
  async run(finished: () => Promise<void>): Promise<void> {
    const { signal } = this.#options;
    const onAbort = (): void => this.stop();
    if (signal?.aborted === true) this.stop();
    signal?.addEventListener("abort", onAbort, { once: true });
    this.workers.wake();
    await this.#stopped.promise;
    signal?.removeEventListener("abort", onAbort);
    await finished();
    await Promise.allSettled(this.#unconfirmed);
    if (this.#failure !== undefined) throw this.#failure.error;
  }

  /** Starts no more messages. Returns those that have not been started to the queue. */
  stop(failure?: { readonly error: unknown }, interrupted?: readonly ReceivedMessage[]): void {
    this.#failure ??= failure;
    this.workers.stop(interrupted);
    this.#stopped.resolve();
  }

  /** Returns the time limit of a call in ms, if it has one. A call cannot succeed after its transaction has timed out. */
  #limitMs({ failures }: Attempt): number | undefined {
    const { handlerTimeoutMs, transactionTimeoutMs } = this.#options;
    const ms =
      handlerTimeoutMs === undefined ? ackTimeoutMsOf(this.#parts.options, failures) : handlerTimeoutMs || undefined;
    return transactionTimeoutMs === undefined ? ms : Math.min(ms ?? transactionTimeoutMs, transactionTimeoutMs);
  }

  readonly #succeeded = (attempt: Attempt): void => {
    if (attempt.acknowledges) this.#acknowledge(attempt);
  };

  /** Acknowledges a message. Logs an error, because the broker then redelivers the message. */
  #acknowledge({ message }: Attempt): void {
    const { hooks, context } = this.#parts;
    const sent = hooks.acknowledged("onAcknowledge", message, statesOf(message).acknowledge(message));
    if (sent === UNCONFIRMED) return;
    const acknowledged = sent.catch((error: unknown) => {
      context.logger.warn(`${message.topic}: cannot acknowledge ${message.messageId}: ${textOf(error)}`);
    });
    this.#unconfirmed.add(acknowledged);
    void acknowledged.then(() => this.#unconfirmed.delete(acknowledged));
  }

  /** Settles a message after a failed attempt, unless the handler or `onError` has done it. Never rejects. */
  async #failed(attempt: Attempt, error: unknown, expired: boolean): Promise<void> {
    const { acknowledger, options } = this.#parts;
    const { message, loan } = attempt;
    // An unreachable coordinator must not use up the attempts of a message.
    if (attempt.awaitsTransaction === true) return putBack(attempt.decides ? [message] : []);
    const isAckTimeout =
      expired &&
      this.#options.handlerTimeoutMs === undefined &&
      this.#limitMs(attempt) === ackTimeoutMsOf(options, attempt.failures);
    attempt.onError(error);
    const { action, reconsume } = await this.#decide(attempt, error);
    const states = statesOf(message);
    if (action === "stop") this.stop({ error }, attempt.decides ? [message] : []);
    else if (!attempt.decides) {
      if (attempt.fails) states.negativeAcknowledge(message);
    } else if (action === "acknowledge") this.#acknowledge(attempt);
    else if (action === "deadLetter") await this.#stored(message, "dead-letter", acknowledger.deadLetter(message));
    else if (action === "reconsumeLater") {
      const later = reconsume ?? { delayMs: Math.round(negativeAckDelayMs(options, attempt.attempt - 1)) };
      await this.#stored(message, "retry", acknowledger.reconsumeLater(message, later, false));
    } else if (isAckTimeout) states.failures.onDue([loan]);
    else states.negativeAcknowledge(message);
  }

  async #decide(attempt: Attempt, error: unknown): Promise<Decision> {
    const { context, options } = this.#parts;
    const { onError, orderedByKey } = this.#options;
    const { message, loan } = attempt;
    // After an abort, a Shared broker redelivers the message by itself. A retry letter would be a second copy.
    const isRedelivered = loan.stage === "aborted" && isShared(options.type);
    const retries = options.retryPolicy !== undefined && !orderedByKey && !isRedelivered && !loan.verdict?.isFinal;
    const otherwise: Decision = { action: retries ? "reconsumeLater" : "negativeAcknowledge" };
    const about = `${message.topic}: the handler failed for ${message.messageId} in attempt ${attempt.attempt}`;
    if (onError === undefined) {
      context.logger.error(`${about}: ${textOf(error)}`);
      return otherwise;
    }
    try {
      const decision = decisionOf(await onError(error, message, attempt), options);
      if (decision?.action === "negativeAcknowledge" && loan.verdict !== undefined) loan.verdict.isFinal = false;
      return decision ?? otherwise;
    } catch (failure) {
      context.logger.error(`${about}, and so did onError: ${textOf(failure)}`);
      return otherwise;
    }
  }

  /** Waits until a message is in the retry or dead-letter topic. If that fails, the message gets another attempt. */
  async #stored(message: ReceivedMessage, topic: string, storing: Promise<void>): Promise<void> {
    try {
      await storing;
    } catch (error) {
      const { logger } = this.#parts.context;
      logger.warn(`${message.topic}: cannot store ${message.messageId} in the ${topic} topic: ${textOf(error)}`);
    }
  }
}

/**
 * Returns the decision of the application's `onError`, or `undefined` for the default. Throws
 * `InvalidConfigurationError` if the value is unknown, or if the consumer lacks the option that the action needs.
 */
function decisionOf(
  value: FailureDecision,
  { retryPolicy, deadLetterPolicy }: ResolvedConsumerOptions,
): Decision | undefined {
  if (value === undefined) return undefined;
  const decision = read(value);
  if (decision.action === "reconsumeLater" && retryPolicy === undefined) throw retriesDisabled();
  if (decision.action === "deadLetter" && (retryPolicy ?? deadLetterPolicy) === undefined) {
    throw new InvalidConfigurationError("deadLetter needs a consumer with a deadLetterPolicy or retryEnable: true");
  }
  return decision;
}

function read(value: Exclude<FailureDecision, undefined>): Decision {
  if (typeof value === "object" && value !== null && "reconsumeLater" in value) {
    resolveReconsume(value.reconsumeLater);
    return { action: "reconsumeLater", reconsume: value.reconsumeLater };
  }
  const action = ACTIONS.find((known) => known === value);
  if (action !== undefined) return { action };
  throw new InvalidConfigurationError(
    `onError must return one of ${ACTIONS.join(", ")}, { reconsumeLater: options } or undefined, not ${describe(value)}`,
  );
}
