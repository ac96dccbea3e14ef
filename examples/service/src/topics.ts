import { defineSubscription, defineTopic, jsonSchema, multiplierRedeliveryBackoff } from "@pulsewire/client";
import { z } from "zod";

const order = { id: z.string().min(1), customer: z.string() };
const Placed = z.object({ type: z.literal("placed"), ...order, amount: z.number().positive() });
const Paid = z.object({ type: z.literal("paid"), ...order, paidAt: z.coerce.date() });
const Cancelled = z.object({ type: z.literal("cancelled"), ...order, reason: z.string() });

// The union can gain members. A worker that does not know an event retries it, and the customer's later events wait.
// Replace all workers before the attempts run out, or deploy them before you send the new event.
export const OrderEvent = z.discriminatedUnion("type", [Placed, Paid, Cancelled]);
export type OrderEvent = z.infer<typeof OrderEvent>;

const Invoice = z.object({ orderId: z.string(), customer: z.string(), total: z.number() });

export const orders = defineTopic("orders", {
  schema: jsonSchema(OrderEvent),
  key: (event) => event.customer,
  setup: { partitions: Number(process.env.ORDER_PARTITIONS ?? 2) },
});

export const invoices = defineTopic("invoices", {
  schema: jsonSchema(Invoice),
  key: (invoice) => invoice.customer,
  // Other teams subscribe to the invoices. Until they do, only the retention keeps them.
  setup: { policies: { retention: { retentionTimeInMinutes: 7 * 24 * 60, retentionSizeInMB: -1 } } },
});

export const billing = defineSubscription({
  topic: orders,
  subscription: "billing",
  type: "Key_Shared",
  // Retry after 1, 2, 4, 8 and 16 seconds. An event that still fails becomes a dead letter.
  negativeAckRedeliveryBackoff: multiplierRedeliveryBackoff({ minDelayMs: 1000 }),
  deadLetterPolicy: { maxRedeliverCount: 5 },
});
