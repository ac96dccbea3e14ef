import { setTimeout } from "node:timers/promises";
import { PulsarClient } from "@pulsewire/client";
import { Pool } from "pg";
import { type Order, orders } from "./topics.ts";

const db = new Pool();
const client = new PulsarClient({ serviceUrl: process.env.PULSAR_URL ?? "pulsar://localhost:6650" });

// A standby waits here until the active relay has gone.
const producer = await client.createProducer({ topic: orders, producerName: "outbox", accessMode: "WaitForExclusive" });

const behind = await db.query("SELECT FROM outbox_counter WHERE id < $1", [producer.lastSequenceId]);
if (behind.rowCount) throw new Error(`Raise outbox_counter to ${producer.lastSequenceId}, the last id that was sent`);

for (;;) {
  const { rows } = await db.query<{ id: string; event: Order }>("SELECT id, event FROM outbox ORDER BY id LIMIT 100");
  // Await each send. If a later event passed a failed one, the broker would drop the retry.
  for (const { id, event } of rows) await producer.send(event, { sequenceId: Number(id) });
  if (rows.length === 0) await setTimeout(100);
  else await db.query("DELETE FROM outbox WHERE id = ANY($1)", [rows.map(({ id }) => id)]);
}
