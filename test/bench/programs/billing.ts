// The service of the suite `handler-outages`, with the options of the guide.
import {
  type Consumer,
  defineTopic,
  jsonSchema,
  type PulsarClient,
  type RunOptions,
  type TopicDefinition,
} from "@pulsewire/client";
import { z } from "zod";

export interface Order {
  customer: string;
  amount: number;
}

export const orders: TopicDefinition<Order> = defineTopic("orders", {
  schema: jsonSchema(z.object({ customer: z.string(), amount: z.number() })),
  key: (order) => order.customer,
});

/** Creates a subscription on which all orders wait. */
export function subscribe(client: PulsarClient, subscription: string): Promise<Consumer<Order>> {
  return client.subscribe({
    topic: orders,
    subscription,
    type: "Key_Shared",
    initialPosition: "Earliest",
    negativeAckRedeliveryDelayMs: 5000,
    deadLetterPolicy: { maxRedeliverCount: 5 },
  });
}

/** Passes the orders to `store`, through `run` or `runBatches`. */
export function bill(
  consumer: Consumer<Order>,
  way: string,
  circuitBreaker: RunOptions["circuitBreaker"],
  store: (orders: Order[]) => Promise<void>,
): Promise<void> {
  // An older client rejects the name of the option.
  const breaker = circuitBreaker ? { circuitBreaker } : {};
  return way === "run"
    ? consumer.run(({ value }) => store([value]), { concurrency: 10, ...breaker })
    : consumer.runBatches((messages) => store(messages.map(({ value }) => value)), { maxMessages: 500, ...breaker });
}
