import { type Message, MessageId } from "@pulsewire/client";
import { connectToDatabase, createClient } from "./connections.ts";
import { type Order, orders } from "./topics.ts";

const db = await connectToDatabase();
const { rows } = await db.query("SELECT position FROM totals_position");
if (rows.length !== 1) throw new Error("The table totals_position needs exactly one row");
let stored: string = rows[0].position;

const reader = await createClient().createReader({
  topic: orders,
  startPosition: stored || undefined,
  startMessageId: MessageId.earliest, // Applies if nothing is stored.
  onGap(gap) {
    console.error(gap.message);
    // The totals could be wrong from here on. A replaced topic is read from its start, so its events could count twice.
    if (gap.reason === "replaced" || !process.argv.includes("--accept-gaps")) process.exit(1);
  },
});

for (;;) {
  // Compare the position on a quiet topic too, because a failover of the database can set it back.
  const message = await reader.readNext({ timeoutMs: 5000 }).catch((error) => {
    if (error.code !== "Timeout") throw error;
  });
  const position = message ? reader.position : stored;
  // If this machine is lost, the database must release the position for the next projection.
  await db.query("BEGIN; SET LOCAL idle_in_transaction_session_timeout = '10s'");
  const moved = await db.query("UPDATE totals_position SET position = $1 WHERE position = $2", [position, stored]);
  if (moved.rowCount !== 1) throw new Error("Another projection or a failover has changed the position");
  if (message) await count(message);
  await db.query("COMMIT");
  stored = position;
}

async function count(message: Message<Order>): Promise<void> {
  const { producerName, messageId, properties } = message;
  if (producerName !== "outbox") return console.warn(`Skipping ${messageId}, which is not from the outbox`);
  const { value } = message; // Only now, because that of a foreign message can fail to decode.
  // After a failover, the relay can repeat an event. An event can lack an id of its own.
  const eventId = properties.eventId ?? messageId.toString();
  const added = await db.query("INSERT INTO totals_events VALUES ($1) ON CONFLICT DO NOTHING", [eventId]);
  if (added.rowCount === 0) return;
  await db.query(
    "INSERT INTO totals VALUES ($1, $2) ON CONFLICT (customer) DO UPDATE SET amount = totals.amount + $2",
    [value.customer, value.amount],
  );
}
