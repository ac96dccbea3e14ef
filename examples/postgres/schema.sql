-- `npm run setup` creates these tables.
CREATE TABLE outbox (
  position bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  event jsonb NOT NULL,
  event_id text NOT NULL DEFAULT gen_random_uuid(), -- A failover can reuse a position, but not this id.
  sequence_id bigint UNIQUE -- The relay sets it.
);
CREATE TABLE relay_counter AS SELECT 0::bigint AS value;

CREATE TABLE totals (customer text PRIMARY KEY, amount numeric NOT NULL);
CREATE TABLE totals_position AS SELECT ''::text AS position;
CREATE TABLE totals_events (event_id text PRIMARY KEY, counted_at timestamptz NOT NULL DEFAULT now());

-- Under logical replication, PostgreSQL updates a table without a primary key only with this setting.
ALTER TABLE relay_counter REPLICA IDENTITY FULL;
ALTER TABLE totals_position REPLICA IDENTITY FULL;
