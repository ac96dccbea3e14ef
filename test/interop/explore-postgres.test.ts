// Applications with the pools of pg and knex crash under explore. An unhandled rejection fails the run of vitest.

import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { Controller, Inject, Module } from "@nestjs/common";
import { EventPattern } from "@nestjs/microservices";
import { PulsarModule } from "@pulsewire/client/nestjs";
import { explore } from "@pulsewire/server/testing";
import knex from "knex";
import pg from "pg";
import { describe, expect, it, onTestFinished } from "vitest";
import { failureOf } from "../scenario/explore/failure.ts";
import { root } from "../support/bundle.ts";
import { forSuite } from "../support/suite-options.ts";
import { startPostgres } from "./postgres.ts";

const postgres = forSuite(startPostgres);
const OPTIONS = { include: ["crash", "failed-call"], runs: 45, timeoutMs: 20_000 } as const;
const EMPTY_TABLE = "CREATE TABLE IF NOT EXISTS rows (id text PRIMARY KEY); DELETE FROM rows";
const insertion = (row) => `INSERT INTO rows VALUES ('${row}') ON CONFLICT DO NOTHING RETURNING id`;

function knexOf({ durable, onExit }) {
  const db = knex({ client: "pg", connection: postgres().url });
  onExit(() => db.destroy());
  return durable(db, "knex");
}

const inserterOf = (tx) => (id) => tx("rows").insert({ id }).onConflict("id").ignore().returning("id");

/** Each returns a function that runs work in a transaction. The work gets a function that returns the rows it inserts. */
const LIBRARIES = {
  pg({ durable, onExit }) {
    const pool = new pg.Pool({ connectionString: postgres().url });
    onExit(() => pool.end());
    return async (work) => {
      const connection = await durable(pool, "pool").connect();
      try {
        await connection.query("BEGIN");
        await work(async (row) => (await connection.query(insertion(row))).rows);
        await connection.query("COMMIT");
        connection.release();
      } catch (error) {
        connection.release(true);
        throw error;
      }
    };
  },
  knex(instance) {
    const db = knexOf(instance);
    return (work) => db.transaction((tx) => work(inserterOf(tx)));
  },
  "knex with its own commit"(instance) {
    const db = knexOf(instance);
    return async (work) => {
      const tx = await db.transaction();
      await work(inserterOf(tx));
      await tx.commit();
    };
  },
};

describe.each(Object.keys(LIBRARIES))("%s", (name) => {
  // Without a rollback, an application is only right if no call fails.
  const options = name.endsWith("commit") ? { ...OPTIONS, include: ["crash"], runs: 30 } : OPTIONS;

  function billing(bill) {
    const observer = new pg.Pool({ connectionString: postgres().url });
    onTestFinished(() => observer.end());
    return async (t, { launch }) => {
      await observer.query(EMPTY_TABLE);
      await launch(async (instance) => {
        const inTransaction = LIBRARIES[name](instance);
        const consumer = await instance.client.subscribe({ topic: "orders", subscription: "billing", type: "Shared" });
        void consumer.run(() => bill(inTransaction));
      });
      await t.client.send("orders", "a");
      await t.settle();
      expect((await observer.query("SELECT id FROM rows ORDER BY id")).rows).toEqual([{ id: "bill" }, { id: "seen" }]);
    };
  }

  it("passes with one transaction", async () => {
    const test = billing((inTransaction) =>
      inTransaction(async (insert) => {
        if ((await insert("seen")).length > 0) await insert("bill");
      }),
    );
    expect((await explore(test, options)).occurred.crash).toBeGreaterThanOrEqual(10);
  });

  it("fails with two transactions", async () => {
    const test = billing(async (inTransaction) => {
      let isNew = false;
      await inTransaction(async (insert) => {
        isNew = (await insert("seen")).length > 0;
      });
      if (isNew) await inTransaction(async (insert) => void (await insert("bill")));
    });
    const failure = await failureOf(explore(test, options));
    expect(failure).toMatchObject({ behaviours: ["crash"], cause: { name: "AssertionError" } });
  });
});

it("crashes a NestJS service with an injected pool, as the guide starts it", async () => {
  const guide = readFileSync(join(root, "docs/guides/explore.md"), "utf8");
  const file = join(root, ".cache", "guide-service.ts");
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, `${/### PostgreSQL.*?```ts\n(.*?)```/s.exec(guide)[1]}export { startService };`);
  const { startService } = await import(file);
  class Billing {
    constructor(pool) {
      this.pool = pool;
    }
    onOrder(id) {
      return this.pool.query(insertion(id));
    }
  }
  class AppModule {}
  Inject("POOL")(Billing, undefined, 0);
  EventPattern("orders")(Billing.prototype, "onOrder", { value: Billing.prototype.onOrder });
  Controller()(Billing);
  Module({ imports: [PulsarModule], controllers: [Billing] })(AppModule);
  const connectionString = postgres().url;
  const observer = new pg.Pool({ connectionString });
  onTestFinished(() => observer.end());
  const test = async (t, { launch }) => {
    await observer.query(EMPTY_TABLE);
    await launch((instance) => startService(instance, AppModule, connectionString));
    await t.client.send("orders", '"a"');
    await t.settle();
    expect((await observer.query("SELECT id FROM rows")).rows).toEqual([{ id: "a" }]);
  };
  expect((await explore(test, { ...OPTIONS, runs: 17 })).occurred.crash).toBeGreaterThanOrEqual(2);
});
