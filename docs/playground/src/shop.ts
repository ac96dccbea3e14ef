import {
  defineSubscription,
  defineTopic,
  jsonSchema,
} from "@pulsewire/client";
import * as z from "zod";
import type { Shop } from "./demo/contract.ts";

const Order = z.object({
  id: z.int32(),
  customer: z.string(),
  item: z.string(),
  card: z.string(),
});

const orders = defineTopic("orders", {
  schema: jsonSchema(Order),
  key: (order) => order.customer,
  producerName: "shop",
  setup: { policies: { deduplicationEnabled: true } },
});

const billing = defineSubscription({
  topic: orders,
  subscription: "billing",
  type: "Key_Shared",
  negativeAckRedeliveryDelayMs: 1000,
  deadLetterPolicy: { maxRedeliverCount: 2 },
});

export const shop: Shop = {
  topics: { orders, billing },

  // The broker drops a sequence id that it already has.
  placeOrder: (client, order) =>
    client.send(orders, order, { sequenceId: order.id }),

  openWorker: (client, consumerName, type) =>
    client.subscribe({ ...billing, consumerName, type }),

  // If charge throws, the order is tried again.
  billOrders: (worker, charge) =>
    worker.run(charge, {
      onError: () => "negativeAcknowledge",
    }),
};
