import { defineTopic, jsonSchema } from "@pulsewire/client";
import * as z from "zod";

const Order = z.object({ id: z.string(), item: z.string() });
export type Order = z.infer<typeof Order>;

const Receipt = z.object({ orderId: z.string(), text: z.string() });

export const orders = defineTopic("orders", { schema: jsonSchema(Order), key: (order) => order.id });
export const receipts = defineTopic("receipts", { schema: jsonSchema(Receipt) });

/** The dead letters of billing. Each has the key of its order. */
export const failedOrders = defineTopic("orders-billing-DLQ");
