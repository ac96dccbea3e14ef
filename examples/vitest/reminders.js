import { defineTopic, stringSchema } from "@pulsewire/client";

const DAY_MS = 86_400_000;

export const mails = defineTopic("mails", { schema: stringSchema() });
const cartsToCheck = defineTopic("carts-to-check", { schema: stringSchema() });

/** Sends a reminder for each cart that was not ordered within a day. */
export async function startReminders(client) {
  const ordered = new Set();
  const carts = await client.subscribe({ topic: cartsToCheck, subscription: "reminders", type: "Shared" });
  const working = carts.run(async ({ value: cart }) => {
    if (!ordered.has(cart)) await client.send(mails, `Your cart ${cart} is waiting`);
  });

  return {
    filled: (cart) => client.send(cartsToCheck, cart, { deliverAfterMs: DAY_MS }),
    ordered: (cart) => void ordered.add(cart),
    async stop() {
      await carts.close();
      await working;
    },
  };
}
