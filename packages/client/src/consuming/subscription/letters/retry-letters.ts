import { checkOptions, textRecord, wholeNumber } from "../../../check-options.ts";
import type { RetryPolicy } from "../../options/dead-letter-policy.ts";
import type { ReconsumeOptions } from "../../options/reconsume-options.ts";
import type { ReceivedMessage } from "../../partition/intake/received-message.ts";
import { DELAY_TIME, letterOf, RECONSUME_TIMES } from "./letter.ts";
import type { LetterProducers } from "./letter-producers.ts";

/** Returns the options with defaults. Throws `InvalidConfigurationError` for an invalid option. */
export function resolveReconsume(options: ReconsumeOptions): { delayMs: number; properties: Record<string, string> } {
  checkOptions("reconsumeLater", options, { delayMs: true, properties: true });
  const delayMs = wholeNumber("delayMs", options.delayMs, 0);
  return { delayMs, properties: { ...textRecord("properties", options.properties) } };
}

/** Sends messages to the retry topic, and after the maximum number of retries to the dead-letter topic. */
export class RetryLetters {
  readonly #policy: RetryPolicy;
  readonly #subscription: string;
  readonly #producers: LetterProducers;

  constructor(policy: RetryPolicy, subscription: string, producers: LetterProducers) {
    this.#policy = policy;
    this.#subscription = subscription;
    this.#producers = producers;
  }

  /** Sends a message and resolves once it is stored. */
  async send(message: ReceivedMessage, delayMs: number, properties: Readonly<Record<string, string>>): Promise<void> {
    const { maxRedeliverCount, retryLetterTopic, deadLetterTopic, initialSubscriptionName } = this.#policy;
    const times = retriesOf(message) + 1;
    const extra = { ...properties, [DELAY_TIME]: String(delayMs), [RECONSUME_TIMES]: String(times) };
    const letter = letterOf(message, this.#subscription, extra);
    if (times > maxRedeliverCount) {
      await this.#producers.send(deadLetterTopic, message, letter, initialSubscriptionName);
      return;
    }
    const delayed = delayMs > 0 ? { ...letter, deliverAfterMs: delayMs } : letter;
    await this.#producers.send(retryLetterTopic, message, delayed);
  }
}

/** Returns the number of retries of a message through the retry topic. */
export function retriesOf(message: ReceivedMessage): number {
  const times = Number(message.properties[RECONSUME_TIMES] ?? 0);
  return Number.isSafeInteger(times) && times > 0 ? times : 0;
}
