import { jsonSchema } from "@pulsewire/client";
import { describe, expect, it } from "vitest";
import { Order } from "../service-fixture.ts";
import { incompatible, outcome, PLACES, start } from "./waiting-places.ts";

describe("flush", () => {
  it.each(Object.keys(PLACES))("rejects if a message times out while it waits for %s", async (place) => {
    const { t, client, done } = await start({ memoryLimitBytes: 1000 });
    const { producer, message = "a" } = await done(PLACES[place](t, client, { sendTimeoutMs: 500 }));
    const results = Promise.all([producer.send(message), producer.flush()].map(outcome));
    await t.time.advance(600);
    expect(await results).toEqual(["Timeout", "Timeout"]);
    expect(await done(outcome(producer.flush()))).toBe("resolved");
  });

  it("rejects with a refused schema, once the other messages are stored", async () => {
    const { client, done } = await start();
    const producer = await done(client.createProducer({ topic: "orders", schema: jsonSchema(Order) }));
    void outcome(producer.send(incompatible));
    void producer.send({ value: { customer: "a", amount: 1 } });
    const flushed = outcome(producer.flush()).then((code) => [code, producer.stats().messagesSent]);
    expect(await done(flushed)).toEqual(["IncompatibleSchema", 1]);
  });

  it.each([2000, 10_000])("rejects if the broker stalls beyond a grace of %i ms", async (queueFullGraceMs) => {
    const { t, client, done } = await start();
    const producer = await done(client.createProducer({ topic: "orders", maxPendingMessages: 1, queueFullGraceMs }));
    const receipt = t.cluster.faults.holdReceipt();
    const results = Promise.all([producer.send("a"), producer.send("b"), producer.flush()].map(outcome));
    await t.time.advance(1.3 * queueFullGraceMs);
    receipt.release();
    expect(await done(results)).toEqual(["resolved", "ProducerQueueIsFull", "ProducerQueueIsFull"]);
  });

  it("rejects if a sent message fails while a later one waits for its schema", async () => {
    const { t, client, done } = await start();
    const producer = await done(client.createProducer({ topic: "orders", batchingEnabled: false }));
    t.cluster.faults.failNextSend({ error: "NotAllowedError" });
    t.cluster.faults.commands.delay("GET_OR_CREATE_SCHEMA", 100);
    const results = Promise.all([producer.send("a"), producer.send(incompatible), producer.flush()].map(outcome));
    await t.time.advance(200);
    expect(await results).toEqual(["NotAllowedError", "resolved", "NotAllowedError"]);
  });

  it("follows the callbacks of its sends, and does not wait for a later message", async () => {
    const { t, client, done } = await start();
    await t.admin.topics.createPartitioned("orders", 2);
    const producer = await done(client.createProducer({ topic: "orders", messageRouter: ({ key }) => Number(key) }));
    t.cluster.faults.holdReceipt({ topic: "orders-partition-1" });
    const events = [];
    void producer.send("a", { key: "0" }).then(async () => events.push(await outcome(Promise.resolve())));
    void producer.flush().then(() => events.push("flushed"));
    void outcome(producer.send("later", { key: "1" }));
    await t.time.advance(100);
    expect(events).toEqual(["resolved", "flushed"]);
  });

  it("only answers for the messages that were pending at its call", async () => {
    const { t, client, done } = await start();
    await t.admin.topics.createPartitioned("orders", 2);
    const messageRouter = ({ key }) => Number(key);
    const producer = await done(client.createProducer({ topic: "orders", messageRouter, batchingEnabled: false }));
    const receipt = t.cluster.faults.holdReceipt({ topic: "orders-partition-0" });
    t.cluster.faults.failNextSend({ topic: "orders-partition-1", error: "NotAllowedError" });
    void producer.send("slow", { key: "0" });
    const before = outcome(producer.flush());
    void outcome(producer.send("refused", { key: "1" }));
    const during = [producer.flush(), producer.flush()].map(outcome);
    await t.time.advance(100);
    const after = outcome(producer.flush());
    receipt.release();
    const codes = await done(Promise.all([before, ...during, after]));
    expect(codes).toEqual(["resolved", "NotAllowedError", "NotAllowedError", "resolved"]);
  });
});
