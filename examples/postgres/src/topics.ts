import { defineTopic, jsonSchema } from "@pulsewire/client";
import { z } from "zod";

export const Order = z.object({ customer: z.string(), amount: z.number() });
export type Order = z.input<typeof Order>;

export const orders = defineTopic("outbox-orders", {
  schema: jsonSchema(Order),
  key: (order) => order.customer,
  setup: { policies: { deduplicationEnabled: true, retention: { retentionTimeInMinutes: -1, retentionSizeInMB: -1 } } },
});
