import { defineTopic, jsonSchema, stringSchema } from "@pulsewire/client";
import { sendTo } from "@pulsewire/client/rxjs";
import { lastValueFrom, of } from "rxjs";
import { describe, expect, it } from "vitest";
import { incompatible, outcome, PLACES, SCALABLE, start } from "../producing/waiting-places.ts";
import { Order } from "../service-fixture.ts";

const DRAIN = { drain: true, timeoutMs: 60_000 };
const notes = defineTopic("notes", { schema: stringSchema() });

/** Receives a message, which keeps a drain busy. Returns the function that finishes it. */
async function keepBusy({ t, client, done }) {
  const consumer = await done(client.subscribe({ topic: "jobs", subscription: "s" }));
  const [message] = await done(Promise.all([consumer.receive(), t.client.send("jobs", "a")]));
  return () => void consumer.acknowledge(message);
}

/** Returns a client whose producer of `notes` rests. The key `k` belongs to `partition`. */
async function startResting() {
  const s = await start();
  await s.t.admin.topics.createPartitioned("notes", 3);
  const { partition } = await s.done(s.client.send(notes, "a", { key: "k" }));
  await s.done(s.client.send("other", "a"));
  await Promise.all([s.t.admin.namespaces.unload("public/default"), s.t.time.advance(5000)]);
  return { ...s, partition: `notes-partition-${partition}` };
}

