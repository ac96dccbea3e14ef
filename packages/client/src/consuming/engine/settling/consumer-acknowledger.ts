import type { AckObserver } from "@pulsewire/runtime";
import type { FailurePace } from "../../../context/failure-pace.ts";
import type { CoordinatedTransaction } from "../../../coordinators/coordinated-transaction.ts";
import { checkTransaction, isCoordinated } from "../../../coordinators/transaction-checks.ts";
import { AlreadyClosedError, InvalidConfigurationError, PulsarError } from "../../../errors/errors.ts";
import type { Message } from "../../../messages/message.ts";
import type { MessageId } from "../../../messages/message-id.ts";
import { checkOptions, describe } from "../../../options/check-options.ts";
import type { AcknowledgeOptions } from "../../options/consumer.ts";
import type { ResolvedConsumerOptions } from "../../options/consumer-options.ts";
import { type ReconsumeOptions, resolveReconsume, retriesDisabled } from "../../options/reconsume-options.ts";
import { isShared } from "../../options/subscription-type.ts";
import { ReceivedMessage } from "../../partition/entries/received-message.ts";
import type { ConsumerHooks } from "../../subscription/consumer-hooks.ts";
import { forward } from "./forwarding.ts";
import type { MessageStates } from "./message-states.ts";

/** A message to acknowledge, or its id. */
export type Target = Message<unknown> | MessageId;
/** A target that `statesOf` has accepted, and that therefore belongs to this consumer. */
type Place = ReceivedMessage | MessageId;

const OPTIONS: Readonly<Record<keyof AcknowledgeOptions, true>> = { transaction: true };

export interface ConsumerAcknowledgerParts {
  readonly options: ResolvedConsumerOptions;
  readonly hooks: ConsumerHooks;
  readonly pace: FailurePace;
  readonly observer: AckObserver | undefined;
  /**
   * Returns the states of a message's partition. Throws a `PulsarError` if the message belongs to another consumer.
   * `call` is the name of the called method, for the error.
   */
  statesOf(target: Target, call: string): MessageStates;
}

/** Checks the application's acknowledgements and passes each of them to the partition of its message. */
export class ConsumerAcknowledger {
  readonly #parts: ConsumerAcknowledgerParts;

  constructor(parts: ConsumerAcknowledgerParts) {
    this.#parts = parts;
  }

  acknowledge(target: Target | readonly Target[], options: AcknowledgeOptions | undefined): Promise<void> {
    if (isSeveral(target)) return this.#acknowledgeAll(target, options).catch(this.#parts.pace.reject);
    return this.#acknowledgeOne(target, options, false);
  }

  acknowledgeCumulative(target: Target, options: AcknowledgeOptions | undefined): Promise<void> {
    const error = this.#cumulativeError();
    return error === undefined ? this.#acknowledgeOne(target, options, true) : this.#parts.pace.reject(error);
  }

  async reconsumeLater(message: Message<unknown>, options: ReconsumeOptions, cumulative: boolean): Promise<void> {
    const error = cumulative ? this.#cumulativeError() : undefined;
    if (error !== undefined) throw error;
    if (this.#parts.options.retryPolicy === undefined) throw retriesDisabled();
    if (!(message instanceof ReceivedMessage)) {
      throw new InvalidConfigurationError(
        `reconsumeLater accepts a message of this consumer, not ${describe(message)}`,
      );
    }
    const resolved = resolveReconsume(options);
    this.#parts.statesOf(message, "reconsumeLater");
    await forward(message, resolved, cumulative);
  }

  negativeAcknowledge(target: Target): void {
    this.#parts.statesOf(target, "negativeAcknowledge").negativeAcknowledge(target as Place);
  }

  /**
   * Acknowledges several messages. If one of them belongs to another consumer, rejects without acknowledging any. If
   * the topic of a message has been deleted, acknowledges the other messages first and then rejects.
   */
  async #acknowledgeAll(targets: readonly Target[], options: AcknowledgeOptions | undefined): Promise<void> {
    const transaction = transactionOf("acknowledge", options);
    let deleted: AlreadyClosedError | undefined;
    const live = targets.filter((target) => {
      try {
        this.#parts.statesOf(target, "acknowledge");
        return true;
      } catch (error) {
        if (!(error instanceof AlreadyClosedError)) throw error;
        deleted ??= error;
        return false;
      }
    });
    if (transaction === undefined)
      await Promise.all(live.map((target) => this.#acknowledgeOne(target, options, false)));
    else {
      const lists = Map.groupBy(live as Place[], (place) => this.#parts.statesOf(place, "acknowledge"));
      await Promise.all(lists.entries().map(([states, places]) => this.#acknowledgeIn(transaction, states, places)));
    }
    if (deleted !== undefined) throw deleted;
  }

  #acknowledgeIn(transaction: CoordinatedTransaction, states: MessageStates, places: readonly Place[]): Promise<void> {
    for (const place of places) this.#parts.observer?.onAcknowledged(place, false);
    return states.acknowledgeIn(
      transaction,
      places.filter((place) => !states.acknowledgesLater(place, transaction)),
    );
  }

  #acknowledgeOne(target: Target, options: AcknowledgeOptions | undefined, cumulative: boolean): Promise<void> {
    const call = cumulative ? "acknowledgeCumulative" : "acknowledge";
    try {
      const transaction = transactionOf(call, options);
      const states = this.#parts.statesOf(target, call);
      const place = target as Place;
      if (transaction !== undefined && !cumulative) return this.#acknowledgeIn(transaction, states, [place]);
      this.#parts.observer?.onAcknowledged(place, cumulative);
      if (states.acknowledgesLater(place, transaction)) return Promise.resolve();
      if (transaction !== undefined) return states.acknowledgeCumulativeIn(transaction, place);
      const done = cumulative ? states.acknowledgeCumulative(place) : states.acknowledge(place);
      return this.#parts.hooks.acknowledged(cumulative ? "onAcknowledgeCumulative" : "onAcknowledge", target, done);
    } catch (error) {
      return this.#parts.pace.reject(error);
    }
  }

  #cumulativeError(): PulsarError | undefined {
    const { type } = this.#parts.options;
    if (!isShared(type)) return undefined;
    const detail = `a ${type} subscription does not support cumulative acknowledgements; acknowledge each message`;
    return new PulsarError("CumulativeAcknowledgementNotAllowed", detail);
  }
}

function isSeveral(target: Target | readonly Target[]): target is readonly Target[] {
  return Array.isArray(target);
}

/**
 * Returns the transaction, if any. Throws `InvalidConfigurationError` for an invalid argument, because the
 * acknowledgement would otherwise be sent outside the transaction.
 */
function transactionOf(call: string, options: AcknowledgeOptions | undefined): CoordinatedTransaction | undefined {
  // A number is the index of `messages.map(consumer.acknowledge.bind(consumer))`.
  if (options === undefined || typeof options === "number") return undefined;
  if (isCoordinated(options)) {
    throw new InvalidConfigurationError(
      `the second argument of ${call} must be { transaction }, not the transaction itself`,
    );
  }
  checkOptions(call, options, OPTIONS);
  return checkTransaction(options.transaction);
}
