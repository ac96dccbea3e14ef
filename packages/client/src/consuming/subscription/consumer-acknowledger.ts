import { describe } from "../../check-options.ts";
import { AlreadyClosedError, InvalidConfigurationError, PulsarError } from "../../errors.ts";
import type { Message } from "../../message.ts";
import type { MessageId } from "../../message-id.ts";
import type { AcknowledgeOptions } from "../options/consumer.ts";
import type { ReconsumeOptions } from "../options/reconsume-options.ts";
import { isShared, type SubscriptionType } from "../options/subscription-type.ts";
import { ReceivedMessage, type Settlement } from "../partition/intake/received-message.ts";
import type { PartitionConsumer } from "../partition/partition-consumer.ts";
import { transactionOf } from "./acknowledge-options.ts";
import type { ConsumerHooks } from "./consumer-hooks.ts";
import { type RetryLetters, resolveReconsume } from "./letters/retry-letters.ts";

/** A message to acknowledge, or its id. */
export type Target = Message<unknown> | MessageId;

export interface ConsumerAcknowledgerParts {
  readonly type: SubscriptionType;
  readonly hooks: ConsumerHooks;
  /** Set if the consumer has a retry topic. */
  readonly letters: RetryLetters | undefined;
  /** Called when the application acknowledges or negatively acknowledges a message. */
  onSettled(target: ReceivedMessage | MessageId, settlement: Settlement): void;
  /** Stores a message in the dead-letter topic. Only called if the consumer has one. */
  sendDeadLetter(message: ReceivedMessage): Promise<void>;
  /**
   * Returns the consumer of a message's partition. Throws a `PulsarError` if the message belongs to another consumer.
   * `call` is the name of the called method, for the error.
   */
  ownerOf(target: Target, call: string): PartitionConsumer;
}

/** Checks the application's acknowledgements and passes each of them to the partition of its message. */
export class ConsumerAcknowledger {
  readonly #parts: ConsumerAcknowledgerParts;

  constructor(parts: ConsumerAcknowledgerParts) {
    this.#parts = parts;
  }

  acknowledge(target: Target | readonly Target[], options: AcknowledgeOptions | undefined): Promise<void> {
    if (isSeveral(target)) return this.#acknowledgeAll(target, options);
    return this.#acknowledgeOne(target, options, false);
  }

  /** Acknowledges a message that a handler has processed. The message needs no checks, because it is this consumer's. */
  acknowledgeProcessed(message: ReceivedMessage): Promise<void> {
    message.settlement = "acknowledged";
    return this.#parts.hooks.acknowledged("onAcknowledge", message, message.entry.owner.acknowledge(message));
  }

  acknowledgeCumulative(target: Target, options: AcknowledgeOptions | undefined): Promise<void> {
    const error = this.#cumulativeError();
    return error === undefined ? this.#acknowledgeOne(target, options, true) : Promise.reject(error);
  }

  negativeAcknowledge(target: Target): void {
    const { acknowledger } = this.#parts.ownerOf(target, "negativeAcknowledge");
    const place = target as MessageId | ReceivedMessage;
    acknowledger.negativeAcknowledge(place, place instanceof ReceivedMessage ? place : undefined);
    this.#parts.onSettled(place, "returned");
  }

  async reconsumeLater(message: Message<unknown>, options: ReconsumeOptions, cumulative: boolean): Promise<void> {
    const error = cumulative ? this.#cumulativeError() : undefined;
    if (error !== undefined) throw error;
    const { letters } = this.#parts;
    if (letters === undefined) {
      throw new InvalidConfigurationError("reconsumeLater needs a consumer with the option retryEnable: true");
    }
    if (!(message instanceof ReceivedMessage)) {
      throw new InvalidConfigurationError(
        `reconsumeLater accepts a message of this consumer, not ${describe(message)}`,
      );
    }
    const { delayMs, properties } = resolveReconsume(options);
    await this.#move(message, "reconsumeLater", cumulative, () => letters.send(message, delayMs, properties));
  }

  /** Moves a message to the dead-letter topic. If it cannot be stored, rejects, and the message is redelivered. */
  deadLetter(message: ReceivedMessage): Promise<void> {
    return this.#move(message, "deadLetter", false, () => this.#parts.sendDeadLetter(message));
  }

  /** Cancels the ack timeout of a message that waits in this client for its next attempt. */
  hold(message: ReceivedMessage): void {
    this.#parts.ownerOf(message, "hold").acknowledger.forget(message);
  }

  /** Lets the broker redeliver a message that this client has held. */
  release(message: ReceivedMessage): void {
    this.#parts.ownerOf(message, "release").acknowledger.bringBack(message, message);
  }

  /** Stores a message in another topic, and then acknowledges it. */
  async #move(message: ReceivedMessage, call: string, cumulative: boolean, store: () => Promise<void>): Promise<void> {
    const { acknowledger } = this.#parts.ownerOf(message, call);
    acknowledger.forget(message);
    try {
      await store();
    } catch (failure) {
      acknowledger.bringBack(message, message);
      throw failure;
    }
    const acknowledged = cumulative ? acknowledger.acknowledgeCumulative(message) : acknowledger.acknowledge(message);
    this.#parts.onSettled(message, "acknowledged");
    await acknowledged;
  }

  /**
   * Acknowledges several messages. If one of them belongs to another consumer, rejects without acknowledging any. If
   * the topic of a message has been deleted, acknowledges the other messages first and then rejects.
   */
  async #acknowledgeAll(targets: readonly Target[], options: AcknowledgeOptions | undefined): Promise<void> {
    transactionOf("acknowledge", options);
    let deleted: AlreadyClosedError | undefined;
    const live = targets.filter((target) => {
      try {
        this.#parts.ownerOf(target, "acknowledge");
        return true;
      } catch (error) {
        if (!(error instanceof AlreadyClosedError)) throw error;
        deleted ??= error;
        return false;
      }
    });
    await Promise.all(live.map((target) => this.#acknowledgeOne(target, options, false)));
    if (deleted !== undefined) throw deleted;
  }

  #acknowledgeOne(target: Target, options: AcknowledgeOptions | undefined, cumulative: boolean): Promise<void> {
    const call = cumulative ? "acknowledgeCumulative" : "acknowledge";
    const { hooks } = this.#parts;
    try {
      const transaction = transactionOf(call, options);
      const { acknowledger } = this.#parts.ownerOf(target, call);
      // `ownerOf` accepts only ids and messages of this consumer.
      const place = target as MessageId | ReceivedMessage;
      if (transaction !== undefined) {
        this.#parts.onSettled(place, "returned");
        return acknowledger.acknowledgeIn(transaction, place, cumulative);
      }
      const done = cumulative ? acknowledger.acknowledgeCumulative(place) : acknowledger.acknowledge(place);
      this.#parts.onSettled(place, "acknowledged");
      return hooks.acknowledged(cumulative ? "onAcknowledgeCumulative" : "onAcknowledge", target, done);
    } catch (error) {
      return Promise.reject(error);
    }
  }

  #cumulativeError(): PulsarError | undefined {
    const { type } = this.#parts;
    if (!isShared(type)) return undefined;
    const detail = `a ${type} subscription does not support cumulative acknowledgements; acknowledge each message`;
    return new PulsarError("CumulativeAcknowledgementNotAllowed", detail);
  }
}

function isSeveral(target: Target | readonly Target[]): target is readonly Target[] {
  return Array.isArray(target);
}
