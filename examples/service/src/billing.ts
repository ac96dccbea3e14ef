import type { PulsarClient } from "@pulsewire/client";
import { probeDatabase, storeCancellation, storeCharge, storePayment } from "./database.ts";
import { billing, invoices, type OrderEvent } from "./topics.ts";

const PRICE = 2;

/**
 * Starts to apply the events of orders. The events of a customer stay in order, also with several processes. After a
 * crash, an event can arrive again, so all results carry the id of its order.
 */
export async function startBilling(client: PulsarClient): Promise<void> {
  const consumer = await client.subscribe(billing);
  // This runs until the client is closed. If the consumer fails, the rejection ends the process.
  void consumer.run(
    ({ value }) => apply(client, value),
    // The probe runs after a failure. If it fails too, the work pauses, and the events keep their attempts.
    { concurrency: 10, circuitBreaker: { probe: probeDatabase } },
  );
}

async function apply(client: PulsarClient, event: OrderEvent): Promise<void> {
  switch (event.type) {
    case "placed": {
      const charge = { customer: event.customer, total: event.amount * PRICE };
      await storeCharge(event.id, charge);
      await client.send(invoices, { orderId: event.id, ...charge });
      return;
    }
    case "paid":
      return storePayment(event.id, event.paidAt);
    case "cancelled":
      return storeCancellation(event.id, event.reason);
    default:
      // The compiler reports a member of the union that has no case.
      return event satisfies never;
  }
}