describe("drained", () => {
  const places = Object.keys(PLACES).filter((place) => place !== "memory" && place !== "its transaction");

  it.each(places)("is false if a message times out while it waits for %s", async (place) => {
    const { t, client, done } = await start();
    const { producer, message = "a" } = await done(PLACES[place](t, client, { sendTimeoutMs: 500 }));
    const results = Promise.all([outcome(producer.send(message)), client.close(DRAIN)]);
    await t.time.advance(59_000);
    expect(await results).toEqual(["Timeout", { drained: false }]);
  });

  it("is false if a message times out while its producer wakes", async () => {
    const { t, client } = await startResting();
    t.cluster.faults.commands.hold("PRODUCER");
    const results = Promise.all([outcome(client.send(notes, "b")), client.close(DRAIN)]);
    await t.time.advance(59_000);
    expect(await results).toEqual(["Timeout", { drained: false }]);
  });

  it.each([
    ["before", true],
    ["during", false],
  ])("after a timeout %s the drain's wait for other work is %s", async (when, drained) => {
    const s = await start();
    const finish = await keepBusy(s);
    const producer = await s.done(s.client.createProducer({ topic: "orders", sendTimeoutMs: 500 }));
    s.t.cluster.faults.holdReceipt({ topic: "orders" });
    void outcome(producer.send("a"));
    if (when === "before") await s.t.time.advance(1000);
    const closing = s.client.close(DRAIN);
    await s.t.time.advance(1000);
    finish();
    expect(await s.done(closing)).toEqual({ drained });
  });

  it.each([
    ["a send", (producer) => producer.send("b")],
    ["sendTo", (producer) => lastValueFrom(of("b").pipe(sendTo(producer)))],
  ])("is false if %s waits for memory in vain", async (_, send) => {
    const s = await start({ memoryLimitBytes: 1 });
    const finish = await keepBusy(s);
    const options = { topic: "orders", sendTimeoutMs: 500, queueFullGraceMs: 1000 };
    const producer = await s.done(s.client.createProducer(options));
    const receipt = s.t.cluster.faults.holdReceipt({ topic: "other" });
    void s.client.send("other", "a");
    await s.t.time.advance(100);
    const results = Promise.all([outcome(send(producer)), s.client.close(DRAIN)]);
    await s.t.time.advance(600);
    receipt.release();
    finish();
    expect(await s.done(results)).toEqual([expect.not.stringMatching("resolved"), { drained: false }]);
  });

  it("is false if the end of the drain cuts off a first send", async () => {
    const { t, client, done } = await start();
    await done(client.send(notes, "a"));
    const receipt = t.cluster.faults.holdReceipt();
    void client.send(notes, "b");
    const closing = client.close(DRAIN);
    await t.time.advance(100);
    t.cluster.faults.commands.hold("PRODUCER");
    const sent = outcome(client.send("other", "late"));
    receipt.release();
    await t.time.advance(5000);
    expect([await sent, await closing]).toEqual([expect.not.stringMatching("resolved"), { drained: false }]);
  });

  it("is false if the broker refuses one of the last messages, although the deadline is far", async () => {
    const { t, client, done } = await start();
    await done(client.send(notes, "a"));
    t.cluster.faults.failNextSend({ error: "NotAllowedError" });
    t.cluster.faults.commands.delay("SEND", 100);
    const results = Promise.all([outcome(client.send(notes, "b")), client.close(DRAIN)]);
    await t.time.advance(1000);
    expect(await results).toEqual(["NotAllowedError", { drained: false }]);
  });

  it("is false if the broker refuses the schema of a message", async () => {
    const { client, done } = await start();
    const producer = await done(client.createProducer({ topic: "orders", schema: jsonSchema(Order) }));
    const results = Promise.all([outcome(producer.send(incompatible)), client.close(DRAIN)]);
    expect(await done(results)).toEqual(["IncompatibleSchema", { drained: false }]);
  });

  it("stays true after calls that reject at once", async () => {
    const s = await start({}, { maxMessageSize: 1000 });
    const options = { topic: "orders", maxPendingMessages: 1, queueFullGraceMs: 0 };
    const producer = await s.done(s.client.createProducer(options));
    // A second definition of a topic makes each of its messages take the turn of its key.
    const unbatched = defineTopic("notes", { schema: stringSchema(), batchingEnabled: false });
    await s.done(Promise.all([s.client.send(notes, "a"), s.client.send(unbatched, "b")]));
    const finish = await keepBusy(s);
    const closing = s.client.close(DRAIN);
    const large = "x".repeat(2000);
    const calls = [
      producer.send("a", { deliverAfter: 5 }),
      producer.send("a", { key: 7 }),
      producer.send(large),
      s.client.send(notes, large, { key: "k" }),
      s.client.send(notes, 7),
      producer.send("fills the queue"),
      producer.send("b"),
    ];
    expect(await s.done(Promise.all(calls.map(outcome)))).toEqual([
      "InvalidMessage",
      "InvalidConfiguration",
      "MessageTooBig",
      "MessageTooBig",
      "SchemaEncoding",
      "resolved",
      "ProducerQueueIsFull",
    ]);
    finish();
    expect(await s.done(closing)).toEqual({ drained: true });
  });

  it.each([
    [true, true],
    [false, false],
  ])("after a scalable topic rejects a message at once (%s) is %s", async (isAtOnce, drained) => {
    const s = await start({}, { maxMessageSize: 1000 });
    await s.t.admin.request("PUT", "/admin/v2/scalable/public/default/orders?numInitialSegments=1");
    const producer = await s.done(s.client.createProducer({ topic: SCALABLE }));
    if (!isAtOnce) s.t.cluster.faults.failNextSend({ error: "NotAllowedError" });
    const sends = isAtOnce ? [producer.send("a", { key: 7 }), producer.send("x".repeat(2000))] : [producer.send("a")];
    const [codes, result] = await s.done(Promise.all([Promise.all(sends.map(outcome)), s.client.close(DRAIN)]));
    expect([codes.includes("resolved"), result]).toEqual([false, { drained }]);
  });

  it("is false if a message proves too large once its producer has opened", async () => {
    const s = await start({}, { maxMessageSize: 1000 });
    const results = Promise.all([outcome(s.client.send(notes, "x".repeat(2000))), s.client.close(DRAIN)]);
    expect(await s.done(results)).toEqual(["MessageTooBig", { drained: false }]);
  });

  it.each([
    [["a"], true],
    [["a", "b"], false],
  ])("after sendTo is unsubscribed with the values %j and room for one is %s", async (values, drained) => {
    const s = await start();
    const finish = await keepBusy(s);
    const producer = await s.done(s.client.createProducer({ topic: "orders" }));
    const closing = s.client.close(DRAIN);
    of(...values)
      .pipe(sendTo(producer, { maxInFlight: 1 }))
      .subscribe()
      .unsubscribe();
    finish();
    expect(await s.done(closing)).toEqual({ drained });
  });

  it.each(["NotAllowedError", "ChecksumError"])(
    "is false after %s while the drain waits for other work",
    async (error) => {
      const s = await start();
      const finish = await keepBusy(s);
      const closing = s.client.close(DRAIN);
      s.t.cluster.faults.failNextSend({ topic: "notes", error });
      const [code] = await Promise.all([outcome(s.client.send(notes, "a")), s.t.time.advance(100)]);
      finish();
      expect([code, await s.done(closing)]).toEqual([error, { drained: false }]);
    },
  );
});

