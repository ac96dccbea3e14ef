import { wholeTopic } from "../../../parse-topic.ts";
import type { DeadLetterPolicy } from "../../options/dead-letter-policy.ts";
import type { AckPlace } from "../../partition/acknowledging/ack-tracker.ts";
import type { ReceivedMessage } from "../../partition/intake/received-message.ts";
import { placeKey } from "../redelivery-tracker.ts";
import { letterOf } from "./letter.ts";
import type { LetterProducers } from "./letter-producers.ts";

/**
 * Keeps messages on their last permitted delivery. Sends them to the dead-letter topic instead of requesting another
 * redelivery.
 */
export class DeadLetters {
  readonly #policy: DeadLetterPolicy;
  readonly #topic: string;
  readonly #subscription: string;
  readonly #producers: LetterProducers;
  readonly #lastChance = new Map<string, ReceivedMessage>();
  /**
   * Messages that are being sent to the dead-letter topic. If the broker redelivers them in the meantime, they are not
   * delivered to the application or sent again.
   */
  readonly #leaving = new Set<string>();

  /** Creates the dead letters of one consumer. `topic` is the consumed topic without a partition number. */
  constructor(policy: DeadLetterPolicy, topic: string, subscription: string, producers: LetterProducers) {
    this.#policy = policy;
    this.#topic = policy.deadLetterTopic ?? deadLetterTopic(topic, subscription);
    this.#subscription = subscription;
    this.#producers = producers;
  }

  /** Keeps a message if this is its last permitted delivery. */
  onDelivered(message: ReceivedMessage): void {
    const { ledgerId, entryId, batchSize, redeliveryCount } = message.entry;
    if (redeliveryCount < this.#policy.maxRedeliverCount) return;
    this.#lastChance.set(placeKey({ ledgerId, entryId, batchIndex: message.batchIndex, batchSize }), message);
  }

  onAcknowledged(place: AckPlace): void {
    if (this.#lastChance.size > 0) this.#lastChance.delete(placeKey(place));
  }

  /** Returns whether a message is on its last permitted delivery. */
  isLastChance(place: AckPlace): boolean {
    return this.#lastChance.has(placeKey(place));
  }

  /** Returns whether a message is being sent to the dead-letter topic. */
  isLeaving(place: AckPlace): boolean {
    return this.#leaving.size > 0 && this.#leaving.has(placeKey(place));
  }

  /**
   * Returns the message at a position if it has to be sent to the dead-letter topic, and otherwise `undefined`. The
   * message counts as being sent until `left` is called.
   */
  take(place: AckPlace): ReceivedMessage | undefined {
    const key = placeKey(place);
    const message = this.#lastChance.get(key);
    if (message === undefined) return undefined;
    this.#lastChance.delete(key);
    this.#leaving.add(key);
    return message;
  }

  /** Called when a message from `take` has been acknowledged or could not be sent. */
  left(place: AckPlace): void {
    this.#leaving.delete(placeKey(place));
  }

  /**
   * Sends a message to the dead-letter topic. If this call rejects, the message is redelivered and sent again later.
   */
  send(message: ReceivedMessage): Promise<void> {
    return sendDeadLetter(
      { ...this.#policy, deadLetterTopic: this.#topic },
      message,
      this.#subscription,
      this.#producers,
    );
  }

  clear(): void {
    this.#lastChance.clear();
  }
}

/** Stores a message in the dead-letter topic of a policy. */
export async function sendDeadLetter(
  policy: Pick<DeadLetterPolicy, "deadLetterTopic" | "initialSubscriptionName">,
  message: ReceivedMessage,
  subscription: string,
  producers: LetterProducers,
): Promise<void> {
  const base = wholeTopic(message.topic);
  const topic = policy.deadLetterTopic ?? deadLetterTopic(base, subscription);
  await producers.send(topic, message, letterOf(message, subscription), policy.initialSubscriptionName);
}

/** Returns the default name of a dead-letter topic, as in Pulsar's clients. */
export function deadLetterTopic(topic: string, subscription: string): string {
  return `${topic}-${subscription}-DLQ`;
}

/** Returns the default name of a retry topic, as in Pulsar's clients. */
export function retryLetterTopic(topic: string, subscription: string): string {
  return `${topic}-${subscription}-RETRY`;
}
