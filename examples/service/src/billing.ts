import { defineTopic, jsonSchema, multiplierRedeliveryBackoff, type PulsarClient } from "@pulsewire/client";
import { z } from "zod";
import { storeCharge } from "./database.ts";

export const Order = z.object({ id: z.string().min(1), customer: z.string(), amount: z.number().positive() });
const Invoice = z.object({ orderId: z.string(), customer: z.string(), total: z.number() });

export const orders = defineTopic("orders", { schema: jsonSchema(Order), key: (order) => order.customer });
export const invoices = defineTopic("invoices", { schema: jsonSchema(Invoice), key: (invoice) => invoice.customer });

const PRICE = 2;

/**
 * Starts to store a charge and send an invoice for each order. The orders of a customer stay in order, also with several
 * processes. After a crash, an order can arrive again, so both results carry its id.
 */
export async function startBilling(client: PulsarClient): Promise<void> {
  const consumer = await client.subscribe({
    topic: orders,
    subscription: "billing",
    type: "Key_Shared",
    // Retry after 1, 2, 4, 8 and 16 seconds. An order that still fails becomes a dead letter.
    negativeAckRedeliveryBackoff: multiplierRedeliveryBackoff({ minDelayMs: 1000 }),
    deadLetterPolicy: { maxRedeliverCount: 5 },
  });
  // This runs until the client is closed. If the consumer fails, the rejection ends the process.
  void consumer.run(
    async ({ value: { id, customer, amount } }) => {
      const total = amount * PRICE;
      await storeCharge(id, { customer, total });
      await client.send(invoices, { orderId: id, customer, total });
    },
    // If all orders fail, the database is down. The circuit breaker then pauses the work, and the orders keep their attempts.
    { concurrency: 10, circuitBreaker: true },
  );
}
