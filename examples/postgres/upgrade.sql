-- Converts the tables of version 0.3.0. Stop the application, the relays and the projections first.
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
