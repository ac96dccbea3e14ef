-- Run once: psql "$DATABASE_URL" --file schema.sql
-- If the database has a standby, set synchronous_standby_names. Otherwise, a failover can lose acknowledged orders.
CREATE TABLE charges (
  order_id text PRIMARY KEY,
  customer text NOT NULL,
  total numeric(12, 2) NOT NULL,
  paid_at timestamptz,
  cancel_reason text
);

-- The service updates this row to learn whether the database accepts writes.
CREATE TABLE heartbeat AS SELECT now() AS at;
-- Under logical replication, PostgreSQL updates a table without a primary key only with this setting.
ALTER TABLE heartbeat REPLICA IDENTITY FULL;
