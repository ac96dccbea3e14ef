import type { TopicToRead } from "../../producing/options/topic-definition.ts";
import type { ConsumerOptions } from "./consumer-options.ts";

/**
 * The options of `client.subscribe` for a subscription that `pulsewire apply` creates. Created by `defineSubscription`.
 *
 * @typeParam T - the type of `message.value`
 */
export interface SubscriptionDefinition<T = Uint8Array> extends Readonly<ConsumerOptions<T, TopicToRead<T>>> {}

/**
 * Defines a subscription once for its consumers and for `pulsewire apply`, which creates it with its retry and dead-letter
 * topics. Returns a frozen copy of the options. Does not connect and checks nothing: `subscribe` and the command do that.
 *
 * A spread copy is ordinary options, so a worker can add its own: `client.subscribe({ ...billing, consumerName })`.
 *
 * @example
 * export const billing = defineSubscription({ topic: orders, subscription: "billing", type: "Key_Shared" });
 * const consumer = await client.subscribe(billing);
 */
export function defineSubscription<T = Uint8Array>(
  options: ConsumerOptions<T, TopicToRead<T>>,
): SubscriptionDefinition<T> {
  // The mark is not enumerable, because `subscribe` rejects unknown options.
  return Object.freeze(Object.defineProperty({ ...options }, "kind", { value: "SubscriptionDefinition" }));
}
