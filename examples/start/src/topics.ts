import { defineSubscription, defineTopic, jsonSchema } from "@pulsewire/client";
import * as z from "zod";

const Order = z.object({ customer: z.string(), item: z.string() });

export const orders = defineTopic("orders", {
  schema: jsonSchema(Order),
  key: (order) => order.customer,
  setup: { partitions: 4 },
});

export const billing = defineSubscription({
  topic: orders,
  subscription: "billing",
  type: "Key_Shared",
  negativeAckRedeliveryDelayMs: 1000,
  deadLetterPolicy: { maxRedeliverCount: 2 },
});