it.each([true, false])(
  "a transaction that is beginning at a drain's last step is awaited if it is used at once: %s",
  async (isUsed) => {
    const { t, client, done } = await start();
    const first = await done(client.newTransaction());
    t.cluster.faults.commands.delay("NEW_TXN", 50);
    const closing = client.close(DRAIN);
    const work = first.commit().then(async () => {
      const transaction = await client.newTransaction();
      if (isUsed) await client.send(notes, "a", { transaction }).then(() => transaction.commit());
      await closing;
      return transaction.state;
    });
    await t.time.advance(500);
    expect(await Promise.all([work, closing])).toEqual([isUsed ? "COMMITTED" : "ABORTED", { drained: true }]);
  },
);

describe("a close without drain", () => {
  it.each([
    [2900, "resolved"],
    [3100, "AlreadyClosed"],
  ])("gives a waking partition 3 s: after %d ms, %s", async (ms, code) => {
    const { t, client, partition, done } = await startResting();
    const waking = t.cluster.faults.commands.hold("PRODUCER", { topic: partition });
    const sent = outcome(client.send(notes, "b", { key: "k" }));
    await t.time.advance(50);
    void client.close();
    await t.time.advance(ms);
    waking.release();
    expect(await done(sent)).toBe(code);
  });

  it.each([
    [2900, 0],
    [3100, 1],
  ])("keeps a consumer open in the same 3 s: after %d ms, its backlog is %d", async (ms, backlog) => {
    const s = await startResting();
    const finish = await keepBusy(s);
    const waking = s.t.cluster.faults.commands.hold("PRODUCER", { topic: s.partition });
    const sent = outcome(s.client.send(notes, "b", { key: "k" }).then(finish));
    await s.t.time.advance(50);
    const closing = s.client.close();
    await s.t.time.advance(ms);
    waking.release();
    expect((await s.done(Promise.all([sent, closing])))[0]).toBe(backlog === 0 ? "resolved" : "AlreadyClosed");
    expect((await s.t.admin.topics.stats("jobs")).subscriptions.s.msgBacklog).toBe(backlog);
  });

  it.each([
    ["its own", notes],
    ["another", "other"],
  ])("keeps a consumer open for a slow partition after one of %s topic has woken", async (_, topic) => {
    const s = await startResting();
    const finish = await keepBusy(s);
    const slow = s.t.cluster.faults.commands.hold("PRODUCER", { topic: s.partition });
    s.t.cluster.faults.commands.delay("PRODUCER", 200);
    const sent = Promise.all([s.client.send(notes, "b", { key: "k" }), s.client.send(topic, "c", { key: "a" })]);
    void sent.then(finish);
    await s.t.time.advance(50);
    const closing = s.client.close();
    await s.t.time.advance(2000);
    slow.release();
    const [[first, second]] = await s.done(Promise.all([sent, closing]));
    expect(second.partition).not.toBe(first.partition);
    expect((await s.t.admin.topics.stats("jobs")).subscriptions.s.msgBacklog).toBe(0);
  });

  it("does not wait for a waking partition without a message", async () => {
    const { t, client, partition } = await startResting();
    const other = partition.endsWith("0") ? "notes-partition-1" : "notes-partition-0";
    t.cluster.faults.commands.hold("PRODUCER", { topic: other });
    const results = Promise.all([outcome(client.send(notes, "b", { key: "k" })), outcome(client.close())]);
    await t.time.advance(100);
    expect(await results).toEqual(["resolved", "resolved"]);
  });
});
