import { defineTopic, jsonSchema } from "@pulsewire/client";

export const sales = defineTopic("sales", { schema: jsonSchema() });

/** Subtracts each sale from the stock. It looks right, and passes an ordinary test. */
export function subtractEach(stock) {
  return ({ item, count }) => stock.set(item, stock.get(item) - count);
}

/** Subtracts each sale once, however often it arrives. */
export function subtractOnce(stock) {
  const booked = new Set();
  const subtract = subtractEach(stock);
  return (sale) => {
    if (booked.has(sale.id)) return;
    booked.add(sale.id);
    subtract(sale);
  };
}

/** Passes each sale to a function. */
export async function startStock(client, book) {
  const consumer = await client.subscribe({ topic: sales, subscription: "stock" });
  void consumer.run(({ value }) => book(value));
}
