import { MessageId, PulsarClient } from "@pulsewire/client";
import { Pool } from "pg";
import { orders } from "./topics.ts";

const db = await new Pool().connect();
const client = new PulsarClient({ serviceUrl: process.env.PULSAR_URL ?? "pulsar://localhost:6650" });

// A second process waits here until the connection of the first has ended.
await db.query("SELECT pg_advisory_lock(hashtext('totals'))");
const { rows } = await db.query<{ position: string }>("SELECT position FROM totals_position");
if (rows.length !== 1) throw new Error("The table totals_position needs exactly one row");

const reader = await client.createReader({
  topic: orders,
  startPosition: rows[0]?.position || undefined,
  startMessageId: MessageId.earliest, // Applies if nothing is stored.
  onGap(gap) {
    console.error(gap.message);
    // The totals could be wrong from here on. A replaced topic is read from its start, so its events could count twice.
    if (gap.reason === "replaced" || !process.argv.includes("--accept-gaps")) process.exit(1);
  },
});

for await (const message of reader) {
  // A dead letter that an operator has returned to the topic would count twice.
  if (message.producerName !== "outbox") {
    console.warn(`Skipping ${message.messageId}, which is not from the outbox`);
    continue;
  }
  const order = message.value;
  await db.query("BEGIN");
  await db.query(
    "INSERT INTO totals VALUES ($1, $2) ON CONFLICT (customer) DO UPDATE SET amount = totals.amount + $2",
    [order.customer, order.amount],
  );
  await db.query("UPDATE totals_position SET position = $1", [reader.position]);
  await db.query("COMMIT");
}
