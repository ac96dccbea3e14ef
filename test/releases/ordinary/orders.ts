import type { TopicDefinition } from "@pulsewire/client";
import { z } from "zod";
import type { BuiltClient } from "./built-client.ts";
import type { Program } from "./plan.ts";

/** Each topic has its own namespace, so that a policy affects only that topic. */
export const SHOP = "public/shop";
export const BILLING = "public/billing";
export const SUPPORT = "public/support";
export const ORDERS: string = `persistent://${SHOP}/orders`;
export const INVOICES: string = `persistent://${BILLING}/invoices`;
export const DEAD_LETTERS: string = `persistent://${SUPPORT}/dead-letters`;
/** The name of the workers' subscription. */
export const SUBSCRIPTION = "shipping";

/** The value of every message. The ids of a topic count from 0. */
export interface Order {
  id: number;
  key: string;
}

/** Returns whether a worker with dead letters always fails for an order. */
export function isPoison(id: number): boolean {
  return id % 41 === 7;
}

/** Returns a key without the customer's number. */
export function masked(key: string): string {
  return key.replace(/\d/g, "*");
}

/** Returns a topic as a program names it. A name has no schema, so its values are JSON texts. */
export function topicOf(main: BuiltClient["main"], name: string, program: Program): string | TopicDefinition<unknown> {
  if (program.topicsAs === "names") return name;
  const masks = name === INVOICES && program.parts.some((part) => part.role === "sender" && part.masks);
  const key = masks ? z.string().transform(masked) : z.string();
  const schema = main.jsonSchema(z.object({ id: z.number(), key }));
  return main.defineTopic(name, { schema }) as TopicDefinition<unknown>;
}

/** Returns the value to send to `topicOf`. */
export function valueToSend(order: Order, program: Program): unknown {
  return program.topicsAs === "names" ? Buffer.from(JSON.stringify(order)) : order;
}

/** Returns the order in a received value. */
export function orderIn(value: unknown): Order {
  return value instanceof Uint8Array ? JSON.parse(Buffer.from(value).toString()) : (value as Order);
}
