import type { ClientBase } from "pg";
import { Order } from "./topics.ts";

/** Stores an event. Call it last in your transaction, because it locks the counter until the commit. */
export async function addToOutbox(db: ClientBase, order: Order): Promise<void> {
  Order.parse(order); // An invalid event would stop the relay.
  await db.query(
    `WITH next AS (UPDATE outbox_counter SET id = id + 1 RETURNING id)
     INSERT INTO outbox SELECT id, $1 FROM next`,
    [order],
  );
}
