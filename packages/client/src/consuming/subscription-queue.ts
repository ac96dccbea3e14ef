import type { Clock } from "@pulsewire/runtime";
import type { ResolvedConsumerOptions } from "./options/consumer-options.ts";
import type { SubscriptionConsumer } from "./subscription-consumer.ts";

/**
 * Lets a client's new consumer of an Exclusive subscription wait for the previous one, if that is about to leave. An
 * application that subscribes, closes and subscribes again without waiting would otherwise get `ConsumerBusy`. React's
 * StrictMode does this.
 */
export class SubscriptionQueue {
  readonly #clock: Clock;
  /** The latest consumer of each subscription, or `undefined` if subscribing has failed. */
  readonly #latest = new Map<string, Promise<SubscriptionConsumer | undefined>>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Opens a consumer after the earlier ones. `open` has to call its argument once the consumer is closed. */
  open(
    { type, subscription, topics, topicsPattern }: ResolvedConsumerOptions,
    open: (onClosed: () => void) => Promise<SubscriptionConsumer>,
  ): Promise<SubscriptionConsumer> {
    if (type !== "Exclusive") return open(() => undefined);
    const key = JSON.stringify([subscription, topics, topicsPattern?.namespace]);
    const forget = (): void => {
      if (this.#latest.get(key) === latest) this.#latest.delete(key);
    };
    let previous = this.#latest.get(key);
    const opening = previous === undefined ? open(forget) : this.#afterLeaving(previous).then(() => open(forget));
    const latest: Promise<SubscriptionConsumer | undefined> = opening.then(
      (consumer) => {
        // The consumer has `forget`, whose scope would keep all earlier consumers in memory.
        previous = undefined;
        return consumer;
      },
      async () => {
        forget();
        return previous;
      },
    );
    this.#latest.set(key, latest);
    return opening;
  }

  async #afterLeaving(previous: Promise<SubscriptionConsumer | undefined>): Promise<void> {
    const consumer = await previous;
    // Let the application close a consumer that it has just received.
    await new Promise<void>((resolve) => this.#clock.soon(resolve));
    await consumer?.leaving;
  }
}
