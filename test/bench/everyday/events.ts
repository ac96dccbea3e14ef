import { z } from "zod";
import { type Order, orders, type Values } from "./orders.ts";

const event = <Type extends string, Fields extends z.ZodRawShape>(type: Type, fields: Fields) =>
  z.object({
    type: z.literal(type),
    id: z.string(),
    customer: z.string(),
    at: z.date(),
    sequence: z.bigint(),
    ...fields,
  });

export const OrderEvent = z.discriminatedUnion("type", [
  event("placed", { items: z.array(z.object({ sku: z.string(), count: z.int32(), cents: z.bigint() })) }),
  event("confirmed", { dueAt: z.date() }),
  event("paid", { cents: z.bigint(), method: z.enum(["card", "transfer"]) }),
  event("packed", { parcels: z.int32() }),
  event("shipped", { carrier: z.string(), dueAt: z.date() }),
  event("delayed", { reason: z.string(), dueAt: z.date() }),
  event("delivered", { note: z.string().optional() }),
  event("returned", { skus: z.array(z.string()) }),
  event("refunded", { cents: z.bigint(), reason: z.string() }),
  event("cancelled", { reason: z.string() }),
]);
type OrderEvent = z.infer<typeof OrderEvent>;

function eventOf({ id, customer, placedAt, note, items }: Order, index: number): OrderEvent {
  const common = { id, customer, at: new Date(placedAt), sequence: 4_200_000_000n + BigInt(index) };
  const cents = BigInt(index * 13);
  const dueAt = new Date(placedAt + 86_400_000);
  const own = [
    { type: "placed", items: items.map(({ sku, count }) => ({ sku, count, cents })) },
    { type: "confirmed", dueAt },
    { type: "paid", cents, method: "card" },
    { type: "packed", parcels: 2 },
    { type: "shipped", carrier: "post", dueAt },
    { type: "delayed", reason: "weather", dueAt },
    { type: "delivered", note },
    { type: "returned", skus: items.map(({ sku }) => sku) },
    { type: "refunded", cents, reason: "damaged" },
    { type: "cancelled", reason: "ordered twice" },
  ];
  return OrderEvent.parse({ ...common, ...own[index % own.length] });
}

/** Converts the dates and bigints of an event in place, which is faster than a replacer or a reviver. */
function convert(
  fields: Record<string, unknown>,
  date: (value: never) => unknown,
  whole: (value: never) => unknown,
): object {
  fields.at = date(fields.at as never);
  fields.sequence = whole(fields.sequence as never);
  if (fields.dueAt !== undefined) fields.dueAt = date(fields.dueAt as never);
  if (fields.cents !== undefined) fields.cents = whole(fields.cents as never);
  if (fields.type === "placed")
    for (const item of fields.items as { cents: unknown }[]) item.cents = whole(item.cents as never);
  return fields;
}

const dateText = (date: Date): string => date.toISOString();
const dateOf = (text: string): Date => new Date(text);

/** Returns events of ten types in turn. By hand, a bigint is written as a string, so that it keeps all its digits. */
export function eventValues(): Values<OrderEvent> {
  return {
    all: orders.map(eventOf),
    write: (value) => JSON.stringify(convert(OrderEvent.parse(value), dateText, String)),
    read: (text) => OrderEvent.parse(convert(JSON.parse(text), dateOf, BigInt)),
    isWhole: ({ at, sequence }) => at instanceof Date && typeof sequence === "bigint",
  };
}
