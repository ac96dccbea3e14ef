import type { PulsarClient } from "@pulsewire/client";
import { billing } from "./topics.ts";

const STOCK = ["apples", "pears"];

export async function startBilling(client: PulsarClient): Promise<void> {
  const consumer = await client.subscribe(billing);
  void consumer.run(({ value: order }) => {
    if (!STOCK.includes(order.item)) throw new Error("out of stock");
    console.log(`${order.customer} pays for ${order.item}`);
  });
}
