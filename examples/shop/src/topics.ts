import { defineSubscription, defineTopic, jsonSchema } from "@pulsewire/client";
import * as z from "zod";

const Order = z.object({ id: z.string(), item: z.string() });
export type Order = z.infer<typeof Order>;

const Receipt = z.object({ orderId: z.string(), text: z.string() });

// The page shows the messages of the last week, which only a retention keeps.
const setup = { policies: { retention: { retentionTimeInMinutes: 7 * 24 * 60, retentionSizeInMB: -1 } } };

export const orders = defineTopic("orders", { schema: jsonSchema(Order), key: (order) => order.id, setup });
export const receipts = defineTopic("receipts", { schema: jsonSchema(Receipt), setup });

/** The dead letters of billing. Each has the key of its order. */
export const failedOrders = defineTopic("orders-billing-DLQ", { setup });

export const billing = defineSubscription({
  topic: orders,
  subscription: "billing",
  type: "Shared",
  // After three attempts, an order becomes a dead letter.
  negativeAckRedeliveryDelayMs: 1000,
  deadLetterPolicy: { maxRedeliverCount: 2, deadLetterTopic: failedOrders },
});
