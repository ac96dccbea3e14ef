import { ManualClock } from "@pulsewire/runtime";
import { expect, it, vi } from "vitest";
import { callText, DurableViews, ENDED } from "./durable.ts";
import { Leases } from "./leases.ts";

/** Returns a view of a database that has the shapes of several libraries, and the calls that have reached it. */
function start() {
  const calls = [];
  const note =
    (name, result) =>
    (...args) =>
      calls.push([name, ...args]) && result;
  class Row {
    id = 0;
    static async create(...args) {
      note("create")(...args);
    }
  }
  const connection = { query: note("query", Promise.resolve([])), release: note("release") };
  const collection = { name: "orders", count: () => 0, insert: async () => note("insert")() };
  const transaction = { rollback: note("rollback"), afterCommit: () => undefined };
  const target = Object.freeze({
    Row,
    cache: new Map(),
    tables: { orders: { put: note("put") } },
    settings: { since: new Date(0), bytes: new Uint8Array(1), ready: Promise.resolve() },
    connect: async () => connection,
    begin: async () => transaction,
    collection: () => collection,
    rows: async () => [collection],
    // biome-ignore lint/suspicious/noThenProperty: A query builder runs when it is awaited.
    select: () => ({ then: (resolve) => resolve(note("select", 7)()) }),
    transaction: (work) => work(connection),
    withLock: (work) => work(connection),
    each: (work) => work(connection),
  });
  const steps = [];
  const ending = Promise.withResolvers();
  ending.promise.catch(() => undefined);
  const process = {
    leases: new Leases(new ManualClock()),
    ended: ending.promise,
    durableStep: (text, call) => steps.push(text) && call(),
  };
  return { db: new DurableViews(process).of(target, "db"), target, process, ending, steps, calls };
}

const USES = [
  [(db) => db.tables.orders.put("a", 1), ['db.tables.orders.put("a")'], [["put", "a", 1]]],
  [(db) => db.collection().insert(), ["db.collection()", "db.collection().insert()"], [["insert"]]],
  [(db) => db.Row.create(), ["db.Row.create()"], [["create"]]],
  [async (db) => (await db.connect()).query(), ["db.connect()", "db.connect().query()"], [["query"]]],
  [(db) => db.select().then(String), ["db.select()", "db.select()"], [["select"]]],
  [(db) => db.transaction((tx) => tx.query()), ["db.transaction()", "db.transaction().query()"], [["query"]]],
  [(db) => db.withLock((tx) => tx.query()), ["db.withLock()", "db.withLock().query()"], [["query"]]],
  // Other callbacks and rows get no views.
  [(db) => db.each((one) => one.query()), ["db.each()"], [["query"]]],
  [async (db) => (await db.rows())[0].insert(), ["db.rows()"], [["insert"]]],
  [(db) => db.cache.set(1, 2), ['db.cache.set("1")'], []],
];

it.each(USES)("each call through a view is a step, and a crashed process makes none: %#", async (use, ...expected) => {
  const { db, process, steps, calls } = start();
  await use(db);
  process.isDead = true;
  const continued = vi.fn();
  void Promise.resolve(use(db)).then(continued);
  process.isInCleanUp = true;
  await use(db);
  expect([steps, calls, continued.mock.calls]).toEqual([...expected, []]);
});

it("passes targets in place of views, and leaves data as it is", () => {
  const { db, target, process, calls } = start();
  const plain = { where: [1] };
  db.tables.orders.put(plain, { include: [{ model: db.Row, as: "row" }] });
  const [[, first, { include }]] = calls;
  expect([
    first === plain,
    db.settings === target.settings,
    include[0].model === target.Row,
    include.length,
    include[0].as,
  ]).toEqual([true, true, true, 1, "row"]);
  for (const [isDead, key] of [
    [false, "a"],
    [false, "b"],
    [true, "c"],
  ]) {
    process.isDead = isDead;
    db.tables[key] = 1;
    delete db.tables[isDead ? "b" : "a"];
  }
  expect(Object.keys(target.tables)).toEqual(["orders", "b"]);
});

it.each([
  [false, [["rollback"], ["release", true]]],
  [true, [["release"], ["rollback"]]],
])("ends the work that a process leaves open (connection released: %s)", async (releases, expected) => {
  const { db, process, ending, calls } = start();
  const connection = await db.connect();
  await db.begin();
  if (releases) connection.release();
  const working = db.transaction(() => new Promise(() => undefined));
  process.isDead = true;
  ending.reject(new Error(ENDED));
  connection.release();
  await expect(working).rejects.toThrow(ENDED);
  await process.leases.exit(Promise.resolve());
  expect(calls).toEqual(expected);
});

it("describes a call with the content of its first argument", () => {
  const texts = [undefined, String, 0, { data: Uint8Array.of(97) }, { value: [1] }, { id: 1 }, { id: 1n }].map((one) =>
    callText("put", one),
  );
  expect(texts).toEqual(["", "", '"0"', '"a"', '"[1]"', `'{"id":1}'`, "…"].map((text) => `put(${text})`));
});
