import type { Consumer, Message, MessageId, PulsarClient, SubscriptionType, TopicDefinition } from "@pulsewire/client";

export interface Order {
  id: number;
  customer: string;
  item: string;
  card: string;
}

/** What the demo needs from `shop.ts`. The types are here, so that the code on the page needs no annotations. */
export interface Shop {
  readonly topics: { readonly orders: TopicDefinition<Order>; readonly billing: object };
  placeOrder(client: PulsarClient, order: Order): Promise<MessageId>;
  openWorker(client: PulsarClient, name: string, type: SubscriptionType): Promise<Consumer<Order>>;
  billOrders(worker: Consumer<Order>, charge: (order: Message<Order>) => void): Promise<void>;
}
