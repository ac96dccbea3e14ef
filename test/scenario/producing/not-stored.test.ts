import { defineTopic, stringSchema } from "@pulsewire/client";
import { describe, expect, it } from "vitest";
import { range } from "../service-fixture.ts";
import { PLACES, start } from "./waiting-places.ts";

const errorOf = (sent: Promise<unknown>) => sent.catch((error) => error);

/** Returns the code of an error, and whether it says that its message is not stored. Its text must agree with its field. */
function claimOf(error): [string, boolean] {
  expect(error.message.endsWith("; this message was not stored")).toBe(error.notStored === true);
  return [error.code, "notStored" in error];
}

describe.each(Object.keys(PLACES))("a message that waits for %s", (place) => {
  const isUnwritten = place !== "its receipt";

  it.each(["Timeout", "AlreadyClosed"])(`has notStored ${isUnwritten} after %s`, async (code) => {
    const { t, client } = await start({ memoryLimitBytes: 1000 });
    const { producer, message = "a" } = await PLACES[place](t, client, { sendTimeoutMs: 500 });
    const sent = errorOf(producer.send(message));
    await t.time.advance(100);
    if (code === "AlreadyClosed") void client.close({ drain: true, timeoutMs: 0 });
    await t.time.advance(2000);
    expect(claimOf(await sent)[1]).toBe(isUnwritten);
  });
});

it("tells the written messages of one timeout from those in the window's queue, a batch and the line for room", async () => {
  const { t, client } = await start();
  await t.admin.subscriptions.create("orders", "s", "earliest");
  const batches = { batchingMaxMessages: 600, batchingMaxPublishDelayMs: 5000 };
  const producer = await client.createProducer({ topic: "orders", sendTimeoutMs: 500, ...batches });
  const full = { maxPendingMessages: 1, blockIfQueueFull: true, sendTimeoutMs: 500 };
  const other = await client.createProducer({ topic: "other", ...full });
  t.cluster.faults.commands.drop("SEND_RECEIPT");
  const sends = [...range(1300).map((index) => producer.send(`${index}`)), other.send("a"), other.send("b")];
  const errors = Promise.all(sends.map(errorOf));
  await t.time.advance(500);
  const claims = (await errors).map(claimOf);
  expect(claims.map(([, claim]) => claim)).toEqual([...range(1300).map((index) => index >= 600), false, true]);
  expect(new Set(claims.map(([code]) => code))).toEqual(new Set(["Timeout"]));
  expect((await t.messages("orders")).length).toBe(600);
});

it("says nothing about a message that was written to an earlier connection", async () => {
  const { t, client } = await start();
  await t.admin.subscriptions.create("orders", "s", "earliest");
  const producer = await client.createProducer({ topic: "orders", sendTimeoutMs: 5000 });
  const receipt = t.cluster.faults.holdReceipt({ topic: "orders" });
  const written = errorOf(producer.send("written"));
  await receipt.arrived();
  const refusing = t.cluster.faults.commands.drop("PRODUCER");
  await t.cluster.faults.broker(0).kill();
  await t.cluster.faults.broker(0).restart();
  const unwritten = errorOf(producer.send("unwritten"));
  await t.time.advance(8000);
  expect([await written, await unwritten].map(claimOf)).toEqual([
    ["Timeout", false],
    ["Timeout", true],
  ]);
  refusing[Symbol.dispose]();
  await t.time.advance(40_000);
  expect((await t.messages("orders")).map((message) => message.text())).toEqual(["written"]);
});

it("says nothing about a message of which a chunk was written", async () => {
  const { t, client } = await start();
  const chunks = { chunkingEnabled: true, chunkMaxMessageSize: 2 };
  const producer = await client.createProducer({ topic: "orders", sendTimeoutMs: 500, ...chunks });
  t.cluster.faults.commands.drop("SEND_RECEIPT");
  const errors = Promise.all(["aabbcc", "ddeeff"].map((text) => errorOf(producer.send(text))));
  await t.time.advance(500);
  expect((await errors).map((error) => claimOf(error)[1])).toEqual([false, true]);
});

it("marks the messages that the client refuses", async () => {
  const { t, client, done } = await start({}, { maxMessageSize: 1000 });
  const producer = await client.createProducer({ topic: "orders", maxPendingMessages: 1, queueFullGraceMs: 0 });
  const transaction = await done(client.newTransaction());
  await done(transaction.abort());
  const opening = t.cluster.faults.commands.hold("PRODUCER");
  const sends = [
    producer.send(new Uint8Array(2000)),
    producer.send("a", { transaction }),
    producer.send("b").then(() => client.send(defineTopic("late", { sendTimeoutMs: 500 }), "c")),
    producer.send("d"),
  ].map(errorOf);
  await t.time.advance(1000);
  opening.release();
  await done(client.close());
  sends.push(errorOf(producer.send("e")), errorOf(client.send("orders", "f")));
  const codes = [
    "MessageTooBig",
    "InvalidTxnStatus",
    "Timeout",
    "ProducerQueueIsFull",
    "AlreadyClosed",
    "AlreadyClosed",
  ];
  expect((await done(Promise.all(sends))).map(claimOf)).toEqual(codes.map((code) => [code, true]));
});

it("marks an invalid call in the field only", async () => {
  const { client } = await start();
  const error = await errorOf(client.send(defineTopic("orders", { schema: stringSchema() }), 7));
  expect(error).toMatchObject({ name: "SchemaError", notStored: true, message: expect.not.stringContaining("stored") });
});

it("makes no claim in the error of flush, which also stands for a written message", async () => {
  const { t, client } = await start({ memoryLimitBytes: 1000 });
  const { producer } = await PLACES["a lazily started partition"](t, client, {
    sendTimeoutMs: 500,
    messageRouter: ({ key }) => Number(key),
  });
  t.cluster.faults.commands.drop("SEND_RECEIPT");
  const unwritten = errorOf(producer.send("a", { key: "1" }));
  await t.time.advance(100);
  const errors = Promise.all([unwritten, errorOf(producer.send("b", { key: "0" })), errorOf(producer.flush())]);
  await t.time.advance(500);
  expect((await errors).map((error) => claimOf(error)[1])).toEqual([true, false, false]);
});
