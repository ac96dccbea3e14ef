-- Converts the tables of version 0.3.0. The waiting rows, the topic and the stored position stay.
-- 1. Stop the application, the relays and the projections, and run this file.
-- 2. If the database has failed over since the former relay last emptied the outbox, waiting rows can have numbers that
--    were used before. Delete the rows that the relay has already sent, and run: UPDATE outbox SET sequence_id = NULL
-- 3. Start the new programs. If two projections have ever run behind a pooler, rebuild the totals.
-- Events that the former outbox has dropped are not in the topic, so add them again from your own tables.
-- Under CREATE PUBLICATION … FOR ALL TABLES, older copies of relay_counter, totals_position and heartbeat also need
-- ALTER TABLE … REPLICA IDENTITY FULL. Otherwise, PostgreSQL rejects their updates.
BEGIN;
ALTER TABLE outbox RENAME id TO position;
ALTER TABLE outbox
  ALTER position ADD GENERATED ALWAYS AS IDENTITY,
  ADD event_id text NOT NULL DEFAULT gen_random_uuid(),
  ADD sequence_id bigint UNIQUE;
-- A waiting row keeps its number, so the broker drops it if the former relay has sent it.
UPDATE outbox SET sequence_id = position;
SELECT setval(pg_get_serial_sequence('outbox', 'position'), max(position)) FROM outbox;
ALTER TABLE outbox_counter RENAME TO relay_counter;
ALTER TABLE relay_counter RENAME id TO value;

CREATE TABLE totals_events (event_id text PRIMARY KEY, counted_at timestamptz NOT NULL DEFAULT now());

ALTER TABLE relay_counter REPLICA IDENTITY FULL;
ALTER TABLE totals_position REPLICA IDENTITY FULL;
COMMIT;
