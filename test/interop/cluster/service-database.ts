import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { Client, escapeIdentifier, type QueryResultRow } from "pg";
import { root } from "../../support/bundle.ts";
import type { Postgres } from "../postgres.ts";

/**
 * Records each write, and lets it take 20 ms, so that handlers are running when a fault happens. An order with a sequence of
 * its name fails until that is positive. Unlike a table, a sequence keeps the changes of a failed statement.
 */
const RECORDER = `
  CREATE TABLE writes (position bigserial, order_id text, customer text);
  CREATE FUNCTION record() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    IF nextval(to_regclass(quote_ident(NEW.order_id))) <= 0 THEN RAISE 'the charge is not allowed'; END IF;
    INSERT INTO writes (order_id, customer) VALUES (NEW.order_id, NEW.customer);
    PERFORM pg_sleep(0.02);
    RETURN NEW;
  END $$;
  CREATE TRIGGER record BEFORE INSERT ON charges FOR EACH ROW EXECUTE FUNCTION record();
  CREATE FUNCTION record_update() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    INSERT INTO writes (order_id, customer)
      VALUES (concat_ws(' ', NEW.order_id, extract(epoch FROM NEW.paid_at)::bigint, NEW.cancel_reason), NEW.customer);
    RETURN NEW;
  END $$;
  CREATE TRIGGER record_update BEFORE UPDATE ON charges FOR EACH ROW EXECUTE FUNCTION record_update();`;

/** More failures than any order reaches. */
export const ALWAYS = 1_000_000;

/** The database of `examples/service`. */
export class ServiceDatabase {
  readonly #url: string;

  static async create({ url }: Postgres): Promise<ServiceDatabase> {
    const database = new ServiceDatabase(url);
    await database.#query((await readFile(join(root, "examples/service/schema.sql"), "utf8")) + RECORDER);
    return database;
  }

  private constructor(url: string) {
    this.#url = url;
  }

  /** Makes the first writes of some orders fail. */
  async reject(ids: readonly string[], times: number): Promise<void> {
    await this.#query(ids.map((id) => `CREATE SEQUENCE ${escapeIdentifier(id)} MINVALUE ${1 - times};`).join(""));
  }

  /** Makes all sessions read-only, as on a standby, or writable again. */
  async setReadOnly(isReadOnly: boolean): Promise<void> {
    await this.#query(`ALTER SYSTEM SET default_transaction_read_only = ${isReadOnly}`);
    await this.#query("SELECT pg_reload_conf()");
  }

  /** Returns how often the service has tried to write an order that was passed to `reject`. */
  async attemptsOf(id: string): Promise<number> {
    const sql = "SELECT last_value - start_value + 1 AS count FROM pg_sequences WHERE sequencename = $1";
    return Number((await this.#query(sql, id))[0]?.count ?? 0);
  }

  /** Returns the stored totals of some orders by their ids. */
  async totalsOf(ids: readonly string[]): Promise<Map<string, number>> {
    const rows = await this.#query("SELECT order_id, total FROM charges WHERE order_id = ANY($1)", ids);
    return new Map(rows.map((row) => [row.order_id, Number(row.total)]));
  }

  /** Returns the ids of the written orders of each customer, with repetitions. An update also has the new values. */
  async writes(): Promise<Map<string, string[]>> {
    const rows = await this.#query(
      "SELECT customer, array_agg(order_id ORDER BY position) AS ids FROM writes GROUP BY 1",
    );
    return new Map(rows.map(({ customer, ids }) => [customer, ids]));
  }

  /** Keeps no connection, because tests stop the server. */
  async #query(sql: string, ...values: unknown[]): Promise<QueryResultRow[]> {
    const client = new Client(this.#url);
    await client.connect();
    try {
      return (await client.query(sql, values)).rows;
    } finally {
      await client.end();
    }
  }
}
