import { multiplierRedeliveryBackoff, type PulsarClient } from "@pulsewire/client";
import { failedOrders, type Order, orders, receipts } from "./topics.ts";

const PRICES: Record<string, number> = { apples: 3, pears: 4 };

export async function startBilling(client: PulsarClient): Promise<void> {
  const consumer = await client.subscribe({
    topic: orders,
    subscription: "billing",
    type: "Shared",
    // Wait longer after each failure. After three attempts, an order becomes a dead letter.
    negativeAckRedeliveryBackoff: multiplierRedeliveryBackoff({ minDelayMs: 1000 }),
    deadLetterPolicy: { maxRedeliverCount: 2, deadLetterTopic: failedOrders, keepLetters: true },
  });
  void consumer.run(({ value }) => client.send(receipts, { orderId: value.id, text: charge(value) }));
}

function charge({ item }: Order): string {
  const price = PRICES[item];
  if (price === undefined) throw new Error(`${item} have no price`);
  return `paid ${price} €`;
}
