import type { ClientBase } from "pg";
import { Order } from "./topics.ts";

/** Stores an event. Call it last in your transaction, because it locks the counter until the commit. */
export async function addToOutbox(db: ClientBase, order: Order): Promise<void> {
  const json = JSON.stringify(order);
  Order.parse(JSON.parse(json)); // An invalid event would stop the relay.
  const { rowCount } = await db.query(
    `WITH next AS (UPDATE outbox_counter SET id = id + 1 RETURNING id)
     INSERT INTO outbox SELECT id, $1 FROM next`,
    [json],
  );
  if (rowCount !== 1) throw new Error("The table outbox_counter needs exactly one row");
}
