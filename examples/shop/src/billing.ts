import type { PulsarClient } from "@pulsewire/client";
import { billing, type Order, receipts } from "./topics.ts";

const PRICES: Record<string, number> = { apples: 3, pears: 4 };

export async function startBilling(client: PulsarClient): Promise<void> {
  const consumer = await client.subscribe(billing);
  void consumer.run(({ value }) => client.send(receipts, { orderId: value.id, text: charge(value) }));
}

function charge({ item }: Order): string {
  const price = PRICES[item];
  if (price === undefined) throw new Error(`${item} have no price`);
  return `paid ${price} €`;
}
