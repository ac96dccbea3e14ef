import {
  type Consumer,
  defineTopic,
  jsonSchema,
  type MessageId,
  type PulsarClient,
  type Schema,
  type SubscriptionType,
  type TopicDefinition,
} from "@pulsewire/client";

// Resolves once the order is stored. This cluster has
// brokerDeduplicationEnabled, so it drops a sequence id
// that it already has.
export function placeOrder(
  client: PulsarClient,
  order: Order,
): Promise<MessageId> {
  return client.send(orders, order, {
    sequenceId: order.id,
  });
}

export function openWorker(
  client: PulsarClient,
  name: string,
  type: SubscriptionType,
): Promise<Consumer<Order>> {
  return client.subscribe({
    topic: orders,
    subscription: "billing",
    type,
    consumerName: name,
    negativeAckRedeliveryDelayMs: 1000,
    deadLetterPolicy: { maxRedeliverCount: 2 },
    // These two types need it for dead letters.
    retryEnable: ["Exclusive", "Failover"].includes(type),
  });
}

// Acknowledges an order when the handler returns, and
// tries the order again if the handler throws.
export function billOrders(
  worker: Consumer<Order>,
  charge: (order: Order) => void,
): Promise<void> {
  return worker.run(
    ({ value: order }) => {
      if (order.card === "expired") {
        throw new Error("the card has expired");
      }
      charge(order);
    },
    // Retries in place, and not through the retry topic.
    { onError: () => "negativeAcknowledge" },
  );
}

export interface Order {
  id: number;
  customer: string;
  item: string;
  card: string;
}

export const schema: Schema<Order> = jsonSchema({
  definition: {
    type: "record",
    name: "Order",
    fields: [
      { name: "id", type: "int" },
      { name: "customer", type: "string" },
      { name: "item", type: "string" },
      { name: "card", type: "string" },
    ],
  },
});

// A definition joins a topic, its schema and its key.
export const orders: TopicDefinition<Order> = defineTopic(
  "orders",
  {
    schema,
    key: (order) => order.customer,
    producerName: "shop",
  },
);
