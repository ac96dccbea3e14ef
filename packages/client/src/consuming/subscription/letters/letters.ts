import { deadLetterTopic, LETTER } from "@pulsewire/protocol/letters";
import type { Clock } from "@pulsewire/runtime";
import type { ResolvedConsumerOptions } from "../../options/consumer-options.ts";
import type { RetryPolicy } from "../../options/dead-letter-policy.ts";
import type { ReconsumeOptions } from "../../options/reconsume-options.ts";
import type { ReceivedMessage } from "../../partition/entries/received-message.ts";
import { letterOf, retriesOf } from "./letter.ts";
import type { LetterProducers } from "./letter-producers.ts";
import { type LetterCause, reasonProperties, saysWhy } from "./letter-reason.ts";

/** Stores the messages of one consumer in its retry and dead-letter topics. */
export class Letters {
  readonly #options: ResolvedConsumerOptions;
  readonly #producers: LetterProducers;
  readonly #consumerName: string;
  readonly #clock: Clock;

  constructor(options: ResolvedConsumerOptions, producers: LetterProducers, consumerName: string, clock: Clock) {
    this.#consumerName = consumerName;
    this.#clock = clock;
    this.#options = options;
    this.#producers = producers;
  }

  /** Stores a message in the dead-letter topic. `extra` contains properties to add. */
  sendDead(message: ReceivedMessage, cause: LetterCause, extra?: Readonly<Record<string, string>>): Promise<void> {
    const { retryPolicy, deadLetterPolicy, subscription } = this.#options;
    const policy = retryPolicy ?? deadLetterPolicy;
    const topic = policy?.deadLetterTopic ?? deadLetterTopic(message.entry.owner.base, subscription);
    const all = { ...cause, attempts: cause.attempts + retriesOf(message) };
    const why = saysWhy(policy, message) ? reasonProperties(all, this.#consumerName, this.#clock.now()) : undefined;
    const letter = letterOf(message, subscription, { ...extra, ...why });
    return message.entry.owner.observer.forwarding(message, { kind: "dead-letter", topic, ...all }, () =>
      this.#producers.send(topic, message, letter, policy?.initialSubscriptionName),
    );
  }

  /** Stores a message in the retry topic, and after the maximum number of retries in the dead-letter topic. */
  sendRetry(
    message: ReceivedMessage,
    cause: LetterCause,
    { delayMs, properties }: Required<ReconsumeOptions>,
  ): Promise<void> {
    const { maxRedeliverCount, retryLetterTopic } = this.#options.retryPolicy as RetryPolicy;
    const times = retriesOf(message) + 1;
    const extra = { ...properties, [LETTER.delayMs]: String(delayMs), [LETTER.retries]: String(times) };
    if (times > maxRedeliverCount) return this.sendDead(message, cause, extra);
    const letter = letterOf(message, this.#options.subscription, extra);
    return message.entry.owner.observer.forwarding(message, { kind: "retry", topic: retryLetterTopic, ...cause }, () =>
      this.#producers.send(retryLetterTopic, message, delayMs > 0 ? { ...letter, deliverAfterMs: delayMs } : letter),
    );
  }

  /** Waits for pending messages and closes the producers. */
  close(): Promise<void> {
    return this.#producers.close();
  }
}
